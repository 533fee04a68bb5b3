import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  type BrokenLog,
  briefReplayText,
  failsView,
  gapNotes,
  type HistoryPoint,
  replayDiff,
  type ReplayedInstance,
  replayReportText,
  replayVerdict,
  stateAt,
  verifyReplay,
} from '@hsmlab/audit'
import type { AsyncResult } from '@hsmlab/operator-api'
import { events } from '../events/events.ts'
import { type MovedClock, movedClock, withClockNote } from '../moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult, lazyResult, withVerdict } from '../outcome.ts'
import { ownShell } from '../own-shell.ts'
import type { Context } from '../program/context.ts'
import { isSplitTime } from '../program/split-times.ts'
import type { Edge } from '@hsmlab/audit/typed-time'
import { withResets } from '../with-resets.ts'
import { diffText } from './diff-text.ts'
import { disruptionsText } from './disruptions-text.ts'
import { historyJson, historyText } from './history-text.ts'
import { keyLifeOf } from './key-life.ts'
import { keyState, type StateView } from './key-state.ts'
import { isFuture, momentText } from './moment-text.ts'
import { placeOf } from './place.ts'

export type ReplayOptions = Readonly<{ verify?: boolean; at?: string; key?: string; diff?: ReadonlyArray<string> }>

const exitOf = (broken: ReadonlyArray<BrokenLog>): ExitCode => (broken.some(failsView) ? EXIT.failed : EXIT.done)

const wholeState = (state: ReplayedInstance): StateView => ({
  json: () => ({ ...historyJson(state.history), ...(state.contents.length > 0 && { contents: state.contents }) }),
  text: () => historyText(state),
})

const showState = async (
  instance: InstanceAddress,
  { json: clock }: MovedClock,
  { at, key }: ReplayOptions,
): Promise<Outcome> => {
  const place = at === undefined ? E.right(undefined) : await placeOf(instance, at)
  if (E.isLeft(place)) return place
  const state = await stateAt(instance, place.right)
  if (E.isLeft(state)) return state
  const view = key === undefined ? E.right(wholeState(state.right)) : await keyState(instance, state.right, key)
  if (E.isLeft(view)) return view
  const { atMicros, history, unknown, disruptions, gaps } = state.right
  // Position 0 is before the first event, and has no time.
  const moment = at === undefined || atMicros === 0 ? undefined : { atMicros, ...clock }
  const json = (): object => ({
    ...(moment && { atMicros, isFuture: isFuture(moment) }),
    ...view.right.json(),
    ...(unknown.length > 0 && { unknown }),
    ...(moment && { disruptions }),
    ...(gaps.length > 0 && { gaps }),
  })
  const text = (): string =>
    `${moment === undefined ? '' : `${[momentText(moment), ...gapNotes({ gaps })].join('\n')}\n\n${disruptionsText(disruptions)}\n\n`}${view.right.text()}`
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
  const note = isSplitTime(first, second)
    ? `\nThe date was taken for FROM, and the time for TO. For a single time, add quotes: --diff "${first} ${second}"`
    : ''
  return E.right(
    lazyResult(
      () => diff.right,
      () => diffText(diff.right, clock.json.aheadMicros) + note,
      diff.right.uncompared === undefined ? exitOf(diff.right.broken) : EXIT.failed,
    ),
  )
}

const showVerified = async (instance: InstanceAddress, isBrief: boolean): Promise<Outcome> => {
  const verified = await verifyReplay(instance)
  if (E.isLeft(verified)) return verified
  const { audit, ...report } = verified.right
  const { same, logs } = report
  const failure =
    logs.some(({ state }) => state === 'broken') || !logs.some(({ state }) => state === 'different')
      ? EXIT.failed
      : EXIT.differs
  const text = isBrief ? briefReplayText(report, audit) : replayReportText(report)
  const outcome = await withResets(instance, E.right(commandResult(report, text, same ? EXIT.done : failure)))
  return withVerdict(outcome, replayVerdict(report), isBrief)
}

const showPast = async (instance: InstanceAddress, clock: MovedClock, options: ReplayOptions): Promise<Outcome> => {
  const { at, key, diff } = options
  if (diff !== undefined) return showDiff(instance, clock, diff)
  if (key === undefined || at !== undefined) return showState(instance, clock, options)
  const life = await keyLifeOf(instance, key)
  // `replayKeyEvents` prints the text.
  return E.isLeft(life) ? life : E.right(commandResult(life.right.json, '', life.right.exit))
}

/** Implements the text of `hsmlab replay --key`, which is that of `hsmlab events --key`. */
export const replayKeyEvents = async (
  instance: InstanceAddress,
  key: string,
  context: Context,
): AsyncResult<ExitCode> => {
  const life = await keyLifeOf(instance, key)
  if (E.isLeft(life)) return withResets(instance, life).then((outcome) => (E.isLeft(outcome) ? outcome : life))
  const { name } = life.right
  const note = `Key uses and other routine events are left out. See: hsmlab events --all --key ${ownShell().word(name)}`
  return events(instance, { key: name }, context, note)
}

/**
 * Implements `hsmlab replay`: shows the state at a point in history, the changes between two points, the life of one key, or a comparison
 * with the live state.
 */
export const replay = async (instance: InstanceAddress, options: ReplayOptions, isBrief: boolean): Promise<Outcome> => {
  if (options.verify === true) return showVerified(instance, isBrief)
  const clock = await movedClock(instance)
  return withClockNote(await withResets(instance, await showPast(instance, clock, options)), clock)
}
