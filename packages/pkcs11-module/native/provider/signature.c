/*
 * The signature operations (provider-signature). Each context has a companion verification context from OpenSSL, which validates and stores
 * the parameters, supplies the algorithm identifier for certificates, and verifies signatures.
 */
#include <stdlib.h>
#include <string.h>

#include "sign.h"

typedef struct {
  const provider_t *provider;
  pkey_t *key;
  /* Owns `parameters`. NULL if the caller passes a digest instead of a message. */
  EVP_MD_CTX *verifier;
  EVP_PKEY_CTX *parameters;
  /* The running digest of the message being signed. */
  EVP_MD_CTX *digest;
  /* A context string was set. Verification supports it, but the HSMs do not. */
  bool has_context;
} signature_t;

static void *new_context(void *provider, const char *properties) {
  signature_t *signature = calloc(1, sizeof *signature);
  (void)properties;
  if (signature != NULL) signature->provider = provider;
  return signature;
}

static void reset(signature_t *signature) {
  if (signature->verifier == NULL) libcrypto.EVP_PKEY_CTX_free(signature->parameters);
  libcrypto.EVP_MD_CTX_free(signature->verifier);
  libcrypto.EVP_MD_CTX_free(signature->digest);
  signature->verifier = signature->digest = NULL;
  signature->parameters = NULL;
  signature->has_context = false;
}

static void note_context(signature_t *signature, const OSSL_PARAM params[]) {
  for (const OSSL_PARAM *each = params; each != NULL && each->key != NULL; each++) {
    if (strcmp(each->key, "context-string") == 0) signature->has_context = each->size != 0;
  }
}

static void free_context(void *context) {
  signature_t *signature = context;
  if (signature == NULL) return;
  reset(signature);
  key_free(signature->key);
  free(signature);
}

static EVP_MD_CTX *copy(const EVP_MD_CTX *digest) {
  EVP_MD_CTX *made = digest == NULL ? NULL : libcrypto.EVP_MD_CTX_new();
  if (made == NULL || libcrypto.EVP_MD_CTX_copy_ex(made, digest) == 1) return made;
  libcrypto.EVP_MD_CTX_free(made);
  return NULL;
}

static void *dup_context(void *context) {
  const signature_t *signature = context;
  signature_t *made = new_context((void *)signature->provider, NULL);
  if (made == NULL) return NULL;
  made->key = signature->key;
  made->has_context = signature->has_context;
  if (made->key != NULL) key_share(made->key);
  made->verifier = copy(signature->verifier);
  made->digest = copy(signature->digest);
  if (made->verifier != NULL) made->parameters = libcrypto.EVP_MD_CTX_get_pkey_ctx(made->verifier);
  else if (signature->parameters != NULL) made->parameters = libcrypto.EVP_PKEY_CTX_dup(signature->parameters);
  bool whole = !signature->verifier == !made->verifier && !signature->digest == !made->digest &&
               !signature->parameters == !made->parameters;
  if (whole) return made;
  free_context(made);
  return NULL;
}

static bool has_private_key(const signature_t *signature) {
  return signature->key->is_in_hsm ||
         fail(signature->provider, refused("C_SignInit", CKR_KEY_TYPE_INCONSISTENT, "This is a public key, which does not sign"));
}

static int fail_not_begun(const signature_t *signature) {
  return fail(signature->provider, refused("C_Sign", CKR_OPERATION_NOT_INITIALIZED,
                                           "The signature was not begun, or its beginning has failed"));
}

/* If `key` is NULL, the previous key is reused. */
static bool begin(signature_t *signature, pkey_t *key) {
  reset(signature);
  if (key != NULL) {
    key_share(key);
    key_free(signature->key);
    signature->key = key;
  }
  return (signature->key != NULL && signature->key->public != NULL) ||
         fail(signature->provider, refused("C_SignInit", CKR_KEY_HANDLE_INVALID, "The program gave no key, or an empty one"));
}

static int verify_init(void *context, void *key, const OSSL_PARAM params[]) {
  signature_t *signature = context;
  if (!begin(signature, key)) return 0;
  signature->parameters =
      libcrypto.EVP_PKEY_CTX_new_from_pkey(signature->provider->software, signature->key->public, NULL);
  return signature->parameters != NULL && libcrypto.EVP_PKEY_verify_init_ex(signature->parameters, params) == 1;
}

static int sign_init(void *context, void *key, const OSSL_PARAM params[]) {
  return verify_init(context, key, params) && has_private_key(context);
}

static int verify(void *context, const unsigned char *made, size_t made_length, const unsigned char *input, size_t length) {
  signature_t *signature = context;
  return libcrypto.EVP_PKEY_verify(signature->parameters, made, made_length, input, length) == 1;
}

static int sign(void *context, unsigned char *output, size_t *written, size_t room, const unsigned char *input,
                size_t length) {
  signature_t *signature = context;
  char problem[PROBLEM_ROOM];
  if (signature->parameters == NULL) return fail_not_begun(signature);
  if (output == NULL) {
    *written = (size_t)libcrypto.EVP_PKEY_get_size(signature->key->public);
    return 1;
  }
  if (signature->has_context) {
    return fail(signature->provider, refused("C_Sign", CKR_MECHANISM_PARAM_INVALID, "CloudHSM signs without a context string"));
  }
  *written = sign_in_hsm(signature->key, signature->parameters, input, length, output, room, problem);
  return *written != 0 ? accepts_version(signature->provider) : fail(signature->provider, problem);
}

static int digest_verify_init(void *context, const char *digest, void *key, const OSSL_PARAM params[]) {
  signature_t *signature = context;
  if (!begin(signature, key)) return 0;
  signature->verifier = libcrypto.EVP_MD_CTX_new();
  return signature->verifier != NULL &&
         libcrypto.EVP_DigestVerifyInit_ex(signature->verifier, &signature->parameters, digest, signature->provider->software,
                                           NULL, signature->key->public, params) == 1;
}

static int digest_verify_update(void *context, const unsigned char *input, size_t length) {
  return libcrypto.EVP_DigestVerifyUpdate(((signature_t *)context)->verifier, input, length);
}

static int digest_verify_final(void *context, const unsigned char *made, size_t length) {
  return libcrypto.EVP_DigestVerifyFinal(((signature_t *)context)->verifier, made, length) == 1;
}

static int digest_verify(void *context, const unsigned char *made, size_t made_length, const unsigned char *input,
                         size_t length) {
  return libcrypto.EVP_DigestVerify(((signature_t *)context)->verifier, made, made_length, input, length) == 1;
}

static bool begin_digest(signature_t *signature) {
  char name[50] = "";
  OSSL_PARAM asked[] = { { "digest", OSSL_PARAM_UTF8, name, sizeof name, 0 }, PARAM_END };
  if (libcrypto.EVP_PKEY_CTX_get_params(signature->parameters, asked) != 1) return false;
  EVP_MD *digest = libcrypto.EVP_MD_fetch(signature->provider->software, name, NULL);
  signature->digest = libcrypto.EVP_MD_CTX_new();
  bool begun = digest != NULL && signature->digest != NULL &&
               libcrypto.EVP_DigestInit_ex2(signature->digest, digest, NULL) == 1;
  libcrypto.EVP_MD_free(digest);
  return begun;
}

static int digest_sign_init(void *context, const char *digest, void *key, const OSSL_PARAM params[]) {
  signature_t *signature = context;
  if (!digest_verify_init(context, digest, key, params) || !has_private_key(signature)) return 0;
  note_context(signature, params);
  return signs_messages(signature->key) || begin_digest(signature);
}

static int digest_sign_update(void *context, const unsigned char *input, size_t length) {
  signature_t *signature = context;
  return signature->digest == NULL ? fail_not_begun(signature) : libcrypto.EVP_DigestUpdate(signature->digest, input, length);
}

static int digest_sign_final(void *context, unsigned char *output, size_t *written, size_t room) {
  signature_t *signature = context;
  unsigned char digest[EVP_MAX_MD_SIZE];
  unsigned length = 0;
  if (signature->digest == NULL) return fail_not_begun(signature);
  if (output != NULL && !libcrypto.EVP_DigestFinal_ex(signature->digest, digest, &length)) return 0;
  return sign(context, output, written, room, digest, length);
}

/* For keys that sign whole messages. */
static int digest_sign(void *context, unsigned char *output, size_t *written, size_t room, const unsigned char *input,
                       size_t length) {
  signature_t *signature = context;
  if (signature->digest == NULL) return sign(context, output, written, room, input, length);
  return (output == NULL || digest_sign_update(context, input, length)) && digest_sign_final(context, output, written, room);
}

static int get_params(void *context, OSSL_PARAM params[]) {
  const signature_t *signature = context;
  return signature->parameters != NULL && libcrypto.EVP_PKEY_CTX_get_params(signature->parameters, params) == 1;
}

static int set_params(void *context, const OSSL_PARAM params[]) {
  signature_t *signature = context;
  note_context(signature, params);
  return params == NULL ||
         (signature->parameters != NULL && libcrypto.EVP_PKEY_CTX_set_params(signature->parameters, params) == 1);
}

static const OSSL_PARAM *known_params(void *context, void *provider) {
  static const OSSL_PARAM known[] = {
    { "algorithm-id", OSSL_PARAM_OCTETS, NULL, 0, 0 }, { "digest", OSSL_PARAM_UTF8, NULL, 0, 0 },
    { "properties", OSSL_PARAM_UTF8, NULL, 0, 0 },     { "pad-mode", OSSL_PARAM_UTF8, NULL, 0, 0 },
    { "mgf1-digest", OSSL_PARAM_UTF8, NULL, 0, 0 },    { "mgf1-properties", OSSL_PARAM_UTF8, NULL, 0, 0 },
    { "saltlen", OSSL_PARAM_UTF8, NULL, 0, 0 },        { "digest-size", OSSL_PARAM_UNSIGNED, NULL, 0, 0 },
    { "context-string", OSSL_PARAM_OCTETS, NULL, 0, 0 }, PARAM_END,
  };
  (void)context, (void)provider;
  return known;
}

#define COMMON_FUNCTIONS                                                                                             \
  FUNCTION(SIGNATURE_NEWCTX, new_context), FUNCTION(SIGNATURE_FREECTX, free_context),                                \
  FUNCTION(SIGNATURE_DUPCTX, dup_context), FUNCTION(SIGNATURE_GET_CTX_PARAMS, get_params),                           \
  FUNCTION(SIGNATURE_GETTABLE_CTX_PARAMS, known_params), FUNCTION(SIGNATURE_SET_CTX_PARAMS, set_params),             \
  FUNCTION(SIGNATURE_SETTABLE_CTX_PARAMS, known_params), FUNCTION(SIGNATURE_DIGEST_SIGN_INIT, digest_sign_init),     \
  FUNCTION(SIGNATURE_DIGEST_SIGN, digest_sign), FUNCTION(SIGNATURE_DIGEST_VERIFY_INIT, digest_verify_init),          \
  FUNCTION(SIGNATURE_DIGEST_VERIFY, digest_verify)

static const OSSL_DISPATCH of_digests[] = {
  COMMON_FUNCTIONS,
  FUNCTION(SIGNATURE_SIGN_INIT, sign_init),
  FUNCTION(SIGNATURE_SIGN, sign),
  FUNCTION(SIGNATURE_VERIFY_INIT, verify_init),
  FUNCTION(SIGNATURE_VERIFY, verify),
  FUNCTION(SIGNATURE_DIGEST_SIGN_UPDATE, digest_sign_update),
  FUNCTION(SIGNATURE_DIGEST_SIGN_FINAL, digest_sign_final),
  FUNCTION(SIGNATURE_DIGEST_VERIFY_UPDATE, digest_verify_update),
  FUNCTION(SIGNATURE_DIGEST_VERIFY_FINAL, digest_verify_final),
  FUNCTIONS_END,
};

static const OSSL_DISPATCH of_messages[] = { COMMON_FUNCTIONS, FUNCTIONS_END };

const OSSL_ALGORITHM signature_algorithms[] = {
  { RSA_NAMES, PROPERTIES, of_digests, "CloudHSM RSA signature" },
  { "ECDSA", PROPERTIES, of_digests, "CloudHSM ECDSA signature" },
  { ED25519_NAMES, PROPERTIES, of_messages, "CloudHSM Ed25519 signature" },
  { ML_DSA_44_NAMES, PROPERTIES, of_messages, "CloudHSM ML-DSA-44 signature" },
  { ML_DSA_65_NAMES, PROPERTIES, of_messages, "CloudHSM ML-DSA-65 signature" },
  { ML_DSA_87_NAMES, PROPERTIES, of_messages, "CloudHSM ML-DSA-87 signature" },
  { NULL, NULL, NULL, NULL },
};
