/*
 * Verifies a server's certificate chain against the CA file. The built-in Windows check does not support proxy certificates (RFC 3820) and
 * may access the network. This check follows the rules of the module's OpenSSL build, and uses only the two given stores.
 */
#ifndef HSMLAB_CHAIN_H
#define HSMLAB_CHAIN_H

#include "certificates.h"

/* Returns OpenSSL's message for the failure, or NULL if the chain is trusted. The store of `server` holds the chain that was sent. */
const char *why_untrusted(const CERT_CONTEXT *server, HCERTSTORE anchors);

#endif
