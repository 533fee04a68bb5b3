#include "tls.h"

#include <stdio.h>
#include <stdlib.h>

enum { HANDSHAKE_SECONDS_MAX = 10 };

struct tls {
  tls_session_t *session;
  /* Protects `session`. */
  mutex_t lock;
  /* Only senders use `sealed`, and only receivers use `received`. */
  uint8_t sealed[SEALED_MAX], received[SEALED_MAX];
};

static bool shake_hands(tls_t *tls, const stream_t *stream, char *why, size_t room) {
  int64_t latest = now_nanos() + HANDSHAKE_SECONDS_MAX * SECOND_NANOS;
  for (ptrdiff_t got = 0; got >= 0 && now_nanos() < latest;) {
    message_t out;
    message_start(&out);
    handshake_t state = tls_session_shake(tls->session, tls->received, (size_t)got, &out, why, room);
    bool is_sent = !out.failed && stream_send(stream, out.bytes, out.length, latest) == out.length;
    message_end(&out);
    if (state == HANDSHAKE_FAILED) return false;
    if (!is_sent) break;
    if (state == HANDSHAKE_DONE) return true;
    do got = stream_receive(stream, tls->received, sizeof tls->received);
    while (got == 0 && now_nanos() < latest);
  }
  snprintf(why, room, "it ended the connection without a certificate; the reason is in its log (hsmlab logs)");
  return false;
}

tls_t *tls_open(const stream_t *stream, const remote_t *remote, char *why, size_t room) {
  snprintf(why, room, "out of memory");
  tls_t *tls = calloc(1, sizeof *tls);
  if (tls == NULL) return NULL;
  mutex_init(&tls->lock);
  tls->session = tls_session_new(remote, why, room);
  if (tls->session != NULL && shake_hands(tls, stream, why, room)) return tls;
  tls_free(tls);
  return NULL;
}

void tls_free(tls_t *tls) {
  if (tls->session != NULL) tls_session_free(tls->session);
  free(tls);
}

size_t tls_send(tls_t *tls, const stream_t *stream, const void *bytes, size_t length, int64_t deadline_nanos) {
  size_t sent = 0;
  while (sent < length) {
    size_t part = length - sent < RECORD_MAX ? length - sent : RECORD_MAX;
    mutex_lock(&tls->lock);
    size_t sealed = tls_session_seal(tls->session, (const uint8_t *)bytes + sent, part, tls->sealed);
    mutex_unlock(&tls->lock);
    if (sealed == 0 || stream_send(stream, tls->sealed, sealed, deadline_nanos) < sealed) break;
    sent += part;
  }
  return sent;
}

static ptrdiff_t unseal(tls_t *tls, size_t arrived, void *bytes, size_t room) {
  mutex_lock(&tls->lock);
  ptrdiff_t got = tls_session_unseal(tls->session, tls->received, arrived, bytes, room);
  mutex_unlock(&tls->lock);
  return got;
}

ptrdiff_t tls_receive(tls_t *tls, const stream_t *stream, void *bytes, size_t room) {
  ptrdiff_t got = unseal(tls, 0, bytes, room);
  if (got != 0) return got;
  ptrdiff_t arrived = stream_receive(stream, tls->received, sizeof tls->received);
  if (arrived <= 0) return arrived;
  return unseal(tls, (size_t)arrived, bytes, room);
}
