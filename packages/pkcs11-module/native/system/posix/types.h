/* The types of system.h on Linux and macOS. */
#ifndef HSMLAB_POSIX_TYPES_H
#define HSMLAB_POSIX_TYPES_H

#include <pthread.h>

/* With -DPOSIX_ONLY, Linux compiles the branches that macOS takes, so that tests can run them. */
#if defined(__linux__) && !defined(POSIX_ONLY)
#define HAS_LINUX_CALLS
#endif

typedef pthread_mutex_t mutex_t;
#define MUTEX_INITIALIZER PTHREAD_MUTEX_INITIALIZER
typedef pthread_cond_t condition_t;
typedef struct { int socket; } stream_t;

#define SEPARATOR '/'
#define LIKE_PRINTF(text, first) __attribute__((format(printf, text, first)))

#endif
