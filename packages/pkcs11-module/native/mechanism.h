/* Encodes mechanisms, with every parameter type that CloudHSM supports. */
#ifndef HSMLAB_MECHANISM_H
#define HSMLAB_MECHANISM_H

#include "call.h"
#include "pkcs11.h"

/*
 * Writes a mechanism and returns a fingerprint of the values that decide whether an Init call succeeds: the type, numbers and lengths, but
 * not the contents of IVs and additional data. NULL cancels an operation and returns 0. A null pointer with a non-zero length in the
 * parameter is CKR_MECHANISM_PARAM_INVALID.
 */
uint64_t put_mechanism(call_t *call, const CK_MECHANISM *mechanism);

/* Returns the buffer for the IV that the HSM generates when the IV of CKM_AES_GCM is all zeros. Otherwise NULL. */
CK_BYTE *new_iv_of(const CK_MECHANISM *mechanism);
enum { NEW_IV_LENGTH = 12 };

/* Adds one value to a fingerprint. */
uint64_t mix(uint64_t fingerprint, uint64_t value);

#endif
