import { CKG, CKM, CKZ, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'

type HashBits = 256 | 384 | 512

/** Ed25519 needs a cluster in non-FIPS mode: `hsmlab up --mode NON_FIPS`. */
export type KeyPairType = 'P-256' | 'P-384' | 'P-521' | 'secp256k1' | 'Ed25519' | 'RSA-2048' | 'RSA-3072' | 'RSA-4096'
export type SecretKeyType = 'AES-128' | 'AES-192' | 'AES-256' | 'HMAC'
/** The salt of PSS is as long as its hash. */
export type SigningAlgorithm = `${'ECDSA' | 'RSA-PKCS1' | 'RSA-PSS' | 'HMAC'}-SHA${HashBits}` | 'Ed25519'
export type DigestSigningAlgorithm = `${'ECDSA' | 'RSA-PKCS1' | 'RSA-PSS'}-SHA${HashBits}` | 'ECDSA'
export type EncryptionAlgorithm = 'AES-GCM' | `RSA-OAEP-SHA${HashBits}`
/** AES-KW is RFC 3394, as in WebCrypto. AES-KWP is RFC 5649, and takes keys of any length. */
export type WrappingAlgorithm = 'AES-KW' | 'AES-KWP' | `RSA-OAEP-SHA${HashBits}`
/** The wrapped bytes determine the size or the curve. */
export type UnwrappedKeyType = 'AES' | 'HMAC' | 'RSA' | 'EC'

/** The values are the types of keys in fixtures. */
export const KEY_PAIR_TYPES: Readonly<Record<KeyPairType, string>> = {
  'P-256': 'ec-p256',
  'P-384': 'ec-p384',
  'P-521': 'ec-p521',
  secp256k1: 'ec-secp256k1',
  Ed25519: 'ed25519',
  'RSA-2048': 'rsa-2048',
  'RSA-3072': 'rsa-3072',
  'RSA-4096': 'rsa-4096',
}
export const SECRET_KEY_TYPES: Readonly<Record<SecretKeyType, string>> = {
  'AES-128': 'aes-128',
  'AES-192': 'aes-192',
  'AES-256': 'aes-256',
  HMAC: 'generic-secret',
}
export const UNWRAPPED_KEY_TYPES: Readonly<Record<UnwrappedKeyType, string>> = {
  AES: 'aes',
  HMAC: 'generic-secret',
  RSA: 'rsa',
  EC: 'ec',
}

type Mechanisms<Name extends string> = Readonly<Record<Name, Mechanism>>

const EMPTY = new Uint8Array(0)

const plain = (type: number): Mechanism => ({ type, parameter: NO_PARAMETER })

const forEachHash = <Prefix extends string>(prefix: Prefix, make: (bits: HashBits) => Mechanism) =>
  Object.fromEntries(
    ([256, 384, 512] as const).map((bits) => [`${prefix}-SHA${bits}`, make(bits)]),
  ) as Mechanisms<`${Prefix}-SHA${HashBits}`>

const padding = (bits: HashBits): Readonly<{ hash: number; mgf: number }> => ({
  hash: CKM[`CKM_SHA${bits}`],
  mgf: CKG[`CKG_MGF1_SHA${bits}`],
})

const HASH_AND_SIGN = {
  ...forEachHash('ECDSA', (bits) => plain(CKM[`CKM_ECDSA_SHA${bits}`])),
  ...forEachHash('RSA-PKCS1', (bits) => plain(CKM[`CKM_SHA${bits}_RSA_PKCS`])),
  ...forEachHash('RSA-PSS', (bits) => ({
    type: CKM[`CKM_SHA${bits}_RSA_PKCS_PSS`],
    parameter: { _tag: 'pss', ...padding(bits), saltLength: bits / 8 },
  })),
}
const OAEP = forEachHash('RSA-OAEP', (bits) => ({
  type: CKM.CKM_RSA_PKCS_OAEP,
  parameter: { _tag: 'oaep', ...padding(bits), source: CKZ.CKZ_DATA_SPECIFIED, sourceData: EMPTY },
}))
const gcm = (aad: Uint8Array): Mechanism => ({
  type: CKM.CKM_CLOUDHSM_AES_GCM,
  parameter: { _tag: 'gcm', iv: EMPTY, aad, tagBits: 128 },
})

export const SIGNING_MECHANISMS: Mechanisms<SigningAlgorithm> = {
  ...HASH_AND_SIGN,
  ...forEachHash('HMAC', (bits) => plain(CKM[`CKM_SHA${bits}_HMAC`])),
  Ed25519: plain(CKM.CKM_CLOUDHSM_EDDSA),
}
export const DIGEST_MECHANISMS: Mechanisms<DigestSigningAlgorithm> = { ...HASH_AND_SIGN, ECDSA: plain(CKM.CKM_ECDSA) }
export const ENCRYPTION_MECHANISMS: Mechanisms<EncryptionAlgorithm> = { ...OAEP, 'AES-GCM': gcm(EMPTY) }
export const WRAPPING_MECHANISMS: Mechanisms<WrappingAlgorithm> = {
  ...OAEP,
  'AES-KW': plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD),
  'AES-KWP': plain(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD),
}

/** Throws a `TypeError` if the algorithm would ignore `aad`. */
export const encryptionMechanism = (name: EncryptionAlgorithm, aad: Uint8Array = EMPTY): Mechanism => {
  if (aad.length === 0) return ENCRYPTION_MECHANISMS[name]
  if (name !== 'AES-GCM') throw new TypeError('Only AES-GCM takes aad.')
  return gcm(aad)
}
