/*
 * CloudHSM's OpenSSL Dynamic Engine. OpenSSL reads key files itself, and calls the engine to sign with every RSA and EC key. If the key is
 * a reference to an HSM key, the HSMs sign.
 */
#include <stddef.h>

#include "failure.h"
#include "methods.h"

#define EXPORTED __attribute__((visibility("default")))

/* OSSL_DYNAMIC_VERSION and OSSL_DYNAMIC_OLDEST of OpenSSL 1.1.1 and 3. */
#define INTERFACE 0x00030000UL

/* OpenSSL's `dynamic_fns`, which it passes to each engine that it loads. */
typedef struct {
  /* An address inside libcrypto. */
  const void *static_state;
  void *allocate, *reallocate, *free;
} loader_t;

bool is_reference(const BIGNUM *secret, reference_t *reference) {
  unsigned char bytes[REFERENCE_BYTES];
  if (secret == NULL || (libcrypto.BN_num_bits(secret) + 7) / 8 != REFERENCE_BYTES) return false;
  libcrypto.BN_bn2bin(secret, bytes);
  return reference_read(bytes, sizeof bytes, reference);
}

static int destroy(ENGINE *engine) {
  (void)engine;
  hsm_close();
  rsa_method_free();
  ec_method_free();
  failures_unload();
  return 1;
}

EXPORTED unsigned long v_check(unsigned long version) { return version >= INTERFACE ? INTERFACE : 0; }

EXPORTED int bind_engine(ENGINE *engine, const char *id, const loader_t *loader) {
  (void)id;
  if (!libcrypto_find(loader->static_state)) return 0;
  failures_load();
  return libcrypto.ENGINE_set_id(engine, "cloudhsm") &&
         libcrypto.ENGINE_set_name(engine, "CloudHSM OpenSSL Engine") &&
         libcrypto.ENGINE_set_RSA(engine, rsa_method()) && libcrypto.ENGINE_set_EC(engine, ec_method()) &&
         libcrypto.ENGINE_set_destroy_function(engine, destroy);
}
