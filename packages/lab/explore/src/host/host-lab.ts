import type { ContentCache, ResourceState } from '@hsmlab/audit'
import { invariant } from '@hsmlab/base'
import { type Host, lendInTurn, type PrivateOptions } from '@hsmlab/instance'
import type { Command, Commands } from '@hsmlab/scenario'
import {
  commandsOn,
  freePort,
  NO_ANSWER,
  OK,
  pause,
  plainLine,
  type ReadyConditions,
  request,
  type Result,
  runCheck,
  runConfigure,
  type Subject,
  whyNotReady,
  withoutInjected,
  withPort,
} from '@hsmlab/scenario/engine'
import { type Lab, LabFailure, type RunningCommand } from '../trial/lab.ts'
import { instanceAccess, required } from './instance-access.ts'
import { restoreSetupFiles, type SetupFiles } from './setup-files.ts'
import { type FollowedRun, followRun } from './suite.ts'

/** What all runs of a search start from. */
export type RunSetup = Readonly<{
  subject: Subject
  /** The options of the instance, including the saved state. */
  instance: PrivateOptions
  /** Variables for the user's commands, besides those of `hsmlab env`. */
  variables: Readonly<Record<string, string>>
  /** The content of `subject.input`. */
  input: Uint8Array | undefined
  files: SetupFiles
  /** What the runs have read so far. `start`: the resources of the saved state. */
  cache: { readonly contents: ContentCache; start?: ResourceState }
}>

/** Runs the program with the terminal attached. `around` wraps each start, for example to print the process id. */
export type Foreground = Readonly<{
  command: Command
  /** Replaces the input of the clean runs. `undefined`: the command inherits our standard input. */
  input: Uint8Array | undefined
  around: (running: RunningCommand, pid: number | undefined) => RunningCommand
}>

/** The search stops a request itself, so this limit only keeps the timer in range. */
const REQUEST_MILLIS_MAX = 86_400_000
const PROBE_MILLIS = 10_000
const OUTPUT_LINES_MAX = 60
/** The variable that tells a test kit to run only one test. */
const TEST_VARIABLE = 'HSMLAB_TEST'

const startUrlRequest = (requested: Parameters<typeof request>[0], masked: Commands['masked']): RunningCommand => {
  const cancel = new AbortController()
  const ended = request(requested, cancel.signal).then(({ code, why }): Result => ({
    code,
    ...(why !== undefined && { why: withoutInjected(plainLine(masked(why))) }),
  }))
  const stop = async (): Promise<void> => {
    cancel.abort()
    await ended
  }
  return { ended, stop, kill: stop }
}

/** Stops a command when its time is over. */
const limited = (running: RunningCommand, millis: number | undefined): RunningCommand => {
  if (millis === undefined) return running
  let isLate = false
  const timer = setTimeout(() => {
    isLate = true
    void running.kill()
  }, millis)
  const ended = running.ended.then((result): Result => {
    clearTimeout(timer)
    return isLate ? { code: NO_ANSWER } : result
  })
  return { ...running, ended }
}

/** Without conditions, a server is ready when the port of the request's URL is open. `undefined`: the request is a command. */
const readyOf = (
  { ready: given = {}, request: asked }: Subject,
  port: number,
  isForeground: boolean,
): ReadyConditions | undefined => {
  // Output in the foreground cannot be read.
  const { output: _output, ...others } = given
  const ready: ReadyConditions = isForeground ? others : given
  if ((ready.url ?? ready.port ?? ready.output) !== undefined) return ready
  if (asked?.url === undefined) return undefined
  const url = new URL(withPort(asked.url, port))
  return { port: Number(url.port) || (url.protocol === 'https:' ? 443 : 80) }
}

/** One copy of a server. */
type Server = { readonly port: number; hasPrinted: boolean }

/** Implements `Lab` with a host of private instances and real processes. */
export const hostLab = (host: Host, prepared: RunSetup, signal: AbortSignal, foreground?: Foreground): Lab => {
  const { subject, cache } = prepared
  const instance = instanceAccess(host.dataDirectory, cache.contents, signal)
  const lender = lendInTurn(host, prepared.instance)
  let runner = commandsOn({}, subject, signal)
  let followed: FollowedRun | undefined
  let server: Server = { port: 0, hasPrinted: false }
  let [isRunning, endFollowing] = [false, async (): Promise<void> => undefined]
  const run = (): FollowedRun => {
    invariant(followed !== undefined, 'a run begins with a reset')
    return followed
  }

  const requireDocker = (): void => {
    const problem = runner.dockerProblem()
    if (problem !== undefined) throw new LabFailure(problem)
  }

  /** Commands get the variables as they are at their start. */
  const onPort = <A>({ port }: Server, start: () => A): A => {
    if (subject.request === undefined) return start()
    runner.set('PORT', String(port))
    const started = start()
    runner.set('PORT', String(server.port))
    return started
  }
  const newServer = async (): Promise<Server> => ({
    port: subject.request === undefined ? 0 : await freePort(),
    hasPrinted: false,
  })
  const startCommand = (
    own: Server,
    name: string,
    { command, input }: Omit<Foreground, 'around'>,
    isForeground = false,
  ) => {
    const see = (line: string): void => void (own.hasPrinted ||= line.includes(subject.ready?.output ?? ''))
    return onPort(own, () => runner.start(name, command, see, { input, isForeground }))
  }
  const startRequest = (own: Server, millis = subject.request?.timeout): RunningCommand => {
    const { command, url = '', ...rest } = subject.request ?? {}
    if (command !== undefined)
      return limited(
        onPort(own, () => runner.start('request', command, () => undefined)),
        millis,
      )
    return startUrlRequest(
      { ...rest, url: withPort(url, own.port), timeout: millis ?? REQUEST_MILLIS_MAX },
      runner.masked,
    )
  }
  const whyNot = async (own: Server, isForeground: boolean, cancelled: AbortSignal): Promise<string | undefined> => {
    const ready = readyOf(subject, own.port, isForeground)
    if (ready !== undefined) return whyNotReady(ready, own, cancelled)
    const probe = startRequest(own, PROBE_MILLIS)
    const kill = (): void => void probe.kill()
    cancelled.addEventListener('abort', kill)
    const { code, why } = await probe.ended
    cancelled.removeEventListener('abort', kill)
    return code === OK ? undefined : `the request fails (${code})${why === undefined ? '' : `: ${why}`}`
  }
  const plain = { command: subject.command, input: prepared.input }

  return {
    heal: instance.heal,
    profile: instance.profile,
    resources: instance.resources,
    forwardClock: instance.forwardClock,
    reset: async () => {
      requireDocker()
      const variables = await required('start an instance', host.startOver(prepared.instance))
      await required('restore the files of the setup', restoreSetupFiles(prepared.files, host.dataDirectory))
      const lend: typeof lender.lend = async (...args) => {
        if (isRunning) await run().see({ type: 'loan' })
        return lender.lend(...args)
      }
      const lending = await required('lend its instance', host.lend(lend))
      const ofTest = subject.test === undefined ? {} : { [TEST_VARIABLE]: subject.test }
      runner = commandsOn(
        { ...variables, ...lending, ...lender.variables, ...prepared.variables, ...ofTest },
        subject,
        signal,
      )
      // No fault of a search changes an address, so one configuration serves all starts of a run.
      const { why } = await runConfigure(runner, subject.configure)
      if (why !== undefined) throw new LabFailure({ code: 'ConfigureFailed', message: why })
      followed = followRun(instance, (cache.start ??= await instance.resources()), subject.test)
    },
    inject: (faults) => run().inject(faults),
    recording: () => run().recording(),
    isSuite: () => run().isSuite(),
    stretches: async () => {
      isRunning = false
      await endFollowing()
      requireDocker()
      return run().stretches()
    },
    startProgram: async () => {
      server = await newServer()
      lender.keepState()
      endFollowing = await instance.follow(run().see)
      isRunning = true
      const started = startCommand(server, 'program', foreground ?? plain, foreground !== undefined)
      const running = foreground?.around(started, started.pid) ?? started
      // An abandoned run must not follow the next one.
      return { ...running, stop: () => running.stop().then(() => endFollowing().catch(() => undefined)) }
    },
    startCopy: async () => {
      const own = await newServer()
      const isReady = async (cancelled: AbortSignal): Promise<boolean> =>
        (await whyNot(own, false, cancelled)) === undefined
      return { ...startCommand(own, 'second copy', plain), ...(subject.request !== undefined && { isReady }) }
    },
    whyNotReady: (cancelled) => whyNot(server, foreground !== undefined, cancelled),
    startRequest: () => startRequest(server),
    check: async (millis) => {
      if (subject.check === undefined) return undefined
      lender.keepState()
      return runCheck(runner, subject.check, millis).finally(requireDocker)
    },
    output: () => {
      const lines = runner.output().lines.map(({ text }) => text)
      const half = OUTPUT_LINES_MAX / 2
      return lines.length > OUTPUT_LINES_MAX ? [...lines.slice(0, half), '…', ...lines.slice(-half)] : lines
    },
    now: () => performance.now(),
    pause,
  }
}
