import type { Tagged } from '@hsmlab/base'
import type { NatsAccess } from '@hsmlab/operator-api'
import { expiryOf } from './creds.ts'
import { nkeyOf } from './nkey.ts'

/** The reason why the connection to a server was refused. It contains no secrets. */
export type Refusal =
  | Tagged<'TlsMissing'>
  | Tagged<'TlsFirst'>
  | Tagged<'TlsNotFirst'>
  | Tagged<'UnknownCa', { hasCa: boolean }>
  | Tagged<'WrongName', { host: string; names: string }>
  | Tagged<'ServerCertificateOutOfDate'>
  | Tagged<'ClientCertificateMissing'>
  | Tagged<'ClientCertificateRefused'>
  | Tagged<'CredentialsMissing', { hasCertificate: boolean }>
  | Tagged<'PasswordRefused', { user: string }>
  | Tagged<'TokenRefused'>
  | Tagged<'NkeyRefused', { publicKey: string }>
  | Tagged<'JwtExpired', { atMillis: number }>
  | Tagged<'JwtRefused'>

/** The server reports only "Authorization Violation", so the cause is inferred from the credentials that were sent. */
export const credentialsRefusal = (access: NatsAccess, nowMillis: number): Refusal => {
  const { creds, nkeySeed, user, token, certificate } = access
  const atMillis = creds === undefined ? undefined : expiryOf(creds)
  if (atMillis !== undefined && atMillis <= nowMillis) return { _tag: 'JwtExpired', atMillis }
  if (creds !== undefined) return { _tag: 'JwtRefused' }
  if (nkeySeed !== undefined) return { _tag: 'NkeyRefused', publicKey: nkeyOf(nkeySeed.trim()) }
  if (user !== undefined) return { _tag: 'PasswordRefused', user }
  if (token !== undefined) return { _tag: 'TokenRefused' }
  return { _tag: 'CredentialsMissing', hasCertificate: certificate !== undefined }
}

const CREDENTIALS = '--nats-creds, --nats-nkey, --nats-user with --nats-password-file, or --nats-token-file'

/** Describes the cause and the fix. The text continues "The NATS server at …". */
export const refusalText = (refusal: Refusal): string => {
  switch (refusal._tag) {
    case 'TlsMissing':
      return 'offers no TLS, so nothing was sent to it. Add a tls block to its configuration, or use nats:// without a CA and a certificate.'
    case 'TlsFirst':
      return 'expects the TLS handshake before its greeting. Add --nats-tlsfirst.'
    case 'TlsNotFirst':
      return 'sends its greeting before the TLS handshake. Leave out --nats-tlsfirst.'
    case 'UnknownCa':
      return refusal.hasCa
        ? 'has a certificate that the given CA has not issued. Name the right CA with --nats-tlsca; the file needs the chain up to the root.'
        : 'has a certificate of a CA that is not known here. Name that CA with --nats-tlsca.'
    case 'WrongName':
      return `has a certificate for ${refusal.names}, and not for ${refusal.host}. Use a name of the certificate in --nats.`
    case 'ServerCertificateOutOfDate':
      return "has a certificate that has expired or is not valid yet. Renew it, or correct this machine's clock."
    case 'ClientCertificateMissing':
      return 'asks for a client certificate. Give one with --nats-tlscert and --nats-tlskey.'
    case 'ClientCertificateRefused':
      return "refuses the client certificate. Give one with --nats-tlscert that is meant for clients, and is issued by the CA in the server's ca_file."
    case 'CredentialsMissing':
      return refusal.hasCertificate
        ? `finds no user for the client certificate. Add that user to its configuration, or give credentials with ${CREDENTIALS}.`
        : `asks for credentials. Give them with ${CREDENTIALS}.`
    case 'PasswordRefused':
      return `refuses the user ${refusal.user} or its password. Correct them in the address, or in --nats-user and --nats-password-file or their variables.`
    case 'TokenRefused':
      return 'refuses the token. Correct it in the address, in --nats-token-file or in HSMLAB_NATS_TOKEN. A user in the address needs a password, or it counts as a token.'
    case 'NkeyRefused':
      return `has no user with the nkey ${refusal.publicKey}. Add that user to its configuration, or give another seed with --nats-nkey.`
    case 'JwtExpired':
      return `refuses the user's JWT, which expired at ${new Date(refusal.atMillis).toISOString()}. Get a new .creds file, and give it with --nats-creds.`
    case 'JwtRefused':
      return "refuses the user's JWT: it does not know the account, or the account has expired, or the user is revoked. Its log says which. Push the account (nsc push), or give another file with --nats-creds."
  }
}
