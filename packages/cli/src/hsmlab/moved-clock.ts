import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { clockNotes, lossesInRegion, lossTexts, instanceClock } from '@hsmlab/audit'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { EXIT, lazyResult, type Outcome } from './outcome.ts'

/** `notes` say that the Region's clock was moved, or that it is unknown. `json` is the same fact for `--json`. */
export type MovedClock = Readonly<{
  fromMachine: (machineMicros: number) => number
  notes: ReadonlyArray<string>
  json: Readonly<{ aheadMicros?: number }>
}>

const UNKNOWN: MovedClock = {
  fromMachine: (micros) => micros,
  notes: ["The controller's log cannot be read, so the times may not include hsmlab clock forward."],
  json: {},
}

export const movedClock = async (instance: InstanceAddress): Promise<MovedClock> => {
  const clock = await instanceClock(instance)
  if (E.isLeft(clock)) return UNKNOWN
  const { fromMachine, aheadMicros } = clock.right
  return { fromMachine, notes: clockNotes(clock.right), json: aheadMicros === undefined ? {} : { aheadMicros } }
}

/** Converts the time of an event from the machine's clock to the Region's clock. */
export const onClock =
  ({ fromMachine }: MovedClock) =>
  <Event extends Readonly<{ atMicros: number }>>(event: Event): Event => ({
    ...event,
    atMicros: fromMachine(event.atMicros),
  })

/** Adds the notice of a moved clock to a result whose JSON is an object. */
export const withClockNote = (outcome: Outcome, { notes, json }: MovedClock): Outcome =>
  E.isLeft(outcome) || json.aheadMicros === undefined
    ? outcome
    : E.right(
        lazyResult(
          () => ({ ...(outcome.right.json as object), ...json }),
          () => [outcome.right.text, '', ...notes].join('\n'),
          outcome.right.exit ?? EXIT.done,
        ),
      )

/** For commands that follow events: reads the clock for each batch, and passes a notice to `warn` when it is new. */
export const clockFollower = (instance: InstanceAddress, warn: (text: string) => void): (() => Promise<MovedClock>) => {
  let known: ReadonlyArray<string> = []
  return async () => {
    const clock = await movedClock(instance)
    for (const note of clock.notes) if (!known.includes(note)) warn(note)
    known = clock.notes
    return clock
  }
}

export type StatusOnClock = Readonly<{ status: InstanceStatus; clock: MovedClock }>

const ISO_TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/g

/** Converts the times of losses and repairs, which are the only dates in the text of a status. */
export const statusOnClock = async (
  instance: InstanceAddress,
  status: InstanceStatus,
  known?: MovedClock,
): Promise<StatusOnClock> => {
  const clock = status.controllerAway === true ? UNKNOWN : (known ?? (await movedClock(instance)))
  if (clock === UNKNOWN && lossTexts(status).length === 0) return { status, clock: { ...clock, notes: [] } }
  // A client proxy does not know the Region's clock, and reports its losses as text with the machine's times.
  const moved = (time: string): string => new Date(clock.fromMachine(Date.parse(time) * 1000) / 1000).toISOString()
  const logProblems = status.logProblems?.map((problem) =>
    problem.log.startsWith('key-uses') ? { ...problem, message: problem.message.replaceAll(ISO_TIME, moved) } : problem,
  )
  const { auditRepairs, hostLosses } = lossesInRegion(status, clock)
  const losses = {
    ...(status.auditRepairs && { auditRepairs }),
    ...(status.hostLosses && { hostLosses }),
    ...(logProblems && { logProblems }),
  }
  return { status: { ...status, ...losses }, clock }
}
