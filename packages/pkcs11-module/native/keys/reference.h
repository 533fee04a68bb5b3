/*
 * A reference to a private key in the HSMs. `cloudhsm-cli key generate-file` stores it in place of the key's private number, so OpenSSL
 * reads the file as an ordinary key. This layout is hsmlab's, because AWS does not publish its own.
 */
#ifndef HSMLAB_REFERENCE_H
#define HSMLAB_REFERENCE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The layout is REFERENCE_MARK, the key's handle (big-endian) and its check value. As a number it is below every group order. */
#define REFERENCE_MARK "hsmlab keyref"
enum { MARK_BYTES = 13, HANDLE_BYTES = 8, CHECK_BYTES = 3, REFERENCE_BYTES = MARK_BYTES + HANDLE_BYTES + CHECK_BYTES };

typedef struct {
  /* What CloudHSM CLI calls `key-reference`. */
  uint64_t handle;
  /* CKA_CHECK_VALUE, or zeros if the key has none. It detects that a new cluster has reused the handle for another key. */
  uint8_t check[CHECK_BYTES];
  /* Numbers the provider's loads of key files, and is 0 elsewhere. Each loaded key is looked up anew, so its availability is checked. */
  unsigned load;
} reference_t;

/* Returns false if the bytes are a real private number and not a reference. */
bool reference_read(const uint8_t *bytes, size_t length, reference_t *reference);
void reference_write(const reference_t *reference, uint8_t bytes[REFERENCE_BYTES]);

#endif
