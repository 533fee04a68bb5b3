/*
 * Local buffers that are too large for the stack. The libraries run on their program's threads, which may have only 32 KiB.
 * build.mjs limits the size of a frame.
 */
#ifndef HSMLAB_HEAP_H
#define HSMLAB_HEAP_H

#include <stdlib.h>
#include <string.h>

static inline void free_variable(void *variable) {
  void *memory;
  memcpy(&memory, variable, sizeof memory);
  free(memory);
}

/*
 * Declares a pointer to `count` zeroed elements, which are freed at the end of the block. Without memory, the function returns the
 * last argument, which a void function leaves out.
 */
#define ON_HEAP(type, name, count, ...)                                              \
  __attribute__((cleanup(free_variable))) type *name = calloc(count, sizeof(type)); \
  if (name == NULL) return __VA_ARGS__

#endif
