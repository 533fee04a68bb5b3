package com.amazonaws.cloudhsm.jce.provider;

/** Stands for AWS's provider inside an application's jar. */
public class CloudHsmProvider extends java.security.Provider {
  public CloudHsmProvider() {
    super("CloudHSM", "5", "");
    throw new IllegalStateException("the packed provider was used");
  }
}
