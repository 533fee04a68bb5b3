import test from 'ava'
import { CKF, CKM, type CkmName } from '@hsmlab/pkcs11'
import { mechanismInfo, mechanismTypes } from '../src/index.ts'

/**
 * The results of C_GetMechanismInfo with client SDK 5.18 and an hsm2m.medium in FIPS mode, as measured by CloudHSM users: mechanism,
 * minimum and maximum key size, functions. CKF_DIGEST and the EC flags were not measured.
 */
const MEASURED = `
CKM_AES_CBC 16 32 encrypt decrypt
CKM_AES_CBC_PAD 16 32 encrypt decrypt
CKM_AES_CMAC 16 32 sign verify derive
CKM_AES_CTR 16 32 encrypt decrypt
CKM_AES_ECB 16 32 encrypt decrypt
CKM_AES_GCM 16 32 encrypt decrypt wrap unwrap
CKM_AES_KEY_GEN 16 32 generate
CKM_AES_KEY_WRAP 16 32 wrap unwrap
CKM_AES_KEY_WRAP_PAD 16 32 wrap unwrap
CKM_DES3_ECB 24 24 encrypt decrypt
CKM_DES3_KEY_GEN 24 24 generate
CKM_ECDH1_DERIVE 224 521 derive
CKM_ECDSA 224 521 sign verify
CKM_ECDSA_SHA1 224 521 sign verify
CKM_ECDSA_SHA256 224 521 sign verify
CKM_ECDSA_SHA384 224 521 sign verify
CKM_ECDSA_SHA512 224 521 sign verify
CKM_EC_KEY_PAIR_GEN 256 521 generate-pair
CKM_GENERIC_SECRET_KEY_GEN 1 800 generate
CKM_RSA_AES_KEY_WRAP 2048 4096 wrap unwrap
CKM_RSA_PKCS 2048 4096 encrypt decrypt sign verify wrap unwrap
CKM_RSA_PKCS_KEY_PAIR_GEN 2048 4096 generate-pair
CKM_RSA_PKCS_OAEP 2048 4096 encrypt decrypt wrap unwrap
CKM_RSA_PKCS_PSS 2048 4096 sign verify
CKM_RSA_X_509 2048 4096 encrypt decrypt sign verify
CKM_SHA1_RSA_PKCS 2048 4096 sign verify
CKM_SHA1_RSA_PKCS_PSS 2048 4096 sign verify
CKM_SHA224_HMAC 1 800 sign
CKM_SHA256 0 0
CKM_SHA256_HMAC 1 800 sign
CKM_SHA256_RSA_PKCS 2048 4096 sign verify
CKM_SHA256_RSA_PKCS_PSS 2048 4096 sign verify
CKM_SHA384 0 0
CKM_SHA384_HMAC 1 800 sign
CKM_SHA384_RSA_PKCS 2048 4096 sign verify
CKM_SHA384_RSA_PKCS_PSS 2048 4096 sign verify
CKM_SHA512 0 0
CKM_SHA512_HMAC 1 800 sign
CKM_SHA512_RSA_PKCS 2048 4096 sign verify
CKM_SHA512_RSA_PKCS_PSS 2048 4096 sign verify
CKM_SHA_1 0 0
CKM_SHA_1_HMAC 1 64 sign
CKM_CLOUDHSM_SP800_108_COUNTER_KDF 1 800 derive
CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN 1312 2592 generate-pair
CKM_CLOUDHSM_ML_DSA 1312 2592 sign verify
CKM_CLOUDHSM_EXT_MU_ML_DSA 1312 2592 sign verify
CKM_CLOUDHSM_EDDSA 255 255 sign verify
CKM_CLOUDHSM_AES_GCM 16 32 encrypt decrypt wrap unwrap
CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD 16 32 wrap unwrap
CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD 16 32 wrap unwrap
CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD 16 32 wrap unwrap
`

const FLAGS = {
  encrypt: CKF.CKF_ENCRYPT,
  decrypt: CKF.CKF_DECRYPT,
  sign: CKF.CKF_SIGN,
  verify: CKF.CKF_VERIFY,
  generate: CKF.CKF_GENERATE,
  'generate-pair': CKF.CKF_GENERATE_KEY_PAIR,
  wrap: CKF.CKF_WRAP,
  unwrap: CKF.CKF_UNWRAP,
  derive: CKF.CKF_DERIVE,
}

for (const row of MEASURED.trim().split('\n')) {
  const [name = '', min, max, ...functions] = row.split(' ')
  test(`${name} is listed with the same info as in CloudHSM's library`, (t) => {
    const type = CKM[name as CkmName]
    const info = mechanismInfo(type)
    const advertised = Object.keys(FLAGS).filter(
      (each) => ((info?.flags ?? 0) & FLAGS[each as keyof typeof FLAGS]) !== 0,
    )
    t.true(mechanismTypes().includes(type))
    t.deepEqual([info?.minKeySize, info?.maxKeySize], [Number(min), Number(max)])
    t.deepEqual(advertised.toSorted(), functions.toSorted())
  })
}
