import { type KeyHandle, KeyHandleCodec } from '@hsmlab/domain'
import type { KeyView } from '@hsmlab/protocol'
import { keyShape, type KeyShape } from '../keys/key-shape.ts'
import { kindOf } from '../keys/object-kind.ts'
import type { ReadableObject } from '../keys/read-attributes.ts'

/** An object with a handle. `session` is the session that owns a session object, or 0 for a token object. */
export type KnownObject = ReadableObject & Readonly<{ object: number; handle: KeyHandle; session: number }>
export type KeyObject = KnownObject & Readonly<{ shape: KeyShape }>

/** The objects that one program knows on one token. */
export interface ObjectTable {
  readonly get: (object: number) => KnownObject | undefined
  /** Returns `undefined` if the object is not a key. */
  readonly key: (object: number) => KeyObject | undefined
  /** The key handle that an unknown object would have, or `undefined` if the number cannot be one. */
  readonly handleOf: (object: number) => KeyHandle | undefined
  /** Adds an object and returns its handle. The handle stays the same when the object changes. */
  readonly remember: (key: KeyView, session: number) => KnownObject
  /**
   * Adds a key that a search found on too few HSMs, and returns a handle that needs an availability check before its first use. If the
   * program has a handle that needs none, that one keeps working, and the result is another handle for the same key.
   */
  readonly rememberUnchecked: (key: KeyView) => KnownObject
  readonly needsCheck: (object: number) => boolean
  readonly markChecked: (object: number) => void
  /** The number of objects that belong to a session. */
  readonly sessionObjectCount: () => number
  readonly forget: (object: number) => void
  readonly forgetSession: (session: number) => void
  /** Forgets all objects that need a login: everything except public token keys and certificates. */
  readonly forgetPrivate: () => void
  /** Forgets all objects, and assigns different handles from now on. */
  readonly renumber: (firstObject: number) => void
}

const isKey = (known: KnownObject | undefined): known is KeyObject => known?.shape !== undefined

const isSeenByAll = ({ attributes }: KnownObject): boolean =>
  attributes.CKA_CLASS === 'CKO_CERTIFICATE' ||
  (attributes.CKA_CLASS === 'CKO_PUBLIC_KEY' && attributes.CKA_TOKEN === true)

/** `firstObject` is added to a key's handle. */
export const createObjectTable = (firstObject: number): ObjectTable => {
  const byObject = new Map<number, KnownObject>()
  const ofSessions = new Set<number>()
  /** The latest handle of each key that `rememberUnchecked` returned, by the key's first handle, until that handle passes the check. */
  const unchecked = new Map<number, number>()
  /** The first handle of a key, by its further handles. These count down from `first`, where no key has its handle. */
  const aliases = new Map<number, number>()
  let first = firstObject

  const originalOf = (object: number): number => aliases.get(object) ?? object
  const needsCheck = (object: number): boolean => unchecked.size > 0 && unchecked.get(originalOf(object)) === object

  const get = (object: number): KnownObject | undefined => {
    const known = byObject.get(originalOf(object))
    return known === undefined || known.object === object ? known : { ...known, object }
  }

  const forget = (object: number): void => {
    for (const each of [byObject, ofSessions, unchecked]) each.delete(originalOf(object))
  }

  const remember: ObjectTable['remember'] = ({ handle, attributes }, session) => {
    const object = first + handle
    const known = byObject.get(object)
    if (known?.attributes === attributes) return known
    const shape = keyShape(attributes)
    const entry: KnownObject = {
      object,
      handle,
      attributes,
      shape,
      kind: shape?.kind ?? kindOf(attributes),
      session: known?.session ?? session,
    }
    byObject.set(object, entry)
    if (entry.session !== 0) ofSessions.add(object)
    return entry
  }

  const addAlias = (object: number): number => {
    const alias = first - aliases.size - 1
    aliases.set(alias, object)
    return alias
  }

  return {
    get,
    key: (object) => {
      const known = get(object)
      return isKey(known) ? known : undefined
    },
    handleOf: (object) => {
      const handle = object - first
      return KeyHandleCodec.is(handle) ? handle : undefined
    },
    remember,
    rememberUnchecked: (key) => {
      const isKept = byObject.has(first + key.handle)
      const known = remember(key, 0)
      const object = unchecked.getOrInsertComputed(known.object, () => (isKept ? addAlias(known.object) : known.object))
      return { ...known, object }
    },
    needsCheck,
    markChecked: (object) => {
      if (needsCheck(object)) unchecked.delete(originalOf(object))
    },
    sessionObjectCount: () => ofSessions.size,
    forget,
    renumber: (next) => {
      first = next
      for (const each of [byObject, ofSessions, unchecked, aliases]) each.clear()
    },
    forgetSession: (session) => {
      for (const { object, session: owner } of byObject.values()) if (owner === session) forget(object)
    },
    forgetPrivate: () => {
      for (const known of byObject.values()) if (!isSeenByAll(known)) forget(known.object)
    },
  }
}
