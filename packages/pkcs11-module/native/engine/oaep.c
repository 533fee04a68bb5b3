#define _DEFAULT_SOURCE
#include "oaep.h"

#include <string.h>

#include "../keys/login.h"
#include "failure.h"
#include "libcrypto.h"

static const char *const DIGESTS[] = { "SHA1", "SHA256", "SHA384", "SHA512", "SHA224" };
enum { DIGEST_COUNT = sizeof DIGESTS / sizeof *DIGESTS };

bool has_oaep_padding(const unsigned char *block, int length) {
  unsigned char message[MODULUS_MAX];
  bool found = false;
  if (length <= 0 || length > MODULUS_MAX || block[0] != 0) return false;
  libcrypto.ERR_set_mark();
  for (int i = 0; i < DIGEST_COUNT * DIGEST_COUNT && !found; i++) {
    const EVP_MD *digest = libcrypto.EVP_get_digestbyname(DIGESTS[i / DIGEST_COUNT]);
    const EVP_MD *mask = libcrypto.EVP_get_digestbyname(DIGESTS[i % DIGEST_COUNT]);
    found = libcrypto.RSA_padding_check_PKCS1_OAEP_mgf1(message, length, block, length, length, NULL, 0, digest, mask) >= 0;
  }
  libcrypto.ERR_pop_to_mark();
  explicit_bzero(message, sizeof message);
  return found;
}

bool refuses_oaep(const char *function) {
  if (!login_connect() || !instance_refuses("engine-oaep")) return false;
  reported(function, refusal(CKR_MECHANISM_INVALID, "div by zero: AWS's engine fails on RSA-OAEP with a key of the HSMs, and "
                                                    "so does hsmlab's. Use the PKCS#11 library or the JCE provider"
                                                    RULE_NOTE("engine-oaep")));
  fail(NOT_SUPPORTED, last_reason());
  return true;
}
