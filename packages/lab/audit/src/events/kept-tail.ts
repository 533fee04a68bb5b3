import * as E from 'fp-ts/lib/Either.js'
import type { LogSource, Pace, VisitPayload } from '../logs/log-source.ts'

/** A log whose last records stay in memory, so that trial listings and the final one fetch and verify each record only once. */
export interface KeptTail {
  /** Fetches only the records that are not kept. It passes on payloads without their MACs. */
  readonly source: LogSource
  /** Keeps the records from the position `from` on. If they cannot be read, nothing changes, and the next read reports the cause. */
  readonly keepFrom: (from: number) => Promise<void>
}

const BATCH_RECORDS = 256

export const keptTail = (original: LogSource): KeptTail => {
  let [first, payloads] = [Infinity, [] as ReadonlyArray<Uint8Array>]

  const read: LogSource['read'] = async (length, visit, from = 0, pace) => {
    if (payloads.length === 0) return original.read(length, visit, from, pace)
    const keptEnd = first + payloads.length
    const to = length ?? keptEnd
    let isWanted = true
    if (from < first) {
      const visitEarlier: VisitPayload = (position, payload) => (isWanted = visit(position, payload))
      const paceEarlier: Pace | undefined = pace && (async () => (isWanted &&= await pace()))
      const earlier = await original.read(Math.min(to, first), visitEarlier, from, paceEarlier)
      if (E.isLeft(earlier)) return earlier
    }
    for (let position = Math.max(from, first); isWanted && position < to; position += 1) {
      const payload = payloads[position - first]
      if (payload === undefined) return original.read(to, visit, position, pace)
      isWanted = visit(position, payload)
      if (pace !== undefined && (position + 1) % BATCH_RECORDS === 0) isWanted &&= await pace()
    }
    return E.right(undefined)
  }

  const keepFrom: KeptTail['keepFrom'] = async (from) => {
    if (from >= first) return
    const earlier: Uint8Array[] = []
    const keep: VisitPayload = (position, payload) => position < from || earlier.push(new Uint8Array(payload)) > 0
    const result = await original.read(payloads.length === 0 ? undefined : first, keep, from)
    const isAdjacent = payloads.length === 0 ? earlier.length > 0 : from + earlier.length === first
    if (E.isRight(result) && isAdjacent) [first, payloads] = [from, [...earlier, ...payloads]]
  }

  const { end } = original
  let knownEnd: ReturnType<NonNullable<typeof end>> | undefined
  return { source: { ...original, read, ...(end && { end: () => (knownEnd ??= end()) }) }, keepFrom }
}
