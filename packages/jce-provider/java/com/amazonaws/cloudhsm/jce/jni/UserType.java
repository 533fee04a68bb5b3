package com.amazonaws.cloudhsm.jce.jni;

/** The types of users that can use keys. */
public enum UserType {
  CRYPTO_USER
}
