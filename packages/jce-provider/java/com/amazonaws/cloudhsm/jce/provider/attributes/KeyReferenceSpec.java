package com.amazonaws.cloudhsm.jce.provider.attributes;

import java.security.spec.KeySpec;

/** Identifies a key by the key reference that `cloudhsm-cli key list` prints. */
public final class KeyReferenceSpec implements KeySpec {
  private final long reference;

  private KeyReferenceSpec(long reference) {
    this.reference = reference;
  }

  public static KeyReferenceSpec getInstance(long reference) {
    return new KeyReferenceSpec(reference);
  }

  public long getKeyReference() {
    return reference;
  }
}
