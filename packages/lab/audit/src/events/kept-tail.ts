import * as E from 'fp-ts/lib/Either.js'
import { type LogRecord, payloadOf } from '@hsmlab/event-store'
import type { LogSource, Pace, VisitPayload } from '../logs/log-source.ts'

/** A log whose last records stay in memory, so that trial listings and the final one fetch and verify each record only once. */
export interface KeptTail {
  /** Fetches only the records that are not kept. */
  readonly source: LogSource
  /**
   * Keeps the records from the position `from` on. If they cannot be read, nothing changes, and the next read reports the cause. Resolves to
   * false, and keeps nothing, if they are more than `countMax`.
   */
  readonly keepFrom: (from: number, countMax?: number) => Promise<boolean>
}

const BATCH_RECORDS = 256

type KeptRecord = Readonly<{ payload: Uint8Array; record: LogRecord | undefined }>

/** Copies the bytes, because a source may reuse them. */
const keptRecord = (payload: Uint8Array, original: LogRecord | undefined): KeptRecord => {
  const record = original && new Uint8Array(original)
  return { payload: record === undefined ? new Uint8Array(payload) : payloadOf(record), record }
}

export const keptTail = (original: LogSource): KeptTail => {
  let [first, kept] = [Infinity, [] as ReadonlyArray<KeptRecord>]

  const read: LogSource['read'] = async (length, visit, from = 0, pace) => {
    if (kept.length === 0) return original.read(length, visit, from, pace)
    const keptEnd = first + kept.length
    const to = length ?? keptEnd
    let isWanted = true
    if (from < first) {
      const visitEarlier: VisitPayload = (position, payload) => (isWanted = visit(position, payload))
      const paceEarlier: Pace | undefined = pace && (async () => (isWanted &&= await pace()))
      const earlier = await original.read(Math.min(to, first), visitEarlier, from, paceEarlier)
      if (E.isLeft(earlier)) return earlier
    }
    for (let position = Math.max(from, first); isWanted && position < to; position += 1) {
      const { payload, record } = kept[position - first] ?? {}
      if (payload === undefined) return original.read(to, visit, position, pace)
      isWanted = visit(position, payload, undefined, record)
      if (pace !== undefined && (position + 1) % BATCH_RECORDS === 0) isWanted &&= await pace()
    }
    return E.right(undefined)
  }

  const keepFrom: KeptTail['keepFrom'] = async (from, countMax) => {
    if (from >= first) return true
    const earlier: KeptRecord[] = []
    const keep: VisitPayload = (position, payload, _mac, record) =>
      position < from || earlier.push(keptRecord(payload, record)) > 0
    const fits = (): boolean => earlier.length <= (countMax ?? Infinity)
    const pace = countMax === undefined ? undefined : async () => fits()
    const result = await original.read(kept.length === 0 ? undefined : first, keep, from, pace)
    const isAdjacent = kept.length === 0 ? earlier.length > 0 : from + earlier.length === first
    if (E.isRight(result) && isAdjacent && fits()) [first, kept] = [from, [...earlier, ...kept]]
    return fits()
  }

  const { end } = original
  let knownEnd: ReturnType<NonNullable<typeof end>> | undefined
  return { source: { ...original, read, ...(end && { end: () => (knownEnd ??= end()) }) }, keepFrom }
}
