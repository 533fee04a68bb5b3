/* A connected stream, with or without TLS. */
#ifndef HSMLAB_WIRE_H
#define HSMLAB_WIRE_H

#include "tls.h"

/* `tls` is NULL for a local connection. */
typedef struct {
  stream_t stream;
  tls_t *tls;
} wire_t;

/* These behave like `stream_send` and `stream_receive`. */
size_t wire_send(const wire_t *wire, const void *bytes, size_t length, int64_t deadline_nanos);
ptrdiff_t wire_receive(const wire_t *wire, void *bytes, size_t room);
/*
 * Whether the caller should read before it sends. Unlike a Unix socket or a pipe, TCP accepts bytes for a peer that has closed. The caller
 * would then not know that the request was never read and is safe to retry.
 */
bool wire_has_news(const wire_t *wire);
/* Whether `wire_receive` would not wait, for any kind of stream. */
bool wire_is_readable(const wire_t *wire);
void wire_close(const wire_t *wire);

#endif
