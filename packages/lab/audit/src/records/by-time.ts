import type { HsmId } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'

/** Orders records by the HSMs' clocks. The records of one HSM keep their order, even when its clock went back. */
export const byTime = (records: ReadonlyArray<ChainedAuditRecord>): ReadonlyArray<ChainedAuditRecord> => {
  const streams = new Map<HsmId, ChainedAuditRecord[]>()
  for (const chained of records) {
    streams.getOrInsert(chained.record.hsmId, []).push(chained)
  }
  const waiting = [...streams.values()].map((stream) => ({ stream, next: 0 }))
  return records.flatMap(() => {
    let first: (typeof waiting)[number] | undefined
    for (const each of waiting) {
      const time = each.stream[each.next]?.record.timeMicros
      const least = first?.stream[first.next]?.record.timeMicros ?? Infinity
      if (time !== undefined && time < least) first = each
    }
    return first?.stream[first.next++] ?? []
  })
}
