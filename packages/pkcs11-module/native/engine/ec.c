#include <strings.h>

#include "../reason.h"
#include "failure.h"
#include "methods.h"

#define CKM_ECDSA 0x1041UL

/* The size in bytes of the largest group order (P-521). */
enum { ORDER_MAX = 66 };

static EC_KEY_METHOD *method;
static ecdsa_sign_sig_t *sign_in_software;
static ec_keygen_t *generate_in_software;
static ecdh_t *agree_in_software;

static ECDSA_SIG *signature_of(const unsigned char *bytes, size_t length) {
  ECDSA_SIG *signature = libcrypto.ECDSA_SIG_new();
  BIGNUM *r = libcrypto.BN_bin2bn(bytes, (int)length / 2, NULL);
  BIGNUM *s = libcrypto.BN_bin2bn(bytes + length / 2, (int)length / 2, NULL);
  if (signature != NULL && libcrypto.ECDSA_SIG_set0(signature, r, s)) return signature;
  libcrypto.BN_free(r);
  libcrypto.BN_free(s);
  libcrypto.ECDSA_SIG_free(signature);
  return NULL;
}

static ECDSA_SIG *sign(const unsigned char *digest, int length, const BIGNUM *kinv, const BIGNUM *r, EC_KEY *ec) {
  reference_t key;
  char problem[PROBLEM_ROOM];
  unsigned char signature[2 * ORDER_MAX];
  if (!is_reference(libcrypto.EC_KEY_get0_private_key(ec), &key)) return sign_in_software(digest, length, kinv, r, ec);
  int order_bytes = (libcrypto.EC_GROUP_order_bits(libcrypto.EC_KEY_get0_group(ec)) + 7) / 8;
  CK_MECHANISM mechanism = { CKM_ECDSA, NULL, 0 };
  /* ECDSA uses the first bytes of a digest that is longer than the order (FIPS 186-5 §6.4.1). */
  size_t used = (size_t)(length < order_bytes ? length : order_bytes);
  size_t written = hsm_work(HSM_SIGN, &key, &mechanism, digest, used, signature, sizeof signature, problem);
  if (written != 0) return signature_of(signature, written);
  fail(CANNOT_SIGN, problem);
  return NULL;
}

static int agree(unsigned char **secret, size_t *length, const EC_POINT *peer, const EC_KEY *ec) {
  reference_t key;
  if (!is_reference(libcrypto.EC_KEY_get0_private_key(ec), &key)) return agree_in_software(secret, length, peer, ec);
  fail(NOT_SUPPORTED, refused("C_DeriveKey", CKR_MECHANISM_INVALID,
                              "The engine signs with EC keys of the HSMs, and does not agree on secrets. Use the PKCS#11 library"));
  return 0;
}

/* Whether this is an `openssl` command that asks for an EC key. Every TLS handshake may also generate one, which needs no warning. */
static bool is_key_requested(void) {
  ON_HEAP(char, words, PATH_ROOM, false);
  const char *end = words + read_file("/proc/self/cmdline", (unsigned char *)words, PATH_ROOM - 1);
  for (const char *word = words, *before = ""; word < end; before = word, word += strlen(word) + 1) {
    bool is_type = strcmp(before, "-algorithm") == 0 || strcmp(before, "-newkey") == 0;
    if (strcmp(word, "-genkey") == 0 || strcmp(word, "-paramfile") == 0 || (is_type && strncasecmp(word, "ec", 2) == 0)) return true;
  }
  return false;
}

static int generate(EC_KEY *ec) {
  static const char warning[] = "This EC key was generated in software, and is not in the HSMs. Use CloudHSM CLI to generate one there";
  if (is_key_requested()) tell(warning, sizeof warning - 1);
  return generate_in_software(ec);
}

const EC_KEY_METHOD *ec_method(void) {
  const EC_KEY_METHOD *software = libcrypto.EC_KEY_OpenSSL();
  ecdsa_sign_t *sign_to_der;
  ecdsa_setup_t *setup;
  if (method == NULL) method = libcrypto.EC_KEY_METHOD_new(software);
  if (method == NULL) return NULL;
  libcrypto.EC_KEY_METHOD_get_sign(software, &sign_to_der, &setup, &sign_in_software);
  libcrypto.EC_KEY_METHOD_set_sign(method, sign_to_der, setup, sign);
  libcrypto.EC_KEY_METHOD_get_compute_key(software, &agree_in_software);
  libcrypto.EC_KEY_METHOD_set_compute_key(method, agree);
  libcrypto.EC_KEY_METHOD_get_keygen(software, &generate_in_software);
  libcrypto.EC_KEY_METHOD_set_keygen(method, generate);
  return method;
}

void ec_method_free(void) {
  if (method != NULL) libcrypto.EC_KEY_METHOD_free(method);
  method = NULL;
}
