/*
 * Calls a PKCS#11 module as directed by a script with one call per line. Prints one line per call, with its output and return value.
 * Handles and numbers are decimal, and bytes are hexadecimal.
 *
 *   p11-script MODULE < SCRIPT
 */
#define _GNU_SOURCE
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#ifndef _WIN32
#include <sys/wait.h>
#endif

#include "program.h"
#include "small-stack.h"

enum { WORDS_MAX = 8, BYTES_MAX = 1 << 16, LINE_ROOM = 4 * BYTES_MAX };

static CK_FUNCTION_LIST *p11;
static char *words[WORDS_MAX];
static CK_BYTE input[BYTES_MAX], output[BYTES_MAX];

static CK_ULONG number(int word) { return words[word] == NULL ? 0 : strtoul(words[word], NULL, 0); }

/* `-` stands for no bytes. */
static CK_ULONG bytes(int word, CK_BYTE *into) {
  const char *hex = words[word] == NULL || strcmp(words[word], "-") == 0 ? "" : words[word];
  CK_ULONG length = strlen(hex) / 2;
  for (CK_ULONG i = 0; i < length; i++) sscanf(hex + 2 * i, "%2hhx", &into[i]);
  return length;
}

static void print_bytes(const CK_BYTE *from, CK_ULONG length) {
  putchar(' ');
  for (CK_ULONG i = 0; i < length; i++) printf("%02x", from[i]);
}

static CK_BYTE yes = 1;
static CK_BYTE p256[] = { 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07 };

/* The functions of one kind of operation: init, single-part, update and final. */
typedef struct {
  const char *name;
  CK_RV (*begin)(CK_SESSION_HANDLE, CK_MECHANISM *, CK_OBJECT_HANDLE);
  CK_RV (*whole)(CK_SESSION_HANDLE, CK_BYTE *, CK_ULONG, CK_BYTE *, CK_ULONG *);
  CK_RV (*part)(CK_SESSION_HANDLE, CK_BYTE *, CK_ULONG);
  CK_RV (*end)(CK_SESSION_HANDLE, CK_BYTE *, CK_ULONG *);
} kind_t;

static CK_RV begin_digest(CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key) {
  (void)key;
  return p11->C_DigestInit(session, mechanism);
}

static kind_t kind_named(const char *name) {
  kind_t kinds[] = {
    { "sign", p11->C_SignInit, p11->C_Sign, p11->C_SignUpdate, p11->C_SignFinal },
    { "digest", begin_digest, p11->C_Digest, p11->C_DigestUpdate, p11->C_DigestFinal },
    { "encrypt", p11->C_EncryptInit, p11->C_Encrypt, NULL, p11->C_EncryptFinal },
    { "decrypt", p11->C_DecryptInit, p11->C_Decrypt, NULL, p11->C_DecryptFinal },
    { "verify", p11->C_VerifyInit, NULL, p11->C_VerifyUpdate, NULL },
  };
  for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) if (strcmp(kinds[i].name, name) == 0) return kinds[i];
  fprintf(stderr, "p11-script: no kind %s\n", name);
  exit(2);
}

/* begin KIND SESSION MECHANISM KEY [PARAMETER] */
static CK_RV begin(void) {
  static CK_BYTE parameter[BYTES_MAX];
  CK_MECHANISM mechanism = { number(3), parameter, bytes(5, parameter) };
  if (mechanism.ulParameterLen == 0) mechanism.pParameter = NULL;
  return kind_named(words[1]).begin(number(2), &mechanism, number(4));
}

/* whole KIND SESSION INPUT [ROOM]; without ROOM it queries the output length. */
static CK_RV whole(void) {
  CK_ULONG room = number(4);
  CK_RV code = kind_named(words[1]).whole(number(2), input, bytes(3, input), words[4] == NULL ? NULL : output, &room);
  if (code == CKR_OK && words[4] != NULL) print_bytes(output, room);
  else printf(" %lu", room);
  return code;
}

static CK_RV part(void) {
  return kind_named(words[1]).part(number(2), input, bytes(3, input));
}

static CK_RV finish(void) {
  CK_ULONG room = sizeof output;
  CK_RV code = kind_named(words[1]).end(number(2), output, &room);
  if (code == CKR_OK) print_bytes(output, room);
  return code;
}

/* verify SESSION INPUT SIGNATURE */
static CK_RV verify(void) {
  CK_ULONG length = bytes(2, input);
  return p11->C_Verify(number(1), input, length, output, bytes(3, output));
}

/* pair SESSION [token] */
static CK_RV make_pair(void) {
  CK_BYTE is_token = words[2] != NULL;
  CK_MECHANISM how = { 0x1040, NULL, 0 };
  CK_ATTRIBUTE for_public[] = { { 0x180, p256, sizeof p256 }, { 0x10a, &yes, 1 }, { 1, &is_token, 1 } };
  CK_ATTRIBUTE for_private[] = { { 0x108, &yes, 1 }, { 1, &is_token, 1 } };
  CK_OBJECT_HANDLE public_key = 0, private_key = 0;
  CK_RV code = p11->C_GenerateKeyPair(number(1), &how, for_public, 3, for_private, 2, &public_key, &private_key);
  printf(" %lu %lu", public_key, private_key);
  return code;
}

static CK_RV make_aes(void) {
  CK_MECHANISM how = { 0x1080, NULL, 0 };
  CK_ULONG length = 32, key = 0;
  CK_ATTRIBUTE template[] = { { 0x161, &length, sizeof length }, { 0x104, &yes, 1 }, { 0x105, &yes, 1 } };
  CK_RV code = p11->C_GenerateKey(number(1), &how, template, 3, &key);
  printf(" %lu", key);
  return code;
}

/* attribute SESSION OBJECT TYPE ROOM */
static CK_RV attribute(void) {
  CK_ATTRIBUTE asked = { number(3), words[4] == NULL ? NULL : output, number(4) };
  CK_RV code = p11->C_GetAttributeValue(number(1), number(2), &asked, 1);
  printf(" %ld", (long)asked.ulValueLen);
  if (code == CKR_OK && asked.pValue != NULL) print_bytes(output, asked.ulValueLen);
  return code;
}

static CK_RV search(void) { return p11->C_FindObjectsInit(number(1), NULL, 0); }

static CK_RV end_search(void) { return p11->C_FindObjectsFinal(number(1)); }

/* find SESSION ROOM [buffer]; without `buffer` it passes ROOM with a null buffer. */
static CK_RV find(void) {
  CK_OBJECT_HANDLE objects[64];
  CK_ULONG count = 0;
  CK_RV code = p11->C_FindObjects(number(1), words[3] == NULL ? NULL : objects, number(2), &count);
  printf(" %lu", count);
  for (CK_ULONG i = 0; i < count; i++) printf(" %lu", objects[i]);
  return code;
}

static CK_RV open_session(void) {
  CK_SESSION_HANDLE session = 0;
  CK_RV code = p11->C_OpenSession(number(1), 6, NULL, NULL, &session);
  printf(" %lu", session);
  return code;
}

static CK_RV slots(void) {
  CK_ULONG count = 0;
  CK_RV code = p11->C_GetSlotList(1, NULL, &count);
  printf(" %lu", count);
  return code;
}

static CK_RV info(void) {
  CK_SESSION_INFO info = { 0 };
  CK_RV code = p11->C_GetSessionInfo(number(1), &info);
  printf(" %lu", info.state);
  return code;
}

static CK_RV random_bytes(void) {
  CK_RV code = p11->C_GenerateRandom(number(1), output, number(2));
  print_bytes(output, code == CKR_OK ? number(2) : 0);
  return code;
}

static const char *module_path;

static CK_RV reload(void) {
  dlclose(loaded_module);
  p11 = load_module(module_path);
  return CKR_OK;
}

static void *ask(void *session) {
  CK_SESSION_INFO info;
  p11->C_GetSessionInfo((CK_SESSION_HANDLE)(size_t)session, &info);
  return NULL;
}

/* aside SESSION: makes a call on another thread without waiting for it. */
static CK_RV aside(void) {
  pthread_t thread;
  return (CK_RV)pthread_create(&thread, NULL, ask, (void *)(size_t)number(1));
}

/* token: prints the start of the label, the maximum PIN length and the free private memory. */
static CK_RV token(void) {
  CK_TOKEN_INFO info = { 0 };
  CK_RV code = p11->C_GetTokenInfo(1, &info);
  printf(" %.4s %lu %ld", (char *)info.label, info.ulMaxPinLen, (long)info.ulFreePrivateMemory);
  return code;
}

/* guarded SESSION LENGTH: a key that wraps only AES keys. LENGTH is that of the key type in its inner template. */
static CK_RV make_guarded(void) {
  CK_MECHANISM how = { 0x1080, NULL, 0 };
  CK_ULONG length = 32, aes[2] = { 0x1f }, key = 0;
  CK_ATTRIBUTE inner[] = { { 0x104, &yes, 1 }, { 0x100, aes, number(2) } };
  CK_ATTRIBUTE template[] = { { 0x161, &length, sizeof length }, { 0x106, &yes, 1 }, { CKA_WRAP_TEMPLATE, inner, sizeof inner } };
  CK_RV code = p11->C_GenerateKey(number(1), &how, template, 3, &key);
  printf(" %lu", key);
  return code;
}

/* wrap SESSION WRAPPING_KEY KEY */
static CK_RV wrap(void) {
  CK_MECHANISM how = { 0x80002109, NULL, 0 };
  CK_ULONG room = sizeof output;
  return p11->C_WrapKey(number(1), &how, number(2), number(3), output, &room);
}

#ifndef _WIN32
/* A child process runs the following lines until `exit`. Then the parent continues. */
static CK_RV fork_here(void) {
  int status = 0;
  fflush(stdout);
  pid_t child = fork();
  if (child > 0) waitpid(child, &status, 0);
  return (CK_RV)status;
}
#endif

static CK_RV initialize(void) { return p11->C_Initialize(NULL); }
static CK_RV finalize(void) { return p11->C_Finalize(NULL); }
static CK_RV login(void) { return p11->C_Login(number(1), 1, (CK_UTF8CHAR *)words[2], strlen(words[2])); }
static CK_RV logout(void) { return p11->C_Logout(number(1)); }
static CK_RV close_session(void) { return p11->C_CloseSession(number(1)); }
static CK_RV destroy(void) { return p11->C_DestroyObject(number(1), number(2)); }
static CK_RV leave(void) {
  fflush(stdout);
  _exit(0);
}

static const struct { const char *name; CK_RV (*run)(void); } COMMANDS[] = {
  { "initialize", initialize }, { "finalize", finalize }, { "slots", slots }, { "open", open_session },
  { "close", close_session }, { "login", login }, { "logout", logout }, { "info", info }, { "pair", make_pair },
  { "aes", make_aes }, { "attribute", attribute }, { "destroy", destroy }, { "random", random_bytes },
  { "search", search }, { "find", find }, { "found", end_search },
  { "begin", begin }, { "whole", whole }, { "part", part }, { "finish", finish }, { "verify", verify },
  { "token", token }, { "guarded", make_guarded }, { "wrap", wrap }, { "reload", reload }, { "aside", aside }, { "exit", leave },
#ifndef _WIN32
  { "fork", fork_here },
#endif
};

static void obey(char *line) {
  int count = 0;
  memset(words, 0, sizeof words);
  for (char *word = strtok(line, " \n"); word != NULL && count < WORDS_MAX; word = strtok(NULL, " \n")) {
    words[count++] = word;
  }
  for (size_t i = 0; i < sizeof COMMANDS / sizeof *COMMANDS && count > 0; i++) {
    if (strcmp(COMMANDS[i].name, words[0]) != 0) continue;
    printf(" 0x%lx\n", COMMANDS[i].run());
    fflush(stdout);
    return;
  }
  fprintf(stderr, "p11-script: no command %s\n", line);
  exit(2);
}

static int run_program(int count, char **arguments) {
  static char line[LINE_ROOM];
  if (count != 2) return 2;
  p11 = load_module(module_path = arguments[1]);
  /* Unbuffered, so that a child process continues reading where its parent stopped. */
  setvbuf(stdin, NULL, _IONBF, 0);
  while (fgets(line, sizeof line, stdin) != NULL) obey(line);
  return 0;
}

ON_SMALL_STACK(run_program)
