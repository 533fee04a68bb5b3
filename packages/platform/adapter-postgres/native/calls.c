/*
 * Replacements for libc's file descriptor functions in postgres. Files in the data folder are encrypted when written, and all other I/O
 * passes through unchanged. Names that begin with two underscores are the ones that compilers use under _FORTIFY_SOURCE.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>

#include "descriptors.h"
#include "encrypted-file.h"
#include "system.h"

#define EXPORT __attribute__((visibility("default")))
/* On 64-bit Linux the large-file names are aliases of the same functions. */
#define SAME(name) __attribute__((visibility("default"), alias(#name)))

EXPORT int open(const char *path, int flags, ...) {
  int mode = 0;
  if ((flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE) {
    va_list more;
    va_start(more, flags);
    mode = va_arg(more, int);
    va_end(more);
  }
  return descriptors_opened(system_open(path, flags, mode), flags);
}
EXPORT int __open_2(const char *path, int flags) { return open(path, flags); }

EXPORT int close(int fd) {
  descriptors_closed(fd);
  return system_close(fd);
}

EXPORT ssize_t pread(int fd, void *bytes, size_t length, off_t offset) {
  uint64_t file = encrypted_at(fd);
  return file == 0 ? system_pread(fd, bytes, length, offset) : encrypted_read(fd, file, bytes, length, offset);
}

EXPORT ssize_t pwrite(int fd, const void *bytes, size_t length, off_t offset) {
  uint64_t file = encrypted_at(fd);
  return file == 0 ? system_pwrite(fd, bytes, length, offset) : encrypted_write(fd, file, bytes, length, offset);
}

/* Advances the file offset by the number of bytes read or written. */
static ssize_t moved(int fd, off_t offset, ssize_t done) {
  if (done > 0 && lseek(fd, offset + done, SEEK_SET) < 0) return -1;
  return done;
}

EXPORT ssize_t read(int fd, void *bytes, size_t length) {
  uint64_t file = encrypted_at(fd);
  if (file == 0) return system_read(fd, bytes, length);
  off_t offset = lseek(fd, 0, SEEK_CUR);
  return moved(fd, offset, encrypted_read(fd, file, bytes, length, offset));
}

EXPORT ssize_t write(int fd, const void *bytes, size_t length) {
  uint64_t file = encrypted_at(fd);
  if (file == 0) return system_write(fd, bytes, length);
  off_t offset = lseek(fd, 0, SEEK_CUR);
  return moved(fd, offset, encrypted_write(fd, file, bytes, length, offset));
}

EXPORT ssize_t __read_chk(int fd, void *bytes, size_t length, size_t room) {
  if (length > room) __builtin_trap();
  return read(fd, bytes, length);
}
EXPORT ssize_t __pread_chk(int fd, void *bytes, size_t length, off_t offset, size_t room) {
  if (length > room) __builtin_trap();
  return pread(fd, bytes, length, offset);
}

typedef ssize_t (*one_part)(int fd, uint64_t file, void *bytes, size_t length, off_t offset);

static ssize_t write_part(int fd, uint64_t file, void *bytes, size_t length, off_t offset) {
  return encrypted_write(fd, file, bytes, length, offset);
}

static ssize_t all_parts(one_part run, int fd, const struct iovec *parts, int count, off_t offset) {
  uint64_t file = encrypted_at(fd);
  ssize_t done = 0;
  for (int i = 0; i < count; i++) {
    ssize_t length = run(fd, file, parts[i].iov_base, parts[i].iov_len, offset + done);
    if (length < 0) return done == 0 ? -1 : done;
    done += length;
    if ((size_t)length < parts[i].iov_len) break;
  }
  return done;
}

EXPORT ssize_t preadv(int fd, const struct iovec *parts, int count, off_t offset) {
  if (encrypted_at(fd) == 0) return system_preadv(fd, parts, count, offset);
  return all_parts(encrypted_read, fd, parts, count, offset);
}

EXPORT ssize_t pwritev(int fd, const struct iovec *parts, int count, off_t offset) {
  if (encrypted_at(fd) == 0) return system_pwritev(fd, parts, count, offset);
  return all_parts(write_part, fd, parts, count, offset);
}

EXPORT int ftruncate(int fd, off_t length) {
  uint64_t file = encrypted_at(fd);
  return file == 0 ? system_ftruncate(fd, length) : encrypted_truncate(fd, file, length);
}

EXPORT int truncate(const char *path, off_t length) {
  int fd = open(path, O_RDWR | O_CLOEXEC);
  if (fd < 0) return -1;
  int done = ftruncate(fd, length), why = errno;
  close(fd);
  errno = why;
  return done;
}

/* Returns an error number and leaves errno unchanged, as POSIX specifies. */
EXPORT int posix_fallocate(int fd, off_t offset, off_t length) {
  uint64_t file = encrypted_at(fd);
  int before = errno;
  int done = file == 0 ? system_fallocate(fd, offset, length) : encrypted_allocate(fd, file, offset, length);
  int why = done == 0 ? 0 : errno;
  errno = before;
  return why;
}

/* The copy has another path, so its ciphertext differs. Callers must expect short copies. */
EXPORT ssize_t copy_file_range(int from, off_t *from_at, int to, off_t *to_at, size_t length, unsigned flags) {
  static char bytes[1 << 17];
  if (encrypted_at(from) == 0 && encrypted_at(to) == 0)
    return syscall(SYS_copy_file_range, from, from_at, to, to_at, length, flags);
  if (length > sizeof bytes) length = sizeof bytes;
  ssize_t found = from_at == NULL ? read(from, bytes, length) : pread(from, bytes, length, *from_at);
  if (found <= 0) return found;
  ssize_t done = to_at == NULL ? write(to, bytes, (size_t)found) : pwrite(to, bytes, (size_t)found, *to_at);
  if (done > 0 && from_at != NULL) *from_at += done;
  if (done > 0 && to_at != NULL) *to_at += done;
  if (done >= 0 && done < found && from_at == NULL) lseek(from, done - found, SEEK_CUR);
  return done;
}

SAME(open) int open64(const char *path, int flags, ...);
SAME(__open_2) int __open64_2(const char *path, int flags);
SAME(pread) ssize_t pread64(int fd, void *bytes, size_t length, off64_t offset);
SAME(pwrite) ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t offset);
SAME(__pread_chk) ssize_t __pread64_chk(int fd, void *bytes, size_t length, off64_t offset, size_t room);
SAME(preadv) ssize_t preadv64(int fd, const struct iovec *parts, int count, off64_t offset);
SAME(pwritev) ssize_t pwritev64(int fd, const struct iovec *parts, int count, off64_t offset);
SAME(ftruncate) int ftruncate64(int fd, off64_t length);
SAME(truncate) int truncate64(const char *path, off64_t length);
SAME(posix_fallocate) int posix_fallocate64(int fd, off64_t offset, off64_t length);
