/* The files of a connection over the network, in the forms of Windows. `why` has the reason of a failure. */
#ifndef HSMLAB_CERTIFICATES_H
#define HSMLAB_CERTIFICATES_H

#include "win32.h"

#include <wincrypt.h>

#include "../../configuration.h"

/* A store in memory; NULL for none. `first` may be NULL; else it gets the file's first certificate, which is to be freed. */
HCERTSTORE read_certificates(const char *path, const CERT_CONTEXT **first, char *why, size_t room);

/* What a client shows in mutual TLS. SChannel signs in another process, which finds the key only in a container on the disk. */
typedef struct {
  const CERT_CONTEXT *certificate;
  /* Empty where there is none. */
  WCHAR container[48];
} identity_t;

/* It has no certificate where `remote` names none. Whatever it gives, `identity_close` follows. */
bool identity_open(const remote_t *remote, identity_t *identity, char *why, size_t room);
/* Removes the key from the disk. It may be called again. */
void identity_close(identity_t *identity);

#endif
