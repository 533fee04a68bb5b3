/* A stream under TLS. */
#ifndef HSMLAB_TLS_H
#define HSMLAB_TLS_H

#include "tls-session.h"

typedef struct tls tls_t;

/* Shakes hands. The server's chain must lead to the CA of `remote`. NULL where that fails; `why` then has the reason. */
tls_t *tls_open(const stream_t *stream, const remote_t *remote, char *why, size_t room);
void tls_free(tls_t *tls);

/* As `stream_send` and `stream_receive`. */
size_t tls_send(tls_t *tls, const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos);
ptrdiff_t tls_receive(tls_t *tls, const stream_t *stream, void *bytes, size_t room);

#endif
