/* TLS on top of a stream. */
#ifndef HSMLAB_TLS_H
#define HSMLAB_TLS_H

#include "tls-session.h"

typedef struct tls tls_t;

/* Performs the handshake. The server's chain must end in the CA of `remote`. On failure, returns NULL with the reason in `why`. */
tls_t *tls_open(const stream_t *stream, const remote_t *remote, char *why, size_t room);
void tls_free(tls_t *tls);

/* These behave like `stream_send` and `stream_receive`. */
size_t tls_send(tls_t *tls, const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos);
ptrdiff_t tls_receive(tls_t *tls, const stream_t *stream, void *bytes, size_t room);

#endif
