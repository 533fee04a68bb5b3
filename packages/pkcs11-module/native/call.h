/* One remote call to the server: builds the request, sends it and reads the response. */
#ifndef HSMLAB_CALL_H
#define HSMLAB_CALL_H

#include "link.h"
#include "message.h"
#include "number.h"
#include "pkcs11.h"
#include "refusal.h"
#include "session.h"

/* The call numbers of p11-kit's RPC protocol. The steps of an operation follow its Init call. */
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
  /* Added to the number of a step whose request starts with the deferred Init call. */
  JOINED = 1000,
  /* Reports a call that the module refused locally. It is not a PKCS#11 function. */
  REPORT = 2000
};

/* Write the arguments to `request` between a `begin` function and `perform`. Read the results from `answer` before `end`. */
typedef struct {
  CK_RV code;
  /* The number of the function that the program called. 0 for an internal call, whose refusals are not reported. */
  uint32_t function;
  /* `sent`: the server may have received the call. `answered`: `code` came from the server. */
  bool sent, answered;
  link_t *link;
  /* The call must use this link, and is not retried on a new connection. */
  bool bound;
  /* For searches: the response should include the first objects, and the session's previous search was ended locally. */
  bool wants_objects, follows_search;
  session_t *session;
  /* The lock on the session's operations. It is held until the end of the call. */
  mutex_t *turn;
  /* The offsets of the server's session handle in the request. The handle is rewritten if the call moves to a new connection. */
  size_t numbers[2], number_count;
  message_t request, received;
  reader_t answer;
} call_t;

/* Starts a call to the first reachable cluster. */
void begin(call_t *call, uint32_t number);
/* Starts an internal call to one cluster. */
void begin_in_cluster(call_t *call, uint32_t number, size_t cluster);
/* Starts a call whose first argument is the server's id of the slot. Returns that id. */
CK_SLOT_ID begin_on_slot(call_t *call, uint32_t number, CK_SLOT_ID slot);
/* Starts an internal call on a link that the caller holds. */
void begin_on(call_t *call, link_t *link, uint32_t number);
/* Starts a call whose first argument is the session handle. */
void begin_in_session(call_t *call, uint32_t number, CK_SESSION_HANDLE session);
/* The two halves of `begin_in_session`, for callers that write other values before the session handle. */
void begin_unnumbered(call_t *call, CK_SESSION_HANDLE session);
void put_session(call_t *call);
/* Locks the session's operations against other threads until the call ends. */
void take_turn(call_t *call, CK_SESSION_HANDLE session);
/* Fails the call locally unless `condition` holds. The reason is formatted as in `refusal`. Only the first error is recorded. */
#define refuse_unless(call, condition, value, ...)                                                                     \
  do {                                                                                                                 \
    if ((call)->code == CKR_OK && !(condition)) (call)->code = keep_refusal(value, #value, __VA_ARGS__);               \
  } while (0)
/* Fails the call if an output pointer is null. `what` describes the output in the error message. */
void refuse_null(call_t *call, const void *pointer, const char *what);
/* Sends the call. Returns true if it succeeded and there is a response to read. */
bool perform(call_t *call);
/* Releases the call and reports a local refusal. A malformed response becomes CKR_DEVICE_ERROR. */
CK_RV end(call_t *call);

/* For calls whose only result is the return value. */
CK_RV perform_and_end(call_t *call);

#endif
