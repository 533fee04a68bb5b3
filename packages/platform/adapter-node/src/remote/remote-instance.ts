import * as E from 'fp-ts/lib/Either.js'
import { isToken, type LocalError, TOKEN_EXPECTED } from '@hsmlab/operator-api'
import { isLoopback } from '../http/peers.ts'

/** A remote instance, as configured by `HSMLAB_URL`, `HSMLAB_API_TOKEN` and `HSMLAB_CA`. `version` is the caller's version. */
export type RemoteInstance = Readonly<{
  url: string
  token: string | undefined
  ca: string | undefined
  version: string
}>

/** The location of an instance: its data folder or its network address. */
export type InstanceAddress = string | RemoteInstance

export const isRemote = (instance: InstanceAddress): instance is RemoteInstance => typeof instance !== 'string'

/** `url` is an origin. */
export type RemoteAccess = Readonly<{ url: URL; token: string }>

const problem = (code: string, message: string): E.Either<LocalError, never> => E.left({ code, message })

const parsed = (text: string): URL | undefined => {
  const url = URL.canParse(text) ? new URL(text) : undefined
  const isPlain = url?.pathname === '/' && `${url.username}${url.password}${url.search}` === ''
  return isPlain && /^https?:$/.test(url.protocol) ? url : undefined
}

/** The data folder or the URL, for messages. It never includes the token. */
export const addressText = (instance: InstanceAddress): string =>
  isRemote(instance) ? (parsed(instance.url)?.origin ?? 'HSMLAB_URL') : instance

/**
 * Validates the URL and the token. The URL may include the token, as `hsmlab open --print` prints it. Error messages quote neither value.
 * `name` is the setting that has the URL.
 */
export const remoteAccess = (
  remote: Pick<RemoteInstance, 'url' | 'token'>,
  name = 'HSMLAB_URL',
): E.Either<LocalError, RemoteAccess> => {
  const url = parsed(remote.url)
  if (url === undefined) {
    return problem(
      'UrlInvalid',
      `${name} must be the address of hsmlab's console, without a path: https://HOST:4581, or http://127.0.0.1:4581`,
    )
  }
  if (url.protocol === 'http:' && !isLoopback(url.hostname)) {
    return problem(
      'TlsRequired',
      `${name} is ${url.origin}, so the token would cross the network in the clear. Nothing was sent. ` +
        `The same port speaks TLS: set ${name}=https://${url.host}, and HSMLAB_CA as this command prints it there: hsmlab env --remote`,
    )
  }
  const token = /[#&]token=([^&]+)/.exec(url.hash)?.[1] ?? remote.token?.trim()
  if (token === undefined) {
    return problem(
      'TokenMissing',
      `hsmlab at ${url.origin} needs its token in HSMLAB_API_TOKEN. This command prints it there: hsmlab env --remote`,
    )
  }
  return isToken(token)
    ? E.right({ url: new URL(url.origin), token })
    : problem('TokenInvalid', `HSMLAB_API_TOKEN is not a token. ${TOKEN_EXPECTED}`)
}
