import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { type FileHandle, mkdir, open } from 'node:fs/promises'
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
}>

/** A child process. After its first successful start, it is restarted whenever it dies. */
export interface SupervisedProcess<Ready> {
  readonly title: string
  /** A process that already runs is left alone. Left: the error message. */
  readonly start: () => Promise<E.Either<string, Ready>>
  readonly stop: () => Promise<void>
  /** Sends SIGKILL. */
  readonly kill: () => Promise<void>
  /** Sends SIGSTOP. Missing on a system without that signal. */
  readonly pause?: () => Promise<void>
  readonly resume: () => Promise<void>
  /** Paused or stopped on purpose: it is not restarted. */
  readonly isPaused: () => boolean
  /** Whether the process has died and is being restarted. */
  readonly isStarting: () => boolean
}

const STOP_MILLIS_MAX = 10_000
/** The delay between two restart attempts. */
const REVIVE_MILLIS = 1000

const openLog = async (path: string): Promise<E.Either<string, FileHandle>> => {
  try {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 })
    return E.right(await open(path, 'a', 0o600))
  } catch (cause) {
    return E.left(`The log file ${path} cannot be opened: ${systemReason(cause)}.`)
  }
}

export const supervisedProcess = <Ready>(options: SupervisionOptions<Ready>): SupervisedProcess<Ready> => {
  let current: NewProcess<Ready> | undefined
  /** Set while the process is paused. A paused service cannot notice that its parent was killed, so this hook resumes it then. */
  let pauseHook: Readonly<{ revoke: () => void }> | undefined
  let ended = false
  let reviving = false
  /** Number of commands so far. Work for an earlier command is abandoned. */
  let orders = 0

  const endPause = (): void => {
    pauseHook?.revoke()
    pauseHook = undefined
  }

  /** A service cannot start without NATS, so this retries until it succeeds or another command arrives. */
  const died = async (dead: NewProcess<Ready>): Promise<void> => {
    if (current !== dead) return
    current = undefined
    const order = orders
    options.logger.log('warn', 'a service died and is started again', { service: options.title })
    for (;;) {
      reviving = true
      const back = await launch(order)
      reviving = false
      if (E.isRight(back) || order !== orders) return
      options.logger.log('error', back.left, { service: options.title })
      await after(REVIVE_MILLIS)
    }
  }

  const launch = async (order: number): Promise<E.Either<string, Ready>> => {
    const spawn = await options.prepare()
    if (E.isLeft(spawn)) return spawn
    const opened = await openLog(options.logFile)
    if (E.isLeft(opened)) return opened
    const log = opened.right
    if (order !== orders) {
      await log.close()
      return E.left(`${options.title} is not wanted any more`)
    }
    const started = spawn.right(log.fd)
    current = started
    ended = false
    // On a full disk the output is lost, and the process keeps running.
    const output = log.createWriteStream().on('error', () => started.child.stderr?.resume())
    started.child.stderr?.pipe(output)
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
    if (current?.child.kill('SIGSTOP') !== true) return
    pauseHook ??= system.processes.cleanupHook({ run: ['kill', '-CONT', String(current.child.pid)] })
  }

  return {
    title: options.title,
    start: () => current?.ready ?? launch((orders += 1)),
    stop: () => end(system.processes.askToEnd),
    kill: () => end((ending) => ending.kill('SIGKILL')),
    ...(system.processes.canPause && { pause }),
    resume: async () => {
      if (pauseHook !== undefined) current?.child.kill('SIGCONT')
      endPause()
    },
    isPaused: () => pauseHook !== undefined || ended,
    isStarting: () => reviving,
  }
}
