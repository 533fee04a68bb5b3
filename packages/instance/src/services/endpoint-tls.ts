import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { ownAddresses } from '@hsmlab/adapter-node'
import { isLoopback, systemReason, type TlsIdentity } from '@hsmlab/adapter-node/local'
import type { CallResult } from '@hsmlab/operator-api'
import { identityFor, keptCa, ownHosts } from './kept-ca.ts'
import type { ServiceHost } from './open-service.ts'

export type EndpointTls = Readonly<{
  /** `undefined`: the port speaks plain HTTP only. */
  identity: (() => TlsIdentity) | undefined
  endpointCa: () => CallResult<Readonly<{ certificate: string }>>
}>

/** Bucket names and account ids are prefixed to the host name. `region` is the container's name in the composition. */
const NAMES = ['*.localhost', '*.s3.localhost', 'region']

/** Sets up HTTPS for the AWS endpoint. Shells trust its CA, so the CA can vouch only for the endpoint's own names. */
export const openEndpointTls = async ({ env, paths, options }: ServiceHost): Promise<EndpointTls> => {
  const { host = 'localhost', endpointNames = [] } = options
  // A laptop's addresses change, and the CA would change with them.
  const hosts = ownHosts([...NAMES, ...(isLoopback(host) ? [host] : ownAddresses()), ...endpointNames])
  try {
    const ca = await keptCa(join(paths.root, 'services', 'region', 'endpoint-ca.json'), 'endpoint', hosts)
    return {
      identity: () => identityFor(ca, hosts),
      endpointCa: async () => E.right({ certificate: ca.certificate }),
    }
  } catch (cause) {
    const message = `The AWS endpoint has no HTTPS, because its CA cannot be kept: ${systemReason(cause)}.`
    env.logger.log('warn', message)
    return { identity: undefined, endpointCa: async () => E.left({ code: 'NoHttps', message }) }
  }
}
