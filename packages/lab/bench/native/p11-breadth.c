/*
 * The PKCS#11 load generator of the benchmark's section "breadth": many operations, from one thread.
 *
 *   p11-breadth MODULE PIN cloudhsm|standard
 *
 * The last argument selects CloudHSM's mechanisms, or their standard counterparts in SoftHSM2. Each input line is
 * "OPERATION SIZE MILLIS". The program repeats the operation for that time, and at least once. It answers with the mean
 * time, {"micros":N}, or with the return value of a failed call, {"error":N}. It creates each token key at its first use.
 */
#define _GNU_SOURCE
#include <stdlib.h>

#include "p11-session.h"

enum { INPUT_MAX = 1 << 20, RESULT_MAX = 4096, LISTED_MAX = 1024 };
enum { CKR_ARGUMENTS_BAD = 7, CKR_FUNCTION_NOT_SUPPORTED = 0x54 };

typedef enum { NO_KEY, P256, P521, ED25519, ML_DSA, RSA, AES, SECRET, KEY_KINDS } key_kind_t;
typedef ulong_t step_t(void);

/* `prepare` runs once, and leaves the signature, the wrapped key or the point that `call` needs in `prepared`. */
typedef struct {
  const char *name;
  key_kind_t key;
  ulong_t cloudhsm, standard;
  step_t *call, *prepare;
} operation_t;

static int is_standard;
static ulong_t session, size, private_keys[KEY_KINDS], public_keys[KEY_KINDS];
static const operation_t *operation;
static byte_t input[INPUT_MAX], output[INPUT_MAX + RESULT_MAX], prepared[RESULT_MAX];
static ulong_t output_length, prepared_length;
static byte_t yes = 1, no = 0, label[] = "breadth";
static ulong_t secret_class = CKO_SECRET_KEY, aes_type = CKK_AES, secret_bytes = 32;

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define TRY(call)                      \
  do {                                 \
    ulong_t code = (call);             \
    if (code != CKR_OK) return code;   \
  } while (0)
#define FLAG(type) { type, &yes, 1 }
#define TOKEN_KEY FLAG(CKA_TOKEN), { CKA_LABEL, label, sizeof label - 1 }

static ulong_t generate_secret(key_kind_t kind) {
  attribute_t attributes[] = { TOKEN_KEY, { CKA_VALUE_LEN, &secret_bytes, sizeof secret_bytes }, FLAG(CKA_SIGN),
                               FLAG(CKA_EXTRACTABLE), /* Only for AES: */ FLAG(CKA_ENCRYPT), FLAG(CKA_WRAP), FLAG(CKA_UNWRAP) };
  mechanism_t how = { kind == AES ? CKM_AES_KEY_GEN : CKM_GENERIC_SECRET_KEY_GEN, NULL, 0 };
  return p11->generate_key(session, &how, attributes, COUNT(attributes) - (kind == AES ? 0 : 3), &private_keys[kind]);
}

static ulong_t generate_pair(key_kind_t kind) {
  byte_t p256[] = { 6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7 }, p521[] = { 6, 5, 0x2b, 0x81, 4, 0, 0x23 };
  byte_t ed25519[] = { 6, 3, 0x2b, 0x65, 0x70 }, f4[] = { 1, 0, 1 };
  ulong_t bits = 2048, parameter_set = CKP_CLOUDHSM_ML_DSA_65;
  struct { ulong_t mechanism; attribute_t size; } kinds[] = {
    [P256] = { CKM_EC_KEY_PAIR_GEN, { CKA_EC_PARAMS, p256, sizeof p256 } },
    [P521] = { CKM_EC_KEY_PAIR_GEN, { CKA_EC_PARAMS, p521, sizeof p521 } },
    [ED25519] = { is_standard ? CKM_EC_EDWARDS_KEY_PAIR_GEN : CKM_EC_KEY_PAIR_GEN, { CKA_EC_PARAMS, ed25519, sizeof ed25519 } },
    [ML_DSA] = { CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN, { CKA_CLOUDHSM_PARAMETER_SET, &parameter_set, sizeof parameter_set } },
    [RSA] = { CKM_RSA_PKCS_KEY_PAIR_GEN, { CKA_MODULUS_BITS, &bits, sizeof bits } },
  };
  attribute_t for_public[] = { TOKEN_KEY, FLAG(CKA_VERIFY), kinds[kind].size, { CKA_PUBLIC_EXPONENT, f4, sizeof f4 } };
  attribute_t for_private[] = { TOKEN_KEY, FLAG(CKA_PRIVATE), FLAG(CKA_SENSITIVE), FLAG(CKA_SIGN), FLAG(CKA_DERIVE) };
  mechanism_t how = { kinds[kind].mechanism, NULL, 0 };
  return p11->generate_key_pair(session, &how, for_public, COUNT(for_public) - (kind != RSA), for_private,
                                COUNT(for_private) - (kind != P256), &public_keys[kind], &private_keys[kind]);
}

static ulong_t ensure_key(key_kind_t kind) {
  if (kind == NO_KEY || private_keys[kind] != 0) return CKR_OK;
  return kind >= AES ? generate_secret(kind) : generate_pair(kind);
}

static mechanism_t mechanism(void *parameter, ulong_t length) {
  return (mechanism_t){ is_standard ? operation->standard : operation->cloudhsm, parameter, length };
}

static ulong_t digest(void) {
  mechanism_t how = { CKM_SHA256, NULL, 0 };
  TRY(p11->digest_init(session, &how));
  output_length = RESULT_MAX;
  return p11->digest(session, input, size, output, &output_length);
}

/* SoftHSM2 has no CKM_ECDSA_SHA256, so it gets two calls: one for the digest, and one for CKM_ECDSA. */
static ulong_t find_signed_bytes(byte_t **bytes, ulong_t *length) {
  static byte_t hash[32];
  *bytes = input, *length = size;
  if (!is_standard || operation->cloudhsm != CKM_ECDSA_SHA256) return CKR_OK;
  TRY(digest());
  *bytes = memcpy(hash, output, sizeof hash), *length = sizeof hash;
  return CKR_OK;
}

static ulong_t sign(void) {
  mechanism_t how = mechanism(NULL, 0);
  byte_t *bytes;
  ulong_t length;
  TRY(find_signed_bytes(&bytes, &length));
  TRY(p11->sign_init(session, &how, private_keys[operation->key]));
  output_length = RESULT_MAX;
  return p11->sign(session, bytes, length, output, &output_length);
}

static ulong_t verify(void) {
  mechanism_t how = mechanism(NULL, 0);
  byte_t *bytes;
  ulong_t length;
  TRY(find_signed_bytes(&bytes, &length));
  TRY(p11->verify_init(session, &how, public_keys[operation->key]));
  return p11->verify(session, bytes, length, prepared, prepared_length);
}

static ulong_t encrypt_input(void) {
  byte_t iv[16] = { 0 };
  gcm_t gcm = { iv, 12, 96, NULL, 0, 128 };
  mechanism_t how = mechanism(NULL, 0);
  if (how.type == CKM_AES_GCM) how = mechanism(&gcm, sizeof gcm);
  if (how.type == CKM_AES_CBC_PAD) how = mechanism(iv, sizeof iv);
  TRY(p11->encrypt_init(session, &how, private_keys[AES]));
  output_length = size + sizeof iv;
  return p11->encrypt(session, input, size, output, &output_length);
}

static ulong_t wrap(void) {
  mechanism_t how = mechanism(NULL, 0);
  TRY(ensure_key(SECRET));
  output_length = RESULT_MAX;
  return p11->wrap_key(session, &how, private_keys[AES], private_keys[SECRET], output, &output_length);
}

/* The template of an unwrapped or derived key. Only a derivation takes the length. */
static attribute_t session_key[] = { { CKA_CLASS, &secret_class, sizeof secret_class }, { CKA_KEY_TYPE, &aes_type, sizeof aes_type },
                                     { CKA_TOKEN, &no, 1 }, { CKA_VALUE_LEN, &secret_bytes, sizeof secret_bytes } };

static ulong_t unwrap(void) {
  mechanism_t how = mechanism(NULL, 0);
  ulong_t key;
  TRY(p11->unwrap_key(session, &how, private_keys[AES], prepared, prepared_length, session_key, COUNT(session_key) - 1, &key));
  return p11->destroy_object(session, key);
}

static ulong_t read_attribute(ulong_t key, ulong_t type) {
  attribute_t attribute = { type, output, 256 };
  TRY(p11->get_attribute_value(session, key, &attribute, 1));
  output_length = attribute.length;
  return CKR_OK;
}

static ulong_t read_label(void) { return read_attribute(private_keys[operation->key], CKA_LABEL); }

static ulong_t read_point(void) { return read_attribute(public_keys[P256], CKA_EC_POINT); }

static ulong_t derive(void) {
  /* The point follows the two bytes of its DER header. */
  ecdh_t parameter = { CKD_NULL, 0, NULL, prepared_length - 2, prepared + 2 };
  mechanism_t how = mechanism(&parameter, sizeof parameter);
  ulong_t key;
  TRY(p11->derive_key(session, &how, private_keys[P256], session_key, COUNT(session_key), &key));
  return p11->destroy_object(session, key);
}

/* Finds the keys of `p11-bench fill`, which must be as many as the size, and reads the label of each. */
static ulong_t list(void) {
  byte_t filling[] = "filling";
  attribute_t wanted = { CKA_LABEL, filling, sizeof filling - 1 };
  ulong_t keys[LISTED_MAX], total = 0, count = 1, found = CKR_OK;
  TRY(p11->find_objects_init(session, &wanted, 1));
  for (; found == CKR_OK && count > 0 && total < LISTED_MAX; total += count)
    found = p11->find_objects(session, keys + total, LISTED_MAX - total, &count);
  TRY(p11->find_objects_final(session));
  TRY(found);
  for (ulong_t i = 0; i < total; i++) TRY(read_attribute(keys[i], CKA_LABEL));
  return total == size ? CKR_OK : CKR_GENERAL_ERROR;
}

static const operation_t OPERATIONS[] = {
  { "p256-sign-digest", P256, CKM_ECDSA, CKM_ECDSA, sign, NULL },
  { "p256-verify-digest", P256, CKM_ECDSA, CKM_ECDSA, verify, sign },
  { "p521-verify-digest", P521, CKM_ECDSA, CKM_ECDSA, verify, sign },
  { "p256-sign", P256, CKM_ECDSA_SHA256, CKM_ECDSA, sign, NULL },
  { "p256-verify", P256, CKM_ECDSA_SHA256, CKM_ECDSA, verify, sign },
  { "ed25519-sign", ED25519, CKM_CLOUDHSM_EDDSA, CKM_EDDSA, sign, NULL },
  { "ed25519-verify", ED25519, CKM_CLOUDHSM_EDDSA, CKM_EDDSA, verify, sign },
  { "ml-dsa-sign", ML_DSA, CKM_CLOUDHSM_ML_DSA, 0, sign, NULL },
  { "ml-dsa-verify", ML_DSA, CKM_CLOUDHSM_ML_DSA, 0, verify, sign },
  { "rsa-sign", RSA, CKM_SHA256_RSA_PKCS, CKM_SHA256_RSA_PKCS, sign, NULL },
  { "rsa-verify", RSA, CKM_SHA256_RSA_PKCS, CKM_SHA256_RSA_PKCS, verify, sign },
  { "aes-ecb", AES, CKM_AES_ECB, CKM_AES_ECB, encrypt_input, NULL },
  { "aes-cbc", AES, CKM_AES_CBC_PAD, CKM_AES_CBC_PAD, encrypt_input, NULL },
  { "aes-gcm", AES, CKM_AES_GCM, CKM_AES_GCM, encrypt_input, NULL },
  { "hmac", SECRET, CKM_SHA256_HMAC, CKM_SHA256_HMAC, sign, NULL },
  { "cmac", AES, CKM_AES_CMAC, CKM_AES_CMAC, sign, NULL },
  { "sha256", NO_KEY, CKM_SHA256, CKM_SHA256, digest, NULL },
  { "wrap", AES, CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD, CKM_AES_KEY_WRAP, wrap, NULL },
  { "unwrap", AES, CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD, CKM_AES_KEY_WRAP, unwrap, wrap },
  { "ecdh", P256, CKM_ECDH1_DERIVE, CKM_ECDH1_DERIVE, derive, read_point },
  { "attribute", P256, 0, 0, read_label, NULL },
  { "list", NO_KEY, 0, 0, list, NULL },
};

static ulong_t measure(const char *name, ulong_t millis, double *micros) {
  operation = OPERATIONS;
  while (strcmp(operation->name, name) != 0)
    if (++operation == OPERATIONS + COUNT(OPERATIONS)) return CKR_FUNCTION_NOT_SUPPORTED;
  if (size > INPUT_MAX) return CKR_ARGUMENTS_BAD;
  TRY(ensure_key(operation->key));
  if (operation->prepare != NULL) {
    TRY(operation->prepare());
    memcpy(prepared, output, prepared_length = output_length);
  }
  uint64_t from = clock_ns(CLOCK_MONOTONIC), elapsed, calls = 0;
  do {
    TRY(operation->call());
    calls++;
  } while ((elapsed = clock_ns(CLOCK_MONOTONIC) - from) < millis * 1000000u);
  *micros = (double)elapsed / 1e3 / (double)calls;
  return CKR_OK;
}

int main(int argc, char **argv) {
  if (argc != 4) return fprintf(stderr, "usage: p11-breadth MODULE PIN cloudhsm|standard\n"), 2;
  module_path = argv[1];
  pin = argv[2];
  is_standard = strcmp(argv[3], "standard") == 0;
  memset(input, 0x5a, sizeof input);
  load();
  session = open_session();
  char name[32];
  for (ulong_t millis; scanf("%31s %lu %lu", name, &size, &millis) == 3; fflush(stdout)) {
    double micros = 0;
    ulong_t code = measure(name, millis, &micros);
    if (code == CKR_OK) printf("{\"micros\":%.3f}\n", micros);
    else printf("{\"error\":%lu}\n", code);
  }
  p11->finalize(NULL);
  return 0;
}
