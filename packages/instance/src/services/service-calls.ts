import * as E from 'fp-ts/lib/Either.js'
import type { ServiceKeysFailure } from '@hsmlab/adapter-node/local'
import { fromBase64 } from '@hsmlab/base'
import { serveCalls } from '@hsmlab/control-channel'
import { answeringProbes } from '@hsmlab/faults'
import { CalledKeys } from '@hsmlab/operator-api'
import { rawPair } from './keys.ts'
import { type OpenService, readOwnKeys, type Server, type ServiceHost } from './open-service.ts'

/** The services that the region calls over the bus. Like in-process calls, these calls bypass the network faults of `hsmlab chaos`. */

export type CalledService = 'controller' | 'audit-sink'

/** Lets a service answer the region with `serve`. */
export const answeringRegion = (
  host: ServiceHost,
  service: CalledService,
): E.Either<ServiceKeysFailure, (serve: () => Server) => NonNullable<OpenService['answerRegion']>> => {
  const keys = readOwnKeys(host, CalledKeys)
  if (E.isLeft(keys)) return keys
  const [ownKey, callerKey] = [rawPair(keys.right.callKey), fromBase64(keys.right.regionCallKey)]
  return E.right((serve) => () => serveCalls(answeringProbes(host.env), { service, ownKey, callerKey, serve: serve() }))
}
