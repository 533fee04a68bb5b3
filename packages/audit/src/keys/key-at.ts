import type { KeyRecord } from '@hsmlab/domain/hsm'
import type { HsmKey, HsmKeyStep } from './hsm-key.ts'

export const recordOf = ({ event }: HsmKeyStep): KeyRecord | undefined => ('record' in event ? event.record : undefined)

export const isSharedIn = ({ shares }: KeyRecord, user: string): boolean => shares[user]?.shared === true

/** The state of a token key at that time, and whether it was shared with the user. `undefined` if it did not exist, or its names are unknown. */
export const keyAt = (
  key: HsmKey,
  user: string,
  atMicros: number,
): Readonly<{ record: KeyRecord; isShared: boolean }> | undefined => {
  const { steps, deletedAtMicros = Infinity } = key
  if (atMicros < (steps[0]?.atMicros ?? Infinity) || atMicros >= deletedAtMicros) return undefined
  const before = steps.findLast((step) => step.atMicros <= atMicros && recordOf(step) !== undefined)
  // A restored or replicated key has no state in its steps until its first change, which is undone here.
  const after = before === undefined ? steps.find((step) => recordOf(step) !== undefined) : undefined
  const step = before ?? after
  const record = step === undefined ? key.record : recordOf(step)
  if (record === undefined || after?.event._tag === 'Kept') return undefined
  const event = after?.event
  if (event?._tag === 'Changed' && event.changes.some(({ name }) => name === 'CKA_LABEL' || name === 'CKA_ID'))
    return undefined
  const undone = event?._tag === 'Shared' ? event.shares.find(({ username }) => username === user) : undefined
  const isShared = undone === undefined ? isSharedIn(record, user) : !undone.isShared
  return { record, isShared }
}
