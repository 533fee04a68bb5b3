/** After a reset, the HSMs give out the same handles again. A key from before it may still exist, or its handle may name another key. */
import { HsmError } from '@hsmlab/node-client'
import type { HsmKey, StoredKey } from '@hsmlab/node-client/for-kits'

export interface StaleKeys {
  /** Remembers the keys in the result of a call of `method`. */
  readonly note: (method: string, result: unknown) => void
  readonly onReset: () => void
  /** Rejects if the key is from before a reset, and its handle names another key now. Other keys need no call, and give `undefined`. */
  readonly check: (
    key: HsmKey & Partial<StoredKey>,
    getKey: (handle: number) => Promise<StoredKey>,
  ) => Promise<void> | undefined
}

const CREATES_KEYS = /^(?:generate|unwrap|derive|create|copy)Key/
const IDENTIFYING = ['CKA_CLASS', 'CKA_KEY_TYPE', 'CKA_CHECK_VALUE'] as const
const REPLACED =
  'This key ended with a reset, and another key has its handle now. Generate or find the key in each test.'

export const staleKeys = (): StaleKeys => {
  /** The number of resets before each key was last seen, by its attributes. */
  const seenAfter = new WeakMap<object, number>()
  /** The same at the creation of each handle's newest key, because an HMAC key has no check value. */
  const createdAfter = new Map<number, number>()
  let resets = 0
  const note: StaleKeys['note'] = (method, value) => {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return
    if (!('handle' in value && 'attributes' in value)) return Object.values(value).forEach((each) => note(method, each))
    const { handle, attributes } = value as StoredKey
    seenAfter.set(attributes, resets)
    if (CREATES_KEYS.test(method)) createdAfter.set(handle, resets)
  }
  return {
    note,
    onReset: () => void (resets += 1),
    check: ({ handle, attributes = {} }, getKey) => {
      const seen = seenAfter.get(attributes) ?? resets
      if (seen === resets) return undefined
      return getKey(handle).then((current) => {
        const isOther = IDENTIFYING.some((name) => current.attributes[name] !== attributes[name])
        if (isOther || (createdAfter.get(handle) ?? seen) > seen) throw new HsmError('CKR_KEY_HANDLE_INVALID', REPLACED)
        return void seenAfter.set(attributes, resets)
      })
    },
  }
}
