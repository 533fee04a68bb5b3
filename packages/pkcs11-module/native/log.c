#define _GNU_SOURCE
#include "log.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "component.h"
#include "configuration.h"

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

/* The day (UTC) of a time, and its hour where the log is begun anew each hour. */
static void period_of(time_t time, char period[PERIOD_ROOM]) {
  struct tm utc;
  gmtime_r(&time, &utc);
  strftime(period, PERIOD_ROOM, strcasecmp(logging.interval, "hourly") == 0 ? "%Y-%m-%d-%H" : "%Y-%m-%d", &utc);
}

/* Before version 2.33 glibc has no function `stat` to link with. The system call is the same everywhere. */
static bool find_file(const char *path, struct stat *found) {
#ifdef SYS_newfstatat
  return syscall(SYS_newfstatat, AT_FDCWD, path, found, 0) == 0;
#else
  return stat(path, found) == 0;
#endif
}

/* A file of an earlier day or hour gets that as its ending. Only one process does it: `link` replaces no file. */
static void put_away(time_t now) {
  struct stat found;
  char written[PERIOD_ROOM], current[PERIOD_ROOM], old[PATH_ROOM + PERIOD_ROOM + 1];
  if (strcasecmp(logging.interval, "never") == 0 || !find_file(logging.file, &found) || !S_ISREG(found.st_mode)) return;
  period_of(found.st_mtime, written);
  period_of(now, current);
  if (strcmp(written, current) == 0) return;
  snprintf(old, sizeof old, "%s.%s", logging.file, written);
  if (link(logging.file, old) == 0) unlink(logging.file);
}

static void make_folders(void) {
  char folder[PATH_ROOM];
  for (const char *slash = logging.file; *slash != '\0' && (slash = strchr(slash + 1, '/')) != NULL;) {
    snprintf(folder, sizeof folder, "%.*s", (int)(slash - logging.file), logging.file);
    if (mkdir(folder, 0755) != 0 && errno != EEXIST) return;
  }
}

/* A pipe that nobody reads is refused, and does not stop the program. */
static int open_file(void) { return open(logging.file, O_WRONLY | O_APPEND | O_CREAT | O_NONBLOCK | O_CLOEXEC, 0644); }

static bool append(const char *line, size_t length) {
  int file = open_file();
  if (file < 0 && errno == ENOENT) make_folders(), file = open_file();
  if (file < 0) return false;
  bool written = write(file, line, length) == (ssize_t)length;
  int why = errno;
  close(file);
  errno = why;
  return written;
}

void log_line(const char *level, const char *text, size_t length) {
  size_t rank = rank_of(level);
  if (!is_open || rank > least) return;
  int before = errno;
  struct timespec now;
  struct tm utc;
  char line[LINE_MAX_BYTES + 1], time[32], word[8] = "";
  clock_gettime(CLOCK_REALTIME, &now);
  gmtime_r(&now.tv_sec, &utc);
  strftime(time, sizeof time, "%Y-%m-%dT%H:%M:%S", &utc);
  for (size_t i = 0; LEVELS[rank][i] != '\0'; i++) word[i] = LEVELS[rank][i] & ~0x20;
  int shown = length < LINE_MAX_BYTES - 100 ? (int)length : LINE_MAX_BYTES - 100;
  int whole = snprintf(line, sizeof line, "%s.%03ldZ %s %.*s\n", time, now.tv_nsec / 1000000, word, shown, text);
  for (int i = 0; i < whole - 1; i++) if ((unsigned char)line[i] < ' ') line[i] = ' ';
  if (logging.to_terminal) fwrite(line, 1, (size_t)whole, stderr);
  else {
    put_away(now.tv_sec);
    if (!append(line, (size_t)whole) && logging.is_named && !has_complained) {
      has_complained = true;
      fprintf(stderr, LIBRARY ": the log file %s cannot be written: %s\n", logging.file, strerror(errno));
    }
  }
  errno = before;
}

void log_success(const char *function) {
  if (!is_open || least < DEBUG) return;
  char text[48];
  int length = snprintf(text, sizeof text, "%.32s: CKR_OK", function);
  log_line("debug", text, (size_t)length);
}
