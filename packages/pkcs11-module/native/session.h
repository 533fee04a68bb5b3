/* What the module keeps of sessions and logins, so that they outlive the connection to the product. */
#ifndef HSMLAB_SESSION_H
#define HSMLAB_SESSION_H

#include "configuration.h"
#include "message.h"
#include "pkcs11.h"

/* As many as CloudHSM's library opens for one application. */
enum { SESSIONS_MAX = 1024 };
enum { OPENING_MAX = 160, ACCEPTED_MAX = 8 };
enum { SLOTS_MAX = 64, PIN_MAX = 128 };

typedef enum { ENCRYPT, DECRYPT, DIGEST, SIGN, VERIFY, KINDS } kind_t;

/*
 * DEFERRED: the other side does not know of it yet; `opening` is what it will be told. ACTIVE: it may know. OVER: for the
 * program it has ended, and the other side is told before the next one begins.
 */
typedef enum { IDLE, DEFERRED, ACTIVE, OVER } progress_t;

typedef struct {
  /* Atomic, because a logout ends the operations of all sessions. Everything else belongs to the thread that has the turn. */
  _Atomic progress_t progress;
  size_t opening_length;
  uint8_t opening[OPENING_MAX];
  /* Where the program wants the IV that the HSM makes. */
  CK_BYTE *new_iv;
} operation_t;

/* A slot in which there are sessions. */
typedef struct {
  CK_SLOT_ID id;
  unsigned open;
  /* The link on which the other side knows the login, and the objects that the program has handles of. */
  _Atomic uint64_t link;
  /* Who is logged in; without a PIN, nobody. */
  CK_USER_TYPE user;
  size_t pin_length;
  uint8_t pin[PIN_MAX];
} slot_t;

typedef struct {
  /* 0 where there is no session. */
  _Atomic CK_SESSION_HANDLE handle;
  /* Its number on the other side, and the link on which it has that number. */
  _Atomic uint64_t remote;
  _Atomic uint64_t link;
  slot_t *slot;
  CK_FLAGS flags;
  operation_t operations[KINDS];
  /* Fingerprints of beginnings that the other side accepted, the latest ones. */
  uint64_t accepted[ACCEPTED_MAX];
  unsigned accepted_count;
} session_t;

/* Those with one cluster, between C_Initialize and C_Finalize. */
typedef struct {
  _Atomic unsigned users;
  size_t cluster;
  /* Held for all that follows, and while sessions are opened again. */
  mutex_t lock;
  slot_t slots[SLOTS_MAX];
  session_t all[SESSIONS_MAX];
  /*
   * Threads that share a session against the rules step on its operations one after the other. The places in use so far have
   * a lock, which outlives the session that stands there.
   */
  mutex_t turns[SESSIONS_MAX];
  size_t places;
} sessions_t;

sessions_t *sessions_new(size_t cluster);
void sessions_share(sessions_t *sessions);
/* Wiped when nobody shares them any more. */
void sessions_return(sessions_t *sessions);
/* Gives a new handle; 0 when there are too many sessions. One of 32 bits may come again after 32,767 others. */
CK_SESSION_HANDLE sessions_add(sessions_t *sessions, CK_SLOT_ID slot, CK_FLAGS flags, uint64_t remote, uint64_t link);
/* Whose turn it is with the operations of a session. */
mutex_t *sessions_turn(sessions_t *sessions, const session_t *session);
/* With which cluster a session is, by its handle. */
size_t sessions_cluster(CK_SESSION_HANDLE handle);
session_t *sessions_find(sessions_t *sessions, CK_SESSION_HANDLE handle);
/* With a slot's last session goes its login (PKCS#11 v2.40, C_CloseSession). */
void sessions_remove(sessions_t *sessions, session_t *session);
void sessions_remove_all(sessions_t *sessions, CK_SLOT_ID slot);
/* NULL for a slot without sessions. */
slot_t *sessions_slot(sessions_t *sessions, CK_SLOT_ID id);

/* Keeps the PIN for as long as the other side keeps the login. */
void sessions_log_in(sessions_t *sessions, slot_t *slot, CK_USER_TYPE user, const CK_BYTE *pin, CK_ULONG length);
/* The other side has forgotten the operations of the slot. */
void sessions_log_out(sessions_t *sessions, slot_t *slot);

bool session_has_accepted(const session_t *session, uint64_t beginning);
void session_accept(session_t *session, uint64_t beginning);

#endif
