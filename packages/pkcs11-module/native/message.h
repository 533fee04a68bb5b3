/* Writes requests and reads responses as bytes. Numbers are big-endian. */
#ifndef HSMLAB_MESSAGE_H
#define HSMLAB_MESSAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { MESSAGE_SMALL = 512 };

/* A growable buffer. Short messages stay on the stack. `failed` is set if an allocation fails. */
typedef struct {
  uint8_t *bytes;
  size_t length, room;
  bool failed;
  uint8_t small[MESSAGE_SMALL];
} message_t;

void message_start(message_t *message);
/* Wipes the buffer, because it may contain a PIN or decrypted data. */
void message_end(message_t *message);

void put_bytes(message_t *message, const void *bytes, size_t length);
void put_u8(message_t *message, uint8_t value);
void put_u32(message_t *message, uint32_t value);
void put_u64(message_t *message, uint64_t value);
/* Overwrites a value that was written earlier. */
void change_u64(message_t *message, size_t offset, uint64_t value);
/* Writes the length, then the bytes. */
void put_string(message_t *message, const void *bytes, size_t length);

/* Reading past the end returns zeros and sets `malformed`, so a decoder needs to check only once, at the end. */
typedef struct {
  const uint8_t *at, *end;
  bool malformed;
} reader_t;

uint8_t get_u8(reader_t *reader);
uint32_t get_u32(reader_t *reader);
uint64_t get_u64(reader_t *reader);
/* `bytes` points into the response and is not a copy. Returns false for a null string. */
bool get_string(reader_t *reader, const uint8_t **bytes, size_t *length);

#endif
