import { connect, type DetailedPeerCertificate, type TLSSocket } from 'node:tls'
import * as E from 'fp-ts/lib/Either.js'
import { isOfCustomer } from '../x509/listener-chain.ts'
import { systemReason } from './system-reason.ts'

export type NetworkServer = Readonly<{ host: string; port: number }>

/** The customer's CA, and the client's certificates and key for mutual TLS, all in PEM. `serverName` selects a cluster of the instance. */
export type TlsTrust = Readonly<{ customerCa: string; certificates?: string; key?: string; serverName?: string }>

/** A host that is switched off never responds. */
const CONNECT_MILLIS_MAX = 5000
const CHAIN_MAX = 10

const chainOf = (socket: TLSSocket): ReadonlyArray<Uint8Array> => {
  const chain: Buffer[] = []
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true)
  // A root names itself as its issuer.
  while (next?.raw !== undefined && chain.length < CHAIN_MAX && !chain.some((der) => next?.raw.equals(der))) {
    chain.push(next.raw)
    next = next.issuerCertificate
  }
  return chain
}

/** Connects to a cluster over the network. Nothing is sent until the server's chain has been verified against the customer's CA. */
export const connectToNetwork = (
  { host, port }: NetworkServer,
  { customerCa, certificates, key, serverName = '' }: TlsTrust,
): Promise<E.Either<Readonly<{ message: string; isUntrusted: boolean }>, TLSSocket>> =>
  new Promise((resolve) => {
    const presented = certificates === undefined || key === undefined ? {} : { cert: certificates, key }
    const asked = serverName === '' ? {} : { servername: serverName }
    // `isOfCustomer` verifies the certificate, because Node refuses certificates that a server has issued.
    const socket = connect({ host, port, minVersion: 'TLSv1.2', rejectUnauthorized: false, ...presented, ...asked })
    const fail = (why: string, isUntrusted = false): void => {
      socket.destroy()
      resolve(E.left({ message: `${host} port ${port}: ${why}`, isUntrusted }))
    }
    const ended = (): void => fail('it ended the connection. The reason is in its log (hsmlab logs)')
    const broken = (cause: Error): void => fail(`${systemReason(cause)}. Does hsmlab up --listen run there?`)
    socket.setTimeout(CONNECT_MILLIS_MAX, () => fail('it does not answer'))
    socket.once('error', broken)
    socket.once('end', ended)
    socket.once('secureConnect', () => {
      if (!isOfCustomer(chainOf(socket), customerCa, Date.now())) {
        return fail('its certificate is refused, because it does not chain to the CA certificate in the settings', true)
      }
      socket.setTimeout(0)
      socket.off('end', ended)
      resolve(E.right(socket))
    })
  })
