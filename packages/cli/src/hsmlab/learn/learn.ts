import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, withControl } from '@hsmlab/adapter-node/local'
import { HASHES } from '@hsmlab/audit'
import { historyIn, keptLogs } from '@hsmlab/audit/replay'
import {
  type Action,
  actionReader,
  type Exercise,
  exerciseProblem,
  inOrder,
  onNewInstance,
  type Progress,
  progressOf,
  responsibilities,
} from '@hsmlab/learn'
import { exercisesIn } from '@hsmlab/learn/exercises'
import { faultViewOf, type InstanceStatus, LOCAL_ERROR, type LocalError, type Problem } from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { clockFollower, type MovedClock, movedClock, onClock } from '../moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import { doneText, introText, listText, nextText, progressJson, responsibilitiesText } from './text.ts'

type LearnerState = Readonly<{ status: InstanceStatus; actions: ReadonlyArray<Action> }>
type Look = () => Promise<E.Either<LocalError, LearnerState>>

/** Returns a function that reads the user's actions from the running instance. Each call reads only new records. */
const looker = (control: ControlClient): Look => {
  const kept = keptLogs(HASHES, control.call)
  const reader = actionReader(control.call)
  return async () => {
    for (const log of await kept.update(() => undefined)) reader.forget(log)
    const fromLogs = await reader.read(kept.logs())
    const status = await control.call('status', {})
    if (E.isLeft(status)) return status
    const faults = await control.call('faultHistory', {})
    if (E.isLeft(faults)) return faults
    return E.right({ status: status.right, actions: inOrder(fromLogs, faults.right.faults.map(faultViewOf)) })
  }
}

/** The steps of an exercise name the zones of the instance's home Region. */
const progressIn = ({ status, actions }: LearnerState, exercise: Exercise): Progress =>
  progressOf(exercisesIn(status.region).find(({ name }) => name === exercise.name) ?? exercise, actions)

/** Refuses an exercise whose commands do not suit the instance, before any of them is printed. */
const checked = async (
  control: ControlClient,
  seen: LearnerState,
  exercise: Exercise,
): Promise<E.Either<Problem, unknown>> => {
  const logins = await control.call('readyMadeLogins', {})
  if (E.isLeft(logins)) return logins
  const problem = exerciseProblem(progressIn(seen, exercise), seen.status, logins.right.clusters)
  return problem === undefined
    ? logins
    : E.left({ code: 'ExerciseRefused', message: `${problem}\n  ${onNewInstance(exercise)}` })
}

/** Heals the zones that the learner has killed for the exercise since `before`. All other faults stay. */
const healKills = async (
  control: ControlClient,
  before: LearnerState,
  exercise: Exercise,
  print: FollowOutput['print'],
): Promise<E.Either<Problem, unknown>> => {
  const { kills = [] } = progressIn(before, exercise).exercise
  if (kills.length === 0) return E.right(undefined)
  const listed = await control.call('chaosList', {})
  if (E.isLeft(listed)) return listed
  for (const { id, by, fault, text } of listed.right.active) {
    const isOwn = by === undefined && fault.fault === 'kill-az' && kills.includes(fault.zone)
    if (!isOwn || before.status.faults.some((each) => each.id === id)) continue
    const healed = await control.call('chaosHeal', { id })
    if (E.isLeft(healed)) return healed
    print(`Healed: ${text}\n`)
  }
  return listed
}

const dated = (progress: Progress, clock: MovedClock): Progress => ({
  ...progress,
  done: progress.done.map(onClock(clock)),
})

/** Implements `hsmlab learn`. */
export const listExercises = (dataDirectory: string, colour: Colour): Promise<Outcome> =>
  withControl(dataDirectory, async (control): Promise<Outcome> => {
    const seen = await looker(control)()
    if (E.isLeft(seen)) return seen
    const clock = await movedClock(dataDirectory)
    const all = exercisesIn(seen.right.status.region).map((exercise) =>
      dated(progressOf(exercise, seen.right.actions), clock),
    )
    return E.right(commandResult({ exercises: all.map(progressJson), ...clock.json }, listText(all, colour)))
  })

/** Implements `hsmlab learn EXERCISE --json`. `isForHere`: the exercise would use this instance. */
export const showExercise = (dataDirectory: string, exercise: Exercise, isForHere: boolean): Promise<Outcome> =>
  withControl(dataDirectory, async (control): Promise<Outcome> => {
    const seen = await looker(control)()
    if (E.isLeft(seen)) return seen
    const allowed = isForHere ? await checked(control, seen.right, exercise) : seen
    if (E.isLeft(allowed)) return allowed
    const clock = await movedClock(dataDirectory)
    const progress = dated(progressIn(seen.right, exercise), clock)
    return E.right(commandResult({ ...progressJson(progress), ...clock.json }, ''))
  })

export type FollowOutput = Readonly<{
  print: (text: string) => void
  colour: Colour
  onStop: (run: () => void) => void
}>

const LOOK_MILLIS = 300

/** Implements `hsmlab learn EXERCISE`, which runs until all steps are done, Ctrl-C is pressed, or the instance stops. */
export const followExercise = (
  dataDirectory: string,
  exercise: Exercise,
  { print, colour, onStop }: FollowOutput,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(dataDirectory, async (control): Promise<E.Either<Problem, ExitCode>> => {
    const look = looker(control)
    const stopped = new Promise<'stopped'>((resolve) => onStop(() => resolve('stopped')))
    const readClock = clockFollower(dataDirectory, (note) => print(`${note}\n`))
    let printed: Progress | undefined
    let first: LearnerState | undefined
    for (;;) {
      const seen = await Promise.race([look(), stopped])
      if (seen === 'stopped' || E.isLeft(seen)) {
        const healed = first && (await healKills(control, first, exercise, print))
        const ended = seen === 'stopped' ? healed : seen
        return ended?._tag === 'Left' && ended.left.code !== LOCAL_ERROR.connectionClosed ? ended : E.right(EXIT.done)
      }
      const allowed = first === undefined ? await checked(control, seen.right, exercise) : seen
      if (E.isLeft(allowed)) return allowed
      first ??= seen.right
      const progress = progressIn(seen.right, exercise)
      const before = printed?.done.length ?? 0
      if (printed === undefined) {
        // The exercise also works without a console.
        const link = await control.call('consoleLink', {})
        print(
          introText(exercise, { ...seen.right.status, ...(E.isRight(link) && { console: link.right.url }) }, colour),
        )
      }
      if (printed === undefined || progress.done.length > before) {
        const done = doneText(dated(progress, await readClock()), before, colour)
        print(`${done}${nextText(progress, seen.right.status.dataDirectory, colour)}`)
        printed = progress
      }
      if (progress.done.length === exercise.steps.length) return E.right(EXIT.done)
      await Promise.race([sleep(LOOK_MILLIS, undefined, { ref: false }), stopped])
    }
  })

/** Implements `hsmlab learn responsibilities`. */
export const showResponsibilities = (dataDirectory: string, colour: Colour): Promise<Outcome> =>
  withControl(dataDirectory, async (control): Promise<Outcome> => {
    const [status, audit] = [await control.call('status', {}), await control.call('auditHeads', {})]
    if (E.isLeft(status)) return status
    if (E.isLeft(audit)) return audit
    const kept = keptLogs(HASHES, control.call)
    await kept.update(() => undefined)
    const history = await historyIn(kept.logs())
    if (E.isLeft(history)) return history
    const actions = await actionReader(control.call).read(kept.logs())
    const rows = responsibilities({
      status: status.right,
      history: history.right,
      backups: actions.filter(({ what }) => what._tag === 'BackupTaken').length,
      auditRecords: audit.right.heads.reduce((sum, { head }) => sum + head.length, 0),
    })
    return E.right(commandResult({ responsibilities: rows }, responsibilitiesText(rows, colour)))
  })
