/*
 * Work with private keys in the HSMs, for the OpenSSL engine and provider. It goes through the PKCS#11 functions of this
 * library. Threads may call it at the same time, and child processes too: each process logs in by itself.
 */
#ifndef HSMLAB_HSM_H
#define HSMLAB_HSM_H

#include "../refusal.h"
#include "reference.h"

enum { PROBLEM_ROOM = REASON_ROOM };

/* hsmlab's own: the handle that a key has in the HSMs. */
#define CKA_HSMLAB_KEY_REFERENCE 0x80485302UL

typedef enum { HSM_SIGN, HSM_DECRYPT } work_t;

/*
 * Gives the length of what it wrote to `output`, which has room for `room` bytes. 0: it failed, and `problem` says why. The
 * user's name and password are in the variable CLOUDHSM_PIN.
 */
size_t hsm_work(work_t work, const reference_t *key, CK_MECHANISM *mechanism, const uint8_t *input, size_t length,
                uint8_t *output, size_t room, char problem[PROBLEM_ROOM]);

/* A session that is logged in, for other work; 0 and the reason where there is none. */
CK_SESSION_HANDLE hsm_take_session(char problem[PROBLEM_ROOM]);
/* `last`: the return value of its last call. */
void hsm_return_session(CK_SESSION_HANDLE session, CK_RV last);

/* Ends what this process has begun. */
void hsm_close(void);

#endif
