/*
 * Checks the results of length queries and invalid calls, and the state afterwards, against PKCS#11 v2.40 §5. Prints one line per check:
 * its name, then `ok` or the failure.
 *
 *   letter MODULE PIN
 */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "program.h"
#include "small-stack.h"

enum { ARGUMENTS_BAD = 0x7, VALUE_INVALID = 0x13, PARAM_INVALID = 0x71, ACTIVE = 0x90, NOT_INITIALIZED = 0x91 };
enum { BLOCK = 16, ROOM = 512 };

static CK_FUNCTION_LIST *p11;
static CK_SESSION_HANDLE session;
static CK_OBJECT_HANDLE aes, public_key, private_key;
static CK_BYTE yes = 1, data[2 * BLOCK], output[ROOM], iv[BLOCK], length32[8] = { 32 };
static CK_BYTE p256[] = { 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07 };
static CK_MECHANISM aes_gen = { 0x1080, NULL, 0 }, ec_gen = { 0x1040, NULL, 0 }, sha256 = { 0x250, NULL, 0 };
static CK_MECHANISM ecdsa = { 0x1044, NULL, 0 }, cbc = { 0x1082, iv, BLOCK }, ecb = { 0x1081, NULL, 0 };
static CK_MECHANISM key_wrap = { 0x80002109, NULL, 0 };
static CK_ATTRIBUTE template[] = { { 0x161, length32, ULONG_SIZE }, { 0x104, &yes, 1 }, { 0x105, &yes, 1 }, { 0x106, &yes, 1 } };

static CK_RV first_wrong;
static int wrong_line;

/* Records the first unexpected return value. */
static void check(CK_RV code, CK_RV expected, int line) {
  if (code == expected || wrong_line != 0) return;
  first_wrong = code;
  wrong_line = line;
}
#define IS(expected, call) check(call, expected, __LINE__)
#define OK(call) IS(CKR_OK, call)

static void report(const char *name) {
  if (wrong_line == 0) printf("%s ok\n", name);
  else printf("%s 0x%lx in line %d\n", name, first_wrong, wrong_line);
  fflush(stdout);
  wrong_line = 0;
}

typedef CK_RV (*whole_t)(CK_SESSION_HANDLE, CK_BYTE *, CK_ULONG, CK_BYTE *, CK_ULONG *);
typedef CK_RV (*final_t)(CK_SESSION_HANDLE, CK_BYTE *, CK_ULONG *);
typedef CK_RV (*part_t)(CK_SESSION_HANDLE, CK_BYTE *, CK_ULONG);
typedef CK_RV (*begin_t)(CK_SESSION_HANDLE, CK_MECHANISM *, CK_OBJECT_HANDLE);

static CK_RV begin_digest(CK_SESSION_HANDLE in, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
  return key == 0 ? p11->C_DigestInit(in, mechanism) : (CK_RV)ARGUMENTS_BAD;
}

typedef struct {
  const char *name;
  begin_t begin;
  CK_MECHANISM *mechanism;
  CK_OBJECT_HANDLE key;
  /* Functions that return output, and functions that only consume input. */
  whole_t whole, update;
  final_t finish;
  part_t part;
} kind_t;

static void asks_for_lengths(const kind_t *kind) {
  for (int again = 0; again < 3; again++) {
    CK_ULONG room = 0;
    OK(kind->begin(session, kind->mechanism, kind->key));
    for (int i = 0; i < 2; i++) OK(kind->whole(session, data, BLOCK, NULL, &room));
    OK(kind->whole(session, data, BLOCK, output, &room));
    OK(kind->begin(session, kind->mechanism, kind->key));
    if (kind->update != NULL) {
      OK(kind->update(session, data, BLOCK, NULL, &room));
      OK(kind->update(session, data, BLOCK, output, &room));
    } else {
      OK(kind->part(session, data, BLOCK));
    }
    for (int i = 0; i < 2; i++) OK(kind->finish(session, NULL, &room));
    OK(kind->finish(session, output, &room));
    IS(NOT_INITIALIZED, kind->finish(session, output, &room));
  }
  report(kind->name);
}

/* The call `refused` must fail and end the operation, so that a new operation can start. */
#define ENDS(refused)                                                                                                  \
  do {                                                                                                                 \
    OK(kind->begin(session, kind->mechanism, kind->key));                                                              \
    IS(ARGUMENTS_BAD, refused);                                                                                        \
    room = ROOM;                                                                                                       \
    IS(NOT_INITIALIZED, kind->whole(session, data, BLOCK, output, &room));                                             \
  } while (0)

static void ends_when_refused(const kind_t *kind) {
  for (int again = 0; again < 3; again++) {
    CK_ULONG room = ROOM;
    ENDS(kind->whole(session, data, BLOCK, output, NULL));
    ENDS(kind->whole(session, NULL, BLOCK, output, &room));
    ENDS(kind->finish(session, output, NULL));
    if (kind->update != NULL) ENDS(kind->update(session, data, BLOCK, output, NULL));
    if (kind->update != NULL) ENDS(kind->update(session, NULL, BLOCK, output, &room));
    if (kind->part != NULL) ENDS(kind->part(session, NULL, BLOCK));
    /* The same check after the operation has processed a part. */
    if (kind->part != NULL) ENDS((OK(kind->part(session, data, BLOCK)), kind->finish(session, output, NULL)));
  }
  IS(ARGUMENTS_BAD, kind->begin(session, NULL, kind->key));
  report(kind->name);
}

static void verification(void) {
  CK_ULONG room = ROOM;
  CK_BYTE signature[64];
  OK(p11->C_SignInit(session, &ecdsa, private_key));
  OK(p11->C_Sign(session, data, BLOCK, signature, &room));
  for (int again = 0; again < 3; again++) {
    OK(p11->C_VerifyInit(session, &ecdsa, public_key));
    IS(ARGUMENTS_BAD, p11->C_Verify(session, data, BLOCK, NULL, room));
    OK(p11->C_VerifyInit(session, &ecdsa, public_key));
    IS(ARGUMENTS_BAD, p11->C_VerifyUpdate(session, NULL, BLOCK));
    OK(p11->C_VerifyInit(session, &ecdsa, public_key));
    IS(ARGUMENTS_BAD, p11->C_VerifyFinal(session, NULL, room));
    IS(NOT_INITIALIZED, p11->C_Verify(session, data, BLOCK, signature, room));
    OK(p11->C_VerifyInit(session, &ecdsa, public_key));
    OK(p11->C_Verify(session, data, BLOCK, signature, room));
  }
  IS(ARGUMENTS_BAD, p11->C_VerifyInit(session, NULL, public_key));
  report("verify");
}

static CK_ULONG objects(void) {
  CK_OBJECT_HANDLE found[ROOM];
  CK_ULONG count = 0;
  OK(p11->C_FindObjectsInit(session, NULL, 0));
  OK(p11->C_FindObjects(session, found, ROOM, &count));
  OK(p11->C_FindObjectsFinal(session));
  return count;
}

static void templates(void) {
  CK_ATTRIBUTE no_value = { 0x3, NULL, 5 }, endless = { 0x3, data, (CK_ULONG)-1 };
  CK_ATTRIBUTE curve = { 0x180, p256, sizeof p256 }, inner = { 0x40000211, NULL, sizeof inner };
  CK_ULONG before = objects(), endless_count = (CK_ULONG)-1, room = ROOM;
  CK_OBJECT_HANDLE made, other;
  IS(ARGUMENTS_BAD, p11->C_FindObjectsInit(session, NULL, 1));
  IS(ARGUMENTS_BAD, p11->C_FindObjectsInit(session, template, endless_count));
  IS(VALUE_INVALID, p11->C_FindObjectsInit(session, &no_value, 1));
  IS(NOT_INITIALIZED, p11->C_FindObjectsFinal(session));
  IS(ARGUMENTS_BAD, p11->C_CreateObject(session, NULL, 3, &made));
  IS(ARGUMENTS_BAD, p11->C_GenerateKey(session, &aes_gen, NULL, 3, &made));
  IS(ARGUMENTS_BAD, p11->C_GenerateKey(session, &aes_gen, template, 3, NULL));
  IS(ARGUMENTS_BAD, p11->C_GenerateKey(session, NULL, template, 3, &made));
  IS(VALUE_INVALID, p11->C_GenerateKey(session, &aes_gen, (CK_ATTRIBUTE[]){ *template, no_value }, 2, &made));
  IS(VALUE_INVALID, p11->C_GenerateKey(session, &aes_gen, (CK_ATTRIBUTE[]){ *template, endless }, 2, &made));
  IS(VALUE_INVALID, p11->C_GenerateKey(session, &aes_gen, (CK_ATTRIBUTE[]){ *template, inner }, 2, &made));
  IS(ARGUMENTS_BAD, p11->C_GenerateKeyPair(session, &ec_gen, &curve, 1, NULL, 1, &made, &other));
  IS(ARGUMENTS_BAD, p11->C_GenerateKeyPair(session, &ec_gen, NULL, 1, NULL, 0, &made, &other));
  IS(ARGUMENTS_BAD, p11->C_GenerateKeyPair(session, &ec_gen, &curve, 1, NULL, 0, &made, NULL));
  IS(ARGUMENTS_BAD, p11->C_GenerateKeyPair(session, NULL, &curve, 1, NULL, 0, &made, &other));
  IS(ARGUMENTS_BAD, p11->C_GetAttributeValue(session, aes, NULL, 1));
  IS(ARGUMENTS_BAD, p11->C_WrapKey(session, NULL, aes, aes, output, &room));
  IS(ARGUMENTS_BAD, p11->C_WrapKey(session, &key_wrap, aes, aes, output, NULL));
  IS(ARGUMENTS_BAD, p11->C_UnwrapKey(session, &key_wrap, aes, NULL, 24, template, 4, &made));
  IS(ARGUMENTS_BAD, p11->C_UnwrapKey(session, &key_wrap, aes, data, 24, NULL, 4, &made));
  IS(ARGUMENTS_BAD, p11->C_UnwrapKey(session, NULL, aes, data, 24, template, 4, &made));
  IS(ARGUMENTS_BAD, p11->C_DeriveKey(session, NULL, private_key, template, 4, &made));
  IS(0, objects() == before ? CKR_OK : 1);
  report("templates");
}

static void parameters(void) {
  CK_GCM_PARAMS gcm[] = { { NULL, 12, 96, NULL, 0, 128 }, { data, 12, 96, NULL, 10, 128 }, { data, 12, 96, data, -1, 128 } };
  CK_MECHANISM no_iv = { 0x1082, NULL, BLOCK }, no_parameter = { 0x1044, NULL, 5 };
  memset(data, 1, sizeof data);
  for (int i = 0; i < 3; i++) {
    CK_MECHANISM mechanism = { 0x1087, &gcm[i], sizeof gcm[i] };
    IS(PARAM_INVALID, p11->C_EncryptInit(session, &mechanism, aes));
    IS(PARAM_INVALID, p11->C_DecryptInit(session, &mechanism, aes));
  }
  IS(PARAM_INVALID, p11->C_EncryptInit(session, &no_iv, aes));
  IS(PARAM_INVALID, p11->C_SignInit(session, &no_parameter, private_key));
  report("parameters");
}

static void large(void) {
  enum { LARGE = 20 * 1024 * 1024 };
  CK_BYTE *bytes = calloc(1, LARGE), digests[2][32];
  CK_ULONG room = 32;
  OK(p11->C_GenerateRandom(session, bytes, 3 * 1024 * 1024));
  IS(1, memcmp(bytes + 2 * 1024 * 1024, (CK_BYTE[BLOCK]){ 0 }, BLOCK) != 0);
  OK(p11->C_GenerateRandom(session, bytes, 0));
  IS(ARGUMENTS_BAD, p11->C_GenerateRandom(session, NULL, LARGE));
  for (int parts = 1; parts <= 2; parts++) {
    OK(p11->C_DigestInit(session, &sha256));
    for (int i = 0; i < parts; i++) OK(p11->C_DigestUpdate(session, bytes + i * (LARGE / parts), LARGE / parts));
    OK(p11->C_DigestFinal(session, digests[parts - 1], &room));
  }
  IS(0, (CK_RV)memcmp(digests[0], digests[1], 32));
  /* Input too large for one request is rejected and ends the operation. */
  OK(p11->C_DigestInit(session, &sha256));
  IS(0x21, p11->C_Digest(session, bytes, LARGE, output, &room));
  OK(p11->C_DigestInit(session, &sha256));
  OK(p11->C_Digest(session, data, BLOCK, output, &room));
  free(bytes);
  report("large");
}

/* One of several threads that share a session. It stops at the first error that sharing the session does not explain. */
static void *sign_often(void *unused) {
  CK_BYTE signature[64];
  for (int i = 0; i < 200; i++) {
    CK_ULONG room = sizeof signature;
    CK_RV code = p11->C_SignInit(session, &ecdsa, private_key);
    if (code == CKR_OK) code = p11->C_Sign(session, data, BLOCK, signature, &room);
    if (code != CKR_OK && code != ACTIVE && code != NOT_INITIALIZED) return &yes;
  }
  return unused;
}

static void shared(void) {
  for (int round = 0; round < 10; round++) {
    pthread_t threads[4];
    for (int i = 0; i < 4; i++) pthread_create(&threads[i], NULL, sign_often, NULL);
    for (int i = 0; i < 4; i++) {
      void *wrong;
      pthread_join(threads[i], &wrong);
      IS(0, wrong != NULL);
    }
    for (int i = 0; i < 3; i++) {
      CK_ULONG room = ROOM;
      OK(p11->C_SignInit(session, &ecdsa, private_key));
      OK(p11->C_Sign(session, data, BLOCK, output, &room));
    }
  }
  report("shared");
}

static void set_up(const char *pin) {
  CK_ATTRIBUTE for_public[] = { { 0x180, p256, sizeof p256 }, { 0x10a, &yes, 1 } }, for_private = { 0x108, &yes, 1 };
  OK(p11->C_Initialize(NULL));
  OK(p11->C_OpenSession(1, 6, NULL, NULL, &session));
  IS(0xa0, p11->C_Login(session, 1, (CK_UTF8CHAR *)"password1", 9));
  OK(p11->C_Login(session, 1, (CK_UTF8CHAR *)pin, strlen(pin)));
  OK(p11->C_GenerateKey(session, &aes_gen, template, 4, &aes));
  OK(p11->C_GenerateKeyPair(session, &ec_gen, for_public, 2, &for_private, 1, &public_key, &private_key));
  report("login");
}

static int run_program(int count, char **arguments) {
  if (count != 3) return 2;
  p11 = load_module(arguments[1]);
  set_up(arguments[2]);
  const kind_t kinds[] = {
    { "encrypt", p11->C_EncryptInit, &cbc, aes, p11->C_Encrypt, p11->C_EncryptUpdate, p11->C_EncryptFinal, NULL },
    { "decrypt", p11->C_DecryptInit, &ecb, aes, p11->C_Decrypt, p11->C_DecryptUpdate, p11->C_DecryptFinal, NULL },
    { "digest", begin_digest, &sha256, 0, p11->C_Digest, NULL, p11->C_DigestFinal, p11->C_DigestUpdate },
    { "sign", p11->C_SignInit, &ecdsa, private_key, p11->C_Sign, NULL, p11->C_SignFinal, p11->C_SignUpdate },
  };
  for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
    asks_for_lengths(&kinds[i]);
    ends_when_refused(&kinds[i]);
  }
  verification();
  templates();
  parameters();
  large();
  shared();
  OK(p11->C_Finalize(NULL));
  report("end");
  return 0;
}

ON_SMALL_STACK(run_program)
