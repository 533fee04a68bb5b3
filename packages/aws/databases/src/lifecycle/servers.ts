import * as E from 'fp-ts/lib/Either.js'
import type { HasDatabases, HasLogger, RunningDatabase } from '@hsmlab/ports'
import type { Condition, Phase } from '../service-rules.ts'
import type { Instance } from '../state/state.ts'

/** An instance, or the copy of a snapshot. */
type Subject = Pick<Instance, 'arn' | 'resourceId'>

/** The database servers of the instances, and their queues of tasks. */
export interface Servers {
  readonly conditionOf: (instance: Instance) => Condition
  readonly running: (instance: Subject) => RunningDatabase | undefined
  readonly isIdle: (subject: Subject) => boolean
  /** Queues a task. The tasks of an instance run one at a time, and the instance reports `phase` until its queue is empty. */
  readonly work: (subject: Subject, phase: Phase | undefined, run: () => Promise<unknown>) => Promise<void>
  /** `crashed` is called if the server exits unexpectedly. A Left has the reason why the server did not start. */
  readonly start: (
    instance: Instance,
    fileKey: Uint8Array | undefined,
    crashed: () => void,
  ) => Promise<E.Either<string, void>>
  readonly end: (instance: Subject, how: 'kill' | 'stop') => Promise<void>
  /** True while hsmlab shuts down. Server exits after that point must not change the status of instances. */
  readonly isClosed: () => boolean
  /** Resolves when the queued tasks of an instance have ended. */
  readonly idle: (subject: Subject) => Promise<void>
  readonly close: () => Promise<void>
}

export const databaseServers = ({ databases, logger }: HasDatabases & HasLogger): Servers => {
  /** These maps are keyed by resource id. */
  const running = new Map<string, RunningDatabase>()
  const busy = new Map<string, Readonly<{ phase: Phase | undefined; work: Promise<void> }>>()
  let isClosed = false
  const end = async (resourceId: string, how: 'kill' | 'stop'): Promise<void> => {
    const server = running.get(resourceId)
    running.delete(resourceId)
    await server?.[how]()
  }
  return {
    conditionOf: ({ resourceId, status }) =>
      status === 'available' || status === 'stopped' ? (busy.get(resourceId)?.phase ?? status) : status,
    running: ({ resourceId }) => running.get(resourceId),
    isIdle: ({ resourceId }) => !busy.has(resourceId),
    work: ({ resourceId, arn }, phase, run) => {
      const before = busy.get(resourceId)
      const work: Promise<void> = (before?.work ?? Promise.resolve())
        .then(async () => void (isClosed || (await run())))
        .catch((cause: unknown) => logger.log('error', 'databases: work failed', { arn, phase, cause: String(cause) }))
        .finally(() => {
          if (busy.get(resourceId)?.work === work) busy.delete(resourceId)
        })
      busy.set(resourceId, { phase: phase ?? before?.phase, work })
      return work
    },
    start: async ({ arn, resourceId, files: id, version, address, port }, dataKey, crashed) => {
      const started = await databases.start({ id, dataKey }, { version, address, port })
      if (E.isLeft(started)) return E.left(started.left.message)
      const server = started.right
      running.set(resourceId, server)
      logger.log('info', 'databases: a server takes connections', { arn, address, port })
      const watch = async (): Promise<void> => {
        await server.ended
        if (running.get(resourceId) !== server) return
        running.delete(resourceId)
        if (!isClosed) crashed()
      }
      void watch()
      return E.right(undefined)
    },
    end: ({ resourceId }, how) => end(resourceId, how),
    idle: async ({ resourceId }) => busy.get(resourceId)?.work,
    isClosed: () => isClosed,
    close: async () => {
      isClosed = true
      await Promise.all([...busy.values()].map(({ work }) => work))
      await Promise.all([...running.keys()].map((resourceId) => end(resourceId, 'stop')))
    },
  }
}
