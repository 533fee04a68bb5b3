/* The types and constants of PKCS#11 that the load generators use. With them, they compile without the standard's headers. */
#pragma once

typedef unsigned long ulong_t;
typedef unsigned char byte_t;

typedef struct { ulong_t type; void *parameter; ulong_t parameter_length; } mechanism_t;
typedef struct { ulong_t type; void *value; ulong_t length; } attribute_t;
typedef struct { void *create, *destroy, *lock, *unlock; ulong_t flags; void *reserved; } initialize_t;
typedef struct { ulong_t slot, state, flags, device_error; } session_info_t;
typedef struct { byte_t *iv; ulong_t iv_length, iv_bits; byte_t *aad; ulong_t aad_length, tag_bits; } gcm_t;
typedef struct { ulong_t kdf, shared_length; byte_t *shared; ulong_t point_length; byte_t *point; } ecdh_t;

/* PKCS#11 v2.40 §5, in the order of CK_FUNCTION_LIST. Unused functions are only counted. */
typedef struct {
  byte_t version[2];
  ulong_t (*initialize)(initialize_t *);
  ulong_t (*finalize)(void *);
  void *unused_1[2];
  ulong_t (*get_slot_list)(byte_t, ulong_t *, ulong_t *);
  void *unused_2[7];
  ulong_t (*open_session)(ulong_t, ulong_t, void *, void *, ulong_t *);
  void *unused_3[2];
  ulong_t (*get_session_info)(ulong_t, session_info_t *);
  void *unused_4[2];
  ulong_t (*login)(ulong_t, ulong_t, byte_t *, ulong_t);
  ulong_t (*logout)(ulong_t);
  void *unused_5[2];
  ulong_t (*destroy_object)(ulong_t, ulong_t);
  void *unused_6;
  ulong_t (*get_attribute_value)(ulong_t, ulong_t, attribute_t *, ulong_t);
  void *unused_7;
  ulong_t (*find_objects_init)(ulong_t, attribute_t *, ulong_t);
  ulong_t (*find_objects)(ulong_t, ulong_t *, ulong_t, ulong_t *);
  ulong_t (*find_objects_final)(ulong_t);
  ulong_t (*encrypt_init)(ulong_t, mechanism_t *, ulong_t);
  ulong_t (*encrypt)(ulong_t, byte_t *, ulong_t, byte_t *, ulong_t *);
  void *unused_8[6];
  ulong_t (*digest_init)(ulong_t, mechanism_t *);
  ulong_t (*digest)(ulong_t, byte_t *, ulong_t, byte_t *, ulong_t *);
  void *unused_9[3];
  ulong_t (*sign_init)(ulong_t, mechanism_t *, ulong_t);
  ulong_t (*sign)(ulong_t, byte_t *, ulong_t, byte_t *, ulong_t *);
  void *unused_10[4];
  ulong_t (*verify_init)(ulong_t, mechanism_t *, ulong_t);
  ulong_t (*verify)(ulong_t, byte_t *, ulong_t, byte_t *, ulong_t);
  void *unused_11[8];
  ulong_t (*generate_key)(ulong_t, mechanism_t *, attribute_t *, ulong_t, ulong_t *);
  ulong_t (*generate_key_pair)(ulong_t, mechanism_t *, attribute_t *, ulong_t, attribute_t *, ulong_t, ulong_t *,
                               ulong_t *);
  ulong_t (*wrap_key)(ulong_t, mechanism_t *, ulong_t, ulong_t, byte_t *, ulong_t *);
  ulong_t (*unwrap_key)(ulong_t, mechanism_t *, ulong_t, byte_t *, ulong_t, attribute_t *, ulong_t, ulong_t *);
  ulong_t (*derive_key)(ulong_t, mechanism_t *, ulong_t, attribute_t *, ulong_t, ulong_t *);
} functions_t;

enum { CKF_RW_SESSION = 2, CKF_SERIAL_SESSION = 4, CKF_OS_LOCKING_OK = 2, CKU_USER = 1 };
enum { CKO_PRIVATE_KEY = 3, CKO_SECRET_KEY = 4, CKK_RSA = 0, CKK_EC = 3, CKK_GENERIC_SECRET = 0x10, CKK_AES = 0x1f };
enum { CKR_OK = 0, CKR_GENERAL_ERROR = 5, CKR_DEVICE_ERROR = 0x30, CKR_KEY_HANDLE_INVALID = 0x60 };
enum { CKR_OBJECT_HANDLE_INVALID = 0x82, CKR_USER_ALREADY_LOGGED_IN = 0x100, CKR_USER_NOT_LOGGED_IN = 0x101 };
enum { CKA_CLASS = 0, CKA_TOKEN = 1, CKA_PRIVATE = 2, CKA_LABEL = 3, CKA_KEY_TYPE = 0x100, CKA_ID = 0x102 };
enum { CKA_SENSITIVE = 0x103, CKA_ENCRYPT = 0x104, CKA_SIGN = 0x108, CKA_VERIFY = 0x10a, CKA_MODULUS_BITS = 0x121 };
enum { CKA_PUBLIC_EXPONENT = 0x122, CKA_VALUE_LEN = 0x161, CKA_EC_PARAMS = 0x180 };
enum { CKM_RSA_PKCS_KEY_PAIR_GEN = 0, CKM_RSA_PKCS = 1, CKM_EC_KEY_PAIR_GEN = 0x1040, CKM_ECDSA = 0x1041 };
enum { CKM_AES_KEY_GEN = 0x1080, CKM_AES_GCM = 0x1087, CKM_GENERIC_SECRET_KEY_GEN = 0x350, CKM_SHA256_HMAC = 0x251 };
enum { CKA_WRAP = 0x106, CKA_UNWRAP = 0x107, CKA_DERIVE = 0x10c, CKA_EXTRACTABLE = 0x162, CKA_EC_POINT = 0x181, CKD_NULL = 1 };
enum { CKM_SHA256_RSA_PKCS = 0x40, CKM_SHA256 = 0x250, CKM_ECDSA_SHA256 = 0x1044, CKM_ECDH1_DERIVE = 0x1050 };
enum { CKM_EC_EDWARDS_KEY_PAIR_GEN = 0x1055, CKM_EDDSA = 0x1057, CKM_AES_ECB = 0x1081, CKM_AES_CBC_PAD = 0x1085 };
enum { CKM_AES_CMAC = 0x108a, CKM_AES_KEY_WRAP = 0x2109 };

/* CloudHSM's own numbers do not fit into an enum. */
#define CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN 0x8000001cUL
#define CKM_CLOUDHSM_ML_DSA 0x8000001dUL
#define CKM_CLOUDHSM_EDDSA 0x80001057UL
#define CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD 0x80002109UL
#define CKA_CLOUDHSM_PARAMETER_SET 0x80485301UL
#define CKP_CLOUDHSM_ML_DSA_65 2UL
