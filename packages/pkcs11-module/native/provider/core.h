/*
 * The interface between OpenSSL and its providers. Names, numbers and layouts follow OpenSSL's manual (provider-base, provider-keymgmt,
 * provider-signature, provider-decoder). The text is ours, so the build needs no OpenSSL headers.
 */
#ifndef HSMLAB_PROVIDER_CORE_H
#define HSMLAB_PROVIDER_CORE_H

#include <stddef.h>
#include <stdint.h>

typedef struct ossl_core_handle_st OSSL_CORE_HANDLE;
typedef struct ossl_core_bio_st OSSL_CORE_BIO;
typedef struct { int function_id; void (*function)(void); } OSSL_DISPATCH;
typedef struct { const char *names, *properties; const OSSL_DISPATCH *functions; const char *description; } OSSL_ALGORITHM;
typedef struct { const char *key; unsigned type; void *data; size_t size, return_size; } OSSL_PARAM;
typedef struct { int id; void *text; } OSSL_ITEM;
typedef int OSSL_CALLBACK(const OSSL_PARAM params[], void *argument);

enum { OSSL_PARAM_INTEGER = 1, OSSL_PARAM_UNSIGNED = 2, OSSL_PARAM_UTF8 = 4, OSSL_PARAM_OCTETS = 5, OSSL_PARAM_UTF8_PTR = 6 };
#define PARAM_END { NULL, 0, NULL, 0, 0 }

enum { OP_KEYMGMT = 10, OP_KEYEXCH = 11, OP_SIGNATURE = 12, OP_ASYM_CIPHER = 13, OP_DECODER = 21 };

/* The ids of the functions that OpenSSL's core offers. */
enum { CORE_NEW_ERROR = 5, CORE_SET_ERROR_DEBUG = 6, CORE_VSET_ERROR = 7, CORE_GET_LIBCTX = 4 };

enum {
  PROVIDER_TEARDOWN = 1024, PROVIDER_GETTABLE_PARAMS = 1025, PROVIDER_GET_PARAMS = 1026, PROVIDER_QUERY_OPERATION = 1027,
  PROVIDER_GET_REASON_STRINGS = 1029
};

enum {
  KEYMGMT_NEW = 1, KEYMGMT_GEN_INIT = 2, KEYMGMT_LOAD = 8, KEYMGMT_FREE = 10, KEYMGMT_GET_PARAMS = 11, KEYMGMT_GETTABLE_PARAMS = 12,
  KEYMGMT_QUERY_OPERATION_NAME = 20, KEYMGMT_HAS = 21, KEYMGMT_MATCH = 23, KEYMGMT_IMPORT = 40, KEYMGMT_IMPORT_TYPES = 41,
  KEYMGMT_EXPORT = 42, KEYMGMT_EXPORT_TYPES = 43, KEYMGMT_DUP = 44
};

/* Flags that select the components of a key. */
enum { SELECT_PRIVATE_KEY = 1, SELECT_PUBLIC_KEY = 2, SELECT_PARAMETERS = 0x84 };

enum {
  SIGNATURE_NEWCTX = 1, SIGNATURE_SIGN_INIT = 2, SIGNATURE_SIGN = 3, SIGNATURE_VERIFY_INIT = 4, SIGNATURE_VERIFY = 5,
  SIGNATURE_DIGEST_SIGN_INIT = 8, SIGNATURE_DIGEST_SIGN_UPDATE = 9, SIGNATURE_DIGEST_SIGN_FINAL = 10, SIGNATURE_DIGEST_SIGN = 11,
  SIGNATURE_DIGEST_VERIFY_INIT = 12, SIGNATURE_DIGEST_VERIFY_UPDATE = 13, SIGNATURE_DIGEST_VERIFY_FINAL = 14,
  SIGNATURE_DIGEST_VERIFY = 15, SIGNATURE_FREECTX = 16, SIGNATURE_DUPCTX = 17, SIGNATURE_GET_CTX_PARAMS = 18,
  SIGNATURE_GETTABLE_CTX_PARAMS = 19, SIGNATURE_SET_CTX_PARAMS = 20, SIGNATURE_SETTABLE_CTX_PARAMS = 21
};

enum {
  ASYM_CIPHER_NEWCTX = 1, ASYM_CIPHER_ENCRYPT_INIT = 2, ASYM_CIPHER_ENCRYPT = 3, ASYM_CIPHER_DECRYPT_INIT = 4,
  ASYM_CIPHER_DECRYPT = 5, ASYM_CIPHER_FREECTX = 6
};
enum { KEYEXCH_NEWCTX = 1, KEYEXCH_INIT = 2, KEYEXCH_DERIVE = 3, KEYEXCH_FREECTX = 5 };

enum { DECODER_NEWCTX = 1, DECODER_FREECTX = 2, DECODER_DECODE = 11 };
enum { OBJECT_PKEY = 2 };

#define FUNCTION(id, function) { id, (void (*)(void))function }
#define FUNCTIONS_END { 0, NULL }

#endif
