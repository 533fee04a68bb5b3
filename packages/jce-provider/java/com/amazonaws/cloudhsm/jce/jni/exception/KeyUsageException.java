package com.amazonaws.cloudhsm.jce.jni.exception;

/** A key's attributes do not allow the operation. */
public class KeyUsageException extends InternalException {
  private static final long serialVersionUID = 1;

  public KeyUsageException(String message) {
    super(message);
  }
}
