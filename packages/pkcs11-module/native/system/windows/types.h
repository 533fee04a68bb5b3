/* The types of system.h on Windows. Other sources stay clear of windows.h, which takes many common names. */
#ifndef HSMLAB_WINDOWS_TYPES_H
#define HSMLAB_WINDOWS_TYPES_H

/* An SRWLOCK and a CONDITION_VARIABLE. */
typedef struct { void *state; } mutex_t, condition_t;
#define MUTEX_INITIALIZER { NULL }

typedef struct {
  /* NULL: it is a socket. */
  void *pipe;
  /* Events of a pipe. */
  void *sent, *received, *broken;
  uintptr_t socket;
} stream_t;

#define SEPARATOR '\\'
#define LIKE_PRINTF(text, first) __attribute__((format(gnu_printf, text, first)))

#endif
