#define _GNU_SOURCE
#include "descriptors.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "system.h"

/* postgres opens at most max_files_per_process at once, which is 1000. */
enum { DESCRIPTORS = 1 << 16 };
static uint64_t files[DESCRIPTORS];
static char root[PATH_MAX];
static size_t root_length;

bool descriptors_start(const char *path) {
  int length = snprintf(root, sizeof root, "%s/", path);
  if (length < 0 || (size_t)length >= sizeof root) return false;
  root_length = (size_t)length;
  return true;
}

uint64_t encrypted_at(int fd) { return fd >= 0 && fd < DESCRIPTORS ? files[fd] : 0; }

void descriptors_closed(int fd) {
  if (encrypted_at(fd) != 0) files[fd] = 0;
}

/* FNV-1a; never 0. */
static uint64_t hash(const char *text) {
  uint64_t sum = 14695981039346656037u;
  for (; *text != '\0'; text++) sum = (sum ^ (uint8_t)*text) * 1099511628211u;
  return sum | 1;
}

/*
 * The cipher's file number for a path in the data folder, or 0 for a top-level file. Table files are numbered by their path (base/5/16384).
 * All other files in a subfolder share one number, because postgres renames them (log segments, for example).
 */
static uint64_t number_of(char *path) {
  char *name = strrchr(path, '/');
  if (name == NULL) return 0;
  bool is_table = name[1] >= '0' && name[1] <= '9' && (strncmp(path, "base/", 5) == 0 || strncmp(path, "global/", 7) == 0);
  if (!is_table) *strchr(path, '/') = '\0';
  return hash(path);
}

/* Reopens the file as readable and without O_APPEND: a partial block write reads the block first, and append mode ignores offsets. */
static int reopen(int fd, const char *link, int flags) {
  if ((flags & O_ACCMODE) != O_WRONLY && (flags & O_APPEND) == 0) return 0;
  int other = system_open(link, O_RDWR | (flags & (O_DSYNC | O_SYNC | O_DIRECT)), 0);
  if (other < 0) return -1;
  int moved = (int)syscall(SYS_dup3, other, fd, flags & O_CLOEXEC);
  system_close(other);
  return moved < 0 ? -1 : 0;
}

int descriptors_opened(int fd, int flags) {
  char link[32], path[PATH_MAX];
  if (fd < 0 || root_length == 0 || (flags & O_PATH) != 0) return fd;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, sizeof path - 1);
  if (length <= (ssize_t)root_length || strncmp(path, root, root_length) != 0) return fd;
  path[length] = '\0';
  uint64_t number = number_of(path + root_length);
  if (number == 0) return fd;
  if (fd >= DESCRIPTORS) errno = EMFILE;
  if (fd >= DESCRIPTORS || reopen(fd, link, flags) != 0) {
    int why = errno;
    system_close(fd);
    errno = why;
    return -1;
  }
  files[fd] = number;
  return fd;
}
