import type { HashName } from '../../hashes.ts'
import type { Check } from './check.ts'
import * as ciphers from './cipher-checks.ts'
import * as derivations from './derivation-checks.ts'
import * as signatures from './signature-checks.ts'

/** How a file is checked. `rest`: why some or all of its tests do not apply to CloudHSM. */
export type WycheproofPlan = Readonly<{ check: Check | undefined; rest: string }>

const checked = (check: Check, names: string, rest = ''): ReadonlyArray<readonly [string, WycheproofPlan]> =>
  names.split(/\s+/).map((name) => [name, { check, rest }])

const hmac = (hash: HashName, name: string) => checked(ciphers.hmac(hash), name, 'MACs that were cut short')

const CONTEXT = 'a context, which CloudHSM does not take, and no µ to go by'
const MIXED_OAEP = 'one hash for OAEP, another one for its mask'

/** Every file, by its name without `_test.json`. */
export const WYCHEPROOF_FILES: ReadonlyMap<string, WycheproofPlan> = new Map([
  ...checked(ciphers.aesCbc, 'aes_cbc_pkcs5'),
  ...checked(ciphers.aesCmac, 'aes_cmac', 'MACs that were cut short, keys of no AES length'),
  ...checked(ciphers.aesGcm, 'aes_gcm', 'IVs of no bytes or more than 256'),
  ...checked(ciphers.aesWrap, 'aes_wrap'),
  ...checked(ciphers.aesWrapPadded, 'aes_kwp'),
  ...checked(derivations.curveParameters, 'ec_prime_order_curves', 'curves that CloudHSM does not have'),
  ...checked(derivations.ecdhOfSpki, 'ecdh_secp224r1 ecdh_secp256k1 ecdh_secp256r1 ecdh_secp384r1 ecdh_secp521r1'),
  ...checked(
    derivations.ecdhOfPoint,
    'ecdh_secp224r1_ecpoint ecdh_secp256r1_ecpoint ecdh_secp384r1_ecpoint ecdh_secp521r1_ecpoint',
  ),
  ...checked(
    signatures.ecdsaInDer,
    `ecdsa_secp224r1_sha224 ecdsa_secp224r1_sha256 ecdsa_secp224r1_sha512 ecdsa_secp256k1_sha256 ecdsa_secp256k1_sha512
     ecdsa_secp256r1_sha256 ecdsa_secp256r1_sha512 ecdsa_secp384r1_sha256 ecdsa_secp384r1_sha384 ecdsa_secp384r1_sha512
     ecdsa_secp521r1_sha512`,
  ),
  ...checked(
    signatures.ecdsa,
    `ecdsa_secp224r1_sha224_p1363 ecdsa_secp224r1_sha256_p1363 ecdsa_secp224r1_sha512_p1363
     ecdsa_secp256k1_sha256_p1363 ecdsa_secp256k1_sha512_p1363 ecdsa_secp256r1_sha256_p1363
     ecdsa_secp256r1_sha512_p1363 ecdsa_secp384r1_sha384_p1363 ecdsa_secp384r1_sha512_p1363
     ecdsa_secp521r1_sha512_p1363`,
  ),
  ...checked(signatures.ed25519, 'ed25519'),
  ...hmac('SHA-1', 'hmac_sha1'),
  ...hmac('SHA-224', 'hmac_sha224'),
  ...hmac('SHA-256', 'hmac_sha256'),
  ...hmac('SHA-384', 'hmac_sha384'),
  ...hmac('SHA-512', 'hmac_sha512'),
  ...checked(signatures.mlDsaSign, 'mldsa_44_sign_seed mldsa_65_sign_seed mldsa_87_sign_seed', CONTEXT),
  ...checked(signatures.mlDsaVerify, 'mldsa_44_verify mldsa_65_verify mldsa_87_verify', CONTEXT),
  ...checked(derivations.pbkdf2, 'pbkdf2_hmacsha256'),
  ['pbkdf2_hmacsha512', { check: undefined, rest: 'passwords are derived with SHA-256' }],
  ['primality', { check: undefined, rest: 'no mechanism tests primes' }],
  ...checked(
    ciphers.rsaOaep,
    `rsa_oaep_2048_sha1_mgf1sha1 rsa_oaep_2048_sha224_mgf1sha224 rsa_oaep_2048_sha256_mgf1sha256
     rsa_oaep_2048_sha384_mgf1sha384 rsa_oaep_2048_sha512_mgf1sha512 rsa_oaep_3072_sha256_mgf1sha256
     rsa_oaep_3072_sha512_mgf1sha512 rsa_oaep_4096_sha256_mgf1sha256 rsa_oaep_4096_sha512_mgf1sha512`,
  ),
  ...checked(ciphers.rsaOaep, 'rsa_oaep_misc', `keys of less than 2048 bits, ${MIXED_OAEP}`),
  ...[
    'rsa_oaep_2048_sha224_mgf1sha1',
    'rsa_oaep_2048_sha256_mgf1sha1',
    'rsa_oaep_2048_sha384_mgf1sha1',
    'rsa_oaep_2048_sha512_mgf1sha1',
    'rsa_oaep_3072_sha256_mgf1sha1',
    'rsa_oaep_3072_sha512_mgf1sha1',
    'rsa_oaep_4096_sha256_mgf1sha1',
    'rsa_oaep_4096_sha512_mgf1sha1',
  ].map((name) => [name, { check: undefined, rest: MIXED_OAEP }] as const),
  ...checked(ciphers.rsaPkcs1, 'rsa_pkcs1_2048 rsa_pkcs1_3072 rsa_pkcs1_4096'),
  ...checked(signatures.rsaSign, 'rsa_pkcs1_2048_sig_gen rsa_pkcs1_3072_sig_gen rsa_pkcs1_4096_sig_gen'),
  ...checked(
    signatures.rsaPss,
    `rsa_pss_2048_sha1_mgf1_20 rsa_pss_2048_sha256_mgf1_0 rsa_pss_2048_sha256_mgf1_32 rsa_pss_2048_sha384_mgf1_48
     rsa_pss_3072_sha256_mgf1_32 rsa_pss_4096_sha256_mgf1_32 rsa_pss_4096_sha384_mgf1_48 rsa_pss_4096_sha512_mgf1_32
     rsa_pss_4096_sha512_mgf1_64 rsa_pss_misc`,
  ),
  ...checked(
    signatures.rsaSignature,
    `rsa_signature_2048_sha224 rsa_signature_2048_sha256 rsa_signature_2048_sha384 rsa_signature_2048_sha512
     rsa_signature_3072_sha256 rsa_signature_3072_sha384 rsa_signature_3072_sha512 rsa_signature_4096_sha256
     rsa_signature_4096_sha384 rsa_signature_4096_sha512`,
  ),
])
