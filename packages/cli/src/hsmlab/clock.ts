import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { spanText } from '@hsmlab/audit'
import { isoTime } from '@hsmlab/base'
import type { RegionTime, WorkDone } from '@hsmlab/operator-api'
import type { ConfirmLosses } from './confirm-losses.ts'
import { EXIT, type Outcome, commandResult } from './outcome.ts'

/** Formats a time to whole seconds: `2027-01-01T12:00:00Z`. */
const timeText = (micros: number): string => `${isoTime(micros).slice(0, 19)}Z`

const distanceText = (aheadMicros: number): string => {
  const span = spanText(Math.abs(aheadMicros))
  if (span === '') return "that of this machine's clock"
  return `${span} ${aheadMicros > 0 ? 'ahead of' : 'behind'} this machine's clock`
}

const timeLines = ({ nowMicros, aheadMicros, nextDueMicros }: RegionTime): ReadonlyArray<string> => [
  `The Region's time is ${timeText(nowMicros)}, ${distanceText(aheadMicros)}.`,
  nextDueMicros === undefined ? 'No work is planned.' : `The next planned work is due at ${timeText(nextDueMicros)}.`,
]

const timeJson = ({ nowMicros, aheadMicros, nextDueMicros }: RegionTime) => ({
  now: isoTime(nowMicros),
  aheadMillis: Math.round(aheadMicros / 1000),
  ...(nextDueMicros !== undefined && { nextDue: isoTime(nextDueMicros) }),
})

/** Implements `hsmlab clock`: shows the Region's time. */
export const showClock = (instance: InstanceAddress): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const time = await control.call('clock', {})
    return E.isLeft(time) ? time : E.right(commandResult(timeJson(time.right), timeLines(time.right).join('\n')))
  })

/** Implements `hsmlab clock forward`. `print` receives a line for each scheduled task that completes. */
export const forwardClock = (
  instance: InstanceAddress,
  move: Readonly<{ millis: number; keepSessions: boolean }>,
  print: (line: string) => void,
  confirm: ConfirmLosses,
): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const allowed = await confirm(await control.call('clockLosses', { millis: move.millis }))
    if (E.isLeft(allowed)) return allowed
    const work: WorkDone[] = []
    const moved = await control.call('clockForward', move, (done) => {
      work.push(done)
      print(`${timeText(done.atMicros)}  ${done.text}\n`)
    })
    if (E.isLeft(moved)) return moved
    const { isComplete } = moved.right
    const json = {
      ...timeJson(moved.right),
      isComplete,
      work: work.map(({ atMicros, text }) => ({ at: isoTime(atMicros), text })),
    }
    const lines = [
      ...(work.length === 0 ? ['Nothing fell due.'] : []),
      ...timeLines(moved.right),
      ...(isComplete ? [] : ['There is too much work for one command. Run it again to continue.']),
    ]
    return E.right(commandResult(json, lines.join('\n'), isComplete ? EXIT.done : EXIT.failed))
  })
