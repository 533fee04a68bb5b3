#include "pem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "system.h"
#include "text.h"

/* A bundle of all public CA certificates is 250 KiB. */
enum { FILE_MAX = 1024 * 1024, LINE_LENGTH = 64, LABEL_MAX = 40, DER_SEQUENCE = 0x30 };

static const char BEGIN[] = "-----BEGIN ", END[] = "-----END ", DASHES[] = "-----";

static void write_line(message_t *out, const char *mark, const char *name) {
  put_bytes(out, mark, strlen(mark));
  put_bytes(out, name, strlen(name));
  put_bytes(out, DASHES, sizeof DASHES - 1);
  put_u8(out, '\n');
}

/* Copies the blocks whose labels end with `what`, and returns their count. */
static size_t write_blocks(message_t *out, const char *text, const char *what) {
  size_t count = 0;
  for (const char *block = strstr(text, BEGIN); block != NULL; block = strstr(block + 1, BEGIN)) {
    const char *name = block + sizeof BEGIN - 1, *body = strstr(name, DASHES);
    size_t length = body == NULL ? 0 : (size_t)(body - name);
    char last[sizeof END + LABEL_MAX + sizeof DASHES];
    if (length < strlen(what) || length > LABEL_MAX) continue;
    if (strncasecmp(body - strlen(what), what, strlen(what)) != 0) continue;
    snprintf(last, sizeof last, "%s%.*s%s", END, (int)length, name, DASHES);
    const char *end = strstr(body + sizeof DASHES - 1, last);
    if (end == NULL) continue;
    put_bytes(out, block, (size_t)(end - block) + strlen(last));
    put_u8(out, '\n');
    count++;
  }
  return count;
}

/* DER has no label, so the key's format is detected from its second value: PKCS #8, PKCS #1 or SEC 1. */
static const char *name_of_key(const unsigned char *der, size_t length) {
  size_t header = length < 2 || der[1] < 0x80 ? 2 : 2 + (der[1] & 0x7f), second = header + 3;
  if (second >= length) return "PRIVATE KEY";
  return der[second] == 0x02 ? "RSA PRIVATE KEY" : der[second] == 0x04 ? "EC PRIVATE KEY" : "PRIVATE KEY";
}

static void write_der(message_t *out, const unsigned char *der, size_t length, const char *name) {
  static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  write_line(out, BEGIN, name);
  for (size_t at = 0; at < length; at += 3) {
    unsigned group = (unsigned)der[at] << 16 | (at + 1 < length ? der[at + 1] << 8 : 0) | (at + 2 < length ? der[at + 2] : 0);
    char four[] = { digits[group >> 18], digits[group >> 12 & 63], digits[group >> 6 & 63], digits[group & 63] };
    for (size_t missing = at + 3; missing > length; missing--) four[3 - (at + 3 - missing)] = '=';
    put_bytes(out, four, sizeof four);
    if (at / 3 % (LINE_LENGTH / 4) == LINE_LENGTH / 4 - 1 || at + 3 >= length) put_u8(out, '\n');
  }
  write_line(out, END, name);
}

static size_t write_file(message_t *out, const unsigned char *bytes, size_t length, char *text, const char *what) {
  size_t text_length = text_from(bytes, length, text, 2 * FILE_MAX), count = write_blocks(out, text, what);
  wipe(text, text_length);
  if (count == 0 && length > 0 && bytes[0] == DER_SEQUENCE) {
    write_der(out, bytes, length, strcmp(what, "certificate") == 0 ? "CERTIFICATE" : name_of_key(bytes, length));
    count = 1;
  }
  put_u8(out, 0);
  return count;
}

size_t read_pem(const char *path, const char *what, message_t *pem, char *why, size_t room) {
  char explanation[EXPLANATION_ROOM];
  problem_t problem = check_readable(path);
  if (problem != 0) {
    snprintf(why, room, "the %s %.300s cannot be read: %s", what, path, explain_problem(problem, explanation));
    return 0;
  }
  unsigned char *bytes = malloc(FILE_MAX);
  char *text = malloc(2 * FILE_MAX);
  size_t length = 0, count = 0;
  if (bytes != NULL && text != NULL) {
    length = read_file(path, bytes, FILE_MAX);
    count = length < FILE_MAX ? write_file(pem, bytes, length, text, what) : 0;
    wipe(bytes, length);
  }
  if (bytes == NULL || text == NULL || pem->failed) count = 0, snprintf(why, room, "out of memory");
  else if (length == FILE_MAX) snprintf(why, room, "%.300s is too long for a %s: it has 1 MiB or more", path, what);
  else if (count == 0) snprintf(why, room, "%.300s holds no %s in PEM format", path, what);
  free(bytes);
  free(text);
  return count;
}
