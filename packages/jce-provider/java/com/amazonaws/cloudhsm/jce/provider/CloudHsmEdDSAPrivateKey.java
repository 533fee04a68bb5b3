package com.amazonaws.cloudhsm.jce.provider;

import java.security.interfaces.EdECPrivateKey;

/** An Ed25519 private key in the HSMs. */
public interface CloudHsmEdDSAPrivateKey extends EdECPrivateKey {}
