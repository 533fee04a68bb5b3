import { mkdirSync } from 'node:fs'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { isSystemError, system, systemErrorMessage, withDescendants } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import type { EmbeddedInstance } from '../start-embedded.ts'
import { dataIn, removeHostFolder, removeTree } from './folder.ts'
import type { Call, CallReply, CallRequest, CallResult, HostRequest, StartReply } from './messages.ts'
import { INSTANCE_ENDED } from './pending-calls.ts'

/** A started instance. `ready`: the value that the parent's `start` resolves to. `serve` handles the parent's `call`. */
export type HostedInstance<Ready> = Readonly<{
  instance: Pick<EmbeddedInstance, 'stop' | 'stopRequested'>
  ready: Ready
  serve: (call: Call) => Promise<CallResult>
}>

/** Limits the wait for a slow stop. Services and database servers exit with this process. */
const STOP_MILLIS_MAX = 15_000

/**
 * The child's side of `launchHost`: calls `startInstance` with an empty data folder for each start. When the parent disconnects or
 * dies, this process stops the instance, removes the folder and exits.
 */
export const serveHost = <Options, Ready>(
  startInstance: (options: Options, dataDirectory: string) => Promise<E.Either<Problem, HostedInstance<Ready>>>,
): void => {
  const [, , folder] = process.argv
  if (folder === undefined || process.send === undefined) throw new Error('Only hsmlab itself starts this program.')
  const guarded = new Set<number>()
  let running: HostedInstance<Ready> | undefined
  let lastStart: Promise<unknown> = Promise.resolve()

  const stopRunning = async (): Promise<void> => {
    await running?.instance.stop()
    running = undefined
  }
  /** `hsmlab down` waits for the process to exit, and expects the data to stay. */
  const exitOnDown = async ({ stopRequested, stop }: HostedInstance<Ready>['instance']): Promise<void> => {
    await stopRequested
    await stop()
    process.exit()
  }
  const start = async (options: Options): Promise<StartReply<Ready>> => {
    await stopRunning()
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    await removeTree(dataIn(folder))
    const started = await startInstance(options, dataIn(folder))
    if (E.isLeft(started)) return { type: 'failed', problem: started.left }
    running = started.right
    void exitOnDown(running.instance)
    return { type: 'ready', ready: started.right.ready }
  }
  const reply = async (options: Options): Promise<void> => {
    const started = await start(options).catch((cause: unknown): StartReply<Ready> => {
      if (!isSystemError(cause)) throw cause
      return { type: 'failed', problem: { code: cause.code, message: systemErrorMessage(cause) } }
    })
    // If the parent has exited, the `disconnect` event follows.
    process.send?.(started, () => undefined)
  }
  const stopAndReply = async (): Promise<void> => {
    await stopRunning()
    process.send?.({ type: 'stopped' }, () => undefined)
  }
  const serve = async ({ id, call }: CallRequest): Promise<void> => {
    const result = await running
      ?.serve(call)
      .catch((cause: unknown) => E.left({ code: 'CKR_GENERAL_ERROR', message: String(cause) }))
    process.send?.({ type: 'result', id, result: result ?? INSTANCE_ENDED } satisfies CallReply, () => undefined)
  }
  const cleanUp = async (): Promise<void> => {
    for (const pid of [...guarded].flatMap(withDescendants)) system.processes.signal(pid, 'SIGKILL')
    await Promise.race([lastStart.then(stopRunning), after(STOP_MILLIS_MAX)])
    await removeHostFolder(folder)
    process.exit()
  }

  process.on('message', (request: HostRequest<Options>) => {
    if (request.type === 'start') lastStart = lastStart.then(() => reply(request.options))
    else if (request.type === 'stop') lastStart = lastStart.then(stopAndReply)
    else if (request.type === 'call') void serve(request)
    else if (request.type === 'guard') guarded.add(request.pid)
    else if (request.type === 'release') guarded.delete(request.pid)
  })
  process.once('disconnect', () => void cleanUp())
  // If all processes get a signal, the parent still needs the instance while it shuts down.
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => undefined)
  if (!process.connected) void cleanUp()
}
