package com.amazonaws.cloudhsm.jce.jni.exception;

/** The HSMs refused an operation. */
public class InternalException extends ProviderException {
  private static final long serialVersionUID = 1;

  public InternalException(String message) {
    super(message);
  }
}
