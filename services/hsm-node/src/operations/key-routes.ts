import * as E from 'fp-ts/lib/Either.js'
import { keyFault, type KeyForm, type KeyMaterial, materialOf } from '@hsmlab/crypto'
import {
  copiedKey,
  derivedKey,
  importedKey,
  type KeyOrigin,
  mayUse,
  type NewKey,
  unwrappedKey,
} from '@hsmlab/domain/hsm'
import type { KeyHandle } from '@hsmlab/domain'
import { type CkrName, refuse, type Rejection, rejection } from '@hsmlab/pkcs11'
import type { CreateKeyRequest } from '@hsmlab/protocol'
import { KEY_UNUSABLE } from './crypto-refusal.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { keyApprovals } from './key-approvals.ts'
import { useRefusal, visibleKey } from '../keys/key-use-checks.ts'
import { materialOfKey, wipe } from '../keys/key-material.ts'
import type { UsableKey } from '../keys/open-keys.ts'
import type { Session } from '../channel/session-table.ts'

/** A key that is not generated: its attributes and its value. */
export type FoundKey = Readonly<{ key: NewKey; material: KeyMaterial }>
type LookupResult = E.Either<Rejection, FoundKey>
type Request = Pick<CreateKeyRequest, 'mechanism' | 'template' | 'value'>

/** Explains why the bytes are not a valid key. */
type Explain = (form: KeyForm, bytes: Uint8Array) => string

const FIPS_RSA_BITS_MIN = 2048

/** Decodes the key in `bytes` and wipes them. Every error has the code `invalid`. */
const keyIn = (
  { engine, mode }: HsmCore,
  key: NewKey,
  bytes: Uint8Array,
  invalid: CkrName,
  explain: Explain,
): LookupResult => {
  const { CKA_CLASS: keyClass, CKA_KEY_TYPE: keyType } = key.fixed
  const form = { keyClass, keyType }
  const material = materialOf(form, bytes)
  const open = material && engine.open(material)
  if (material !== undefined && open !== undefined && E.isRight(open)) {
    const isTooSmall = keyType === 'CKK_RSA' && open.right.bits < FIPS_RSA_BITS_MIN && mode() !== 'NON_FIPS'
    open.right.close()
    if (!isTooSmall) {
      bytes.fill(0)
      return E.right({ key, material })
    }
  }
  const why = explain(form, bytes)
  bytes.fill(0)
  if (material !== undefined) wipe(material)
  return E.left(rejection(invalid, why))
}

/** One message for every error. Different messages would reveal the unwrapped bytes to an attacker (RFC 8017 §7.2). */
const invalidWrappedKey = ({ fixed }: NewKey): LookupResult => {
  const cause = `The unwrapped bytes are not a valid ${fixed.CKA_KEY_TYPE} key that an HSM takes.`
  const others = 'was wrapped by another key or mechanism, was altered, or has another type'
  return fixed.CKA_CLASS === 'CKO_PRIVATE_KEY'
    ? refuse(
        'CKR_WRAPPED_KEY_INVALID',
        `${cause} The key is not PKCS#8 in DER, ${others}, size or curve.`,
        'Convert a key in PKCS#1, SEC1 or PEM before you wrap it: openssl pkcs8 -topk8 -nocrypt -outform DER -in KEY -out NEW_KEY',
      )
    : refuse('CKR_WRAPPED_KEY_INVALID', `${cause} The key ${others} or size.`)
}

const unwrapped = async (
  core: HsmCore,
  base: UsableKey,
  { mechanism, template, value }: Request,
): Promise<LookupResult> => {
  const key = unwrappedKey(template, base)
  if (E.isLeft(key)) return key
  const payload = await core.engine.unwrap(base.open, mechanism, value)
  const found = E.isLeft(payload) ? payload : keyIn(core, key.right, payload.right, 'CKR_WRAPPED_KEY_INVALID', () => '')
  return E.isLeft(found) && found.left._tag === 'CKR_WRAPPED_KEY_INVALID' ? invalidWrappedKey(key.right) : found
}

const derived = async (core: HsmCore, base: UsableKey, { mechanism, template }: Request): Promise<LookupResult> => {
  const key = derivedKey(template, base)
  if (E.isLeft(key)) return key
  const { lengthBytes, ...attributes } = key.right
  const value = await core.engine.derive(base.open, mechanism, lengthBytes)
  return E.isLeft(value) ? value : keyIn(core, attributes, value.right, 'CKR_FUNCTION_FAILED', keyFault)
}

const copied = (
  core: HsmCore,
  session: Session,
  base: UsableKey,
  handle: KeyHandle,
  { template }: Request,
): LookupResult => {
  const key = copiedKey(base, template)
  if (E.isLeft(key)) return key
  const material = materialOfKey(core, session, handle)
  return material === undefined
    ? E.left(rejection('CKR_FUNCTION_FAILED', KEY_UNUSABLE))
    : E.right({ key: key.right, material })
}

/** The unwrapping, base or source key of a new key, if this session may use it for that purpose. */
const baseKey = (
  core: HsmCore,
  session: Session,
  by: Exclude<KeyOrigin['by'], 'import'>,
  { handle, mechanism }: CreateKeyRequest,
): E.Either<Rejection, UsableKey> => {
  const key = visibleKey(core, session, handle)
  if (E.isLeft(key)) return key
  const denied = mayUse(key.right, session.user, by)
  const refused = by === 'copy' ? denied : useRefusal(core, key.right, mechanism, by, denied)
  return refused === undefined ? key : E.left(refused)
}

/** The approvals that the creation of a key uses up. */
export const routeApprovals = (core: HsmCore, session: Session, { by, handle }: CreateKeyRequest) =>
  keyApprovals(core, session, 'key-management', by === 'unwrap' ? [handle] : [])

/** The reason why the creation is refused; `undefined`: it is allowed. */
export const routeRefusal = (core: HsmCore, session: Session, request: CreateKeyRequest): Rejection | undefined => {
  if (request.by === 'import') return undefined
  const base = baseKey(core, session, request.by, request)
  if (E.isLeft(base)) return base.left
  const approved = routeApprovals(core, session, request)
  return E.isLeft(approved) ? approved.left : undefined
}

/** Creates a key by import, unwrapping, derivation or copying. */
export const findKey = async (core: HsmCore, session: Session, request: CreateKeyRequest): Promise<LookupResult> => {
  const { by, handle, template, value } = request
  if (by === 'import') {
    const key = importedKey(template)
    return E.isLeft(key) ? key : keyIn(core, key.right, value, 'CKR_ATTRIBUTE_VALUE_INVALID', keyFault)
  }
  const base = baseKey(core, session, by, request)
  if (E.isLeft(base)) return base
  switch (by) {
    case 'unwrap':
      return unwrapped(core, base.right, request)
    case 'derive':
      return derived(core, base.right, request)
    case 'copy':
      return copied(core, session, base.right, handle as KeyHandle, request)
  }
}
