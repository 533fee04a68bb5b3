/* Reads certificate and key files as Windows saves them: in DER, or in PEM with a byte order mark. OpenSSL's PEM reader refuses DER and UTF-16. */
#ifndef HSMLAB_PEM_H
#define HSMLAB_PEM_H

#include "message.h"

/*
 * Appends a file's blocks to `pem` as PEM in ASCII, followed by a null byte. `what` is "certificate" or "private key". Returns the number of
 * blocks. If that is 0, `why` has the reason and the path.
 */
size_t read_pem(const char *path, const char *what, message_t *pem, char *why, size_t room);

#endif
