import type { HttpHead } from '@hsmlab/ports'

/** A request of a browser. */
export type Visit = Readonly<{
  /** The origin of the endpoint, with the host name that the browser used. */
  own: string
  /** The origin of the page that sent the request, or `null` if the browser does not disclose it. */
  page: string
  /** The request is a navigation, whose response the previous page cannot read, or it has no sign of a page at all. */
  isLink: boolean
}>

/** The user agents of PowerShell and some libraries also start with `Mozilla`, but name no engine. */
const BROWSER = /^Mozilla\/.*(AppleWebKit|Gecko)\//
const ORIGIN = /^https?:\/\/[^/]+/

/**
 * Browsers send `Origin` except with GET and HEAD, and `Sec-Fetch-Site` to localhost (Fetch Standard, Fetch Metadata). Other browser
 * requests are recognized by their user agent. A page in Firefox can replace the user agent, but cannot remove `Priority`.
 */
const isOfBrowser = ({ method, headers }: HttpHead): boolean =>
  headers['origin'] !== undefined ||
  headers['sec-fetch-site'] !== undefined ||
  ((method === 'GET' || method === 'HEAD') &&
    (BROWSER.test(headers['user-agent'] ?? '') ||
      (headers['priority'] !== undefined && headers['accept-language'] !== undefined)))

/** Returns `undefined` if the request is not from a browser. */
export const visitOf = (head: HttpHead): Visit | undefined => {
  if (!isOfBrowser(head)) return undefined
  const {
    host = '',
    origin,
    referer,
    accept = '',
    'sec-fetch-site': site,
    'sec-fetch-dest': destination,
  } = head.headers
  const own = `${head.isTls === true ? 'https' : 'http'}://${host.toLowerCase()}`
  if (origin !== undefined) return { own, page: origin, isLink: false }
  if (site === 'none' || site === 'same-origin') return { own, page: own, isLink: false }
  const isLink =
    site === undefined ? referer === undefined || accept.startsWith('text/html') : destination === 'document'
  return { own, page: ORIGIN.exec(referer ?? '')?.[0] ?? 'null', isLink: isLink && head.method !== 'POST' }
}

/** IP addresses, and names that only this machine resolves (RFC 6761 §6.3). An attacker could point any other name at this address. */
const SAFE_HOST = /^https?:\/\/(\d+(\.\d+){3}|\[[\da-f:.]+\]|([^:]+\.)?localhost\.?)(:\d+)?$/

export const hasSafeHost = ({ own }: Visit): boolean => SAFE_HOST.test(own)
