/* Converts between the 64-bit numbers on the wire and the program's CK_ULONG, which has 64 bits, or 32 on Windows. */
#ifndef HSMLAB_NUMBER_H
#define HSMLAB_NUMBER_H

#include "message.h"
#include "pkcs11.h"

/* CK_UNAVAILABLE_INFORMATION is all ones in both sizes. Numbers too large for the program's CK_ULONG are converted to it. */
static inline uint64_t widened(CK_ULONG number) { return number == CK_UNAVAILABLE_INFORMATION ? UINT64_MAX : number; }
static inline CK_ULONG narrowed(uint64_t number) { return (CK_ULONG)number == number ? number : CK_UNAVAILABLE_INFORMATION; }
static inline CK_ULONG get_ulong(reader_t *reader) { return narrowed(get_u64(reader)); }

/* For the counts and types that have 32 bits on the wire. */
static inline uint32_t at_most_u32(uint64_t number) { return number > UINT32_MAX ? UINT32_MAX : (uint32_t)number; }

/* Converts object handles. A server handle always maps to the same program handle, even on a new connection. */
void put_object(message_t *message, CK_OBJECT_HANDLE object);
CK_OBJECT_HANDLE get_object(reader_t *reader);

#endif
