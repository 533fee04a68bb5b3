import { constants } from 'node:os'
import { isatty } from 'node:tty'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isSystemError, startProgram, system, systemReason } from '@hsmlab/adapter-node/local'
import {
  type Host,
  lendInParallel,
  openHost,
  type PrivateHostProcess,
  type PrivateOptions,
  type Routing,
  routingNotice,
  type Warn,
} from '@hsmlab/instance'
import { readStrictMode } from '@hsmlab/instance/facts'
import type { Problem } from '@hsmlab/operator-api'
import { defaultRulesOff, rulesOffText } from '@hsmlab/ports'

/** These codes are apart from those of most commands. From 125 on, they are those of `env` and `docker run`. */
export const RUN_EXIT = {
  limitNotChecked: 122,
  limitExceeded: 123,
  notStarted: 125,
  crashed: 125,
  notExecutable: 126,
  notFound: 127,
} as const

/** The exit code of `hsmlab run`. `problem` explains why the command did not run, or why an instance has crashed. */
export type RunEnd = Readonly<{ exit: number; problem?: Problem }>

/** Observes the instances of a run. A test suite with parallel workers has several. */
export interface Observer {
  /**
   * Starts to observe an instance before programs use it. The result collects the observations before that instance stops, and gets the
   * command's exit code if it is known by then.
   */
  readonly watch: (dataDirectory: string) => Promise<E.Either<Problem, (exit?: number) => Promise<void>>>
  /** Gets the command's exit code after all instances are collected, and returns the final code. */
  readonly end: (exit: number) => Promise<number>
}

/** `services`: the only ones whose endpoints the command gets. `launched`: a host process that is already starting. */
export type RunOptions = Readonly<{
  services: Routing['services']
  warn: Warn
  launched: PrivateHostProcess | undefined
  observe: Observer
}>

/** A command that ends within this time after a crash needs no notice, because the end of the run reports the crash. */
const CRASH_NOTICE_MILLIS = 5000

const PASSED_ON = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGBREAK'] as const
/** A terminal sends these to the command too. A second one would cut its clean-up short. */
const OF_THE_KEYBOARD: ReadonlySet<string> = new Set(['SIGINT', 'SIGQUIT', 'SIGBREAK'])

const exitBy = (name: NodeJS.Signals): number => 128 + constants.signals[name]

/** Why `program` could not be started, with the cure. */
const notRunnable = (program: string, cause: unknown): Required<RunEnd> => {
  const isMissing = isSystemError(cause) && cause.code === 'ENOENT'
  const fix = isMissing
    ? `Check its name and the PATH. For shell syntax, use: ${system.shellLine}`
    : 'Check that it is executable.'
  return {
    exit: isMissing ? RUN_EXIT.notFound : RUN_EXIT.notExecutable,
    problem: { code: 'CommandNotRunnable', message: `${program} cannot be run: ${systemReason(cause)}. ${fix}` },
  }
}

type Command = Readonly<{ pass: (name: NodeJS.Signals) => void; ended: Promise<RunEnd> }>

/** At a terminal the command stays in our process group, to keep the terminal. Elsewhere its own group ends with it. */
const startCommand = (host: Host, [program = '', ...args]: ReadonlyArray<string>, env: Environment): Command => {
  const { ownGroup, signal, sweep } = system.processes
  const isAtTerminal = [0, 1, 2].some((descriptor) => isatty(descriptor))
  const child = startProgram(program, args, { env, stdio: 'inherit', ...(!isAtTerminal && ownGroup) })
  const { pid } = child
  if (pid === undefined) {
    const ended = new Promise<RunEnd>((done) => child.once('error', (cause) => done(notRunnable(program, cause))))
    return { pass: () => undefined, ended }
  }
  const target = isAtTerminal ? pid : -pid
  const release = host.guard(target)
  const hearsKeyboard = isAtTerminal || !ownGroup.detached
  return {
    pass: (name) => {
      if (!hearsKeyboard || !OF_THE_KEYBOARD.has(name)) signal(target, name)
    },
    ended: new Promise((done) =>
      child.once('exit', (code, name) => {
        if (!isAtTerminal) sweep(pid)
        release()
        done({ exit: name === null ? (code ?? 0) : exitBy(name) })
      }),
    ),
  }
}

/** `hsmlab run`: runs a command beside a private instance, and removes the instance afterwards. */
export const runCommand = async (
  args: ReadonlyArray<string>,
  options: PrivateOptions,
  { services, warn, launched, observe }: RunOptions,
): Promise<RunEnd> => {
  let onSignal: Command['pass'] = () => undefined
  const interrupted = new Promise<NodeJS.Signals>((done) => (onSignal = done))
  for (const name of PASSED_ON) process.on(name, () => onSignal(name))
  const notice = routingNotice(options.environment, { services })
  if (notice !== undefined) warn(notice)
  // The start refuses invalid variables.
  const mode = readStrictMode(options.environment, options)
  const rulesOff = E.isRight(mode) ? rulesOffText(defaultRulesOff(mode.right)) : undefined
  if (rulesOff !== undefined) warn(rulesOff)
  const crashes: Problem[] = []
  let isRunning = false
  const onCrash = (crash: Problem): void => {
    crashes.push(crash)
    // A server may run for long, and its clients fail meanwhile.
    setTimeout(() => isRunning && warn(crash.message.split('\n', 1).join()), CRASH_NOTICE_MILLIS).unref()
  }
  const watched = (host: Host): Host => {
    void host.exited.then((crash) => crash && onCrash(crash))
    return host
  }
  const host = watched(openHost({}, services, launched))
  const openFurtherHost = (): Host => watched(openHost({}, services))
  const run = async (): Promise<RunEnd> => {
    const started = await Promise.race([host.start(options), interrupted])
    if (typeof started === 'string') return { exit: exitBy(started) }
    if (E.isLeft(started)) return { exit: RUN_EXIT.notStarted, problem: started.left }
    const observed = await Promise.race([observe.watch(host.dataDirectory), interrupted])
    if (typeof observed === 'string') return { exit: exitBy(observed) }
    if (E.isLeft(observed)) return { exit: RUN_EXIT.notStarted, problem: observed.left }
    const lending = await host.lend(lendInParallel({ host, options, openHost: openFurtherHost, watch: observe.watch }))
    if (E.isLeft(lending)) return { exit: RUN_EXIT.notStarted, problem: lending.left }
    const command = startCommand(host, args, { ...started.right, ...lending.right })
    onSignal = command.pass
    isRunning = true
    const ended = await command.ended
    isRunning = false
    onSignal = () => undefined
    if (ended.problem !== undefined) return ended
    await host.endLoans()
    await observed.right(ended.exit)
    return { exit: await observe.end(ended.exit) }
  }
  let ended: RunEnd
  try {
    ended = await run()
  } finally {
    onSignal = () => undefined
    await host.close()
  }
  const [crash] = crashes
  return crash === undefined || ended.problem !== undefined
    ? ended
    : { exit: ended.exit || RUN_EXIT.crashed, problem: crash }
}
