import { mkdir, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { readArguments } from '@hsmlab/cli/from-code'
import { type Host, openHost } from '@hsmlab/instance'
import { pool } from './pool.ts'

/**
 * Most of the cost of a start is loading and compiling hsmlab. So tests borrow the host process of `hsmlab run`, and return it when their
 * instance has stopped. The next instance on that host finds its code loaded.
 */

const STOP_MILLIS_MAX = 15_000

const hosts = pool(() => openHost())

export type WarmHost = Readonly<{
  /** An empty folder. The data folder of the instance will be `data` in it. */
  folder: string
  /** Starts an instance with these options of `hsmlab up`, whose paths must be absolute. Without `keptFolder` it is a throw-away one. */
  start: (args: ReadonlyArray<string>, keptFolder?: string) => Promise<void>
  /** Stops the instance. Rejects if the host exits instead. */
  stop: () => Promise<void>
}>

/** A host that has exited, as after `hsmlab down`, or whose instance does not stop, is not used again. */
const giveBack = async (host: Host): Promise<void> => {
  const isIdle = await Promise.race([host.stop(), after(STOP_MILLIS_MAX, false, { ref: false })])
  if (!isIdle) return host.close()
  for (const name of await readdir(host.folder)) {
    await rm(join(host.folder, name), { recursive: true, force: true, maxRetries: 5 })
  }
  hosts.release(host)
}

/** Borrows a host until the function that is passed to `teardown` is called. */
export const borrowHost = async (teardown: (end: () => unknown) => void): Promise<WarmHost> => {
  const host = hosts.acquire()
  teardown(() => giveBack(host))
  await mkdir(host.folder, { recursive: true, mode: 0o700 })
  return {
    folder: host.folder,
    start: async (args, keptFolder) => {
      const options = await readArguments(args, host.dataDirectory, process.env)
      if (E.isLeft(options)) throw new Error(`the options are invalid: ${options.left}`)
      const started = await host.start({ ...options.right, keptFolder })
      if (E.isLeft(started)) throw new Error(`the instance did not start: ${started.left.message}`)
    },
    stop: async () => {
      if (!(await host.stop())) throw new Error('the host has exited')
    },
  }
}
