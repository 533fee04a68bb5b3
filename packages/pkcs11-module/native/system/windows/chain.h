/*
 * Whether a server's certificate leads to one of the CA file. Windows' own check knows no proxy certificates (RFC 3820), and
 * may ask the network. This one has the rules of the module's OpenSSL, and sees only the two stores that it is given.
 */
#ifndef HSMLAB_CHAIN_H
#define HSMLAB_CHAIN_H

#include "certificates.h"

/* Why it is refused, in OpenSSL's words; NULL where it is trusted. The store of `server` has what the server has sent. */
const char *why_untrusted(const CERT_CONTEXT *server, HCERTSTORE anchors);

#endif
