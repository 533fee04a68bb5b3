package com.amazonaws.cloudhsm.jce.jni.exception;

/** The value is not valid for the attribute. */
public class AddAttributeException extends Exception {
  private static final long serialVersionUID = 1;

  public AddAttributeException(String message) {
    super(message);
  }
}
