import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { placeOf } from '@hsmlab/domain/hsm'
import type { Rejection } from '@hsmlab/pkcs11'
import type { KeyFilter, KeyView } from '@hsmlab/protocol'
import type { ClientResult, ClusterKey, FoundKeys, KeyWindow } from '../face.ts'
import { FIND_PAGE } from '../limits.ts'
import type { ApplicationState, SessionSlot } from '../state.ts'
import { findOn, type Found, viewsOn } from './ask-keys.ts'
import { addHolder } from './placements.ts'
import { slotsThat } from './ready-slots.ts'
import { isReady } from './slots.ts'
import { isTokenKey } from './session-keys.ts'

const serves = (application: ApplicationState, slot: SessionSlot): boolean =>
  isReady(application, slot) && slot.link.serving

/** An HSM that answered, with the handles of its matches in rising order. */
type Witness = Found & Readonly<{ slot: SessionSlot }>

const holds = ({ handles }: Witness, handle: KeyHandle): boolean => handles[placeOf(handles, handle)] === handle

/** The union of two rising lists. */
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

const learn = (application: ApplicationState, slot: SessionSlot, key: KeyView): void => {
  if (isTokenKey(key)) addHolder(application, key.handle, slot.link)
  else if (!application.sessionKeys.has(key.handle)) {
    application.sessionKeys.set(key.handle, { slot, incarnation: slot.incarnation, tag: 0 })
  }
}

const coverageOf = (key: KeyView, holders: number, asked: number): ClusterKey['coverage'] => {
  if (!isTokenKey(key)) return 'session'
  return holders === asked ? 'full' : 'inconsistent'
}

/**
 * Asks every HSM ("find-key operations go to all HSMs"). The first HSM also returns the attributes of the first keys.
 */
const askAll = async (
  application: ApplicationState,
  filter: KeyFilter,
  { skip = 0, keysOnly = false }: KeyWindow,
): Promise<E.Either<Rejection, ReadonlyArray<Witness>>> => {
  const slots = await slotsThat(application, serves)
  if (E.isLeft(slots)) return slots
  const answers = await Promise.all(
    slots.right.map(async (slot, i) => {
      const views = i === 0 && skip === 0 ? FIND_PAGE : 0
      return { slot, found: await findOn(application, slot, filter, { keysOnly, views }) }
    }),
  )
  const witnesses: Witness[] = []
  let why: Rejection | undefined
  for (const { slot, found } of answers) {
    if (E.isRight(found)) witnesses.push({ slot, ...found.right })
    else why ??= found.left.failure
  }
  return witnesses.length === 0 && why !== undefined ? E.left(why) : E.right(witnesses)
}

/** The attributes of `handles`, each from the first HSM that holds the key and still answers. */
const viewsOf = async (
  application: ApplicationState,
  witnesses: ReadonlyArray<Witness>,
  handles: ReadonlyArray<KeyHandle>,
): Promise<E.Either<Rejection, ReadonlyMap<KeyHandle, KeyView>>> => {
  const views = new Map<KeyHandle, KeyView>()
  for (const { keys } of witnesses) for (const key of keys) views.set(key.handle, key)
  let missing = handles.filter((handle) => !views.has(handle))
  let why: Rejection | undefined
  for (const witness of witnesses) {
    const held = missing.filter((handle) => holds(witness, handle))
    if (held.length === 0) continue
    const answer = await viewsOn(application, witness.slot, held)
    if (E.isLeft(answer)) {
      why = answer.left.failure
      continue
    }
    for (const key of answer.right) views.set(key.handle, key)
    // A missing key was deleted in the meantime. Other HSMs are not asked for it.
    missing = missing.filter((handle) => !holds(witness, handle))
  }
  return missing.length > 0 && why !== undefined ? E.left(why) : E.right(views)
}

/**
 * Finds keys on every HSM and returns the attributes of the keys in the window. Keys with too few holders are included;
 * only their use is refused. Keys deleted through this client are left out, even if an HSM that was away still shows
 * them.
 */
export const findKeysIn = async (
  application: ApplicationState,
  filter: KeyFilter,
  window: KeyWindow,
): ClientResult<FoundKeys> => {
  const witnesses = await askAll(application, filter, window)
  if (E.isLeft(witnesses)) return witnesses
  const { deleted } = application.cluster
  const union = witnesses.right.map(({ handles }) => handles).reduce(merged, [])
  const handles = deleted.size === 0 ? union : union.filter((handle) => !deleted.has(handle))

  const { skip = 0, limit = handles.length } = window
  const wanted = handles.slice(skip, skip + limit)
  const keys: ClusterKey[] = []
  for (let at = 0; at < wanted.length; at += FIND_PAGE) {
    const page = wanted.slice(at, at + FIND_PAGE)
    const views = await viewsOf(application, witnesses.right, page)
    if (E.isLeft(views)) return views
    for (const handle of page) {
      const key = views.right.get(handle)
      if (key === undefined) continue
      const holders = witnesses.right.filter((witness) => holds(witness, handle))
      for (const { slot } of holders) learn(application, slot, key)
      keys.push({ key, holders: holders.length, coverage: coverageOf(key, holders.length, witnesses.right.length) })
    }
  }
  return E.right({ keys, total: handles.length })
}

export const findKeys = async (
  application: ApplicationState,
  filter: KeyFilter,
): ClientResult<ReadonlyArray<ClusterKey>> => {
  const found = await findKeysIn(application, filter, {})
  return E.isLeft(found) ? found : E.right(found.right.keys)
}
