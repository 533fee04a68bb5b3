#define _GNU_SOURCE
#include "tls.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "openssl.h"
#include "trust.h"

/* A record carries at most 16 KiB (RFC 8446 §5.1); what TLS adds has room in the rest. */
enum { RECORD_MAX = 16 * 1024, SEALED_MAX = RECORD_MAX + 2048, HANDSHAKE_SECONDS_MAX = 10, SOON_NANOS = 1000000 };

/*
 * OpenSSL works on memory, never on the socket: a thread may then wait for bytes while another one sends, and no signal
 * (SIGPIPE) ends the program.
 */
struct tls {
  const openssl_t *openssl;
  SSL *ssl;
  /* What came from the socket and goes to it; `ssl` owns both. */
  BIO *incoming, *outgoing;
  /* Held while `ssl` is at work. */
  pthread_mutex_t lock;
  /* Sealed bytes that the socket has not taken yet, and how many of the caller's bytes they are. Only senders use them. */
  uint8_t sealed[SEALED_MAX];
  size_t from, to, plain;
  /* Only receivers use these. `more`: `ssl` may have something to read without new bytes. */
  uint8_t received[SEALED_MAX];
  bool more;
  /* When something was heard last, by the monotonic clock. */
  _Atomic int64_t heard_at_nanos;
};

static int64_t now_nanos(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * INT64_C(1000000000) + now.tv_nsec;
}

bool tls_load(void) {
  const openssl_t *openssl = openssl_load();
  if (openssl == NULL) return false;
  /* This reads the program's OpenSSL settings now, and not when the module holds its lock. */
  SSL_CTX *context = openssl->SSL_CTX_new(openssl->TLS_client_method());
  if (context != NULL) openssl->SSL_CTX_free(context);
  return true;
}

/* Sends what `ssl` has to say. */
static bool flush(tls_t *tls, int socket) {
  int length;
  while ((length = tls->openssl->BIO_read(tls->outgoing, tls->sealed, sizeof tls->sealed)) > 0) {
    for (ssize_t sent, from = 0; from < length; from += sent) {
      sent = send(socket, tls->sealed + from, (size_t)(length - from), MSG_NOSIGNAL);
      if (sent <= 0) return false;
    }
  }
  return true;
}

static bool shake_hands(tls_t *tls, int socket, char *why, size_t room) {
  const openssl_t *openssl = tls->openssl;
  int64_t latest = now_nanos() + HANDSHAKE_SECONDS_MAX * INT64_C(1000000000);
  for (;;) {
    int done = openssl->SSL_do_handshake(tls->ssl);
    bool flushed = flush(tls, socket);
    if (done == 1 && flushed) return true;
    if (openssl->SSL_want(tls->ssl) != SSL_READING) {
      long verified = openssl->SSL_get_verify_result(tls->ssl);
      if (verified == X509_V_OK) trust_explain(openssl, "TLS", why, room);
      else snprintf(why, room, "its certificate is refused: %s", openssl->X509_verify_cert_error_string(verified));
      return false;
    }
    ssize_t got = flushed ? recv(socket, tls->received, sizeof tls->received, 0) : 0;
    if (got > 0) openssl->BIO_write(tls->incoming, tls->received, (int)got);
    bool waits = got < 0 && (errno == EAGAIN || errno == EINTR) && now_nanos() < latest;
    if (got > 0 || waits) continue;
    snprintf(why, room, "it ended the connection without a certificate; the reason is in its log (hsmlab logs)");
    return false;
  }
}

static tls_t *new_tls(const openssl_t *openssl, SSL_CTX *context, const remote_t *remote) {
  tls_t *tls = calloc(1, sizeof *tls);
  if (tls == NULL) return NULL;
  tls->openssl = openssl;
  tls->ssl = openssl->SSL_new(context);
  tls->incoming = openssl->BIO_new(openssl->BIO_s_mem());
  tls->outgoing = openssl->BIO_new(openssl->BIO_s_mem());
  if (tls->ssl == NULL || tls->incoming == NULL || tls->outgoing == NULL) {
    free(tls);
    return NULL;
  }
  openssl->SSL_set_bio(tls->ssl, tls->incoming, tls->outgoing);
  openssl->SSL_set_connect_state(tls->ssl);
  /* A product with several clusters shows the certificate of this one. */
  if (*remote->cluster_id != '\0') {
    openssl->SSL_ctrl(tls->ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, 0, (void *)remote->cluster_id);
  }
  tls->more = true;
  pthread_mutex_init(&tls->lock, NULL);
  return tls;
}

tls_t *tls_open(int socket, const remote_t *remote, char *why, size_t room) {
  const openssl_t *openssl = openssl_load();
  if (openssl == NULL) {
    snprintf(why, room, "this machine has no OpenSSL (libssl.so.3 or libssl.so.1.1), which the connection needs");
    return NULL;
  }
  /* A program that uses OpenSSL too finds its own errors as it left them. */
  openssl->ERR_set_mark();
  snprintf(why, room, "out of memory");
  SSL_CTX *context = trust_context(openssl, remote, why, room);
  tls_t *tls = context == NULL ? NULL : new_tls(openssl, context, remote);
  if (tls != NULL && !shake_hands(tls, socket, why, room)) {
    tls_free(tls);
    tls = NULL;
  }
  if (context != NULL) openssl->SSL_CTX_free(context);
  openssl->ERR_pop_to_mark();
  return tls;
}

void tls_free(tls_t *tls) {
  tls->openssl->SSL_free(tls->ssl);
  explicit_bzero(tls, sizeof *tls);
  free(tls);
}

/* Seals the next record; false when the connection cannot go on. */
static bool seal(tls_t *tls, const void *bytes, size_t length) {
  const openssl_t *openssl = tls->openssl;
  int part = (int)(length < RECORD_MAX ? length : RECORD_MAX);
  pthread_mutex_lock(&tls->lock);
  openssl->ERR_set_mark();
  int written = openssl->SSL_write(tls->ssl, bytes, part);
  int sealed = written == part ? openssl->BIO_read(tls->outgoing, tls->sealed, sizeof tls->sealed) : 0;
  openssl->ERR_pop_to_mark();
  pthread_mutex_unlock(&tls->lock);
  if (sealed <= 0) return false;
  tls->from = 0;
  tls->to = (size_t)sealed;
  tls->plain = (size_t)part;
  return true;
}

/*
 * TCP takes bytes for a peer that has closed, where a Unix socket refuses them. Nobody would know then that the request
 * was never read, and can be sent again.
 */
static bool has_peer_closed(const tls_t *tls, int socket) {
  /* No product is back so soon: there is no other connection on which to send. */
  if (now_nanos() - atomic_load(&tls->heard_at_nanos) < SOON_NANOS) return false;
  struct pollfd wanted = { .fd = socket, .events = POLLRDHUP };
  return poll(&wanted, 1, 0) > 0;
}

ssize_t tls_send(tls_t *tls, int socket, const void *bytes, size_t length) {
  if (tls->from == tls->to && (has_peer_closed(tls, socket) || !seal(tls, bytes, length))) {
    errno = EPIPE;
    return -1;
  }
  while (tls->from < tls->to) {
    ssize_t sent = send(socket, tls->sealed + tls->from, tls->to - tls->from, MSG_NOSIGNAL);
    if (sent <= 0) return -1;
    tls->from += (size_t)sent;
  }
  return (ssize_t)tls->plain;
}

/* The number of decrypted bytes: 0 where more has to come first, -1 where nothing will. */
static ssize_t unseal(tls_t *tls, size_t arrived, void *bytes, size_t room) {
  const openssl_t *openssl = tls->openssl;
  pthread_mutex_lock(&tls->lock);
  openssl->ERR_set_mark();
  if (arrived > 0) openssl->BIO_write(tls->incoming, tls->received, (int)arrived);
  int got = openssl->SSL_read(tls->ssl, bytes, (int)(room < RECORD_MAX ? room : RECORD_MAX));
  tls->more =
      got > 0 && (openssl->BIO_ctrl(tls->incoming, BIO_CTRL_PENDING, 0, NULL) > 0 || openssl->SSL_has_pending(tls->ssl));
  bool goes_on = got > 0 || openssl->SSL_want(tls->ssl) == SSL_READING;
  openssl->ERR_pop_to_mark();
  pthread_mutex_unlock(&tls->lock);
  return got > 0 ? got : goes_on ? 0 : -1;
}

ssize_t tls_receive(tls_t *tls, int socket, void *bytes, size_t room) {
  ssize_t got = tls->more ? unseal(tls, 0, bytes, room) : 0;
  if (got == 0) {
    ssize_t arrived = recv(socket, tls->received, sizeof tls->received, 0);
    if (arrived <= 0) return arrived;
    atomic_store(&tls->heard_at_nanos, now_nanos());
    got = unseal(tls, (size_t)arrived, bytes, room);
  }
  if (got > 0) return got;
  errno = got == 0 ? EAGAIN : EPROTO;
  return -1;
}
