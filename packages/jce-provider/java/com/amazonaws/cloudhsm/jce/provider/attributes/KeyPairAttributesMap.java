package com.amazonaws.cloudhsm.jce.provider.attributes;

import com.amazonaws.cloudhsm.jce.jni.exception.AddAttributeException;
import java.security.spec.AlgorithmParameterSpec;

/** The attributes of both keys of a pair. */
public class KeyPairAttributesMap implements AlgorithmParameterSpec {
  private final KeyAttributesMap ofPublic = new KeyAttributesMap();
  private final KeyAttributesMap ofPrivate = new KeyAttributesMap();

  public KeyPairAttributesMap() {}

  public KeyPairAttributesMap(KeyAttributesMap publicKey, KeyAttributesMap privateKey) {
    ofPublic.putAll(publicKey);
    ofPrivate.putAll(privateKey);
  }

  public KeyAttributesMap getPublic() {
    return ofPublic;
  }

  public KeyAttributesMap getPrivate() {
    return ofPrivate;
  }

  /** @return the previous value, or `null` */
  public Object putPublic(KeyAttribute attribute, Object value) throws AddAttributeException {
    return ofPublic.put(attribute, value);
  }

  /** @return the previous value, or `null` */
  public Object putPrivate(KeyAttribute attribute, Object value) throws AddAttributeException {
    return ofPrivate.put(attribute, value);
  }

  public void putAll(KeyPairAttributesMap others) {
    ofPublic.putAll(others.ofPublic);
    ofPrivate.putAll(others.ofPrivate);
  }
}
