import { once } from 'node:events'
import { connect, isIP } from 'node:net'
import { hostname } from 'node:os'
import * as E from 'fp-ts/lib/Either.js'
import {
  isLoopback,
  isRemote,
  namedPath,
  pinOf,
  type InstanceAddress,
  remoteAccess,
  type RemoteInstance,
  withControl,
} from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'

/** An environment variable for programs that use the instance. */
export type Variable = Readonly<{ name: string; value: string }>

type Variables = Promise<E.Either<Problem, ReadonlyArray<Variable>>>

export type Warn = (text: string) => void

const PROBE_MILLIS_MAX = 2000
const PLAIN_MILLIS_MAX = 15_000

const listed = (values: Readonly<Record<string, string | undefined>>): ReadonlyArray<Variable> =>
  Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [{ name, value }]))

const valueOf = (variables: ReadonlyArray<Variable>, name: string): string | undefined =>
  variables.find((each) => each.name === name)?.value

const isListening = async ({ hostname: host, port, protocol }: URL): Promise<boolean> => {
  const socket = connect({
    host: host.replaceAll(/[[\]]/g, ''),
    port: Number(port || (protocol === 'https:' ? 443 : 80)),
  })
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(PROBE_MILLIS_MAX) })
    return true
  } catch {
    return false
  } finally {
    socket.destroy()
  }
}

/** The endpoint is printed even if it is unreachable: without it, AWS's tools would call the real AWS. */
const endpointAt = async (own: string, { hostname: host }: URL, warn: Warn): Promise<string> => {
  const url = new URL(own)
  if (isLoopback(url.hostname)) url.hostname = host
  if (!(await isListening(url))) {
    warn(
      `The AWS endpoint does not answer at ${url.origin}. Start hsmlab there with --host 0.0.0.0, or give its address in HSMLAB_ENDPOINT. Under Compose, check that the service region runs.`,
    )
  }
  return url.origin
}

/**
 * curl and the test kits do not know the instance's CA, so they get `http` on the loopback. The port may be forwarded to another machine:
 * a request without the token first shows whether the instance accepts plain HTTP from here.
 */
const apiUrlAt = async ({ origin, protocol, hostname: host, port }: URL): Promise<string> => {
  if (protocol === 'http:' || !isLoopback(host)) return origin
  const plain = `http://${host}:${port || 443}`
  return new Promise((resolve) => {
    // Loaded on demand, because few commands need HTTP.
    const { get } = process.getBuiltinModule('node:http')
    get(plain, { agent: false, signal: AbortSignal.timeout(PLAIN_MILLIS_MAX) }, (response) => {
      resolve(response.statusCode === 200 ? plain : origin)
      response.destroy()
    }).on('error', () => resolve(origin))
  })
}

/** The variables for using a remote instance from this host. They have addresses, but no paths. `published`: `HSMLAB_ENDPOINT`. */
export const remoteVariables = (remote: RemoteInstance, published: string | undefined, warn: Warn): Variables =>
  withControl(remote, async (control): Variables => {
    const [access, answer] = [remoteAccess(remote), await control.call('env', {})]
    if (E.isLeft(access)) return access
    if (E.isLeft(answer)) return answer
    const { url, token } = access.right
    const { variables } = answer.right
    const own = valueOf(variables, 'AWS_ENDPOINT_URL')
    const { ca } = remote
    return E.right([
      ...listed({
        HSMLAB_URL: url.origin,
        HSMLAB_CA: ca === undefined || /^sha256:|-----BEGIN/i.test(ca) ? ca : namedPath(ca),
        AWS_ENDPOINT_URL: published ?? (own && (await endpointAt(own, url, warn))),
      }),
      ...variables.filter(({ name }) => name.startsWith('AWS_') && name !== 'AWS_ENDPOINT_URL'),
      ...listed({ HSMLAB_API_URL: await apiUrlAt(url), HSMLAB_API_TOKEN: token }),
    ])
  })

/** Replaces the host, and optionally the port, of `own` with `HOST` or `HOST:PORT`. */
const urlAt = (own: URL, host: string | undefined): string | undefined => {
  const named = host ?? (isLoopback(own.hostname) ? hostname() : own.hostname)
  const bracketed = isIP(named) === 6 ? `[${named}]` : named
  const text = `https://${bracketed}${/:\d+$/.test(bracketed) ? '' : `:${own.port || 443}`}`
  return URL.canParse(text) && !/[/@?#]/.test(named) ? new URL(text).origin : undefined
}

/** `hsmlab env --remote`: the three variables with which commands on another host reach this instance. */
export const variablesForOtherHosts = (instance: InstanceAddress, host: string | undefined, warn: Warn): Variables =>
  withControl(instance, async (control): Variables => {
    const answer = await control.call('env', {})
    if (E.isLeft(answer)) return answer
    const { variables, listener } = answer.right
    const own = isRemote(instance) ? instance.url : valueOf(variables, 'HSMLAB_API_URL')
    if (own === undefined || listener === undefined) {
      return E.left({
        code: 'NoConsole',
        message: "Other hosts use the console's port. Start hsmlab without --no-console.",
      })
    }
    const url = urlAt(new URL(own), host)
    if (url === undefined) {
      return E.left({ code: 'InvalidArgument', message: '--remote takes HOST or HOST:PORT, such as lab.example.com' })
    }
    if (isLoopback(listener.host) && !isLoopback(new URL(url).hostname)) {
      warn(`hsmlab listens on ${listener.host} only. For other hosts, start it with HSMLAB_CONSOLE_HOST=0.0.0.0`)
    }
    const token = valueOf(variables, 'HSMLAB_API_TOKEN')
    return E.right(listed({ HSMLAB_URL: url, HSMLAB_API_TOKEN: token, HSMLAB_CA: pinOf(listener.ca) }))
  })
