/*
 * The subset of PKCS#11 v2.40 that this module needs, plus three parameters from v3.0. Names, values and layouts follow the specification,
 * but the text is ours. On Windows, CK_ULONG has 4 bytes like every `long`, and structures are packed.
 */
#ifndef HSMLAB_PKCS11_H
#define HSMLAB_PKCS11_H

#include <stddef.h>

typedef unsigned char CK_BYTE, CK_BBOOL, CK_UTF8CHAR;
typedef unsigned long CK_ULONG, CK_RV, CK_FLAGS, CK_SLOT_ID, CK_SESSION_HANDLE, CK_OBJECT_HANDLE, CK_USER_TYPE;
typedef unsigned long CK_MECHANISM_TYPE, CK_ATTRIBUTE_TYPE, CK_STATE, CK_NOTIFICATION;

#ifdef _WIN32
#pragma pack(push, 1)
#endif

#define CK_UNAVAILABLE_INFORMATION (~0UL)

typedef struct { CK_BYTE major, minor; } CK_VERSION;
typedef struct {
  CK_VERSION cryptokiVersion;
  CK_UTF8CHAR manufacturerID[32];
  CK_FLAGS flags;
  CK_UTF8CHAR libraryDescription[32];
  CK_VERSION libraryVersion;
} CK_INFO;
typedef struct {
  CK_UTF8CHAR slotDescription[64], manufacturerID[32];
  CK_FLAGS flags;
  CK_VERSION hardwareVersion, firmwareVersion;
} CK_SLOT_INFO;
typedef struct {
  CK_UTF8CHAR label[32], manufacturerID[32], model[16], serialNumber[16];
  CK_FLAGS flags;
  CK_ULONG ulMaxSessionCount, ulSessionCount, ulMaxRwSessionCount, ulRwSessionCount, ulMaxPinLen, ulMinPinLen;
  CK_ULONG ulTotalPublicMemory, ulFreePublicMemory, ulTotalPrivateMemory, ulFreePrivateMemory;
  CK_VERSION hardwareVersion, firmwareVersion;
  CK_UTF8CHAR utcTime[16];
} CK_TOKEN_INFO;
typedef struct { CK_SLOT_ID slotID; CK_STATE state; CK_FLAGS flags; CK_ULONG ulDeviceError; } CK_SESSION_INFO;
typedef struct { CK_ULONG ulMinKeySize, ulMaxKeySize; CK_FLAGS flags; } CK_MECHANISM_INFO;
typedef struct { CK_ATTRIBUTE_TYPE type; void *pValue; CK_ULONG ulValueLen; } CK_ATTRIBUTE;
typedef struct { CK_MECHANISM_TYPE mechanism; void *pParameter; CK_ULONG ulParameterLen; } CK_MECHANISM;
typedef CK_RV (*CK_NOTIFY)(CK_SESSION_HANDLE session, CK_NOTIFICATION event, void *application);
typedef struct { void *CreateMutex, *DestroyMutex, *LockMutex, *UnlockMutex; CK_FLAGS flags; void *pReserved; }
  CK_C_INITIALIZE_ARGS;

typedef struct { CK_MECHANISM_TYPE hashAlg; CK_ULONG mgf, sLen; } CK_RSA_PKCS_PSS_PARAMS;
typedef struct { CK_MECHANISM_TYPE hashAlg; CK_ULONG mgf, source; void *pSourceData; CK_ULONG ulSourceDataLen; }
  CK_RSA_PKCS_OAEP_PARAMS;
typedef struct { CK_ULONG ulAESKeyBits; CK_RSA_PKCS_OAEP_PARAMS *pOAEPParams; } CK_RSA_AES_KEY_WRAP_PARAMS;
typedef struct { CK_ULONG ulCounterBits; CK_BYTE cb[16]; } CK_AES_CTR_PARAMS;
/* The v2.40 header file has ulIvBits, although the specification's text omits it. */
typedef struct { CK_BYTE *pIv; CK_ULONG ulIvLen, ulIvBits; CK_BYTE *pAAD; CK_ULONG ulAADLen, ulTagBits; } CK_GCM_PARAMS;
typedef struct { CK_BYTE *pIv; CK_ULONG ulIvLen; CK_BYTE *pAAD; CK_ULONG ulAADLen, ulTagBits; } CK_GCM_PARAMS_OF_TEXT;
typedef struct { CK_ULONG kdf, ulSharedDataLen; CK_BYTE *pSharedData; CK_ULONG ulPublicDataLen; CK_BYTE *pPublicData; }
  CK_ECDH1_DERIVE_PARAMS;
typedef struct { CK_BBOOL phFlag; CK_ULONG ulContextDataLen; CK_BYTE *pContextData; } CK_EDDSA_PARAMS;

/* The SP 800-108 structures of v3.0, and those of CloudHSM's vendor header, which have fewer members and other constants. */
typedef struct { CK_ULONG type; void *pValue; CK_ULONG ulValueLen; } CK_PRF_DATA_PARAM;
typedef struct { CK_MECHANISM_TYPE prfType; CK_ULONG ulNumberOfDataParams; CK_PRF_DATA_PARAM *pDataParams; }
  CK_CLOUDHSM_SP800_108_KDF_PARAMS;
typedef struct {
  CK_MECHANISM_TYPE prfType;
  CK_ULONG ulNumberOfDataParams;
  CK_PRF_DATA_PARAM *pDataParams;
  CK_ULONG ulAdditionalDerivedKeys;
  void *pAdditionalDerivedKeys;
} CK_SP800_108_KDF_PARAMS;
typedef struct { CK_ULONG ulWidthInBits; } CK_CLOUDHSM_SP800_108_COUNTER_FORMAT;
typedef struct { CK_BBOOL bLittleEndian; CK_ULONG ulWidthInBits; } CK_SP800_108_COUNTER_FORMAT;
typedef struct { CK_ULONG dkmLengthMethod, ulWidthInBits; } CK_CLOUDHSM_SP800_108_DKM_LENGTH_FORMAT;
typedef struct { CK_ULONG dkmLengthMethod; CK_BBOOL bLittleEndian; CK_ULONG ulWidthInBits; }
  CK_SP800_108_DKM_LENGTH_FORMAT;

#define CKF_OS_LOCKING_OK 0x2UL

#define CKR_OK 0x0UL
#define CKR_HOST_MEMORY 0x2UL
#define CKR_SLOT_ID_INVALID 0x3UL
#define CKR_GENERAL_ERROR 0x5UL
#define CKR_ARGUMENTS_BAD 0x7UL
#define CKR_CANT_LOCK 0xaUL
#define CKR_ATTRIBUTE_VALUE_INVALID 0x13UL
#define CKR_DATA_LEN_RANGE 0x21UL
#define CKR_DEVICE_ERROR 0x30UL
#define CKR_FUNCTION_NOT_SUPPORTED 0x54UL
#define CKR_KEY_HANDLE_INVALID 0x60UL
#define CKR_KEY_SIZE_RANGE 0x62UL
#define CKR_KEY_TYPE_INCONSISTENT 0x63UL
#define CKR_MECHANISM_INVALID 0x70UL
#define CKR_MECHANISM_PARAM_INVALID 0x71UL
#define CKR_OBJECT_HANDLE_INVALID 0x82UL
#define CKR_OPERATION_ACTIVE 0x90UL
#define CKR_OPERATION_NOT_INITIALIZED 0x91UL
#define CKR_PIN_INCORRECT 0xa0UL
#define CKR_PIN_LOCKED 0xa4UL
#define CKR_SESSION_COUNT 0xb1UL
#define CKR_SESSION_HANDLE_INVALID 0xb3UL
#define CKR_USER_ALREADY_LOGGED_IN 0x100UL
#define CKR_USER_NOT_LOGGED_IN 0x101UL
#define CKR_BUFFER_TOO_SMALL 0x150UL
#define CKR_CRYPTOKI_NOT_INITIALIZED 0x190UL
#define CKR_CRYPTOKI_ALREADY_INITIALIZED 0x191UL

#define CKA_WRAP_TEMPLATE 0x40000211UL
#define CKA_UNWRAP_TEMPLATE 0x40000212UL
#define CKA_DERIVE_TEMPLATE 0x40000213UL

/* The attributes of CloudHSM's objects whose value is a CK_ULONG, or an array of them. */
#define ATTRIBUTES_OF_NUMBERS(F) \
  F(CKA_CLASS, 0x0UL) \
  F(CKA_CERTIFICATE_TYPE, 0x80UL) \
  F(CKA_CERTIFICATE_CATEGORY, 0x87UL) \
  F(CKA_KEY_TYPE, 0x100UL) \
  F(CKA_MODULUS_BITS, 0x121UL) \
  F(CKA_VALUE_LEN, 0x161UL) \
  F(CKA_KEY_GEN_MECHANISM, 0x166UL) \
  F(CKA_ALLOWED_MECHANISMS, 0x40000600UL) \
  F(CKA_CLOUDHSM_PARAMETER_SET, 0x80485301UL)

#define CKM_RSA_PKCS_OAEP 0x9UL
#define CKM_RSA_PKCS_PSS 0xdUL
#define CKM_SHA1_RSA_PKCS_PSS 0xeUL
#define CKM_SHA256_RSA_PKCS_PSS 0x43UL
#define CKM_SHA384_RSA_PKCS_PSS 0x44UL
#define CKM_SHA512_RSA_PKCS_PSS 0x45UL
#define CKM_SHA224_RSA_PKCS_PSS 0x47UL
#define CKM_SP800_108_COUNTER_KDF 0x3acUL
#define CKM_ECDH1_DERIVE 0x1050UL
#define CKM_RSA_AES_KEY_WRAP 0x1054UL
#define CKM_EDDSA 0x1057UL
#define CKM_AES_CTR 0x1086UL
#define CKM_AES_GCM 0x1087UL
#define CKM_CLOUDHSM_SP800_108_COUNTER_KDF 0x80000001UL
#define CKM_CLOUDHSM_AES_GCM 0x80001087UL
#define CKM_CLOUDHSM_EDDSA 0x80001057UL

/*
 * All functions, in the order of CK_FUNCTION_LIST. YES is applied to the functions that CloudHSM's library supports, and NO to the others
 * ("Supported API operations for the PKCS #11 library"). CloudHSM supports C_SetAttributeValue for certificates, and C_CopyObject depends
 * on an hsmlab setting, so the server decides both.
 */
#define PKCS11_FUNCTIONS(YES, NO)                                                                                      \
  YES(C_Initialize, (void *arguments))                                                                                 \
  YES(C_Finalize, (void *reserved))                                                                                    \
  YES(C_GetInfo, (CK_INFO *info))                                                                                      \
  YES(C_GetFunctionList, (CK_FUNCTION_LIST **list))                                                                    \
  YES(C_GetSlotList, (CK_BBOOL token_present, CK_SLOT_ID *list, CK_ULONG *count))                                      \
  YES(C_GetSlotInfo, (CK_SLOT_ID slot, CK_SLOT_INFO *info))                                                            \
  YES(C_GetTokenInfo, (CK_SLOT_ID slot, CK_TOKEN_INFO *info))                                                          \
  YES(C_GetMechanismList, (CK_SLOT_ID slot, CK_MECHANISM_TYPE *list, CK_ULONG *count))                                 \
  YES(C_GetMechanismInfo, (CK_SLOT_ID slot, CK_MECHANISM_TYPE type, CK_MECHANISM_INFO *info))                          \
  NO(C_InitToken, (CK_SLOT_ID slot, CK_UTF8CHAR *pin, CK_ULONG pin_length, CK_UTF8CHAR *label))                        \
  NO(C_InitPIN, (CK_SESSION_HANDLE session, CK_UTF8CHAR *pin, CK_ULONG pin_length))                                    \
  NO(C_SetPIN, (CK_SESSION_HANDLE session, CK_UTF8CHAR *old, CK_ULONG old_length, CK_UTF8CHAR *pin, CK_ULONG length))  \
  YES(C_OpenSession, (CK_SLOT_ID slot, CK_FLAGS flags, void *application, CK_NOTIFY notify, CK_SESSION_HANDLE *session)) \
  YES(C_CloseSession, (CK_SESSION_HANDLE session))                                                                     \
  YES(C_CloseAllSessions, (CK_SLOT_ID slot))                                                                           \
  YES(C_GetSessionInfo, (CK_SESSION_HANDLE session, CK_SESSION_INFO *info))                                            \
  NO(C_GetOperationState, (CK_SESSION_HANDLE session, CK_BYTE *state, CK_ULONG *length))                               \
  NO(C_SetOperationState, (CK_SESSION_HANDLE session, CK_BYTE *state, CK_ULONG length, CK_OBJECT_HANDLE encryption_key, \
                           CK_OBJECT_HANDLE authentication_key))                                                       \
  YES(C_Login, (CK_SESSION_HANDLE session, CK_USER_TYPE user, CK_UTF8CHAR *pin, CK_ULONG pin_length))                  \
  YES(C_Logout, (CK_SESSION_HANDLE session))                                                                           \
  YES(C_CreateObject, (CK_SESSION_HANDLE session, CK_ATTRIBUTE *template, CK_ULONG count, CK_OBJECT_HANDLE *object))   \
  YES(C_CopyObject, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *template, CK_ULONG count,       \
                     CK_OBJECT_HANDLE *copy))                                                                          \
  YES(C_DestroyObject, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object))                                           \
  NO(C_GetObjectSize, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ULONG *size))                            \
  YES(C_GetAttributeValue, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *template, CK_ULONG count)) \
  YES(C_SetAttributeValue, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE *template, CK_ULONG count)) \
  YES(C_FindObjectsInit, (CK_SESSION_HANDLE session, CK_ATTRIBUTE *template, CK_ULONG count))                          \
  YES(C_FindObjects, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE *objects, CK_ULONG room, CK_ULONG *count))           \
  YES(C_FindObjectsFinal, (CK_SESSION_HANDLE session))                                                                 \
  YES(C_EncryptInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key))                       \
  YES(C_Encrypt, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))        \
  YES(C_EncryptUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))  \
  YES(C_EncryptFinal, (CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room))                                    \
  YES(C_DecryptInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key))                       \
  YES(C_Decrypt, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))        \
  YES(C_DecryptUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))  \
  YES(C_DecryptFinal, (CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room))                                    \
  YES(C_DigestInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism))                                              \
  YES(C_Digest, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))         \
  YES(C_DigestUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length))                                    \
  NO(C_DigestKey, (CK_SESSION_HANDLE session, CK_OBJECT_HANDLE key))                                                   \
  YES(C_DigestFinal, (CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room))                                     \
  YES(C_SignInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key))                          \
  YES(C_Sign, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))           \
  YES(C_SignUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length))                                      \
  YES(C_SignFinal, (CK_SESSION_HANDLE session, CK_BYTE *output, CK_ULONG *room))                                       \
  NO(C_SignRecoverInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key))                    \
  NO(C_SignRecover, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))     \
  YES(C_VerifyInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key))                        \
  YES(C_Verify, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *signature, CK_ULONG signature_length)) \
  YES(C_VerifyUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length))                                    \
  YES(C_VerifyFinal, (CK_SESSION_HANDLE session, CK_BYTE *signature, CK_ULONG signature_length))                       \
  NO(C_VerifyRecoverInit, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE key))                  \
  NO(C_VerifyRecover, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room))   \
  NO(C_DigestEncryptUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room)) \
  NO(C_DecryptDigestUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room)) \
  NO(C_SignEncryptUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room)) \
  NO(C_DecryptVerifyUpdate, (CK_SESSION_HANDLE session, CK_BYTE *input, CK_ULONG length, CK_BYTE *output, CK_ULONG *room)) \
  YES(C_GenerateKey, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_ATTRIBUTE *template, CK_ULONG count,      \
                      CK_OBJECT_HANDLE *key))                                                                          \
  YES(C_GenerateKeyPair, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_ATTRIBUTE *public_template,           \
                          CK_ULONG public_count, CK_ATTRIBUTE *private_template, CK_ULONG private_count,               \
                          CK_OBJECT_HANDLE *public_key, CK_OBJECT_HANDLE *private_key))                                \
  YES(C_WrapKey, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE wrapping_key,                   \
                  CK_OBJECT_HANDLE key, CK_BYTE *output, CK_ULONG *room))                                              \
  YES(C_UnwrapKey, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE unwrapping_key,               \
                    CK_BYTE *wrapped, CK_ULONG length, CK_ATTRIBUTE *template, CK_ULONG count, CK_OBJECT_HANDLE *key)) \
  YES(C_DeriveKey, (CK_SESSION_HANDLE session, CK_MECHANISM *mechanism, CK_OBJECT_HANDLE base_key,                     \
                    CK_ATTRIBUTE *template, CK_ULONG count, CK_OBJECT_HANDLE *key))                                    \
  NO(C_SeedRandom, (CK_SESSION_HANDLE session, CK_BYTE *seed, CK_ULONG length))                                        \
  YES(C_GenerateRandom, (CK_SESSION_HANDLE session, CK_BYTE *random, CK_ULONG length))                                 \
  NO(C_GetFunctionStatus, (CK_SESSION_HANDLE session))                                                                 \
  NO(C_CancelFunction, (CK_SESSION_HANDLE session))                                                                    \
  NO(C_WaitForSlotEvent, (CK_FLAGS flags, CK_SLOT_ID *slot, void *reserved))

typedef struct CK_FUNCTION_LIST CK_FUNCTION_LIST;

/*
 * Libraries that only use the functions internally do not export them. On Linux, their shared object files are compiled without
 * PKCS11_HIDDEN: the linker hides a symbol if one reference to it is hidden, and functions.c refers to all of them.
 */
#if defined(PKCS11_HIDDEN) && defined(_WIN32)
#define PKCS11_EXPORT
#elif defined(PKCS11_HIDDEN)
#define PKCS11_EXPORT __attribute__((visibility("hidden")))
#elif defined(_WIN32)
#define PKCS11_EXPORT __declspec(dllexport)
#else
#define PKCS11_EXPORT __attribute__((visibility("default")))
#endif
#define PKCS11_PROTOTYPE(name, arguments) PKCS11_EXPORT CK_RV name arguments;
PKCS11_FUNCTIONS(PKCS11_PROTOTYPE, PKCS11_PROTOTYPE)

#define PKCS11_MEMBER(name, arguments) CK_RV(*name) arguments;
struct CK_FUNCTION_LIST {
  CK_VERSION version;
  PKCS11_FUNCTIONS(PKCS11_MEMBER, PKCS11_MEMBER)
};

#ifdef _WIN32
#pragma pack(pop)
#endif

#endif
