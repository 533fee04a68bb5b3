package com.amazonaws.cloudhsm.jce.jni.exception;

/** The reason for an `AuthenticationException`. */
public enum AuthenticationExceptionCause {
  /** The program has not logged in. */
  UNAUTHENTICATED
}
