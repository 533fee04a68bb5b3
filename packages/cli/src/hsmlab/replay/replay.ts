import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import type { KeyHandle } from '@hsmlab/domain'
import {
  type BrokenLog,
  failsView,
  isoTimeText,
  keyLife,
  keyNamed,
  kmsKeyLife,
  type HistoryPoint,
  replayDiff,
  replayReportText,
  stateAt,
  verifyReplay,
} from '@hsmlab/audit'
import type { AsyncResult } from '@hsmlab/protocol/local'
import { type MovedClock, movedClock, withClockNote } from '../moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult, lazyResult } from '../outcome.ts'
import { textTable } from '../table.ts'
import type { Edge } from '../typed-time.ts'
import { withResets } from '../with-resets.ts'
import { diffText } from './diff-text.ts'
import { disruptionsText } from './disruptions-text.ts'
import { historyJson, historyText } from './history-text.ts'
import { handleOf } from './key-handle.ts'
import { keyLifeJson, keyLifeText, keyUnknownText } from './key-life-text.ts'
import { isFuture, momentText } from './moment-text.ts'
import { placeOf } from './place.ts'

export type ReplayOptions = Readonly<{ verify?: boolean; at?: string; key?: string; diff?: ReadonlyArray<string> }>

const exitOf = (broken: ReadonlyArray<BrokenLog>): ExitCode => (broken.some(failsView) ? EXIT.failed : EXIT.done)

const showState = async (instance: InstanceAddress, { json: clock }: MovedClock, at?: string): Promise<Outcome> => {
  const place = at === undefined ? E.right(undefined) : await placeOf(instance, at)
  if (E.isLeft(place)) return place
  const state = await stateAt(instance, place.right)
  if (E.isLeft(state)) return state
  const { atMicros, history, contents, unknown, disruptions } = state.right
  // Position 0 is before the first event, and has no time.
  const moment = at === undefined || atMicros === 0 ? undefined : { atMicros, ...clock }
  const json = (): object => ({
    ...(moment && { atMicros, isFuture: isFuture(moment) }),
    ...historyJson(history),
    ...(contents.length > 0 && { contents }),
    ...(unknown.length > 0 && { unknown }),
    ...(moment && { disruptions }),
  })
  const text = (): string =>
    `${moment === undefined ? '' : `${momentText(moment)}\n\n${disruptionsText(disruptions)}\n\n`}${historyText(state.right)}`
  const isIncomplete =
    unknown.length > 0 ||
    (moment !== undefined && ['unreadable', 'records-lost'].includes(disruptions.unknown?.reason ?? ''))
  return E.right(lazyResult(json, text, isIncomplete ? EXIT.failed : exitOf(history.broken)))
}

/** `now` means the end of every log, even for an HSM whose clock is ahead. */
const placeOrNow = async (
  instance: InstanceAddress,
  text: string,
  edge: Edge,
): AsyncResult<HistoryPoint | undefined> =>
  text.trim().toLowerCase() === 'now' ? E.right(undefined) : placeOf(instance, text, edge)

const showDiff = async (
  instance: InstanceAddress,
  clock: MovedClock,
  places: ReadonlyArray<string>,
): Promise<Outcome> => {
  const [first = '', second = 'now', ...more] = places
  if (more.length > 0) {
    const message = `--diff takes FROM and TO, and got ${places.length} values. Put a time with blanks in quotes: --diff "yesterday 09:00" now`
    return E.left({ code: 'InvalidArgument', message })
  }
  const [from, to] = [await placeOrNow(instance, first, 'from'), await placeOrNow(instance, second, 'at')]
  if (E.isLeft(from)) return from
  if (E.isLeft(to)) return to
  const diff = await replayDiff(instance, from.right, to.right)
  if (E.isLeft(diff)) return diff
  return E.right(
    lazyResult(
      () => diff.right,
      () => diffText(diff.right, clock.json.aheadMicros),
      diff.right.uncompared === undefined ? exitOf(diff.right.broken) : EXIT.failed,
    ),
  )
}

/** Matches the identifiers of KMS keys. References to HSM keys are numbers instead. */
const KMS_KEY = /^(?:arn:|alias\/|mrk-|[0-9a-f]{8}-)/

const showKmsKey = async (instance: InstanceAddress, name: string): Promise<Outcome> => {
  const found = await kmsKeyLife(instance, name)
  if (E.isLeft(found)) return found
  const { arn, steps } = found.right
  if (arn === undefined) return showNamed(instance, name, `KMS never had a key ${name}.`)
  const rows = steps.map(({ atMicros, reference, what, detail }) => [isoTimeText(atMicros), reference, what, detail])
  return E.right(commandResult({ arn, life: steps }, [arn, textTable(rows, '  ')].join('\n'), EXIT.done))
}

const showKey = async (instance: InstanceAddress, handle: KeyHandle): Promise<Outcome> => {
  const found = await keyLife(instance, handle)
  if (E.isLeft(found)) return found
  const life = found.right
  const exit = exitOf(life.broken)
  if (life.steps.length === 0 && exit === EXIT.done) {
    return E.left({ code: 'KeyUnknown', message: keyUnknownText(handle, life) })
  }
  return E.right(commandResult(keyLifeJson(handle, life), keyLifeText(handle, life), exit))
}

/** Finds a key by its label or a former name. `unknown`: the error message if no such key exists. */
const showNamed = async (instance: InstanceAddress, name: string, unknown?: string): Promise<Outcome> => {
  const found = await keyNamed(instance, name)
  if (E.isLeft(found))
    return found.left.code === 'KeyUnknown' ? E.left({ ...found.left, message: unknown ?? found.left.message }) : found
  return 'arn' in found.right ? showKmsKey(instance, found.right.arn) : showKey(instance, found.right.handle)
}

const showLife = (instance: InstanceAddress, name: string): Promise<Outcome> => {
  if (KMS_KEY.test(name)) return showKmsKey(instance, name)
  const handle = handleOf(name)
  return handle === undefined ? showNamed(instance, name) : showKey(instance, handle)
}

const showVerified = async (instance: InstanceAddress): Promise<Outcome> => {
  const report = await verifyReplay(instance)
  if (E.isLeft(report)) return report
  const { same, logs } = report.right
  const failure =
    logs.some(({ state }) => state === 'broken') || !logs.some(({ state }) => state === 'different')
      ? EXIT.failed
      : EXIT.differs
  return E.right(commandResult(report.right, replayReportText(report.right), same ? EXIT.done : failure))
}

const showPast = async (
  instance: InstanceAddress,
  clock: MovedClock,
  { at, key, diff }: ReplayOptions,
): Promise<Outcome> => {
  if (diff !== undefined) return showDiff(instance, clock, diff)
  return key === undefined ? showState(instance, clock, at) : showLife(instance, key)
}

/**
 * Implements `hsmlab replay`: shows the state at a point in history, the changes between two points, the life of one key, or a comparison
 * with the live state.
 */
export const replay = async (instance: InstanceAddress, options: ReplayOptions): Promise<Outcome> => {
  if (options.verify === true) return withResets(instance, await showVerified(instance))
  const clock = await movedClock(instance)
  return withClockNote(await withResets(instance, await showPast(instance, clock, options)), clock)
}
