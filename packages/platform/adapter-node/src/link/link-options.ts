import { createHash, X509Certificate } from 'node:crypto'
import type { Http2Session } from 'node:http2'
import { type Duplex, PassThrough } from 'node:stream'

/** The operator pings each service this often. */
export const BEAT_MILLIS = 1000
export const HANDSHAKE_MILLIS_MAX = 5000

const WINDOW_BYTES = 1 << 20

/** The HTTP/2 options for both ends of a link. `maxSessionMemory` is in megabytes, and allows several logs in transit at once. */
export const LINK_OPTIONS = { settings: { initialWindowSize: WINDOW_BYTES }, maxSessionMemory: 256 } as const

/** By default, HTTP/2 has a flow-control window of 64 KiB for all streams together. */
export const widenWindow = (session: Http2Session): void => {
  if (!session.destroyed) session.setLocalWindowSize(4 * WINDOW_BYTES)
}

/** Returns the stream from `open`, or a closed stream if `open` throws. Like a socket, the stream closes when the peer closes its side. */
export const endsWithPeer = (open: () => Duplex): Duplex => {
  try {
    const stream = open()
    stream.on('error', () => stream.destroy())
    return stream.on('end', () => stream.end())
  } catch {
    return new PassThrough().destroy()
  }
}

/** The fingerprint of a certificate in PEM or DER: 128 bits of its SHA-256, in base64url. */
export const fingerprintOf = (certificate: string | Uint8Array): string =>
  createHash('sha256').update(new X509Certificate(certificate).raw).digest().subarray(0, 16).toString('base64url')
