#include "text.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

/* The index of the high byte in a UTF-16 code unit (0 or 1), or 2 if the text is not UTF-16. */
enum { BIG_ENDIAN_PAIRS = 0, LITTLE_ENDIAN_PAIRS = 1, NO_PAIRS = 2 };

/* Detects UTF-16 by the byte order mark, or by the positions of the zero bytes in two ASCII characters (RFC 4627 §3). */
static unsigned pairs_of(const unsigned char *bytes, size_t length) {
  if (length < 4) return NO_PAIRS;
  bool is_marked = bytes[0] + bytes[1] == 0xff + 0xfe && bytes[0] >= 0xfe;
  if (is_marked && bytes[0] == 0xff && bytes[2] == 0 && bytes[3] == 0) return NO_PAIRS; /* UTF-32 */
  if (is_marked) return bytes[0] == 0xff ? LITTLE_ENDIAN_PAIRS : BIG_ENDIAN_PAIRS;
  for (unsigned upper = 0; upper < 2; upper++) {
    if (bytes[upper] == 0 && bytes[upper + 2] == 0 && bytes[1 - upper] != 0 && bytes[3 - upper] != 0) return upper;
  }
  return NO_PAIRS;
}

size_t utf8_from(uint32_t character, char bytes[4]) {
  static const unsigned char first[] = { 0, 0, 0xc0, 0xe0, 0xf0 };
  size_t length = character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
  for (size_t i = length; i > 1; character >>= 6) bytes[--i] = (char)(0x80 | (character & 0x3f));
  bytes[0] = (char)(first[length] | character);
  return length;
}

size_t text_from(const unsigned char *bytes, size_t length, char *text, size_t room) {
  unsigned upper = pairs_of(bytes, length);
  size_t written = 0;
  if (upper == NO_PAIRS) {
    written = length < room ? length : room - 1;
    memcpy(text, bytes, written);
  }
  for (size_t at = 0; upper != NO_PAIRS && at + 1 < length; at += 2) {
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
