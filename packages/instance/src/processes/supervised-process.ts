import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, createWriteStream, mkdirSync, openSync } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { system, systemReason } from '@hsmlab/adapter-node/local'
import type { Logger } from '@hsmlab/ports'

/** `ready` is Left, with the error message, if the process has exited before it was ready. */
export type NewProcess<Ready> = Readonly<{ child: ChildProcess; ready: Promise<E.Either<string, Ready>> }>

export type SupervisionOptions<Ready> = Readonly<{
  /** The display name, such as a service and its zone. */
  title: string
  /** Called before each start. Right: spawns the process, given the descriptor of its log file. Left: why it must not start. */
  prepare: () => Promise<E.Either<string, (log: number) => NewProcess<Ready>>>
  /** The file for the log output, and for stderr. */
  logFile: string
  logger: Logger
  /** The delay between two start attempts. The default is a second. */
  retryMillis?: number
}>

/** A child process. After its first successful start, it is restarted whenever it dies. */
export interface SupervisedProcess<Ready> {
  readonly title: string
  /** A process that already runs is left alone. Left: the error message. */
  readonly start: () => Promise<E.Either<string, Ready>>
  /** Like `start`, but a failed start is repeated in the background until the process runs or is stopped. Left: the latest error. */
  readonly keepRunning: () => Promise<E.Either<string, Ready>>
  readonly stop: () => Promise<void>
  /** Sends SIGKILL. */
  readonly kill: () => Promise<void>
  /** Sends SIGSTOP, or holds back the next start attempt. Missing on a system without that signal. */
  readonly pause?: () => Promise<void>
  readonly resume: () => Promise<void>
  /** Paused or stopped on purpose: it is not restarted. */
  readonly isPaused: () => boolean
  /** Whether the process has died, and the first attempt to restart it is under way. */
  readonly isStarting: () => boolean
}

const STOP_MILLIS_MAX = 10_000
const REVIVE_MILLIS = 1000

const openLog = (path: string): E.Either<string, number> => {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
    return E.right(openSync(path, 'a', 0o600))
  } catch (cause) {
    return E.left(`The log file ${path} cannot be opened: ${systemReason(cause)}.`)
  }
}

/** The child gets its own copy of the log's descriptor, and its stderr is appended to the same file. */
const spawnWithLog = <Ready>(
  spawn: (log: number) => NewProcess<Ready>,
  path: string,
): E.Either<string, NewProcess<Ready>> => {
  const log = openLog(path)
  if (E.isLeft(log)) return log
  try {
    const started = spawn(log.right)
    const { stderr } = started.child
    // On a full disk the output is lost, and the process keeps running.
    stderr?.pipe(createWriteStream(path, { flags: 'a', mode: 0o600 }).on('error', () => stderr.resume()))
    return E.right(started)
  } finally {
    closeSync(log.right)
  }
}

export const supervisedProcess = <Ready>(options: SupervisionOptions<Ready>): SupervisedProcess<Ready> => {
  let current: NewProcess<Ready> | undefined
  /** Set while the process is paused. A paused service cannot notice that its parent was killed, so this hook resumes it then. */
  let pauseHook: Readonly<{ revoke: () => void }> | undefined
  let ended = false
  let reviving = false
  /** A pause was requested while failed starts were being repeated. */
  let isHeld = false
  /** The first attempt of `keepRunning`, or the last failed one. It is set until the process runs. */
  let attempt: Promise<E.Either<string, Ready>> | undefined
  /** Number of commands so far. Work for an earlier command is abandoned. */
  let orders = 0

  const endPause = (): void => {
    pauseHook?.revoke()
    pauseHook = undefined
  }

  /** A service cannot start without NATS, so this retries until it succeeds or another command arrives. */
  const retry = async (order: number, first: Promise<E.Either<string, Ready>>): Promise<void> => {
    for (let back = await first; order === orders; back = await launch(order)) {
      attempt = E.isRight(back) ? undefined : Promise.resolve(back)
      if (E.isRight(back)) return
      if (!isHeld) options.logger.log('error', back.left, { service: options.title })
      await after(options.retryMillis ?? REVIVE_MILLIS)
      if (order !== orders) return
    }
  }

  const keepRunning = (): Promise<E.Either<string, Ready>> => {
    const known = attempt ?? current?.ready
    if (known !== undefined) return known
    attempt = launch((orders += 1))
    void retry(orders, attempt)
    return attempt
  }

  const died = async (dead: NewProcess<Ready>): Promise<void> => {
    if (current !== dead) return
    current = undefined
    attempt = undefined
    const { pid, signalCode, exitCode } = dead.child
    const reason = signalCode ?? `exit code ${exitCode}`
    options.logger.log('warn', 'a service died and is started again', { service: options.title, pid, reason })
    reviving = true
    // `retry` logs a failure.
    void (await keepRunning())
    reviving = false
  }

  const launch = async (order: number): Promise<E.Either<string, Ready>> => {
    const spawn = await options.prepare()
    if (E.isLeft(spawn)) return spawn
    if (order !== orders || isHeld) return E.left(`${options.title} is not wanted any more`)
    const spawned = spawnWithLog(spawn.right, options.logFile)
    if (E.isLeft(spawned)) return spawned
    const started = spawned.right
    current = started
    ended = false
    const exited = new Promise((resolve) => started.child.once('exit', resolve)).then(endPause)
    const ready = await started.ready
    if (E.isRight(ready)) void exited.then(() => died(started))
    else if (current === started) current = undefined
    return ready
  }

  /** Unregisters the process first, so that its exit does not trigger a restart. */
  const end = async (by: (ending: ChildProcess) => void): Promise<void> => {
    orders += 1
    ended = true
    isHeld = false
    attempt = undefined
    const ending = current?.child
    current = undefined
    if (ending?.pid === undefined || ending.exitCode !== null || ending.signalCode !== null) return
    const exited = once(ending, 'exit')
    by(ending)
    const late = setTimeout(() => ending.kill('SIGKILL'), STOP_MILLIS_MAX)
    await exited
    clearTimeout(late)
  }

  const pause = async (): Promise<void> => {
    isHeld = attempt !== undefined
    if (current?.child.kill('SIGSTOP') !== true) return
    pauseHook ??= system.processes.cleanupHook({ run: ['kill', '-CONT', String(current.child.pid)] })
  }

  return {
    title: options.title,
    start: () => attempt ?? current?.ready ?? launch((orders += 1)),
    keepRunning,
    stop: () => end(system.processes.askToEnd),
    kill: () => end((ending) => ending.kill('SIGKILL')),
    ...(system.processes.canPause && { pause }),
    resume: async () => {
      if (pauseHook !== undefined) current?.child.kill('SIGCONT')
      endPause()
      isHeld = false
    },
    isPaused: () => pauseHook !== undefined || isHeld || ended,
    isStarting: () => reviving,
  }
}
