import { join } from 'node:path'
import { isatty } from 'node:tty'
import * as E from 'fp-ts/lib/Either.js'
import { type Host, withHosts, type PrivateOptions } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Command, RunningInstance, Recipe } from '@hsmlab/scenario'
import { commandText, type ExploreStep, isAtTerminal, type RepeatResult } from '@hsmlab/scenario/engine'
import { type Foreground, hostLab } from './host/host-lab.ts'
import { prepare, saveStartingState, type StartingState } from './host/prepare.ts'
import { planOfStep, planText } from './plan/plan.ts'
import { possibleLossSentences } from './report/report.ts'
import { POSSIBLE_TITLE, rankText } from './report/text.ts'
import { adviceFor } from './search/advice.ts'
import { advisedCause } from './search/cluster-causes.ts'
import { causeOfFault, sentenceOf } from './search/findings.ts'
import { type Baseline, measureBaseline } from './trial/baseline.ts'
import { catchLabFailure, INTERRUPTION } from './trial/lab.ts'
import { type Trial, trialRunner } from './trial/trial.ts'

const OUTPUT_LINES_MAX = 10
const EXIT_CODE_NOTE =
  "The result takes your command's exit code for the program's. gdb passes it on only with -return-child-result."

/** The exit code of `gdb -return-child-result` when its program did not exit by itself. */
const DEBUGGER_ENDED = 'exit 255'
const NO_VERDICT = {
  isFinding: false,
  isReached: false,
  text: 'There is no verdict. Your command exited with 255, as gdb does when the program has crashed or was ended in the debugger.',
}

/** `isReplaced`: another command, such as a debugger, ran in place of the program. */
const repeatedOf = (trial: Trial, isReplaced: boolean): RepeatResult => {
  const { plan, output, failure, symptom } = trial
  if (isReplaced && failure === DEBUGGER_ENDED && symptom?.rank !== 1) return NO_VERDICT
  if (trial._tag === 'not-hit') {
    const text = `The fault was not reached, because ${trial.reason}: ${planText(plan)}. Run hsmlab chaos explore again.`
    return { isFinding: false, isReached: false, text }
  }
  if (trial._tag === 'survived') {
    const possible = possibleLossSentences([trial])
    if (possible.length > 0)
      return { isFinding: false, isReached: false, text: [POSSIBLE_TITLE, ...possible].join('\n    ') }
    return { isFinding: false, isReached: true, text: `No finding when ${planText(plan)}.` }
  }
  const [fault, second] = plan
  const cause = fault === undefined || second !== undefined ? 'second-fault' : causeOfFault(fault)
  const advice = adviceFor(trial.symptom, advisedCause(trial, cause), trial.calls)
  const lines = [
    sentenceOf(trial),
    `Harm: ${rankText({ rank: trial.symptom.rank, symptom: trial.symptom.kind })}`,
    ...(advice === '' ? [] : [`Fix:  ${advice}`]),
    ...output.slice(-OUTPUT_LINES_MAX).map((line) => `| ${line}`),
  ]
  return { isFinding: true, isReached: trial.isReached, text: lines.join('\n    ') }
}

/** A debugger may stop the program for any time. */
const unlimited = (baseline: Baseline): Baseline => ({
  ...baseline,
  limits: {
    ...baseline.limits,
    timeout: Infinity,
    stall: Infinity,
    waiting: { ...baseline.limits.waiting, firstCall: baseline.limits.timeout },
  },
})

const repeatOn = async (
  host: Host,
  state: StartingState,
  step: ExploreStep,
  signal: AbortSignal,
  foreground?: Foreground,
): AsyncResult<RepeatResult> => {
  const plan = planOfStep(step, state.outages)
  if (E.isLeft(plan)) return E.left({ code: 'ScenarioInvalid', message: plan.left })
  const lab = hostLab(host, state, signal)
  return catchLabFailure(async () => {
    const baseline = await measureBaseline(lab, state.subject, signal)
    const run = trialRunner(state.subject, foreground === undefined ? baseline : unlimited(baseline), lab)
    return repeatedOf(
      await run(hostLab(host, state, signal, foreground), plan.right, signal, true),
      foreground !== undefined && foreground.command !== step.command,
    )
  })
}

const withHost = <A>(use: (host: Host) => AsyncResult<A>): AsyncResult<A> => withHosts((open) => use(open()))

/** Implements the step `do: explore` for the instance in `dataDirectory`, which was started with `instance`. */
export const exploreStepOn =
  (dataDirectory: string, instance: PrivateOptions): NonNullable<RunningInstance['explore']> =>
  (step, variables, signal) =>
    withHost(async (host) => {
      const state = await saveStartingState(
        { dataDirectory, file: join(dataDirectory, '..', 'state') },
        instance,
        step,
        variables,
      )
      return E.isLeft(state) ? state : repeatOn(host, state.right, step, signal)
    })

export type ForegroundOptions = Readonly<{
  recipe: Recipe
  step: ExploreStep
  instance: PrivateOptions
  /** Replaces the program's command under the faults, for example with a debugger. */
  command: Command | undefined
  log: (text: string) => void
  /** Is called with true while the program has the terminal, and so receives Ctrl-C itself. */
  onTerminal: (hasTerminal: boolean) => void
  signal: AbortSignal
}>

/** Repeats a finding with the program in the foreground, and without time limits. */
export const repeatInForeground = (options: ForegroundOptions): AsyncResult<RepeatResult> =>
  withHost(async (host) => {
    const { recipe, step, instance, command = step.command, log, onTerminal } = options
    const interrupt = new AbortController()
    const signal = AbortSignal.any([options.signal, interrupt.signal])
    const isServer = step.request !== undefined
    let starts = 0
    const around: Foreground['around'] = (running, pid) => {
      log(
        `Started the program ${(starts += 1) === 1 ? 'with the faults' : 'again, without faults'}, as process ${pid}.`,
      )
      onTerminal(isAtTerminal())
      const release = pid === undefined ? undefined : host.guard(pid)
      let [isOver, isStopping] = [false, false]
      const ended = running.ended.then((result) => {
        isOver = true
        release?.()
        onTerminal(false)
        if (/^(?:SIGINT|exit 130)$/.test(result.code) && !isStopping) interrupt.abort()
        return result
      })
      const stop = async (): Promise<void> => {
        isStopping = true
        if (!isServer || isOver || signal.aborted || !isAtTerminal()) return running.stop()
        log('The requests are done. The server keeps running until you stop it.')
        await ended
      }
      // A shell or a debugger would react to a suspended program.
      return { kill: running.kill, ended, stop }
    }
    log('Running the program without faults first.')
    const state = await prepare(host, instance, recipe, signal)
    if (E.isLeft(state)) return signal.aborted ? E.left(INTERRUPTION) : state
    const isReplaced = options.command !== undefined
    // A debugger would read the program's input as its own commands.
    const hasKeyboard = isReplaced && isatty(0)
    if (hasKeyboard && step.input !== undefined)
      log(
        `Your command reads the terminal, and not the program's input. In gdb: run ARGUMENTS < ${commandText([step.input])}`,
      )
    const input = hasKeyboard ? undefined : state.right.input
    const repeated = await repeatOn(host, state.right, step, signal, { command, input, around })
    if (signal.aborted) return E.left(INTERRUPTION)
    if (isReplaced && !isServer && E.isRight(repeated)) log(EXIT_CODE_NOTE)
    return repeated
  })
