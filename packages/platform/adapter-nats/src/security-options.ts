import { isIP } from 'node:net'
import { checkServerIdentity, type PeerCertificate } from 'node:tls'
import { type ConnectionOptions, credsAuthenticator, nkeyAuthenticator } from '@nats-io/transport-node'
import type { NatsAccess } from '@hsmlab/operator-api'

export type Address = Readonly<{ host: string; port: number }>
export type TlsFiles = Readonly<{ ca?: string; cert?: string; key?: string }>

const DEFAULT_PORT = 4222

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text)

/** An IPv6 address is returned without its brackets. */
export const addressOf = (server: string): Address => {
  const { hostname, port } = new URL(/^\w+:\/\//.test(server) ? server : `nats://${server}`)
  return { host: hostname.replace(/^\[(.*)]$/, '$1'), port: port === '' ? DEFAULT_PORT : Number(port) }
}

/** The client ignores `tls://`, and would send the credentials in the clear to a server without TLS. */
export const needsTls = ({ servers, ca, certificate, tlsFirst }: NatsAccess): boolean =>
  ca !== undefined || certificate !== undefined || tlsFirst === true || servers.some((url) => url.startsWith('tls://'))

/** The certificates and the key as options for `node:tls`. */
export const tlsFilesOf = ({ ca, certificate, key }: NatsAccess): TlsFiles => ({
  ...(ca === undefined ? {} : { ca }),
  ...(certificate === undefined || key === undefined ? {} : { cert: certificate, key }),
})

/**
 * The client does not pass the dialed IP address to Node, which then expects the name `localhost`. In that case, the certificate is checked
 * against the configured addresses instead.
 */
const identityCheck =
  (servers: ReadonlyArray<string>) =>
  (name: string, certificate: PeerCertificate): Error | undefined => {
    const hosts = servers.map((server) => addressOf(server).host)
    const meant = name === 'localhost' ? hosts.filter((host) => host === name || isIP(host) !== 0) : []
    const errors = (meant.length > 0 ? meant : [name]).map((host) => checkServerIdentity(host, certificate))
    return errors.includes(undefined) ? undefined : errors[0]
  }

/** TLS settings and credentials as options for the NATS client. */
export const securityOptions = (access: NatsAccess): ConnectionOptions => {
  const { servers, tlsFirst = false, nkeySeed, creds, user, password = '', token } = access
  const tls = { ...tlsFilesOf(access), handshakeFirst: tlsFirst, checkServerIdentity: identityCheck(servers) }
  return {
    ...(needsTls(access) ? { tls } : {}),
    ...(nkeySeed === undefined ? {} : { authenticator: nkeyAuthenticator(bytesOf(nkeySeed.trim())) }),
    ...(creds === undefined ? {} : { authenticator: credsAuthenticator(bytesOf(creds)) }),
    ...(user === undefined ? {} : { user, pass: password }),
    ...(token === undefined ? {} : { token }),
  }
}
