/* Whom a connection over the network trusts, and what it shows of itself. */
#ifndef HSMLAB_TRUST_H
#define HSMLAB_TRUST_H

#include "../../configuration.h"
#include "openssl.h"

/* With the certificates and the key that `remote` names. NULL where they cannot be used; `why` then has the reason. */
SSL_CTX *trust_context(const openssl_t *openssl, const remote_t *remote, char *why, size_t room);

/* What OpenSSL says went wrong with `what`. */
void trust_explain(const openssl_t *openssl, const char *what, char *why, size_t room);

#endif
