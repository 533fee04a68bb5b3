/* Shows the user why a call failed, because PKCS#11 itself has only return values. */
#ifndef HSMLAB_REASON_H
#define HSMLAB_REASON_H

#include "message.h"

/* Sets `last_reason()`, logs the text, and writes it to standard error unless the same line was written recently. */
void tell(const char *text, size_t length);
/* Reads the texts that follow an error's return value: one for standard error, one for the log, and one for `last_reason()`. */
void tell_reason(reader_t *answer);
/* Prints the reason of the last refusal, where the program would not show it. */
void print_reason(void);

#endif
