#define _DEFAULT_SOURCE
#include <string.h>

#include "failure.h"
#include "methods.h"
#include "oaep.h"

#define CKM_RSA_PKCS 0x1UL
#define CKM_RSA_X_509 0x3UL

static RSA_METHOD *method;

static bool is_in_hsm(const RSA *rsa, reference_t *reference) {
  const BIGNUM *secret;
  libcrypto.RSA_get0_key(rsa, NULL, NULL, &secret);
  return is_reference(secret, reference);
}

/* `input` is a DigestInfo, or a padded block with RSA_NO_PADDING. OpenSSL uses the latter for PSS. */
static int sign(int length, const unsigned char *input, unsigned char *output, RSA *rsa, int padding) {
  reference_t key;
  char problem[PROBLEM_ROOM];
  if (!is_in_hsm(rsa, &key)) {
    return libcrypto.RSA_meth_get_priv_enc(libcrypto.RSA_PKCS1_OpenSSL())(length, input, output, rsa, padding);
  }
  if (padding != RSA_PKCS1_PADDING && padding != RSA_NO_PADDING) {
    fail(NOT_SUPPORTED, refused("C_Sign", CKR_MECHANISM_INVALID, "The engine pads signatures by PKCS#1 v1.5 or PSS only"));
    return -1;
  }
  CK_MECHANISM mechanism = { padding == RSA_PKCS1_PADDING ? CKM_RSA_PKCS : CKM_RSA_X_509, NULL, 0 };
  size_t room = (size_t)libcrypto.RSA_size(rsa);
  size_t written = hsm_work(HSM_SIGN, &key, &mechanism, input, (size_t)length, output, room, problem);
  if (written == 0) fail(CANNOT_SIGN, problem);
  return written == 0 ? -1 : (int)written;
}

/* Encryption needs only the public numbers, so OpenSSL computes it. */
static int encrypt_block(int length, const unsigned char *input, unsigned char *output, RSA *rsa, int padding) {
  reference_t key;
  bool uses_oaep = is_in_hsm(rsa, &key) &&
                   (padding == RSA_PKCS1_OAEP_PADDING || (padding == RSA_NO_PADDING && has_oaep_padding(input, length)));
  if (uses_oaep && refuses_oaep("C_Encrypt")) return -1;
  return libcrypto.RSA_meth_get_pub_enc(libcrypto.RSA_PKCS1_OpenSSL())(length, input, output, rsa, padding);
}

/* HSMs in FIPS mode do not remove PKCS#1 v1.5 padding, so they decrypt the raw block. */
static int decrypt(int length, const unsigned char *input, unsigned char *output, RSA *rsa, int padding) {
  reference_t key;
  char problem[PROBLEM_ROOM];
  ON_HEAP(unsigned char, block, MODULUS_MAX, -1);
  size_t size = (size_t)libcrypto.RSA_size(rsa);
  if (!is_in_hsm(rsa, &key)) {
    return libcrypto.RSA_meth_get_priv_dec(libcrypto.RSA_PKCS1_OpenSSL())(length, input, output, rsa, padding);
  }
  if (padding != RSA_PKCS1_PADDING && padding != RSA_NO_PADDING) {
    fail(NOT_SUPPORTED, refused("C_Decrypt", CKR_MECHANISM_INVALID,
                                "The engine does not remove the padding with OpenSSL's number %d. Use PKCS#1 v1.5 or none", padding));
    return -1;
  }
  CK_MECHANISM mechanism = { CKM_RSA_X_509, NULL, 0 };
  size_t written = hsm_work(HSM_DECRYPT, &key, &mechanism, input, (size_t)length, block, MODULUS_MAX, problem);
  if (written != size) {
    explicit_bzero(block, written);
    fail(CANNOT_DECRYPT, written == 0 ? problem : refused("C_Decrypt", CKR_KEY_SIZE_RANGE,
                                                          "The key in the HSMs has another size than its file says. Write the "
                                                          "file again with: cloudhsm-cli key generate-file"));
    return -1;
  }
  int result = (int)size;
  if (padding != RSA_NO_PADDING) result = libcrypto.RSA_padding_check_PKCS1_type_2(output, result, block, result, result);
  else if (has_oaep_padding(block, result) && refuses_oaep("C_Decrypt")) result = -1;
  else memcpy(output, block, size);
  explicit_bzero(block, MODULUS_MAX);
  return result;
}

const RSA_METHOD *rsa_method(void) {
  if (method == NULL) method = libcrypto.RSA_meth_dup(libcrypto.RSA_PKCS1_OpenSSL());
  if (method == NULL) return NULL;
  libcrypto.RSA_meth_set1_name(method, "CloudHSM RSA");
  libcrypto.RSA_meth_set_priv_enc(method, sign);
  libcrypto.RSA_meth_set_pub_enc(method, encrypt_block);
  libcrypto.RSA_meth_set_priv_dec(method, decrypt);
  libcrypto.RSA_meth_set_keygen(method, rsa_generate);
  return method;
}

void rsa_method_free(void) {
  if (method != NULL) libcrypto.RSA_meth_free(method);
  method = NULL;
}
