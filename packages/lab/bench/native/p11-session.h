/* How the load generators load a module, log in, and repeat a call whose HSM was lost, as AWS advises. */
#pragma once

#include <dlfcn.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "p11-declarations.h"

enum { SLOTS_MAX = 16, CONNECTIONS_TRIED_MAX = 50, ATTEMPTS = 6, BACKOFF_MICROS = 10000 };

static functions_t *p11;
static const char *pin, *module_path;

static void fail(const char *what, ulong_t code) {
  fprintf(stderr, "p11-bench: %s: 0x%lx\n", what, code);
  _exit(1);
}

static void must(const char *what, ulong_t code) {
  if (code != CKR_OK) fail(what, code);
}

static uint64_t clock_ns(clockid_t which) {
  struct timespec now;
  clock_gettime(which, &now);
  return (uint64_t)now.tv_sec * 1000000000u + (uint64_t)now.tv_nsec;
}

/* Waits before the next attempt: 5 to 15 ms at first, and twice as long each time. Returns 0 if the call must not be repeated. */
static int backs_off(ulong_t code, int attempt) {
  if (code != CKR_DEVICE_ERROR || attempt == ATTEMPTS) return 0;
  usleep((useconds_t)(BACKOFF_MICROS / 2 + clock_ns(CLOCK_MONOTONIC) % BACKOFF_MICROS) << (attempt - 1));
  return 1;
}

/* Like `must`, but repeats a call whose HSM was lost. `call` may read `attempt`, which begins at 1. */
#define MUST_WITH_RETRIES(what, call)                                      \
  do {                                                                     \
    ulong_t last;                                                          \
    for (int attempt = 1; backs_off(last = (call), attempt);) attempt++;   \
    must(what, last);                                                      \
  } while (0)

static void initialize(void) {
  initialize_t arguments = { .flags = CKF_OS_LOCKING_OK };
  MUST_WITH_RETRIES("C_Initialize", p11->initialize(&arguments));
}

static void load(void) {
  void *library = dlopen(module_path, RTLD_NOW | RTLD_LOCAL);
  ulong_t (*get_function_list)(functions_t **) = NULL;
  if (library != NULL) *(void **)&get_function_list = dlsym(library, "C_GetFunctionList");
  if (get_function_list == NULL) {
    fprintf(stderr, "p11-bench: %s\n", dlerror());
    _exit(1);
  }
  must("C_GetFunctionList", get_function_list(&p11));
  initialize();
  /* Under many concurrent connections, p11-kit's client may report success with no slots because the server timed out. */
  ulong_t count = 0;
  for (int i = 0; i < CONNECTIONS_TRIED_MAX && count == 0; i++) {
    must("C_GetSlotList", p11->get_slot_list(1, NULL, &count));
    if (count > 0) return;
    p11->finalize(NULL);
    usleep(20000);
    initialize();
  }
}

static ulong_t log_in(ulong_t session) {
  ulong_t code = p11->login(session, CKU_USER, (byte_t *)pin, strlen(pin));
  return code == CKR_USER_ALREADY_LOGGED_IN ? CKR_OK : code;
}

static ulong_t open_session(void) {
  ulong_t slots[SLOTS_MAX], count = SLOTS_MAX, session;
  must("C_GetSlotList", p11->get_slot_list(1, slots, &count));
  if (count == 0) fail("no token is present", 0);
  MUST_WITH_RETRIES("C_OpenSession", p11->open_session(slots[0], CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session));
  MUST_WITH_RETRIES("C_Login", log_in(session));
  return session;
}
