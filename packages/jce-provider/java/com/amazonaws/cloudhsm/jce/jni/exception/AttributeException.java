package com.amazonaws.cloudhsm.jce.jni.exception;

/** The attributes of a new key are incomplete. */
public class AttributeException extends InternalException {
  private static final long serialVersionUID = 1;

  public AttributeException(String message) {
    super(message);
  }
}
