import { type CkrName, type Rejection, rejection } from '@hsmlab/pkcs11'
import type { Username } from '../identifiers.ts'
import type { FixedAttributes, MutableAttributeName, MutableAttributes } from './attributes.ts'
import { flagHint, type HintedKey, setAttributeCommand, trustHint, usageRefusal } from './flag-hints.ts'
import { keyName } from './key-name.ts'
import type { Shares } from './key-record.ts'

/** The fields of a token or session key that access control reads. */
export type GuardedKey = Readonly<{
  handle?: number
  owner: Username
  shares: Shares
  fixed: Pick<FixedAttributes, 'CKA_CLASS'> & Partial<FixedAttributes>
  mutable: MutableAttributes
}>

/** The requesting user, or `undefined` if nobody is logged in. */
export type KeyUser = Readonly<{ username: string; role: string }> | undefined

/**
 * The requested use of a key. `extract` exports it under a wrapping key, `copy` creates another key with the same value, `read` returns its
 * attributes, and `modify` changes its attributes or shares.
 */
export type KeyFunction =
  | 'sign'
  | 'verify'
  | 'encrypt'
  | 'decrypt'
  | 'wrap'
  | 'unwrap'
  | 'derive'
  | 'extract'
  | 'copy'
  | 'modify'
  | 'delete'
  | 'read'

/** How much of a key a user sees: admins see references and labels of all keys ("key list", CloudHSM CLI). */
export type Visibility = 'all' | 'label' | 'none'

const isOwner = (key: GuardedKey, user: KeyUser): boolean => user?.role === 'crypto-user' && user.username === key.owner

const isShared = (key: GuardedKey, user: KeyUser): boolean =>
  user?.role === 'crypto-user' && Object.hasOwn(key.shares, user.username) && key.shares[user.username]?.shared === true

/** Public keys are visible to all, even without login; other keys to their owner and those they are shared with. */
export const visibility = (key: GuardedKey, user: KeyUser): Visibility => {
  if (key.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY') return 'all'
  if (isOwner(key, user) || isShared(key, user)) return 'all'
  return user?.role === 'admin' ? 'label' : 'none'
}

const FLAG_OF: Readonly<Partial<Record<KeyFunction, MutableAttributeName>>> = {
  sign: 'CKA_SIGN',
  verify: 'CKA_VERIFY',
  encrypt: 'CKA_ENCRYPT',
  decrypt: 'CKA_DECRYPT',
  wrap: 'CKA_WRAP',
  unwrap: 'CKA_UNWRAP',
  derive: 'CKA_DERIVE',
}

const NOT_VISIBLE = 'The key is not on this HSM, or this user is not allowed to see it.'
const VISIBILITY_HINT =
  'Users see only their own keys, keys shared with them, and public keys. Find the key again, or let its owner run: cloudhsm-cli key share --filter attr.label=LABEL --username USER --role crypto-user'

/** The refusal for an operation with a missing key. A hidden key gets the same refusal. */
export const NO_KEY_TO_USE = rejection('CKR_KEY_HANDLE_INVALID', NOT_VISIBLE, VISIBILITY_HINT)
/** Like `NO_KEY_TO_USE`, for reading, copying, changing or deleting an object. */
export const NO_OBJECT = rejection('CKR_OBJECT_HANDLE_INVALID', NOT_VISIBLE, VISIBILITY_HINT)

const invisible = (wanted: KeyFunction): Rejection =>
  wanted === 'read' || wanted === 'copy' || wanted === 'modify' || wanted === 'delete' ? NO_OBJECT : NO_KEY_TO_USE

export const NO_CRYPTO_USER = rejection(
  'CKR_USER_NOT_LOGGED_IN',
  'No crypto user is logged in, and only crypto users work with keys.',
  'Log in as a crypto user. The PIN of PKCS#11 is USER:PASSWORD.',
)

const isFalse = (code: CkrName, key: Partial<MutableAttributes>, flag: string, hint: string): Rejection =>
  rejection(code, `The ${keyName(key)} has ${flag} false.`, hint)

const hinted = ({ handle, owner, fixed, mutable }: GuardedKey): HintedKey => ({
  attributes: { ...fixed, ...mutable },
  handle,
  owner,
  hasQuorum: fixed.quorum !== undefined,
})

const final = (code: CkrName, { mutable }: GuardedKey, flag: MutableAttributeName): Rejection | undefined =>
  mutable[flag] === true
    ? undefined
    : isFalse(code, mutable, flag, `That cannot be undone. Make a new key with ${flag} true.`)

/**
 * Why `user` may not use `key` in this way, or `undefined` if the use is allowed ("Ownership and sharing": "Share a key using CloudHSM
 * CLI", "Delete a key using CloudHSM CLI").
 * - A key that the user cannot see is refused like a missing key.
 * - Users with whom a key is shared may only use and read it. Every crypto user may use public keys.
 * - Admins cannot use keys, and get CKR_USER_NOT_LOGGED_IN. `mayTrust` covers their changes of `CKA_TRUSTED`.
 */
export const mayUse = (key: GuardedKey, user: KeyUser, wanted: KeyFunction): Rejection | undefined => {
  const seen = visibility(key, user)
  if (wanted === 'read') return seen === 'none' ? invisible(wanted) : undefined
  if (user?.role !== 'crypto-user') return NO_CRYPTO_USER
  if (seen !== 'all') return invisible(wanted)
  return isOwner(key, user) ? denied(key, wanted) : deniedToOthers(key, wanted)
}

const denied = (key: GuardedKey, wanted: KeyFunction): Rejection | undefined => {
  const { mutable } = key
  if (wanted === 'modify') return final('CKR_ACTION_PROHIBITED', key, 'CKA_MODIFIABLE')
  if (wanted === 'extract') return final('CKR_KEY_UNEXTRACTABLE', key, 'CKA_EXTRACTABLE')
  if (wanted === 'delete' && !mutable.CKA_DESTROYABLE) {
    return isFalse('CKR_ACTION_PROHIBITED', mutable, 'CKA_DESTROYABLE', flagHint(hinted(key), 'CKA_DESTROYABLE'))
  }
  const flag = FLAG_OF[wanted]
  return flag === undefined || mutable[flag] === true ? undefined : usageRefusal(hinted(key), flag)
}

const FOR_OWNERS: Readonly<Partial<Record<KeyFunction, readonly [code: CkrName, action: string]>>> = {
  delete: ['CKR_ACTION_PROHIBITED', 'delete it'],
  modify: ['CKR_ACTION_PROHIBITED', 'change or share it'],
  copy: ['CKR_ACTION_PROHIBITED', 'copy it'],
  extract: ['CKR_KEY_NOT_WRAPPABLE', 'export it'],
  derive: ['CKR_KEY_FUNCTION_NOT_PERMITTED', 'derive keys from it'],
}

const deniedToOthers = (key: GuardedKey, wanted: KeyFunction): Rejection | undefined => {
  const forOwners = FOR_OWNERS[wanted]
  if (forOwners === undefined) return denied(key, wanted)
  const [code, action] = forOwners
  const message = `The ${keyName(key.mutable)} belongs to ${key.owner}, and only its owner may ${action}.`
  return rejection(code, message, `Log in as ${key.owner}.`)
}

/** Whether `wrapping` may wrap `payload`. `CKA_WRAP_WITH_TRUSTED` requires a wrapping key that an admin has marked as trusted. */
export const mayWrapWith = ({ mutable: payload }: GuardedKey, wrapping: GuardedKey): Rejection | undefined =>
  payload.CKA_WRAP_WITH_TRUSTED && !wrapping.mutable.CKA_TRUSTED
    ? rejection(
        'CKR_KEY_NOT_WRAPPABLE',
        `The ${keyName(payload)} has CKA_WRAP_WITH_TRUSTED true, and the wrapping ${keyName(wrapping.mutable)} has CKA_TRUSTED false.`,
        trustHint(hinted(wrapping)),
      )
    : undefined

export const TRUST_IS_FOR_ADMINS = rejection(
  'CKR_ATTRIBUTE_READ_ONLY',
  'CKA_TRUSTED is set by an admin, after a key was made.',
  `Leave the attribute out. An admin can then trust a secret or public token key: ${setAttributeCommand(undefined, 'trusted')}`,
)

/** Only admins may set or clear `CKA_TRUSTED`, on any key ("Trusted keys"). */
export const mayTrust = (key: GuardedKey, user: KeyUser): Rejection | undefined => {
  if (user?.role === 'admin') return final('CKR_ACTION_PROHIBITED', key, 'CKA_MODIFIABLE')
  return visibility(key, user) === 'none' ? NO_OBJECT : { ...TRUST_IS_FOR_ADMINS, cure: trustHint(hinted(key)) }
}
