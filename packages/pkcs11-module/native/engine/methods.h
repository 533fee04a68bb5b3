/* The engine's RSA and EC methods. Each handles key references, and passes all other keys to OpenSSL's default method. */
#ifndef HSMLAB_ENGINE_METHODS_H
#define HSMLAB_ENGINE_METHODS_H

#include "../keys/hsm.h"
#include "libcrypto.h"

/* Whether a key's private number encodes a key reference. */
bool is_reference(const BIGNUM *secret, reference_t *reference);

/* Generates a key in the HSMs, and stores a reference to it in `rsa`. */
int rsa_generate(RSA *rsa, int bits, BIGNUM *exponent, void *callback);

/* Returns NULL if OpenSSL is out of memory. */
const RSA_METHOD *rsa_method(void);
const EC_KEY_METHOD *ec_method(void);
void rsa_method_free(void);
void ec_method_free(void);

#endif
