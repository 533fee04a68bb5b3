import { once } from 'node:events'
import { PassThrough, type Readable } from 'node:stream'
import { setTimeout as after } from 'node:timers/promises'
import { isatty } from 'node:tty'
import { startProgram, system, systemReason, withDescendants } from '@hsmlab/adapter-node/local'
import type { Command } from '../file/own-programs.ts'
import { commandContainers } from './docker-run.ts'

/** The grace period between SIGTERM and SIGKILL. */
const STOP_MILLIS = 3000
/** Limits the wait for remaining output, because a process that has left the group may keep the pipes open forever. */
const LAST_OUTPUT_MILLIS = 500
/** The exit code of `docker run` for an error of Docker itself. */
const DOCKER_ERROR = 125

export type CommandEnd =
  | Readonly<{ _tag: 'Exited'; code: number }>
  | Readonly<{ _tag: 'Killed'; signal: string }>
  | Readonly<{ _tag: 'NotStarted'; reason: string }>
  | Readonly<{ _tag: 'DockerFailed'; reason?: string }>

/** `stop` sends SIGTERM, and SIGKILL after a grace period. `kill` sends SIGKILL at once. Both resolve when the command has exited. */
export type Group = Readonly<{
  pid: number | undefined
  stdout: Readable
  stderr: Readable
  ended: Promise<CommandEnd>
  stop: () => Promise<void>
  kill: () => Promise<void>
  /** Freezes the command, where the system can. Returns the function that lets it continue. */
  suspend?: () => Promise<() => void>
}>

export type GroupOptions = Readonly<{
  /** The command's standard input. Without it, the command gets none, unless it runs in the foreground. */
  input?: Uint8Array | undefined
  /** The command inherits our standard streams, so its output cannot be read. */
  isForeground?: boolean | undefined
  /** The command's containers stay if it exits by itself, as a database that a setup starts must. */
  keepsContainers?: boolean | undefined
}>

const atMost = (millis: number, done: Promise<unknown>): Promise<unknown> =>
  Promise.race([done, after(millis, undefined, { ref: false })])

/** Whether one of our standard streams is a terminal. */
export const isAtTerminal = (): boolean => [0, 1, 2].some((descriptor) => isatty(descriptor))

/**
 * Starts a command in a new process group, so that its child processes and containers are stopped together with it. In the foreground of
 * a terminal it stays in our group instead, because it would otherwise lose the keyboard.
 */
export const startInGroup = (command: Command, env: NodeJS.ProcessEnv, options: GroupOptions = {}): Group => {
  const { input, isForeground = false, keepsContainers = false } = options
  const { cleanupHook, ownGroup, signal, sweep } = system.processes
  const hasGroup = !(isForeground && isAtTerminal())
  const containers = commandContainers(env)
  const hook = cleanupHook(containers?.cleanup ?? {})
  const shell = typeof command === 'string'
  const [program, ...args] = shell ? [command] : command
  const output = isForeground ? 'inherit' : 'pipe'
  const child = startProgram(program, args, {
    env: containers?.open() ?? env,
    shell,
    ...(hasGroup && ownGroup),
    windowsHide: !isForeground,
    stdio: [input === undefined ? (isForeground ? 'inherit' : 'ignore') : 'pipe', output, output],
  })
  const { pid } = child
  const [stdout, stderr] = [child.stdout ?? new PassThrough(), child.stderr ?? new PassThrough()]
  if (pid === undefined) {
    containers?.close()
    hook.revoke()
    const ended = once(child, 'error').then(([cause]): CommandEnd => ({
      _tag: 'NotStarted',
      reason: `${program}: ${systemReason(cause)}`,
    }))
    return { pid, stdout, stderr, ended, stop: async () => undefined, kill: async () => undefined }
  }
  if (hasGroup) hook.concerns(pid)
  // A command need not read its input.
  child.stdin?.on('error', () => undefined).end(input)
  const closed = once(child, 'close')
  let [isOver, isStopped] = [false, false]
  const ended = once(child, 'exit').then(async (): Promise<CommandEnd> => {
    isOver = true
    if (hasGroup) sweep(pid)
    const hasContainers = containers?.isUsed() === true
    const isLeft = hasContainers && (isStopped || !keepsContainers) && !(await containers.control('remove'))
    containers?.close()
    hook.revoke()
    await atMost(LAST_OUTPUT_MILLIS, closed)
    for (const stream of [stdout, stderr]) stream.destroy()
    const { exitCode, signalCode } = child
    if (isLeft)
      return {
        _tag: 'DockerFailed',
        reason: `A container could not be removed. Find it with: docker ps --all --filter label=${containers.label}`,
      }
    if (hasContainers && exitCode === DOCKER_ERROR && !isStopped) return { _tag: 'DockerFailed' }
    return signalCode === null ? { _tag: 'Exited', code: exitCode ?? 0 } : { _tag: 'Killed', signal: signalCode }
  })
  const send = (name: NodeJS.Signals): void => {
    if (isOver) return
    isStopped ||= name === 'SIGTERM' || name === 'SIGKILL'
    for (const each of withDescendants(hasGroup ? -pid : pid)) signal(each, name)
  }
  const kill = async (): Promise<void> => {
    send('SIGKILL')
    await ended
  }
  const stop = async (): Promise<void> => {
    send('SIGTERM')
    await atMost(STOP_MILLIS, ended)
    await kill()
  }
  const suspend = async (): Promise<() => void> => {
    send('SIGSTOP')
    // Pausing fails if no container of the command runs at the moment.
    await containers?.control('pause')
    return () => {
      void containers?.control('unpause')
      send('SIGCONT')
    }
  }
  return { pid, stdout, stderr, ended, stop, kill, ...(system.processes.canPause && { suspend }) }
}
