import * as t from 'io-ts'
import { auditText, type ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { ClusterId, HsmId } from '@hsmlab/domain'
import type { AuditStream } from '@hsmlab/operator-api'
import type { AuditGap } from '@hsmlab/protocol'
import type { AuditSinkEvent } from './codec.ts'

type RecordRun = Readonly<{ from: number; position: number }>

/** A run of records after a gap, from `from` (inclusive) to `to` (exclusive). */
export const KeptRun = t.strict({
  from: t.number,
  to: t.number,
  position: t.number,
  textBytes: t.number,
  lastMicros: t.number,
})
type KeptRun = t.TypeOf<typeof KeptRun>

type Shelf = { stream: AuditStream; readonly runs: RecordRun[]; readonly kept: KeptRun[] }
/** The index of one HSM's records in the sink's log. */
export type KnownShelf = Readonly<{
  stream: AuditStream
  runs: ReadonlyArray<RecordRun>
  /** `undefined` if the snapshot has no such runs. */
  kept: ReadonlyArray<KeptRun> | undefined
}>

/** Maps each HSM's sequence numbers to positions in the sink's log, so that a range can be read without a full scan. */
export interface AuditCatalogue {
  /** Indexes the event at `position` of the sink's log. Events must be added in order. */
  readonly add: (position: number, event: AuditSinkEvent) => void
  readonly streams: () => ReadonlyArray<AuditStream>
  /** The position in the sink's log at which to start reading an HSM's records from `sequence`. */
  readonly positionOf: (hsmId: HsmId, sequence: number) => number
  /** The positions of the runs that follow a gap. `from` is the run's first record that is not also stored contiguously. */
  readonly behindGaps: (hsmId?: HsmId) => ReadonlyArray<Readonly<{ hsmId: HsmId; from: number; position: number }>>
  /** The gaps between the stored records. */
  readonly gaps: () => ReadonlyArray<AuditGap>
  readonly shelves: () => ReadonlyArray<KnownShelf>
}

const emptyStream = (clusterId: ClusterId, hsmId: HsmId, firstMicros: number): AuditStream => ({
  clusterId,
  hsmId,
  records: 0,
  textBytes: 0,
  firstMicros,
  lastMicros: firstMicros,
})

/** The index is sparse: its entries are at least this many records apart, and readers skip the records in between. */
const RUN_DISTANCE_MIN = 32

const addRun = (runs: RecordRun[], run: RecordRun): RecordRun[] => {
  if (run.position - (runs.at(-1)?.position ?? -Infinity) >= RUN_DISTANCE_MIN) runs.push(run)
  return runs
}

// Audit texts are ASCII, so their length equals their size in bytes.
const textBytesOf = (records: ReadonlyArray<ChainedAuditRecord>): number =>
  records.reduce((sum, { record }) => sum + auditText(record).length, 0)

/** The runs after a gap that have not been refetched since the repair. */
const stillApart = ({ stream, kept }: Shelf): ReadonlyArray<KeptRun> =>
  kept.filter(({ to }) => to > stream.records).sort((a, b) => a.from - b.from)

const wholeStream = (shelf: Shelf): AuditStream =>
  stillApart(shelf).reduce(
    (stream, { to, textBytes, lastMicros }) => ({
      ...stream,
      records: to,
      textBytes: stream.textBytes + textBytes,
      lastMicros,
    }),
    shelf.stream,
  )

const gapsIn = (shelf: Shelf): ReadonlyArray<AuditGap> => {
  let next = shelf.stream.records
  return stillApart(shelf).flatMap(({ from, to }) => {
    const gap = from > next ? [{ hsmId: shelf.stream.hsmId, from: next, to: from - 1 }] : []
    next = to
    return gap
  })
}

/** `known` is the content of a catalogue that was read from a snapshot. */
export const auditCatalogue = (known: ReadonlyArray<KnownShelf> = []): AuditCatalogue => {
  const shelves = new Map<HsmId, Shelf>(
    known.map(
      ({ stream, runs, kept = [] }) =>
        [stream.hsmId, { stream, runs: runs.reduce(addRun, []), kept: [...kept] }] as const,
    ),
  )
  return {
    add: (position, event) => {
      if (event.type !== 'LogTaken' && event.type !== 'RecordsKept') return
      const [first] = event.audit
      const last = event.audit.at(-1)
      if (first === undefined || last === undefined) return
      const { clusterId, hsmId } = event
      const stream = emptyStream(clusterId, hsmId, first.record.timeMicros)
      const shelf = shelves.getOrInsertComputed(hsmId, () => ({ stream, runs: [], kept: [] }))
      const from = first.record.sequence
      const to = last.record.sequence + 1
      const textBytes = textBytesOf(event.audit)
      const lastMicros = last.record.timeMicros
      if (event.type === 'RecordsKept') {
        shelf.kept.push({ from, to, position, textBytes, lastMicros })
        return
      }
      addRun(shelf.runs, { from, position })
      const firstMicros = shelf.stream.records === 0 ? first.record.timeMicros : shelf.stream.firstMicros
      shelf.stream = {
        ...shelf.stream,
        records: to,
        textBytes: shelf.stream.textBytes + textBytes,
        firstMicros,
        lastMicros,
      }
    },
    shelves: () => [...shelves.values()],
    streams: () => [...shelves.values()].map(wholeStream),
    positionOf: (hsmId, sequence) => {
      const runs = shelves.get(hsmId)?.runs ?? []
      let low = 0
      let high = runs.length
      while (low < high) {
        const middle = (low + high) >> 1
        if ((runs[middle]?.from ?? Infinity) <= sequence) low = middle + 1
        else high = middle
      }
      return runs[low - 1]?.position ?? 0
    },
    behindGaps: (hsmId) =>
      [...shelves.values()]
        .filter(({ stream }) => hsmId === undefined || stream.hsmId === hsmId)
        .flatMap((shelf) =>
          stillApart(shelf).map(({ position }) => ({
            hsmId: shelf.stream.hsmId,
            from: shelf.stream.records,
            position,
          })),
        ),
    gaps: () => [...shelves.values()].flatMap(gapsIn),
  }
}
