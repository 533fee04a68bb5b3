/* The streams of system.h that are named pipes. */
#ifndef HSMLAB_PIPE_H
#define HSMLAB_PIPE_H

#include "../../system.h"

size_t pipe_send(const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos);
ptrdiff_t pipe_receive(const stream_t *stream, void *bytes, size_t room);
void pipe_break(const stream_t *stream);
void pipe_close(const stream_t *stream);

#endif
