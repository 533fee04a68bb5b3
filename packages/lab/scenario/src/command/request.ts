import { once } from 'node:events'
import * as http from 'node:http'
import * as https from 'node:https'
import { seconds } from '@hsmlab/html-report'
import { INTERRUPTED, NO_ANSWER, NO_CONNECTION, OK, type Result } from '../load/samples.ts'
import { plainLine } from './output.ts'

export type Request = Readonly<{
  url: string
  method?: string
  headers?: Readonly<Record<string, string>>
  body?: string
  /** The time limit for the complete response, in milliseconds. */
  timeout: number
}>

/** Limits how much of a response body is kept as the reason for a failure. */
const BODY_LENGTH_MAX = 4000

/**
 * Sends a request to the user's application. A status from 200 to 299 is a success. Each request uses a new connection, so that it cannot
 * fail because the server has just closed an idle connection.
 */
export const request = async (request: Request, signal: AbortSignal): Promise<Result> => {
  const { url, body, method = body === undefined ? 'GET' : 'POST', headers = {}, timeout } = request
  const sent = (url.startsWith('https:') ? https : http).request(url, { method, headers, signal, agent: false })
  let isLate = false
  const timer = setTimeout(() => {
    isLate = true
    sent.destroy(new Error('late'))
  }, timeout)
  try {
    // An error after the response headers is also reported by the body's stream.
    sent.on('error', () => undefined).end(body)
    const [answer] = (await once(sent, 'response')) as [http.IncomingMessage]
    let responseBody = ''
    for await (const chunk of answer.setEncoding('utf8'))
      if (responseBody.length < BODY_LENGTH_MAX) responseBody += String(chunk)
    const { statusCode = 0, statusMessage = '' } = answer
    if (statusCode >= 200 && statusCode < 300) return { code: OK }
    return {
      code: `HTTP ${statusCode}`,
      why: responseBody.trim() === '' ? `${statusCode} ${statusMessage}` : responseBody,
    }
  } catch (error) {
    if (signal.aborted) return { code: INTERRUPTED }
    if (isLate) return { code: NO_ANSWER, why: `no complete response came within ${seconds(timeout)}` }
    const { message, code = '' } = error as NodeJS.ErrnoException
    return { code: NO_CONNECTION, why: plainLine(message === '' ? code : message) }
  } finally {
    clearTimeout(timer)
  }
}
