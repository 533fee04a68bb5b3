/* A program's buffers: what it passes in, and what it has room for. */
#ifndef HSMLAB_BUFFER_H
#define HSMLAB_BUFFER_H

#include "call.h"

/* `what` names the bytes in a reason, such as "the input". */
void put_input(call_t *call, const char *what, const CK_BYTE *bytes, CK_ULONG length);

/* Room as it travels: a null pointer asks for the length, which an empty buffer does not. */
#define EMPTY_BUFFER 0xffffffffU
uint32_t room_of(const void *buffer, uint64_t length);

/* Asks for an output. */
void put_room(call_t *call, const CK_BYTE *buffer, const CK_ULONG *room);
/* Takes it; false where there is only a length, which is CKR_BUFFER_TOO_SMALL if the caller gave a buffer. */
bool get_output(call_t *call, CK_BYTE *buffer, CK_ULONG *room);

/* The IV that the HSM made, if it made one, stands behind what it encrypted or wrapped. */
void get_new_iv(call_t *call, CK_BYTE *iv);

#endif
