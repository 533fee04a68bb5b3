/* Why a call failed, for the person behind the program: PKCS#11 has return values only. */
#ifndef HSMLAB_REASON_H
#define HSMLAB_REASON_H

#include "message.h"

/* Writes a line to standard error, unless it was just written, and to the log. It is then `last_reason()`. */
void tell(const char *text, size_t length);
/* What stands behind the return value of an answer: a text for standard error, a line for the log, and `last_reason()`. */
void tell_reason(reader_t *answer);

#endif
