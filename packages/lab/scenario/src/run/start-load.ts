import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Commands } from '../command/commands.ts'
import { ownCall, ownClient, type OwnTarget } from '../command/own-client.ts'
import { type ProgramOptions, type RunningProgram, startProgram } from '../command/program.ts'
import { runConfigure } from '../command/user-commands.ts'
import type { Subject } from '../file/explore-step.ts'
import type { Scenario } from '../file/scenario.ts'
import type { LoadStep } from '../file/steps.ts'
import { isOwnClient, stopsEarly, usesPort } from '../file/uses.ts'
import { type ClientTurns, clientTurns } from '../load/client-turns.ts'
import { type LoadGate, loadGate } from '../load/gate.ts'
import type { PaceContext } from '../load/pace.ts'
import { runningClient } from '../load/run-client.ts'
import { OK, type Result } from '../load/samples.ts'
import type { LoadTarget } from '../load/target.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { cleanRuns } from './clean-runs.ts'
import { notRun } from './prepare.ts'

/** The program and the clients of a scenario, ready to run. */
export type Load = Readonly<{
  gate: LoadGate
  turns: ClientTurns
  /** The duration of the longest run without faults, in milliseconds. */
  cleanMillis: number
  /** Runs the clients until `paced.ended`, and waits for their last calls. */
  run: (paced: Omit<PaceContext, 'gate'>) => Promise<void>
  /** Makes one more call of each client of the kind `command` or `http`, and resolves to the first failure. */
  call: () => Promise<Result>
  /** One function for each client that runs until the end. It makes one more call in each thread. */
  probes: ReadonlyArray<Readonly<{ name: string; probe: () => Promise<Result> }>>
  /** Resolves to CKR_OK, or to the reason why the program did not start again. */
  take: (step: LoadStep) => Promise<string>
  stop: () => Promise<void>
}>

export type LoadDeps = Readonly<{
  instance: RunningInstance
  target: LoadTarget
  commands: Commands
  /** The program from the command line. It must succeed without faults before the load begins. */
  subject: Subject | undefined
  around: OwnTarget['around']
  /** The prefix of the labels that clients choose, and the label of a key in `setup`. */
  prefix: string
  labelOf: (key: string) => string
  now: () => number
  onPhase: (text: string) => void
  /** Called if the program exits by itself. */
  onEnd: ProgramOptions['onEnd']
  onDockerFailure: (text: string) => void
  signal: AbortSignal
}>

/** Configures the client again, if the deployment does so before each start. */
export const reconfigure = (commands: Commands, { setup }: Scenario): Promise<Result> =>
  runConfigure(commands, setup?.reconfigure === true ? setup.configure : undefined)

/** Starts the program of a scenario, tries the user's command without faults, and connects the clients. */
export const startLoad = async (scenario: Scenario, deps: LoadDeps): AsyncResult<Load> => {
  const { instance, target, commands, subject, around, signal } = deps
  const { load = [] } = scenario
  const gate = loadGate(deps.now)
  const turns = clientTurns(load, gate, deps.now)
  const beforeStart = (): Promise<Result> => reconfigure(commands, scenario)

  let program: RunningProgram | undefined
  const stop = async (): Promise<void> => program?.stop()
  const port = (): number => program?.port() ?? 0
  // Without a server, each run of a command is a start of the user's program.
  const ownTarget = { commands, port, signal, around, ...(scenario.program === undefined && { beforeStart }) }
  const [first] = load

  if (scenario.program !== undefined) {
    const isProbed = subject?.request !== undefined && subject.ready === undefined && first !== undefined
    const started = await startProgram(scenario.program, {
      ...deps,
      containers: instance.containers,
      needsPort: usesPort(scenario),
      probe: isProbed
        ? (own, timeout) =>
            ownCall({ ...first, name: 'readiness', timeout }, { ...ownTarget, port: () => own, around: undefined })
        : undefined,
    })
    if (E.isLeft(started)) return notRun(started.left)
    program = started.right
  }

  let cleanMillis = 0
  if (subject !== undefined && first !== undefined) {
    deps.onPhase('runs without faults')
    const clean = await cleanRuns(
      (name) => ownCall({ ...first, name }, ownTarget),
      subject,
      scenario,
      instance,
      commands,
    )
    if (E.isLeft(clean)) return stop().then(() => clean)
    cleanMillis = clean.right
  }

  const clients = load.map((client, index) => {
    if (isOwnClient(client)) return ownClient(client, index, ownTarget)
    const key = client.key === undefined ? {} : { key: deps.labelOf(client.key) }
    return runningClient({ ...client, ...key }, index, deps.prefix, target)
  })
  try {
    for (const client of clients) await client.prepare()
  } catch (error) {
    for (const client of clients) client.disconnect()
    await stop()
    return notRun(`a client cannot start: ${error instanceof Error ? error.message : String(error)}\nSee: hsmlab why`)
  }

  const restart = async (): Promise<string> => {
    const wasClosed = gate.isClosed()
    await gate.close()
    for (const client of clients) client.disconnect()
    const failure = await program?.restart(beforeStart)
    if (!wasClosed) gate.open()
    return failure ?? OK
  }

  return E.right({
    gate,
    turns,
    cleanMillis,
    stop: async () => {
      for (const client of clients) client.disconnect()
      await stop()
    },
    probes: clients.flatMap(({ probe }, i) => {
      const client = load[i]
      return client === undefined || stopsEarly(client, scenario) ? [] : { name: client.name, probe }
    }),
    call: async () => {
      const results: Result[] = []
      for (const client of load.filter(isOwnClient)) results.push(await ownCall(client, ownTarget))
      return results.find(({ code }) => code !== OK) ?? { code: OK }
    },
    run: async (paced) => {
      paced.ended.addEventListener('abort', gate.open)
      await Promise.all(clients.map((client, i) => client.run({ ...paced, gate: turns.gateOf(i) })))
    },
    take: async (step) => {
      if (step === 'restart') return restart()
      if (step === 'pause-load') await gate.close()
      else gate.open()
      return OK
    },
  })
}
