/* Finds the name by which an interpreted program is known. */
#ifndef HSMLAB_SCRIPT_H
#define HSMLAB_SCRIPT_H

#include <stddef.h>

/*
 * Returns the script, module, jar or main class among `arguments`, or "". Each argument ends with a zero byte, and one more follows
 * after `length`. Any other argument may be a secret, so the search ends at the first option that it does not know.
 */
const char *script_in(const char *executable, const char *arguments, size_t length);

#endif
