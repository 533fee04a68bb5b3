#define _GNU_SOURCE
#include "encrypted-file.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "cipher.h"
#include "system.h"

/* Static buffers are safe, because postgres processes are single-threaded. They are aligned, because postgres may use O_DIRECT. */
enum { RUN_BYTES = 1 << 17 };
static uint8_t encrypted[RUN_BYTES] __attribute__((aligned(PAGE_BYTES)));
static uint8_t plain[RUN_BYTES] __attribute__((aligned(PAGE_BYTES)));

/* The part of a request that fits into the buffers, starting at a page boundary. */
typedef struct {
  off_t start;
  /* The range of the requested bytes in the buffers. */
  size_t from, to;
} run_t;

static run_t run_at(off_t offset, size_t length) {
  size_t from = (size_t)offset % PAGE_BYTES;
  size_t most = RUN_BYTES - from;
  return (run_t){ offset - (off_t)from, from, from + (length < most ? length : most) };
}

static size_t block_below(size_t at) { return at & ~(size_t)(BLOCK_BYTES - 1); }
static size_t block_above(size_t at) { return block_below(at + BLOCK_BYTES - 1); }

/* Whole blocks that start at a page boundary need no adjacent bytes and no separate buffer. */
static bool is_whole(run_t run) { return run.from == 0 && run.to % BLOCK_BYTES == 0; }

/* Decrypts up to the end of the last requested block into `to`. Returns how many of those bytes the file has, or -1. */
static ssize_t fill(int fd, uint64_t file, run_t run, uint8_t *to) {
  ssize_t found = system_pread(fd, encrypted, block_above(run.to), run.start);
  if (found > 0) cipher_decrypt(file, (uint64_t)run.start / PAGE_BYTES, encrypted, to, (size_t)found);
  return found;
}

ssize_t encrypted_read(int fd, uint64_t file, void *bytes, size_t length, off_t offset) {
  size_t done = 0;
  while (done < length) {
    run_t run = run_at(offset + (off_t)done, length - done);
    uint8_t *wanted = (uint8_t *)bytes + done;
    ssize_t found = fill(fd, file, run, is_whole(run) ? wanted : plain);
    if (found < 0 && done == 0) return -1;
    if (found <= (ssize_t)run.from) break;
    size_t end = (size_t)found < run.to ? (size_t)found : run.to;
    if (!is_whole(run)) memcpy(wanted, plain + run.from, end - run.from);
    done += end - run.from;
    if (end < run.to) break;
  }
  return (ssize_t)done;
}

/* Writes one run. A partially overwritten block is rewritten whole. Returns how many of the requested bytes were written, or -1. */
static ssize_t write_run(int fd, uint64_t file, const uint8_t *bytes, run_t run) {
  size_t first = block_below(run.from), end = run.to;
  if (run.from % BLOCK_BYTES != 0 || run.to % BLOCK_BYTES != 0) {
    ssize_t found = fill(fd, file, run, plain);
    if (found < 0) return -1;
    if ((size_t)found > end) end = (size_t)found;
    if ((size_t)found < run.from) memset(plain + found, 0, run.from - (size_t)found);
  }
  if (!is_whole(run)) memcpy(plain + run.from, bytes, run.to - run.from);
  cipher_encrypt(file, (uint64_t)run.start / PAGE_BYTES, is_whole(run) ? bytes : plain, encrypted, end);
  ssize_t written = system_pwrite(fd, encrypted + first, end - first, run.start + (off_t)first);
  if (written < 0) return -1;
  size_t reached = first + (size_t)written;
  if (reached <= run.from) {
    errno = ENOSPC;
    return -1;
  }
  return (ssize_t)((reached < run.to ? reached : run.to) - run.from);
}

/* Before a file grows beyond `length`, pads its last block to full size so that the block stays readable. */
static int round_up(int fd, uint64_t file, off_t length) {
  static const uint8_t zeros[BLOCK_BYTES];
  off_t size = system_size(fd);
  if (size < 0) return -1;
  off_t whole = (off_t)block_above((size_t)size);
  off_t wanted = (whole < length ? whole : length) - size;
  if (wanted <= 0) return 0;
  return write_run(fd, file, zeros, run_at(size, (size_t)wanted)) == wanted ? 0 : -1;
}

ssize_t encrypted_write(int fd, uint64_t file, const void *bytes, size_t length, off_t offset) {
  size_t done = 0;
  if (length > 0 && round_up(fd, file, offset) != 0) return -1;
  while (done < length) {
    run_t run = run_at(offset + (off_t)done, length - done);
    ssize_t written = write_run(fd, file, (const uint8_t *)bytes + done, run);
    if (written < 0) return done == 0 ? -1 : (ssize_t)done;
    done += (size_t)written;
    if ((size_t)written < run.to - run.from) break;
  }
  return (ssize_t)done;
}

int encrypted_truncate(int fd, uint64_t file, off_t length) {
  uint8_t end[BLOCK_BYTES] = { 0 };
  size_t size = (size_t)length % BLOCK_BYTES;
  off_t whole = length - (off_t)size;
  if (length < 0) {
    errno = EINVAL;
    return -1;
  }
  if (round_up(fd, file, length) != 0) return -1;
  if (size > 0 && encrypted_read(fd, file, end, size, whole) < 0) return -1;
  if (system_ftruncate(fd, whole) != 0) return -1;
  return size == 0 || encrypted_write(fd, file, end, size, whole) == (ssize_t)size ? 0 : -1;
}

int encrypted_allocate(int fd, uint64_t file, off_t offset, off_t length) {
  off_t end = offset + length, whole = (off_t)block_below((size_t)end);
  if (round_up(fd, file, end) != 0) return -1;
  if (whole > offset && system_fallocate(fd, offset, whole - offset) != 0) return -1;
  return system_size(fd) >= end ? 0 : encrypted_truncate(fd, file, end);
}
