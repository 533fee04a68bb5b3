import * as E from 'fp-ts/lib/Either.js'
import {
  CONTROL_METHODS,
  type ControlMethods,
  type EventOf,
  HEARTBEAT_MILLIS,
  localClient,
  type LocalError,
  type ParamsOf,
  type ResultOf,
} from '@hsmlab/operator-api'

/** `until` cancels a streaming call. */
export type Call = <Name extends keyof ControlMethods>(
  method: Name,
  params: ParamsOf<ControlMethods[Name]>,
  receive?: (event: EventOf<ControlMethods[Name]>) => void,
  until?: AbortSignal,
) => Promise<E.Either<LocalError, ResultOf<ControlMethods[Name]>>>

/** The error code for a token that the server rejects. */
export const TOKEN_REFUSED = 'TokenRefused'

/** The error code for a call that was cancelled because the server had sent nothing for `SILENCE_MILLIS`. */
export const SILENT = 'Silent'

/** Two heartbeats must be missing, so that a busy instance is not taken for a suspended one. */
export const SILENCE_MILLIS = 2 * HEARTBEAT_MILLIS + 2000
/** The last part of the silence has its own timer, so that a page that was blocked first reads the data that has arrived. */
const GRACE_MILLIS = 500

const FAILURES = {
  refused: { code: TOKEN_REFUSED, message: 'The server does not take the token.' },
  silent: {
    code: SILENT,
    message: `The instance has sent nothing for ${SILENCE_MILLIS / 1000} s. It may still run the request.`,
  },
} as const

/** Calls the operator's methods over HTTP. Each call is one request, and its response is streamed line by line. */
export const httpCalls = (token: string): Call => {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  /** The browser queues requests when all its connections are in use, so data for any call extends the deadlines of these. */
  const unanswered = new Set<() => void>()
  return async (method, params, receive, until) => {
    let failure: keyof typeof FAILURES | undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    const silence = new AbortController()
    const giveUp = (): void => {
      failure = 'silent'
      silence.abort()
    }
    const extendDeadline = (): void => {
      clearTimeout(timer)
      timer = setTimeout(() => (timer = setTimeout(giveUp, GRACE_MILLIS)), SILENCE_MILLIS - GRACE_MILLIS)
    }
    const ask = async (line: string): Promise<void> => {
      const signal = AbortSignal.any([silence.signal, ...(until ? [until] : [])])
      unanswered.add(extendDeadline)
      extendDeadline()
      try {
        const response = await fetch('/door', { method: 'POST', headers, body: line, signal })
        unanswered.delete(extendDeadline)
        if (response.status === 401) failure = 'refused'
        const reader = response.ok ? response.body?.getReader() : undefined
        for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
          for (const extend of [extendDeadline, ...unanswered]) extend()
          client.receive(part.value)
        }
      } catch {
        // The server is unreachable, so the call fails with a closed connection.
      }
      unanswered.delete(extendDeadline)
      clearTimeout(timer)
      client.ended()
    }
    const client = localClient(CONTROL_METHODS, { send: ask, close: () => undefined })
    const answer = await client.call(method, params, receive)
    return failure === undefined ? answer : E.left(FAILURES[failure])
  }
}
