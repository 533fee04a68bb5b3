import { canonicalJson } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import { type HsmState, type KeyEntry, readHsmSnapshot } from '@hsmlab/domain/hsm'
import type { Sample } from './replay.ts'

/** The final content of one HSM. */
export type Holdings = Readonly<{
  hsmId: HsmId
  digest: string
  state: HsmState
  /** The canonical text of each key or tombstone, by handle. */
  entries: ReadonlyMap<number, string>
}>

const entriesOf = ({ keys, certificates, tombstones }: HsmState): ReadonlyMap<number, string> => {
  const standing = new Map<number, KeyEntry>([...tombstones, ...certificates, ...keys])
  return new Map([...standing].sort(([a], [b]) => a - b).map(([handle, entry]) => [handle, canonicalJson(entry)]))
}

/** Reads the content of an HSM from its state and its digest. */
export const holdingsOf = ({ hsmId, state: text }: Sample, digest: string): Holdings | undefined => {
  const state = readHsmSnapshot(text)
  return state && { hsmId, digest, state, entries: entriesOf(state) }
}
