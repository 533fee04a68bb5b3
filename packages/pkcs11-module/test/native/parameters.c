/*
 * Round-trips every mechanism that is specific to CloudHSM or has pointers in its parameter: data is encrypted and decrypted, wrapped and
 * unwrapped, derived twice, or signed and verified. Prints one line per mechanism: its name, then `ok` or the failure.
 *
 *   parameters MODULE PIN
 */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "program.h"
#include "small-stack.h"

static CK_FUNCTION_LIST *p11;
static CK_SESSION_HANDLE session;
static char failure[128];

static bool went_well(CK_RV code, const char *call, int line) {
  bool is_first = code != CKR_OK && failure[0] == '\0';
  if (is_first) snprintf(failure, sizeof failure, "0x%lx in line %d: %.60s", code, line, call);
  return code == CKR_OK;
}
#define MUST(call) do { if (!went_well(call, #call, __LINE__)) return false; } while (0)

enum { AES = 0x1f, EC = 0x3, SECRET = 4, SHA256 = 0x250, MGF1_SHA256 = 2, X963_SHA256 = 0x80485303 };
static CK_BYTE yes = 1, block[16] = "sixteen letters.", header[4] = "head";
static CK_ULONG aes = AES, secret = SECRET, length = 32;

#define FLAG(type) { type, &yes, 1 }
enum { ENCRYPT = 0x104, DECRYPT, WRAP, UNWRAP, SIGN, VERIFY = 0x10a, DERIVE = 0x10c };

/* The length of an unwrapped key is implicit. A derived key needs it in the template. */
static CK_ATTRIBUTE made_key[] = { { 0, &secret, ULONG_SIZE }, { 0x100, &aes, ULONG_SIZE }, FLAG(ENCRYPT), { 0x161, &length, ULONG_SIZE } };
enum { UNWRAPPED = 3, DERIVED = 4 };

static bool make_aes(CK_OBJECT_HANDLE *key) {
  CK_MECHANISM how = { 0x1080, NULL, 0 };
  CK_ATTRIBUTE template[] = { { 0x161, &length, ULONG_SIZE }, FLAG(ENCRYPT), FLAG(DECRYPT),
                              FLAG(WRAP),            FLAG(UNWRAP),  FLAG(DERIVE) };
  MUST(p11->C_GenerateKey(session, &how, template, 6, key));
  return true;
}

static bool make_pair(CK_ULONG mechanism, CK_ATTRIBUTE *kind, CK_ULONG use, CK_ULONG other_use,
                      CK_OBJECT_HANDLE pair[2]) {
  CK_MECHANISM how = { mechanism, NULL, 0 };
  CK_BYTE f4[] = { 1, 0, 1 };
  CK_ATTRIBUTE for_public[] = { *kind, FLAG(use), { 0x122, f4, 3 } }, for_private[] = { FLAG(other_use) };
  MUST(p11->C_GenerateKeyPair(session, &how, for_public, mechanism == 0 ? 3 : 2, for_private, 1, &pair[0], &pair[1]));
  return true;
}

/* Two keys are equal if they encrypt a block to the same ciphertext. */
static bool are_same(CK_OBJECT_HANDLE one, CK_OBJECT_HANDLE other) {
  CK_MECHANISM how = { 0x1081, NULL, 0 };
  CK_BYTE outputs[2][16];
  CK_ULONG room = 16;
  MUST(p11->C_EncryptInit(session, &how, one));
  MUST(p11->C_Encrypt(session, block, 16, outputs[0], &room));
  MUST(p11->C_EncryptInit(session, &how, other));
  MUST(p11->C_Encrypt(session, block, 16, outputs[1], &room));
  MUST(memcmp(outputs[0], outputs[1], 16) == 0 ? CKR_OK : 1);
  return true;
}

static bool seals(CK_MECHANISM *how, CK_OBJECT_HANDLE key, CK_OBJECT_HANDLE opener, CK_ULONG overhead) {
  CK_BYTE sealed[512], opened[512];
  CK_ULONG room = sizeof sealed, back = sizeof opened;
  MUST(p11->C_EncryptInit(session, how, key));
  MUST(p11->C_Encrypt(session, block, sizeof block, sealed, &room));
  MUST(overhead == 0 || room == sizeof block + overhead ? CKR_OK : 2);
  MUST(p11->C_DecryptInit(session, how, opener));
  MUST(p11->C_Decrypt(session, sealed, room, opened, &back));
  MUST(back == sizeof block && memcmp(opened, block, back) == 0 ? CKR_OK : 3);
  return true;
}

static bool wraps(CK_MECHANISM *how, CK_OBJECT_HANDLE wrapping, CK_OBJECT_HANDLE unwrapping) {
  CK_BYTE wrapped[1024];
  CK_ULONG room = sizeof wrapped;
  CK_OBJECT_HANDLE key, again;
  if (!make_aes(&key)) return false;
  MUST(p11->C_WrapKey(session, how, wrapping, key, wrapped, &room));
  MUST(p11->C_UnwrapKey(session, how, unwrapping, wrapped, room, made_key, UNWRAPPED, &again));
  return are_same(key, again);
}

/* The all-zero IV is replaced with an HSM-generated IV, which differs each time. */
static bool gcm(void) {
  CK_BYTE iv[12] = { 0 }, before[12] = { 0 };
  CK_GCM_PARAMS parameter = { iv, 12, 0, header, 4, 128 };
  CK_MECHANISM how = { CKM_AES_GCM, &parameter, sizeof parameter };
  CK_OBJECT_HANDLE key;
  if (!make_aes(&key)) return false;
  for (int i = 0; i < 3; i++) {
    if (!seals(&how, key, key, 16)) return false;
    MUST(memcmp(iv, before, 12) != 0 ? CKR_OK : 4);
    memcpy(before, iv, 12);
    memset(iv, 0, 12);
  }
  return wraps(&how, key, key);
}

/* The IV precedes the ciphertext. The structure follows the text of the specification. */
static bool cloudhsm_gcm(void) {
  CK_GCM_PARAMS_OF_TEXT parameter = { NULL, 0, header, 4, 128 };
  CK_MECHANISM how = { CKM_CLOUDHSM_AES_GCM, &parameter, sizeof parameter };
  CK_OBJECT_HANDLE key;
  return make_aes(&key) && seals(&how, key, key, 28) && wraps(&how, key, key);
}

static bool counter(void) {
  CK_AES_CTR_PARAMS parameter = { 64, { 1, 2, 3 } };
  CK_MECHANISM how = { CKM_AES_CTR, &parameter, sizeof parameter };
  CK_OBJECT_HANDLE key;
  return make_aes(&key) && seals(&how, key, key, 0);
}

static bool aes_wraps(void) {
  CK_MECHANISM mechanisms[] = { { 0x80002109, NULL, 0 }, { 0x8000210a, NULL, 0 }, { 0x8000216f, NULL, 0 } };
  CK_OBJECT_HANDLE key;
  if (!make_aes(&key)) return false;
  for (int i = 0; i < 3; i++) if (!wraps(&mechanisms[i], key, key)) return false;
  return true;
}

static bool rsa(void) {
  CK_ULONG bits = 2048;
  CK_ATTRIBUTE size = { 0x121, &bits, ULONG_SIZE };
  CK_RSA_PKCS_OAEP_PARAMS oaep = { SHA256, MGF1_SHA256, 1, NULL, 0 };
  CK_RSA_AES_KEY_WRAP_PARAMS both = { 256, &oaep };
  CK_MECHANISM with_oaep = { CKM_RSA_PKCS_OAEP, &oaep, sizeof oaep };
  CK_MECHANISM with_both = { CKM_RSA_AES_KEY_WRAP, &both, sizeof both };
  CK_OBJECT_HANDLE sealing[2], wrapping[2];
  if (!make_pair(0, &size, ENCRYPT, DECRYPT, sealing) || !make_pair(0, &size, WRAP, UNWRAP, wrapping)) return false;
  return seals(&with_oaep, sealing[0], sealing[1], 0) && wraps(&with_oaep, wrapping[0], wrapping[1]) &&
         wraps(&with_both, wrapping[0], wrapping[1]);
}

static bool derive(CK_MECHANISM *how, CK_OBJECT_HANDLE base, CK_OBJECT_HANDLE *key) {
  MUST(p11->C_DeriveKey(session, how, base, made_key, DERIVED, key));
  return true;
}

/* Each side derives from its own key and the other's point. */
static bool ecdh(void) {
  CK_BYTE p256[] = { 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07 }, point[128];
  CK_ATTRIBUTE curve = { 0x180, p256, sizeof p256 };
  CK_OBJECT_HANDLE pairs[2][2], keys[2];
  for (int i = 0; i < 2; i++) if (!make_pair(0x1040, &curve, VERIFY, DERIVE, pairs[i])) return false;
  for (int i = 0; i < 2; i++) {
    CK_ATTRIBUTE wanted = { 0x181, point, sizeof point };
    MUST(p11->C_GetAttributeValue(session, pairs[1 - i][0], &wanted, 1));
    CK_ECDH1_DERIVE_PARAMS parameter = { X963_SHA256, sizeof header, header, wanted.ulValueLen, point };
    CK_MECHANISM how = { CKM_ECDH1_DERIVE, &parameter, sizeof parameter };
    if (!derive(&how, pairs[i][1], &keys[i])) return false;
  }
  return are_same(keys[0], keys[1]);
}

/* The vendor structures must give the same result as the standard ones, with the types of both the newer and the older vendor header. */
static bool counter_kdf(void) {
  CK_CLOUDHSM_SP800_108_COUNTER_FORMAT counter = { 32 };
  CK_CLOUDHSM_SP800_108_DKM_LENGTH_FORMAT bits = { 1, 32 };
  CK_SP800_108_COUNTER_FORMAT full_counter = { 0, 32 };
  CK_SP800_108_DKM_LENGTH_FORMAT full_bits = { 1, 0, 32 };
  CK_PRF_DATA_PARAM vendor[] = { { 1, &counter, sizeof counter }, { 2, &bits, sizeof bits }, { 3, header, 4 }, { 3, block, 5 } };
  CK_PRF_DATA_PARAM older[] = { { 4, &counter, sizeof counter }, { 7, &bits, sizeof bits }, { 5, header, 4 }, { 6, block, 5 } };
  CK_PRF_DATA_PARAM standard[] = { { 1, &full_counter, sizeof full_counter }, { 3, &full_bits, sizeof full_bits },
                                   { 4, header, 4 }, { 4, block, 5 } };
  CK_CLOUDHSM_SP800_108_KDF_PARAMS of_vendor = { 0x251, 4, vendor }, of_older = { 0x251, 4, older };
  CK_SP800_108_KDF_PARAMS of_standard = { 0x251, 4, standard, 0, NULL };
  CK_MECHANISM mechanisms[] = { { CKM_CLOUDHSM_SP800_108_COUNTER_KDF, &of_vendor, sizeof of_vendor },
                                { CKM_CLOUDHSM_SP800_108_COUNTER_KDF, &of_older, sizeof of_older },
                                { CKM_SP800_108_COUNTER_KDF, &of_standard, sizeof of_standard } };
  CK_OBJECT_HANDLE base, keys[3];
  if (!make_aes(&base)) return false;
  for (int i = 0; i < 3; i++) if (!derive(&mechanisms[i], base, &keys[i])) return false;
  return are_same(keys[0], keys[1]) && are_same(keys[0], keys[2]);
}

static bool signs(CK_MECHANISM *how, CK_OBJECT_HANDLE pair[2]) {
  CK_BYTE signature[512];
  CK_ULONG room = sizeof signature;
  MUST(p11->C_SignInit(session, how, pair[1]));
  MUST(p11->C_Sign(session, block, sizeof block, signature, &room));
  MUST(p11->C_VerifyInit(session, how, pair[0]));
  MUST(p11->C_Verify(session, block, sizeof block, signature, room));
  return true;
}

static bool eddsa(void) {
  CK_BYTE ed25519[] = { 0x06, 0x03, 0x2b, 0x65, 0x70 };
  CK_ATTRIBUTE curve = { 0x180, ed25519, sizeof ed25519 };
  CK_EDDSA_PARAMS prehash = { 1, 0, NULL };
  CK_MECHANISM pure = { CKM_CLOUDHSM_EDDSA, NULL, 0 }, hashed = { CKM_CLOUDHSM_EDDSA, &prehash, sizeof prehash };
  CK_OBJECT_HANDLE pair[2];
  return make_pair(0x1040, &curve, VERIFY, SIGN, pair) && signs(&pure, pair) && signs(&hashed, pair);
}

static bool pss(void) {
  CK_ULONG bits = 2048;
  CK_ATTRIBUTE size = { 0x121, &bits, ULONG_SIZE };
  CK_RSA_PKCS_PSS_PARAMS parameter = { SHA256, MGF1_SHA256, 32 };
  CK_MECHANISM how = { CKM_SHA256_RSA_PKCS_PSS, &parameter, sizeof parameter };
  CK_OBJECT_HANDLE pair[2];
  return make_pair(0, &size, VERIFY, SIGN, pair) && signs(&how, pair);
}

static const struct { const char *name; bool (*check)(void); } CHECKS[] = {
  { "CKM_AES_GCM", gcm }, { "CKM_CLOUDHSM_AES_GCM", cloudhsm_gcm }, { "CKM_AES_CTR", counter },
  { "CKM_CLOUDHSM_AES_KEY_WRAP", aes_wraps }, { "CKM_RSA_AES_KEY_WRAP", rsa }, { "CKM_ECDH1_DERIVE", ecdh },
  { "CKM_SP800_108_COUNTER_KDF", counter_kdf }, { "CKM_CLOUDHSM_EDDSA", eddsa }, { "CKM_SHA256_RSA_PKCS_PSS", pss },
};

static int run_program(int count, char **arguments) {
  if (count != 3) return 2;
  p11 = load_module(arguments[1]);
  if (p11->C_Initialize(NULL) != CKR_OK || p11->C_OpenSession(1, 6, NULL, NULL, &session) != CKR_OK) return 3;
  if (p11->C_Login(session, 1, (CK_UTF8CHAR *)arguments[2], strlen(arguments[2])) != CKR_OK) return 4;
  for (size_t i = 0; i < sizeof CHECKS / sizeof *CHECKS; i++) {
    failure[0] = '\0';
    printf("%s: %s\n", CHECKS[i].name, CHECKS[i].check() ? "ok" : failure);
  }
  return p11->C_Finalize(NULL) == CKR_OK ? 0 : 5;
}

ON_SMALL_STACK(run_program)
