import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { ControlNotification, ControlOperationName, ControlReplyOf, ControlRequestOf } from '@hsmlab/protocol'
import { type ControlClient, controlClient, type ControlFailure } from '@hsmlab/control-channel'
import type { ControllerEnv, ControllerIdentity } from './controller-env.ts'
import type { ControllerRefusal } from './refusal.ts'

/** Control channels to the hsm-nodes of all zones. */
export interface HsmNodes {
  readonly zones: () => ReadonlyArray<AvailabilityZone>
  /** Whether a zone has an hsm-node, or one can be started there. */
  readonly canHave: (zone: AvailabilityZone) => boolean
  /** Starts the hsm-node of a zone that has none. */
  readonly have: (zone: AvailabilityZone) => Promise<E.Either<ControllerRefusal, void>>
  readonly ask: <Name extends ControlOperationName>(
    zone: AvailabilityZone,
    name: Name,
    request: ControlRequestOf<Name>,
  ) => Promise<E.Either<ControlFailure, ControlReplyOf<Name>>>
  readonly close: () => void
}

export const connectHsmNodes = (
  env: ControllerEnv,
  { hsmNodes, startHsmNode, controllerKey, settings }: ControllerIdentity,
  onNotification: (zone: AvailabilityZone, notification: ControlNotification) => void,
  onStarted: (zone: AvailabilityZone) => void,
): HsmNodes => {
  const connect = (availabilityZone: AvailabilityZone, hsmNodeKey: Uint8Array): ControlClient =>
    controlClient(env, {
      availabilityZone,
      controllerKey,
      hsmNodeKey,
      onNotification: (notification) => onNotification(availabilityZone, notification),
    })
  const clients = new Map([...hsmNodes].map(([zone, key]) => [zone, connect(zone, key)]))
  const inTurn = mutex()

  const start = async (availabilityZone: AvailabilityZone): Promise<E.Either<ControllerRefusal, void>> => {
    if (clients.has(availabilityZone)) return E.right(undefined)
    const key = await startHsmNode?.(availabilityZone)
    if (key === undefined || E.isLeft(key)) {
      return E.left({ _tag: 'ZoneWithoutHsmNode', availabilityZone, ...(key && { why: key.left }) })
    }
    clients.set(availabilityZone, connect(availabilityZone, key.right))
    return E.right(onStarted(availabilityZone))
  }

  return {
    zones: () => [...clients.keys()],
    canHave: (zone) => startHsmNode !== undefined || clients.has(zone),
    have: async (zone) => (clients.has(zone) ? E.right(undefined) : inTurn(() => start(zone))),
    ask: async (zone, name, request) => {
      const client = clients.get(zone)
      if (client === undefined) return E.left({ _tag: 'HsmNodeUnreachable', availabilityZone: zone })
      const isQuestion = name === 'describeHsmNode' || name === 'describeHsm'
      return client.request(name, request, isQuestion ? settings.describeMillis : settings.commandMillis)
    },
    close: () => {
      for (const client of clients.values()) client.close()
    },
  }
}
