import { type ChildProcess, spawn } from 'node:child_process'
import * as E from 'fp-ts/lib/Either.js'
import { MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'
import type { EventFeed } from '@hsmlab/operator'
import { bundledProgram } from '../bundled-program.ts'
import type { FeedReply, FeedRequest } from '../history/messages.ts'

/** A request waits in the process even if its client has gone. */
const REQUESTS_MAX = 256
/** The process holds the keys of all HSMs in memory, so it ends when no consumer is left. */
const IDLE_MILLIS = 600_000

const TOO_MANY = E.left({
  code: 'TooManyQuestions',
  message: `${REQUESTS_MAX} requests for events are in progress. Ask again when one has ended.`,
})

/** Serves the pages of events from a separate process, which starts with the first request. Reading them would delay the instance's calls. */
export const feedProcess = (dataDirectory: string): Readonly<{ eventFeed: EventFeed; close: () => void }> => {
  const waiting = new Map<number, (page: FeedReply['page']) => void>()
  let child: ChildProcess | undefined
  let lastId = 0
  const end = (cause: string): void => {
    child?.removeAllListeners('exit').kill('SIGKILL')
    child = undefined
    const message = `The process that reads the events ${cause}. Ask again with the same cursor.`
    for (const resolve of waiting.values()) resolve(E.left({ code: 'ServiceAway', message }))
  }
  const idle = setTimeout(() => end('was idle'), IDLE_MILLIS).unref()

  const start = (): ChildProcess => {
    const started = spawn(process.execPath, [bundledProgram('event-feed'), dataDirectory], {
      env: { ...MEMORY_ENVIRONMENT, ...process.env },
      windowsHide: true,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      serialization: 'advanced',
    })
    return started
      .on('message', ({ id, page }: FeedReply) => waiting.get(id)?.(page))
      .on('error', ({ message }) => void (child === started && end(`has failed (${message})`)))
      .on('exit', (code, signal) => end(`ended with ${signal ?? `exit code ${code}`}`))
  }

  return {
    eventFeed: async (query) => {
      if (waiting.size >= REQUESTS_MAX) return TOO_MANY
      const [id, { promise, resolve }] = [++lastId, Promise.withResolvers<FeedReply['page']>()]
      waiting.set(id, resolve)
      idle.refresh()
      ;(child ??= start()).send({ id, query } satisfies FeedRequest)
      return promise.finally(() => waiting.delete(id))
    },
    close: () => {
      clearTimeout(idle)
      end('has stopped with hsmlab')
    },
  }
}
