/*
 * The system's TLS library: OpenSSL or SChannel. It works on memory buffers, not on the socket, so one thread can wait for data while
 * another sends. Only one thread at a time may call these functions for a session.
 */
#ifndef HSMLAB_TLS_SESSION_H
#define HSMLAB_TLS_SESSION_H

#include "configuration.h"
#include "message.h"

/* A record carries at most 16 KiB (RFC 8446 §5.1). The extra 2 KiB are for TLS overhead. */
enum { RECORD_MAX = 16 * 1024, SEALED_MAX = RECORD_MAX + 2048 };

typedef struct tls_session tls_session_t;

/* Loads the TLS library. This may read the program's OpenSSL configuration, which may call back into this module. */
void tls_load(void);

/* Creates a session with the certificates and key named in `remote`. On failure, returns NULL with the reason in `why`. */
tls_session_t *tls_session_new(const remote_t *remote, char *why, size_t room);
void tls_session_free(tls_session_t *session);

/*
 * One handshake step: consumes the received bytes (none at first) and appends the bytes to send. The handshake completes only if the
 * server's chain ends in a certificate from the CA file. On failure, `why` has the reason.
 */
typedef enum { HANDSHAKE_DONE, HANDSHAKE_WAITS, HANDSHAKE_FAILED } handshake_t;
handshake_t tls_session_shake(tls_session_t *session, const uint8_t *arrived, size_t length, message_t *to_send, char *why,
                              size_t room);

/* Encrypts at most RECORD_MAX bytes into one record. Returns the record's length, or 0 if the connection has failed. */
size_t tls_session_seal(tls_session_t *session, const void *bytes, size_t length, uint8_t sealed[SEALED_MAX]);

/*
 * Returns the number of decrypted bytes, 0 if more input is needed, or -1 if the session has ended. Accepts new input, at most SEALED_MAX
 * bytes, only after it has returned 0.
 */
ptrdiff_t tls_session_unseal(tls_session_t *session, const uint8_t *arrived, size_t length, void *bytes, size_t room);

#endif
