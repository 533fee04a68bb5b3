/*
 * A return value other than CKR_OK comes with its reason. Each thread has the reason of its own last failure.
 * test/refusals.test.ts fails on a return value that is made in another way.
 */
#ifndef HSMLAB_REFUSAL_H
#define HSMLAB_REFUSAL_H

#include "pkcs11.h"
#include "system.h"

/* With the null byte. OpenSSL 3 drops a longer text of an error. */
enum { REASON_ROOM = 1024 };

/* Gives `code`, and keeps the reason. That is written as for printf, and may contain `last_reason()`. */
#define refusal(code, ...) keep_refusal(code, #code, __VA_ARGS__)
LIKE_PRINTF(3, 4) CK_RV keep_refusal(CK_RV code, const char *name, const char *format, ...);

/*
 * Gives `code`, which `function` is about to return. If `refusal` made it, the log gets a line, and the product is told for
 * `hsmlab why`. To be called without a lock of the module.
 */
CK_RV reported(const char *function, CK_RV code);

/* Both in one, for a call of `function` that the engine or the provider does not make. Gives the reason. */
#define refused(function, code, ...) (reported(function, keep_refusal(code, #code, __VA_ARGS__)), last_reason())

/* The reason of a failure that is in the log already. */
void keep_reason(const char *text, size_t length);
/* Valid until this thread's next failure. */
const char *last_reason(void);

/* Whether this thread is telling the product of a refusal. What goes wrong with that is not the program's failure. */
bool is_reporting(void);

#endif
