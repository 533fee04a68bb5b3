/*
 * Included before every source of the ready-made module, which must load with musl and with glibc 2.25 or newer, whichever version built
 * it. It pins functions to their oldest symbol versions, and avoids features that only one libc has.
 */
#pragma once
#define _GNU_SOURCE
#include <pthread.h>
#include <stddef.h>
/* Each source file defines its own feature macros. */
#undef _GNU_SOURCE
#undef _DEFAULT_SOURCE

#if defined(__x86_64__)
#define SINCE_EVER "GLIBC_2.2.5"
#define SINCE_CLOCKS "GLIBC_2.3.3"
#elif defined(__aarch64__)
#define SINCE_EVER "GLIBC_2.17"
#define SINCE_CLOCKS "GLIBC_2.17"
#else
#error "no ready-made module is built for this processor"
#endif

/* glibc 2.34 moved them from libdl and libpthread into libc, under a new version. */
__asm__(".symver dladdr, dladdr@" SINCE_EVER);
__asm__(".symver dlopen, dlopen@" SINCE_EVER);
__asm__(".symver dlsym, dlsym@" SINCE_EVER);
__asm__(".symver pthread_getspecific, pthread_getspecific@" SINCE_EVER);
__asm__(".symver pthread_setspecific, pthread_setspecific@" SINCE_EVER);
__asm__(".symver pthread_key_create, pthread_key_create@" SINCE_EVER);
__asm__(".symver pthread_key_delete, pthread_key_delete@" SINCE_EVER);
__asm__(".symver pthread_once, pthread_once@" SINCE_EVER);
__asm__(".symver pthread_condattr_setclock, pthread_condattr_setclock@" SINCE_CLOCKS);

/* glibc provides pthread_atfork only for static linking, and musl lacks the function that it calls. */
typedef void (*fork_handler)(void);
extern int __register_atfork(fork_handler prepare, fork_handler parent, fork_handler child, void *library)
    __attribute__((weak));
extern int musl_atfork(fork_handler prepare, fork_handler parent, fork_handler child) __asm__("pthread_atfork")
    __attribute__((weak));
extern void *__dso_handle;

static inline int portable_atfork(fork_handler prepare, fork_handler parent, fork_handler child) {
  if (__register_atfork != NULL) return __register_atfork(prepare, parent, child, &__dso_handle);
  return musl_atfork == NULL ? 0 : musl_atfork(prepare, parent, child);
}
#define pthread_atfork portable_atfork
