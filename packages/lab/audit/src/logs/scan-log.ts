/**
 * Lets the readers of a log continue from a checkpoint, so that a reset reads only the records that its test has added.
 *
 * A reader is a scan: a state, and a step for each record. When a scan passes the length that its log had at a checkpoint, a copy of its
 * state is kept as a bookmark. The next scan starts from a copy of the latest bookmark.
 *
 * The length alone does not identify a history, because a repair or a reset to another checkpoint can put other records at the same
 * positions. A bookmark therefore has the MAC of its last record, which covers the whole hash chain. That record is read again, and a
 * bookmark that does not match is dropped.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import type { Bookmark, Logs, LogSource } from './log-source.ts'

/** Scans with the same `id` must compute the same state from the same records. */
export type Scan<State> = Readonly<{
  id: unknown
  start: () => State
  /** Steps on the copy must leave the original unchanged. */
  copy: (state: State) => State
  /** Changes `state`. Returns false to stop. */
  step: (state: State, position: number, payload: Uint8Array) => boolean
}>

/** The bookmarks of an instance, by log and by the id of the scan. */
export type Bookmarks = Map<string, Map<unknown, ReadonlyArray<Bookmark>>>

/** The number of records in each log. */
export type LogLengths = ReadonlyMap<string, number>

/** Makes the scans of `logs` use `bookmarks`, and keep one for each of `checkpoints`. Use it only for reads of the whole history. */
export const withBookmarks = (logs: Logs, bookmarks: Bookmarks, checkpoints: ReadonlyArray<LogLengths>): Logs => {
  for (const log of bookmarks.keys()) if (!checkpoints.some((each) => each.has(log))) bookmarks.delete(log)
  const marked = (source: LogSource): LogSource => {
    const byScan = bookmarks.getOrInsertComputed(source.log, () => new Map<unknown, never>())
    return { ...source, bookmarks: { byScan, lengths: checkpoints.flatMap((each) => each.get(source.log) ?? []) } }
  }
  return { ...logs, sources: logs.sources.map(marked) }
}

/** Scans a log up to its cut. After a failure, `state` covers the records before it. */
export const scanLog = async <State>(
  source: LogSource,
  scan: Scan<State>,
): Promise<Readonly<{ state: State; read: E.Either<Problem, void> }>> => {
  const { byScan, lengths = [] } = source.bookmarks ?? {}
  const known = [...(byScan?.get(scan.id) ?? [])]
  const base = known.at(-1)
  const state = base === undefined ? scan.start() : scan.copy(base.state as State)
  let isSameHistory = base === undefined
  const read = await source.read(
    undefined,
    (position, payload, mac) => {
      const length = position + 1
      if (base !== undefined && length <= base.length) return (isSameHistory = mac?.() === base.mac)
      if (!scan.step(state, position, payload)) return false
      if (mac !== undefined && lengths.includes(length)) known.push({ length, mac: mac(), state: scan.copy(state) })
      return true
    },
    (base?.length ?? 1) - 1,
  )
  byScan?.set(scan.id, isSameHistory ? known.filter(({ length }) => lengths.includes(length)) : known.slice(0, -1))
  return isSameHistory ? { state, read } : scanLog(source, scan)
}

/** Like `source.read`, but visits decoded records. Those before a bookmark are decoded once, so `visit` must not change them. */
export const readDecoded = async <A>(
  source: LogSource,
  decode: (payload: Uint8Array) => A,
  visit: (position: number, decoded: A) => boolean,
  length?: number,
): AsyncResult<void> => {
  if (source.bookmarks === undefined || length !== undefined)
    return source.read(length, (position, payload) => visit(position, decode(payload)))
  const { state, read } = await scanLog<A[]>(source, {
    id: decode,
    start: () => [],
    copy: (records) => [...records],
    step: (records, _position, payload) => records.push(decode(payload)) > 0,
  })
  return state.every((decoded, position) => visit(position, decoded)) ? E.right(undefined) : read
}
