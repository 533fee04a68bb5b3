/*
 * Restores sessions after the instance has restarted. AWS's client runs inside the program's process and logs in again when HSMs return, so
 * the module does the same. Sessions and token objects keep their handles. Session keys and the input of unfinished multi-part operations
 * are lost.
 */
#include "resume.h"

#include <stdatomic.h>
#include <string.h>

#include "buffer.h"
#include "template.h"

static CK_RV open_again(link_t *link, session_t *session) {
  call_t call;
  begin_on(&call, link, OPEN_SESSION);
  put_u64(&call.request, session->slot->id);
  put_u64(&call.request, session->flags);
  if (perform(&call)) atomic_store(&session->remote, get_u64(&call.answer));
  CK_RV code = end(&call);
  if (code == CKR_OK) atomic_store(&session->link, link->serial);
  return code;
}

/* If the password was changed in the meantime, the program stays logged out. */
static CK_RV log_in_again(link_t *link, slot_t *slot, uint64_t remote) {
  if (slot->pin_length == 0) return CKR_OK;
  call_t call;
  begin_on(&call, link, LOGIN);
  put_u64(&call.request, remote);
  put_u64(&call.request, slot->user);
  put_input(&call, "the PIN", slot->pin, slot->pin_length);
  CK_RV code = perform_and_end(&call);
  if (code != CKR_PIN_INCORRECT && code != CKR_PIN_LOCKED) return code == CKR_USER_ALREADY_LOGGED_IN ? CKR_OK : code;
  wipe(slot->pin, sizeof slot->pin);
  slot->pin_length = 0;
  return CKR_OK;
}

/* Lists all objects, because the server accepts an object handle only after a search has returned it. */
static CK_RV find_all(link_t *link, uint64_t remote) {
  call_t call;
  begin_on(&call, link, FIND_OBJECTS_INIT);
  put_u64(&call.request, remote);
  put_template(&call, NULL, 0);
  CK_RV code = perform_and_end(&call);
  if (code != CKR_OK) return code;
  begin_on(&call, link, FIND_OBJECTS);
  put_u64(&call.request, remote);
  put_u32(&call.request, UINT32_MAX);
  if (perform(&call)) call.answer.at = call.answer.end;
  code = end(&call);
  if (code != CKR_OK) return code;
  begin_on(&call, link, FIND_OBJECTS_FINAL);
  put_u64(&call.request, remote);
  return perform_and_end(&call);
}

static CK_RV resume_locked(link_t *link, slot_t *slot) {
  uint64_t remote = 0;
  CK_RV code = CKR_OK;
  for (session_t *session = link->sessions->all; session < link->sessions->all + SESSIONS_MAX; session++) {
    if (atomic_load(&session->handle) == 0 || session->slot != slot) continue;
    if (atomic_load(&session->link) != link->serial) code = open_again(link, session);
    if (code != CKR_OK) return code;
    remote = atomic_load(&session->remote);
  }
  if (atomic_load(&slot->link) == link->serial) return CKR_OK;
  code = log_in_again(link, slot, remote);
  if (code == CKR_OK) code = find_all(link, remote);
  if (code == CKR_OK) atomic_store(&slot->link, link->serial);
  return code;
}

/* Releases the lock. Every error becomes CKR_DEVICE_ERROR, because failures right after a restart are temporary. */
static CK_RV unlocked(link_t *link, CK_RV code) {
  mutex_unlock(&link->sessions->lock);
  if (code == CKR_OK) return code;
  return refusal(CKR_DEVICE_ERROR, "The sessions are not open again on the new connection to hsmlab: %s", last_reason());
}

CK_RV resume_session(link_t *link, session_t *session) {
  if (atomic_load(&session->link) == link->serial && atomic_load(&session->slot->link) == link->serial) return CKR_OK;
  mutex_lock(&link->sessions->lock);
  return unlocked(link, atomic_load(&session->handle) == 0 ? CKR_OK : resume_locked(link, session->slot));
}

CK_RV resume_slot(link_t *link, CK_SLOT_ID id) {
  mutex_lock(&link->sessions->lock);
  slot_t *slot = sessions_slot(link->sessions, id);
  bool known = slot == NULL || atomic_load(&slot->link) == link->serial;
  return unlocked(link, known ? CKR_OK : resume_locked(link, slot));
}
