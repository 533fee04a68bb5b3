import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { findAbove, SERVICE_MEMORY_ENVIRONMENT, system } from '@hsmlab/adapter-node/local'
import type { Logger } from '@hsmlab/ports'

export type ServiceProcessOptions = Readonly<{
  /** Name of its folder in `services/`. */
  service: string
  /** The display name: the service and its zone. */
  title: string
  /** Called before each start. Left: why the service must not start. */
  environment: () => Promise<E.Either<string, Readonly<Record<string, string>>>>
  /** The file for the service's log output. */
  logFile: string
  logger: Logger
}>

/** The message that a service sends when it is ready. `endpoint`: its URL for the AWS API, if it serves one. */
const ReadyMessage = t.exact(t.partial({ endpoint: t.string }))
export type ReadyMessage = t.TypeOf<typeof ReadyMessage>

/** A service in its own process. After its first successful start, it is restarted whenever it dies. */
export interface ServiceProcess {
  readonly title: string
  readonly pid: () => number | undefined
  /** Left: the service's error message. */
  readonly start: () => Promise<E.Either<string, ReadyMessage>>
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

/** Services are started by path: nothing imports them. */
const mainOf = (service: string): string => findAbove(import.meta.url, `services/${service}/dist/bundle/main.js`)

/** `fork` takes this option of `spawn`, but its type lacks it. */
const HIDDEN = { windowsHide: true }

const STOP_MILLIS_MAX = 10_000
/** How much of stderr is kept, to report why a service did not start. */
const STDERR_SIZE_MAX = 4096
/** The delay between two restart attempts. */
const REVIVE_MILLIS = 1000

export const serviceProcess = (options: ServiceProcessOptions): ServiceProcess => {
  let child: ChildProcess | undefined
  let paused = false
  let ended = false
  let reviving = false
  /** Number of commands so far. Work for an earlier command is abandoned. */
  let orders = 0

  /** A service cannot start without NATS, so this retries until it succeeds or another command arrives. */
  const died = async (dead: ChildProcess, closeLog: () => Promise<void>): Promise<void> => {
    await closeLog()
    if (child !== dead) return
    child = undefined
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

  const launch = async (order: number): Promise<E.Either<string, ReadyMessage>> => {
    const environment = await options.environment()
    if (E.isLeft(environment)) return environment
    await mkdir(dirname(options.logFile), { recursive: true, mode: 0o700 })
    const log = await open(options.logFile, 'a', 0o600)
    if (order !== orders) {
      await log.close()
      return E.left(`${options.title} is not wanted any more`)
    }
    const started = fork(mainOf(options.service), [], {
      env: { ...process.env, ...SERVICE_MEMORY_ENVIRONMENT, ...environment.right },
      stdio: ['ignore', log.fd, 'pipe', 'ipc'],
      ...HIDDEN,
    })
    child = started
    paused = false
    ended = false
    let stderr = ''
    started.stderr?.on('data', (chunk: Buffer) => {
      stderr = (stderr + chunk.toString()).slice(-STDERR_SIZE_MAX)
      void log.write(chunk)
    })
    const exited = once(started, 'exit')
    const ready = once(started, 'message')
    const first = await Promise.race([ready, exited.then(() => 'exited' as const)])
    if (first !== 'exited') {
      void exited.then(() => died(started, () => log.close()))
      const readiness = ReadyMessage.decode(first[0])
      return E.right(E.isRight(readiness) ? readiness.right : {})
    }
    await log.close()
    if (child === started) child = undefined
    return E.left(stderr.trim() === '' ? `${options.title} ended before it was ready` : stderr.trim())
  }

  /** Unregisters the process first, so that its exit does not trigger a restart. */
  const end = async (by: (ending: ChildProcess) => void): Promise<void> => {
    orders += 1
    ended = true
    const ending = child
    child = undefined
    if (ending === undefined || ending.exitCode !== null || ending.signalCode !== null) return
    const exited = once(ending, 'exit')
    by(ending)
    const late = setTimeout(() => ending.kill('SIGKILL'), STOP_MILLIS_MAX)
    await exited
    clearTimeout(late)
  }

  const pause = async (): Promise<void> => {
    paused = child?.kill('SIGSTOP') === true
  }

  return {
    title: options.title,
    pid: () => child?.pid,
    start: () => launch((orders += 1)),
    stop: () => end(system.processes.askToEnd),
    kill: () => end((ending) => ending.kill('SIGKILL')),
    ...(system.processes.canPause && { pause }),
    resume: async () => {
      if (paused) child?.kill('SIGCONT')
      paused = false
    },
    isPaused: () => paused || ended,
    isStarting: () => reviving,
  }
}
