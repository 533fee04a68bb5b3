import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import { materialOf, publicForm, wrappedForm } from '@hsmlab/crypto'
import {
  type AttributedKey,
  copiedKey,
  derivedKey,
  importedKey,
  type NewKey,
  NO_KEY_TO_USE,
  revealRefusal,
  sensitiveRefusal,
  unwrappedKey,
  wrapRefusal,
} from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import { refuse } from '@hsmlab/pkcs11'
import type { KeyView } from '@hsmlab/protocol'
import { type SoftKey, softKey } from './soft-key.ts'
import { addKey, type SoftResult, type SoftAccess, takeHandle } from './soft-state.ts'

const userOf = ({ view }: SoftKey) => ({ username: view.owner, role: 'crypto-user' })

/** The soft token has no shared keys. */
const guarded = ({ made, view }: SoftKey): AttributedKey => ({ ...made, owner: view.owner, shares: {} })

/** The wrapped form of a key, or the reason for a refusal. */
const payloadOf = (key: SoftKey, wrappingKey: SoftKey): SoftResult<Uint8Array> => {
  const refusal = wrapRefusal(guarded(key), guarded(wrappingKey), userOf(key))
  const payload = wrappedForm(key.material)
  if (refusal !== undefined) return E.left(refusal)
  invariant(payload !== undefined, 'only public keys have no wrapped form')
  return E.right(payload)
}

type ExchangeCalls = Pick<
  Application,
  'wrapKey' | 'unwrapKey' | 'deriveKey' | 'createKey' | 'copyKey' | 'changeKey' | 'revealKey'
>

/** Imports, wraps, unwraps and derives keys by the HSM's rules. */
export const exchangeCalls = ({ state, asUser, withKey }: SoftAccess): ExchangeCalls => {
  /** Stores a new key with these attributes and the value in `bytes`. */
  const keep = (made: NewKey, bytes: Uint8Array, owner: Username, tag: number): SoftResult<KeyView> => {
    const { CKA_CLASS, CKA_KEY_TYPE } = made.fixed
    const material = materialOf({ keyClass: CKA_CLASS, keyType: CKA_KEY_TYPE }, bytes)
    if (material === undefined) return refuse('CKR_ATTRIBUTE_VALUE_INVALID', 'The value is not a key of this kind.')
    return addKey(state, { made, material, handle: takeHandle(state), owner, tag })
  }

  return {
    wrapKey: (wrappingHandle, mechanism, handle) =>
      withKey('wrapKey', wrappingHandle, (wrappingKey) => {
        const key = state.keys.get(handle)
        const payload = key === undefined ? E.left(NO_KEY_TO_USE) : payloadOf(key, wrappingKey)
        return E.isLeft(payload) ? payload : state.engine.wrap(wrappingKey.open, mechanism, payload.right)
      }),
    unwrapKey: (handle, mechanism, wrapped, template, { tag }) =>
      withKey('unwrapKey', handle, async ({ open, made, view }) => {
        const unwrapped = unwrappedKey(template, made)
        if (E.isLeft(unwrapped)) return unwrapped
        const payload = await state.engine.unwrap(open, mechanism, wrapped)
        if (E.isLeft(payload)) return payload
        const kept = keep(unwrapped.right, payload.right, view.owner, tag)
        return E.isLeft(kept) ? E.left({ ...kept.left, _tag: 'CKR_WRAPPED_KEY_INVALID' }) : kept
      }),
    deriveKey: (handle, mechanism, template, { tag }) =>
      withKey('deriveKey', handle, async ({ open, made, view }) => {
        const derived = derivedKey(template, made)
        if (E.isLeft(derived)) return derived
        const value = await state.engine.derive(open, mechanism, derived.right.lengthBytes)
        return E.isLeft(value) ? value : keep(derived.right, value.right, view.owner, tag)
      }),
    createKey: (template, value, { tag }) =>
      asUser('createKey', (owner) => {
        const imported = importedKey(template)
        return E.isLeft(imported) ? imported : keep(imported.right, value, owner, tag)
      }),
    copyKey: (handle, template, { tag }) =>
      withKey('copyKey', handle, ({ material, made, view }) => {
        const copied = copiedKey(made, template)
        if (E.isLeft(copied)) return copied
        return addKey(state, { made: copied.right, material, handle: takeHandle(state), owner: view.owner, tag })
      }),
    // Changes follow the rules for copies.
    changeKey: (handle, change) =>
      withKey('changeKey', handle, ({ open, material, made, view, tag }) => {
        if (!('attributes' in change))
          return refuse('CKR_FUNCTION_NOT_SUPPORTED', 'The soft token changes only attributes.')
        const changed = copiedKey(made, { ...change.attributes, CKA_TOKEN: made.fixed.CKA_TOKEN })
        if (E.isLeft(changed)) return changed
        const key = { made: changed.right, material, handle, owner: view.owner, tag }
        state.keys.set(handle, softKey(state.engine, open, key))
        return E.right(undefined)
      }),
    revealKey: (handle) =>
      withKey('revealKey', handle, (key) => {
        const refusal = revealRefusal(guarded(key), userOf(key))
        const value = wrappedForm(key.material) ?? publicForm(key.material)
        return refusal === undefined && value !== undefined
          ? E.right(value)
          : E.left(refusal ?? sensitiveRefusal(key.made.mutable))
      }),
  }
}
