/*
 * Tracks which open files are encrypted: all files in subfolders of the data folder. Top-level files, such as postgresql.conf, contain no
 * rows.
 */
#ifndef HSMLAB_DESCRIPTORS_H
#define HSMLAB_DESCRIPTORS_H

#include <stdbool.h>
#include <stdint.h>

/* `root` is the data folder, with symbolic links resolved. No file is encrypted before this call. */
bool descriptors_start(const char *root);

/* Returns the cipher's file number for `fd`, or 0 if the file is not encrypted. */
uint64_t encrypted_at(int fd);

/* Prepares the result of `open` for use and returns it. On failure, closes the descriptor and returns -1 with errno set. */
int descriptors_opened(int fd, int flags);
void descriptors_closed(int fd);

#endif
