import { PassThrough, type Readable } from 'node:stream'
import { setTimeout as after } from 'node:timers/promises'
import { startProgram, system, systemReason } from '@hsmlab/adapter-node/local'
import type { Command } from '../file/own-programs.ts'

/** A command has this long between SIGTERM and SIGKILL. */
const STOP_MILLIS = 3000
/** A process that has left the group may keep the pipes open for good. */
const LAST_OUTPUT_MILLIS = 500

export type Ended =
  | Readonly<{ _tag: 'Exited'; code: number }>
  | Readonly<{ _tag: 'Killed'; signal: string }>
  | Readonly<{ _tag: 'NotStarted'; reason: string }>

export type Group = Readonly<{ stdout: Readable; stderr: Readable; ended: Promise<Ended>; stop: () => Promise<void> }>

const atMost = (millis: number, done: Promise<unknown>): Promise<unknown> =>
  Promise.race([done, after(millis, undefined, { ref: false })])

/** Starts a command without input in a process group of its own. What it has started ends with it. */
export const startInGroup = (command: Command, env: NodeJS.ProcessEnv): Group => {
  const { lastWill, ownGroup, signal, sweep } = system.processes
  const will = lastWill({})
  const shell = typeof command === 'string'
  const [program, ...words] = shell ? [command] : command
  const child = startProgram(program, words, {
    env,
    shell,
    ...ownGroup,
    windowsHide: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const { pid, stdout, stderr } = child
  const failed = new Promise<Ended>((done) =>
    child.once('error', (cause) => done({ _tag: 'NotStarted', reason: `${program}: ${systemReason(cause)}` })),
  )
  if (pid === undefined) {
    will.revoke()
    return { stdout: new PassThrough(), stderr: new PassThrough(), ended: failed, stop: async () => undefined }
  }
  will.concerns(pid)
  const closed = new Promise((done) => child.once('close', done))
  const exited = new Promise<Ended>((done) =>
    child.once('exit', (code, name) =>
      done(name === null ? { _tag: 'Exited', code: code ?? 0 } : { _tag: 'Killed', signal: name }),
    ),
  )
  let isOver = false
  // On Windows the shell starts, and then does not find the program.
  const ended = Promise.race([exited, failed]).then(async (how) => {
    isOver = true
    sweep(pid)
    will.revoke()
    await atMost(LAST_OUTPUT_MILLIS, closed)
    for (const stream of [stdout, stderr]) stream.destroy()
    return how
  })
  const stop = async (): Promise<void> => {
    if (!isOver) signal(-pid, 'SIGTERM')
    await atMost(STOP_MILLIS, ended)
    if (!isOver) signal(-pid, 'SIGKILL')
    await ended
  }
  return { stdout, stderr, ended, stop }
}
