/* The libcrypto functions that the provider uses, resolved in the OpenSSL 3 that loaded it. Names and types follow its manual. */
#ifndef HSMLAB_PROVIDER_LIBCRYPTO_H
#define HSMLAB_PROVIDER_LIBCRYPTO_H

#include <stdbool.h>

#include "core.h"

typedef struct ossl_lib_ctx_st OSSL_LIB_CTX;
typedef struct evp_pkey_st EVP_PKEY;
typedef struct evp_pkey_ctx_st EVP_PKEY_CTX;
typedef struct evp_md_st EVP_MD;
typedef struct evp_md_ctx_st EVP_MD_CTX;
typedef struct evp_keymgmt_st EVP_KEYMGMT;
typedef struct evp_signature_st EVP_SIGNATURE;
typedef struct bio_st BIO;
typedef struct bignum_st BIGNUM;
typedef struct ECDSA_SIG_st ECDSA_SIG;

enum { RSA_PKCS1_PADDING = 1, RSA_NO_PADDING = 3, RSA_PKCS1_PSS_PADDING = 6 };
enum { RSA_PSS_SALTLEN_DIGEST = -1, RSA_PSS_SALTLEN_AUTO = -2, RSA_PSS_SALTLEN_MAX = -3, RSA_PSS_SALTLEN_AUTO_DIGEST_MAX = -4 };
enum { EVP_MAX_MD_SIZE = 64 };

#define LIBCRYPTO_FUNCTIONS(F)                                                                                   \
  F(OSSL_LIB_CTX *, OSSL_LIB_CTX_new_from_dispatch, (const OSSL_CORE_HANDLE *, const OSSL_DISPATCH *))           \
  F(void, OSSL_LIB_CTX_free, (OSSL_LIB_CTX *))                                                                   \
  F(void *, OSSL_PROVIDER_try_load, (OSSL_LIB_CTX *, const char *, int))                                         \
  F(EVP_KEYMGMT *, EVP_KEYMGMT_fetch, (OSSL_LIB_CTX *, const char *, const char *))                              \
  F(void, EVP_KEYMGMT_free, (EVP_KEYMGMT *))                                                                     \
  F(EVP_SIGNATURE *, EVP_SIGNATURE_fetch, (OSSL_LIB_CTX *, const char *, const char *))                          \
  F(void, EVP_SIGNATURE_free, (EVP_SIGNATURE *))                                                                 \
  F(unsigned long, OpenSSL_version_num, (void))                                                                  \
  F(int, ERR_set_mark, (void))                                                                                   \
  F(int, ERR_pop_to_mark, (void))                                                                                \
  F(EVP_PKEY *, d2i_PUBKEY_ex, (EVP_PKEY **, const unsigned char **, long, OSSL_LIB_CTX *, const char *))        \
  F(void, EVP_PKEY_free, (EVP_PKEY *))                                                                           \
  F(int, EVP_PKEY_is_a, (const EVP_PKEY *, const char *))                                                        \
  F(int, EVP_PKEY_get_size, (const EVP_PKEY *))                                                                  \
  F(int, EVP_PKEY_get_bits, (const EVP_PKEY *))                                                                  \
  F(int, EVP_PKEY_eq, (const EVP_PKEY *, const EVP_PKEY *))                                                      \
  F(int, EVP_PKEY_parameters_eq, (const EVP_PKEY *, const EVP_PKEY *))                                           \
  F(int, EVP_PKEY_get_params, (const EVP_PKEY *, OSSL_PARAM *))                                                  \
  F(int, EVP_PKEY_export, (const EVP_PKEY *, int, OSSL_CALLBACK *, void *))                                      \
  F(EVP_PKEY_CTX *, EVP_PKEY_CTX_new_from_name, (OSSL_LIB_CTX *, const char *, const char *))                    \
  F(EVP_PKEY_CTX *, EVP_PKEY_CTX_new_from_pkey, (OSSL_LIB_CTX *, EVP_PKEY *, const char *))                      \
  F(EVP_PKEY_CTX *, EVP_PKEY_CTX_dup, (const EVP_PKEY_CTX *))                                                    \
  F(void, EVP_PKEY_CTX_free, (EVP_PKEY_CTX *))                                                                   \
  F(int, EVP_PKEY_fromdata_init, (EVP_PKEY_CTX *))                                                               \
  F(int, EVP_PKEY_fromdata, (EVP_PKEY_CTX *, EVP_PKEY **, int, OSSL_PARAM *))                                    \
  F(int, EVP_PKEY_CTX_get_params, (EVP_PKEY_CTX *, OSSL_PARAM *))                                                \
  F(int, EVP_PKEY_CTX_set_params, (EVP_PKEY_CTX *, const OSSL_PARAM *))                                          \
  F(int, EVP_PKEY_verify_init_ex, (EVP_PKEY_CTX *, const OSSL_PARAM *))                                          \
  F(int, EVP_PKEY_verify, (EVP_PKEY_CTX *, const unsigned char *, size_t, const unsigned char *, size_t))        \
  F(EVP_MD *, EVP_MD_fetch, (OSSL_LIB_CTX *, const char *, const char *))                                        \
  F(int, EVP_MD_is_a, (const EVP_MD *, const char *))                                                            \
  F(void, EVP_MD_free, (EVP_MD *))                                                                               \
  F(EVP_MD_CTX *, EVP_MD_CTX_new, (void))                                                                        \
  F(void, EVP_MD_CTX_free, (EVP_MD_CTX *))                                                                       \
  F(int, EVP_MD_CTX_copy_ex, (EVP_MD_CTX *, const EVP_MD_CTX *))                                                 \
  F(EVP_PKEY_CTX *, EVP_MD_CTX_get_pkey_ctx, (const EVP_MD_CTX *))                                               \
  F(int, EVP_DigestInit_ex2, (EVP_MD_CTX *, const EVP_MD *, const OSSL_PARAM *))                                 \
  F(int, EVP_DigestUpdate, (EVP_MD_CTX *, const void *, size_t))                                                 \
  F(int, EVP_DigestFinal_ex, (EVP_MD_CTX *, unsigned char *, unsigned *))                                        \
  F(int, EVP_DigestVerifyInit_ex, (EVP_MD_CTX *, EVP_PKEY_CTX **, const char *, OSSL_LIB_CTX *, const char *, EVP_PKEY *, \
                                   const OSSL_PARAM *))                                                          \
  F(int, EVP_DigestVerifyUpdate, (EVP_MD_CTX *, const void *, size_t))                                           \
  F(int, EVP_DigestVerifyFinal, (EVP_MD_CTX *, const unsigned char *, size_t))                                   \
  F(int, EVP_DigestVerify, (EVP_MD_CTX *, const unsigned char *, size_t, const unsigned char *, size_t))         \
  F(BIO *, BIO_new_from_core_bio, (OSSL_LIB_CTX *, OSSL_CORE_BIO *))                                             \
  F(int, BIO_read_ex, (BIO *, void *, size_t, size_t *))                                                         \
  F(int, BIO_free, (BIO *))                                                                                      \
  F(int, PEM_read_bio, (BIO *, char **, char **, unsigned char **, long *))                                      \
  F(void, CRYPTO_free, (void *, const char *, int))                                                              \
  F(BIGNUM *, BN_bin2bn, (const unsigned char *, int, BIGNUM *))                                                 \
  F(void, BN_free, (BIGNUM *))                                                                                   \
  F(ECDSA_SIG *, ECDSA_SIG_new, (void))                                                                          \
  F(void, ECDSA_SIG_free, (ECDSA_SIG *))                                                                         \
  F(int, ECDSA_SIG_set0, (ECDSA_SIG *, BIGNUM *, BIGNUM *))                                                      \
  F(int, i2d_ECDSA_SIG, (const ECDSA_SIG *, unsigned char **))

typedef struct {
#define MEMBER(type, name, arguments) type(*name) arguments;
  LIBCRYPTO_FUNCTIONS(MEMBER)
#undef MEMBER
} libcrypto_t;

extern libcrypto_t libcrypto;

/* Finds the functions in the library that `inside` points into. */
bool libcrypto_find(const void *inside);

#endif
