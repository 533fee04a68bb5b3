/* Signs with keys in the HSMs. */
#ifndef HSMLAB_PROVIDER_SIGN_H
#define HSMLAB_PROVIDER_SIGN_H

#include "provider.h"

/*
 * Signs a digest, or the whole message for Ed25519 and ML-DSA. `parameters` has the padding and its options. Returns the length of the
 * signature, or 0 with the reason in `problem`.
 */
size_t sign_in_hsm(const pkey_t *key, EVP_PKEY_CTX *parameters, const unsigned char *input, size_t length,
                   unsigned char *signature, size_t room, char problem[PROBLEM_ROOM]);

/* Whether the key signs whole messages. */
bool signs_messages(const pkey_t *key);

#endif
