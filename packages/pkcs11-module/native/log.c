#include "log.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "component.h"
#include "configuration.h"
#include "path.h"

enum { LINE_MAX_BYTES = 2000, PERIOD_ROOM = 16 };

/* The most severe first. */
static const char *const LEVELS[] = { "error", "warn", "info", "debug", "trace" };
enum { LEVEL_COUNT = sizeof LEVELS / sizeof *LEVELS, INFO = 2, DEBUG = 3 };

static logging_t logging;
static size_t least;
static bool is_open, has_complained;

static size_t rank_of(const char *level) {
  size_t rank = 0;
  while (rank < LEVEL_COUNT && strcasecmp(LEVELS[rank], level) != 0) rank++;
  return rank < LEVEL_COUNT ? rank : INFO;
}

void log_open(const char *settings) {
  is_open = settings != NULL && read_logging(settings, &logging);
  has_complained = false;
  if (is_open) least = rank_of(logging.level);
}

/* Formats the log rotation period of a time: the UTC day, plus the hour if the log rotates hourly. */
static void period_of(time_t time, char period[PERIOD_ROOM]) {
  struct tm utc = utc_of(time);
  strftime(period, PERIOD_ROOM, strcasecmp(logging.interval, "hourly") == 0 ? "%Y-%m-%d-%H" : "%Y-%m-%d", &utc);
}

/* Rotates a log file from an earlier period, by appending that period to its name. */
static void put_away(time_t now) {
  time_t changed;
  ON_HEAP(char, old, PATH_ROOM + PERIOD_ROOM + 1);
  char written[PERIOD_ROOM], current[PERIOD_ROOM];
  if (strcasecmp(logging.interval, "never") == 0 || !find_time_of_change(logging.file, &changed)) return;
  period_of(changed, written);
  period_of(now, current);
  if (strcmp(written, current) == 0) return;
  snprintf(old, PATH_ROOM + PERIOD_ROOM + 1, "%s.%s", logging.file, written);
  rename_file(logging.file, old);
}

static void make_folders(void) {
  ON_HEAP(char, folder, PATH_ROOM);
  for (size_t length = length_of_root(logging.file) + 1; length < strlen(logging.file); length++) {
    if (!is_separator(logging.file[length])) continue;
    snprintf(folder, PATH_ROOM, "%.*s", (int)length, logging.file);
    make_folder(folder);
  }
}

static void append(const char *line, size_t length) {
  problem_t problem = append_to_file(logging.file, line, length);
  if (is_missing(problem)) make_folders(), problem = append_to_file(logging.file, line, length);
  if (problem == 0 || !logging.is_named || has_complained) return;
  has_complained = true;
  enum { ROOM = PATH_ROOM + EXPLANATION_ROOM + 100 };
  ON_HEAP(char, text, ROOM);
  char why[EXPLANATION_ROOM];
  snprintf(text, ROOM, LIBRARY ": the log file %s cannot be written: %s\n", logging.file, explain_problem(problem, why));
  write_to_standard_error(text, strlen(text));
}

void log_line(const char *level, const char *text, size_t length) {
  size_t rank = rank_of(level);
  if (!is_open || rank > least) return;
  int64_t now = wall_millis();
  struct tm utc = utc_of(now / 1000);
  ON_HEAP(char, line, LINE_MAX_BYTES + 1);
  char time[32], word[8] = "";
  strftime(time, sizeof time, "%Y-%m-%dT%H:%M:%S", &utc);
  for (size_t i = 0; LEVELS[rank][i] != '\0'; i++) word[i] = LEVELS[rank][i] & ~0x20;
  int printed_length = length < LINE_MAX_BYTES - 100 ? (int)length : LINE_MAX_BYTES - 100;
  int whole = snprintf(line, LINE_MAX_BYTES + 1, "%s.%03dZ %s %.*s\n", time, (int)(now % 1000), word, printed_length, text);
  for (int i = 0; i < whole - 1; i++) if ((unsigned char)line[i] < ' ') line[i] = ' ';
  /* AWS's OpenSSL libraries log to standard error unless their settings name a file. */
  bool is_of_openssl = strcmp(COMPONENT, "dyn") == 0 || strcmp(COMPONENT, "openssl-provider") == 0;
  if (logging.to_terminal || (is_of_openssl && !logging.is_named)) write_to_standard_error(line, (size_t)whole);
  if (logging.to_terminal) return;
  put_away(now / 1000);
  append(line, (size_t)whole);
}

void log_success(const char *function) {
  if (!is_open || least < DEBUG) return;
  char text[48];
  int length = snprintf(text, sizeof text, "%.32s: CKR_OK", function);
  log_line("debug", text, (size_t)length);
}
