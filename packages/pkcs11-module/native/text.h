/* Decodes text files in the encodings that editors use. */
#ifndef HSMLAB_TEXT_H
#define HSMLAB_TEXT_H

#include <stddef.h>
#include <stdint.h>

/*
 * Writes a file's bytes as null-terminated UTF-8, and returns the length without the terminator. Converts UTF-16 that has a byte
 * order mark, and copies other input unchanged. Truncates text that does not fit.
 */
size_t text_from(const unsigned char *bytes, size_t length, char *text, size_t room);

/* Encodes one character as UTF-8, and returns the number of bytes. */
size_t utf8_from(uint32_t character, char bytes[4]);

#endif
