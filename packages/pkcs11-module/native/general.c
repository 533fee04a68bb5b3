/* The general-purpose and session management functions of PKCS#11. */
#include <stdatomic.h>
#include <string.h>

#include "buffer.h"
#include "info.h"
#include "resume.h"
#include "slots.h"

static CK_RV check_arguments(const CK_C_INITIALIZE_ARGS *given) {
  int functions = (given->CreateMutex != NULL) + (given->DestroyMutex != NULL) + (given->LockMutex != NULL) +
                  (given->UnlockMutex != NULL);
  if (given->pReserved != NULL) return refusal(CKR_ARGUMENTS_BAD, "pReserved of CK_C_INITIALIZE_ARGS must be null");
  if (functions % 4 != 0) {
    return refusal(CKR_ARGUMENTS_BAD, "CK_C_INITIALIZE_ARGS has %d of the 4 mutex functions. Give all or none", functions);
  }
  if (functions == 0 || (given->flags & CKF_OS_LOCKING_OK) != 0) return CKR_OK;
  return refusal(CKR_CANT_LOCK, "The library uses the system's locks, not the program's. Set CKF_OS_LOCKING_OK in the flags");
}

CK_RV C_Initialize(void *arguments) {
  CK_RV code = arguments == NULL ? CKR_OK : check_arguments(arguments);
  return reported(__func__, code == CKR_OK ? link_initialize() : code);
}

static void finalize_there(size_t cluster) {
  call_t call;
  begin_in_cluster(&call, FINALIZE, cluster);
  perform_and_end(&call);
}

CK_RV C_Finalize(void *reserved) {
  if (reserved != NULL) return reported(__func__, refusal(CKR_ARGUMENTS_BAD, "The argument pReserved must be null"));
  return reported(__func__, link_finalize(finalize_there));
}

CK_RV C_GetInfo(CK_INFO *info) {
  call_t call;
  begin(&call, GET_INFO);
  refuse_null(&call, info, "the CK_INFO");
  if (perform(&call)) {
    info->cryptokiVersion = get_version(&call.answer);
    get_text(&call.answer, info->manufacturerID, sizeof info->manufacturerID);
    info->flags = get_ulong(&call.answer);
    get_text(&call.answer, info->libraryDescription, sizeof info->libraryDescription);
    info->libraryVersion = get_version(&call.answer);
  }
  return end(&call);
}

/* Reports a callback to the server, in a bit above the flags of PKCS#11. */
#define HAS_CALLBACK ((uint64_t)1 << 32)

CK_RV C_OpenSession(CK_SLOT_ID slot, CK_FLAGS flags, void *application, CK_NOTIFY notify, CK_SESSION_HANDLE *session) {
  call_t call;
  /* The callback is never used: tokens are never removed, and no call surrenders control. */
  uint64_t callback = application != NULL || notify != NULL ? HAS_CALLBACK : 0;
  flags &= UINT32_MAX;
  CK_SLOT_ID there = begin_on_slot(&call, OPEN_SESSION, slot);
  refuse_null(&call, session, "the session's handle");
  if (call.code == CKR_OK) call.code = resume_slot(call.link, there);
  put_u64(&call.request, flags | callback);
  if (perform(&call)) {
    *session = sessions_add(call.link->sessions, there, flags, get_u64(&call.answer), call.link->serial);
    refuse_unless(&call, *session != 0, CKR_SESSION_COUNT,
                  "A program can have %d sessions, in at most %d slots. Close some with C_CloseSession", SESSIONS_MAX, SLOTS_MAX);
  }
  CK_RV code = end(&call);
  if (code == CKR_OK) report_unlisted_slot(slot);
  return code;
}

CK_RV C_CloseSession(CK_SESSION_HANDLE session) {
  call_t call;
  begin_in_session(&call, CLOSE_SESSION, session);
  /* Also close the local session if the server no longer knows it. */
  if (perform(&call) || (call.answered && call.code == CKR_SESSION_HANDLE_INVALID)) {
    sessions_remove(call.link->sessions, call.session);
  }
  return end(&call);
}

CK_RV C_CloseAllSessions(CK_SLOT_ID slot) {
  call_t call;
  CK_SLOT_ID there = begin_on_slot(&call, CLOSE_ALL_SESSIONS, slot);
  if (perform(&call)) sessions_remove_all(call.link->sessions, there);
  return end(&call);
}

CK_RV C_GetSessionInfo(CK_SESSION_HANDLE session, CK_SESSION_INFO *info) {
  call_t call;
  begin_in_session(&call, GET_SESSION_INFO, session);
  refuse_null(&call, info, "the CK_SESSION_INFO");
  if (perform(&call)) {
    info->slotID = listed_slot(own_slot(get_ulong(&call.answer)) + call.link->cluster);
    info->state = get_ulong(&call.answer);
    info->flags = get_ulong(&call.answer);
    info->ulDeviceError = get_ulong(&call.answer);
  }
  return end(&call);
}

CK_RV C_Login(CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_UTF8CHAR *pin, CK_ULONG pin_length) {
  call_t call;
  begin_in_session(&call, LOGIN, session);
  put_u64(&call.request, user);
  refuse_unless(&call, pin != NULL, CKR_ARGUMENTS_BAD,
                "The pointer to the PIN is null, and CloudHSM has no protected authentication path. Give USER:PASSWORD");
  put_input(&call, "the PIN", pin, pin_length);
  if (perform(&call)) {
    sessions_log_in(call.link->sessions, call.session->slot, user, pin, pin_length);
    atomic_fetch_add(&call.link->changes, 1);
  }
  return end(&call);
}

CK_RV C_Logout(CK_SESSION_HANDLE session) {
  call_t call;
  begin_in_session(&call, LOGOUT, session);
  if (perform(&call)) sessions_log_out(call.link->sessions, call.session->slot);
  /* A logout that fails may have ended the searches too. */
  if (call.sent) atomic_fetch_add(&call.link->changes, 1);
  return end(&call);
}
