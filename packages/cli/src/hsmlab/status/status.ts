import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  composeCommandOf,
  isOfContainers,
  isRemote,
  NOT_RUNNING,
  type InstanceAddress,
  withControl,
} from '@hsmlab/adapter-node/local'
import { outdatedVolumes } from '@hsmlab/instance'
import { InstanceStatus, LOCAL_ERROR, type Problem } from '@hsmlab/operator-api'
import type { WatchOutput } from '../calls/calls.ts'
import { type Colour, ownCode } from '../colour.ts'
import { type MovedClock, type StatusOnClock, statusOnClock } from '../moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import { briefStatusText } from './brief-status.ts'
import { statusText } from './status-text.ts'

const statusJson = ({ status, clock }: StatusOnClock): object => ({ ...InstanceStatus.encode(status), ...clock.json })

const PROXY_MILLIS_MAX = 2000
const SETTINGS_UNCHECKED = 'A client proxy did not answer, so its settings could not be checked.'

/** Reads the errors from the data folder if it has client settings, and otherwise asks the client proxies. */
const settingsProblems = async (instance: InstanceAddress, control: ControlClient): Promise<ReadonlyArray<string>> => {
  if (!isRemote(instance) && existsSync(join(instance, 'etc'))) {
    return (await import('../settings-problems.ts')).settingsProblems(instance)
  }
  const answer = await Promise.race([
    control.call('clientSettings', {}),
    sleep(PROXY_MILLIS_MAX, undefined, { ref: false }),
  ])
  if (answer === undefined) return ['The settings could not be checked, because a service did not answer in time.']
  if (E.isLeft(answer)) return [`The settings could not be checked: ${answer.left.message}`]
  const { proxies, silent } = answer.right
  return [...proxies.flatMap(({ mistakes }) => mistakes), ...(silent > 0 ? [SETTINGS_UNCHECKED] : [])]
}

const runningStatus = (instance: InstanceAddress, colour: Colour, isBrief: boolean): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const [answer, problems] = await Promise.all([
      control.call('status', { diagnose: true }),
      settingsProblems(instance, control),
    ])
    if (E.isLeft(answer)) return answer
    const dated = await statusOnClock(instance, answer.right)
    const view = { ...dated, instance, settingsProblems: problems, nowMillis: Date.now(), colour }
    const text = (isBrief ? briefStatusText : statusText)(view)
    return E.right(
      commandResult({ ...statusJson(dated), ...(problems.length > 0 && { settingsProblems: problems }) }, text),
    )
  })

const operatorStopped = (folder: string): ReadonlyArray<string> => [
  'The operator of hsmlab is not running, so the state of the other containers is unknown.',
  `  Start its container: ${composeCommandOf(folder, 'restart operator')}`,
  `  If the containers were removed, repeat your first start, with its variables: ${composeCommandOf(folder, 'up --wait')}`,
]

/** Compose does not start the operator while a volume is refused. The reasons are in the operator's volume. */
export const status = async (instance: InstanceAddress, colour: Colour, isBrief: boolean): Promise<Outcome> => {
  const outcome = await runningStatus(instance, colour, isBrief)
  if (E.isRight(outcome) || outcome.left.code !== NOT_RUNNING || isRemote(instance) || !isOfContainers(instance))
    return outcome
  const notes = (await outdatedVolumes(instance)).map(({ note }) => note)
  return E.left({ code: NOT_RUNNING, message: [...notes, ...operatorStopped(instance)].join('\n') })
}

/** The status changes with every call, and reading the clock means reading the controller's log. */
const CLOCK_MILLIS = 1000
const CLEAR_SCREEN = ownCode('H') + ownCode('2J')

/** Implements `hsmlab status --watch`: prints the status at each change, until Ctrl-C or until the instance stops. */
export const watchStatus = (
  instance: InstanceAddress,
  { print, colour, json, onStop }: WatchOutput,
  isTerminal: boolean,
  isBrief: boolean,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(instance, async (control): Promise<E.Either<Problem, ExitCode>> => {
    onStop(control.close)
    let lastPrinted = ''
    const show = (dated: StatusOnClock): void => {
      if (json) return print(`${JSON.stringify(statusJson(dated))}\n`)
      // Compares the text at a fixed time, so that neither elapsed time nor traffic counts as a change.
      // A terminal is redrawn in place, so it also follows the counts of calls and bytes.
      const steady = <A extends Readonly<{ failed: number }>>(programs: ReadonlyArray<A> = []): ReadonlyArray<A> =>
        isTerminal ? programs : programs.map((each) => ({ ...each, calls: 0, failed: Math.sign(each.failed) }))
      const programs = {
        namedPrograms: steady(dated.status.namedPrograms),
        awsPrograms: steady(dated.status.awsPrograms),
        ...(!isTerminal && {
          disks: [],
          warnings: (dated.status.warnings ?? []).map((each) => ({ ...each, text: each.subject })),
        }),
      }
      const view = { ...dated, instance, settingsProblems: [], nowMillis: Date.now(), colour }
      const timeless = statusText({ ...view, status: { ...dated.status, ...programs }, nowMillis: 0 })
      if (timeless === lastPrinted) return
      lastPrinted = timeless
      const text = (isBrief ? briefStatusText : statusText)(view)
      print(isTerminal ? `${CLEAR_SCREEN}${text}\n` : `${text}\n\n`)
    }
    let printing = Promise.resolve()
    let last: Readonly<{ clock: MovedClock; atMillis: number }> | undefined
    const ended = await control.call('watch', {}, (seen) => {
      printing = printing.then(async () => {
        if (last !== undefined && performance.now() - last.atMillis > CLOCK_MILLIS) last = undefined
        const dated = await statusOnClock(instance, seen, last?.clock)
        last ??= { clock: dated.clock, atMillis: performance.now() }
        return show(dated)
      })
    })
    await printing
    return E.isLeft(ended) && ended.left.code !== LOCAL_ERROR.connectionClosed ? ended : E.right(EXIT.done)
  })
