/*
 * Certificates and keys as people save them. OpenSSL reads PEM only from the first byte of a line on: no byte order mark, no
 * indentation, no UTF-16. Windows exports certificates in DER.
 */
#ifndef HSMLAB_PEM_H
#define HSMLAB_PEM_H

#include "message.h"

/*
 * Adds the blocks of a file to `pem` in their strict form, and a null byte. `what`: "certificate" or "private key". Gives their
 * count. With 0, `why` has the reason and the path.
 */
size_t read_pem(const char *path, const char *what, message_t *pem, char *why, size_t room);

#endif
