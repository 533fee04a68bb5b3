import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { systemReason, type TlsIdentity } from '@hsmlab/adapter-node/local'
import type { CallResult } from '@hsmlab/operator'
import { identityUnder, keptCa } from './kept-ca.ts'
import type { ServiceHost } from './open-service.ts'

export type EndpointTls = Readonly<{
  /** `undefined`: the port speaks plain HTTP only. */
  identity: (() => TlsIdentity) | undefined
  endpointCa: () => CallResult<Readonly<{ certificate: string }>>
}>

/** Bucket names and account ids are prefixed to the host name. `region` is the container's name in the composition. */
const NAMES = ['*.localhost', '*.s3.localhost', 'region']

/** Sets up HTTPS for the AWS endpoint. Shells trust its CA for every site, so the CA's key is excluded from saved states. */
export const openEndpointTls = async ({ env, paths, options }: ServiceHost): Promise<EndpointTls> => {
  try {
    const ca = await keptCa(join(paths.root, 'services', 'region', 'endpoint-ca.json'), 'endpoint')
    return {
      identity: () => identityUnder(ca, [...NAMES, ...(options.endpointNames ?? [])]),
      endpointCa: async () => E.right({ certificate: ca.certificate }),
    }
  } catch (cause) {
    const message = `The AWS endpoint has no HTTPS, because its CA cannot be kept: ${systemReason(cause)}.`
    env.logger.log('warn', message)
    return { identity: undefined, endpointCa: async () => E.left({ code: 'NoHttps', message }) }
  }
}
