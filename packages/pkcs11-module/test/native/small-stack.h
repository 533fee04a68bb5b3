/* Runs a test program on a thread with the smallest stack that the libraries support. */
#ifdef _WIN32
/* Windows reserves at least 64 KiB for a stack. */
#define ON_SMALL_STACK(run) \
  int main(int count, char **arguments) { return run(count, arguments); }
#else
#include <pthread.h>
#include <stdlib.h>

typedef struct {
  int count, status;
  char **arguments;
} invocation_t;

/* A system with a larger minimum, such as glibc on arm64, refuses the size and uses its default. */
static void on_small_stack(void *(*work)(void *), void *argument) {
  pthread_attr_t attributes;
  pthread_t thread;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, 32 * 1024);
  if (pthread_create(&thread, &attributes, work, argument) != 0 || pthread_join(thread, NULL) != 0) exit(2);
  pthread_attr_destroy(&attributes);
}

#define ON_SMALL_STACK(run)                                           \
  static void *invoke(void *argument) {                               \
    invocation_t *call = argument;                                    \
    call->status = run(call->count, call->arguments);                 \
    return NULL;                                                      \
  }                                                                   \
  int main(int count, char **arguments) {                             \
    invocation_t call = { count, 2, arguments };                      \
    on_small_stack(invoke, &call);                                    \
    return call.status;                                               \
  }
#endif
