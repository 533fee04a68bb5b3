/*
 * Reads the files that `cloudhsm-cli key generate-file` writes (provider-decoder), in the two steps in which OpenSSL reads all
 * keys: from PEM to DER, and from DER to a key.
 */
#include <stdatomic.h>
#include <string.h>

#include "provider.h"

#define PEM_LABEL "HSMLAB KEY REFERENCE"
#define STRUCTURE "hsmlab-reference"

/* Lengths of up to two bytes are supported, which is enough for any public key. */
enum { FILE_MAX = 8192, SEQUENCE = 0x30, OCTET_STRING = 0x04 };

/* If a decoder returns 1 without an object, OpenSSL tries the next decoder. */
enum { NOT_MINE = 1 };

static void *new_context(void *provider) { return provider; }
static void free_context(void *context) { (void)context; }

static int decode_pem(void *context, OSSL_CORE_BIO *input, int selection, OSSL_CALLBACK *found, void *argument) {
  const provider_t *provider = context;
  char *label = NULL, *header = NULL;
  unsigned char *der = NULL;
  long length = 0;
  int result = NOT_MINE;
  (void)selection;
  BIO *bio = libcrypto.BIO_new_from_core_bio(provider->software, input);
  if (bio == NULL) return 0;
  if (libcrypto.PEM_read_bio(bio, &label, &header, &der, &length) == 1 && strcmp(label, PEM_LABEL) == 0) {
    const OSSL_PARAM object[] = { { "data", OSSL_PARAM_OCTETS, der, (size_t)length, 0 },
                                  { "data-structure", OSSL_PARAM_UTF8, STRUCTURE, sizeof STRUCTURE - 1, 0 },
                                  { "type", OSSL_PARAM_INTEGER, &(int){ OBJECT_PKEY }, sizeof(int), 0 },
                                  PARAM_END };
    result = found(object, argument);
  }
  libcrypto.CRYPTO_free(label, "", 0);
  libcrypto.CRYPTO_free(header, "", 0);
  libcrypto.CRYPTO_free(der, "", 0);
  libcrypto.BIO_free(bio);
  return result;
}

/* Moves `at` to the content of a DER value with this tag. Returns the content's length, or -1. */
static long enter(const unsigned char **at, const unsigned char *end, int tag) {
  const unsigned char *next = *at;
  if (end - next < 2 || *next++ != tag) return -1;
  long length = *next++;
  int count = length < 0x80 ? 0 : (int)length - 0x80;
  if (count > 2 || end - next < count) return -1;
  if (count > 0) length = 0;
  while (count-- > 0) length = length << 8 | *next++;
  if (length > end - next) return -1;
  *at = next;
  return length;
}

/* SEQUENCE { reference OCTET STRING, key SubjectPublicKeyInfo } */
static pkey_t *parse(const provider_t *provider, const unsigned char *der, size_t size) {
  const unsigned char *at = der, *end = der + size;
  reference_t reference;
  if (enter(&at, end, SEQUENCE) != end - at) return NULL;
  long length = enter(&at, end, OCTET_STRING);
  if (length < 0 || !reference_read(at, (size_t)length, &reference)) return NULL;
  at += length;
  follow_data_folder();
  pkey_t *key = key_new(provider);
  if (key == NULL) return NULL;
  key->public = libcrypto.d2i_PUBKEY_ex(NULL, &at, end - at, provider->software, NULL);
  static atomic_uint loads;
  reference.load = ++loads;
  key->reference = reference;
  key->is_in_hsm = true;
  if (key->public != NULL) return key;
  key_free(key);
  return NULL;
}

/* Reads the complete output of the previous decoder. */
static size_t read_all(const provider_t *provider, OSSL_CORE_BIO *input, unsigned char *bytes, size_t room) {
  size_t length = 0, count = 0;
  BIO *bio = libcrypto.BIO_new_from_core_bio(provider->software, input);
  if (bio == NULL) return 0;
  while (length < room && libcrypto.BIO_read_ex(bio, bytes + length, room - length, &count) == 1) length += count;
  libcrypto.BIO_free(bio);
  return length;
}

static int decode_as(const char *name, const provider_t *provider, OSSL_CORE_BIO *input, OSSL_CALLBACK *found, void *argument) {
  ON_HEAP(unsigned char, der, FILE_MAX, 0);
  size_t length = read_all(provider, input, der, FILE_MAX);
  libcrypto.ERR_set_mark();
  pkey_t *key = parse(provider, der, length);
  wipe(der, length);
  /* Discard the parse errors. OpenSSL reports an unknown key type with its own message. */
  libcrypto.ERR_pop_to_mark();
  int result = NOT_MINE;
  if (key != NULL && libcrypto.EVP_PKEY_is_a(key->public, name)) {
    const OSSL_PARAM object[] = { { "type", OSSL_PARAM_INTEGER, &(int){ OBJECT_PKEY }, sizeof(int), 0 },
                                  { "data-type", OSSL_PARAM_UTF8, (void *)name, strlen(name), 0 },
                                  { "reference", OSSL_PARAM_OCTETS, &key, sizeof key, 0 },
                                  PARAM_END };
    result = found(object, argument);
  }
  key_free(key);
  return result;
}

#define DECODER(kind, name)                                                                                          \
  static int decode_##kind(void *provider, OSSL_CORE_BIO *input, int selection, OSSL_CALLBACK *found, void *argument) { \
    (void)selection;                                                                                                 \
    return decode_as(name, provider, input, found, argument);                                                        \
  }                                                                                                                  \
  static const OSSL_DISPATCH kind##_functions[] = { FUNCTION(DECODER_NEWCTX, new_context),                           \
                                                    FUNCTION(DECODER_FREECTX, free_context),                         \
                                                    FUNCTION(DECODER_DECODE, decode_##kind), FUNCTIONS_END };

DECODER(rsa, "RSA")
DECODER(ec, "EC")
DECODER(ed25519, "ED25519")
DECODER(ml_dsa_44, "ML-DSA-44")
DECODER(ml_dsa_65, "ML-DSA-65")
DECODER(ml_dsa_87, "ML-DSA-87")

static const OSSL_DISPATCH pem_functions[] = { FUNCTION(DECODER_NEWCTX, new_context), FUNCTION(DECODER_FREECTX, free_context),
                                               FUNCTION(DECODER_DECODE, decode_pem), FUNCTIONS_END };

#define FROM_PEM PROPERTIES ",input=pem"
#define FROM_DER PROPERTIES ",input=der,structure=" STRUCTURE

const OSSL_ALGORITHM decoder_algorithms[] = {
  { "DER", FROM_PEM, pem_functions, "File that refers to a CloudHSM key" },
  { RSA_NAMES, FROM_DER, rsa_functions, "Reference to a CloudHSM RSA key" },
  { EC_NAMES, FROM_DER, ec_functions, "Reference to a CloudHSM EC key" },
  { ED25519_NAMES, FROM_DER, ed25519_functions, "Reference to a CloudHSM Ed25519 key" },
  { ML_DSA_44_NAMES, FROM_DER, ml_dsa_44_functions, "Reference to a CloudHSM ML-DSA-44 key" },
  { ML_DSA_65_NAMES, FROM_DER, ml_dsa_65_functions, "Reference to a CloudHSM ML-DSA-65 key" },
  { ML_DSA_87_NAMES, FROM_DER, ml_dsa_87_functions, "Reference to a CloudHSM ML-DSA-87 key" },
  { NULL, NULL, NULL, NULL },
};
