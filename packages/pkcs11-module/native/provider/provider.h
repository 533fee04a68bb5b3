/* Declarations shared by the provider's source files. */
#ifndef HSMLAB_PROVIDER_H
#define HSMLAB_PROVIDER_H

#include "../keys/hsm.h"
#include "libcrypto.h"

/* One loaded provider. */
typedef struct {
  const OSSL_CORE_HANDLE *core;
  /* A library context without this provider, for all operations that need no private key. */
  OSSL_LIB_CTX *software;
} provider_t;

/* An HSM key, or an imported public key. Immutable after creation. */
typedef struct {
  _Atomic unsigned users;
  const provider_t *provider;
  EVP_PKEY *public;
  bool is_in_hsm;
  reference_t reference;
} pkey_t;

pkey_t *key_new(const provider_t *provider);
void key_share(pkey_t *key);
void key_free(pkey_t *key);

/* Both functions add an error to OpenSSL's queue and return 0. `why` comes from `refused` or keys/, so it is already logged. */
int fail(const provider_t *provider, const char *why);
int fail_unsupported(const provider_t *provider, const char *why);

/* The checks of strict mode. `accepts_version` needs a connection, or an instance on this host. */
bool accepts_version(const provider_t *provider);
bool may_load(const provider_t *provider);
bool is_active(const provider_t *provider);

/* Called when the provider or a key file is loaded. */
void follow_data_folder(void);

/* Rejects key generation. */
void *no_generation(void *provider);

extern const OSSL_ALGORITHM key_algorithms[], signature_algorithms[], decoder_algorithms[], cipher_algorithms[],
    exchange_algorithms[];

#define PROPERTIES "provider=cloudhsm"
#define UNSUPPORTED_NAME "CLOUDHSM-UNSUPPORTED"
#define RSA_NAMES "RSA:rsaEncryption:1.2.840.113549.1.1.1"
#define EC_NAMES "EC:id-ecPublicKey:1.2.840.10045.2.1"
#define ED25519_NAMES "ED25519:1.3.101.112"
#define ML_DSA_44_NAMES "ML-DSA-44:MLDSA44:2.16.840.1.101.3.4.3.17:id-ml-dsa-44"
#define ML_DSA_65_NAMES "ML-DSA-65:MLDSA65:2.16.840.1.101.3.4.3.18:id-ml-dsa-65"
#define ML_DSA_87_NAMES "ML-DSA-87:MLDSA87:2.16.840.1.101.3.4.3.19:id-ml-dsa-87"

#endif
