import type { HasLogger, HttpHandler, HttpHead, HttpIncoming, HttpResponse } from '@hsmlab/ports'
import { findService, isForBucket } from '../absent/find-service.ts'
import { isForm } from '../codec/form.ts'
import type { Service } from '../service.ts'
import { fitsPattern } from './origin-pattern.ts'
import { hasSafeHost, type Visit, visitOf } from './visit.ts'

export type BrowsersEnv = HasLogger &
  Readonly<{
    /** Origins whose pages may call every service: `http://localhost:3000`. Each may have one `*`. */
    allowedOrigins: ReadonlyArray<string>
  }>

const NOTHING = new Uint8Array(0)
/** Longer origins are truncated in messages. */
const ORIGIN_LENGTH_MAX = 200

const reasonOf = (visit: Visit): string => {
  const [own, page] = [visit.own.slice(0, ORIGIN_LENGTH_MAX), visit.page.slice(0, ORIGIN_LENGTH_MAX)]
  const isOwn = page === own || page === 'null'
  if (isOwn && !hasSafeHost(visit)) {
    return `hsmlab answers browsers at localhost and at IP addresses, not at ${own}. To allow this name, set HSMLAB_ALLOW_ORIGIN for containers, or start with: hsmlab up --allow-origin ${own}`
  }
  const fix =
    'To allow it, give the bucket a CORS rule, set HSMLAB_ALLOW_ORIGIN for containers, or start with: hsmlab up --allow-origin'
  return isOwn
    ? `hsmlab does not answer web pages of an unknown origin. ${fix} '*'`
    : `hsmlab does not answer web pages of ${page}. ${fix} ${page}`
}

const isPreflight = ({ method, headers }: HttpHead): boolean =>
  method === 'OPTIONS' && headers['access-control-request-method'] !== undefined

const preflightFor = ({ headers }: HttpHead): HttpResponse => ({
  status: 204,
  headers: {
    'access-control-allow-methods': headers['access-control-request-method'] ?? '',
    'access-control-allow-headers': headers['access-control-request-headers'] ?? '',
  },
  body: '',
})

/** Adds the CORS headers that let the page read the response and all its headers. */
const readableBy = (page: string, response: HttpResponse): HttpResponse => ({
  ...response,
  headers: {
    ...response.headers,
    'access-control-allow-origin': page,
    'access-control-expose-headers': Object.keys(response.headers).join(', '),
    vary: 'Origin',
  },
})

/**
 * Protects `handler`, which accepts any credentials, from requests of foreign web pages. A browser request passes if it comes from the
 * endpoint's own pages or from `allowedOrigins`, follows a link to a page or object, or matches a bucket's CORS rules. Requests of other
 * programs always pass.
 */
export const guardBrowsers = (
  { logger, allowedOrigins }: BrowsersEnv,
  services: ReadonlyArray<Service>,
  handler: HttpHandler<HttpIncoming>,
): HttpHandler<HttpIncoming> => {
  const served = new Set(services.map(({ model }) => model.serviceId))
  const isAllowed = (origin: string): boolean => allowedOrigins.some((pattern) => fitsPattern(pattern, origin))

  const mayPass = (head: HttpHead, visit: Visit): boolean => {
    const { own, page, isLink } = visit
    const isKnownHost = hasSafeHost(visit) || isAllowed(own)
    if (isKnownHost && page === own) return true
    // A form names its service in the body.
    if (isForm(head) && !isForBucket(head)) return false
    const known = findService({ ...head, body: NOTHING }, served)
    if (known === undefined) return isKnownHost && isLink
    // Only S3 guarantees that a GET changes nothing.
    const edge = services.find(({ model }) => model.serviceId === known.serviceId)?.edge
    if (edge === undefined) return false
    return (isKnownHost && isLink) || head.method === 'OPTIONS' || edge.allowsPage(edge.locate(head), page)
  }

  return async (incoming) => {
    const visit = visitOf(incoming)
    if (visit === undefined) return handler(incoming)
    if (isAllowed(visit.page)) {
      return readableBy(visit.page, isPreflight(incoming) ? preflightFor(incoming) : await handler(incoming))
    }
    if (mayPass(incoming, visit)) return handler(incoming)
    const reason = reasonOf(visit)
    logger.log('warn', 'AWS API request of a browser refused', { reason })
    const headers = { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' }
    return { status: 403, headers, body: `${reason}\n` }
  }
}
