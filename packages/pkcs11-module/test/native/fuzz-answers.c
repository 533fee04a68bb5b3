/*
 * Calls every function of the module while the peer sends arbitrary responses: random bytes after a valid call number, or an entirely
 * invalid stream. It is linked with the module's sources and replaces address.c. With libFuzzer (clang -fsanitize=fuzzer -DLIBFUZZER) it is
 * a fuzz target. Otherwise it generates its own inputs:
 *
 *   fuzz-answers SECONDS [SEED]
 */
#define _GNU_SOURCE
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "../../native/address.h"
#include "../../native/call.h"

enum { ANSWER_MAX = 2048 };

/* The two ends of the socket pair, or -1 if there is no connection. */
static int other_end = -1, module_end = -1;

/*
 * Responses are queued before the requests are sent. Each is a separate packet, so that no call reads the next call's response. After the
 * last packet the connection is closed.
 */
static void open_ends(void) {
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends) != 0) abort();
  module_end = ends[0];
  other_end = ends[1];
}

size_t count_clusters(void) { return 1; }

bool connect_to_instance(size_t cluster, wire_t *wire) {
  (void)cluster;
  *wire = (wire_t){ { module_end }, NULL };
  module_end = -1;
  return wire->stream.socket >= 0;
}

void prepare_to_connect(void) {}

void report_no_instance(void) {}

bool find_own_settings(char path[PATH_ROOM]) { return path == NULL; }

bool is_instance_remote(void) { return false; }

bool is_instance_here(void) { return true; }

static void answer_bytes(const uint8_t *bytes, size_t length) {
  if (length > 0 && write(other_end, bytes, length) != (ssize_t)length) abort();
}

static void answer(uint32_t code, uint32_t number, const uint8_t *values, size_t length) {
  message_t frame;
  message_start(&frame);
  if (code == 1) put_u8(&frame, 0x48);
  put_u32(&frame, code);
  put_u32(&frame, 0);
  put_u32(&frame, (uint32_t)length + 4);
  put_u32(&frame, number);
  put_bytes(&frame, values, length);
  answer_bytes(frame.bytes, frame.length);
  message_end(&frame);
}

/* Buffers have their exact size, so that a one-byte overrun is detected. */
static CK_BYTE *buffer;
static CK_ULONG room;
static CK_SESSION_HANDLE session;
static CK_BYTE input[16], iv[12];

/* An all-zero IV requests an HSM-generated IV, which is written to the same buffer. */
static CK_MECHANISM gcm(void) {
  static CK_GCM_PARAMS parameter;
  memset(iv, 0, sizeof iv);
  parameter = (CK_GCM_PARAMS){ iv, sizeof iv, 0, input, 4, 128 };
  return (CK_MECHANISM){ CKM_AES_GCM, &parameter, sizeof parameter };
}

static CK_RV call_list(uint32_t number) {
  CK_ULONG count = room / sizeof(CK_ULONG);
  if (number == GET_SLOT_LIST) return C_GetSlotList(1, (CK_SLOT_ID *)buffer, &count);
  if (number == GET_MECHANISM_LIST) return C_GetMechanismList(1, (CK_MECHANISM_TYPE *)buffer, &count);
  return C_FindObjects(session, (CK_OBJECT_HANDLE *)buffer, count, &count);
}

static CK_RV call_info(uint32_t number) {
  union {
    CK_INFO library;
    CK_SLOT_INFO slot;
    CK_TOKEN_INFO token;
    CK_MECHANISM_INFO mechanism;
    CK_SESSION_INFO session;
  } info;
  switch (number) {
    case GET_INFO: return C_GetInfo(&info.library);
    case GET_SLOT_INFO: return C_GetSlotInfo(1, &info.slot);
    case GET_TOKEN_INFO: return C_GetTokenInfo(1, &info.token);
    case GET_MECHANISM_INFO: return C_GetMechanismInfo(1, 1, &info.mechanism);
    default: return C_GetSessionInfo(session, &info.session);
  }
}

static CK_RV call_attributes(void) {
  CK_ATTRIBUTE wanted[] = { { 3, buffer, room }, { CKA_WRAP_TEMPLATE, NULL, 0 }, { 1, buffer, room > 0 } };
  return C_GetAttributeValue(session, 1, wanted, 3);
}

static CK_RV call_encrypt(void) {
  CK_MECHANISM mechanism = gcm();
  C_EncryptInit(session, &mechanism, 1);
  return C_Encrypt(session, input, sizeof input, buffer, &room);
}

static CK_RV call_object(uint32_t number) {
  CK_MECHANISM mechanism = gcm();
  CK_ATTRIBUTE template = { 1, input, 1 };
  CK_OBJECT_HANDLE made, other;
  switch (number) {
    case CREATE_OBJECT: return C_CreateObject(session, &template, 1, &made);
    case GENERATE_KEY_PAIR: return C_GenerateKeyPair(session, &mechanism, &template, 1, &template, 1, &made, &other);
    case UNWRAP_KEY: return C_UnwrapKey(session, &mechanism, 1, input, sizeof input, &template, 1, &made);
    default: return C_WrapKey(session, &mechanism, 1, 1, buffer, &room);
  }
}

/* Each call's result has one of these shapes. The other functions share their code. */
static const uint32_t NUMBERS[] = {
  GET_INFO, GET_SLOT_LIST, GET_SLOT_INFO, GET_TOKEN_INFO, GET_MECHANISM_LIST, GET_MECHANISM_INFO, GET_SESSION_INFO,
  FIND_OBJECTS_INIT, FIND_OBJECTS, GET_ATTRIBUTE_VALUE, ENCRYPT_INIT, DIGEST_WHOLE, SIGN_FINAL, VERIFY_WHOLE, GENERATE_RANDOM,
  CREATE_OBJECT, GENERATE_KEY_PAIR, UNWRAP_KEY, WRAP_KEY,
};

static CK_RV call_function(uint32_t number) {
  switch (number) {
    case GET_SLOT_LIST: case GET_MECHANISM_LIST: case FIND_OBJECTS: return call_list(number);
    case FIND_OBJECTS_INIT: return C_FindObjectsInit(session, NULL, 0) == CKR_OK ? call_list(FIND_OBJECTS) : CKR_OK;
    case GET_ATTRIBUTE_VALUE: return call_attributes();
    case ENCRYPT_INIT: return call_encrypt();
    case DIGEST_WHOLE: return C_Digest(session, input, sizeof input, buffer, &room);
    case SIGN_FINAL: return C_SignFinal(session, buffer, &room);
    case VERIFY_WHOLE: return C_Verify(session, input, sizeof input, input, sizeof input);
    case GENERATE_RANDOM: return C_GenerateRandom(session, buffer, room);
    case CREATE_OBJECT: case GENERATE_KEY_PAIR: case UNWRAP_KEY: case WRAP_KEY: return call_object(number);
    default: return call_info(number);
  }
}

/* The first byte selects the function. The second selects how the remaining bytes are sent, and the output buffer size. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  static const uint8_t one[8] = { 0, 0, 0, 0, 0, 0, 0, 1 };
  static const size_t rooms[] = { 0, 1, 8, 300 };
  if (size < 2 || size > ANSWER_MAX) return 0;
  uint32_t number = NUMBERS[data[0] % (sizeof NUMBERS / sizeof *NUMBERS)];
  bool framed = data[1] % 8 != 0;
  open_ends();
  answer(1, INITIALIZE, NULL, 0);
  answer(2, OPEN_SESSION, one, sizeof one);
  if (number == ENCRYPT_INIT) answer(3, ENCRYPT_INIT, NULL, 0);
  if (!framed) answer_bytes(data + 2, size - 2);
  else answer(number == ENCRYPT_INIT ? 4 : 3, number == ENCRYPT_INIT ? ENCRYPT_WHOLE : number, data + 2, size - 2);
  shutdown(other_end, SHUT_WR);
  room = rooms[data[1] / 8 % 4];
  buffer = data[1] >= 128 ? NULL : malloc(room);
  if (C_Initialize(NULL) != CKR_OK || C_OpenSession(1, 4, NULL, NULL, &session) != CKR_OK) abort();
  call_function(number);
  C_Finalize(NULL);
  close(other_end);
  free(buffer);
  return 0;
}

#ifndef LIBFUZZER
static uint64_t state;

static uint32_t draw(uint32_t below) {
  state ^= state << 13;
  state ^= state >> 7;
  state ^= state << 17;
  return (uint32_t)(state >> 32) % below;
}

/* Generates response fields, sometimes corrupted: flags, short length-prefixed strings, numbers and noise. */
static size_t draw_input(uint8_t *data) {
  size_t size = 2, wanted = 2 + draw(draw(4) == 0 ? ANSWER_MAX / 2 : 80);
  data[0] = (uint8_t)draw(256);
  data[1] = (uint8_t)draw(256);
  while (size < wanted) {
    uint32_t kind = draw(5), length = draw(24);
    for (int i = 0; i < 3 && kind < 3; i++) data[size++] = draw(64) == 0 ? 0xff : 0;
    data[size++] = (uint8_t)(kind < 2 ? length : kind < 4 ? draw(2) : draw(256));
    for (uint32_t i = 0; i < length && kind < 2; i++) data[size++] = (uint8_t)draw(256);
  }
  return size;
}

int main(int count, char **arguments) {
  static uint8_t data[ANSWER_MAX];
  time_t until = time(NULL) + (count > 1 ? atol(arguments[1]) : 5);
  uint64_t seed = (uint64_t)time(NULL) << 20 | (uint64_t)getpid(), inputs = 0;
  if (count > 2) seed = strtoull(arguments[2], NULL, 0);
  state = seed | 1;
  printf("seed %llu\n", (unsigned long long)seed);
  fflush(stdout);
  for (; time(NULL) < until; inputs++) LLVMFuzzerTestOneInput(data, draw_input(data));
  printf("%llu inputs\n", (unsigned long long)inputs);
  return 0;
}
#endif
