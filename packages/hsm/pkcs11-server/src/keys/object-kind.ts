import { fromBase64 } from '@hsmlab/base'
import { isEd25519Params } from '@hsmlab/crypto'
import type { KeyClass, ObjectAttributes, KeyType } from '@hsmlab/domain/hsm'

/** The columns of CloudHSM's attribute tables ("PKCS #11 library attributes tables"). */
export type KeyKind =
  | 'rsa-public'
  | 'rsa-private'
  | 'ec-public'
  | 'ec-private'
  | 'ed25519-public'
  | 'ed25519-private'
  | 'ml-dsa-public'
  | 'ml-dsa-private'
  | 'aes'
  | 'des3'
  | 'generic'

export type ObjectKind = KeyKind | 'certificate'

type Identity = Readonly<{ CKA_CLASS: KeyClass; CKA_KEY_TYPE: KeyType }>

/** The class and type of each kind of key. Ed25519 keys share them with EC keys, and differ only in the curve. */
export const IDENTITY: Readonly<Record<KeyKind, Identity>> = {
  'rsa-public': { CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_KEY_TYPE: 'CKK_RSA' },
  'rsa-private': { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_RSA' },
  'ed25519-public': { CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_KEY_TYPE: 'CKK_EC' },
  'ed25519-private': { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_EC' },
  'ec-public': { CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_KEY_TYPE: 'CKK_EC' },
  'ec-private': { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_EC' },
  'ml-dsa-public': { CKA_CLASS: 'CKO_PUBLIC_KEY', CKA_KEY_TYPE: 'CKK_CLOUDHSM_ML_DSA' },
  'ml-dsa-private': { CKA_CLASS: 'CKO_PRIVATE_KEY', CKA_KEY_TYPE: 'CKK_CLOUDHSM_ML_DSA' },
  aes: { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_AES' },
  des3: { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_DES3' },
  generic: { CKA_CLASS: 'CKO_SECRET_KEY', CKA_KEY_TYPE: 'CKK_GENERIC_SECRET' },
}

const BY_IDENTITY: ReadonlyMap<string, KeyKind> = new Map(
  (Object.keys(IDENTITY) as ReadonlyArray<KeyKind>).map((kind) => {
    const { CKA_CLASS, CKA_KEY_TYPE } = IDENTITY[kind]
    return [`${CKA_CLASS} ${CKA_KEY_TYPE}`, kind] as const
  }),
)

const EDWARDS: Readonly<Partial<Record<KeyKind, KeyKind>>> = {
  'ec-public': 'ed25519-public',
  'ec-private': 'ed25519-private',
}

/** Distinguishes Ed25519 from other EC keys, using the CKA_EC_PARAMS of the template or the key. */
export const onCurve = (kind: KeyKind, ecParams: Uint8Array | undefined): KeyKind =>
  ecParams !== undefined && isEd25519Params(ecParams) ? (EDWARDS[kind] ?? kind) : kind

/** Returns the kind of object with this class, type and curve, or `undefined` if there is no such kind. */
export const kindOf = ({ CKA_CLASS, CKA_KEY_TYPE, CKA_EC_PARAMS }: ObjectAttributes): ObjectKind | undefined => {
  if (CKA_CLASS === 'CKO_CERTIFICATE') return 'certificate'
  const kind = BY_IDENTITY.get(`${CKA_CLASS} ${CKA_KEY_TYPE}`)
  return kind && onCurve(kind, CKA_EC_PARAMS && fromBase64(CKA_EC_PARAMS))
}

/** The names of the kinds in error messages. */
export const KIND_NAMES: Readonly<Record<ObjectKind, string>> = {
  'rsa-public': 'an RSA public key',
  'rsa-private': 'an RSA private key',
  'ec-public': 'an EC public key',
  'ec-private': 'an EC private key',
  'ed25519-public': 'an Ed25519 public key',
  'ed25519-private': 'an Ed25519 private key',
  'ml-dsa-public': 'an ML-DSA public key',
  'ml-dsa-private': 'an ML-DSA private key',
  aes: 'an AES key',
  des3: 'a 3DES key',
  generic: 'a generic secret',
  certificate: 'a certificate',
}

export const isPublic = (kind: ObjectKind): boolean => kind.endsWith('-public')
export const isPrivate = (kind: ObjectKind): boolean => kind.endsWith('-private')
