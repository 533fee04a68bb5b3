/* The types of system.h on Windows. Other sources avoid windows.h, because it defines many common names. */
#ifndef HSMLAB_WINDOWS_TYPES_H
#define HSMLAB_WINDOWS_TYPES_H

/* An SRWLOCK and a CONDITION_VARIABLE. */
typedef struct { void *state; } mutex_t, condition_t;
#define MUTEX_INITIALIZER { NULL }

typedef struct {
  /* NULL if the stream is a socket. */
  void *pipe;
  /* Event handles, used only for pipes. */
  void *sent, *received, *broken;
  uintptr_t socket;
} stream_t;

#define SEPARATOR '\\'
#define LIKE_PRINTF(text, first) __attribute__((format(gnu_printf, text, first)))

#endif
