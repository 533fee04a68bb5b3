/*
 * Runs threads that each have their own session and message. Each thread must get the responses to its own requests, while other threads
 * make slow or large requests.
 *
 *   threads MODULE PIN ROUNDS [retry]
 *
 * With `retry`, calls that fail while hsmlab is down are retried until it is back.
 */
#define _DEFAULT_SOURCE
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "program.h"

enum { THREADS = 8, MESSAGE = 40000, DIGEST = 32 };

static CK_FUNCTION_LIST *p11;
static long rounds;
static int retrying;

static void must(CK_RV code, const char *what) {
  if (code == CKR_OK) return;
  fprintf(stderr, "threads: %s: 0x%lx\n", what, code);
  exit(1);
}

static int is_away(CK_RV code) {
  if (!retrying || code != CKR_DEVICE_ERROR) return 0;
  usleep(1000);
  return 1;
}

#define MUST(call)                                                                                                     \
  do {                                                                                                                 \
    CK_RV code_;                                                                                                       \
    while (is_away(code_ = p11->call)) continue;                                                                       \
    must(code_, #call);                                                                                                \
  } while (0)

static void digest(CK_SESSION_HANDLE session, CK_BYTE *message, CK_ULONG length, CK_BYTE *into) {
  CK_MECHANISM sha256 = { 0x250, NULL, 0 };
  CK_ULONG room = DIGEST;
  CK_RV code;
  do {
    MUST(C_DigestInit(session, &sha256));
    code = p11->C_Digest(session, message, length, into, &room);
  } while (is_away(code));
  must(code, "C_Digest");
}

static void *work(void *argument) {
  size_t number = (size_t)argument;
  CK_SESSION_HANDLE session;
  static CK_BYTE random[THREADS][MESSAGE];
  CK_BYTE message[1000], first[DIGEST], again[DIGEST];
  CK_BYTE f4[] = { 1, 0, 1 }, yes = 1;
  CK_ULONG bits = 2048;
  CK_OBJECT_HANDLE pair[2];
  CK_MECHANISM rsa = { 0, NULL, 0 };
  CK_ATTRIBUTE for_public[] = { { 0x121, &bits, ULONG_SIZE }, { 0x122, f4, 3 }, { 0x10a, &yes, 1 } };
  CK_ATTRIBUTE for_private = { 0x108, &yes, 1 };
  MUST(C_OpenSession(1, 6, NULL, NULL, &session));
  memset(message, (int)number, sizeof message);
  digest(session, message, 100 * number, first);
  for (long i = 0; i < rounds; i++) {
    if (number == 0 && i % 50 == 0 && i < 300) {
      MUST(C_GenerateKeyPair(session, &rsa, for_public, 3, &for_private, 1, &pair[0], &pair[1]));
    }
    if (number == 1) MUST(C_GenerateRandom(session, random[number], MESSAGE));
    digest(session, message, 100 * number, again);
    must(memcmp(first, again, DIGEST) == 0 ? CKR_OK : 1, "another thread's answer");
  }
  MUST(C_CloseSession(session));
  return NULL;
}

int main(int count, char **arguments) {
  if (count < 4) return 2;
  p11 = load_module(arguments[1]);
  CK_SESSION_HANDLE session;
  rounds = atol(arguments[3]);
  retrying = count == 5;
  MUST(C_Initialize(NULL));
  MUST(C_OpenSession(1, 6, NULL, NULL, &session));
  MUST(C_Login(session, 1, (CK_UTF8CHAR *)arguments[2], strlen(arguments[2])));
  pthread_t threads[THREADS];
  for (size_t i = 0; i < THREADS; i++) pthread_create(&threads[i], NULL, work, (void *)i);
  for (size_t i = 0; i < THREADS; i++) pthread_join(threads[i], NULL);
  MUST(C_Finalize(NULL));
  return 0;
}
