import type { Reference } from '../keys/reference.ts'
import type { Action } from './action.ts'

/** One HSM's record of an action. The records of one action have the same `identity`. */
export type HsmActionRecord = Readonly<{ action: Action; identity: string; isStamped: boolean }>

/** A client repeats a command on an unresponsive HSM for less than this time. */
const COMMAND_MICROS = 30_000_000

type Group = Readonly<{ first: Action; hsms: Set<string>; more: Reference[] }>

/**
 * Joins the records that several HSMs wrote for one command. An HSM records a command once, so its second record with the same identity
 * starts another action. An identity without the stamp of the change holds only for a short time.
 */
export const joinedAcrossHsms = (records: ReadonlyArray<HsmActionRecord>): ReadonlyArray<Action> => {
  const groups: Group[] = []
  const open = new Map<string, Group>()
  for (const { action, identity, isStamped } of records.toSorted((a, b) => a.action.atMicros - b.action.atMicros)) {
    const group = open.get(identity)
    const isRecent = isStamped || action.atMicros - (group?.first.atMicros ?? 0) < COMMAND_MICROS
    if (group !== undefined && isRecent && !group.hsms.has(action.through)) {
      group.hsms.add(action.through)
      group.more.push(action.reference)
    } else {
      const started = { first: action, hsms: new Set([action.through]), more: [] }
      open.set(identity, started)
      groups.push(started)
    }
  }
  return groups.map(({ first, more }) => (more.length === 0 ? first : { ...first, moreReferences: more }))
}
