/* The caller's input and output buffers. */
#ifndef HSMLAB_BUFFER_H
#define HSMLAB_BUFFER_H

#include "call.h"

/* `what` describes the argument in error messages, such as "the input". */
void put_input(call_t *call, const char *what, const CK_BYTE *bytes, CK_ULONG length);

/* The wire value for a buffer of size 0. It differs from a null pointer, which queries the length. */
#define EMPTY_BUFFER 0xffffffffU
uint32_t room_of(const void *buffer, uint64_t length);

/* Writes the size of the caller's output buffer to the request. */
void put_room(call_t *call, const CK_BYTE *buffer, const CK_ULONG *room);
/* Copies the output to the caller. False if the response has only a length, which is CKR_BUFFER_TOO_SMALL if the caller gave a buffer. */
bool get_output(call_t *call, CK_BYTE *buffer, CK_ULONG *room);

/* Reads the IV that the HSM generated, if any. It follows the ciphertext or the wrapped key in the response. */
void get_new_iv(call_t *call, CK_BYTE *iv);

#endif
