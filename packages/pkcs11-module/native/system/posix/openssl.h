/* The functions of OpenSSL that the module uses, found at run time. Names and types are those of OpenSSL's manual. */
#ifndef HSMLAB_OPENSSL_H
#define HSMLAB_OPENSSL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

typedef struct ssl_st SSL;
typedef struct ssl_ctx_st SSL_CTX;
typedef struct ssl_method_st SSL_METHOD;
typedef struct bio_st BIO;
typedef struct bio_method_st BIO_METHOD;
typedef struct X509_VERIFY_PARAM_st X509_VERIFY_PARAM;
typedef struct x509_st X509;
typedef struct x509_store_st X509_STORE;
typedef struct evp_pkey_st EVP_PKEY;
typedef struct ossl_lib_ctx_st OSSL_LIB_CTX;

enum {
  SSL_VERIFY_PEER = 1,
  SSL_READING = 3,
  SSL_CTRL_SET_TLSEXT_HOSTNAME = 55,
  SSL_CTRL_CHAIN_CERT = 89,
  SSL_CTRL_SET_MIN_PROTO_VERSION = 123,
  TLS1_2_VERSION = 0x0303,
  BIO_CTRL_PENDING = 10,
  X509_V_OK = 0,
  X509_V_FLAG_ALLOW_PROXY_CERTS = 0x40,
  X509_V_FLAG_PARTIAL_CHAIN = 0x80000
};

#define OPENSSL_FUNCTIONS(F)                                                             \
  F(const SSL_METHOD *, TLS_client_method, (void))                                       \
  F(SSL_CTX *, SSL_CTX_new, (const SSL_METHOD *))                                        \
  F(void, SSL_CTX_free, (SSL_CTX *))                                                     \
  F(long, SSL_CTX_ctrl, (SSL_CTX *, int, long, void *))                                  \
  F(void, SSL_CTX_set_verify, (SSL_CTX *, int, void *))                                  \
  F(X509_STORE *, SSL_CTX_get_cert_store, (const SSL_CTX *))                             \
  F(int, X509_STORE_add_cert, (X509_STORE *, X509 *))                                    \
  F(X509_VERIFY_PARAM *, SSL_CTX_get0_param, (SSL_CTX *))                                \
  F(int, X509_VERIFY_PARAM_set_flags, (X509_VERIFY_PARAM *, unsigned long))              \
  F(int, SSL_CTX_use_certificate, (SSL_CTX *, X509 *))                                   \
  F(int, SSL_CTX_use_PrivateKey, (SSL_CTX *, EVP_PKEY *))                                \
  F(X509 *, PEM_read_bio_X509_AUX, (BIO *, X509 **, void *, void *))                     \
  F(EVP_PKEY *, PEM_read_bio_PrivateKey, (BIO *, EVP_PKEY **, void *, void *))           \
  F(void, X509_free, (X509 *))                                                           \
  F(void, EVP_PKEY_free, (EVP_PKEY *))                                                   \
  F(BIO *, BIO_new_mem_buf, (const void *, int))                                         \
  F(int, BIO_free, (BIO *))                                                              \
  F(int, SSL_CTX_check_private_key, (const SSL_CTX *))                                   \
  F(SSL *, SSL_new, (SSL_CTX *))                                                         \
  F(long, SSL_ctrl, (SSL *, int, long, void *))                                          \
  F(void, SSL_free, (SSL *))                                                             \
  F(void, SSL_set_bio, (SSL *, BIO *, BIO *))                                            \
  F(void, SSL_set_connect_state, (SSL *))                                                \
  F(int, SSL_do_handshake, (SSL *))                                                      \
  F(int, SSL_read, (SSL *, void *, int))                                                 \
  F(int, SSL_write, (SSL *, const void *, int))                                          \
  F(int, SSL_want, (const SSL *))                                                        \
  F(long, SSL_get_verify_result, (const SSL *))                                          \
  F(const char *, X509_verify_cert_error_string, (long))                                 \
  F(BIO *, BIO_new, (const BIO_METHOD *))                                                \
  F(const BIO_METHOD *, BIO_s_mem, (void))                                               \
  F(int, BIO_read, (BIO *, void *, int))                                                 \
  F(int, BIO_write, (BIO *, const void *, int))                                          \
  F(long, BIO_ctrl, (BIO *, int, long, void *))                                          \
  F(int, SSL_has_pending, (const SSL *))                                                 \
  F(int, ERR_set_mark, (void))                                                           \
  F(int, ERR_pop_to_mark, (void))                                                        \
  F(unsigned long, ERR_peek_last_error, (void))                                          \
  F(const char *, ERR_reason_error_string, (unsigned long))

typedef struct {
#define MEMBER(type, name, arguments) type(*name) arguments;
  OPENSSL_FUNCTIONS(MEMBER)
#undef MEMBER
  /* OpenSSL 3 only, otherwise NULL. */
  OSSL_LIB_CTX *(*OSSL_LIB_CTX_new)(void);
  SSL_CTX *(*SSL_CTX_new_ex)(OSSL_LIB_CTX *, const char *, const SSL_METHOD *);
  X509 *(*X509_new_ex)(OSSL_LIB_CTX *, const char *);
  EVP_PKEY *(*PEM_read_bio_PrivateKey_ex)(BIO *, EVP_PKEY **, void *, void *, OSSL_LIB_CTX *, const char *);
} openssl_t;

/* Returns NULL if OpenSSL is not installed. */
const openssl_t *openssl_load(void);
/* The error message for a missing OpenSSL. */
extern const char NO_OPENSSL[];

#endif
