import type { NatsAccess } from '@hsmlab/protocol/local'
import { type ConnectionOptions, credsAuthenticator, nkeyAuthenticator } from 'nats'

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text)

/** The client ignores `tls://`, and would send the credentials in the clear to a server without TLS. */
export const needsTls = ({ servers, ca, certificate, tlsFirst }: NatsAccess): boolean =>
  ca !== undefined || certificate !== undefined || tlsFirst === true || servers.some((url) => url.startsWith('tls://'))

const tlsOptions = ({ ca, certificate, key, tlsFirst = false }: NatsAccess): NonNullable<ConnectionOptions['tls']> => ({
  handshakeFirst: tlsFirst,
  ...(ca === undefined ? {} : { ca }),
  ...(certificate === undefined || key === undefined ? {} : { cert: certificate, key }),
})

/** TLS and credentials, as the NATS client takes them. */
export const securityOptions = (access: NatsAccess): ConnectionOptions => {
  const { nkeySeed, creds, user, password = '', token } = access
  return {
    ...(needsTls(access) ? { tls: tlsOptions(access) } : {}),
    ...(nkeySeed === undefined ? {} : { authenticator: nkeyAuthenticator(bytesOf(nkeySeed.trim())) }),
    ...(creds === undefined ? {} : { authenticator: credsAuthenticator(bytesOf(creds)) }),
    ...(user === undefined ? {} : { user, pass: password }),
    ...(token === undefined ? {} : { token }),
  }
}
