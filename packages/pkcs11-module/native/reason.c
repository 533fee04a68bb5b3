#include "reason.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "component.h"
#include "log.h"
#include "refusal.h"

/* Repeated lines are suppressed. Otherwise a program that retries would fill its log with the same line for each cluster. */
enum { TEXT_MAX = REASON_ROOM - 1, AGAIN_SECONDS = 10, KEPT = 8 };

typedef struct {
  char text[TEXT_MAX + 1];
  int64_t reported_at;
} reported_line_t;

/* Whether the line was printed recently. If not, it replaces the oldest remembered line. */
static bool was_reported(const char *line, int64_t now) {
  static reported_line_t kept[KEPT];
  reported_line_t *oldest = kept;
  for (reported_line_t *each = kept; each < kept + KEPT; each++) {
    if (strcmp(line, each->text) == 0 && now - each->reported_at < AGAIN_SECONDS * SECOND_NANOS) return true;
    if (each->reported_at < oldest->reported_at) oldest = each;
  }
  strcpy(oldest->text, line);
  oldest->reported_at = now;
  return false;
}

static void print(const char *text, size_t length) {
  static atomic_flag busy = ATOMIC_FLAG_INIT;
  char line[TEXT_MAX + 1];
  if (length > TEXT_MAX) length = TEXT_MAX;
  /* Replace control characters, so that a response cannot move the terminal's cursor. */
  for (size_t i = 0; i < length; i++) line[i] = (unsigned char)text[i] < ' ' || text[i] == 0x7f ? ' ' : text[i];
  line[length] = '\0';
  /* If another thread is printing, drop this line instead of waiting. */
  if (length == 0 || atomic_flag_test_and_set(&busy)) return;
  bool again = was_reported(line, now_nanos());
  atomic_flag_clear(&busy);
  if (again) return;
  char whole[sizeof LIBRARY + sizeof line + 2];
  write_to_standard_error(whole, (size_t)snprintf(whole, sizeof whole, LIBRARY ": %s\n", line));
}

void print_reason(void) { print(last_reason(), strlen(last_reason())); }

void tell(const char *text, size_t length) {
  if (is_reporting()) return;
  keep_reason(text, length);
  print(text, length);
  log_line("error", text, length);
}

void tell_reason(reader_t *answer) {
  static const char none[] = "hsmlab gave no reason";
  enum { FOR_TERMINAL, FOR_LOG, REASON, TEXTS };
  keep_reason(none, sizeof none - 1);
  for (int place = 0; place < TEXTS && answer->at != answer->end; place++) {
    const uint8_t *text;
    size_t length;
    if (!get_string(answer, &text, &length) || length == 0) continue;
    if (place == FOR_TERMINAL) print((const char *)text, length);
    if (place == FOR_LOG) log_line("error", (const char *)text, length);
    if (place == REASON) keep_reason((const char *)text, length);
  }
}
