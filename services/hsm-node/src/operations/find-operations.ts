import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { KeyHandle } from '@hsmlab/domain'
import {
  type KeyRecord,
  matches,
  mayUse,
  NO_OBJECT,
  type ObjectAttributes,
  placeOf,
  rootDigest,
  sharedWith,
  visibility,
} from '@hsmlab/domain/hsm'
import type { KeyView, ReplyOf, RequestOf } from '@hsmlab/protocol'
import { certificateView } from './certificate-view.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { withCurrentCheckValue } from '../keys/current-check-value.ts'
import type { Handler } from './handler.ts'
import type { Session } from '../channel/session-table.ts'
import { whenSettled } from './when-settled.ts'

/** The maximum number of objects that one `findKeys` examines. Other requests wait meanwhile, for less than a millisecond. */
const FIND_LOOKS_MAX = 256
/** The maximum number of keys that one reply returns with their attributes. */
const FIND_VIEWS_MAX = 256
/** The maximum size of the attributes in one reply, in characters. Keys with many shares can be large. */
const FIND_FILL = 250_000

type Request = RequestOf<'findKeys'>
type Viewable = Readonly<Pick<KeyRecord, 'handle' | 'owner' | 'shares' | 'fixed' | 'mutable'>>

/** Omits the quorum, which is not an attribute. */
const attributesOf = ({ fixed: { quorum: _quorum, ...fixed }, mutable }: Viewable): ObjectAttributes => ({
  ...fixed,
  ...mutable,
})

/** A key as `session` sees it. Admins see only references and labels. */
const viewOf = (session: Session, key: Viewable, generation: number): KeyView => {
  const { quorum } = key.fixed
  const isWhole = visibility(key, session.user) !== 'label'
  return {
    handle: key.handle,
    generation,
    owner: key.owner,
    sharedWith: sharedWith(key),
    attributes: isWhole ? attributesOf(key) : { CKA_LABEL: key.mutable.CKA_LABEL },
    ...(isWhole && quorum && { quorum }),
  }
}

/** Session keys have no generations. */
const SESSION_KEY_GENERATION = 1

/** The key or certificate with this handle, as `session` sees it; `undefined`: missing or hidden. */
export const findView = (core: HsmCore, session: Session, handle: KeyHandle): KeyView | undefined => {
  const sessionKey = session.keys.get(handle)
  if (sessionKey !== undefined) return viewOf(session, sessionKey, SESSION_KEY_GENERATION)
  const certificate = core.log.state.certificates.get(handle)
  if (certificate !== undefined) return certificateView(core, certificate)
  const record = core.log.state.keys.get(handle)
  if (record === undefined || mayUse(record, session.user, 'read') !== undefined) return undefined
  return viewOf(session, withCurrentCheckValue(core, record), record.generation)
}

export const NO_KEY = E.left(NO_OBJECT)

/**
 * The latest reply of each session, because programs read a key's attributes one by one. Every change of a key replaces its record, and
 * every login replaces the user. A repeated reply is encoded only once.
 */
const latestReads = new WeakMap<
  Session,
  Readonly<{ record: Viewable; user: Session['user']; reply: ReplyOf<'getKey'> }>
>()

export const getKey: Handler<'getKey'> = (core, session, { handle }) =>
  whenSettled(core, () => {
    const record = session.keys.get(handle) ?? core.log.state.keys.get(handle)
    const latest = latestReads.get(session)
    if (latest !== undefined && latest.record === record && latest.user === session.user) return E.right(latest.reply)
    const key = findView(core, session, handle)
    if (key === undefined) return NO_KEY
    const reply = { key }
    if (record !== undefined) latestReads.set(session, { record, user: session.user, reply })
    return E.right(reply)
  })

/** Like `matches`, without a copy of the key's attributes. */
const hasAll = (wanted: ObjectAttributes, { fixed, mutable }: Viewable): boolean => {
  for (const each in wanted) {
    const name = each as keyof ObjectAttributes
    const held = (mutable as ObjectAttributes)[name] ?? (fixed as ObjectAttributes)[name]
    if (wanted[name] !== undefined && held !== wanted[name]) return false
  }
  return true
}

/** True if the object with this handle matches the filter and is visible to `session`. */
const isFound = (
  core: HsmCore,
  session: Session,
  { filter: { handle: reference, attributes: wanted = {} }, keysOnly = false }: Request,
  handle: KeyHandle,
): boolean => {
  const { keys, certificates } = core.log.state
  const key = session.keys.get(handle) ?? keys.get(handle)
  if (key !== undefined) {
    if (mayUse(key, session.user, 'read') !== undefined) return false
    if (wanted.CKA_CHECK_VALUE === undefined) return hasAll(wanted, key)
    // A key reference file has the handle and the check value of its time, which may be the stored one.
    return hasAll(wanted, withCurrentCheckValue(core, key)) || (reference !== undefined && hasAll(wanted, key))
  }
  const certificate = certificates.get(handle)
  if (certificate === undefined || keysOnly) return false
  return matches(wanted, certificateView(core, certificate).attributes)
}

/** Handles of possible matches, in rising order. All session keys are included, because they are few. */
const candidatesOf = (core: HsmCore, session: Session, { filter, among, after }: Request): ReadonlyArray<KeyHandle> => {
  if (filter.handle !== undefined) return [filter.handle]
  if (among !== undefined) return among
  const tokenObjects = core.log.keys.candidates(filter.attributes ?? {})
  if (session.keys.size === 0) return tokenObjects
  // Takes one handle more than a page, to detect whether the search continues.
  const from = placeOf(tokenObjects, after + 1)
  return [...tokenObjects.slice(from, from + FIND_LOOKS_MAX + 1), ...session.keys.keys()].sort((a, b) => a - b)
}

/** The size of a view's attribute names, numbers and flags, in characters. */
const VIEW_FRAME = 800

/** Estimates the length of a view's JSON. */
const sizeOf = ({ attributes, sharedWith: users }: KeyView): number => {
  let size = VIEW_FRAME
  for (const name of users) size += name.length + 3
  for (const name in attributes) {
    const value = attributes[name as keyof ObjectAttributes]
    if (typeof value === 'string') size += value.length
  }
  return size
}

const viewsOf = (
  core: HsmCore,
  session: Session,
  handles: ReadonlyArray<KeyHandle>,
  limit: number,
): ReadonlyArray<KeyView> => {
  const keys: KeyView[] = []
  let size = 0
  for (const handle of handles) {
    if (keys.length >= Math.min(limit, FIND_VIEWS_MAX) || size >= FIND_FILL) break
    const view = findView(core, session, handle)
    if (view === undefined) continue
    keys.push(view)
    size += sizeOf(view)
  }
  return keys
}

/** One page of matches: their handles, and the attributes of the first ones. */
export const findKeys: Handler<'findKeys'> = (core, session, request) =>
  whenSettled(core, (): E.Either<never, ReplyOf<'findKeys'>> => {
    const { handle: wanted } = request.filter
    if (wanted !== undefined && core.log.state.tombstones.has(wanted)) {
      return E.right({ handles: [], keys: [], more: false, isDeleted: true })
    }
    const candidates = candidatesOf(core, session, request)
    const from = placeOf(candidates, request.after + 1)
    const looked = candidates.slice(from, from + FIND_LOOKS_MAX)
    const handles = looked.filter((handle) => isFound(core, session, request, handle))
    const keys = viewsOf(core, session, handles, request.limit)
    const lookedTo = from + looked.length < candidates.length ? looked.at(-1) : undefined
    return E.right(lookedTo === undefined ? { handles, keys, more: false } : { handles, keys, more: true, lookedTo })
  })

/** Requires a login ("HSM user permissions table for CloudHSM CLI": sync status). */
export const keyDigest: Handler<'keyDigest'> = (core) =>
  whenSettled(core, () =>
    E.right({
      digest: toBase64(rootDigest(core.log.keys.digest())),
      keys: core.log.state.keys.size,
      position: core.log.revision(),
    }),
  )
