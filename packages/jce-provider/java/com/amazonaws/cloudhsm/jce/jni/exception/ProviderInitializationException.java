package com.amazonaws.cloudhsm.jce.jni.exception;

/** The provider cannot be initialized: no HSM responds, or the settings are invalid. */
public class ProviderInitializationException extends Exception {
  private static final long serialVersionUID = 1;

  public ProviderInitializationException(String message) {
    super(message);
  }
}
