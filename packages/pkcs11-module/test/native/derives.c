/*
 * Derives a key with the counter KDF, using each set of names in the vendor header, and prints the keys' check values. PKCS11_HEADER is the
 * PKCS#11 header to include with it.
 *
 *   derives MODULE PIN
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "program.h"

#include "../../native/include/pkcs11/cloudhsm_pkcs11_vendor_defs.h"

#define MUST(call) if ((call) != CKR_OK) exit(1)

static CK_FUNCTION_LIST_PTR p11;
static CK_SESSION_HANDLE session;
static CK_BBOOL yes = CK_TRUE;
static CK_ULONG secret = CKO_SECRET_KEY, aes = CKK_AES, length = 32;

static void derive(CK_OBJECT_HANDLE base, CK_PRF_DATA_TYPE of_label, CK_PRF_DATA_TYPE of_counter, CK_PRF_DATA_TYPE of_context,
                   CK_PRF_DATA_TYPE of_length, CK_SP800_108_DKM_LENGTH_METHOD method) {
  CK_SP800_108_COUNTER_FORMAT counter = { .ulWidthInBits = 32 };
  CK_SP800_108_DKM_LENGTH_FORMAT bits = { .dkmLengthMethod = method, .ulWidthInBits = 32 };
  CK_PRF_DATA_PARAM parts[] = { { of_label, "label", 5 }, { of_counter, &counter, sizeof counter },
                                { of_context, "context", 7 }, { of_length, &bits, sizeof bits } };
  CK_SP800_108_KDF_PARAMS parameter = { CKM_AES_CMAC, .ulNumberOfDataParams = 4, .pDataParams = parts };
  CK_MECHANISM mechanism = { CKM_CLOUDHSM_SP800_108_COUNTER_KDF, &parameter, sizeof parameter };
  CK_BYTE check[3];
  CK_ATTRIBUTE template[] = { { CKA_CLASS, &secret, ULONG_SIZE }, { CKA_KEY_TYPE, &aes, ULONG_SIZE }, { CKA_VALUE_LEN, &length, ULONG_SIZE } };
  CK_ATTRIBUTE asked = { CKA_CHECK_VALUE, check, sizeof check };
  CK_OBJECT_HANDLE key;
  MUST(p11->C_DeriveKey(session, &mechanism, base, template, 3, &key));
  MUST(p11->C_GetAttributeValue(session, key, &asked, 1));
  printf("%02x%02x%02x\n", check[0], check[1], check[2]);
}

int main(int count, char **arguments) {
  if (count != 3) return 2;
  p11 = load_module(arguments[1]);
  CK_BYTE zeros[32] = { 0 };
  CK_ATTRIBUTE template[] = { { CKA_CLASS, &secret, ULONG_SIZE }, { CKA_KEY_TYPE, &aes, ULONG_SIZE }, { CKA_VALUE, zeros, 32 }, { CKA_DERIVE, &yes, 1 } };
  CK_OBJECT_HANDLE base;
  MUST(p11->C_Initialize(NULL));
  MUST(p11->C_OpenSession(1, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session));
  MUST(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *)arguments[2], strlen(arguments[2])));
  MUST(p11->C_CreateObject(session, template, 4, &base));
  derive(base, CK_SP800_108_BYTE_ARRAY, CK_SP800_108_ITERATION_VARIABLE, CK_SP800_108_BYTE_ARRAY, CK_SP800_108_DKM_LENGTH,
         CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS);
  derive(base, SP800_108_PRF_LABEL, SP800_108_COUNTER_FORMAT, SP800_108_PRF_CONTEXT, SP800_108_DKM_FORMAT,
         SP800_108_DKM_LENGTH_SUM_OF_KEYS);
  return 0;
}
