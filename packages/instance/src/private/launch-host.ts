import { type ChildProcess, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { removeHostFolder, HOST_FOLDER_PREFIX } from './folder.ts'
import { crashOf } from './host-crash.ts'
import type { Call, CallResult, HostReply, HostRequest, StartReply } from './messages.ts'
import { pendingCalls } from './pending-calls.ts'

/** A child process that runs throw-away instances, one at a time. It cleans up when this process exits, even by SIGKILL. */
export interface HostProcess<Options, Ready> {
  readonly child: ChildProcess
  /** Resolves when the process has exited, to the reason if its instance has crashed. */
  readonly exited: Promise<Problem | undefined>
  /** A temporary folder that exists from the first start on. Callers may keep files in it. */
  readonly folder: string
  /** Replaces the running instance with a new one. Left: it did not start, or the host has exited. */
  readonly start: (options: Options) => Promise<E.Either<Problem, Ready>>
  /** Stops the running instance, and keeps the host for the next start. Resolves to false if the host has exited. */
  readonly stop: () => Promise<boolean>
  /** Calls a method that the running instance serves. */
  readonly call: (call: Call) => Promise<CallResult>
  /** Makes the host kill a process and its descendants (with a negative `pid`, a group) if this process dies. Returns a function that cancels this. */
  readonly guard: (pid: number) => () => void
  /** Stops the instance and the host. `beforeRemoval` runs between the host's exit and the removal of the folder. */
  readonly close: (beforeRemoval?: () => Promise<unknown>) => Promise<void>
}

/** Longer than the host's own limit for stopping an instance. */
const CLOSE_MILLIS_MAX = 20_000

/** Starts `program`, a script that calls `serveHost`. `variables` are added to its environment. */
export const launchHost = <Options, Ready>(
  program: string,
  variables: Environment = {},
): HostProcess<Options, Ready> => {
  const folder = resolve(tmpdir(), `${HOST_FOLDER_PREFIX}${randomBytes(6).toString('hex')}`)
  const child = spawn(process.execPath, [program, folder], {
    // In its own session, so that it survives a kill of our process group and can clean up.
    detached: true,
    env: { ...MEMORY_ENVIRONMENT, ...process.env, ...variables },
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  })
  const exited = crashOf(child)
  const died = async (): Promise<StartReply<Ready>> => {
    const message = (await exited)?.message ?? 'The hsmlab process has ended.'
    return { type: 'failed', problem: { code: 'StartFailed', message } }
  }
  // A failed send means that the host has exited, which `died` reports.
  const send = (request: HostRequest<Options>): void => void child.send(request, () => undefined)
  const calls = pendingCalls(send)
  void exited.then(calls.end)
  let onReply: (reply: Exclude<HostReply<Ready>, { type: 'result' }>) => void = () => undefined
  child.on('message', (reply: HostReply<Ready>) => (reply.type === 'result' ? calls.receive(reply) : onReply(reply)))

  return {
    child,
    exited,
    call: calls.call,
    folder,
    start: async (options) => {
      const replied = new Promise<StartReply<Ready>>(
        (done) => (onReply = (reply) => reply.type !== 'stopped' && done(reply)),
      )
      send({ type: 'start', options })
      const reply = await Promise.race([replied, died()])
      return reply.type === 'ready' ? E.right(reply.ready) : E.left(reply.problem)
    },
    stop: () => {
      const replied = new Promise<boolean>((done) => (onReply = () => done(true)))
      send({ type: 'stop' })
      return Promise.race([replied, exited.then(() => false)])
    },
    guard: (pid) => {
      send({ type: 'guard', pid })
      return () => send({ type: 'release', pid })
    },
    close: async (beforeRemoval) => {
      if (child.connected) child.disconnect()
      const timer = setTimeout(() => child.kill('SIGKILL'), CLOSE_MILLIS_MAX)
      await exited
      clearTimeout(timer)
      await beforeRemoval?.()
      await removeHostFolder(folder)
    },
  }
}
