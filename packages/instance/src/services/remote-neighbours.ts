import * as E from 'fp-ts/lib/Either.js'
import type { ServiceKeysFailure } from '@hsmlab/adapter-node/local'
import { fromBase64 } from '@hsmlab/base'
import { callClient } from '@hsmlab/control-channel'
import { AUDIT_READER_METHODS, AWS_METHODS, CallerKeys, remoteAuditReader } from '@hsmlab/operator-api'
import { remoteControllerSide } from '@hsmlab/region'
import { rawPair } from './keys.ts'
import { type Neighbours, readOwnKeys, type ServiceHost } from './open-service.ts'
import type { CalledService } from './service-calls.ts'
import { RESTART_MILLIS } from './service.ts'

/** Clients of the controller and the audit sink, for a region in its own process. */
export const remoteNeighbours = (host: ServiceHost): E.Either<ServiceKeysFailure, Neighbours> => {
  const keys = readOwnKeys(host, CallerKeys)
  if (E.isLeft(keys)) return keys
  const { env } = host
  const common = { ownKey: rawPair(keys.right.callKey), restartMillis: RESTART_MILLIS }
  const controller = callClient(env, {
    ...common,
    service: 'controller' satisfies CalledService,
    serviceKey: fromBase64(keys.right.controllerCallKey),
    methods: AWS_METHODS,
    once: ['awsRun'],
  })
  const audit = callClient(env, {
    ...common,
    service: 'audit-sink' satisfies CalledService,
    serviceKey: fromBase64(keys.right.auditCallKey),
    methods: AUDIT_READER_METHODS,
  })
  const side = remoteControllerSide(env, controller)
  return E.right({
    controllerSide: () => side,
    audit: () => remoteAuditReader(audit),
    metrics: [side.metrics],
    close: () => {
      controller.close()
      audit.close()
    },
  })
}
