#define _GNU_SOURCE
#include "cipher.h"

#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>

/* Declarations for OpenSSL 1.1 or 3, whichever postgres has loaded. Names and types follow OpenSSL's manual. */
typedef struct evp_cipher_st EVP_CIPHER;
typedef struct evp_cipher_ctx_st EVP_CIPHER_CTX;
static EVP_CIPHER_CTX *(*context_new)(void);
static const EVP_CIPHER *(*aes_256_xts)(void);
static int (*cipher_init)(EVP_CIPHER_CTX *, const EVP_CIPHER *, void *, const uint8_t *, const uint8_t *, int);
static int (*cipher_update)(EVP_CIPHER_CTX *, uint8_t *, int *, const uint8_t *, int);

static EVP_CIPHER_CTX *encryption, *decryption;

static bool find(void *library) {
  *(void **)&context_new = dlsym(library, "EVP_CIPHER_CTX_new");
  *(void **)&aes_256_xts = dlsym(library, "EVP_aes_256_xts");
  *(void **)&cipher_init = dlsym(library, "EVP_CipherInit_ex");
  *(void **)&cipher_update = dlsym(library, "EVP_CipherUpdate");
  return context_new != NULL && aes_256_xts != NULL && cipher_init != NULL && cipher_update != NULL;
}

static bool find_openssl(void) {
  static const char *const names[] = { "libcrypto.so.3", "libcrypto.so.1.1" };
  if (find(RTLD_DEFAULT)) return true;
  for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
    void *library = dlopen(names[i], RTLD_NOW | RTLD_LOCAL);
    if (library != NULL && find(library)) return true;
  }
  return false;
}

bool cipher_start(const uint8_t key[KEY_BYTES]) {
  if (!find_openssl()) return false;
  encryption = context_new();
  decryption = context_new();
  return encryption != NULL && decryption != NULL && cipher_init(encryption, aes_256_xts(), NULL, key, NULL, 1) == 1 &&
         cipher_init(decryption, aes_256_xts(), NULL, key, NULL, 0) == 1;
}

typedef struct {
  uint64_t file;
  uint64_t page;
} tweak_t;

/* Processes whole blocks. A failure would leave rows in plaintext or destroy them, so it terminates the process. */
static void run(EVP_CIPHER_CTX *cipher, tweak_t tweak, const uint8_t *from, uint8_t *to, size_t length) {
  int done;
  if (length == 0) return;
  if (cipher_init(cipher, NULL, NULL, NULL, (const uint8_t *)&tweak, -1) != 1 ||
      cipher_update(cipher, to, &done, from, (int)length) != 1)
    abort();
}

/* Masks the bytes after `blocks` whole blocks. The mask depends on their position and length, so a longer tail gets a different mask. */
static void mask(tweak_t tweak, size_t blocks, const uint8_t *from, uint8_t *to, size_t length) {
  uint8_t bytes[BLOCK_BYTES] = { (uint8_t)length, (uint8_t)blocks };
  if (length == 0) return;
  tweak.file = ~tweak.file;
  run(encryption, tweak, bytes, bytes, BLOCK_BYTES);
  for (size_t i = 0; i < length; i++) to[i] = from[i] ^ bytes[i];
}

static size_t least(size_t a, size_t b) { return a < b ? a : b; }

void cipher_encrypt(uint64_t file, uint64_t page, const uint8_t *plain, uint8_t *encrypted, size_t length) {
  for (size_t at = 0; at < length; at += PAGE_BYTES) {
    tweak_t tweak = { file, page++ };
    size_t size = least(length - at, PAGE_BYTES), end = size % BLOCK_BYTES;
    run(encryption, tweak, plain + at, encrypted + at, size - end);
    mask(tweak, size / BLOCK_BYTES, plain + at + size - end, encrypted + at + size - end, end);
  }
}

/* Compares integers instead of bytes, because this runs for each block that is read. */
static inline bool is_hole(const uint8_t *block) {
  uint64_t halves[2];
  memcpy(halves, block, sizeof halves);
  return (halves[0] | halves[1]) == 0;
}

void cipher_decrypt(uint64_t file, uint64_t page, const uint8_t *encrypted, uint8_t *plain, size_t length) {
  for (size_t at = 0; at < length; at += PAGE_BYTES) {
    tweak_t tweak = { file, page++ };
    size_t size = least(length - at, PAGE_BYTES), end = size % BLOCK_BYTES;
    run(decryption, tweak, encrypted + at, plain + at, size - end);
    for (size_t block = at; block < at + size - end; block += BLOCK_BYTES)
      if (is_hole(encrypted + block)) memset(plain + block, 0, BLOCK_BYTES);
    mask(tweak, size / BLOCK_BYTES, encrypted + at + size - end, plain + at + size - end, end);
  }
}
