/*
 * The libcrypto functions that the engine uses. They are resolved in the libcrypto that loaded the engine (OpenSSL 1.1.1 or 3), so the
 * engine is not linked with either version. Names and types follow OpenSSL's manual.
 */
#ifndef HSMLAB_ENGINE_LIBCRYPTO_H
#define HSMLAB_ENGINE_LIBCRYPTO_H

#include <stdbool.h>
#include <stddef.h>

typedef struct engine_st ENGINE;
typedef struct rsa_st RSA;
typedef struct rsa_meth_st RSA_METHOD;
typedef struct ec_key_st EC_KEY;
typedef struct ec_key_method_st EC_KEY_METHOD;
typedef struct ec_group_st EC_GROUP;
typedef struct ec_point_st EC_POINT;
typedef struct ECDSA_SIG_st ECDSA_SIG;
typedef struct bignum_st BIGNUM;
typedef struct evp_md_st EVP_MD;
typedef struct { unsigned long error; const char *string; } ERR_STRING_DATA;

enum { RSA_PKCS1_PADDING = 1, RSA_NO_PADDING = 3, RSA_PKCS1_OAEP_PADDING = 4, ERR_LIB_USER = 128 };

typedef int rsa_work_t(int length, const unsigned char *input, unsigned char *output, RSA *rsa, int padding);
typedef int ecdsa_sign_t(int type, const unsigned char *digest, int length, unsigned char *signature, unsigned *signature_length,
                         const BIGNUM *kinv, const BIGNUM *r, EC_KEY *key);
typedef int ecdsa_setup_t(EC_KEY *key, void *context, BIGNUM **kinv, BIGNUM **r);
typedef ECDSA_SIG *ecdsa_sign_sig_t(const unsigned char *digest, int length, const BIGNUM *kinv, const BIGNUM *r, EC_KEY *key);
typedef int ec_keygen_t(EC_KEY *key);
typedef int ecdh_t(unsigned char **secret, size_t *length, const EC_POINT *peer, const EC_KEY *key);

#define LIBCRYPTO_FUNCTIONS(F)                                                                       \
  F(int, ENGINE_set_id, (ENGINE *, const char *))                                                    \
  F(int, ENGINE_set_name, (ENGINE *, const char *))                                                  \
  F(int, ENGINE_set_destroy_function, (ENGINE *, int (*)(ENGINE *)))                                 \
  F(int, ENGINE_set_RSA, (ENGINE *, const RSA_METHOD *))                                             \
  F(int, ENGINE_set_EC, (ENGINE *, const EC_KEY_METHOD *))                                           \
  F(const RSA_METHOD *, RSA_PKCS1_OpenSSL, (void))                                                   \
  F(RSA_METHOD *, RSA_meth_dup, (const RSA_METHOD *))                                                \
  F(void, RSA_meth_free, (RSA_METHOD *))                                                             \
  F(int, RSA_meth_set1_name, (RSA_METHOD *, const char *))                                           \
  F(rsa_work_t *, RSA_meth_get_priv_enc, (const RSA_METHOD *))                                       \
  F(rsa_work_t *, RSA_meth_get_priv_dec, (const RSA_METHOD *))                                       \
  F(int, RSA_meth_set_priv_enc, (RSA_METHOD *, rsa_work_t *))                                        \
  F(int, RSA_meth_set_priv_dec, (RSA_METHOD *, rsa_work_t *))                                        \
  F(int, RSA_meth_set_keygen, (RSA_METHOD *, int (*)(RSA *, int bits, BIGNUM *exponent, void *callback))) \
  F(int, RSA_set0_key, (RSA *, BIGNUM *n, BIGNUM *e, BIGNUM *d))                                     \
  F(int, RSA_set0_factors, (RSA *, BIGNUM *p, BIGNUM *q))                                            \
  F(int, RSA_set0_crt_params, (RSA *, BIGNUM *dmp1, BIGNUM *dmq1, BIGNUM *iqmp))                     \
  F(BIGNUM *, BN_dup, (const BIGNUM *))                                                              \
  F(int, RSA_size, (const RSA *))                                                                    \
  F(void, RSA_get0_key, (const RSA *, const BIGNUM **n, const BIGNUM **e, const BIGNUM **d))         \
  F(int, RSA_padding_check_PKCS1_type_2, (unsigned char *, int, const unsigned char *, int, int))    \
  F(rsa_work_t *, RSA_meth_get_pub_enc, (const RSA_METHOD *))                                        \
  F(int, RSA_meth_set_pub_enc, (RSA_METHOD *, rsa_work_t *))                                         \
  F(int, RSA_padding_check_PKCS1_OAEP_mgf1, (unsigned char *, int, const unsigned char *, int, int,  \
                                             const unsigned char *label, int, const EVP_MD *, const EVP_MD *mask)) \
  F(const EVP_MD *, EVP_get_digestbyname, (const char *))                                            \
  F(int, ERR_set_mark, (void))                                                                       \
  F(int, ERR_pop_to_mark, (void))                                                                    \
  F(const EC_KEY_METHOD *, EC_KEY_OpenSSL, (void))                                                   \
  F(EC_KEY_METHOD *, EC_KEY_METHOD_new, (const EC_KEY_METHOD *))                                     \
  F(void, EC_KEY_METHOD_free, (EC_KEY_METHOD *))                                                     \
  F(void, EC_KEY_METHOD_get_sign, (const EC_KEY_METHOD *, ecdsa_sign_t **, ecdsa_setup_t **, ecdsa_sign_sig_t **)) \
  F(void, EC_KEY_METHOD_set_sign, (EC_KEY_METHOD *, ecdsa_sign_t *, ecdsa_setup_t *, ecdsa_sign_sig_t *)) \
  F(void, EC_KEY_METHOD_get_compute_key, (const EC_KEY_METHOD *, ecdh_t **))                         \
  F(void, EC_KEY_METHOD_set_compute_key, (EC_KEY_METHOD *, ecdh_t *))                                \
  F(void, EC_KEY_METHOD_get_keygen, (const EC_KEY_METHOD *, ec_keygen_t **))                         \
  F(void, EC_KEY_METHOD_set_keygen, (EC_KEY_METHOD *, ec_keygen_t *))                                \
  F(const BIGNUM *, EC_KEY_get0_private_key, (const EC_KEY *))                                       \
  F(const EC_GROUP *, EC_KEY_get0_group, (const EC_KEY *))                                           \
  F(int, EC_GROUP_order_bits, (const EC_GROUP *))                                                    \
  F(ECDSA_SIG *, ECDSA_SIG_new, (void))                                                              \
  F(void, ECDSA_SIG_free, (ECDSA_SIG *))                                                             \
  F(int, ECDSA_SIG_set0, (ECDSA_SIG *, BIGNUM *, BIGNUM *))                                          \
  F(BIGNUM *, BN_bin2bn, (const unsigned char *, int, BIGNUM *))                                     \
  F(int, BN_bn2bin, (const BIGNUM *, unsigned char *))                                               \
  F(int, BN_num_bits, (const BIGNUM *))                                                              \
  F(void, BN_free, (BIGNUM *))                                                                       \
  F(int, ERR_get_next_error_library, (void))                                                         \
  F(int, ERR_load_strings, (int, ERR_STRING_DATA *))                                                 \
  F(int, ERR_unload_strings, (int, ERR_STRING_DATA *))                                               \
  F(void, ERR_add_error_data, (int, ...))

typedef struct {
#define MEMBER(type, name, arguments) type(*name) arguments;
  LIBCRYPTO_FUNCTIONS(MEMBER)
#undef MEMBER
  /* OpenSSL 1.1.1 only. */
  void (*ERR_put_error)(int library, int function, int reason, const char *file, int line);
  /* OpenSSL 3 only. */
  void (*ERR_new)(void);
  void (*ERR_set_error)(int library, int reason, const char *format, ...);
} libcrypto_t;

extern libcrypto_t libcrypto;

/* Finds the functions in the library that `inside` points into. */
bool libcrypto_find(const void *inside);

#endif
