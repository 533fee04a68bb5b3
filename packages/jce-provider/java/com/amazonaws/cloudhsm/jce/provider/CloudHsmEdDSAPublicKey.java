package com.amazonaws.cloudhsm.jce.provider;

import java.security.interfaces.EdECPublicKey;

/** An Ed25519 public key in the HSMs. */
public interface CloudHsmEdDSAPublicKey extends EdECPublicKey {}
