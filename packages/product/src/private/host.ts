import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, findAbove, MEMORY_ENVIRONMENT, systemReason } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'
import { stopInstance } from '../launch/stop-instance.ts'
import { variablesOf } from '../variables/variables.ts'
import { dataIn, removeHostFolder } from './folder.ts'
import { HOST_COMMAND, type Order, type PrivateOptions, type Started } from './messages.ts'

/** A process that runs private products, one at a time. It cleans up after this process however that ends. */
export interface Host {
  /** A temporary folder, from the first start on. Callers may keep files in it. */
  readonly folder: string
  readonly dataDirectory: string
  /** Replaces the running product with a new one. Right: the whole environment for programs that use it. */
  readonly start: (options: PrivateOptions) => Promise<E.Either<Problem, Environment>>
  /** Has a process, or with a negative `pid` a group, killed if this process dies. Returns how to take that back. */
  readonly guard: (pid: number) => () => void
  /** Stops the product, and removes the folder. */
  readonly close: () => Promise<void>
}

/** These variables name the sockets and addresses of another product. */
const OF_ANOTHER_PRODUCT: ReadonlySet<string> = new Set([
  'HSMLAB_API_TOKEN',
  'HSMLAB_CA',
  'HSMLAB_ENDPOINT',
  'HSMLAB_LISTEN',
  'HSMLAB_PKCS11_SOCKET',
  'HSMLAB_SHARE',
  'HSMLAB_URL',
])

const COMPLAINT_SIZE_MAX = 4096

/** Starts the process of a host. */
export const openHost = (): Host => {
  const folder = resolve(join(tmpdir(), `hsmlab-run-${randomBytes(6).toString('hex')}`))
  const dataDirectory = dataIn(folder)
  const child = spawn(process.execPath, [findAbove(import.meta.url, 'bin/hsmlab.mjs'), HOST_COMMAND, folder], {
    // In a session of its own, so that a kill of our process group leaves it time to clean up.
    detached: true,
    env: { ...MEMORY_ENVIRONMENT, ...process.env },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  })
  let complaint = ''
  child.stderr?.on('data', (chunk: Buffer) => (complaint = (complaint + chunk.toString()).slice(-COMPLAINT_SIZE_MAX)))
  const ended = new Promise<string>((done) => {
    child.once('exit', (code, name) => done(name ?? `exit code ${code}`))
    child.once('error', (error) => done(systemReason(error)))
  })
  const failed = async (): Promise<Started> => {
    const message = `The product ended with ${await ended}. ${complaint}`.trim()
    return { type: 'failed', problem: { code: 'StartFailed', message } }
  }
  // The end of the host is reported by `ended`.
  const order = (message: Order): void => void child.send(message, () => undefined)

  const start: Host['start'] = async (options) => {
    const environment = Object.fromEntries(
      Object.entries(options.environment).filter(([name]) => !OF_ANOTHER_PRODUCT.has(name)),
    )
    const answered = new Promise<Started>((done) => child.once('message', (message) => done(message as Started)))
    order({ type: 'start', options: { ...options, environment } })
    const started = await Promise.race([answered, failed()])
    if (started.type === 'failed') return E.left(started.problem)
    const variables = await variablesOf(dataDirectory)
    if (E.isLeft(variables)) return variables
    return E.right({ ...environment, ...Object.fromEntries(variables.right.map(({ name, value }) => [name, value])) })
  }

  return {
    folder,
    dataDirectory,
    start,
    guard: (pid) => {
      order({ type: 'guard', pid })
      return () => order({ type: 'release', pid })
    },
    close: async () => {
      if (child.connected) child.disconnect()
      await ended
      // The user's command may have stopped the product, and started another one on its folder.
      await stopInstance(dataDirectory)
      await removeHostFolder(folder)
    },
  }
}
