/* Time, threads, the process and well-known paths. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/types.h>
#include <sys/random.h>
#include <unistd.h>
#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

#include "../../path.h"

const char *explain_problem(problem_t problem, char text[EXPLANATION_ROOM]) {
  snprintf(text, EXPLANATION_ROOM, "%s", strerror(problem));
  return text;
}

bool is_denied(problem_t problem) { return problem == EACCES; }
bool is_missing(problem_t problem) { return problem == ENOENT; }

static int64_t nanos_by(clockid_t clock) {
  struct timespec now = { 0 };
  clock_gettime(clock, &now);
  return now.tv_sec * SECOND_NANOS + now.tv_nsec;
}

int64_t now_nanos(void) { return nanos_by(CLOCK_MONOTONIC); }
int64_t wall_millis(void) { return nanos_by(CLOCK_REALTIME) / 1000000; }

struct tm utc_of(time_t time) {
  struct tm utc = { 0 };
  gmtime_r(&time, &utc);
  return utc;
}

void mutex_init(mutex_t *mutex) { pthread_mutex_init(mutex, NULL); }
void mutex_lock(mutex_t *mutex) { pthread_mutex_lock(mutex); }
void mutex_unlock(mutex_t *mutex) { pthread_mutex_unlock(mutex); }
void condition_destroy(condition_t *condition) { pthread_cond_destroy(condition); }
void condition_signal(condition_t *condition) { pthread_cond_signal(condition); }

void condition_init(condition_t *condition) {
  pthread_condattr_t attributes;
  pthread_condattr_init(&attributes);
#ifdef HAS_LINUX_CALLS
  pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
#endif
  pthread_cond_init(condition, &attributes);
  pthread_condattr_destroy(&attributes);
}

void condition_wait(condition_t *condition, mutex_t *mutex, int64_t deadline_nanos) {
#ifndef HAS_LINUX_CALLS
  /* macOS accepts only a wall-clock deadline, which it immediately converts to a duration. */
  deadline_nanos += nanos_by(CLOCK_REALTIME) - now_nanos();
#endif
  struct timespec until = { .tv_sec = deadline_nanos / SECOND_NANOS, .tv_nsec = deadline_nanos % SECOND_NANOS };
  pthread_cond_timedwait(condition, mutex, &until);
}

/* Avoids _Thread_local, which glibc implements in a library that musl lacks. */
static pthread_key_t key;
static bool has_key;

/* A thread may exit after this library is unloaded, so the destructor must be a libc function. */
__attribute__((constructor)) static void make_key(void) { has_key = pthread_key_create(&key, free) == 0; }

/* A process has a limited number of thread keys, and some programs reload a module many times. */
__attribute__((destructor)) static void delete_key(void) {
  if (!has_key) return;
  free(pthread_getspecific(key));
  pthread_setspecific(key, NULL);
  pthread_key_delete(key);
}

void *thread_memory(size_t size) {
  if (!has_key) return NULL;
  void *memory = pthread_getspecific(key);
  if (memory != NULL) return memory;
  memory = calloc(1, size);
  if (memory == NULL || pthread_setspecific(key, memory) == 0) return memory;
  free(memory);
  return NULL;
}

static void (*_Atomic fork_handler_of_module)(void);

static void watch_forks(void) {
#ifndef HAS_LINUX_CALLS
  /* Only glibc removes the fork handlers of an unloaded library, so prevent this library from being unloaded. */
  ON_HEAP(char, library, PATH_ROOM);
  if (find_this_library(library)) dlopen(library, RTLD_LAZY | RTLD_NOLOAD | RTLD_NODELETE);
#endif
  pthread_atfork(NULL, NULL, fork_handler_of_module);
}

void after_fork(void (*in_child)(void)) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  fork_handler_of_module = in_child;
  pthread_once(&once, watch_forks);
}

problem_t draw_random(void *bytes, size_t length) { return getentropy(bytes, length) == 0 ? 0 : errno; }

bool read_variable(const char *name, char value[PATH_ROOM]) {
#ifdef HAS_LINUX_CALLS
  const char *found = secure_getenv(name);
#else
  const char *found = getuid() == geteuid() && getgid() == getegid() ? getenv(name) : NULL;
#endif
#ifdef __APPLE__
  /* issetugid also detects privileges that the program has since dropped. */
  if (issetugid()) return false;
#endif
  return found != NULL && *found != '\0' && copy_path(value, found);
}

void write_to_standard_error(const char *text, size_t length) { fwrite(text, 1, length, stderr); }

bool find_home(char path[PATH_ROOM]) {
  ON_HEAP(char, texts, PATH_ROOM, false);
  struct passwd entry, *user = NULL;
  if (read_variable("HOME", path)) return true;
  /* Servers such as nginx clear the environment of their workers. */
  return getpwuid_r(geteuid(), &entry, texts, PATH_ROOM, &user) == 0 && user != NULL && copy_path(path, user->pw_dir);
}

bool find_working_folder(char path[PATH_ROOM]) { return getcwd(path, PATH_ROOM) != NULL; }

bool find_program(char path[PATH_ROOM]) {
#ifdef __APPLE__
  ON_HEAP(char, named, PATH_ROOM, false);
  uint32_t room = PATH_ROOM;
  return _NSGetExecutablePath(named, &room) == 0 && (find_real_path(named, path) || copy_path(path, named));
#else
  static const char replaced[] = " (deleted)";
  ssize_t got = readlink("/proc/self/exe", path, PATH_ROOM - 1);
  if (got < 0) return false;
  size_t length = (size_t)got, mark = sizeof replaced - 1;
  if (length > mark && memcmp(path + length - mark, replaced, mark) == 0) length -= mark;
  path[length] = '\0';
  return true;
#endif
}

bool find_this_library(char path[PATH_ROOM]) {
  Dl_info library;
  return dladdr((void *)find_this_library, &library) != 0 && copy_path(path, library.dli_fname);
}

bool find_client_data(char path[PATH_ROOM]) {
  *path = '\0';
  return false;
}
