/**
 * Derives the states that one key had in its cluster. The newest record in the logs is not the answer: HSMs change different attributes
 * during a partition, and a change is lost with the last HSM that had it, so a recovery from a backup brings an older state back. The state
 * at each moment is therefore merged from the entries of only those HSMs that the cluster had then.
 */

import { convergedKey, type KeyEntry, type KeyRecord, sharedWith } from '@hsmlab/domain/hsm'
import { type Arrival, changesOf, type HsmKey, type HsmKeyStep, type KeyVersion } from './hsm-key.ts'

/** From this time on, the HSM has `entry`. It has none after it was zeroized or has left the cluster. */
export type ReplicaChange = Readonly<{
  atMicros: number
  hsmId: string
  entry?: KeyEntry | undefined
  step?: HsmKeyStep | undefined
}>

export type KeyVersions = Readonly<{
  versions: ReadonlyArray<KeyVersion>
  /** The current or last state. */
  record: KeyRecord | undefined
  deletedAtMicros: number | undefined
  staleShares: HsmKey['staleShares']
  /** The restores and replications that gave the cluster a state, unlike those that only filled another HSM. */
  arrivals: ReadonlyMap<HsmKeyStep, Arrival>
}>

const isSame = (one: KeyRecord | undefined, other: KeyRecord | undefined): boolean =>
  one === other ||
  (one !== undefined &&
    other !== undefined &&
    changesOf(one, other).length === 0 &&
    sharedWith(one).join() === sharedWith(other).join())

const isCopy = ({ step }: ReplicaChange): boolean =>
  step?.event._tag === 'Restored' || step?.event._tag === 'Replicated'

/** A session key has no entries. All of them share this result. */
const NO_VERSIONS: KeyVersions = {
  versions: [],
  record: undefined,
  deletedAtMicros: undefined,
  staleShares: [],
  arrivals: new Map(),
}

/** Unless `hasAllHsms`, the entry of a lost HSM counts until all are lost, because an HSM with an unreadable log may have it too. */
export const keyVersions = (changes: ReadonlyArray<ReplicaChange>, hasAllHsms: boolean): KeyVersions => {
  if (changes.length === 0) return NO_VERSIONS
  const entries = new Map<string, KeyEntry>()
  const holders = new Set<string>()
  const versions: KeyVersion[] = []
  const arrivals = new Map<HsmKeyStep, Arrival>()
  /** The copies since the last version. An older backup takes effect only when the HSMs with a newer state have left. */
  let copies: ReplicaChange[] = []
  let last: KeyRecord | undefined
  let deletedAtMicros: number | undefined
  for (const change of changes.toSorted((a, b) => a.atMicros - b.atMicros)) {
    const { atMicros, hsmId, entry } = change
    if (entry === undefined) {
      holders.delete(hsmId)
      if (hasAllHsms) entries.delete(hsmId)
      if (holders.size === 0) entries.clear()
    } else {
      holders.add(hsmId)
      entries.set(hsmId, entry)
    }
    if (isCopy(change)) copies.push(change)
    const record = convergedKey(entries.values())
    if (record !== undefined) deletedAtMicros = undefined
    else if (entries.size > 0) deletedAtMicros ??= atMicros
    if (!isSame(record, versions.at(-1)?.record)) {
      versions.push({ atMicros, record })
      const step = copies.find((copy) => copy.entry === record)?.step
      if (step !== undefined && record !== undefined) arrivals.set(step, { record, before: last })
      copies = []
    }
    // The logs that can be read may have the deletion before any record.
    last = record ?? last ?? (entry && convergedKey([entry]))
  }
  const replicas = [...entries].flatMap(([hsmId, entry]) =>
    holders.has(hsmId) && entry !== last ? (convergedKey([entry]) ?? []) : [],
  )
  const current = last === undefined ? [] : sharedWith(last)
  const staleShares = [...new Set(replicas.flatMap((each) => sharedWith(each)))].filter(
    (user) => !current.includes(user),
  )
  return { versions, record: last, deletedAtMicros, staleShares, arrivals }
}
