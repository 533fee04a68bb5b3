/*
 * Stubs that give clear errors for operations that the provider does not support. Without them OpenSSL would only report "operation not
 * supported for this keytype". They are registered under names that only the provider's keys use, so other keys never reach them.
 */
#include "provider.h"

static void *new_context(void *provider) { return provider; }
static void free_context(void *context) { (void)context; }

static int no_encryption(void *provider) {
  return fail_unsupported(provider, refused("C_EncryptInit", CKR_MECHANISM_INVALID,
                                            "The provider only signs. Encrypt with the public key: openssl pkey -pubout"));
}

static int no_decryption(void *provider) {
  return fail_unsupported(provider, refused("C_DecryptInit", CKR_MECHANISM_INVALID,
                                            "The provider only signs. Decrypt with the engine cloudhsm, or with the PKCS#11 library"));
}

static int no_agreement(void *provider) {
  return fail_unsupported(provider, refused("C_DeriveKey", CKR_MECHANISM_INVALID,
                                            "The provider only signs. Agree on secrets with the PKCS#11 library"));
}

void *no_generation(void *provider) {
  fail_unsupported(provider, refused("C_GenerateKeyPair", CKR_MECHANISM_INVALID,
                                     "The provider makes no keys. Make one with: cloudhsm-cli key generate-asymmetric-pair"));
  return NULL;
}

static const OSSL_DISPATCH of_cipher[] = {
  FUNCTION(ASYM_CIPHER_NEWCTX, new_context),         FUNCTION(ASYM_CIPHER_FREECTX, free_context),
  FUNCTION(ASYM_CIPHER_ENCRYPT_INIT, no_encryption), FUNCTION(ASYM_CIPHER_ENCRYPT, no_encryption),
  FUNCTION(ASYM_CIPHER_DECRYPT_INIT, no_decryption), FUNCTION(ASYM_CIPHER_DECRYPT, no_decryption),
  FUNCTIONS_END,
};

static const OSSL_DISPATCH of_exchange[] = {
  FUNCTION(KEYEXCH_NEWCTX, new_context), FUNCTION(KEYEXCH_FREECTX, free_context), FUNCTION(KEYEXCH_INIT, no_agreement),
  FUNCTION(KEYEXCH_DERIVE, no_agreement), FUNCTIONS_END,
};

const OSSL_ALGORITHM cipher_algorithms[] = { { UNSUPPORTED_NAME, PROPERTIES, of_cipher, "Refuses, and says why" },
                                             { NULL, NULL, NULL, NULL } };
const OSSL_ALGORITHM exchange_algorithms[] = { { UNSUPPORTED_NAME, PROPERTIES, of_exchange, "Refuses, and says why" },
                                               { NULL, NULL, NULL, NULL } };
