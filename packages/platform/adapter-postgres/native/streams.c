/* fopen for files in the data folder. libc's streams bypass the functions of calls.c unless they are given them explicitly. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "descriptors.h"

#define EXPORT __attribute__((visibility("default")))

static int flags_of(const char *mode) {
  int access = strchr(mode, '+') != NULL ? O_RDWR : *mode == 'r' ? O_RDONLY : O_WRONLY;
  int creation = *mode == 'w' ? O_CREAT | O_TRUNC : *mode == 'a' ? O_CREAT | O_APPEND : 0;
  return access | creation | (strchr(mode, 'e') != NULL ? O_CLOEXEC : 0) | (strchr(mode, 'x') != NULL ? O_EXCL : 0);
}

static int descriptor_of(void *cookie) { return (int)(intptr_t)cookie; }
static ssize_t read_stream(void *cookie, char *bytes, size_t length) { return read(descriptor_of(cookie), bytes, length); }
/* A stream's write function reports failure by returning 0. */
static ssize_t write_stream(void *cookie, const char *bytes, size_t length) {
  ssize_t done = write(descriptor_of(cookie), bytes, length);
  return done < 0 ? 0 : done;
}
static int seek_stream(void *cookie, off64_t *offset, int whence) {
  off_t found = lseek(descriptor_of(cookie), *offset, whence);
  if (found < 0) return -1;
  *offset = found;
  return 0;
}
static int close_stream(void *cookie) { return close(descriptor_of(cookie)); }

EXPORT FILE *fopen(const char *path, const char *mode) {
  if (strchr("rwa", *mode) == NULL || *mode == '\0') {
    errno = EINVAL;
    return NULL;
  }
  int fd = open(path, flags_of(mode), 0666);
  if (fd < 0) return NULL;
  cookie_io_functions_t ours = { read_stream, write_stream, seek_stream, close_stream };
  if (encrypted_at(fd) != 0 && *mode == 'a') lseek(fd, 0, SEEK_END);
  FILE *stream = encrypted_at(fd) == 0 ? fdopen(fd, mode) : fopencookie((void *)(intptr_t)fd, mode, ours);
  if (stream == NULL) {
    int why = errno;
    close(fd);
    errno = why;
  }
  return stream;
}

__attribute__((visibility("default"), alias("fopen"))) FILE *fopen64(const char *path, const char *mode);
