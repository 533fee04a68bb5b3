#include "json.h"

#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "text.h"

static const char *skip_space(const char *at) { return at + strspn(at, " \t\r\n"); }

/* Returns the position after the string that starts at `at`. */
static const char *skip_string(const char *at) {
  for (at++; *at != '"'; at++) {
    if (*at == '\\') at++;
    if (*at == '\0') return NULL;
  }
  return at + 1;
}

/* Returns the position after the value that starts at `at`. */
static const char *skip_value(const char *at) {
  size_t depth = 0;
  do {
    at = skip_space(at);
    if (*at == '\0') return NULL;
    if (*at == '"') {
      at = skip_string(at);
      if (at == NULL) return NULL;
    } else if (strchr("{[", *at) != NULL) depth++, at++;
    else if (strchr("}]", *at) != NULL) {
      if (depth == 0) return NULL;
      depth--, at++;
    } else if (strchr(",:", *at) != NULL) {
      if (depth == 0) return NULL;
      at++;
    } else at += strcspn(at, " \t\r\n\",:{}[]");
  } while (depth > 0);
  return at;
}

/* The byte length of a Unicode space or invisible character that JSON does not allow, or 0. Text from web pages contains them. */
static size_t odd_blank(const char *at) {
  static const char *const blanks[] = { "\xc2\x85", "\xc2\xa0", "\xc2\xad", "\xe1\x9a\x80", "\xe2\x81\x9f", "\xe2\x81\xa0",
                                        "\xe2\x81\xa6", "\xe2\x81\xa9", "\xe3\x80\x80", "\xef\xbb\xbf" };
  for (size_t i = 0; i < sizeof blanks / sizeof *blanks; i++) {
    if (strncmp(at, blanks[i], strlen(blanks[i])) == 0) return strlen(blanks[i]);
  }
  /* U+2000 to U+200F, U+2028 to U+202F. */
  unsigned char last = strncmp(at, "\xe2\x80", 2) == 0 ? (unsigned char)at[2] : 0;
  return (last >= 0x80 && last <= 0x8f) || (last >= 0xa8 && last <= 0xaf) ? 3 : 0;
}

const char *json_start(char *text) {
  for (char *at = text; *at != '\0';) {
    size_t length = odd_blank(at);
    if (length > 0) memset(at, ' ', length);
    const char *after = *at == '"' ? skip_string(at) : at + 1;
    if (after == NULL) break;
    at += after - at;
  }
  return skip_space(text);
}

const char *json_member(const char *object, const char *name) {
  if (object == NULL || *object != '{') return NULL;
  const char *at = skip_space(object + 1);
  while (*at == '"') {
    const char *key = at + 1, *after = skip_string(at);
    if (after == NULL) return NULL;
    size_t length = (size_t)(after - 1 - key);
    at = skip_space(after);
    if (*at != ':') return NULL;
    const char *value = skip_space(at + 1);
    if (length == strlen(name) && memcmp(key, name, length) == 0) return value;
    at = skip_value(value);
    if (at == NULL) return NULL;
    at = skip_space(at);
    if (*at == ',') at = skip_space(at + 1);
  }
  return NULL;
}

static const char *element_at(const char *at) { return *at == ']' || *at == '\0' ? NULL : at; }

const char *json_first(const char *list) {
  return list == NULL || *list != '[' ? NULL : element_at(skip_space(list + 1));
}

const char *json_end(const char *value) { return value == NULL ? NULL : skip_value(value); }

const char *json_next(const char *element) {
  const char *at = json_end(element);
  if (at == NULL) return NULL;
  at = skip_space(at);
  return *at == ',' ? element_at(skip_space(at + 1)) : NULL;
}

/* Parses the four digits of \uXXXX. Returns UINT32_MAX if they are invalid. */
static uint32_t code_unit(const char *digits) {
  uint32_t unit = 0;
  for (int i = 0; i < 4; i++) {
    const char *hex = "0123456789abcdef", *found = digits[i] == '\0' ? NULL : strchr(hex, digits[i] | 0x20);
    if (found == NULL) return UINT32_MAX;
    unit = unit << 4 | (uint32_t)(found - hex);
  }
  return unit;
}

/* Decodes the escape after a backslash, and leaves `at` on its last character. Returns the number of decoded bytes. */
static size_t unescape(const char **at, char bytes[4]) {
  static const char names[] = "bfnrt", meant[] = "\b\f\n\r\t";
  const char *name = **at == '\0' ? NULL : strchr(names, **at);
  uint32_t unit = **at == 'u' ? code_unit(*at + 1) : UINT32_MAX;
  bytes[0] = name == NULL ? **at : meant[name - names];
  if (unit == UINT32_MAX) return 1;
  *at += 4;
  if (unit >> 10 == 0x36 && (*at)[1] == '\\' && (*at)[2] == 'u') {
    uint32_t second = code_unit(*at + 3);
    if (second >> 10 == 0x37) {
      *at += 6;
      unit = 0x10000 + ((unit & 0x3ff) << 10) + (second & 0x3ff);
    }
  }
  return utf8_from(unit, bytes);
}

bool json_text(const char *value, char *text, size_t room) {
  if (value == NULL || strchr("{[", *value) != NULL) return false;
  bool quoted = *value == '"';
  size_t length = 0;
  for (const char *at = quoted ? value + 1 : value; quoted ? *at != '"' : strchr(" \t\r\n,]}", *at) == NULL; at++) {
    char bytes[4] = { *at };
    size_t count = 1;
    if (quoted && *at == '\\') at++, count = unescape(&at, bytes);
    if (*at == '\0' || length + count >= room) return false;
    memcpy(text + length, bytes, count);
    length += count;
  }
  text[length] = '\0';
  return length > 0;
}

/* Also accepts the string "false". */
bool json_is_false(const char *value) {
  return value != NULL && strncasecmp(value + (*value == '"'), "false", 5) == 0;
}
