#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "../../system.h"

#ifdef HAS_LINUX_CALLS
#include <sys/syscall.h>
#endif

_Static_assert(PATH_ROOM >= PATH_MAX, "realpath writes so much");

bool find_real_path(const char *path, char real[PATH_ROOM]) { return realpath(path, real) != NULL; }

size_t length_of_root(const char *path) {
  (void)path;
  return 0;
}

bool exists(const char *path) { return access(path, F_OK) == 0; }

problem_t check_readable(const char *path) { return access(path, R_OK) == 0 ? 0 : errno; }

size_t read_file(const char *path, unsigned char *bytes, size_t room) {
  int file = open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return 0;
  size_t length = 0;
  while (length < room) {
    ssize_t got = read(file, bytes + length, room - length);
    if (got > 0) length += (size_t)got;
    else if (got == 0 || errno != EINTR) break;
  }
  close(file);
  return length;
}

problem_t append_to_file(const char *path, const char *text, size_t length) {
  /* With O_NONBLOCK, opening a pipe without a reader fails instead of blocking the program. */
  int file = open(path, O_WRONLY | O_APPEND | O_CREAT | O_NONBLOCK | O_CLOEXEC, 0644);
  if (file < 0) return errno;
  ssize_t written = write(file, text, length);
  problem_t problem = written < 0 ? errno : (size_t)written < length ? ENOSPC : 0;
  close(file);
  return problem;
}

bool find_time_of_change(const char *path, time_t *time) {
  struct stat found;
#if defined(HAS_LINUX_CALLS) && defined(SYS_newfstatat)
  /* Before version 2.33 glibc has no function `stat` to link with. The system call is the same everywhere. */
  if (syscall(SYS_newfstatat, AT_FDCWD, path, &found, 0) != 0) return false;
#else
  if (stat(path, &found) != 0) return false;
#endif
  *time = found.st_mtime;
  return S_ISREG(found.st_mode);
}

void rename_file(const char *path, const char *new_path) {
  if (link(path, new_path) == 0) unlink(path);
}

void make_folder(const char *path) { mkdir(path, 0755); }
