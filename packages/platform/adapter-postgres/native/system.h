/*
 * Raw system calls. This library overrides libc's functions of the same names, so it cannot use those. Sizes and offsets are those of
 * 64-bit Linux.
 */
#ifndef HSMLAB_SYSTEM_H
#define HSMLAB_SYSTEM_H

#include <fcntl.h>
#include <stddef.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static inline int system_open(const char *path, int flags, int mode) {
  return (int)syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}
static inline int system_close(int fd) { return (int)syscall(SYS_close, fd); }
static inline ssize_t system_read(int fd, void *bytes, size_t length) { return syscall(SYS_read, fd, bytes, length); }
static inline ssize_t system_write(int fd, const void *bytes, size_t length) {
  return syscall(SYS_write, fd, bytes, length);
}
static inline ssize_t system_pread(int fd, void *bytes, size_t length, off_t offset) {
  return syscall(SYS_pread64, fd, bytes, length, offset);
}
static inline ssize_t system_pwrite(int fd, const void *bytes, size_t length, off_t offset) {
  return syscall(SYS_pwrite64, fd, bytes, length, offset);
}
static inline ssize_t system_preadv(int fd, const struct iovec *parts, int count, off_t offset) {
  return syscall(SYS_preadv, fd, parts, count, offset, 0);
}
static inline ssize_t system_pwritev(int fd, const struct iovec *parts, int count, off_t offset) {
  return syscall(SYS_pwritev, fd, parts, count, offset, 0);
}
static inline int system_ftruncate(int fd, off_t length) { return (int)syscall(SYS_ftruncate, fd, length); }
static inline int system_fallocate(int fd, off_t offset, off_t length) {
  return (int)syscall(SYS_fallocate, fd, 0, offset, length);
}
/* glibc renamed fstat in 2.33, but the system call is unchanged. */
static inline off_t system_size(int fd) {
  struct stat found;
  return syscall(SYS_fstat, fd, &found) != 0 ? -1 : found.st_size;
}

#endif
