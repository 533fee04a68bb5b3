/*
 * Makes the calls in `cases.h`, which contract/pointers.ts generates. Prints one line per call: its return value, whether the operation is
 * still active, and the number of objects it created.
 *
 *   pointers MODULE PIN
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "program.h"
#include "small-stack.h"

enum { ROOM = 1024, LABEL = 0x3, SHA256 = 0x250, HMAC = 0x251 };

static CK_FUNCTION_LIST *p11;
static CK_UTF8CHAR *pin;
static CK_SESSION_HANDLE session;
static CK_OBJECT_HANDLE aes, ec[2], rsa[2], edwards[2], made, other;
/* Storage for the outputs of all functions. */
static CK_ULONG out[ROOM], room, pin_length, wrapped_length, point_length;
#define BYTES ((CK_BYTE *)out)
static CK_BYTE yes = 1, data[32] = "thirty-two bytes that are no key", signature[64], wrapped[64], point[80];
static CK_ULONG secret_class = 4, aes_type = 0x1f, length32 = 32, bits = 2048;

#define FLAG(type) { type, &yes, 1 }
#define PLAIN(type) (&(CK_MECHANISM){ type, NULL, 0 })
#define WITH(type, structure, ...) (&(CK_MECHANISM){ type, &(structure){ __VA_ARGS__ }, sizeof(structure) })
static CK_BYTE p256[] = { 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07 };
static CK_ATTRIBUTE secret[] = { { 0, &secret_class, ULONG_SIZE }, { 0x100, &aes_type, ULONG_SIZE }, { 0x161, &length32, ULONG_SIZE } };
static CK_ATTRIBUTE imported[] = { { 0, &secret_class, ULONG_SIZE }, { 0x100, &aes_type, ULONG_SIZE }, { 0x11, data, 32 } };
static CK_ATTRIBUTE label[] = { { LABEL, data, 5 } }, curve[] = { { 0x180, p256, sizeof p256 }, FLAG(0x10a) };
static CK_MECHANISM cbc = { 0x1082, data, 16 }, ecdsa = { 0x1044, NULL, 0 }, key_wrap = { 0x80002109, NULL, 0 };
static CK_RSA_PKCS_OAEP_PARAMS oaep = { SHA256, 2, 1, NULL, 0 };
static CK_CLOUDHSM_SP800_108_COUNTER_FORMAT short_counter = { 32 };
static CK_CLOUDHSM_SP800_108_DKM_LENGTH_FORMAT short_length = { 1, 32 };
static CK_SP800_108_COUNTER_FORMAT counter = { 0, 32 };
static CK_PRF_DATA_PARAM short_fields[] = { { 1, &short_counter, sizeof short_counter } };
static CK_PRF_DATA_PARAM fields[] = { { 1, &counter, sizeof counter } };

/* Substitutes for any template or mechanism, each containing a null pointer. */
#define THRICE(...) { __VA_ARGS__, __VA_ARGS__, __VA_ARGS__ }
static CK_ATTRIBUTE no_value[] = THRICE({ LABEL, NULL, 5 });
static CK_ATTRIBUTE no_inner_template[] = THRICE({ CKA_WRAP_TEMPLATE, NULL, sizeof *no_value });
static CK_ATTRIBUTE no_inner_value[] = THRICE({ CKA_WRAP_TEMPLATE, no_value, sizeof *no_value });
static CK_MECHANISM no_parameter = { 0x1082, NULL, 16 };

static void must(CK_RV code, int line) {
  if (code == CKR_OK) return;
  fprintf(stderr, "pointers: 0x%lx in line %d\n", code, line);
  exit(1);
}
#define MUST(call) must(call, __LINE__)

typedef enum { NONE, ENCRYPT, DECRYPT, DIGEST, SIGN, VERIFY, FIND } kind_t;

/* Begins an operation, or ends it as PKCS#11 v3.0 allows. */
static CK_RV turn(kind_t kind, int on) {
  switch (kind) {
    case ENCRYPT: return p11->C_EncryptInit(session, on ? &cbc : NULL, aes);
    case DECRYPT: return p11->C_DecryptInit(session, on ? &cbc : NULL, aes);
    case DIGEST: return p11->C_DigestInit(session, on ? PLAIN(SHA256) : NULL);
    case SIGN: return p11->C_SignInit(session, on ? &ecdsa : NULL, ec[1]);
    case VERIFY: return p11->C_VerifyInit(session, on ? &ecdsa : NULL, ec[0]);
    case FIND: return on ? p11->C_FindObjectsInit(session, NULL, 0) : p11->C_FindObjectsFinal(session);
    default: return CKR_OK;
  }
}

static CK_ULONG count_objects(void) {
  CK_SESSION_HANDLE own;
  CK_ULONG count;
  MUST(p11->C_OpenSession(1, 6, NULL, NULL, &own));
  MUST(p11->C_FindObjectsInit(own, NULL, 0));
  MUST(p11->C_FindObjects(own, out, ROOM, &count));
  MUST(p11->C_CloseSession(own));
  return count;
}

static void report(kind_t kind, CK_RV code) {
  static CK_ULONG before;
  CK_RV again = turn(kind, 1);
  if (again != CKR_OPERATION_ACTIVE) MUST(again);
  MUST(turn(kind, 0));
  CK_ULONG objects = count_objects();
  printf("%lu %s %lu\n", code, again == CKR_OK ? "idle" : "active", before == 0 ? 0 : objects - before);
  before = objects;
  room = ROOM;
}

static void make_pair(CK_MECHANISM_TYPE type, CK_ATTRIBUTE *template, CK_ULONG count, CK_ULONG use, CK_OBJECT_HANDLE pair[2]) {
  CK_ATTRIBUTE of_private[] = { FLAG(0x108), FLAG(use) };
  MUST(p11->C_GenerateKeyPair(session, PLAIN(type), template, count, of_private, use == 0 ? 1 : 2, &pair[0], &pair[1]));
}

static void set_up(void) {
  CK_ATTRIBUTE of_aes[] = { secret[2], FLAG(0x104), FLAG(0x105), FLAG(0x106), FLAG(0x107), FLAG(0x10c) };
  CK_ATTRIBUTE of_rsa[] = { { 0x121, &bits, ULONG_SIZE }, { 0x122, "\1\0\1", 3 }, FLAG(0x104), FLAG(0x106) };
  CK_ATTRIBUTE of_edwards = { 0x180, "\x06\x03\x2b\x65\x70", 5 }, asked = { 0x181, point, sizeof point };
  MUST(p11->C_Initialize(NULL));
  MUST(p11->C_OpenSession(1, 6, NULL, NULL, &session));
  MUST(p11->C_Login(session, 1, pin, pin_length));
  MUST(p11->C_GenerateKey(session, PLAIN(0x1080), of_aes, 6, &aes));
  make_pair(0x1040, curve, 2, 0x10c, ec);
  make_pair(0x0, of_rsa, 4, 0, rsa);
  make_pair(0x1040, &of_edwards, 1, 0, edwards);
  MUST(p11->C_GetAttributeValue(session, ec[0], &asked, 1));
  point_length = asked.ulValueLen;
  wrapped_length = sizeof wrapped;
  MUST(p11->C_WrapKey(session, &key_wrap, aes, aes, wrapped, &wrapped_length));
  room = sizeof signature;
  MUST(turn(SIGN, 1));
  MUST(p11->C_Sign(session, data, 16, signature, &room));
  room = ROOM;
}

static int run_program(int count, char **arguments) {
  if (count != 3) return 2;
  p11 = load_module(arguments[1]);
  pin = (CK_UTF8CHAR *)arguments[2];
  pin_length = strlen(arguments[2]);
  set_up();
#include "cases.h"
  MUST(p11->C_Finalize(NULL));
  return 0;
}

ON_SMALL_STACK(run_program)
