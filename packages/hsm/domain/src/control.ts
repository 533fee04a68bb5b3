import { type Fact, type FactCodec, tableFacts } from '@hsmlab/event-sourcing'
import type { ControlPlane } from './cluster/cluster.ts'
import { CLUSTER_EVENTS } from './cluster/codec.ts'
import { evolveControlPlane } from './cluster/evolve.ts'
import type { ClusterEvent } from './cluster/messages.ts'
import { NETWORK_EVENTS } from './network/codec.ts'
import { afterClusterEvent, evolveNetworks } from './network/evolve.ts'
import type { NetworkEvent } from './network/messages.ts'
import { noNetworks } from './network/networks.ts'
import { type TimeEvent, TIME_EVENTS } from './region-time.ts'

/** The events of the controller's log: clusters, their networks, and the Region's time. */
export type ControlEvent = ClusterEvent | NetworkEvent | TimeEvent
export type ControlFact = Fact<ControlEvent>

const facts = tableFacts('ControlFact', { ...CLUSTER_EVENTS, ...NETWORK_EVENTS, ...TIME_EVENTS })

/** Encodes a fact for the controller's log. It contains no secrets. */
export const encodeControlFact: FactCodec<ControlEvent>['encode'] = facts.encode

/** Reads every version that was ever written. */
export const decodeControlFact: FactCodec<ControlEvent>['decode'] = facts.decode

const networkTypes = new Set(Object.keys(NETWORK_EVENTS))
const isOfNetwork = (event: ControlEvent): event is NetworkEvent => networkTypes.has(event.type)

/** A total function: every fact in the log is applied without validation. */
export const evolveControl = (plane: ControlPlane, { at, event }: ControlFact): ControlPlane => {
  if (event.type === 'TimeMoved') return { ...plane, aheadMicros: event.aheadMicros }
  if (isOfNetwork(event)) {
    return { ...plane, networks: evolveNetworks(plane.networks ?? noNetworks, { at, event }, plane) }
  }
  const after = evolveControlPlane(plane, { at, event })
  return after.networks === undefined ? after : { ...after, networks: afterClusterEvent(after.networks, event, after) }
}
