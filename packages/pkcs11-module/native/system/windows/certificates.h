/* Loads certificate and key files into Windows structures. On failure, `why` has the reason. */
#ifndef HSMLAB_CERTIFICATES_H
#define HSMLAB_CERTIFICATES_H

#include "win32.h"

#include <wincrypt.h>

#include "../../configuration.h"

/* Returns an in-memory store, or NULL. If `first` is not NULL, it receives the file's first certificate, which the caller frees. */
HCERTSTORE read_certificates(const char *path, const CERT_CONTEXT **first, char *why, size_t room);

/* The client's identity for mutual TLS. SChannel signs in another process, so the key must be in a container on disk. */
typedef struct {
  const CERT_CONTEXT *certificate;
  /* Empty if no key container exists. */
  WCHAR container[48];
} identity_t;

/* The identity has no certificate if `remote` names none. Always call `identity_close` afterwards, even on failure. */
bool identity_open(const remote_t *remote, identity_t *identity, char *why, size_t room);
/* Removes the key from disk. Safe to call more than once. */
void identity_close(identity_t *identity);

#endif
