package com.amazonaws.cloudhsm.jce.provider;

import java.security.PrivateKey;

/** An ML-DSA private key in the HSMs. */
public interface CloudHsmMldsaPrivateKey extends PrivateKey {}
