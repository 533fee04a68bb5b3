import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { foldOf } from '@hsmlab/aws-kit'
import { KMS } from '@hsmlab/aws-kms'
import { S3 } from '@hsmlab/aws-s3'
import { isoTime } from '@hsmlab/base'
import { controllerFold } from '@hsmlab/controller'
import type { HsmState } from '@hsmlab/domain/hsm'
import { type FoldEnd, startReplay, type StateFold } from '@hsmlab/event-store'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { LogGap } from '../actions/action.ts'
import { trailGaps } from '../actions/trail-gaps.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { clockGapsAt } from '../actions/clock-watch.ts'
import { type BrokenLog, withDepartures, withWitnesses } from '../replay/departures.ts'
import { hsmFold, unreadableRecord } from '../replay/fold.ts'
import { momentOf, type HistoryPoint } from '../replay/history-point.ts'
import { endAt } from '../replay/history.ts'
import { timeMovesIn } from '../replay/moment.ts'
import { regionNow } from '../replay/when.ts'
import { type Change, changesBetween } from './changes.ts'
import { clusterItems, unknownClusters } from './cluster-items.ts'
import type { Item } from './item.ts'
import { bucketItems, kmsItems } from './region-items.ts'

/** The times are in microseconds of the Region's time. The contents of a `broken` log are not compared. */
export type Diff = Readonly<{
  fromMicros: number
  toMicros: number
  changes: ReadonlyArray<Change>
  broken: ReadonlyArray<BrokenLog>
  /** The clusters whose users, keys and policies were not compared, because no log of their HSMs at one of the moments can be read. */
  uncompared?: ReadonlyArray<string>
  /** Changes with a wrong time may be counted on the wrong side of a moment. */
  gaps?: ReadonlyArray<LogGap>
}>

/** A point in history at which a replay stops. `micros` is the Region's time at that point. */
type Stop = Readonly<{ micros: number; endOf: (source: LogSource) => FoldEnd }>

export const stopAt = async (logs: Logs, place: HistoryPoint | undefined): AsyncResult<Stop> => {
  if (place === undefined) return E.right({ micros: regionNow(await timeMovesIn(logs)), endOf: () => ({}) })
  const moment = await momentOf(logs, place)
  return E.isLeft(moment) ? moment : E.right({ micros: moment.right.regionMicros, endOf: endAt(place, moment.right) })
}

/** Computes the states of a log at two stops in a single pass. */
const foldTwice = async <State, Event>(
  fold: StateFold<State, Event>,
  source: LogSource,
  from: Stop,
  to: Stop,
): AsyncResult<readonly [State, State]> => {
  const [first, second] = [startReplay(fold, from.endOf(source)), startReplay(fold, to.endOf(source))]
  const read = await source.read(undefined, (_position, payload) => {
    const wantsMore = first.apply(payload)
    return second.apply(payload) || wantsMore
  })
  if (E.isLeft(read)) return read
  const [before, after] = [first.result(), second.result()]
  if (E.isLeft(before)) return E.left(unreadableRecord(source.log, before.left.position))
  if (E.isLeft(after)) return E.left(unreadableRecord(source.log, after.left.position))
  return E.right([before.right.state, after.right.state])
}

const compare = async (logs: Logs, from: Stop, to: Stop): Promise<Pick<Diff, 'changes' | 'broken' | 'uncompared'>> => {
  const broken: BrokenLog[] = []
  const statesOf = async <State, Event>(name: string, fold: StateFold<State, Event>): Promise<ReadonlyArray<State>> => {
    const source = logs.sources.find(({ log }) => log === name)
    const states = source && (await foldTwice(fold, source, from, to))
    if (states !== undefined && E.isLeft(states)) broken.push({ log: name, ...states.left })
    return states === undefined || E.isLeft(states) ? [] : states.right
  }
  const planes = await statesOf('controller', controllerFold)
  const hsms = [new Map<string, HsmState>(), new Map<string, HsmState>()] as const
  for (const { log } of logs.sources.filter((source) => isOfHsms(source.log))) {
    for (const [side, state] of (await statesOf(log, hsmFold)).entries()) hsms[side]?.set(log, state)
  }
  const kms = (await statesOf(KMS.name, foldOf(KMS))).map(kmsItems)
  const buckets = (await statesOf(S3.name, foldOf(S3))).map(bucketItems)
  const uncompared = [
    ...new Set(hsms.flatMap((states, side) => (planes[side] ? unknownClusters(planes[side], states) : []))),
  ]
  const itemsAt = (side: 0 | 1): ReadonlyArray<Item> => {
    const plane = planes[side]
    return [
      ...(plane === undefined ? [] : clusterItems(plane, hsms[side], uncompared)),
      ...(kms[side] ?? []),
      ...(buckets[side] ?? []),
    ]
  }
  return {
    changes: changesBetween(itemsAt(0), itemsAt(1)),
    broken: withWitnesses(logs, await withDepartures(logs, broken)),
    ...(uncompared.length > 0 && { uncompared }),
  }
}

/** Like `replayDiff`, on logs that are already open. */
export const diffIn = async (
  logs: Logs,
  from: HistoryPoint | undefined,
  to: HistoryPoint | undefined,
): AsyncResult<Diff> => {
  const first = await stopAt(logs, from)
  if (E.isLeft(first)) return first
  const second = await stopAt(logs, to)
  if (E.isLeft(second)) return second
  const [fromMicros, toMicros] = [first.right.micros, second.right.micros]
  if (fromMicros > toMicros) {
    const [one, other] = [fromMicros, toMicros].map((micros) => isoTime(micros))
    return E.left({
      code: 'InvalidArgument',
      message: `FROM (${one}) is later than TO (${other}). Name the earlier point first.`,
    })
  }
  const ofCalls = (await trailGaps(logs)).gaps.filter(
    (gap) => gap.isMisdated === true && gap.fromMicros <= toMicros && gap.toMicros > fromMicros,
  )
  const bounds = [from && fromMicros, to && toMicros]
  const gaps = [...ofCalls, ...(await clockGapsAt(logs, bounds, (log) => log === 'controller'))]
  return E.right({
    fromMicros,
    toMicros,
    ...(gaps.length > 0 && { gaps }),
    ...(await compare(logs, first.right, second.right)),
  })
}

/**
 * Compares two points in the history of a data folder. `undefined` means now. The instance may be running or stopped. Fails if `from` is
 * later than `to`.
 */
export const replayDiff = (
  instance: InstanceAddress,
  from: HistoryPoint | undefined,
  to: HistoryPoint | undefined,
): AsyncResult<Diff> => withAllLogs(instance, (logs) => diffIn(logs, from, to))
