#include "login.h"

#include <stdio.h>
#include <string.h>

#include "host.h"

enum { SLOTS_ROOM = 64 };
#define CKF_RW_SESSION 0x2UL
#define CKF_SERIAL_SESSION 0x4UL
#define CKU_USER 1UL

static mutex_t lock = MUTEX_INITIALIZER;
static bool is_open, is_logged_in;
static CK_SLOT_ID slot;
/* HSMs lock a user out after several wrong passwords, so a process does not retry a refused password. */
static bool is_refused;

/* Writes the reason of the last failed call to `problem`. Always returns false. */
static bool fail(char problem[PROBLEM_ROOM], const char *what) {
  snprintf(problem, PROBLEM_ROOM, "%s: %s", what, last_reason());
  return false;
}

static bool say(char problem[PROBLEM_ROOM], const char *what) {
  snprintf(problem, PROBLEM_ROOM, "%s", what);
  return false;
}

static bool open_library(char problem[PROBLEM_ROOM]) {
  CK_SLOT_ID slots[SLOTS_ROOM];
  CK_ULONG count = SLOTS_ROOM;
  CK_RV code = C_Initialize(NULL);
  if (code != CKR_OK && code != CKR_CRYPTOKI_ALREADY_INITIALIZED) return fail(problem, "No HSM answers");
  code = C_GetSlotList(1, slots, &count);
  if (code != CKR_OK) return fail(problem, "No HSM answers");
  if (count == 0) return fail(problem, "There is no active cluster");
  slot = slots[0];
  is_open = true;
  return true;
}

static bool log_in_with(const char *pin, CK_SESSION_HANDLE session, char problem[PROBLEM_ROOM]) {
  if (*pin == '\0') {
    return say(problem, refused("C_Login", CKR_ARGUMENTS_BAD, "CLOUDHSM_PIN is not set. Set it to USER:PASSWORD. %s", NO_PIN_HINT));
  }
  if (strchr(pin, ':') == NULL) {
    return say(problem, refused("C_Login", CKR_PIN_INCORRECT, "CLOUDHSM_PIN has no user. Set it to USER:PASSWORD"));
  }
  if (is_refused) {
    return say(problem, refused("C_Login", CKR_PIN_INCORRECT, "The HSMs refused CLOUDHSM_PIN. Correct it and restart the program"));
  }
  CK_RV code = C_Login(session, CKU_USER, (CK_UTF8CHAR *)pin, strlen(pin));
  is_refused = code == CKR_PIN_INCORRECT || code == CKR_PIN_LOCKED;
  if (code == CKR_PIN_LOCKED) return fail(problem, "The user in CLOUDHSM_PIN is locked out");
  if (code == CKR_PIN_INCORRECT && pin[strlen(pin) - 1] == '\r') {
    return say(problem, refused("C_Login", CKR_PIN_INCORRECT,
                                "CLOUDHSM_PIN ends with a carriage return. Save the file that sets it with the line ends of Unix"));
  }
  if (code == CKR_PIN_INCORRECT) return fail(problem, "The user or password in CLOUDHSM_PIN is wrong, or the user is not a crypto user");
  if (code != CKR_OK && code != CKR_USER_ALREADY_LOGGED_IN) return fail(problem, "The login failed");
  is_logged_in = true;
  return true;
}

static bool log_in(CK_SESSION_HANDLE session, char problem[PROBLEM_ROOM]) {
  ON_HEAP(char, pin, PATH_ROOM, say(problem, refused("C_Login", CKR_HOST_MEMORY, "There is no memory for the PIN")));
  find_pin(pin);
  bool done = log_in_with(pin, session, problem);
  wipe(pin, PATH_ROOM);
  return done;
}

static bool open_locked(CK_SESSION_HANDLE *session, char problem[PROBLEM_ROOM]) {
  if (!is_open && !open_library(problem)) return false;
  CK_RV code = C_OpenSession(slot, CKF_RW_SESSION | CKF_SERIAL_SESSION, NULL, NULL, session);
  if (code != CKR_OK) return fail(problem, "No session could be opened");
  if (is_logged_in || log_in(*session, problem)) return true;
  C_CloseSession(*session);
  return false;
}

bool login_connect(void) {
  char problem[PROBLEM_ROOM];
  watch_forks();
  mutex_lock(&lock);
  bool connected = is_open || open_library(problem);
  mutex_unlock(&lock);
  return connected;
}

bool login_open(CK_SESSION_HANDLE *session, char problem[PROBLEM_ROOM]) {
  mutex_lock(&lock);
  bool opened = open_locked(session, problem);
  mutex_unlock(&lock);
  return opened;
}

bool login_again(CK_SESSION_HANDLE session, char problem[PROBLEM_ROOM]) {
  mutex_lock(&lock);
  bool done = log_in(session, problem);
  mutex_unlock(&lock);
  return done;
}

void login_doubt(void) {
  mutex_lock(&lock);
  is_logged_in = false;
  mutex_unlock(&lock);
}

void login_forget(void) {
  mutex_init(&lock);
  is_open = is_logged_in = is_refused = false;
}

void login_close(void) {
  mutex_lock(&lock);
  if (is_open) C_Finalize(NULL);
  is_open = is_logged_in = false;
  mutex_unlock(&lock);
}
