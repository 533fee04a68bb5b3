import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson, type Json, utf8Bytes } from '@hsmlab/base'
import {
  type Count,
  KEY_USES_LOG,
  type Miss,
  type NoticedLoss,
  type RequestCount,
  useFacts,
} from '@hsmlab/client-proxy/key-uses'
import { describeOpenFailure } from '@hsmlab/event-store'
import type { AsyncResult, LogName, Problem } from '@hsmlab/operator-api'
import { isUsesLog } from '../logs/log-identity.ts'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'
import { unlessBackup } from '../logs/original-paths.ts'
import { isDamage } from '../problem.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { hostGaps } from './host-gaps.ts'

/**
 * How often a program used a key in the minute that begins at `minuteMicros` on the machine's clock. Several counts for the same minute add
 * up. `handle` 0 stands for all session keys. `user` is empty if nobody was logged in. The operation `lost`, with count 0 and no cluster,
 * is a placeholder for a record that was lost or that reports a loss.
 */
export type KeyUse = Omit<Count, 'operation'> & Readonly<{ operation: Count['operation'] | 'lost' }>

/** A loss of counts. `usesLossText` formats it. After an unclean stop, the log itself is intact. */
export type UseLoss = NoticedLoss & Readonly<{ log: LogName; isUncleanStop?: true }>

/**
 * The times since which uses and requests are recorded, on the machine's clock. A time is `undefined` if the data folder has no such
 * records.
 */
export type UsesRead = Readonly<{
  countedSinceMicros: number | undefined
  requestsSinceMicros: number | undefined
  losses: ReadonlyArray<UseLoss>
}>

/** `index` counts all kinds of records together from 0, in each `log`. `entry` gives the canonical JSON of `use`. */
export type VisitUse<Use = KeyUse> = (use: Use, index: number, entry: () => Uint8Array, log: LogName) => void

/** The visitors of the records that are not counts of uses. `marker` receives unclean stops, and the start of the recording of requests. */
export type OtherVisitors = Readonly<{
  miss?: VisitUse<Miss>
  request?: VisitUse<RequestCount>
  marker?: VisitUse<object>
}>

const LOST: KeyUse = { minuteMicros: 0, clusterId: '', handle: 0, user: '', program: '', operation: 'lost', count: 0 }

const uncleanStop = (log: LogName, fromMicros: number, toMicros: number): UseLoss => ({
  log,
  why: 'The client proxy did not stop cleanly, so uses of keys and refused calls may be missing. Changes and exports of keys are not affected.',
  records: 0,
  fromMicros: Math.min(fromMicros, toMicros),
  toMicros,
  atMicros: toMicros,
  keptIn: '',
  isUncleanStop: true,
})

/** The periods of losses on the Region's clock. */
export const gapsOf = (
  losses: ReadonlyArray<Pick<UseLoss, 'log' | 'why' | 'fromMicros' | 'toMicros'>>,
  inRegion: (machineMicros: number) => number,
) =>
  losses.map(({ log, why, fromMicros, toMicros }) => ({
    log,
    why,
    fromMicros: inRegion(fromMicros),
    toMicros: inRegion(toMicros),
  }))

/** Visits every count in one client proxy's log, oldest first. Fails if the log is damaged or unreadable. */
export const readUsesOf = async (
  source: LogSource,
  visit: VisitUse,
  others: OtherVisitors = {},
): AsyncResult<UsesRead> => {
  const { log, openSinceMicros } = source
  let countedUntilMicros = 0
  let countedSinceMicros: number | undefined
  let requestsSinceMicros: number | undefined
  const losses: UseLoss[] = []
  let unreadable: Problem | undefined
  const pass = <Use extends Json>(to: VisitUse<Use> | undefined, use: Use, position: number): void =>
    to?.(use, position - 1, () => utf8Bytes(canonicalJson(use)), log)

  const read = await readDecoded(source, useFacts.decode, (position, fact) => {
    if (E.isLeft(fact)) {
      const failure = { _tag: 'RecordUnreadable', position, cause: fact.left } as const
      unreadable = { code: failure._tag, message: describeOpenFailure(failure, log) }
      return false
    }
    const { at, event } = fact.right
    if (event.type === 'CountingBegan') countedSinceMicros = at
    else if (event.type === 'RecordingBegan') {
      countedSinceMicros ??= at
      requestsSinceMicros ??= at
      if (position > 0) pass(others.marker, { requestsSinceMicros: at }, position)
    } else if (event.type === 'RequestMade') {
      const { type: _, ...request } = event
      pass(others.request, request, position)
    } else if (event.type === 'KeyUsed') {
      const { type: _, ...use } = event
      pass(visit, use, position)
    } else if (event.type === 'KeyNotFound') {
      const { type: _, ...miss } = event
      pass(others.miss, miss, position)
    } else if (event.type === 'StoppedUncleanly') {
      losses.push(uncleanStop(log, event.fromMicros, at))
      pass(others.marker, { uncleanStop: { fromMicros: event.fromMicros, toMicros: at } }, position)
    } else pass(visit, LOST, position)
    if (event.type === 'UsesLost') {
      const { type: _, ...loss } = event
      losses.push({ ...loss, atMicros: at, log })
    } else countedUntilMicros = at
    return true
  })
  if (E.isLeft(read)) {
    const { code, message } = read.left
    const where = log === KEY_USES_LOG ? '' : `, on the host of ${serviceOf(log)}`
    return isDamage(read.left)
      ? E.left({
          code,
          message: `${message} ${unlessBackup(`To keep the intact records${where}: hsmlab repair ${KEY_USES_LOG} --stop`)}`,
        })
      : read
  }
  if (openSinceMicros !== undefined)
    losses.push(uncleanStop(log, Math.max(openSinceMicros, countedUntilMicros), Date.now() * 1000))
  return unreadable === undefined ? E.right({ countedSinceMicros, requestsSinceMicros, losses }) : E.left(unreadable)
}

/**
 * Visits the counts of all client proxies, one log after the other. The first proxy's log determines when counting began. `broken` lists
 * the logs that could not be read.
 */
export const readAllUses = async (
  logs: Logs,
  visit: VisitUse,
  others?: OtherVisitors,
): Promise<UsesRead & Readonly<{ broken: ReadonlyArray<BrokenLog> }>> => {
  const reads: UsesRead[] = []
  const broken: BrokenLog[] = []
  for (const source of logs.sources.filter(({ log }) => isUsesLog(log))) {
    const read = await readUsesOf(source, visit, others)
    if (E.isRight(read)) reads.push(read.right)
    else broken.push({ log: source.log, ...read.left })
  }
  const since = (name: 'countedSinceMicros' | 'requestsSinceMicros'): number | undefined => {
    const begun = reads.flatMap((read) => read[name] ?? [])
    return begun.length === 0 || broken.length > 0 ? undefined : Math.min(...begun)
  }
  return {
    countedSinceMicros: since('countedSinceMicros'),
    requestsSinceMicros: since('requestsSinceMicros'),
    losses: [
      ...reads.flatMap(({ losses }) => losses),
      ...hostGaps(logs, KEY_USES_LOG).map((gap) => ({ ...gap, atMicros: gap.toMicros, records: 0, keptIn: '' })),
    ],
    broken,
  }
}

/** Like `readAllUses`, but fails if any log is unreadable. */
export const readUses = async (logs: Logs, visit: VisitUse): AsyncResult<UsesRead> => {
  const { broken, ...read } = await readAllUses(logs, visit)
  return broken[0] === undefined ? E.right(read) : E.left(broken[0])
}
