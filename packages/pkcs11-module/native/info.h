/* Decodes the fields of the library, slot and token info structures. */
#ifndef HSMLAB_INFO_H
#define HSMLAB_INFO_H

#include <string.h>

#include "message.h"
#include "pkcs11.h"

static inline CK_VERSION get_version(reader_t *answer) {
  CK_BYTE major = get_u8(answer), minor = get_u8(answer);
  return (CK_VERSION){ major, minor };
}

/* Reads a fixed-width string, which the server has padded with spaces. */
static inline void get_text(reader_t *answer, CK_UTF8CHAR *text, size_t width) {
  const uint8_t *bytes;
  size_t length;
  if (get_string(answer, &bytes, &length) && length == width) memcpy(text, bytes, width);
  else answer->malformed = true;
}

#endif
