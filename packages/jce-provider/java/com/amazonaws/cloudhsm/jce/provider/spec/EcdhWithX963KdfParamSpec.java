package com.amazonaws.cloudhsm.jce.provider.spec;

import com.amazonaws.cloudhsm.jce.provider.attributes.KeyAttributesMap;
import java.security.spec.AlgorithmParameterSpec;

/** The shared info of a key agreement (ANSI X9.63), and the attributes of the agreed key. */
public class EcdhWithX963KdfParamSpec implements AlgorithmParameterSpec {
  private final byte[] sharedInfo;
  private final KeyAttributesMap attributes;

  /** @param sharedInfo may be null */
  public EcdhWithX963KdfParamSpec(byte[] sharedInfo, KeyAttributesMap attributes) {
    this.sharedInfo = sharedInfo == null ? new byte[0] : sharedInfo.clone();
    this.attributes = attributes;
  }

  public byte[] getSharedInfo() {
    return sharedInfo.clone();
  }

  public KeyAttributesMap getKeyAttributesMap() {
    return attributes;
  }
}
