/*
 * Every return value other than CKR_OK has a reason. Each thread stores the reason of its last failure. test/refusals.test.ts fails if an
 * error code is returned without these macros.
 */
#ifndef HSMLAB_REFUSAL_H
#define HSMLAB_REFUSAL_H

#include "pkcs11.h"
#include "system.h"

/* Includes the null byte. OpenSSL 3 drops longer error texts. */
enum { REASON_ROOM = 1024 };

/* Stores the reason and returns `code`. The reason is a printf format, and its arguments may include `last_reason()`. */
#define refusal(code, ...) keep_refusal(code, #code, __VA_ARGS__)
LIKE_PRINTF(3, 4) CK_RV keep_refusal(CK_RV code, const char *name, const char *format, ...);

/*
 * Returns `code`, which `function` is about to return. If the code came from `refusal`, logs it and reports it to the server for `hsmlab
 * why`. Must be called without holding a lock of the module.
 */
CK_RV reported(const char *function, CK_RV code);

/* Combines `refusal` and `reported`, for a call that the engine or provider refuses to make. Returns the reason. */
#define refused(function, code, ...) (reported(function, keep_refusal(code, #code, __VA_ARGS__)), last_reason())

/* Stores the reason of a failure that has already been logged. */
void keep_reason(const char *text, size_t length);
/* Valid until this thread's next failure. */
const char *last_reason(void);

/* Whether this thread is reporting a refusal to the server. Errors during a report are not shown to the program. */
bool is_reporting(void);

/*
 * True in strict mode. Otherwise a running profile counts the use of the leniency, unless its name is preceded by `?`. An instance on
 * another host is asked only while the program is connected to it.
 */
bool instance_refuses(const char *leniency);

/* The end of every message with which strict mode refuses a request. */
#define RULE_NOTE(rule) " [AWS rule " rule "; --allow-rule turns it off]"

#endif
