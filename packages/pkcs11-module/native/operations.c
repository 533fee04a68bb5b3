/*
 * Encrypting, decrypting, digesting, signing and verifying. The beginning of an operation is one round trip, and the
 * operation itself another. Where the other side has accepted the same beginning in the same session before, the module
 * says yes by itself, and tells the other side with the next step: one round trip in all.
 */
#include <stdatomic.h>
#include <string.h>

#include "buffer.h"
#include "mechanism.h"

/* Of a message, in one request. */
enum { PART_MAX = BODY_MAX / 2 };

static operation_t *operation_of(call_t *call, kind_t kind) {
  return call->session == NULL ? NULL : &call->session->operations[kind];
}

typedef enum { ACCEPTED, REFUSED, UNKNOWN } verdict_t;

/* Tells the other side of a beginning, and gives what it says; NULL ends what it has of the kind. */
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

/* Before a beginning: the other side, which judges it, hears what it does not know yet of the operation before. */
static void catch_up(operation_t *operation, CK_SESSION_HANDLE session, uint32_t number) {
  if (operation->progress == DEFERRED) {
    verdict_t verdict = tell(session, number, operation->opening, operation->opening_length);
    atomic_store(&operation->progress, verdict == ACCEPTED ? ACTIVE : OVER);
  }
  if (operation->progress == OVER && tell(session, number, NULL, 0) != UNKNOWN) atomic_store(&operation->progress, IDLE);
}

/* Keeps the beginning back. */
static void defer(operation_t *operation, const uint8_t *opening, size_t length, CK_BYTE *new_iv) {
  memcpy(operation->opening, opening, length);
  operation->opening_length = length;
  operation->new_iv = new_iv;
  atomic_store(&operation->progress, DEFERRED);
}

/* The other side has said no, and so has no such operation. Some words of its leave that open. */
static bool is_refused(const call_t *call) {
  return call->answered && call->code != CKR_OPERATION_ACTIVE && call->code != CKR_DEVICE_ERROR &&
         call->code != CKR_GENERAL_ERROR;
}

/* `key` NULL: the operation has none. */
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
  /* Without a mechanism it ends the operation (PKCS#11 v3.0 §5.8). */
  refuse_unless(&call, mechanism != NULL || operation->progress == ACTIVE || operation->progress == DEFERRED, CKR_ARGUMENTS_BAD,
                "The pointer to the mechanism is null, and there is no operation to end");
  if (call.code != CKR_OK) return end(&call);

  size_t length = call.request.length - opening;
  fingerprint = mix(mix(fingerprint, key == NULL ? 0 : *key), atomic_load(&call.link->changes) * KINDS + kind);
  bool short_enough = length <= OPENING_MAX && !call.request.failed;
  if (operation->progress == IDLE && short_enough && session_has_accepted(call.session, fingerprint)) {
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

/* A step of an operation; what was deferred goes before it. */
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
 * `after`: where a step that went well leads. One that failed has ended the operation (PKCS#11 v2.40 §5.8 to §5.12), but for
 * want of room; what was refused here, or not answered, the other side may still think active.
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

/* A step that gives bytes. While they do not fit, the operation stays as it is. */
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

/* Steps that take bytes and give none. */
static CK_RV feed(kind_t kind, uint32_t number, CK_SESSION_HANDLE session, const CK_BYTE *input, CK_ULONG length,
                  progress_t after) {
  call_t call;
  begin_step(&call, kind, number, session);
  put_input(&call, number == VERIFY_FINAL ? "the signature" : "the input", input, length);
  perform(&call);
  return end_step(&call, kind, after);
}

/* A part of a message. A long one travels in pieces. */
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

/* The only one behind whose output an IV can stand. */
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
