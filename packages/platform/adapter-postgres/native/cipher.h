/* AES-256-XTS (IEEE 1619) over the pages of a file. */
#ifndef HSMLAB_CIPHER_H
#define HSMLAB_CIPHER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
  KEY_BYTES = 64,
  /* AES works on blocks, and each page is one XTS data unit. */
  BLOCK_BYTES = 16,
  PAGE_BYTES = 4096
};

/* Returns false if neither the program nor the system provides OpenSSL. */
bool cipher_start(const uint8_t key[KEY_BYTES]);

/*
 * Encrypts or decrypts bytes of `file`, starting at the beginning of page `page`. A length that is not a multiple of 16 must end at the end
 * of the file. The trailing bytes are then masked separately, because XTS is applied to whole blocks only. All-zero blocks decrypt to
 * zeros, because they are file system holes that were never encrypted.
 */
void cipher_encrypt(uint64_t file, uint64_t page, const uint8_t *plain, uint8_t *encrypted, size_t length);
void cipher_decrypt(uint64_t file, uint64_t page, const uint8_t *encrypted, uint8_t *plain, size_t length);

#endif
