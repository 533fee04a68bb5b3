import * as E from 'fp-ts/lib/Either.js'
import { payloadOf, type ReadFailure } from '@hsmlab/event-store'
import type { AuditRange } from '@hsmlab/operator-api'
import type { AuditGap } from '@hsmlab/protocol'
import { decodeAuditSinkEvent } from './codec.ts'
import type { FoldedSink } from './sink-fold.ts'
import type { RecordsListener, SinkLogOptions } from './sink-log.ts'

/** Reads the records that a repair saved from after a gap, unless the HSM has sent them again since. */
const readAfterGaps = async (
  { store, folded: { catalogue } }: SinkLogOptions,
  { hsmId, from = 0, to = Infinity }: AuditRange,
  visit: RecordsListener,
): Promise<E.Either<ReadFailure, void>> => {
  for (const { from: first, position } of catalogue.behindGaps(hsmId)) {
    const read = await store.read(position, position + 1, (_position, record) => {
      const event = decodeAuditSinkEvent(payloadOf(record))
      if (E.isLeft(event) || event.right.type !== 'RecordsKept') return
      const start = Math.max(first, from)
      const records = event.right.audit.filter(({ record: { sequence } }) => sequence >= start && sequence < to)
      if (records.length > 0) visit(records)
    })
    if (E.isLeft(read)) return read
  }
  return E.right(undefined)
}

/** The missing ranges of all HSMs: gaps between stored records, and records that a signed head covers after the last stored one. */
export const missingRanges = ({ state, catalogue }: FoldedSink): ReadonlyArray<AuditGap> => {
  const truncated = [...state.logs.values()].flatMap(({ hsmId, signed }): ReadonlyArray<AuditGap> => {
    const from = catalogue.streams().find((stream) => stream.hsmId === hsmId)?.records ?? 0
    const to = (signed?.head.length ?? 0) - 1
    return to < from ? [] : [{ hsmId, from, to }]
  })
  return [...catalogue.gaps(), ...truncated]
}

/** Reads the audit records of a range from the sink's log, in order of arrival. */
export const readRecords = async (
  log: SinkLogOptions,
  range: AuditRange,
  visit: RecordsListener,
): Promise<E.Either<ReadFailure, void>> => {
  const { store, folded } = log
  const { hsmId, from = 0, to = Infinity } = range
  const start = hsmId === undefined ? 0 : folded.catalogue.positionOf(hsmId, from)
  const read = await store.read(start, store.durableHead().revision, (_position, record) => {
    const event = decodeAuditSinkEvent(payloadOf(record))
    if (E.isLeft(event)) return false
    if (event.right.type !== 'LogTaken' || (hsmId !== undefined && event.right.hsmId !== hsmId)) return true
    const records = event.right.audit.filter(({ record: { sequence } }) => sequence >= from && sequence < to)
    if (records.length > 0) visit(records)
    // Each HSM has its own sequence numbers, so only a read of a single HSM can stop early.
    return hsmId === undefined || (event.right.audit.at(-1)?.record.sequence ?? 0) + 1 < to
  })
  return E.isLeft(read) ? read : readAfterGaps(log, range, visit)
}
