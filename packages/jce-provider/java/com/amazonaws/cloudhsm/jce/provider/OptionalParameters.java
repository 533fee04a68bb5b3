package com.amazonaws.cloudhsm.jce.provider;

/** Options of a cluster. */
public enum OptionalParameters {
  /** Whether keys are looked up in the HSMs when a program names them. hsmlab always looks them up. */
  VALIDATE_KEY_AT_INIT,
  /** `true` disables the check that a key is on two HSMs, as in CloudHSM's provider. */
  KEY_AVAILABILITY_CHECK
}
