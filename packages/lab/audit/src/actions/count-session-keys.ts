/**
 * Replaces the actions on session keys by counts. A program that wraps a data key for each message creates, exports and deletes thousands of
 * them. These actions change nothing that the cluster stores, and a list of them hides the actions that do.
 *
 * A session key is still listed if it can give access to a token key:
 *
 * 1. It has the value of a token key, or is the other half of one.
 * 2. A token key was wrapped under it, or was unwrapped or derived with it. The same applies to the keys that protect such a session key.
 * 3. It was unwrapped after a token key was wrapped, so it may have that key's value. In this case only its exports are listed.
 * 4. It was wrapped under a key K, under which a token key or a key of the cases 1 and 2 was later unwrapped (`session-origins.ts`). In
 *    this case only its exports other than the wraps under K are listed.
 *
 * A key without a record is a session key only if its creation says so. Otherwise its record may be in a log that cannot be read.
 */

import type { HsmKey } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Material } from '../keys/material.ts'
import { originFinder } from '../keys/session-origins.ts'
import { type Action, ALL_SESSION_KEYS, byTime } from './action.ts'
import { keyText } from './hsm-key-actions.ts'

const MINUTE_MICROS = 60_000_000

const isSessionKey = ({ record, made }: HsmKey): boolean => record === undefined && made !== undefined

/** `listed` has the token keys, and the session keys of the cases 1 and 2. `origins` has the values of case 4, with the keys K. */
const keysToList = (index: KeyIndex, selected: ReadonlyArray<HsmKey>) => {
  const { hsmKeys, hsmKey, materialOf } = index
  const listed = new Set([...hsmKeys.filter((key) => !isSessionKey(key)), ...selected])
  const origins = new Map<Material, Set<Material>>()
  const originsOf = originFinder(index)
  const list = ({ clusterId, steps, made }: HsmKey, otherHalf?: number): void => {
    const wrappers = steps.flatMap(({ event }) => (event._tag === 'Wrapped' ? event.under : []))
    for (const handle of [otherHalf, made?.event.through, ...wrappers]) {
      const related = hsmKey(clusterId, handle ?? 0)
      if (related !== undefined) listed.add(related)
    }
  }
  const materials = new Set<Material>()
  for (const key of listed) {
    list(key, key.otherHalf)
    if (materials.has(materialOf(key))) continue
    materials.add(materialOf(key))
    for (const copy of materialOf(key)) listed.add(copy)
    const pending = new Set([materialOf(key)])
    for (const each of pending)
      for (const { material, wrapping } of originsOf(each)) {
        if (!origins.has(material)) for (const origin of material) list(origin)
        origins.set(material, (origins.get(material) ?? new Set<Material>()).add(wrapping))
        pending.add(material)
      }
  }
  return { listed, origins }
}

/** Returns a function that gives the `key` and the `detail` of the count to which an action belongs, or `undefined` if it is listed. */
const subjectsIn = (
  index: KeyIndex,
  selected: ReadonlyArray<HsmKey>,
): ((action: Action) => Pick<Action, 'key' | 'detail'> | undefined) => {
  const { listed, origins } = keysToList(index, selected)
  const firstWrapMicros = [...listed, ...[...origins.keys()].flat()]
    .flatMap(({ steps }) => steps.filter(({ event }) => event._tag === 'Wrapped'))
    .reduce((first, { atMicros }) => Math.min(first, atMicros), index.broken.length > 0 ? 0 : Infinity)
  const unwrapped = index.hsmKeys.filter(({ made }) => made?.event.how === 'unwrap' && made.atMicros >= firstWrapMicros)
  const mayBeTokenKey = new Set(unwrapped.map(index.materialOf))
  const isCounted = (key: HsmKey | undefined, isExport: boolean): key is HsmKey =>
    key !== undefined && !listed.has(key) && !(isExport && mayBeTokenKey.has(index.materialOf(key)))
  const otherText = (clusterId: string, handle: number): string =>
    isCounted(index.hsmKey(clusterId, handle), false) ? 'a session key' : keyText(index, clusterId, handle)
  const wraps = new Map<string, Readonly<{ key: HsmKey; under: number }>>()
  for (const key of index.hsmKeys)
    for (const { event, reference } of key.steps)
      if (event._tag === 'Wrapped') wraps.set(reference, { key, under: event.under })

  return ({ kind, key: handle, clusterId = '', reference, what, isSecondLine }) => {
    if (kind !== 'change' && kind !== 'export') return undefined
    const [own, wrap] = [index.hsmKey(clusterId, Number(handle)), wraps.get(reference)]
    const key = wrap?.key ?? own
    if (!isCounted(key, kind === 'export')) return undefined
    const links = kind === 'export' ? origins.get(index.materialOf(key)) : undefined
    const under = wrap && index.hsmKey(clusterId, wrap.under)
    if (links !== undefined && (links.size > 1 || under === undefined || !links.has(index.materialOf(under))))
      return undefined
    if (isSecondLine) return { key: isCounted(own, false) ? ALL_SESSION_KEYS : handle, detail: 'a session key' }
    if (wrap !== undefined)
      return { key: ALL_SESSION_KEYS, detail: `wrapped under ${otherText(clusterId, wrap.under)}` }
    const through = reference === key.made?.reference ? key.made.event.through : undefined
    const source = through === undefined ? '' : otherText(clusterId, through)
    return { key: ALL_SESSION_KEYS, detail: source && `${what === 'unwrapped' ? 'under' : 'from'} ${source}` }
  }
}

/**
 * `actions` must be sorted oldest first, and already be limited to the period. The result has one action of the kind `session` for each
 * user, operation and minute, with the reference of the last record. Uses and refusals stay as they are. The keys in `selected` are
 * treated like token keys.
 */
export const countSessionKeys = (
  index: KeyIndex,
  actions: ReadonlyArray<Action>,
  selected: ReadonlyArray<HsmKey> = [],
): ReadonlyArray<Action> => {
  const subjectOf = subjectsIn(index, selected)
  const listed: Action[] = []
  const counts = new Map<string, { readonly first: Action; last: Action; lastMicros: number; count: number }>()
  for (const action of actions) {
    const subject = subjectOf(action)
    if (subject === undefined) {
      listed.push(action)
      continue
    }
    const { atMicros, lastMicros = atMicros, clusterId, by, credentials, script, what, isSecondLine } = action
    const through = index.clusterOf.has(action.through) ? 'HSM' : action.through
    const minute = Math.floor(atMicros / MINUTE_MICROS)
    const name = [minute, clusterId, by, credentials, through, script, what, subject.key, subject.detail, isSecondLine]
    const id = name.join('\0')
    const sum = counts.get(id) ?? { first: { ...action, ...subject, through }, last: action, lastMicros, count: 0 }
    counts.set(id, sum)
    sum.last = action
    sum.lastMicros = Math.max(sum.lastMicros, lastMicros)
    sum.count += action.count
  }
  for (const {
    first: { moreReferences: _more, ...first },
    last,
    ...sum
  } of counts.values())
    listed.push({ ...first, ...sum, kind: 'session', reference: last.reference })
  return listed.sort(byTime)
}
