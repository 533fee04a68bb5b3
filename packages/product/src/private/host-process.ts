import { mkdirSync } from 'node:fs'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { isSystemError, system, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { startHere } from '../launch/start-here.ts'
import type { Embedded } from '../start-embedded.ts'
import { dataIn, removeHostFolder, removeTree } from './folder.ts'
import type { Order, PrivateOptions, Started } from './messages.ts'

/** The data is thrown away, so a slow stop is not waited for. Services and database servers end with this process. */
const STOP_MILLIS_MAX = 15_000

/**
 * Runs one product after the other in `folder`, as the parent process orders. When the parent ends, also by SIGKILL, this
 * process stops the product, removes the folder and exits.
 */
export const hostPrivateProducts = (folder: string): void => {
  const guarded = new Set<number>()
  let product: Embedded | undefined
  let turn: Promise<unknown> = Promise.resolve()

  const stopProduct = async (): Promise<void> => {
    await product?.stop()
    product = undefined
  }
  /** `hsmlab down` waits for the end of the process, and leaves the data. */
  const obeyDown = async ({ stopRequested, stop }: Embedded): Promise<void> => {
    await stopRequested
    await stop()
    process.exit()
  }
  const start = async (options: PrivateOptions): Promise<Started> => {
    await stopProduct()
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    await removeTree(dataIn(folder))
    const started = await startHere({ ...options, dataDirectory: dataIn(folder), isTemporary: true })
    if (E.isLeft(started)) return { type: 'failed', problem: started.left }
    product = started.right
    void obeyDown(product)
    return { type: 'ready' }
  }
  const answer = async (options: PrivateOptions): Promise<void> => {
    const started = await start(options).catch((cause: unknown): Started => {
      if (!isSystemError(cause)) throw cause
      return { type: 'failed', problem: { code: cause.code, message: systemErrorMessage(cause) } }
    })
    // A parent that has ended is noticed by `disconnect`.
    process.send?.(started, () => undefined)
  }
  const end = async (): Promise<void> => {
    for (const pid of guarded) system.processes.signal(pid, 'SIGKILL')
    await Promise.race([turn.then(stopProduct), after(STOP_MILLIS_MAX)])
    await removeHostFolder(folder)
    process.exit()
  }

  process.on('message', (order: Order) => {
    if (order.type === 'start') turn = turn.then(() => answer(order.options))
    else if (order.type === 'guard') guarded.add(order.pid)
    else guarded.delete(order.pid)
  })
  process.once('disconnect', () => void end())
  // Where all processes get a signal, the command still needs the product while it ends.
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => undefined)
  if (!process.connected) void end()
}
