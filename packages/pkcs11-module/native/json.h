/*
 * Reads values from null-terminated JSON text. A value is a pointer to its first character. NULL means a missing value, and every lookup in
 * NULL returns NULL. Invalid JSON has no values.
 */
#ifndef HSMLAB_JSON_H
#define HSMLAB_JSON_H

#include <stdbool.h>
#include <stddef.h>

/* Returns the root value. Replaces Unicode spaces between values, as pasted from web pages and chats, with ASCII spaces. */
const char *json_start(char *text);
const char *json_member(const char *object, const char *name);
const char *json_first(const char *list);
const char *json_next(const char *element);
/* Returns the position after a value. */
const char *json_end(const char *value);

/* Copies a string, or the literal text of a number. False if the value has another type, is empty or does not fit. */
bool json_text(const char *value, char *text, size_t room);
bool json_is_false(const char *value);

#endif
