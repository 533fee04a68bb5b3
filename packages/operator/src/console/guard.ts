import type { HttpHead, HttpResponse, Peer } from '@hsmlab/ports'

/** Names of this machine. A page of another site can give its own name our address, but not our name its address. */
const OWN_NAMES: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]'])
const HOST = /^(?<name>\[[\da-f:]+\]|[^:]+)(?::\d{1,5})?$/i

const plain = (status: number, why: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
  body: `${why}\n`,
})

export const isFromOtherOrigin = ({ headers: { origin, host = '' }, isTls }: HttpHead): boolean =>
  origin !== undefined && origin !== `${isTls === true ? 'https' : 'http'}://${host}`

const hasOwnName = ({ headers: { host = '' } }: HttpHead): boolean =>
  OWN_NAMES.has(HOST.exec(host)?.groups?.['name']?.toLowerCase() ?? '')

/** Tells who has an IP address. */
export type PeerAt = (sourceIp: string) => Peer

/**
 * Whether a network has seen the request unencrypted. Behind a published port the address does not tell: then the client must have
 * asked for its own loopback.
 */
export const isInTheClear = (head: HttpHead, peerAt: PeerAt): boolean => {
  if (head.isTls === true || head.sourceIp === undefined) return false
  const peer = peerAt(head.sourceIp)
  return peer === 'other-machine' || (peer === 'published-port' && !hasOwnName(head))
}

export const TLS_REQUIRED = 'Other hosts and containers must use https://, at the same port. Its CA is at /ca.crt'

/**
 * `undefined`: the request comes over TLS or from this machine's browser, and not from a page of another origin. Over TLS any
 * name will do, because a browser has compared it with the certificate.
 */
export const refuseStranger = (head: HttpHead, peerAt: PeerAt): HttpResponse | undefined => {
  if (head.isTls !== true && !hasOwnName(head)) {
    return plain(421, `Without TLS, the console answers at 127.0.0.1, localhost and [::1] only. ${TLS_REQUIRED}`)
  }
  if (isInTheClear(head, peerAt)) return plain(403, TLS_REQUIRED)
  return isFromOtherOrigin(head) ? plain(403, 'The console does not answer pages of other origins.') : undefined
}

/** Compares in a time that does not tell how much of the token is right. */
const isSame = (one: string, other: string): boolean => {
  let difference = one.length ^ other.length
  for (let i = 0; i < one.length; i += 1) difference |= one.charCodeAt(i) ^ other.charCodeAt(i % (other.length || 1))
  return difference === 0
}

export const hasToken = ({ headers }: HttpHead, token: string): boolean =>
  isSame(headers['authorization'] ?? '', `Bearer ${token}`)

export const refuseWithoutToken = (head: HttpHead, token: string): HttpResponse | undefined =>
  hasToken(head, token)
    ? undefined
    : plain(401, 'The token is missing or wrong. Open the address that this command prints: hsmlab open --print')
