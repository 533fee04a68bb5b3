/* Random access to an encrypted file. Results and errno are those of pread, pwrite and ftruncate. */
#ifndef HSMLAB_ENCRYPTED_FILE_H
#define HSMLAB_ENCRYPTED_FILE_H

#include <stdint.h>
#include <sys/types.h>

/* For `file`, see cipher.h. The descriptor must be readable and not in append mode. */
ssize_t encrypted_read(int fd, uint64_t file, void *bytes, size_t length, off_t offset);
ssize_t encrypted_write(int fd, uint64_t file, const void *bytes, size_t length, off_t offset);
int encrypted_truncate(int fd, uint64_t file, off_t length);
/* Reserves disk space and makes the file longer where needed, as fallocate does. */
int encrypted_allocate(int fd, uint64_t file, off_t offset, off_t length);

#endif
