import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import * as E from 'fp-ts/lib/Either.js'
import { connectFailure, remoteAccess, systemReason, trustOf } from '@hsmlab/adapter-node/local'
import { isObject, parseJson } from '@hsmlab/base'
import { EventsError, type EventsOptions, type HsmlabEvent, type UnavailableLog } from './items.ts'

export type Page = Readonly<{
  events: ReadonlyArray<HsmlabEvent>
  cursor: string
  hasMore: boolean
  unavailable: UnavailableLog[]
  notes: ReadonlyArray<string>
}>

/** A failure that may pass. `isSilent`: the instance sent nothing within the timeout. */
export type Outage = Readonly<{ message: string; isSilent: boolean }>

/** Requests one page of `GET /v1/events`. Throws an `EventsError` if a retry would be refused too. */
export type PageReader = (query: URLSearchParams, timeoutMillis: number) => Promise<E.Either<Outage, Page>>

const URL_MISSING = {
  code: 'UrlMissing',
  message: 'HSMLAB_API_URL is not set, and the option url is missing. Set it with: eval "$(hsmlab env)"',
}

/** These failures do not pass by themselves. */
const LASTING = ['CertificateRefused', 'CaUnusable']

const isPage = (body: unknown): body is Page =>
  isObject(body) &&
  typeof body['cursor'] === 'string' &&
  ['events', 'unavailable', 'notes'].every((name) => Array.isArray(body[name]))

const accessOf = ({ url, token }: EventsOptions) => {
  const { HSMLAB_API_URL, HSMLAB_URL, HSMLAB_API_TOKEN, HSMLAB_CA } = process.env
  const [name, address] = Object.entries({ url, HSMLAB_API_URL, HSMLAB_URL }).find(([, each]) => each) ?? []
  if (address === undefined) throw new EventsError(URL_MISSING)
  const access = remoteAccess({ url: String(address), token: token || HSMLAB_API_TOKEN || undefined }, name)
  if (E.isLeft(access)) throw new EventsError(access.left)
  return { ...access.right, ca: HSMLAB_CA || undefined }
}

/** Each request has its own connection, so nothing stays open between two pages. */
export const pageReader = (options: EventsOptions, signal: AbortSignal): PageReader => {
  const { url, token, ca } = accessOf(options)
  const outage = (why: string, isSilent = false) =>
    E.left({ message: `hsmlab at ${url.origin} is unavailable: ${why}`, isSilent })
  let trust: Awaited<ReturnType<typeof trustOf>> | undefined

  const pageOf = (status: number, body: unknown): E.Either<Outage, Page> => {
    if (status === 200) return isPage(body) ? E.right(body) : outage('its response is not a page of events')
    const { code, message } = isObject(body) ? body : {}
    if (status === 429 || status >= 500) return outage(typeof message === 'string' ? message : `HTTP status ${status}`)
    if (typeof code === 'string' && typeof message === 'string') throw new EventsError({ code, message })
    throw new EventsError({
      code: 'NotHsmlab',
      message: `${url.origin} refuses with HTTP status ${status}. Use the HSMLAB_API_URL that this command prints: hsmlab env`,
    })
  }

  return async (query, timeout) => {
    if (trust === undefined || E.isLeft(trust)) trust = await trustOf(url, ca, signal)
    if (E.isLeft(trust) && LASTING.includes(trust.left.code)) throw new EventsError(trust.left)
    if (E.isLeft(trust)) return E.left({ message: trust.left.message, isSilent: false })
    const { get } = process.getBuiltinModule(
      url.protocol === 'https:' ? 'node:https' : 'node:http',
    ) as typeof import('node:https')
    const headers = { authorization: `Bearer ${token}` }
    const request = get(new URL(`/v1/events?${query.toString()}`, url), {
      ...trust.right,
      rejectUnauthorized: true,
      agent: false,
      headers,
      signal,
      timeout,
    })
    let isSilent = false
    request.on('timeout', () => {
      isSilent = true
      request.destroy()
    })
    // An error after the headers also fails the response, and is handled there.
    request.on('error', () => undefined)
    try {
      const [response] = (await once(request, 'response')) as [IncomingMessage]
      return pageOf(response.statusCode ?? 0, parseJson(await text(response)))
    } catch (cause) {
      if (cause instanceof EventsError) throw cause
      const failure = connectFailure(url, cause)
      if (LASTING.includes(failure.code)) throw new EventsError(failure)
      return isSilent ? outage('it does not answer', true) : outage(systemReason(cause))
    }
  }
}
