/* AWS's engine fails on RSA-OAEP with a key of the HSMs ("Known issues for the OpenSSL Dynamic Engine"). So does this one, under the rule engine-oaep. */
#ifndef HSMLAB_ENGINE_OAEP_H
#define HSMLAB_ENGINE_OAEP_H

#include <stdbool.h>

enum { MODULUS_MAX = 2048 };

/*
 * Whether a plaintext block has OAEP padding without a label. OpenSSL's EVP functions add and remove that padding themselves, and ask the
 * engine for raw RSA, so only the block shows it.
 */
bool has_oaep_padding(const unsigned char *block, int length);

/* Call this when an operation uses OAEP. Returns true, with an error in OpenSSL's queue, if it must fail. `function` is for the log. */
bool refuses_oaep(const char *function);

#endif
