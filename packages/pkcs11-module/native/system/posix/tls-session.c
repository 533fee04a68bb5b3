/* TLS using the system's OpenSSL, which is loaded only if the settings name a cluster on the network. */
#include "../../tls-session.h"

#include <stdio.h>
#include <stdlib.h>

#include "openssl.h"
#include "trust.h"

/* Each function restores OpenSSL's error queue, so a program that also uses OpenSSL finds its own errors unchanged. */
struct tls_session {
  const openssl_t *openssl;
  SSL *ssl;
  /* Buffers for the bytes from and to the socket. `ssl` owns both. */
  BIO *incoming, *outgoing;
  /* `ssl` may have buffered data that can be read without new input. */
  bool more;
};

void tls_load(void) {
  const openssl_t *openssl = openssl_load();
  /* Makes OpenSSL read the program's configuration now, and not later while the module holds its lock. */
  SSL_CTX *context = openssl == NULL ? NULL : openssl->SSL_CTX_new(openssl->TLS_client_method());
  if (context != NULL) openssl->SSL_CTX_free(context);
}

static tls_session_t *new_session(const openssl_t *openssl, SSL_CTX *context, const remote_t *remote) {
  tls_session_t *session = malloc(sizeof *session);
  if (session == NULL) return NULL;
  *session = (tls_session_t){ openssl, openssl->SSL_new(context), openssl->BIO_new(openssl->BIO_s_mem()),
                              openssl->BIO_new(openssl->BIO_s_mem()), true };
  if (session->ssl == NULL || session->incoming == NULL || session->outgoing == NULL) {
    openssl->BIO_free(session->incoming);
    openssl->BIO_free(session->outgoing);
    tls_session_free(session);
    return NULL;
  }
  openssl->SSL_set_bio(session->ssl, session->incoming, session->outgoing);
  openssl->SSL_set_connect_state(session->ssl);
  /* An instance with several clusters uses the server name to select the certificate. */
  if (*remote->server_name != '\0') {
    openssl->SSL_ctrl(session->ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, 0, (void *)remote->server_name);
  }
  return session;
}

tls_session_t *tls_session_new(const remote_t *remote, char *why, size_t room) {
  const openssl_t *openssl = openssl_load();
  if (openssl == NULL) {
    snprintf(why, room, "%s", NO_OPENSSL);
    return NULL;
  }
  openssl->ERR_set_mark();
  SSL_CTX *context = trust_context(openssl, remote, why, room);
  tls_session_t *session = context == NULL ? NULL : new_session(openssl, context, remote);
  if (context != NULL) openssl->SSL_CTX_free(context);
  openssl->ERR_pop_to_mark();
  return session;
}

void tls_session_free(tls_session_t *session) {
  session->openssl->SSL_free(session->ssl);
  free(session);
}

handshake_t tls_session_shake(tls_session_t *session, const uint8_t *arrived, size_t length, message_t *to_send, char *why,
                              size_t room) {
  const openssl_t *openssl = session->openssl;
  openssl->ERR_set_mark();
  if (length > 0) openssl->BIO_write(session->incoming, arrived, (int)length);
  handshake_t state = HANDSHAKE_DONE;
  if (openssl->SSL_do_handshake(session->ssl) != 1) {
    state = openssl->SSL_want(session->ssl) == SSL_READING ? HANDSHAKE_WAITS : HANDSHAKE_FAILED;
  }
  if (state == HANDSHAKE_FAILED) {
    long verified = openssl->SSL_get_verify_result(session->ssl);
    if (verified == X509_V_OK) trust_explain(openssl, "TLS", why, room);
    else snprintf(why, room, "its certificate is refused: %s", openssl->X509_verify_cert_error_string(verified));
  }
  uint8_t piece[512];
  for (int got; (got = openssl->BIO_read(session->outgoing, piece, sizeof piece)) > 0;) put_bytes(to_send, piece, (size_t)got);
  openssl->ERR_pop_to_mark();
  return state;
}

size_t tls_session_seal(tls_session_t *session, const void *bytes, size_t length, uint8_t sealed[SEALED_MAX]) {
  const openssl_t *openssl = session->openssl;
  openssl->ERR_set_mark();
  int written = openssl->SSL_write(session->ssl, bytes, (int)length);
  int got = written == (int)length ? openssl->BIO_read(session->outgoing, sealed, SEALED_MAX) : 0;
  openssl->ERR_pop_to_mark();
  return got > 0 ? (size_t)got : 0;
}

ptrdiff_t tls_session_unseal(tls_session_t *session, const uint8_t *arrived, size_t length, void *bytes, size_t room) {
  const openssl_t *openssl = session->openssl;
  if (length == 0 && !session->more) return 0;
  openssl->ERR_set_mark();
  if (length > 0) openssl->BIO_write(session->incoming, arrived, (int)length);
  int got = openssl->SSL_read(session->ssl, bytes, (int)(room < RECORD_MAX ? room : RECORD_MAX));
  session->more = got > 0 && (openssl->BIO_ctrl(session->incoming, BIO_CTRL_PENDING, 0, NULL) > 0 ||
                              openssl->SSL_has_pending(session->ssl));
  bool goes_on = got > 0 || openssl->SSL_want(session->ssl) == SSL_READING;
  openssl->ERR_pop_to_mark();
  return got > 0 ? got : goes_on ? 0 : -1;
}
