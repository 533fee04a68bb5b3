package com.amazonaws.cloudhsm.jce.provider.attributes;

import com.amazonaws.cloudhsm.jce.jni.MldsaAlgorithm;
import java.math.BigInteger;
import java.security.Key;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;

/** The attributes of a key, and the Java types of their values. */
public enum KeyAttribute {
  LABEL(String.class),
  ID(byte[].class, String.class),
  /** In bits. */
  SIZE(Integer.class),
  TOKEN(Boolean.class),
  EXTRACTABLE(Boolean.class),
  PRIVATE(Boolean.class),
  /** For searches: the key was generated in the HSMs. */
  LOCAL(Boolean.class),
  ENCRYPT(Boolean.class),
  DECRYPT(Boolean.class),
  SIGN(Boolean.class),
  VERIFY(Boolean.class),
  WRAP(Boolean.class),
  UNWRAP(Boolean.class),
  DERIVE(Boolean.class),
  WRAP_WITH_TRUSTED(Boolean.class),
  MODULUS(byte[].class, BigInteger.class),
  MODULUS_BITS(Integer.class),
  PUBLIC_EXPONENT(byte[].class, BigInteger.class),
  PRIVATE_EXPONENT(byte[].class, BigInteger.class),
  PRIME_P(byte[].class, BigInteger.class),
  PRIME_Q(byte[].class, BigInteger.class),
  PRIME_EXPONENT_P(byte[].class, BigInteger.class),
  PRIME_EXPONENT_Q(byte[].class, BigInteger.class),
  CRT_COEFFICIENT(byte[].class, BigInteger.class),
  VALUE(byte[].class, BigInteger.class, Key.class),
  EC_PARAMS(byte[].class, ECParameterSpec.class),
  EC_POINT(byte[].class, ECPoint.class, Key.class),
  KEY_TYPE(KeyType.class),
  OBJECT_CLASS(ObjectClassType.class),
  MLDSA_ALGORITHM(MldsaAlgorithm.class);

  private final Class<?>[] types;

  KeyAttribute(Class<?>... types) {
    this.types = types;
  }

  boolean takes(Object value) {
    for (Class<?> type : types) if (type.isInstance(value)) return true;
    return false;
  }

  /** The names of the types, for a message. */
  String typeNames() {
    StringBuilder names = new StringBuilder();
    for (Class<?> type : types) names.append(names.isEmpty() ? "" : " or ").append(type.getSimpleName());
    return names.toString();
  }
}
