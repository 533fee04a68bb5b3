import { once } from 'node:events'
import * as http from 'node:http'
import * as https from 'node:https'
import { text } from 'node:stream/consumers'

export type TextResponse = Readonly<{ status: number; text: string }>

/**
 * Posts to hsmlab's AWS endpoint. `fetch` and the global agent would use the user's proxy if NODE_USE_ENV_PROXY is set, and `fetch` is
 * slow to load. Rejects if the whole response has not arrived after `timeoutMillis`.
 */
export const postDirectly = async (
  url: string,
  headers: Readonly<Record<string, string>>,
  body: string,
  timeoutMillis: number,
): Promise<TextResponse> => {
  const { request } = url.startsWith('https:') ? https : http
  const outgoing = request(url, { method: 'POST', headers, agent: false, signal: AbortSignal.timeout(timeoutMillis) })
  // A timeout during the response also ends its body, which reports it.
  const [incoming] = (await once(outgoing.on('error', () => undefined).end(body), 'response')) as [http.IncomingMessage]
  return { status: incoming.statusCode ?? 0, text: await text(incoming) }
}
