#include "text.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

size_t utf8_from(uint32_t character, char bytes[4]) {
  static const unsigned char first[] = { 0, 0, 0xc0, 0xe0, 0xf0 };
  size_t length = character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
  for (size_t i = length; i > 1; character >>= 6) bytes[--i] = (char)(0x80 | (character & 0x3f));
  bytes[0] = (char)(first[length] | character);
  return length;
}

size_t text_from(const unsigned char *bytes, size_t length, char *text, size_t room) {
  bool is_wide = length >= 2 && (memcmp(bytes, "\xff\xfe", 2) == 0 || memcmp(bytes, "\xfe\xff", 2) == 0);
  /* The index of the high byte in a UTF-16 code unit. */
  unsigned upper = is_wide && bytes[0] == 0xff;
  size_t written = 0;
  if (!is_wide) {
    written = length < room ? length : room - 1;
    memcpy(text, bytes, written);
  }
  for (size_t at = 0; is_wide && at + 1 < length; at += 2) {
    uint32_t unit = (uint32_t)(bytes[at + upper] << 8 | bytes[at + 1 - upper]);
    if (unit >> 10 == 0x36 && at + 3 < length) {
      /* Two surrogates are one character. */
      at += 2;
      unit = 0x10000 + ((unit & 0x3ff) << 10) + ((uint32_t)(bytes[at + upper] << 8 | bytes[at + 1 - upper]) & 0x3ff);
    }
    if (room - written <= 4) break;
    written += utf8_from(unit, text + written);
  }
  text[written] = '\0';
  return written;
}
