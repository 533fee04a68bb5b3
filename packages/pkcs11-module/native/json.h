/*
 * Reads values out of a JSON text that ends with a null byte. A value is the place where it begins; NULL is no value, and
 * leads to no value. Invalid JSON has no values either.
 */
#ifndef HSMLAB_JSON_H
#define HSMLAB_JSON_H

#include <stdbool.h>
#include <stddef.h>

/* Replaces odd blanks between the values by spaces, as web pages and chats leave them. */
const char *json_start(char *text);
const char *json_member(const char *object, const char *name);
const char *json_first(const char *list);
const char *json_next(const char *element);
/* What follows a value. */
const char *json_end(const char *value);

/* A string, or a number as it is written. False where it is neither, is empty, or has no room. */
bool json_text(const char *value, char *text, size_t room);
bool json_is_false(const char *value);

#endif
