/* The entry points of CloudHSM's OpenSSL Provider (provider-base). */
#include "provider.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define EXPORTED __attribute__((visibility("default")))

/* These values match AWS's provider, because scripts look for them. */
static const char NAME[] = "AWS CloudHSM OpenSSL Provider", VERSION[] = "5.18.1", BUILD[] = "hsmlab";

enum { CANNOT_SIGN = 1, NOT_SUPPORTED };

typedef void new_error_t(const OSSL_CORE_HANDLE *core);
typedef void set_error_t(const OSSL_CORE_HANDLE *core, uint32_t reason, const char *format, va_list arguments);
typedef OSSL_LIB_CTX *get_libctx_t(const OSSL_CORE_HANDLE *core);

static new_error_t *new_error;
static set_error_t *set_error;

static void add_error(const provider_t *provider, uint32_t reason, const char *format, ...) {
  if (new_error == NULL || set_error == NULL) return;
  va_list arguments;
  va_start(arguments, format);
  new_error(provider->core);
  set_error(provider->core, reason, format, arguments);
  va_end(arguments);
}

int fail(const provider_t *provider, const char *why) {
  add_error(provider, CANNOT_SIGN, "%s", why);
  return 0;
}

int fail_unsupported(const provider_t *provider, const char *why) {
  add_error(provider, NOT_SUPPORTED, "%s", why);
  return 0;
}

static const OSSL_ITEM *reason_strings(void *provider) {
  static const OSSL_ITEM reasons[] = { { CANNOT_SIGN, "CloudHSM cannot sign" },
                                       { NOT_SUPPORTED, "not supported by CloudHSM" },
                                       { 0, NULL } };
  (void)provider;
  return reasons;
}

static const OSSL_PARAM *gettable_params(void *provider) {
  static const OSSL_PARAM known[] = { { "name", OSSL_PARAM_UTF8_PTR, NULL, 0, 0 },
                                      { "version", OSSL_PARAM_UTF8_PTR, NULL, 0, 0 },
                                      { "buildinfo", OSSL_PARAM_UTF8_PTR, NULL, 0, 0 },
                                      { "status", OSSL_PARAM_INTEGER, NULL, 0, 0 },
                                      PARAM_END };
  (void)provider;
  return known;
}

static void answer(OSSL_PARAM *asked, const char *key, const char *text) {
  if (strcmp(asked->key, key) != 0 || asked->type != OSSL_PARAM_UTF8_PTR) return;
  *(const char **)asked->data = text;
  asked->return_size = strlen(text);
}

static int get_params(void *provider, OSSL_PARAM params[]) {
  for (OSSL_PARAM *asked = params; asked->key != NULL; asked++) {
    answer(asked, "name", NAME);
    answer(asked, "version", VERSION);
    answer(asked, "buildinfo", BUILD);
    if (strcmp(asked->key, "status") != 0 || asked->size != sizeof(int)) continue;
    *(int *)asked->data = is_active(provider);
    asked->return_size = sizeof(int);
  }
  return 1;
}

static const OSSL_ALGORITHM *query(void *provider, int operation, int *no_cache) {
  (void)provider;
  *no_cache = 0;
  if (operation == OP_KEYMGMT) return key_algorithms;
  if (operation == OP_SIGNATURE) return signature_algorithms;
  if (operation == OP_ASYM_CIPHER) return cipher_algorithms;
  if (operation == OP_KEYEXCH) return exchange_algorithms;
  return operation == OP_DECODER ? decoder_algorithms : NULL;
}

static void teardown(void *context) {
  provider_t *provider = context;
  hsm_close();
  libcrypto.OSSL_LIB_CTX_free(provider->software);
  free(provider);
}

/*
 * OpenSSL takes an algorithm from the provider that it queried first, and may sort providers by name. A program that names no provider must
 * get the default provider, so make OpenSSL query that one now. With `-provider cloudhsm -provider default`, it is not loaded yet.
 */
static void let_default_be_first(const OSSL_CORE_HANDLE *core, get_libctx_t *get_libctx) {
  if (get_libctx == NULL) return;
  libcrypto.ERR_set_mark();
  EVP_KEYMGMT *other = libcrypto.EVP_KEYMGMT_fetch(get_libctx(core), "RSA", NULL);
  if (other == NULL && libcrypto.OSSL_PROVIDER_try_load(get_libctx(core), "default", 1) != NULL) {
    other = libcrypto.EVP_KEYMGMT_fetch(get_libctx(core), "RSA", NULL);
  }
  libcrypto.EVP_KEYMGMT_free(other);
  libcrypto.EVP_SIGNATURE_free(libcrypto.EVP_SIGNATURE_fetch(get_libctx(core), "RSA", NULL));
  libcrypto.ERR_pop_to_mark();
}

EXPORTED int OSSL_provider_init(const OSSL_CORE_HANDLE *core, const OSSL_DISPATCH *in, const OSSL_DISPATCH **out,
                                void **context) {
  static const OSSL_DISPATCH functions[] = {
    FUNCTION(PROVIDER_TEARDOWN, teardown),   FUNCTION(PROVIDER_GETTABLE_PARAMS, gettable_params),
    FUNCTION(PROVIDER_GET_PARAMS, get_params), FUNCTION(PROVIDER_QUERY_OPERATION, query),
    FUNCTION(PROVIDER_GET_REASON_STRINGS, reason_strings), FUNCTIONS_END,
  };
  get_libctx_t *get_libctx = NULL;
  if (!libcrypto_find((const void *)in->function)) return 0;
  for (const OSSL_DISPATCH *each = in; each->function_id != 0; each++) {
    if (each->function_id == CORE_NEW_ERROR) new_error = (new_error_t *)each->function;
    if (each->function_id == CORE_VSET_ERROR) set_error = (set_error_t *)each->function;
    if (each->function_id == CORE_GET_LIBCTX) get_libctx = (get_libctx_t *)each->function;
  }
  provider_t *provider = calloc(1, sizeof *provider);
  if (provider == NULL) return 0;
  provider->core = core;
  provider->software = may_load(provider) ? libcrypto.OSSL_LIB_CTX_new_from_dispatch(core, in) : NULL;
  if (provider->software == NULL) {
    hsm_close();
    free(provider);
    return 0;
  }
  let_default_be_first(core, get_libctx);
  *out = functions;
  *context = provider;
  return 1;
}
