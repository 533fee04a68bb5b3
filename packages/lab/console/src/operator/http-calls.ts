import * as E from 'fp-ts/lib/Either.js'
import {
  CONTROL_METHODS,
  type ControlMethods,
  type EventOf,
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

/** Calls the operator's methods over HTTP. Each call is one request, and its response is streamed line by line. */
export const httpCalls = (token: string): Call => {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  return async (method, params, receive, until) => {
    let isRefused = false
    const ask = async (line: string): Promise<void> => {
      try {
        const response = await fetch('/door', { method: 'POST', headers, body: line, signal: until ?? null })
        isRefused = response.status === 401
        const reader = response.ok ? response.body?.getReader() : undefined
        for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
          client.receive(part.value)
        }
      } catch {
        // The server is unreachable, so the call fails with a closed connection.
      }
      client.ended()
    }
    const client = localClient(CONTROL_METHODS, { send: ask, close: () => undefined })
    const answer = await client.call(method, params, receive)
    return isRefused ? E.left({ code: TOKEN_REFUSED, message: 'The server does not take the token.' }) : answer
  }
}
