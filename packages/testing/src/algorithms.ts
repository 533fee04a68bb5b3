import { CKG, CKM, CKZ, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'

type HashBits = 256 | 384 | 512

export type KeyPairType = 'P-256' | 'P-384' | 'P-521' | 'secp256k1' | 'RSA-2048' | 'RSA-3072' | 'RSA-4096'
export type SecretKeyType = 'AES-128' | 'AES-192' | 'AES-256' | 'HMAC'
/** The salt of PSS is as long as its hash. */
export type SigningAlgorithm = `${'ECDSA' | 'RSA-PKCS1' | 'RSA-PSS' | 'HMAC'}-SHA${HashBits}`
export type EncryptionAlgorithm = 'AES-GCM' | `RSA-OAEP-SHA${HashBits}`

/** The values are the types of keys in fixtures. */
export const KEY_PAIR_TYPES: Readonly<Record<KeyPairType, string>> = {
  'P-256': 'ec-p256',
  'P-384': 'ec-p384',
  'P-521': 'ec-p521',
  secp256k1: 'ec-secp256k1',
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

type Mechanisms = Readonly<Record<string, Mechanism>>

const EMPTY = new Uint8Array(0)

const forEachHash = (make: (bits: HashBits) => Mechanisms): Mechanisms => ({ ...make(256), ...make(384), ...make(512) })

const padding = (bits: HashBits): Readonly<{ hash: number; mgf: number }> => ({
  hash: CKM[`CKM_SHA${bits}`],
  mgf: CKG[`CKG_MGF1_SHA${bits}`],
})

/** Throws a `TypeError` that lists the known names. */
export const lookUp = <A>(table: Readonly<Record<string, A>>, name: string): A => {
  const found = Object.hasOwn(table, name) ? table[name] : undefined
  if (found === undefined) throw new TypeError(`${name} is not one of ${Object.keys(table).toSorted().join(', ')}.`)
  return found
}

const SIGNING_MECHANISMS = forEachHash((bits) => ({
  [`ECDSA-SHA${bits}`]: { type: CKM[`CKM_ECDSA_SHA${bits}`], parameter: NO_PARAMETER },
  [`HMAC-SHA${bits}`]: { type: CKM[`CKM_SHA${bits}_HMAC`], parameter: NO_PARAMETER },
  [`RSA-PKCS1-SHA${bits}`]: { type: CKM[`CKM_SHA${bits}_RSA_PKCS`], parameter: NO_PARAMETER },
  [`RSA-PSS-SHA${bits}`]: {
    type: CKM[`CKM_SHA${bits}_RSA_PKCS_PSS`],
    parameter: { _tag: 'pss', ...padding(bits), saltLength: bits / 8 },
  },
}))

export const signingMechanism = (name: SigningAlgorithm): Mechanism => lookUp(SIGNING_MECHANISMS, name)

export const encryptionMechanism = (name: EncryptionAlgorithm, aad: Uint8Array = EMPTY): Mechanism => {
  if (aad.length > 0 && name !== 'AES-GCM') throw new TypeError('Only AES-GCM takes aad.')
  const gcm: Mechanism = { type: CKM.CKM_CLOUDHSM_AES_GCM, parameter: { _tag: 'gcm', iv: EMPTY, aad, tagBits: 128 } }
  const oaep = forEachHash((bits) => ({
    [`RSA-OAEP-SHA${bits}`]: {
      type: CKM.CKM_RSA_PKCS_OAEP,
      parameter: { _tag: 'oaep', ...padding(bits), source: CKZ.CKZ_DATA_SPECIFIED, sourceData: EMPTY },
    },
  }))
  return lookUp({ 'AES-GCM': gcm, ...oaep }, name)
}
