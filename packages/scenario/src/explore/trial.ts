import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type Environment, withControl } from '@hsmlab/adapter-node/local'
import type { Host, PrivateOptions } from '@hsmlab/product'
import { READY_MADE } from '@hsmlab/product/facts'
import { type Problem, type ProductStatus, type ProgramCall, readFault, wholeRecording } from '@hsmlab/protocol/local'
import { commands, type Commands } from '../command/commands.ts'
import type { Command } from '../file/own-programs.ts'
import type { Inventory } from '../file/resources.ts'
import type { AsyncResult } from '../run/product.ts'
import { secretsIn } from '../run/run-scenario.ts'
import { inventoryOf } from '../runner/inventory.ts'
import { faultMembers, OUTAGE_MILLIS, type Plan } from './plan.ts'
import { type Symptom, symptomOfCheck, symptomOfInventory, symptomOfProgram } from './symptom.ts'

/** One run of the program under a plan. */
export type Trial = Readonly<{
  plan: Plan
  /** `undefined`: the program survived. */
  symptom: Symptom | undefined
  /** False if the program did not make one of the calls that the plan targets. */
  isReached: boolean
  calls: ReadonlyArray<ProgramCall>
  /** The first and the last lines that the program and the check printed. */
  output: ReadonlyArray<string>
}>

/** A trial with additional data that is read only from the clean run. `millis`: the program's run time. */
export type FullTrial = Trial &
  Readonly<{ millis: number; unrecorded: number; inventory: Inventory; status: ProductStatus }>

/** The settings that all runs of a search share. */
export type Subject = Readonly<{
  command: Command
  check: Command | undefined
  /** The options of the instance, including the saved state to start from. */
  product: PrivateOptions
  /** The program's time limit in milliseconds. */
  timeout: number
  /** The resources that existed after the clean run. `undefined` during the clean run itself. */
  clean: Inventory | undefined
  signal: AbortSignal
}>

/** The time limit for the setup, the check, and the program in the clean run. */
export const DEFAULT_TIMEOUT_MILLIS = 600_000

/** Creates the same command runner that scenarios use, with secrets masked in the output. */
export const commandsOn = (variables: Environment, signal: AbortSignal): Commands => {
  const secrets = [READY_MADE.admin.password, READY_MADE.cryptoUser.password, ...secretsIn(variables)]
  return commands({ variables, signal, now: () => performance.now(), secrets: () => secrets })
}

type Control = Pick<ControlClient, 'call'>

const inject = async (control: Control, plan: Plan): AsyncResult<unknown> => {
  for (const planned of plan) {
    const fault = readFault(faultMembers(planned, false))
    if (E.isLeft(fault)) return E.left({ code: 'InvalidArgument', message: fault.left })
    const lasts = planned._tag === 'outage' ? { forMillis: OUTAGE_MILLIS } : {}
    const injected = await control.call('chaosInject', { fault: fault.right, ...lasts })
    if (E.isLeft(injected)) return injected
  }
  return E.right(undefined)
}

const isReached = (plan: Plan, calls: ReadonlyArray<ProgramCall>): boolean =>
  plan.every(
    (fault) =>
      fault._tag === 'outage' || calls.some(({ name, nth }) => name === fault.call.name && nth === fault.call.nth),
  )

/** Words the error so that it cannot be mistaken for a finding about the user's program. */
const hsmlabFailed = (step: string, { code, message }: Problem): E.Either<Problem, never> =>
  E.left({ code, message: `hsmlab could not ${step}. This is not a failure of your program. ${message}` })

/** Injects the faults, runs and records the program, heals the faults, and runs the check. Left: a failure of hsmlab. */
export const runUnderFaults = async (
  control: Control,
  runner: Pick<Commands, 'run'>,
  { command, check, timeout, signal }: Pick<Subject, 'command' | 'check' | 'timeout' | 'signal'>,
  plan: Plan,
): AsyncResult<Pick<FullTrial, 'symptom' | 'calls' | 'millis' | 'unrecorded'>> => {
  const injected = await inject(control, plan)
  if (E.isLeft(injected)) return hsmlabFailed('inject a fault', injected.left)
  const started = await control.call('startRecording', {})
  if (E.isLeft(started)) return hsmlabFailed('start to record calls', started.left)
  const begin = performance.now()
  const result = await runner.run('program', command, timeout)
  const millis = performance.now() - begin
  const stopped = await control.call('stopRecording', {})
  if (E.isLeft(stopped)) return hsmlabFailed('stop recording calls', stopped.left)
  const recording = await wholeRecording((page) => control.call('recordedCalls', page))
  if (E.isLeft(recording)) return hsmlabFailed('read the recorded calls', recording.left)
  // The check must run without faults. Also, an instance cannot stop while a fault delays a call.
  const healed = await control.call('chaosHeal', {})
  if (E.isLeft(healed)) return hsmlabFailed('heal its faults', healed.left)

  const runCheck = async (): Promise<Symptom | undefined> => {
    if (check === undefined || signal.aborted) return undefined
    return symptomOfCheck(await runner.run('check', check, DEFAULT_TIMEOUT_MILLIS))
  }
  const symptom = symptomOfProgram(result, timeout) ?? (await runCheck())
  return E.right({ symptom, calls: recording.right.calls, millis, unrecorded: recording.right.dropped })
}

/** Runs the program once, on a new instance in the saved state. Left: hsmlab failed, not the program. */
export const runTrial = async (host: Host, subject: Subject, plan: Plan): AsyncResult<FullTrial> => {
  const { clean, signal } = subject
  const variables = await host.start(subject.product)
  if (E.isLeft(variables)) return variables
  const runner = commandsOn(variables.right, signal)
  return withControl(host.dataDirectory, async (control): AsyncResult<FullTrial> => {
    const status = await control.call('status', {})
    if (E.isLeft(status)) return status
    const run = await runUnderFaults(control, runner, subject, plan)
    if (E.isLeft(run)) return run
    const staleZones = plan.flatMap((fault) => (fault._tag === 'outage' ? [fault.zone] : []))
    const inventory = await inventoryOf(host.dataDirectory, staleZones)
    if (E.isLeft(inventory)) return inventory
    return E.right({
      ...run.right,
      plan,
      symptom: run.right.symptom ?? (clean && symptomOfInventory(inventory.right, clean)),
      isReached: isReached(plan, run.right.calls),
      output: runner.output().lines.map(({ text }) => text),
      inventory: inventory.right,
      status: status.right,
    })
  })
}
