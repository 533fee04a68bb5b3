import { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { addAbortSignal } from 'node:stream'
import { connect, type ConnectionOptions, type DetailedPeerCertificate } from 'node:tls'
import * as E from 'fp-ts/lib/Either.js'
import type { LocalError } from '@hsmlab/operator-api'
import { readPemFile } from '../local/pem-file.ts'
import { CONNECT_MILLIS_MAX, connectFailure, SILENT } from './connect-failure.ts'
import { pinOf } from './pin.ts'

export type Trust = Pick<ConnectionOptions, 'ca' | 'checkServerIdentity'>

const CHAIN_MAX = 10

const unusable = (why: string): E.Either<LocalError, never> =>
  E.left({
    code: 'CaUnusable',
    message: `HSMLAB_CA: ${why}. Give the file consoleCA.crt of the instance, or the pin that this command prints there: hsmlab env --remote`,
  })

/** Fetches a server's certificates in PEM, without trusting them and without sending any data. */
const presentedChain = (url: URL, signal?: AbortSignal): Promise<E.Either<LocalError, ReadonlyArray<string>>> =>
  new Promise((resolve) => {
    const host = url.hostname.replaceAll(/[[\]]/g, '')
    const named = isIP(host) === 0 ? { servername: host } : {}
    const socket = connect({ host, port: Number(url.port || 443), rejectUnauthorized: false, ...named }, () => {
      const chain: string[] = []
      let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true)
      for (; next?.raw !== undefined && chain.length < CHAIN_MAX; next = next.issuerCertificate) {
        chain.push(new X509Certificate(next.raw).toString())
      }
      socket.destroy()
      resolve(E.right(chain))
    })
    if (signal !== undefined) addAbortSignal(signal, socket)
    socket.setTimeout(CONNECT_MILLIS_MAX, () => socket.destroy(new Error(SILENT)))
    socket.on('error', (cause) => resolve(E.left(connectFailure(url, cause))))
  })

/** The pinned CA certifies only this instance, so any host name is accepted. */
const pinned = async (url: URL, pin: string, signal?: AbortSignal): Promise<E.Either<LocalError, Trust>> => {
  if (!/^sha256:[\da-f]{64}$/.test(pin)) return unusable('a pin is sha256: and 64 hexadecimal digits')
  const chain = await presentedChain(url, signal)
  if (E.isLeft(chain)) return chain
  const ca = chain.right.find((certificate) => pinOf(certificate) === pin)
  if (ca !== undefined) return E.right({ ca, checkServerIdentity: () => undefined })
  return E.left({
    code: 'CertificateRefused',
    message: `The certificate of ${url.origin} is not from the CA that HSMLAB_CA pins, so the token was not sent. A new data folder has a new CA. This command prints its pin there: hsmlab env --remote`,
  })
}

/** Determines the trusted CAs for `url`. `ca` is a certificate file or a certificate's pin. Without it, Node's default CAs apply. */
export const trustOf = async (
  url: URL,
  ca: string | undefined,
  signal?: AbortSignal,
): Promise<E.Either<LocalError, Trust>> => {
  if (ca === undefined || url.protocol === 'http:') return E.right({})
  if (/^sha256:/i.test(ca))
    return pinned(url, `sha256:${ca.slice('sha256:'.length).replaceAll(':', '').trim().toLowerCase()}`, signal)
  if (ca.includes('-----BEGIN CERTIFICATE-----')) return E.right({ ca })
  if (ca.includes('-----BEGIN')) return unusable('it holds no certificate')
  const read = await readPemFile(ca, 'certificate')
  return E.isLeft(read) ? unusable(read.left) : E.right({ ca: read.right })
}
