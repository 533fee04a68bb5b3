#include "hsm.h"

#include <stdio.h>
#include <string.h>

#include "../component.h"
#include "../link.h"
#include "host.h"
#include "login.h"

/* The cache has room for all 3,333 asymmetric keys of a cluster, because a second look-up fails when one HSM is left. */
enum { IDLE_MAX = 1024, KNOWN_MAX = 4096 };
#define CKO_PRIVATE_KEY 3UL
#define CKA_CLASS 0x0UL
#define CKA_CHECK_VALUE 0x90UL

typedef struct {
  reference_t reference;
  CK_OBJECT_HANDLE object;
} known_t;

static mutex_t lock = MUTEX_INITIALIZER;
/* Open sessions that no thread uses. */
static CK_SESSION_HANDLE idle[IDLE_MAX];
static size_t idle_count;
/* A cache of recently used keys. */
static known_t known[KNOWN_MAX];
static size_t known_count;

void hsm_forget(void) {
  mutex_init(&lock);
  idle_count = known_count = 0;
  login_forget();
}

static bool is_same(const reference_t *one, const reference_t *other) {
  return one->handle == other->handle && one->load == other->load && memcmp(one->check, other->check, CHECK_BYTES) == 0;
}

/* Returns NULL if the key is not in the cache. */
static known_t *find_known(const reference_t *key) {
  size_t last = known_count < KNOWN_MAX ? known_count : KNOWN_MAX;
  for (known_t *each = known; each < known + last; each++) if (is_same(&each->reference, key)) return each;
  return NULL;
}

static void remember(const reference_t *key, CK_OBJECT_HANDLE object) {
  mutex_lock(&lock);
  known_t *place = find_known(key);
  if (place == NULL) place = &known[known_count++ % KNOWN_MAX];
  *place = (known_t){ *key, object };
  mutex_unlock(&lock);
}

/* Takes an idle session and the key's cached object handle. Each is 0 if there is none. */
static void take_any(const reference_t *key, CK_SESSION_HANDLE *session, CK_OBJECT_HANDLE *object) {
  mutex_lock(&lock);
  const known_t *found = find_known(key);
  *object = found == NULL ? 0 : found->object;
  *session = idle_count == 0 ? 0 : idle[--idle_count];
  mutex_unlock(&lock);
}

/* Like `take_any`, but drops the sessions that a reset has ended. Fails if hsmlab cannot be reached. */
static CK_RV take(const reference_t *key, CK_SESSION_HANDLE *session, CK_OBJECT_HANDLE *object) {
  for (take_any(key, session, object); *session != 0; take_any(key, session, object)) {
    bool exists;
    CK_RV code = link_check_session(*session, &exists);
    if (code != CKR_OK || exists) return code;
    login_doubt();
    mutex_lock(&lock);
    known_count = 0;
    mutex_unlock(&lock);
  }
  return CKR_OK;
}

void hsm_return_session(CK_SESSION_HANDLE session, CK_RV last) {
  bool is_lost = last == CKR_SESSION_HANDLE_INVALID;
  if (is_lost) login_doubt();
  mutex_lock(&lock);
  bool kept = !is_lost && idle_count < IDLE_MAX;
  if (kept) idle[idle_count++] = session;
  mutex_unlock(&lock);
  if (!kept) C_CloseSession(session);
}

static CK_RV look_for(CK_SESSION_HANDLE session, const reference_t *key, CK_OBJECT_HANDLE *object) {
  static const uint8_t no_check[CHECK_BYTES];
  CK_ULONG class = CKO_PRIVATE_KEY, count = 0;
  uint64_t handle = key->handle;
  CK_ATTRIBUTE template[] = { { CKA_CLASS, &class, sizeof class },
                              { CKA_HSMLAB_KEY_REFERENCE, &handle, sizeof handle },
                              { CKA_CHECK_VALUE, (void *)key->check, CHECK_BYTES } };
  char reason[REASON_ROOM] = "";
  CK_RV code = C_FindObjectsInit(session, template, memcmp(key->check, no_check, CHECK_BYTES) == 0 ? 2 : 3);
  if (code != CKR_OK) return code;
  code = C_FindObjects(session, object, 1, &count);
  if (code != CKR_OK) strcpy(reason, last_reason());
  C_FindObjectsFinal(session);
  if (code != CKR_OK) keep_reason(reason, strlen(reason));
  if (code != CKR_OK) return code;
  if (count == 0) {
    const char *hint = strcmp(COMPONENT, "ksp") == 0 ? "It was deleted, or is no longer shared with this user"
                                                     : "If the cluster is new, write the file again with: cloudhsm-cli key generate-file";
    return refusal(CKR_KEY_HANDLE_INVALID, "The user in CLOUDHSM_PIN has no private key 0x%016llx. %s", (unsigned long long)handle, hint);
  }
  remember(key, *object);
  return CKR_OK;
}

typedef struct {
  work_t work;
  CK_MECHANISM *mechanism;
  CK_BYTE *input;
  CK_ULONG length;
  CK_BYTE *output;
  CK_ULONG room, written;
} task_t;

static CK_RV perform(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, task_t *task) {
  bool signs = task->work == HSM_SIGN;
  task->written = task->room;
  CK_RV code = signs ? C_SignInit(session, task->mechanism, object) : C_DecryptInit(session, task->mechanism, object);
  if (code != CKR_OK) return code;
  code = (signs ? C_Sign : C_Decrypt)(session, task->input, task->length, task->output, &task->written);
  if (code != CKR_BUFFER_TOO_SMALL) return code;
  /* Cancel the operation, or it would still be active when the session is reused. */
  (signs ? C_SignInit : C_DecryptInit)(session, NULL, 0);
  return refusal(CKR_BUFFER_TOO_SMALL, "The output has %lu bytes, and the program gave room for %lu", task->written, task->room);
}

static bool is_gone(CK_RV code) { return code == CKR_KEY_HANDLE_INVALID || code == CKR_OBJECT_HANDLE_INVALID; }

/* `object` is the key's cached handle. It may be stale, so the key is looked up again if the handle is refused. */
static CK_RV perform_with(CK_SESSION_HANDLE session, const reference_t *key, CK_OBJECT_HANDLE object, task_t *task) {
  if (object != 0) {
    CK_RV code = perform(session, object, task);
    if (!is_gone(code)) return code;
  }
  CK_RV code = look_for(session, key, &object);
  return code == CKR_OK ? perform(session, object, task) : code;
}

static void explain(CK_RV code, const reference_t *key, char problem[PROBLEM_ROOM]) {
  snprintf(problem, PROBLEM_ROOM, "The HSMs did not use key 0x%016llx (PKCS#11 return value 0x%lx): %s",
           (unsigned long long)key->handle, code, last_reason());
}

size_t hsm_work(work_t work, const reference_t *key, CK_MECHANISM *mechanism, const uint8_t *input, size_t length,
                uint8_t *output, size_t room, char problem[PROBLEM_ROOM]) {
  watch_forks();
  task_t task = { work, mechanism, (CK_BYTE *)input, length, output, room, 0 };
  CK_SESSION_HANDLE session;
  CK_OBJECT_HANDLE object;
  CK_RV code = take(key, &session, &object);
  if (session == 0 && !login_open(&session, problem)) return 0;
  if (code == CKR_OK) code = perform_with(session, key, object, &task);
  bool logged_in = code != CKR_USER_NOT_LOGGED_IN || login_again(session, problem);
  if (code == CKR_USER_NOT_LOGGED_IN && logged_in) code = perform_with(session, key, 0, &task);
  if (code != CKR_OK && logged_in) explain(reported(work == HSM_SIGN ? "C_Sign" : "C_Decrypt", code), key, problem);
  hsm_return_session(session, code);
  return code == CKR_OK ? task.written : 0;
}

CK_SESSION_HANDLE hsm_take_session(char problem[PROBLEM_ROOM]) {
  const reference_t none = { 0 };
  CK_SESSION_HANDLE session;
  CK_OBJECT_HANDLE object;
  watch_forks();
  take(&none, &session, &object);
  return session != 0 || login_open(&session, problem) ? session : 0;
}

void hsm_close(void) {
  mutex_lock(&lock);
  idle_count = known_count = 0;
  mutex_unlock(&lock);
  login_close();
}
