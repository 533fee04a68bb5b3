/* Numbers have 64 bits on the wire. A program's CK_ULONG has as many, or 32 as on Windows. */
#ifndef HSMLAB_NUMBER_H
#define HSMLAB_NUMBER_H

#include "message.h"
#include "pkcs11.h"

/* CK_UNAVAILABLE_INFORMATION is all ones in both sizes. A number that is too large for the program becomes that too. */
static inline uint64_t widened(CK_ULONG number) { return number == CK_UNAVAILABLE_INFORMATION ? UINT64_MAX : number; }
static inline CK_ULONG narrowed(uint64_t number) { return (CK_ULONG)number == number ? number : CK_UNAVAILABLE_INFORMATION; }
static inline CK_ULONG get_ulong(reader_t *reader) { return narrowed(get_u64(reader)); }

/* For the counts and types that have 32 bits on the wire. */
static inline uint32_t at_most_u32(uint64_t number) { return number > UINT32_MAX ? UINT32_MAX : (uint32_t)number; }

/* The handle of an object. One of the product's is the same one of the program's each time, also on a new connection. */
void put_object(message_t *message, CK_OBJECT_HANDLE object);
CK_OBJECT_HANDLE get_object(reader_t *reader);

#endif
