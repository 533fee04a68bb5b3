/*
 * Encryption, decryption, digests, signing and verification. An operation normally takes two round trips: the Init call and the operation
 * itself. If the server has already accepted the same Init call in this session, the module returns CKR_OK locally and sends the Init call
 * together with the next step. That saves one round trip.
 */
#include <stdatomic.h>
#include <string.h>

#include "buffer.h"
#include "mechanism.h"

/* The largest part of a message that is sent in one request. */
enum { PART_MAX = BODY_MAX / 2 };

static operation_t *operation_of(call_t *call, kind_t kind) {
  return call->session == NULL ? NULL : &call->session->operations[kind];
}

typedef enum { ACCEPTED, REFUSED, UNKNOWN } verdict_t;

/* Sends an Init call and returns the server's verdict. If `opening` is NULL, cancels the server's active operation of that kind. */
static verdict_t tell(CK_SESSION_HANDLE session, uint32_t number, const uint8_t *opening, size_t length) {
  call_t call;
  begin_unnumbered(&call, session);
  put_u32(&call.request, number);
  put_session(&call);
  if (opening != NULL) put_bytes(&call.request, opening, length);
  else put_mechanism(&call, NULL);
  if (opening == NULL && number != DIGEST_INIT) put_u64(&call.request, 0);
  perform(&call);
  bool answered = call.answered;
  CK_RV code = end(&call);
  return code == CKR_OK ? ACCEPTED : answered && code != CKR_DEVICE_ERROR ? REFUSED : UNKNOWN;
}

/* Sends a pending Init call or cancellation of the previous operation, so that the server checks a new Init call in the right state. */
static void catch_up(operation_t *operation, CK_SESSION_HANDLE session, uint32_t number) {
  if (operation->progress == DEFERRED) {
    verdict_t verdict = tell(session, number, operation->opening, operation->opening_length);
    atomic_store(&operation->progress, verdict == ACCEPTED ? ACTIVE : OVER);
  }
  if (operation->progress == OVER && tell(session, number, NULL, 0) != UNKNOWN) atomic_store(&operation->progress, IDLE);
}

/* Stores an Init call, to be sent with the operation's first step. */
static void defer(operation_t *operation, const uint8_t *opening, size_t length, CK_BYTE *new_iv) {
  memcpy(operation->opening, opening, length);
  operation->opening_length = length;
  operation->new_iv = new_iv;
  atomic_store(&operation->progress, DEFERRED);
}

/* Whether the server refused the call and therefore has no active operation. The three excluded codes leave its state unknown. */
static bool is_refused(const call_t *call) {
  return call->answered && call->code != CKR_OPERATION_ACTIVE && call->code != CKR_DEVICE_ERROR &&
         call->code != CKR_GENERAL_ERROR;
}

/* `key` is NULL for operations without a key. */
static CK_RV begin_operation(kind_t kind, uint32_t number, CK_SESSION_HANDLE session, const CK_MECHANISM *mechanism,
                             const CK_OBJECT_HANDLE *key) {
  call_t call;
  begin_in_session(&call, number, session);
  take_turn(&call, session);
  const size_t opening = call.request.length;
  uint64_t fingerprint = put_mechanism(&call, mechanism);
  if (key != NULL) put_object(&call.request, *key);
  operation_t *operation = operation_of(&call, kind);
  if (operation == NULL) return end(&call);
  /* A null mechanism cancels the operation (PKCS#11 v3.0 §5.8). */
  refuse_unless(&call, mechanism != NULL || operation->progress == ACTIVE || operation->progress == DEFERRED, CKR_ARGUMENTS_BAD,
                "The pointer to the mechanism is null, and there is no operation to end");
  if (call.code != CKR_OK) return end(&call);

  size_t length = call.request.length - opening;
  fingerprint = mix(mix(fingerprint, key == NULL ? 0 : *key), atomic_load(&call.link->changes) * KINDS + kind);
  bool short_enough = length <= OPENING_MAX && !call.request.failed;
  if (operation->progress == IDLE && short_enough && session_has_accepted(call.session, fingerprint) &&
      connection_is_open(call.link->connection)) {
    defer(operation, call.request.bytes + opening, length, new_iv_of(mechanism));
    return end(&call);
  }
  catch_up(operation, session, number);
  if (perform(&call)) {
    operation->new_iv = new_iv_of(mechanism);
    atomic_store(&operation->progress, mechanism == NULL ? IDLE : ACTIVE);
    if (mechanism != NULL) session_accept(call.session, fingerprint);
  } else if (operation->progress == IDLE && !is_refused(&call)) {
    atomic_store(&operation->progress, OVER);
  }
  return end(&call);
}

/* Starts the request for a step of an operation. A deferred Init call is written first. */
static void begin_step(call_t *call, kind_t kind, uint32_t number, CK_SESSION_HANDLE session) {
  begin_unnumbered(call, session);
  call->function = number;
  take_turn(call, session);
  operation_t *operation = operation_of(call, kind);
  refuse_unless(call, operation == NULL || operation->progress != OVER, CKR_OPERATION_NOT_INITIALIZED,
                "An earlier call has failed, which ends the operation. Begin it again with its Init function");
  bool deferred = operation != NULL && operation->progress == DEFERRED;
  put_u32(&call->request, deferred ? JOINED + number : number);
  if (deferred) {
    put_session(call);
    put_bytes(&call->request, operation->opening, operation->opening_length);
  }
  put_session(call);
}

/*
 * `after` is the operation's state if the step succeeds. Any error except CKR_BUFFER_TOO_SMALL ends the operation (PKCS#11 v2.40 §5.8 to
 * §5.12). After a local refusal or a missing response, the operation may still be active on the server.
 */
static CK_RV end_step(call_t *call, kind_t kind, progress_t after) {
  operation_t *operation = operation_of(call, kind);
  if (operation == NULL) return end(call);
  if (call->code == CKR_OK || call->code == CKR_BUFFER_TOO_SMALL) {
    atomic_store(&operation->progress, after);
  } else if (call->sent) {
    atomic_store(&operation->progress, is_refused(call) ? IDLE : OVER);
  } else if (operation->progress != IDLE) {
    atomic_store(&operation->progress, operation->progress == DEFERRED ? IDLE : OVER);
  }
  return end(call);
}

/* Completes a step that returns output. If the output does not fit, the operation stays active. */
static CK_RV finish_output(call_t *call, kind_t kind, CK_BYTE *output, CK_ULONG *room, progress_t after) {
  put_room(call, output, room);
  if (perform(call) && !get_output(call, output, room)) after = ACTIVE;
  return end_step(call, kind, after);
}

static CK_RV transform(kind_t kind, uint32_t number, CK_SESSION_HANDLE session, const CK_BYTE *input, CK_ULONG length,
                       CK_BYTE *output, CK_ULONG *room, progress_t after) {
  call_t call;
  begin_step(&call, kind, number, session);
  put_input(&call, "the input", input, length);
  return finish_output(&call, kind, output, room, after);
}

static CK_RV finish(kind_t kind, uint32_t number, CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room) {
  call_t call;
  begin_step(&call, kind, number, session);
  return finish_output(&call, kind, output, room, IDLE);
}

/* Performs a step that has input but no output. */
static CK_RV feed(kind_t kind, uint32_t number, CK_SESSION_HANDLE session, const CK_BYTE *input, CK_ULONG length,
                  progress_t after) {
  call_t call;
  begin_step(&call, kind, number, session);
  put_input(&call, number == VERIFY_FINAL ? "the signature" : "the input", input, length);
  perform(&call);
  return end_step(&call, kind, after);
}

/* Sends one part of a multi-part message. A long part is split into several requests. */
static CK_RV add(kind_t kind, uint32_t number, CK_SESSION_HANDLE session, const CK_BYTE *part, CK_ULONG length) {
  for (; part != NULL && length > PART_MAX; part += PART_MAX, length -= PART_MAX) {
    CK_RV code = feed(kind, number, session, part, PART_MAX, ACTIVE);
    if (code != CKR_OK) return code;
  }
  return feed(kind, number, session, part, length, ACTIVE);
}

CK_RV C_EncryptInit(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
  return begin_operation(ENCRYPT, ENCRYPT_INIT, session, mechanism, &key);
}

/* C_Encrypt is the only step whose response can end with a generated IV. */
CK_RV C_Encrypt(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room) {
  call_t call;
  progress_t after = IDLE;
  begin_step(&call, ENCRYPT, ENCRYPT_WHOLE, session);
  put_input(&call, "the input", input, length);
  put_room(&call, output, room);
  if (perform(&call)) {
    if (!get_output(&call, output, room)) after = ACTIVE;
    get_new_iv(&call, operation_of(&call, ENCRYPT)->new_iv);
  }
  return end_step(&call, ENCRYPT, after);
}

CK_RV C_EncryptUpdate(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room) {
  return transform(ENCRYPT, ENCRYPT_UPDATE, session, input, length, output, room, ACTIVE);
}

CK_RV C_EncryptFinal(CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room) {
  return finish(ENCRYPT, ENCRYPT_FINAL, session, output, room);
}

CK_RV C_DecryptInit(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
  return begin_operation(DECRYPT, DECRYPT_INIT, session, mechanism, &key);
}

CK_RV C_Decrypt(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room) {
  return transform(DECRYPT, DECRYPT_WHOLE, session, input, length, output, room, IDLE);
}

CK_RV C_DecryptUpdate(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room) {
  return transform(DECRYPT, DECRYPT_UPDATE, session, input, length, output, room, ACTIVE);
}

CK_RV C_DecryptFinal(CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room) {
  return finish(DECRYPT, DECRYPT_FINAL, session, output, room);
}

CK_RV C_DigestInit(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism) {
  return begin_operation(DIGEST, DIGEST_INIT, session, mechanism, NULL);
}

CK_RV C_Digest(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room) {
  return transform(DIGEST, DIGEST_WHOLE, session, input, length, output, room, IDLE);
}

CK_RV C_DigestUpdate(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length) {
  return add(DIGEST, DIGEST_UPDATE, session, input, length);
}

CK_RV C_DigestFinal(CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room) {
  return finish(DIGEST, DIGEST_FINAL, session, output, room);
}

CK_RV C_SignInit(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
  return begin_operation(SIGN, SIGN_INIT, session, mechanism, &key);
}

CK_RV C_Sign(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room) {
  return transform(SIGN, SIGN_WHOLE, session, input, length, output, room, IDLE);
}

CK_RV C_SignUpdate(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length) {
  return add(SIGN, SIGN_UPDATE, session, input, length);
}

CK_RV C_SignFinal(CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room) {
  return finish(SIGN, SIGN_FINAL, session, output, room);
}

CK_RV C_VerifyInit(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
  return begin_operation(VERIFY, VERIFY_INIT, session, mechanism, &key);
}

CK_RV C_Verify(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *signature,
               CK_ULONG signature_length) {
  call_t call;
  begin_step(&call, VERIFY, VERIFY_WHOLE, session);
  put_input(&call, "the input", input, length);
  put_input(&call, "the signature", signature, signature_length);
  perform(&call);
  return end_step(&call, VERIFY, IDLE);
}

CK_RV C_VerifyUpdate(CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length) {
  return add(VERIFY, VERIFY_UPDATE, session, input, length);
}

CK_RV C_VerifyFinal(CK_SESSION_HANDLE session, CK_BYTE *signature, CK_ULONG signature_length) {
  return feed(VERIFY, VERIFY_FINAL, session, signature, signature_length, IDLE);
}
