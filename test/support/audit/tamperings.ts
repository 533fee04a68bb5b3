import type { HsmId } from '@hsmlab/domain'
import { chainAuditRecord, type ChainedAuditRecord, emptyAuditHead } from '@hsmlab/domain/hsm'

/** Recomputes the hash chain, so that the changed records look original. */
const rechained = (hsmId: HsmId, records: ReadonlyArray<ChainedAuditRecord>): ReadonlyArray<ChainedAuditRecord> => {
  let head = emptyAuditHead(hsmId)
  return records.map(({ record }) => {
    const next = chainAuditRecord(head, { ...record, sequence: head.length })
    head = next.head
    return next.chained
  })
}

type Change = (records: ReadonlyArray<ChainedAuditRecord>, hsmId: HsmId) => ReadonlyArray<ChainedAuditRecord>

/** Changes to one HSM's audit records, each with the line that `audit verify` prints for it. */
export const TAMPERINGS: ReadonlyArray<readonly [string, Change, RegExp]> = [
  ['a record is removed', (records) => records.filter((_, i) => i !== 2), /^ {2}record 0x2 removed$/m],
  [
    'a record is changed',
    (records) => records.map((each, i) => (i === 2 ? { ...each, record: { ...each.record, timeMicros: 1 } } : each)),
    /^ {2}record 0x2 was changed$/m,
  ],
  [
    'two records change places',
    ([first, second, ...rest]) => [second, first, ...rest].flatMap((each) => each ?? []),
    /^ {2}record 0x[01] is out of order$/m,
  ],
  [
    'the end is cut off',
    (records) => records.slice(0, 3),
    /^ {2}the log was cut: records 0x3 to 0x[0-9a-f]+ missing at its end$/m,
  ],
  [
    'a record is taken out and the rest is chained anew',
    (records, hsmId) => rechained(hsmId, [...records.filter((_, i) => i !== 2), ...records.slice(-1)]),
    /^ {2}records? 0x0 to 0x[0-9a-f]+ rewritten: not the log that the HSM signed$/m,
  ],
  ['nothing is left of it', () => [], /^ {2}the log was cut: records 0x0 to 0x[0-9a-f]+ missing at its end$/m],
]
