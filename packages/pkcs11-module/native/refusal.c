#include "refusal.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "link.h"
#include "log.h"

/* A report is optional, but the answer about strict mode decides a call. */
enum { REPORT_SECONDS_MAX = 1, QUESTION_SECONDS_MAX = 10 };

typedef struct {
  char reason[REASON_ROOM];
  /* The code of a refusal that has not been reported yet, otherwise CKR_OK. */
  CK_RV code;
  const char *name;
  bool is_reporting;
} failure_t;

/* Allocated at the thread's first failure. NULL if there is no memory. */
static failure_t *own_failure(void) { return thread_memory(sizeof(failure_t)); }

void keep_reason(const char *text, size_t length) {
  failure_t *failure = own_failure();
  if (failure == NULL) return;
  if (length >= REASON_ROOM) length = REASON_ROOM - 1;
  /* Programs print the reason, so replace control characters that could move the terminal's cursor. */
  for (size_t i = 0; i < length; i++) failure->reason[i] = (unsigned char)text[i] < ' ' || text[i] == 0x7f ? ' ' : text[i];
  failure->reason[length] = '\0';
  failure->code = CKR_OK;
}

const char *last_reason(void) {
  const failure_t *failure = own_failure();
  return failure == NULL ? "The program is out of memory" : failure->reason;
}

bool is_reporting(void) {
  const failure_t *failure = own_failure();
  return failure != NULL && failure->is_reporting;
}

CK_RV keep_refusal(CK_RV code, const char *name, const char *format, ...) {
  failure_t *failure = own_failure();
  if (failure == NULL) return code;
  char reason[REASON_ROOM];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(reason, sizeof reason, format, arguments);
  va_end(arguments);
  keep_reason(reason, strlen(reason));
  failure->code = code;
  failure->name = name;
  return code;
}

CK_RV reported(const char *function, CK_RV code) {
  failure_t *failure = code == CKR_OK ? NULL : own_failure();
  if (failure == NULL || failure->code != code) return code;
  failure->code = CKR_OK;
  char line[REASON_ROOM + 100];
  snprintf(line, sizeof line, "%.32s: %.48s: %s", function, failure->name, failure->reason);
  link_open_log();
  log_line("error", line, strlen(line));
  /* These two codes mean that the server is unreachable. */
  if (code == CKR_DEVICE_ERROR || code == CKR_GENERAL_ERROR) return code;
  failure->is_reporting = true;
  link_report(function, code, failure->reason, REPORT_SECONDS_MAX);
  failure->is_reporting = false;
  return code;
}

bool instance_refuses(const char *leniency) {
  /* CKR_MECHANISM_INVALID, and CKR_ACTION_PROHIBITED */
  enum { GRANTED = 0x70, REFUSED = 0x1b };
  failure_t *failure = own_failure();
  if (failure == NULL) return false;
  failure->is_reporting = true;
  CK_RV answer = link_report("Leniency", GRANTED, leniency, QUESTION_SECONDS_MAX);
  failure->is_reporting = false;
  return answer == REFUSED;
}
