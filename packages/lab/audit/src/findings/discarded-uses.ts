import type { ResetRecord } from '@hsmlab/operator-api'
import type { Facts, HsmKeyFacts, KmsKeyFacts, UseRef } from './facts.ts'

/** The record of resets must fit into one line of the control socket. */
const USES_MAX = 1500

type Uses = Pick<ResetRecord, 'uses' | 'lacksUses'>

/** A new key may get the handle of a discarded one, but not its time. */
const hsmKeyId = (clusterId: string, { handle, made }: HsmKeyFacts): string => `${clusterId}/${handle}@${made.atMicros}`
const kmsKeyId = ({ key }: KmsKeyFacts): string => key.arn

/** Each key's last use. A key that was exported is needed too. */
const lastUsesIn = ({ clusters, kmsKeys }: Facts) => [
  ...clusters.flatMap(({ clusterId, keys }) =>
    [...keys.values()].map((key) => {
      const exported = key.exports.at(-1)
      const use = key.lastUse ?? (exported && { ...exported, operation: 'export' })
      return { id: hsmKeyId(clusterId, key), madeMicros: key.made.atMicros, use }
    }),
  ),
  ...kmsKeys.map((key) => ({ id: kmsKeyId(key), madeMicros: key.made.atMicros, use: key.lastUse })),
]

/** Adds the last uses of the keys that were created up to `keptMicros`, in the Region's time. Later keys are discarded with their uses. */
export const addUses = (known: Uses, facts: Facts, keptMicros: number): Uses => {
  const uses = new Map(Object.entries(known.uses))
  let isFull = known.lacksUses === true
  for (const { id, madeMicros, use } of lastUsesIn(facts)) {
    if (use === undefined || madeMicros > keptMicros || use.atMicros <= (uses.get(id)?.atMicros ?? 0)) continue
    if (uses.has(id) || uses.size < USES_MAX) uses.set(id, { atMicros: use.atMicros, operation: use.operation })
    else isFull = true
  }
  return { uses: Object.fromEntries(uses), ...(isFull && { lacksUses: true }) }
}

/** Whether discarded history may have uses that the record lacks. */
export const lacksUses = (record: ResetRecord | undefined): boolean =>
  record?.lacksUses === true || record?.resets.unevaluated !== undefined

/** The facts with the uses that resets have discarded, up to `endMicros`. Such a use has no reference. */
export const withDiscardedUses = (facts: Facts, record: ResetRecord | undefined, endMicros = Infinity): Facts => {
  if (record === undefined) return facts
  // A use counts for the key in every cluster, also in one that was restored after the reset.
  const uses = new Map(
    Object.entries(record.uses)
      .filter(([, { atMicros }]) => atMicros <= endMicros)
      .sort(([, a], [, b]) => a.atMicros - b.atMicros)
      .map(([id, use]) => [id.replace(/^cluster-\w+/, ''), use]),
  )
  const later = (own: UseRef | undefined, id: string): UseRef | undefined => {
    const use = uses.get(id)
    return use !== undefined && use.atMicros > (own?.atMicros ?? 0) ? use : own
  }
  const hsmKey = (key: HsmKeyFacts): HsmKeyFacts => ({
    ...key,
    lastUse: later(key.lastUse, hsmKeyId('', key)),
  })
  return {
    ...facts,
    clusters: facts.clusters.map((cluster) => ({
      ...cluster,
      keys: new Map([...cluster.keys].map(([handle, key]) => [handle, hsmKey(key)])),
    })),
    kmsKeys: facts.kmsKeys.map((key) => ({ ...key, lastUse: later(key.lastUse, kmsKeyId(key)) })),
  }
}
