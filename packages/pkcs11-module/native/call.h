/* One call to the other side, from the first byte of its request to the last of its answer. */
#ifndef HSMLAB_CALL_H
#define HSMLAB_CALL_H

#include "link.h"
#include "message.h"
#include "number.h"
#include "pkcs11.h"
#include "refusal.h"
#include "session.h"

/* The numbers of p11-kit's RPC protocol. An operation's steps follow its beginning. */
enum {
  INITIALIZE = 1, FINALIZE = 2, GET_INFO = 3, GET_SLOT_LIST = 4, GET_SLOT_INFO = 5, GET_TOKEN_INFO = 6,
  GET_MECHANISM_LIST = 7, GET_MECHANISM_INFO = 8, OPEN_SESSION = 10, CLOSE_SESSION = 11, CLOSE_ALL_SESSIONS = 12,
  GET_SESSION_INFO = 13, LOGIN = 18, LOGOUT = 19, CREATE_OBJECT = 20, COPY_OBJECT = 21, DESTROY_OBJECT = 22,
  GET_ATTRIBUTE_VALUE = 24, SET_ATTRIBUTE_VALUE = 25,
  FIND_OBJECTS_INIT = 26, FIND_OBJECTS = 27, FIND_OBJECTS_FINAL = 28,
  ENCRYPT_INIT = 29, ENCRYPT_WHOLE = 30, ENCRYPT_UPDATE = 31, ENCRYPT_FINAL = 32,
  DECRYPT_INIT = 33, DECRYPT_WHOLE = 34, DECRYPT_UPDATE = 35, DECRYPT_FINAL = 36,
  DIGEST_INIT = 37, DIGEST_WHOLE = 38, DIGEST_UPDATE = 39, DIGEST_FINAL = 41,
  SIGN_INIT = 42, SIGN_WHOLE = 43, SIGN_UPDATE = 44, SIGN_FINAL = 45,
  VERIFY_INIT = 48, VERIFY_WHOLE = 49, VERIFY_UPDATE = 50, VERIFY_FINAL = 51,
  GENERATE_KEY = 58, GENERATE_KEY_PAIR = 59, WRAP_KEY = 60, UNWRAP_KEY = 61, DERIVE_KEY = 62, GENERATE_RANDOM = 64,
  /* Added to a step's number: the request of its operation's beginning stands before its own. */
  JOINED = 1000,
  /* No call, but the report of one that the module has refused. */
  REPORT = 2000
};

/* Values are put into `request` between a `begin` and `perform`, and taken from `answer` before `end`. */
typedef struct {
  CK_RV code;
  /* Of the function that the program called. 0: the module makes this call for itself, and reports no refusal of it. */
  uint32_t function;
  /* Whether the other side may have seen the call, and whether `code` is its word. */
  bool sent, answered;
  link_t *link;
  /* It is for this link, and no other will do. */
  bool bound;
  session_t *session;
  /* Held until the end of the call. */
  mutex_t *turn;
  /* Where the session's number stands in the request: a new connection may have another one for it. */
  size_t numbers[2], number_count;
  message_t request, received;
  reader_t answer;
} call_t;

/* For any cluster that answers. */
void begin(call_t *call, uint32_t number);
/* A call of the module's own. */
void begin_in_cluster(call_t *call, uint32_t number, size_t cluster);
/* The slot's number on the other side is the first value; gives that number. */
CK_SLOT_ID begin_on_slot(call_t *call, uint32_t number, CK_SLOT_ID slot);
/* A call of the module's own, on a link that the caller has. */
void begin_on(call_t *call, link_t *link, uint32_t number);
/* The session's number is the first value. */
void begin_in_session(call_t *call, uint32_t number, CK_SESSION_HANDLE session);
/* The two halves of it, for who writes something else first. */
void begin_unnumbered(call_t *call, CK_SESSION_HANDLE session);
void put_session(call_t *call);
/* Waits until no other thread is at work on the session's operations. */
void take_turn(call_t *call, CK_SESSION_HANDLE session);
/* An error that the module finds, with its reason as for `refusal`. The first one counts. */
#define refuse_unless(call, condition, value, ...)                                                                     \
  do {                                                                                                                 \
    if ((call)->code == CKR_OK && !(condition)) (call)->code = keep_refusal(value, #value, __VA_ARGS__);               \
  } while (0)
/* For a pointer that the function writes to. `what` is what it would write. */
void refuse_null(call_t *call, const void *pointer, const char *what);
/* Whether there is an answer to read. */
bool perform(call_t *call);
/* Ends the call, and reports what the module refused. An answer that was not as it must be is CKR_DEVICE_ERROR. */
CK_RV end(call_t *call);

/* For calls that do nothing but answer. */
CK_RV perform_and_end(call_t *call);

#endif
