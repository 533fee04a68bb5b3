#include "generate.h"

#include <stdio.h>

#define CKM_RSA_X9_31_KEY_PAIR_GEN 0xaUL
#define CKA_TOKEN 0x1UL
#define CKA_CHECK_VALUE 0x90UL
#define CKA_DECRYPT 0x105UL
#define CKA_SIGN 0x108UL
#define CKA_VERIFY 0x10aUL
#define CKA_MODULUS 0x120UL
#define CKA_MODULUS_BITS 0x121UL
#define CKA_PUBLIC_EXPONENT 0x122UL

static CK_RV generate(CK_SESSION_HANDLE session, unsigned long bits, const uint8_t *exponent, size_t exponent_length,
                      uint8_t *modulus, reference_t *made) {
  CK_BBOOL yes = 1;
  CK_ULONG handle = 0;
  CK_OBJECT_HANDLE public_key, private_key;
  CK_MECHANISM mechanism = { CKM_RSA_X9_31_KEY_PAIR_GEN, NULL, 0 };
  CK_ATTRIBUTE of_public[] = { { CKA_TOKEN, &yes, sizeof yes },
                               { CKA_VERIFY, &yes, sizeof yes },
                               { CKA_MODULUS_BITS, &bits, sizeof bits },
                               { CKA_PUBLIC_EXPONENT, (void *)exponent, exponent_length } };
  CK_ATTRIBUTE of_private[] = { { CKA_TOKEN, &yes, sizeof yes },
                                { CKA_SIGN, &yes, sizeof yes },
                                { CKA_DECRYPT, &yes, sizeof yes } };
  CK_ATTRIBUTE info[] = { { CKA_MODULUS, modulus, bits / 8 },
                          { CKA_CHECK_VALUE, made->check, CHECK_BYTES },
                          { CKA_HSMLAB_KEY_REFERENCE, &handle, sizeof handle } };
  CK_RV code = C_GenerateKeyPair(session, &mechanism, of_public, 4, of_private, 3, &public_key, &private_key);
  if (code == CKR_OK) code = C_GetAttributeValue(session, private_key, info, 3);
  made->handle = handle;
  return code;
}

bool hsm_generate_rsa(unsigned long bits, const uint8_t *exponent, size_t exponent_length, uint8_t *modulus,
                      reference_t *made, char problem[PROBLEM_ROOM]) {
  CK_SESSION_HANDLE session = hsm_take_session(problem);
  if (session == 0) return false;
  CK_RV code = generate(session, bits, exponent, exponent_length, modulus, made);
  if (code != CKR_OK) {
    snprintf(problem, PROBLEM_ROOM, "The HSMs made no RSA key of %lu bits (PKCS#11 return value 0x%lx): %s", bits, code,
             last_reason());
  }
  hsm_return_session(session, code);
  return code == CKR_OK;
}
