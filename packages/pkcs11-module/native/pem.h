/*
 * Normalizes certificate and key files. OpenSSL reads PEM only if it starts at the first byte of a line: no byte order mark, no
 * indentation, no UTF-16. Windows exports certificates in DER.
 */
#ifndef HSMLAB_PEM_H
#define HSMLAB_PEM_H

#include "message.h"

/*
 * Appends a file's blocks to `pem` as strict PEM, followed by a null byte. `what` is "certificate" or "private key". Returns the number of
 * blocks. If that is 0, `why` has the reason and the path.
 */
size_t read_pem(const char *path, const char *what, message_t *pem, char *why, size_t room);

#endif
