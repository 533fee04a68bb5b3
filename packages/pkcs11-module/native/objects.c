/* The functions that create, read, change and destroy objects. */
#include <stdatomic.h>

#include "buffer.h"
#include "mechanism.h"
#include "template.h"

static void put_key_mechanism(call_t *call, const CK_MECHANISM *mechanism) {
  refuse_unless(call, mechanism != NULL, CKR_ARGUMENTS_BAD, "The pointer to the mechanism is null");
  put_mechanism(call, mechanism);
}

static CK_RV receive_object(call_t *call, CK_OBJECT_HANDLE *object) {
  refuse_null(call, object, "the object's handle");
  if (perform(call)) *object = get_object(&call->answer);
  return end(call);
}

CK_RV C_CreateObject(CK_SESSION_HANDLE session, CK_ATTRIBUTE *template, CK_ULONG count, CK_OBJECT_HANDLE *object) {
  call_t call;
  begin_in_session(&call, CREATE_OBJECT, session);
  put_template(&call, template, count);
  return receive_object(&call, object);
}

CK_RV C_CopyObject(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *template, CK_ULONG count,
                   CK_OBJECT_HANDLE *copy) {
  call_t call;
  begin_in_session(&call, COPY_OBJECT, session);
  put_object(&call.request, object);
  put_template(&call, template, count);
  return receive_object(&call, copy);
}

/* Performs a call that may change how an object can be used, so earlier accepted Init calls no longer count. */
static CK_RV change(call_t *call) {
  if (perform(call)) atomic_fetch_add(&call->link->changes, 1);
  return end(call);
}

CK_RV C_DestroyObject(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object) {
  call_t call;
  begin_in_session(&call, DESTROY_OBJECT, session);
  put_object(&call.request, object);
  return change(&call);
}

CK_RV C_SetAttributeValue(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *template, CK_ULONG count) {
  call_t call;
  begin_in_session(&call, SET_ATTRIBUTE_VALUE, session);
  put_object(&call.request, object);
  put_template(&call, template, count);
  return change(&call);
}

CK_RV C_GetAttributeValue(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *template, CK_ULONG count) {
  /* The returned template shows which attributes failed. Programs make such calls on purpose. */
  static const char unread[] = "An attribute is sensitive, or missing, or longer than its buffer";
  call_t call;
  begin_in_session(&call, GET_ATTRIBUTE_VALUE, session);
  put_object(&call.request, object);
  put_rooms(&call, template, count);
  if (perform(&call)) {
    CK_RV code = get_attributes(&call.answer, template, count);
    if (!call.answer.malformed) call.code = code;
    if (call.code != CKR_OK) keep_reason(unread, sizeof unread - 1);
  }
  return end(&call);
}

CK_RV C_GenerateKey(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_ATTRIBUTE *template, CK_ULONG count,
                    CK_OBJECT_HANDLE *key) {
  call_t call;
  begin_in_session(&call, GENERATE_KEY, session);
  put_key_mechanism(&call, mechanism);
  put_template(&call, template, count);
  return receive_object(&call, key);
}

CK_RV C_GenerateKeyPair(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_ATTRIBUTE *public_template,
                        CK_ULONG public_count, CK_ATTRIBUTE *private_template, CK_ULONG private_count,
                        CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key) {
  call_t call;
  begin_in_session(&call, GENERATE_KEY_PAIR, session);
  refuse_null(&call, public_key, "the public key's handle");
  refuse_null(&call, private_key, "the private key's handle");
  put_key_mechanism(&call, mechanism);
  put_template(&call, public_template, public_count);
  put_template(&call, private_template, private_count);
  if (perform(&call)) {
    *public_key = get_object(&call.answer);
    *private_key = get_object(&call.answer);
  }
  return end(&call);
}

CK_RV C_WrapKey(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key,
                CK_BYTE *output, CK_ULONG *room) {
  call_t call;
  begin_in_session(&call, WRAP_KEY, session);
  put_key_mechanism(&call, mechanism);
  put_object(&call.request, wrapping_key);
  put_object(&call.request, key);
  put_room(&call, output, room);
  if (perform(&call)) {
    get_output(&call, output, room);
    get_new_iv(&call, new_iv_of(mechanism));
  }
  return end(&call);
}

CK_RV C_UnwrapKey(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE unwrapping_key, CK_BYTE *wrapped,
                  CK_ULONG length, CK_ATTRIBUTE *template, CK_ULONG count, CK_OBJECT_HANDLE *key) {
  call_t call;
  begin_in_session(&call, UNWRAP_KEY, session);
  put_key_mechanism(&call, mechanism);
  put_object(&call.request, unwrapping_key);
  put_input(&call, "the wrapped key", wrapped, length);
  put_template(&call, template, count);
  return receive_object(&call, key);
}

CK_RV C_DeriveKey(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE base_key, CK_ATTRIBUTE *template,
                  CK_ULONG count, CK_OBJECT_HANDLE *key) {
  call_t call;
  begin_in_session(&call, DERIVE_KEY, session);
  put_key_mechanism(&call, mechanism);
  put_object(&call.request, base_key);
  put_template(&call, template, count);
  return receive_object(&call, key);
}

static CK_RV random_piece(CK_SESSION_HANDLE session, CK_BYTE *random, CK_ULONG length) {
  call_t call;
  begin_in_session(&call, GENERATE_RANDOM, session);
  if (length > 0) refuse_null(&call, random, "the random bytes");
  put_u32(&call.request, room_of(random, length));
  if (perform(&call)) {
    CK_ULONG given = length;
    get_output(&call, random, &given);
    if (given != length) call.answer.malformed = true;
  }
  return end(&call);
}

/* Large requests are split into chunks of this size, so that other programs are served in between. */
enum { RANDOM_PIECE = 1024 * 1024 };

CK_RV C_GenerateRandom(CK_SESSION_HANDLE session, CK_BYTE *random, CK_ULONG length) {
  for (; random != NULL && length > RANDOM_PIECE; random += RANDOM_PIECE, length -= RANDOM_PIECE) {
    CK_RV code = random_piece(session, random, RANDOM_PIECE);
    if (code != CKR_OK) return code;
  }
  return random_piece(session, random, length);
}
