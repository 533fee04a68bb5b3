package com.amazonaws.cloudhsm.jce.provider;

import java.security.PublicKey;

/** An ML-DSA public key in the HSMs. */
public interface CloudHsmMldsaPublicKey extends PublicKey {}
