import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { parseJson } from '@hsmlab/base'
import type { LocalConnection, LocalPeer } from './connection.ts'
import { lineReader } from './line-reader.ts'
import { LOCAL_ERROR, type LocalError, LocalRequest } from './messages.ts'
import type { EventSink, LocalHandlers, LocalMethods } from './method.ts'

const OTHER_VERSION =
  'The instance does not know this call, because the client has another version. Install the client again, or restart the instance.'

/** The maximum number of queued requests per connection. They are handled one at a time, in order, unless a method `isImmediate`. */
const WAITING_REQUESTS_MAX = 64

/** The handlers of one connection. `ended` is called once, after the last handler has returned. */
export type LocalSession<Methods extends LocalMethods> = Readonly<{
  handlers: LocalHandlers<Methods>
  ended: () => void
  /** Warnings for the user since the last answer. The next answer carries them. */
  takeWarnings?: () => ReadonlyArray<string>
}>

type HandlerResult = E.Either<LocalError, unknown>
type AnyHandler = (params: unknown, events: EventSink<unknown>) => Promise<HandlerResult>

const refusal = (code: string, message: string): LocalError => ({ code, message })

/** Lists the invalid members, but never their values, which may include a password. */
const pathsOf = (errors: t.Errors): string =>
  [...new Set(errors.map(({ context }) => context.map(({ key }) => key).join('.')))].join(', ')

/**
 * Serves `methods` on one connection. An invalid request gets an error with id 0. A line that is too long gets an error, and the connection
 * is closed. Other connections are not affected.
 */
export const serveLocal = <Methods extends LocalMethods>(
  methods: Methods,
  session: LocalSession<Methods>,
  connection: LocalConnection,
): LocalPeer => {
  const lines = lineReader()
  const goneListeners: (() => void)[] = []
  let gone = false
  let waiting = 0
  let queue: Promise<void> = Promise.resolve()
  const immediate = new Set<Promise<void>>()

  const send = async (message: object): Promise<void> => {
    if (!gone) await connection.send(JSON.stringify(message))
  }

  const eventsOf = (id: number, codec: t.Mixed | undefined): EventSink<unknown> => ({
    emit: async (event) => {
      if (codec !== undefined) await send({ id, event: codec.encode(event) })
      return !gone
    },
    onGone: (run) => {
      if (gone) run()
      else goneListeners.push(run)
    },
  })

  const answer = async ({ id, method, params }: LocalRequest): Promise<HandlerResult> => {
    const known = Object.hasOwn(methods, method) ? methods[method] : undefined
    if (known === undefined) return E.left(refusal(LOCAL_ERROR.unknownMethod, OTHER_VERSION))
    const decoded = known.params.decode(params)
    if (E.isLeft(decoded)) return E.left(refusal(LOCAL_ERROR.malformedParams, `malformed: ${pathsOf(decoded.left)}`))
    const handler = session.handlers[method] as AnyHandler
    const result = await handler(decoded.right, eventsOf(id, known.event))
    return E.isLeft(result) ? result : E.right(known.result.encode(result.right))
  }

  const serve = async (request: t.Validation<LocalRequest>): Promise<void> => {
    if (E.isLeft(request)) {
      await send({ id: 0, error: refusal(LOCAL_ERROR.malformedRequest, 'a line must be {"id","method","params"}') })
      return
    }
    const { id } = request.right
    try {
      const given = await answer(request.right)
      const warnings = session.takeWarnings?.() ?? []
      const withWarnings = warnings.length === 0 ? {} : { warnings }
      await send(
        E.isLeft(given) ? { id, error: given.left, ...withWarnings } : { id, result: given.right, ...withWarnings },
      )
    } catch {
      await send({ id, error: refusal(LOCAL_ERROR.internalError, 'the request could not be answered') })
    }
  }

  const serveAfter = async (before: Promise<void> | undefined, request: t.Validation<LocalRequest>): Promise<void> => {
    await before
    if (!gone) await serve(request)
    waiting -= 1
  }

  const enqueue = (line: string | undefined): void => {
    if (waiting >= WAITING_REQUESTS_MAX) {
      void send({ id: 0, error: refusal(LOCAL_ERROR.tooManyRequests, 'too many requests wait') }).then(connection.close)
      end()
      return
    }
    waiting += 1
    const request = LocalRequest.decode(parseJson(line))
    if (E.isLeft(request) || methods[request.right.method]?.isImmediate !== true) {
      queue = serveAfter(queue, request)
      return
    }
    const served: Promise<void> = serveAfter(undefined, request).then(() => void immediate.delete(served))
    immediate.add(served)
  }

  const end = (): void => {
    if (gone) return
    gone = true
    for (const run of goneListeners) run()
    void Promise.all([queue, ...immediate]).then(session.ended)
  }

  return {
    receive: (chunk) => {
      if (gone) return
      const { lines: read, overflow } = lines.read(chunk)
      for (const line of read) enqueue(line)
      if (!overflow) return
      void send({ id: 0, error: refusal(LOCAL_ERROR.lineTooLong, 'the line is too long') }).then(connection.close)
      end()
    },
    ended: end,
  }
}
