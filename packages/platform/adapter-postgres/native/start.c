/*
 * Startup of postgres or one of its tools with this library in LD_PRELOAD:
 *   HSMLAB_DATABASE  encrypted or plain; unset: the library does nothing
 *   descriptor 3     a pipe with the 64 bytes of the key, if the files are encrypted
 *   descriptor 4     the data folder. As /proc/self/fd/4 it can be used where the folders above it are closed to postgres
 * The process exits when its parent does.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>

#include "cipher.h"
#include "descriptors.h"
#include "system.h"

enum { KEY_DESCRIPTOR = 3, FAILED = 97 };
static bool is_started;

static _Noreturn void fail(const char *why) {
  char line[200];
  int length = snprintf(line, sizeof line, "hsmlab: %s does not start: %s\n", program_invocation_short_name, why);
  if (length > 0) (void)!system_write(2, line, (size_t)length);
  _exit(FAILED);
}

/* Other programs that postgres may start, such as sh, see the files without decryption. */
static bool is_for(const char *program) {
  return strcmp(program, "postgres") == 0 || strcmp(program, "initdb") == 0 || strncmp(program, "pg_", 3) == 0;
}

/* initdb starts postgres several times, so the pipe is replaced with a memory file that can be read repeatedly. */
static void hand_on(const uint8_t key[KEY_BYTES]) {
  int memory = (int)syscall(SYS_memfd_create, "key", 0);
  if (memory < 0 || system_write(memory, key, KEY_BYTES) != KEY_BYTES ||
      syscall(SYS_dup3, memory, KEY_DESCRIPTOR, 0) != KEY_DESCRIPTOR)
    fail("its key cannot be kept in memory");
  system_close(memory);
}

static void read_key(uint8_t key[KEY_BYTES]) {
  size_t length = 0;
  if (system_pread(KEY_DESCRIPTOR, key, KEY_BYTES, 0) == KEY_BYTES) return;
  while (length < KEY_BYTES) {
    ssize_t found = system_read(KEY_DESCRIPTOR, key + length, KEY_BYTES - length);
    if (found > 0) length += (size_t)found;
    else if (found == 0 || errno != EINTR) fail("nobody gave it the key of its files");
  }
}

/*
 * Server processes request a signal when the postmaster dies, but only handle it after their query. Until then no other server can start on
 * the same files, so we substitute a signal that terminates them.
 */
__attribute__((visibility("default"))) int prctl(int option, ...) {
  unsigned long words[4];
  va_list more;
  va_start(more, option);
  for (int i = 0; i < 4; i++) words[i] = va_arg(more, unsigned long);
  va_end(more);
  if (is_started && option == PR_SET_PDEATHSIG) words[0] = SIGKILL;
  return (int)syscall(SYS_prctl, option, words[0], words[1], words[2], words[3]);
}

__attribute__((constructor)) static void start(void) {
  const char *files = getenv("HSMLAB_DATABASE"), *program = program_invocation_short_name;
  char folder[PATH_MAX];
  uint8_t key[KEY_BYTES];
  if (files == NULL || !is_for(program)) return;
  if (prctl(PR_SET_PDEATHSIG, SIGQUIT) != 0) fail("it could outlive hsmlab");
  is_started = true;
  if (strcmp(files, "plain") == 0) return;
  if (strcmp(files, "encrypted") != 0) fail("HSMLAB_DATABASE is neither encrypted nor plain");

  ssize_t length = readlink("/proc/self/fd/4", folder, sizeof folder - 1);
  if (length <= 0) fail("its folder is not known");
  folder[length] = '\0';
  read_key(key);
  if (!cipher_start(key)) fail("OpenSSL is missing, or has no AES-256-XTS");
  if (strcmp(program, "initdb") == 0) hand_on(key);
  else system_close(KEY_DESCRIPTOR);
  explicit_bzero(key, sizeof key);
  /* Prevents core dumps that contain the key, and memory inspection by the user's other programs. */
  prctl(PR_SET_DUMPABLE, 0);
  if (!descriptors_start(folder)) fail("the path of its folder is too long");
}
