#include "trust.h"

#include <stdio.h>

#include "../../pem.h"

/* A private library context, because the program's providers may call back into this module. NULL before OpenSSL 3. */
static OSSL_LIB_CTX *own;

static SSL_CTX *new_context(const openssl_t *openssl) {
  if (openssl->OSSL_LIB_CTX_new == NULL) return openssl->SSL_CTX_new(openssl->TLS_client_method());
  if (own == NULL) own = openssl->OSSL_LIB_CTX_new();
  return own == NULL ? NULL : openssl->SSL_CTX_new_ex(own, NULL, openssl->TLS_client_method());
}

void trust_explain(const openssl_t *openssl, const char *what, char *why, size_t room) {
  const char *reason = openssl->ERR_reason_error_string(openssl->ERR_peek_last_error());
  snprintf(why, room, "%s: %s", what, reason == NULL ? "OpenSSL gives no reason" : reason);
}

/* Reads and applies the next PEM block of a file. `place` is the block's index, starting at 0. */
typedef bool (*use_t)(const openssl_t *openssl, SSL_CTX *context, BIO *pem, size_t place);

/* The caller must free `certificate`, even if reading failed. */
static bool read_certificate(const openssl_t *openssl, BIO *pem, X509 **certificate) {
  *certificate = own == NULL ? NULL : openssl->X509_new_ex(own, NULL);
  return openssl->PEM_read_bio_X509_AUX(pem, certificate, NULL, NULL) != NULL;
}

static bool use_ca(const openssl_t *openssl, SSL_CTX *context, BIO *pem, size_t place) {
  X509 *certificate;
  (void)place;
  bool is_used = read_certificate(openssl, pem, &certificate) &&
                 openssl->X509_STORE_add_cert(openssl->SSL_CTX_get_cert_store(context), certificate) == 1;
  openssl->X509_free(certificate);
  return is_used;
}

/* The first block is the client's certificate. The others are its issuers. */
static bool use_certificate(const openssl_t *openssl, SSL_CTX *context, BIO *pem, size_t place) {
  X509 *certificate;
  bool is_used = read_certificate(openssl, pem, &certificate) &&
                 (place == 0 ? openssl->SSL_CTX_use_certificate(context, certificate)
                             : openssl->SSL_CTX_ctrl(context, SSL_CTRL_CHAIN_CERT, 1, certificate)) == 1;
  openssl->X509_free(certificate);
  return is_used;
}

static bool use_key(const openssl_t *openssl, SSL_CTX *context, BIO *pem, size_t place) {
  if (place > 0) return true;
  EVP_PKEY *key = own == NULL ? openssl->PEM_read_bio_PrivateKey(pem, NULL, NULL, NULL)
                              : openssl->PEM_read_bio_PrivateKey_ex(pem, NULL, NULL, NULL, own, NULL);
  bool is_used = key != NULL && openssl->SSL_CTX_use_PrivateKey(context, key) == 1;
  openssl->EVP_PKEY_free(key);
  return is_used;
}

static bool use(const openssl_t *openssl, SSL_CTX *context, use_t as, const char *path, char *why, size_t room) {
  message_t text;
  message_start(&text);
  size_t count = read_pem(path, as == use_key ? "private key" : "certificate", &text, why, room), used = 0;
  BIO *pem = count == 0 ? NULL : openssl->BIO_new_mem_buf(text.bytes, -1);
  while (pem != NULL && used < count && as(openssl, context, pem, used)) used++;
  if (used < count) trust_explain(openssl, path, why, room);
  openssl->BIO_free(pem);
  message_end(&text);
  return count > 0 && used == count;
}

static bool set_up(const openssl_t *openssl, SSL_CTX *context, const remote_t *remote, char *why, size_t room) {
  /* The file may contain the cluster's own certificate (from DescribeClusters) instead of the CA's. */
  openssl->X509_VERIFY_PARAM_set_flags(openssl->SSL_CTX_get0_param(context), X509_V_FLAG_PARTIAL_CHAIN);
  openssl->SSL_CTX_ctrl(context, SSL_CTRL_SET_MIN_PROTO_VERSION, TLS1_2_VERSION, NULL);
  openssl->SSL_CTX_set_verify(context, SSL_VERIFY_PEER, NULL);
  /* The cluster's certificate is a server certificate, so it certifies the TLS listener with a proxy certificate (RFC 3820). */
  openssl->X509_VERIFY_PARAM_set_flags(openssl->SSL_CTX_get0_param(context), X509_V_FLAG_ALLOW_PROXY_CERTS);
  if (!use(openssl, context, use_ca, remote->ca, why, room)) return false;
  if (*remote->certificate == '\0' || *remote->key == '\0') return true;
  if (!use(openssl, context, use_certificate, remote->certificate, why, room)) return false;
  if (!use(openssl, context, use_key, remote->key, why, room)) return false;
  bool belongs = openssl->SSL_CTX_check_private_key(context) == 1;
  if (!belongs) snprintf(why, room, "the key %.200s is not that of the certificate %.200s", remote->key, remote->certificate);
  return belongs;
}

SSL_CTX *trust_context(const openssl_t *openssl, const remote_t *remote, char *why, size_t room) {
  SSL_CTX *context = new_context(openssl);
  if (context == NULL || set_up(openssl, context, remote, why, room)) return context;
  openssl->SSL_CTX_free(context);
  return NULL;
}
