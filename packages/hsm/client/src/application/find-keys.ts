import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { placeOf } from '@hsmlab/domain/hsm'
import { type Rejection } from '@hsmlab/pkcs11'
import type { KeyFilter, KeyView } from '@hsmlab/protocol'
import type { ClientResult, ClusterKey, FoundKeys, KeyWindow } from '../api.ts'
import { TOO_FEW_HSMS } from '../failure.ts'
import { FIND_PAGE } from '../limits.ts'
import type { ApplicationState, HsmSession } from '../state.ts'
import { findOn, type KeyMatches, viewsOn } from './ask-keys.ts'
import { checkKey } from './first-holder.ts'
import { setHolders, staysDeleted } from './placements.ts'
import { sessionsWhere } from './ready-sessions.ts'
import { holdersNeeded } from './replicate.ts'
import { isReady } from './hsm-sessions.ts'
import { isLost, isTokenKey } from './session-keys.ts'

const serves = (application: ApplicationState, hsmSession: HsmSession): boolean =>
  isReady(application, hsmSession) && hsmSession.link.serving

/** An HSM that responded, with the handles of its matching keys in ascending order. */
type HsmMatches = KeyMatches & Readonly<{ hsmSession: HsmSession }>

const holds = ({ handles }: HsmMatches, handle: KeyHandle): boolean => handles[placeOf(handles, handle)] === handle

/** Returns the union of two ascending lists. */
const merged = (some: ReadonlyArray<KeyHandle>, others: ReadonlyArray<KeyHandle>): ReadonlyArray<KeyHandle> => {
  const all: KeyHandle[] = []
  let at = 0
  for (const handle of some) {
    for (let other = others[at]; other !== undefined && other <= handle; other = others[++at]) {
      if (other < handle) all.push(other)
    }
    all.push(handle)
  }
  return all.concat(others.slice(at))
}

/** Caches where a search found the key. An HSM that did not answer no longer counts for the next availability check. */
const learn = (application: ApplicationState, holders: ReadonlyArray<HsmSession>, key: KeyView): void => {
  const [[hsmSession], known] = [holders, application.sessionKeys.get(key.handle)]
  if (isTokenKey(key))
    setHolders(
      application,
      key.handle,
      holders.map(({ link }) => link),
    )
  else if (hsmSession !== undefined && (known === undefined || isLost(known))) {
    application.sessionKeys.set(key.handle, { hsmSession, incarnation: hsmSession.incarnation, tag: 0 })
  }
}

const coverageOf = (key: KeyView, holders: number, requested: number): ClusterKey['coverage'] => {
  if (!isTokenKey(key)) return 'session'
  return holders === requested ? 'full' : 'inconsistent'
}

/** Queries every HSM ("find-key operations go to all HSMs"). The first HSM also returns the attributes of the first keys. */
const askAll = async (
  application: ApplicationState,
  filter: KeyFilter,
  { skip = 0, keysOnly = false }: KeyWindow,
): Promise<E.Either<Rejection, ReadonlyArray<HsmMatches>>> => {
  const hsmSessions = await sessionsWhere(application, serves)
  if (E.isLeft(hsmSessions)) return hsmSessions
  const answers = await Promise.all(
    hsmSessions.right.map(async (hsmSession, i) => {
      const views = i === 0 && skip === 0 ? FIND_PAGE : 0
      return { hsmSession, found: await findOn(application, hsmSession, filter, { keysOnly, views }) }
    }),
  )
  const allMatches: HsmMatches[] = []
  let why: Rejection | undefined
  for (const { hsmSession, found } of answers) {
    if (E.isRight(found)) allMatches.push({ hsmSession, ...found.right })
    else why ??= found.left.failure
  }
  return allMatches.length === 0 && why !== undefined ? E.left(why) : E.right(allMatches)
}

/** Reads the attributes of `handles`, each from the first HSM that has the key and still responds. */
const viewsOf = async (
  application: ApplicationState,
  allMatches: ReadonlyArray<HsmMatches>,
  handles: ReadonlyArray<KeyHandle>,
): Promise<E.Either<Rejection, ReadonlyMap<KeyHandle, KeyView>>> => {
  const views = new Map<KeyHandle, KeyView>()
  for (const { keys } of allMatches) for (const key of keys) views.set(key.handle, key)
  let missing = handles.filter((handle) => !views.has(handle))
  let why: Rejection | undefined
  for (const hsmMatches of allMatches) {
    const held = missing.filter((handle) => holds(hsmMatches, handle))
    if (held.length === 0) continue
    const answer = await viewsOn(application, hsmMatches.hsmSession, held)
    if (E.isLeft(answer)) {
      why = answer.left.failure
      continue
    }
    for (const key of answer.right) views.set(key.handle, key)
    // A key missing from the response was deleted in the meantime, so no other HSM is queried for it.
    missing = missing.filter((handle) => !holds(hsmMatches, handle))
  }
  return missing.length > 0 && why !== undefined ? E.left(why) : E.right(views)
}

const needsCheck = ({ key }: ClusterKey): boolean => isTokenKey(key) && key.attributes.CKA_CLASS !== 'CKO_CERTIFICATE'

/** Runs the availability check for a search that too few HSMs answered. The check waits for an HSM that is about to reconnect. */
const checkFound = async (
  application: ApplicationState,
  keys: ReadonlyArray<ClusterKey>,
): Promise<Rejection | undefined> => {
  const found = keys.find(needsCheck)
  const checked = found && (await checkKey(application, found.key.handle))
  if (checked === undefined || E.isRight(checked)) return undefined
  const { message, cure, reasonCode } = checked.left
  return reasonCode === 'key-unavailable'
    ? { ...checked.left, message: TOO_FEW_HSMS, cure: `${message} ${cure}` }
    : undefined
}

/**
 * Finds keys on every HSM and returns the attributes of the keys in the window. Keys on too few HSMs are included; only their use is
 * refused. Keys that the application has deleted are omitted, even if an HSM that was offline still reports them.
 */
export const findKeysIn = async (
  application: ApplicationState,
  filter: KeyFilter,
  window: KeyWindow,
): ClientResult<FoundKeys> => {
  const { cluster, deletedKeys } = application
  const askedAt = cluster.now
  const allMatches = await askAll(application, filter, window)
  if (E.isLeft(allMatches)) return allMatches
  const holdersOf = (handle: KeyHandle) => allMatches.right.filter((hsmMatches) => holds(hsmMatches, handle))
  const isDeleted = (handle: KeyHandle): boolean =>
    deletedKeys.has(handle) && staysDeleted(application, handle, holdersOf(handle).length, askedAt)
  const union = allMatches.right.map(({ handles }) => handles).reduce(merged, [])
  const handles = deletedKeys.size === 0 ? union : union.filter((handle) => !isDeleted(handle))

  if (handles[0] !== undefined && handles.length === 1) window.onOnlyMatch?.(handles[0])

  const { skip = 0, limit = handles.length } = window
  const wanted = handles.slice(skip, skip + limit)
  const keys: ClusterKey[] = []
  for (let at = 0; at < wanted.length; at += FIND_PAGE) {
    const page = wanted.slice(at, at + FIND_PAGE)
    const views = await viewsOf(application, allMatches.right, page)
    if (E.isLeft(views)) return views
    for (const handle of page) {
      const key = views.right.get(handle)
      if (key === undefined) continue
      const matches = holdersOf(handle).map(({ hsmSession }) => hsmSession)
      learn(application, matches, key)
      const holders = matches.filter(
        ({ link }) => cluster.env.keySyncDelay?.isMissing(application, handle, link) !== true,
      )
      keys.push({ key, holders: holders.length, coverage: coverageOf(key, holders.length, allMatches.right.length) })
    }
  }
  const needed = window.checksAvailability === true ? keys.find(needsCheck) : undefined
  if (needed !== undefined) application.needs?.usesKey(cluster.clusterId, needed.key)
  const isChecked = window.checksAvailability === true && allMatches.right.length < holdersNeeded(application)
  const refused = isChecked ? await checkFound(application, keys) : undefined
  return refused === undefined ? E.right({ keys, total: handles.length }) : E.left(refused)
}

export const findKeys = async (
  application: ApplicationState,
  filter: KeyFilter,
): ClientResult<ReadonlyArray<ClusterKey>> => {
  const found = await findKeysIn(application, filter, {})
  return E.isLeft(found) ? found : E.right(found.right.keys)
}
