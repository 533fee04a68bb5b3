import type { HttpHead } from '@hsmlab/ports'

/** A request of a browser. */
export type Visit = Readonly<{
  /** The origin of the endpoint, by the name that the browser used. */
  own: string
  /** The origin of the page that made the request; `null` where the browser does not tell. */
  page: string
  /** The browser opens the answer as a page, which the one before cannot read; or it tells nothing of a page at all. */
  isLink: boolean
}>

/** PowerShell and some libraries say `Mozilla` too, but name no engine. */
const BROWSER = /^Mozilla\/.*(AppleWebKit|Gecko)\//
const ORIGIN = /^https?:\/\/[^/]+/

/**
 * Browsers send `Origin` with all but GET and HEAD, and `Sec-Fetch-Site` to localhost (Fetch Standard, Fetch Metadata). Other
 * requests are known by their user agent. A page in Firefox can replace that, but cannot remove `Priority`.
 */
const isOfBrowser = ({ method, headers }: HttpHead): boolean =>
  headers['origin'] !== undefined ||
  headers['sec-fetch-site'] !== undefined ||
  ((method === 'GET' || method === 'HEAD') &&
    (BROWSER.test(headers['user-agent'] ?? '') ||
      (headers['priority'] !== undefined && headers['accept-language'] !== undefined)))

/** `undefined`: the request is not a browser's. */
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

/** IP addresses, and names that only this machine resolves (RFC 6761 §6.3). A stranger can give any other name our address. */
const SAFE_HOST = /^https?:\/\/(\d+(\.\d+){3}|\[[\da-f:.]+\]|([^:]+\.)?localhost\.?)(:\d+)?$/

export const hasSafeHost = ({ own }: Visit): boolean => SAFE_HOST.test(own)
