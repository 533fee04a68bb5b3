/* Loads the trusted CA and the client certificate for a network connection. */
#ifndef HSMLAB_TRUST_H
#define HSMLAB_TRUST_H

#include "../../configuration.h"
#include "openssl.h"

/* Creates a context with the certificates and key named in `remote`. On failure, returns NULL with the reason in `why`. */
SSL_CTX *trust_context(const openssl_t *openssl, const remote_t *remote, char *why, size_t room);

/* Writes OpenSSL's error message about `what` to `why`. */
void trust_explain(const openssl_t *openssl, const char *what, char *why, size_t room);

#endif
