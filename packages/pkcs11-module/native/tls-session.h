/*
 * The system's TLS: OpenSSL or SChannel. It works on memory, never on the socket, so a thread may wait for bytes while another
 * one sends. One thread at a time calls these functions for a session.
 */
#ifndef HSMLAB_TLS_SESSION_H
#define HSMLAB_TLS_SESSION_H

#include "configuration.h"
#include "message.h"

/* A record carries at most 16 KiB (RFC 8446 §5.1); what TLS adds has room in the rest. */
enum { RECORD_MAX = 16 * 1024, SEALED_MAX = RECORD_MAX + 2048 };

typedef struct tls_session tls_session_t;

/* Loads what a session needs. It may read the program's OpenSSL settings, which may lead back to this module. */
void tls_load(void);

/* With the certificates and the key that `remote` names. NULL where they cannot be used; `why` then has the reason. */
tls_session_t *tls_session_new(const remote_t *remote, char *why, size_t room);
void tls_session_free(tls_session_t *session);

/*
 * A step of the handshake: takes what has arrived, nothing at first, and adds what is to be sent. It is only done if the
 * server's chain leads to a certificate of the CA file. `why` has the reason of a failure.
 */
typedef enum { HANDSHAKE_DONE, HANDSHAKE_WAITS, HANDSHAKE_FAILED } handshake_t;
handshake_t tls_session_shake(tls_session_t *session, const uint8_t *arrived, size_t length, message_t *to_send, char *why,
                              size_t room);

/* Makes a record of at most RECORD_MAX bytes, and gives its length: 0 where the connection cannot go on. */
size_t tls_session_seal(tls_session_t *session, const void *bytes, size_t length, uint8_t sealed[SEALED_MAX]);

/*
 * Gives the number of decrypted bytes: 0 where more has to arrive first, -1 where nothing will. Only after a 0 does it take
 * new bytes, SEALED_MAX at most.
 */
ptrdiff_t tls_session_unseal(tls_session_t *session, const uint8_t *arrived, size_t length, void *bytes, size_t room);

#endif
