/*
 * Key management (provider-keymgmt). The public key is an ordinary OpenSSL key, and all queries are delegated to it. The private key never
 * leaves the HSMs, so the key cannot be exported to another provider.
 */
#include <stdatomic.h>
#include <stdlib.h>

#include "provider.h"

pkey_t *key_new(const provider_t *provider) {
  pkey_t *key = calloc(1, sizeof *key);
  if (key == NULL) return NULL;
  key->provider = provider;
  atomic_store(&key->users, 1);
  return key;
}

void key_share(pkey_t *key) { atomic_fetch_add(&key->users, 1); }

void key_free(pkey_t *key) {
  if (key == NULL || atomic_fetch_sub(&key->users, 1) != 1) return;
  libcrypto.EVP_PKEY_free(key->public);
  free(key);
}

/* Takes ownership of the key that a decoder created. */
static void *load(const void *reference, size_t size) {
  pkey_t **made = (pkey_t **)reference;
  if (size != sizeof *made) return NULL;
  pkey_t *key = *made;
  *made = NULL;
  return key;
}

static void *dup(const void *key, int selection) {
  (void)selection;
  key_share((pkey_t *)key);
  return (void *)key;
}

static int has(const void *data, int selection) {
  const pkey_t *key = data;
  return key->public != NULL && ((selection & SELECT_PRIVATE_KEY) == 0 || key->is_in_hsm);
}

static int match(const void *one, const void *other, int selection) {
  const pkey_t *first = one, *second = other;
  if (first->public == NULL || second->public == NULL) return 0;
  bool only_parameters = (selection & (SELECT_PRIVATE_KEY | SELECT_PUBLIC_KEY)) == 0;
  return only_parameters ? libcrypto.EVP_PKEY_parameters_eq(first->public, second->public) == 1
                         : libcrypto.EVP_PKEY_eq(first->public, second->public) == 1;
}

static int get_params(void *data, OSSL_PARAM params[]) {
  const pkey_t *key = data;
  return key->public != NULL && libcrypto.EVP_PKEY_get_params(key->public, params);
}

static int export(void *data, int selection, OSSL_CALLBACK *callback, void *argument) {
  const pkey_t *key = data;
  if (key->public == NULL || (selection & SELECT_PRIVATE_KEY) != 0) return 0;
  return libcrypto.EVP_PKEY_export(key->public, selection, callback, argument);
}

/* OpenSSL imports a public key in order to compare it with an HSM key. */
static int import_as(const char *name, pkey_t *key, int selection, const OSSL_PARAM params[]) {
  if ((selection & SELECT_PRIVATE_KEY) != 0 || key->public != NULL) return 0;
  EVP_PKEY_CTX *context = libcrypto.EVP_PKEY_CTX_new_from_name(key->provider->software, name, NULL);
  bool made = context != NULL && libcrypto.EVP_PKEY_fromdata_init(context) == 1 &&
              libcrypto.EVP_PKEY_fromdata(context, &key->public, selection, (OSSL_PARAM *)params) == 1;
  libcrypto.EVP_PKEY_CTX_free(context);
  return made;
}

static const OSSL_PARAM *gettable(void *provider) {
  static const OSSL_PARAM known[] = {
    { "bits", OSSL_PARAM_INTEGER, NULL, 0, 0 },          { "security-bits", OSSL_PARAM_INTEGER, NULL, 0, 0 },
    { "max-size", OSSL_PARAM_INTEGER, NULL, 0, 0 },      { "default-digest", OSSL_PARAM_UTF8, NULL, 0, 0 },
    { "mandatory-digest", OSSL_PARAM_UTF8, NULL, 0, 0 }, { "group", OSSL_PARAM_UTF8, NULL, 0, 0 },
    { "pub", OSSL_PARAM_OCTETS, NULL, 0, 0 },            { "encoded-pub-key", OSSL_PARAM_OCTETS, NULL, 0, 0 },
    { "n", OSSL_PARAM_UNSIGNED, NULL, 0, 0 },            { "e", OSSL_PARAM_UNSIGNED, NULL, 0, 0 },
    PARAM_END,
  };
  (void)provider;
  return known;
}

/* The parameter types for export and import. */
static const OSSL_PARAM *types(int selection) { return selection == 0 ? NULL : gettable(NULL); }

static const char *name_for_rsa(int operation) { return operation == OP_ASYM_CIPHER ? UNSUPPORTED_NAME : "RSA"; }

static const char *name_for_ec(int operation) {
  return operation == OP_SIGNATURE ? "ECDSA" : operation == OP_KEYEXCH ? UNSUPPORTED_NAME : NULL;
}

#define KEY_FUNCTIONS(kind, name, ...)                                                                   \
  static int import_##kind(void *key, int selection, const OSSL_PARAM params[]) {                        \
    return import_as(name, key, selection, params);                                                      \
  }                                                                                                      \
  static const OSSL_DISPATCH kind##_functions[] = {                                                      \
    FUNCTION(KEYMGMT_NEW, key_new), FUNCTION(KEYMGMT_FREE, key_free), FUNCTION(KEYMGMT_LOAD, load),      \
    FUNCTION(KEYMGMT_DUP, dup), FUNCTION(KEYMGMT_HAS, has), FUNCTION(KEYMGMT_MATCH, match),              \
    FUNCTION(KEYMGMT_GET_PARAMS, get_params), FUNCTION(KEYMGMT_GETTABLE_PARAMS, gettable),               \
    FUNCTION(KEYMGMT_EXPORT, export), FUNCTION(KEYMGMT_EXPORT_TYPES, types),                             \
    FUNCTION(KEYMGMT_GEN_INIT, no_generation),                                                           \
    FUNCTION(KEYMGMT_IMPORT, import_##kind), FUNCTION(KEYMGMT_IMPORT_TYPES, types), __VA_ARGS__ FUNCTIONS_END \
  };

KEY_FUNCTIONS(rsa, "RSA", FUNCTION(KEYMGMT_QUERY_OPERATION_NAME, name_for_rsa), )
KEY_FUNCTIONS(ec, "EC", FUNCTION(KEYMGMT_QUERY_OPERATION_NAME, name_for_ec), )
KEY_FUNCTIONS(ed25519, "ED25519")
KEY_FUNCTIONS(ml_dsa_44, "ML-DSA-44")
KEY_FUNCTIONS(ml_dsa_65, "ML-DSA-65")
KEY_FUNCTIONS(ml_dsa_87, "ML-DSA-87")

const OSSL_ALGORITHM key_algorithms[] = {
  { RSA_NAMES, PROPERTIES, rsa_functions, "CloudHSM RSA key" },
  { EC_NAMES, PROPERTIES, ec_functions, "CloudHSM EC key" },
  { ED25519_NAMES, PROPERTIES, ed25519_functions, "CloudHSM Ed25519 key" },
  { ML_DSA_44_NAMES, PROPERTIES, ml_dsa_44_functions, "CloudHSM ML-DSA-44 key" },
  { ML_DSA_65_NAMES, PROPERTIES, ml_dsa_65_functions, "CloudHSM ML-DSA-65 key" },
  { ML_DSA_87_NAMES, PROPERTIES, ml_dsa_87_functions, "CloudHSM ML-DSA-87 key" },
  { NULL, NULL, NULL, NULL },
};
