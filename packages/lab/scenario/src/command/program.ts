import * as E from 'fp-ts/lib/Either.js'
import { composeCommand } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { type Command, PORT } from '../file/own-programs.ts'
import type { Scenario } from '../file/scenario.ts'
import { INTERRUPTED, OK, type Result } from '../load/samples.ts'
import { poll } from '../ports/clock.ts'
import type { Containers } from '../ports/instance.ts'
import type { Commands } from './commands.ts'
import type { ExitEvidence } from './last-output.ts'
import { freePort, READY_MILLIS, whyNotReady } from './readiness.ts'

/** The number of output lines that are reported when a program does not become ready. */
const LAST_LINES_MAX = 10
/** Without `ready.within`, a restart may take this long, plus a multiple of the time of the first start. */
const RESTART_MILLIS = 10_000
const RESTART_FACTOR = 5

export type RunningProgram = Readonly<{
  port: () => number
  stop: () => Promise<void>
  /** Stops the program, calls `beforeStart`, and starts the program on a new port. Resolves to the reason why it is not ready again. */
  restart: (beforeStart: () => Promise<Result>) => Promise<string | undefined>
}>

const endText = ({ code, why }: Result): string =>
  `the program ended: ${code === OK ? 'exit 0' : code}${why === undefined ? '' : `: ${why}`}`

export type ProgramOptions = Readonly<{
  commands: Commands
  containers: Containers | undefined
  /** Whether a URL in the scenario refers to the program's port. */
  needsPort: boolean
  /** A request that must succeed before the program counts as ready. `timeout` is in milliseconds. */
  probe?: ((port: number, timeout: number) => Promise<Result>) | undefined
  /** Called if the program exits before it is stopped. */
  onEnd: (text: string, evidence: ExitEvidence) => void
  /** Called if docker cannot start the container, which is not a failure of the program. */
  onDockerFailure: (text: string) => void
  signal: AbortSignal
}>

type Program = NonNullable<Scenario['program']>
type Launch = Readonly<{ command: Command; port: number; hasExited?: boolean; leave?: () => Promise<void> }>
type Process = Readonly<{ port: number; stop: () => Promise<void> }>
type StartFailure = Readonly<{ why: string; lines: ReadonlyArray<string> }>

/** Returns the command that starts a program, or that follows the output of its container. */
const launchOf = async (
  { command, service = '', ready }: Program,
  { containers, needsPort, onDockerFailure }: ProgramOptions,
): Promise<E.Either<string, Launch>> => {
  if (command !== undefined) return E.right({ command, port: await freePort() })
  if (containers === undefined) return E.left(`the program is the container of ${service}. Add --docker`)
  const container = await containers.program(service, ready?.output !== undefined)
  if (E.isLeft(container)) {
    onDockerFailure(container.left.message)
    return E.left(container.left.message)
  }
  const { follow, port, hasExited, leave } = container.right
  if (port !== undefined || !needsPort || hasExited)
    return E.right({ command: follow, port: port ?? 0, hasExited, leave })
  await leave()
  return E.left(
    `${PORT} needs a published port, and the container of ${service} has none or has ended. Give it ports in the compose file, or see: ${composeCommand(containers.project, 'logs')} ${service}`,
  )
}

const whyProbeFails = async ({ probe }: ProgramOptions, port: number, timeout: number): Promise<string | undefined> => {
  const { code, why } = (await probe?.(port, timeout)) ?? { code: OK }
  return code === OK ? undefined : `the request fails (${code})${why === undefined ? '' : `: ${why}`}`
}

const startProcess = async (
  program: Program,
  defaultWithin: number,
  options: ProgramOptions,
): Promise<E.Either<StartFailure, Process>> => {
  const { commands, onEnd, signal } = options
  const { ready = {} } = program
  const { output, within = defaultWithin } = ready
  const launch = await launchOf(program, options)
  if (E.isLeft(launch)) return E.left({ why: launch.left, lines: [] })
  const { command, port, hasExited = false, leave } = launch.right
  commands.set('PORT', String(port))
  let lines: ReadonlyArray<string> = []
  let hasPrinted = false
  const started = commands.start('program', command, (line) => {
    hasPrinted ||= line.includes(output ?? '')
    lines = [...lines, line].slice(-LAST_LINES_MAX)
  })
  let end: string | undefined
  let isWatched = false
  const watch = async (): Promise<void> => {
    end = endText(await started.ended)
    if (isWatched) onEnd(end, started.evidence())
  }
  const watching = watch()
  if (hasExited) await watching

  let lack: string | undefined
  await poll(within, signal, async () => {
    if (end !== undefined) return true
    lack = (await whyNotReady(ready, { port, hasPrinted }, signal)) ?? (await whyProbeFails(options, port, within))
    return end !== undefined || lack === undefined ? true : undefined
  })
  const stop = async (): Promise<void> => {
    isWatched = false
    await started.stop()
    await leave?.()
  }
  isWatched = end === undefined && lack === undefined
  if (isWatched) return E.right({ port, stop })
  const why = end ?? `the program was not ready within ${seconds(within)}: ${lack}`
  await stop()
  return E.left({ why: commands.masked(why), lines })
}

/** Starts the `program` of a scenario with its port in PORT, and waits until it is ready. Left: why it did not become ready. */
export const startProgram = async (
  program: Program,
  options: ProgramOptions,
): Promise<E.Either<string, RunningProgram>> => {
  const began = performance.now()
  const first = await startProcess(program, READY_MILLIS, options)
  if (E.isLeft(first)) return E.left([first.left.why, ...first.left.lines.map((line) => `  | ${line}`)].join('\n'))
  const restartMillis = Math.round(RESTART_MILLIS + RESTART_FACTOR * (performance.now() - began))
  let current = first.right
  return E.right({
    port: () => current.port,
    stop: () => current.stop(),
    restart: async (beforeStart) => {
      await current.stop()
      const { code, why } = await beforeStart()
      const started = code === OK ? await startProcess(program, restartMillis, options) : E.left({ why: why ?? code })
      if (options.signal.aborted && E.isLeft(started)) return INTERRUPTED
      if (E.isLeft(started)) return started.left.why
      current = started.right
      return undefined
    },
  })
}
