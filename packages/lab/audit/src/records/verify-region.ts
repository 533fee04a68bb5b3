import * as E from 'fp-ts/lib/Either.js'
import {
  CLOUDTRAIL,
  EVENTS_LOG,
  historyLengthKnown,
  isLostBatch,
  shortLogText,
  type TrailState,
} from '@hsmlab/aws-cloudtrail'
import { isoTime } from '@hsmlab/base'
import { type KEY_USES_LOG, usesLossText } from '@hsmlab/client-proxy/key-uses'
import { type CallLoss, type LogRepair, OPERATOR_LOG, type Problem } from '@hsmlab/operator-api'
import { operatorEventText } from '@hsmlab/operator/journal'
import { type ListedService, REGION_LOGS } from '@hsmlab/region/services'
import type { LogGap } from '../actions/action.ts'
import { trailGaps } from '../actions/trail-gaps.ts'
import { gapsOf, type KeyUse, readUsesOf } from '../keys/uses.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { isDamage } from '../problem.ts'
import { blindPeriods } from './blind-periods.ts'
import { faultHistoryIn } from '../replay/fault-history.ts'
import { foldLog } from '../replay/fold.ts'
import type { RegionClock } from '../replay/when.ts'

/**
 * The result for a log of the region. `damage`: the damage that was found. `unread`: why it cannot be read at the moment. `losses`:
 * what it lost before it was repaired. `needsRepair`: the log cannot be read to its end.
 */
export type LogVerdict = Readonly<{
  records: number
  damage?: string
  needsRepair?: true
  /** For a log of key uses: the number of successful wraps, if there are any. */
  wraps?: number
  unread?: string
  losses?: ReadonlyArray<CallLoss>
  /** The periods whose records an unclean stop may have lost, or that the operator has not observed. The log is still intact. */
  gaps?: ReadonlyArray<LogGap>
  /** For the log of an operator that has stopped: the end of its observation. */
  stoppedMicros?: number
}>

/**
 * Data folders of earlier versions lack some of these logs. The controller's log is listed only if it is damaged or unreadable. Additional
 * client proxies add `key-uses-2` and so on.
 */
export type RegionVerdicts = Readonly<
  Partial<
    Record<
      ListedService['name'] | typeof EVENTS_LOG | typeof KEY_USES_LOG | typeof OPERATOR_LOG | 'controller',
      LogVerdict
    >
  >
>

const failed = (records: number, problem: Problem): LogVerdict =>
  isDamage(problem) ? { records, damage: problem.message, needsRepair: true } : { records, unread: problem.message }

const verifyLog = async ({ read }: LogSource, see?: (payload: Uint8Array) => void): Promise<LogVerdict> => {
  let records = 0
  const done = await read(undefined, (_, payload) => {
    records += 1
    see?.(payload)
    return true
  })
  return E.isRight(done) ? { records } : failed(records, done.left)
}

/** The log of key uses records its own losses. */
const verifyUses = async (source: LogSource, { fromMachine }: RegionClock): Promise<LogVerdict> => {
  let records = 0
  const count = (): void => void (records += 1)
  let wraps = 0
  const countUse = (use: KeyUse): void => {
    count()
    if (use.operation === 'wrap' && use.refusal === undefined) wraps += use.count
  }
  const read = await readUsesOf(source, countUse, { miss: count, request: count })
  if (E.isLeft(read)) return failed(records, read.left)
  const stops = read.right.losses.filter(({ isUncleanStop }) => isUncleanStop)
  const losses = read.right.losses
    .filter(({ isUncleanStop }) => !isUncleanStop)
    .map(({ atMicros, fromMicros, toMicros, ...loss }) => ({
      ...loss,
      atMicros: fromMachine(atMicros),
      fromMicros: fromMachine(fromMicros),
      toMicros: fromMachine(toMicros),
    }))
  return {
    records,
    ...(wraps > 0 && { wraps }),
    ...(losses.length > 0 && { damage: losses.map(usesLossText).join('\n') }),
    ...(stops.length > 0 && { gaps: gapsOf(stops, fromMachine) }),
  }
}

/** The operator's log records its own losses too, and the periods that it has not observed. */
const verifyOperator = async (
  logs: Logs,
  source: LogSource,
  { fromMachine }: RegionClock,
  activeMicros: number,
): Promise<LogVerdict> => {
  const [verdict, history] = [await verifyLog(source), await faultHistoryIn(logs)]
  if (E.isLeft(history)) return failed(verdict.records, history.left)
  if (history.right === undefined) return verdict
  const losses = history.right.losses.map((loss) => operatorEventText(loss, (micros) => isoTime(fromMachine(micros))))
  const gaps = gapsOf(blindPeriods(history.right, logs, activeMicros), fromMachine)
  const isStopped = !logs.isRunning && !history.right.isRunning
  return {
    ...(losses.length > 0 && { damage: losses.join('\n') }),
    ...verdict,
    ...(gaps.length > 0 && { gaps }),
    ...(isStopped && { stoppedMicros: fromMachine(history.right.lastMicros) }),
  }
}

/** The log of trails records the length that the event log has reached, and the event log's losses. */
const verifyEvents = async (events: LogSource, state: TrailState | undefined): Promise<LogVerdict> => {
  let lost = 0
  const verdict = await verifyLog(events, (payload) => void (lost += Number(isLostBatch(payload))))
  if (state === undefined) return verdict
  const { losses } = state
  const known = historyLengthKnown(state)
  const isShort = verdict.records < known && verdict.unread === undefined
  // In hsmlab 0.2.0, empty batches were the only trace of a repair.
  const unrecorded = lost > 0 && losses.length === 0
  return {
    ...(unrecorded && { damage: `An earlier repair has lost ${lost} of its records.` }),
    ...(isShort && { damage: shortLogText(verdict.records, known) }),
    ...verdict,
    ...(losses.length > 0 && { losses }),
  }
}

/**
 * Reads the logs of the region, the key uses and the operator, and checks their hash chains and MACs. `logRepairs` lists the logs that `hsmlab repair` has
 * replaced. `activeMicros` is the machine's time of the HSMs' latest audit record.
 */
export const verifyRegion = async (
  logs: Logs,
  clock: RegionClock,
  activeMicros = 0,
): Promise<Readonly<{ verdicts: RegionVerdicts; logRepairs: ReadonlyArray<LogRepair> }>> => {
  const sources = logs.sources.filter(({ absent }) => absent === undefined)
  const trails = sources.find(({ log }) => log === CLOUDTRAIL.name)
  const folded = trails && (await foldLog(CLOUDTRAIL, trails))
  // If this log is unreadable, the loop below reports it.
  const state = folded !== undefined && E.isRight(folded) ? folded.right.state : undefined
  const verdicts: Array<readonly [string, LogVerdict]> = []
  const controller = sources.find(({ log }) => log === 'controller')
  const ofController = controller && (await verifyLog(controller))
  if (ofController !== undefined && (ofController.damage ?? ofController.unread) !== undefined)
    verdicts.push(['controller', ofController])
  for (const source of sources.filter(({ log }) => REGION_LOGS.includes(log))) {
    const verdict = await (source.log === EVENTS_LOG ? verifyEvents(source, state) : verifyLog(source))
    const gaps = source.log === EVENTS_LOG ? (await trailGaps(logs)).stops : []
    verdicts.push([source.log, { ...verdict, ...(gaps.length > 0 && { gaps }) }])
  }
  for (const source of sources.filter(({ log }) => isUsesLog(log)))
    verdicts.push([source.log, await verifyUses(source, clock)])
  for (const source of sources.filter(({ log }) => log === OPERATOR_LOG))
    verdicts.push([source.log, await verifyOperator(logs, source, clock, activeMicros)])
  return { verdicts: Object.fromEntries(verdicts), logRepairs: state?.repairs ?? [] }
}
