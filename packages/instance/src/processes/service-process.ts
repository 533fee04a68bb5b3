import { fork } from 'node:child_process'
import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { findAbove, SERVICE_MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'
import {
  type NewProcess,
  type SupervisedProcess,
  supervisedProcess,
  type SupervisionOptions,
} from './supervised-process.ts'

type Variables = Readonly<Record<string, string>>

export type ServiceProcessOptions = Omit<SupervisionOptions<ReadyMessage>, 'prepare'> &
  Readonly<{
    /** Name of its folder in `services/`. */
    service: string
    /** Called before each start. Left: why the service must not start. */
    environment: () => Promise<E.Either<string, Variables>>
  }>

/** The message that a service sends when it is ready. `endpoint`: its URL for the AWS API, if it serves one. */
const ReadyMessage = t.exact(t.partial({ endpoint: t.string }))
export type ReadyMessage = t.TypeOf<typeof ReadyMessage>

/** A service in its own process. */
export type ServiceProcess = SupervisedProcess<ReadyMessage>

/** Services are started by path: nothing imports them. */
const mainOf = (service: string): string => findAbove(import.meta.url, `services/${service}/dist/bundle/main.js`)

/** `fork` takes this option of `spawn`, but its type lacks it. */
const HIDDEN = { windowsHide: true }

/** How much of stderr is kept, to report why a service did not start. */
const STDERR_SIZE_MAX = 4096

const forkService = (
  { service, title }: ServiceProcessOptions,
  variables: Variables,
  log: number,
): NewProcess<ReadyMessage> => {
  const child = fork(mainOf(service), [], {
    env: { ...process.env, ...SERVICE_MEMORY_ENVIRONMENT, ...variables },
    stdio: ['ignore', log, 'pipe', 'ipc'],
    ...HIDDEN,
  })
  let stderr = ''
  child.stderr?.on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk.toString()).slice(-STDERR_SIZE_MAX)
  })
  const ready = once(child, 'message').then(([message]) => {
    const readiness = ReadyMessage.decode(message)
    return E.right(E.isRight(readiness) ? readiness.right : {})
  })
  const failed = once(child, 'exit').then(() => E.left(stderr.trim() || `${title} ended before it was ready`))
  return { child, ready: Promise.race([ready, failed]) }
}

export const serviceProcess = (options: ServiceProcessOptions): ServiceProcess =>
  supervisedProcess({
    ...options,
    prepare: async () => {
      const variables = await options.environment()
      return E.isLeft(variables) ? variables : E.right((log: number) => forkService(options, variables.right, log))
    },
  })
