import { once } from 'node:events'
import { PassThrough, type Readable } from 'node:stream'
import { setTimeout as after } from 'node:timers/promises'
import { startProgram, system, systemReason } from '@hsmlab/adapter-node/local'
import type { Command } from '../file/own-programs.ts'

/** The grace period between SIGTERM and SIGKILL. */
const STOP_MILLIS = 3000
/** Limits the wait for remaining output, because a process that has left the group may keep the pipes open forever. */
const LAST_OUTPUT_MILLIS = 500

export type Ended =
  | Readonly<{ _tag: 'Exited'; code: number }>
  | Readonly<{ _tag: 'Killed'; signal: string }>
  | Readonly<{ _tag: 'NotStarted'; reason: string }>

export type Group = Readonly<{ stdout: Readable; stderr: Readable; ended: Promise<Ended>; stop: () => Promise<void> }>

const atMost = (millis: number, done: Promise<unknown>): Promise<unknown> =>
  Promise.race([done, after(millis, undefined, { ref: false })])

/** Starts a command in a new process group, without standard input. Its child processes are stopped together with it. */
export const startInGroup = (command: Command, env: NodeJS.ProcessEnv): Group => {
  const { cleanupHook, ownGroup, signal, sweep } = system.processes
  const will = cleanupHook({})
  const shell = typeof command === 'string'
  const [program, ...args] = shell ? [command] : command
  const child = startProgram(program, args, {
    env,
    shell,
    ...ownGroup,
    windowsHide: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const { pid, stdout, stderr } = child
  if (pid === undefined) {
    will.revoke()
    const ended = once(child, 'error').then(([cause]): Ended => ({
      _tag: 'NotStarted',
      reason: `${program}: ${systemReason(cause)}`,
    }))
    return { stdout: new PassThrough(), stderr: new PassThrough(), ended, stop: async () => undefined }
  }
  will.concerns(pid)
  const closed = once(child, 'close')
  let isOver = false
  const ended = once(child, 'exit').then(async (): Promise<Ended> => {
    isOver = true
    sweep(pid)
    will.revoke()
    await atMost(LAST_OUTPUT_MILLIS, closed)
    for (const stream of [stdout, stderr]) stream.destroy()
    const { exitCode, signalCode } = child
    return signalCode === null ? { _tag: 'Exited', code: exitCode ?? 0 } : { _tag: 'Killed', signal: signalCode }
  })
  const stop = async (): Promise<void> => {
    if (!isOver) signal(-pid, 'SIGTERM')
    await atMost(STOP_MILLIS, ended)
    if (!isOver) signal(-pid, 'SIGKILL')
    await ended
  }
  return { stdout, stderr, ended, stop }
}
