#include "message.h"

#include <stdlib.h>

#include "system.h"

#define NULL_LENGTH 0xffffffffU

void message_start(message_t *message) {
  message->bytes = message->small;
  message->length = 0;
  message->room = sizeof message->small;
  message->failed = false;
}

void message_end(message_t *message) {
  wipe(message->bytes, message->length);
  if (message->bytes != message->small) free(message->bytes);
  message_start(message);
}

/* Avoids realloc, which would leave an unwiped copy in memory. */
static bool grow(message_t *message, size_t wanted) {
  size_t room = message->room * 2 > wanted ? message->room * 2 : wanted;
  /* A long input is followed by a few short values, which should not cause another copy. */
  room += MESSAGE_SMALL;
  uint8_t *bytes = message->failed ? NULL : malloc(room);
  if (bytes == NULL) {
    message->failed = true;
    return false;
  }
  memcpy(bytes, message->bytes, message->length);
  wipe(message->bytes, message->length);
  if (message->bytes != message->small) free(message->bytes);
  message->bytes = bytes;
  message->room = room;
  return true;
}

static uint8_t *take_room(message_t *message, size_t length) {
  if (length > message->room - message->length) {
    if (length > SIZE_MAX / 4 || !grow(message, message->length + length)) {
      message->failed = true;
      return NULL;
    }
  }
  message->length += length;
  return message->bytes + message->length - length;
}

void put_bytes(message_t *message, const void *bytes, size_t length) {
  uint8_t *room = take_room(message, length);
  if (room != NULL && length > 0) memcpy(room, bytes, length);
}

static void put_number(message_t *message, uint64_t value, size_t width) {
  uint8_t *room = take_room(message, width);
  for (size_t i = width; room != NULL && i > 0; value >>= 8) room[--i] = (uint8_t)value;
}

void put_u8(message_t *message, uint8_t value) { put_number(message, value, 1); }
void put_u32(message_t *message, uint32_t value) { put_number(message, value, 4); }
void put_u64(message_t *message, uint64_t value) { put_number(message, value, 8); }

void change_u64(message_t *message, size_t offset, uint64_t value) {
  if (message->failed) return;
  for (size_t i = 8; i > 0; value >>= 8) message->bytes[offset + --i] = (uint8_t)value;
}

void put_string(message_t *message, const void *bytes, size_t length) {
  if (length >= NULL_LENGTH) {
    message->failed = true;
    return;
  }
  put_u32(message, (uint32_t)length);
  put_bytes(message, bytes, length);
}

static const uint8_t *take(reader_t *reader, size_t length) {
  if (length > (size_t)(reader->end - reader->at)) {
    reader->malformed = true;
    reader->at = reader->end;
    return NULL;
  }
  reader->at += length;
  return reader->at - length;
}

static uint64_t get_number(reader_t *reader, size_t width) {
  const uint8_t *bytes = take(reader, width);
  uint64_t value = 0;
  for (size_t i = 0; bytes != NULL && i < width; i++) value = value << 8 | bytes[i];
  return value;
}

uint8_t get_u8(reader_t *reader) { return (uint8_t)get_number(reader, 1); }
uint32_t get_u32(reader_t *reader) { return (uint32_t)get_number(reader, 4); }
uint64_t get_u64(reader_t *reader) { return get_number(reader, 8); }

bool get_string(reader_t *reader, const uint8_t **bytes, size_t *length) {
  uint32_t stated_length = get_u32(reader);
  *bytes = stated_length == NULL_LENGTH ? NULL : take(reader, stated_length);
  *length = *bytes == NULL ? 0 : stated_length;
  return *bytes != NULL;
}
