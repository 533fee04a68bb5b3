import type { Base64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { latestStamp, sharedWith } from '@hsmlab/domain/hsm'
import {
  type Arrival,
  type AttributeChange,
  changesOf,
  hexOf,
  type HsmKey,
  type HsmKeyEvent,
  type HsmKeyStep,
  labelOf,
  labelText,
} from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Material } from '../keys/material.ts'
import type { Reference } from '../keys/reference.ts'
import { joinedAcrossHsms, type HsmActionRecord } from './across-hsms.ts'
import type { Action } from './action.ts'

type Description = Pick<Action, 'what' | 'detail'> & Partial<Pick<Action, 'kind' | 'isSecondLine' | 'targetUsers'>>

/** Returns an equal text, which other actions may have too. */
type ShareText = (text: string) => string

const MADE = {
  generate: 'generated',
  import: 'imported',
  unwrap: 'unwrapped',
  derive: 'derived',
  copy: 'copied',
} as const

/** An HSM records the copy of a new key like a key from a clone. Only the record of the creation tells them apart. */
const FIRST_COPY: Description = { what: 'stored', detail: 'the record of its creation cannot be read' }

/** The handle of a key with its label. */
export const keyText = ({ hsmKey }: KeyIndex, clusterId: string, handle: number): string => {
  const key = hsmKey(clusterId, handle)
  const label = key === undefined ? '' : labelOf(key)
  if (label !== '') return `${handleText(handle)} ${JSON.stringify(label)}`
  return `${handleText(handle)}${key !== undefined && key.record === undefined ? ' (session key)' : ''}`
}

const valueText = (name: AttributeChange['name'], value: AttributeChange['to']): string => {
  if (typeof value !== 'string') return String(value ?? 'none')
  if (name === 'CKA_LABEL') return JSON.stringify(labelText(value as Base64))
  return name === 'CKA_ID' ? `0x${hexOf(value as Base64)}` : value
}

export const changeText = ({ name, from, to }: AttributeChange): string =>
  `${name} from ${valueText(name, from)} to ${valueText(name, to)}`

/** A key arrives with its shares, and undoes the changes that its source lacks. */
const describeArrival = (source: string, { record, before = record }: Partial<Arrival>): Omit<Description, 'what'> => {
  if (record === undefined || before === undefined) return { detail: `from ${source}` }
  const shared = sharedWith(record)
  const unshared = sharedWith(before).filter((username) => !shared.includes(username))
  const detail = [
    `from ${source}`,
    ...changesOf(before, record).map(changeText),
    ...(shared.length === 0 ? [] : [`shared with ${shared.join(', ')}`]),
    ...(unshared.length === 0 ? [] : [`no longer shared with ${unshared.join(', ')}`]),
  ].join(', ')
  const targetUsers = [...shared, ...unshared]
  return { detail, ...(targetUsers.length > 0 && { targetUsers }) }
}

/** An HSM does not record the source of a replicated key. `backup restore --key` has a clone with that key at the time. */
const sourceAt = ({ removedClones }: KeyIndex, copies: Material, atMicros: number): string => {
  const clones = copies.flatMap(({ clusterId }) => removedClones.get(clusterId) ?? [])
  const source = clones.find(({ createdAt, since }) => createdAt <= atMicros && atMicros <= since)?.source
  return source === undefined ? 'another cluster' : `${source.backupId}, through a temporary clone`
}

const describe = (event: HsmKeyEvent, other: (handle: number) => string, origin: () => string): Description => {
  switch (event._tag) {
    case 'Made': {
      const { how, through, record } = event
      const source = through === undefined ? [] : [`${how === 'unwrap' ? 'under' : 'from'} ${other(through)}`]
      const isExtractable = record?.mutable.CKA_EXTRACTABLE === true && record.fixed.CKA_CLASS !== 'CKO_PUBLIC_KEY'
      const as = record === undefined ? 'a session key' : JSON.stringify(labelText(record.mutable.CKA_LABEL))
      return { what: MADE[how], detail: [`as ${as}`, ...source, ...(isExtractable ? ['extractable'] : [])].join(', ') }
    }
    case 'Kept':
      return { what: 'changed', detail: 'from a session key to a token key' }
    case 'Replicated':
      return { what: 'replicated', ...describeArrival(origin(), event) }
    case 'Restored':
      return { what: 'restored', ...describeArrival(event.backupId, event) }
    case 'Changed':
      return { what: 'changed', detail: event.changes.map(changeText).join(', ') || 'to the values that it had' }
    case 'Shared': {
      const targetUsers = event.shares.map(({ username }) => username)
      return event.shares.every(({ isShared }) => isShared)
        ? { what: 'shared', detail: `with ${targetUsers.join(', ')}`, targetUsers }
        : { what: 'unshared', detail: `from ${targetUsers.join(', ')}`, targetUsers }
    }
    case 'Wrapped':
      return { kind: 'export', what: 'exported', detail: `wrapped under ${other(event.under)}` }
    case 'WrappedOther':
      return { kind: 'export', what: 'wrapped another key', detail: other(event.handle), isSecondLine: true }
    case 'Copied':
      return { what: 'copied', detail: `to ${other(event.handle)}`, isSecondLine: true }
    case 'Deleted':
      return { what: 'deleted', detail: '' }
    case 'Zeroized':
      return { what: 'erased', detail: 'the last HSM that held it was zeroized' }
  }
}

/** The users who get a key with its creation. */
const initialShares = (event: HsmKeyEvent): ReadonlyArray<string> =>
  (event._tag === 'Made' || event._tag === 'Kept') && event.record !== undefined ? sharedWith(event.record) : []

const isArrival = ({ _tag }: HsmKeyEvent): boolean => ['Made', 'Kept', 'Replicated', 'Restored'].includes(_tag)

/** The stamp of a change is the same on every HSM. A key is deleted only once, unless it arrives again. */
const identityOf = ({ event, reference }: HsmKeyStep): string => {
  if (event._tag === 'Changed' || event._tag === 'Shared') return `${event._tag} ${latestStamp(event.record)}`
  return event._tag === 'Deleted' ? event._tag : `${event._tag} ${reference}`
}

/** The actions on one key. The copies that other HSMs of the cluster receive are references of the action that brought the key. */
const actionsOn = (index: KeyIndex, copy: HsmKey, share: ShareText): ReadonlyArray<Action> => {
  const { clusterId, handle, steps, made } = copy
  const records: HsmActionRecord[] = []
  const copies = new Map<Reference, Reference[]>()
  let ownCopies: Reference[] = []
  let isPresent = false
  const key = handleText(handle)
  for (const step of steps) {
    const { atMicros, reference, hsmId: through, by = '', credentials, event } = step
    if (isPresent && (event._tag === 'Replicated' || event._tag === 'Restored') && event.record === undefined) {
      ownCopies.push(reference)
      continue
    }
    if (isArrival(event)) copies.set(reference, (ownCopies = []))
    isPresent = isArrival(event) || (isPresent && event._tag !== 'Deleted' && event._tag !== 'Zeroized')
    const isOriginLost =
      event._tag === 'Replicated' && step === steps[0] && made === undefined && index.broken.length > 0
    const origin = (): string =>
      sourceAt(
        index,
        index.materialOf(copy).filter((each) => each !== copy),
        atMicros,
      )
    const description = isOriginLost ? FIRST_COPY : describe(event, (each) => keyText(index, clusterId, each), origin)
    const { kind = 'change', what, detail, ...optional } = description
    // The members of one literal are stored inside the object. After a spread, they take half as much again.
    const plain = { atMicros, reference, kind, key, clusterId, by, through, what, detail: share(detail), count: 1 }
    const action: Action = Object.assign(plain, optional, credentials !== undefined && { credentials })
    const arrivals = event._tag === 'Deleted' ? copies.size : ''
    records.push({ action, identity: `${by} ${identityOf(step)} ${arrivals}`, isStamped: true })
    const targetUsers = initialShares(event)
    if (targetUsers.length > 0)
      records.push({
        action: { ...action, what: 'shared', detail: `with ${targetUsers.join(', ')}`, targetUsers },
        identity: `shared ${reference}`,
        isStamped: true,
      })
  }
  return joinedAcrossHsms(records).map((action) => withMore(action, copies.get(action.reference) ?? []))
}

const withMore = (action: Action, more: ReadonlyArray<Reference>): Action =>
  more.length === 0 ? action : { ...action, moreReferences: [...new Set([...(action.moreReferences ?? []), ...more])] }

/** The actions in the HSM logs on one key with its copies in other clusters. A record about both halves of a pair is one action. */
export const hsmKeyActions = (
  index: KeyIndex,
  parts: ReadonlyArray<HsmKey>,
  share: ShareText = (text) => text,
): ReadonlyArray<Action> => {
  const actions = new Map<string, Action>()
  for (const action of parts.flatMap((key) => actionsOn(index, key, share))) {
    const name = `${action.reference} ${action.what}`
    const ofOtherHalf = actions.get(name)
    actions.set(name, ofOtherHalf === undefined ? action : withMore(ofOtherHalf, action.moreReferences ?? []))
  }
  return [...actions.values()]
}
