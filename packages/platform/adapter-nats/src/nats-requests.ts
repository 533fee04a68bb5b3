import { type Logger, MESSAGE_BYTES_MAX, type RequestFailure, type Requests } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { errors, type Msg } from '@nats-io/transport-node'
import type { Connection } from './connection.ts'
import { ownBytes } from './own-bytes.ts'

/** The client's errors that prove that the request was not delivered. */
const NOT_SENT = [
  errors.NoRespondersError,
  errors.ClosedConnectionError,
  errors.DrainingConnectionError,
  errors.InvalidArgumentError,
  errors.PermissionViolationError,
]

const failureOf = (cause: unknown): RequestFailure => {
  const error = cause instanceof errors.RequestError ? cause.cause : cause
  if (NOT_SENT.some((kind) => error instanceof kind)) return { _tag: 'NoResponder' }
  if (error instanceof errors.TimeoutError) return { _tag: 'RequestTimedOut' }
  return { _tag: 'OutcomeUnknown', cause }
}

/** Request and reply over core NATS. While the connection is down, requests fail as having no responder. */
export const natsRequests = (connection: Connection, logger: Logger, subjectOf: (at: string) => string): Requests => {
  const { nats } = connection

  const answerOne = async (answer: (message: Uint8Array) => Promise<Uint8Array>, requested: Msg): Promise<void> => {
    try {
      const reply = await answer(ownBytes(requested.data))
      if (reply.length <= MESSAGE_BYTES_MAX && connection.isUp()) requested.respond(ownBytes(reply))
    } catch {
      // A handler that rejects sends no reply, so the caller times out.
    }
  }

  return {
    request: (to, message, timeoutMillis) =>
      new Promise((resolve) => {
        if (!connection.isUp() || message.length > MESSAGE_BYTES_MAX) return resolve(E.left({ _tag: 'NoResponder' }))
        const settle = (result: E.Either<RequestFailure, Uint8Array>): void => {
          stopWatching()
          resolve(result)
        }
        const stopWatching = connection.onLost(() =>
          settle(E.left({ _tag: 'OutcomeUnknown', cause: 'the connection to NATS broke' })),
        )
        nats.request(subjectOf(to), ownBytes(message), { timeout: Math.max(1, timeoutMillis) }).then(
          ({ data }) => settle(E.right(ownBytes(data))),
          (cause: unknown) => settle(E.left(failureOf(cause))),
        )
      }),

    serve: (at, answer) => {
      const subscription = nats.subscribe(subjectOf(at), {
        callback: (error, asked) => {
          if (error !== null)
            return logger.log('error', 'NATS refused a subscription for requests', { at, error: error.message })
          void answerOne(answer, asked)
        },
      })
      return () => subscription.unsubscribe()
    },
  }
}
