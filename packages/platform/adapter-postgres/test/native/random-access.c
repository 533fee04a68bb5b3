/*
 * Randomly reads and writes files in a data folder with the functions that postgres calls, and compares them with a plaintext copy in
 * memory. Usage: `random-access FOLDER SEED`, where FOLDER has a subfolder `base`. Afterwards FOLDER/base/1 is the encrypted form of
 * FOLDER/plain.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#include "../../native/cipher.h"
#include "../../native/descriptors.h"

enum { SIZE_MAX_HERE = 300000, STEPS = 1500 };
static uint8_t model[SIZE_MAX_HERE], bytes[SIZE_MAX_HERE];
static size_t size;

#define CHECK(condition) \
  if (!(condition)) { \
    fprintf(stderr, "line %d: %s\n", __LINE__, #condition); \
    exit(1); \
  }

static size_t below(size_t limit) { return (size_t)rand() % limit; }
/* Favours block and page boundaries, where bugs are most likely. */
static size_t place(void) {
  size_t at = below(SIZE_MAX_HERE - 5000);
  return below(3) == 0 ? at : below(2) == 0 ? at & ~(size_t)4095 : (at & ~(size_t)15) + below(2);
}
static size_t length(void) { return below(4) == 0 ? below(150000) : below(2) == 0 ? 8192 : below(40); }

static void grown(size_t to) {
  if (to > size) size = to;
}

static void write_some(int fd) {
  size_t at = place(), count = length();
  if (at + count > SIZE_MAX_HERE) count = SIZE_MAX_HERE - at;
  for (size_t i = 0; i < count; i++) bytes[i] = (uint8_t)rand();
  size_t half = count / 2;
  struct iovec parts[] = { { bytes, half }, { bytes + half, count - half } };
  switch (below(3)) {
    case 0: CHECK(pwrite(fd, bytes, count, (off_t)at) == (ssize_t)count); break;
    case 1: CHECK(pwritev(fd, parts, 2, (off_t)at) == (ssize_t)count); break;
    default:
      CHECK(lseek(fd, (off_t)at, SEEK_SET) == (off_t)at);
      CHECK(write(fd, bytes, count) == (ssize_t)count);
      CHECK(lseek(fd, 0, SEEK_CUR) == (off_t)(at + count));
  }
  if (count == 0) return;
  memcpy(model + at, bytes, count);
  grown(at + count);
}

static void read_some(int fd) {
  size_t at = place(), count = length();
  size_t there = at >= size ? 0 : count < size - at ? count : size - at;
  if (count > SIZE_MAX_HERE) count = SIZE_MAX_HERE;
  memset(bytes, 0xaa, sizeof bytes);
  if (below(2) == 0) {
    CHECK(pread(fd, bytes, count, (off_t)at) == (ssize_t)there);
  } else {
    struct iovec parts[] = { { bytes, count / 3 }, { bytes + count / 3, count - count / 3 } };
    CHECK(preadv(fd, parts, 2, (off_t)at) == (ssize_t)there);
  }
  CHECK(memcmp(bytes, model + at, there) == 0);
}

static void resize(int fd) {
  size_t to = place();
  if (below(2) == 0) {
    CHECK(ftruncate(fd, (off_t)to) == 0);
    if (to < size) memset(model + to, 0, size - to);
    size = to;
  } else {
    CHECK(posix_fallocate(fd, 0, (off_t)(to + 1)) == 0);
    grown(to + 1);
  }
}

static void compare_all(const char *path) {
  memset(bytes, 0, sizeof bytes);
  FILE *stream = fopen(path, "r");
  CHECK(stream != NULL);
  CHECK(fread(bytes, 1, sizeof bytes, stream) == size);
  CHECK(fclose(stream) == 0);
  CHECK(memcmp(bytes, model, size) == 0);
}

static void copy_whole(const char *from, const char *to) {
  int source = open(from, O_RDONLY), copy = open(to, O_WRONLY | O_CREAT | O_TRUNC, 0600);
  CHECK(source >= 0 && copy >= 0);
  while (copy_file_range(source, NULL, copy, NULL, SIZE_MAX_HERE, 0) > 0) continue;
  CHECK(close(source) == 0 && close(copy) == 0);
}

static void append_by_stream(const char *path) {
  FILE *stream = fopen(path, "a");
  CHECK(stream != NULL);
  CHECK(fprintf(stream, "%s", "the end") == 7);
  CHECK(fclose(stream) == 0);
  memcpy(model + size, "the end", 7);
  size += 7;
}

int main(int count, char **words) {
  uint8_t key[KEY_BYTES];
  CHECK(count == 3 && chdir(words[1]) == 0);
  srand((unsigned)atoi(words[2]));
  for (int i = 0; i < KEY_BYTES; i++) key[i] = (uint8_t)i;
  CHECK(cipher_start(key) && descriptors_start(words[1]));

  int fd = open("base/1", O_RDWR | O_CREAT | O_EXCL, 0600);
  CHECK(encrypted_at(fd) != 0);
  for (int i = 0; i < STEPS; i++) {
    size_t what = below(20);
    if (what < 9) write_some(fd);
    else if (what < 19) read_some(fd);
    else resize(fd);
  }
  CHECK(close(fd) == 0 && encrypted_at(fd) == 0);
  compare_all("base/1");
  CHECK(truncate("base/1", 100001) == 0);
  if (size > 100001) memset(model + 100001, 0, size - 100001);
  size = 100001;
  append_by_stream("base/1");
  compare_all("base/1");
  copy_whole("base/1", "base/2");
  compare_all("base/2");

  fd = open("plain", O_WRONLY | O_CREAT, 0600);
  CHECK(encrypted_at(fd) == 0);
  CHECK(write(fd, model, size) == (ssize_t)size && close(fd) == 0);
  return 0;
}
