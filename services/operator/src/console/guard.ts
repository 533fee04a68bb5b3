import type { HttpHead, HttpResponse, Peer } from '@hsmlab/ports'

/** The loopback names. With DNS rebinding a foreign page can reach this address, but only under its own host name. */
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

/** Classifies the sender of a request by its IP address. */
export type PeerAt = (sourceIp: string) => Peer

/**
 * Whether the request crossed a network unencrypted. Behind a published port the source address is not conclusive, so the client must have
 * addressed its own loopback.
 */
export const isInTheClear = (head: HttpHead, peerAt: PeerAt): boolean => {
  if (head.isTls === true || head.sourceIp === undefined) return false
  const peer = peerAt(head.sourceIp)
  return peer === 'other-machine' || (peer === 'published-port' && !hasOwnName(head))
}

export const TLS_REQUIRED = 'Other hosts and containers must use https://, at the same port. Its CA is at /ca.crt'

/**
 * Returns `undefined` if the request uses TLS or comes from this machine, and is not cross-origin. Over TLS any host name is accepted,
 * because the browser has checked it against the certificate.
 */
export const refuseStranger = (head: HttpHead, peerAt: PeerAt): HttpResponse | undefined => {
  if (head.isTls !== true && !hasOwnName(head)) {
    return plain(421, `Without TLS, the console answers at 127.0.0.1, localhost and [::1] only. ${TLS_REQUIRED}`)
  }
  if (isInTheClear(head, peerAt)) return plain(403, TLS_REQUIRED)
  return isFromOtherOrigin(head) ? plain(403, 'The console does not answer pages of other origins.') : undefined
}

/** Compares in constant time. */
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
