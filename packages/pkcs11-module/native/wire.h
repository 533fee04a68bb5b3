/* A connected stream, in the clear or under TLS. */
#ifndef HSMLAB_WIRE_H
#define HSMLAB_WIRE_H

#include "tls.h"

/* `tls` is NULL on this host. */
typedef struct {
  stream_t stream;
  tls_t *tls;
} wire_t;

/* As `stream_send` and `stream_receive`. */
size_t wire_send(const wire_t *wire, const void *bytes, size_t length, int64_t deadline_nanos);
ptrdiff_t wire_receive(const wire_t *wire, void *bytes, size_t room);
/*
 * Whether to receive before sending. TCP takes bytes for a peer that has closed, where a Unix socket or a pipe refuses them.
 * Nobody would know then that the request was never read, and can be sent again.
 */
bool wire_has_news(const wire_t *wire);
void wire_close(const wire_t *wire);

#endif
