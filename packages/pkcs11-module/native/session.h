/* The module's record of sessions and logins, which lets them survive a lost connection. */
#ifndef HSMLAB_SESSION_H
#define HSMLAB_SESSION_H

#include "configuration.h"
#include "message.h"
#include "pkcs11.h"

/* The session limit of CloudHSM's library for one application. */
enum { SESSIONS_MAX = 1024 };
enum { OPENING_MAX = 160, ACCEPTED_MAX = 8, HELD_OBJECTS_MAX = 16 };
enum { SLOTS_MAX = 64, PIN_MAX = 128 };

typedef enum { ENCRYPT, DECRYPT, DIGEST, SIGN, VERIFY, KINDS } kind_t;

/*
 * DEFERRED: the Init call is stored in `opening` and has not been sent. ACTIVE: the server may have the operation. OVER: the operation has
 * ended for the program, and is cancelled on the server before the next Init call.
 */
typedef enum { IDLE, DEFERRED, ACTIVE, OVER } progress_t;

typedef struct {
  /* Atomic, because a logout ends the operations of all sessions. The other fields are protected by the session's lock in `turns`. */
  _Atomic progress_t progress;
  size_t opening_length;
  uint8_t opening[OPENING_MAX];
  /* The program's buffer for the IV that the HSM generates. */
  CK_BYTE *new_iv;
} operation_t;

/* The first objects of a search (search.c). If they are fewer than HELD_OBJECTS_MAX, the search has no others. */
typedef struct {
  /* ENDED: the search has ended for the program, but not yet on the server. */
  enum { NOT_HELD, HELD, ENDED } state;
  uint64_t version;
  CK_ULONG next, count;
  CK_OBJECT_HANDLE objects[HELD_OBJECTS_MAX];
} search_t;

/* A slot that has open sessions. */
typedef struct {
  CK_SLOT_ID id;
  unsigned open;
  /* The serial of the link on which the server knows the login and the program's object handles. */
  _Atomic uint64_t link;
  /* The logged-in user. Nobody is logged in if the PIN is empty. */
  CK_USER_TYPE user;
  size_t pin_length;
  uint8_t pin[PIN_MAX];
} slot_t;

typedef struct {
  /* 0 if this entry is free. */
  _Atomic CK_SESSION_HANDLE handle;
  /* The server's handle for the session, and the serial of the link on which that handle is valid. */
  _Atomic uint64_t remote;
  _Atomic uint64_t link;
  slot_t *slot;
  CK_FLAGS flags;
  operation_t operations[KINDS];
  search_t search;
  /* Fingerprints of the latest Init calls that the server accepted. */
  uint64_t accepted[ACCEPTED_MAX];
  unsigned accepted_count;
} session_t;

/* The sessions with one cluster, between C_Initialize and C_Finalize. */
typedef struct {
  _Atomic unsigned users;
  size_t cluster;
  /* Protects the fields below. Also held while sessions are reopened. */
  mutex_t lock;
  slot_t slots[SLOTS_MAX];
  session_t all[SESSIONS_MAX];
  /*
   * One lock per table entry used so far. It serializes threads that share a session, although PKCS#11 forbids such sharing. A lock
   * outlives the session in its entry.
   */
  mutex_t turns[SESSIONS_MAX];
  size_t places;
} sessions_t;

sessions_t *sessions_new(size_t cluster);
void sessions_share(sessions_t *sessions);
/* Releases a reference. The last release wipes the table. */
void sessions_return(sessions_t *sessions);
/* Returns a new handle, or 0 if there are too many sessions. A 32-bit handle may be reused after 32,767 others. */
CK_SESSION_HANDLE sessions_add(sessions_t *sessions, CK_SLOT_ID slot, CK_FLAGS flags, uint64_t remote, uint64_t link);
/* Returns the lock on a session's operations. */
mutex_t *sessions_turn(sessions_t *sessions, const session_t *session);
/* Returns the index of the cluster that a session handle belongs to. */
size_t sessions_cluster(CK_SESSION_HANDLE handle);
session_t *sessions_find(sessions_t *sessions, CK_SESSION_HANDLE handle);
/* Removing a slot's last session also ends its login (PKCS#11 v2.40, C_CloseSession). */
void sessions_remove(sessions_t *sessions, session_t *session);
void sessions_remove_all(sessions_t *sessions, CK_SLOT_ID slot);
/* NULL for a slot without sessions. */
slot_t *sessions_slot(sessions_t *sessions, CK_SLOT_ID id);

/* Stores the PIN until the login ends on the server. */
void sessions_log_in(sessions_t *sessions, slot_t *slot, CK_USER_TYPE user, const CK_BYTE *pin, CK_ULONG length);
/* Also resets the slot's operations, because the server ends them at logout. */
void sessions_log_out(sessions_t *sessions, slot_t *slot);

bool session_has_accepted(const session_t *session, uint64_t beginning);
void session_accept(session_t *session, uint64_t beginning);

#endif
