/**
 * Decides whether a fault can be the reason why a call failed.
 *
 * The service that strikes a call names those faults itself, because only it knows their counts. Any other fault must act on a component
 * that the call needs, or on a link between two of them.
 */

import {
  type CallTraits,
  type Component,
  componentOf,
  componentsNeededBy,
  type Fault,
  type FaultTarget,
  placesNamedBy,
} from '@hsmlab/operator-api'
import type { End } from './directory.ts'
import { concerns, type LinkFault } from './link-faults.ts'

/** A call that has failed or was harmed. `code` is its PKCS#11 return value or AWS error code. */
export type HarmedCall = CallTraits & Readonly<{ name: string; code: string }>

const needs = (call: HarmedCall, component: Component): boolean => componentsNeededBy(call).includes(component)

/** The codes of AWS's services for the expired session of a role. */
const EXPIRED: ReadonlySet<string> = new Set(['ExpiredToken', 'ExpiredTokenException', 'RequestExpired'])

/** A fault that names no HSM can still affect all of them. */
const OTHER_HSM: End = []

const crosses = (call: HarmedCall, fault: LinkFault): boolean => {
  const receiver = call.isAws ? 'region' : 'proxy'
  const peers = [...new Set<FaultTarget>(['controller', 'audit', ...fault.places, ...(fault.from ?? [])])]
    .filter((place) => place !== receiver && needs(call, componentOf(place)))
    .map((place): End => [place])
  return [...peers, ...(needs(call, 'hsm') ? [OTHER_HSM] : [])].some(
    (peer) => concerns(fault, [receiver], peer) || concerns(fault, peer, [receiver]),
  )
}

/** False for the faults of single calls: see `WatchedCall.faults`. */
export const couldHit = (fault: Fault, call: HarmedCall): boolean => {
  switch (fault.fault) {
    case 'call':
    case 'aws':
      return false
    case 'kill-az':
    case 'pause-az':
    case 'restart-az':
    case 'kill-hsm':
    case 'pause-hsm':
    case 'restart-hsm':
    case 'kill-service':
    case 'pause-service':
    case 'restart-service':
    case 'clock-skew':
    case 'clock-freeze':
    case 'disk-full':
    case 'disk-error':
    case 'disk-slow':
    case 'torn-write':
    case 'flip-bit':
    case 'roll-back':
    case 'lose-storage':
    case 'slow-hsm':
    case 'tamper':
    case 'self-test-failure':
    case 'repeating-random':
    case 'wrong-certificate':
    case 'replace-hsm':
      return placesNamedBy(fault).some((place) => needs(call, componentOf(place)))
    case 'cut':
    case 'flap':
    case 'latency':
    case 'loss':
    case 'duplicate':
    case 'reorder':
    case 'alter':
    case 'bandwidth':
      return crosses(call, fault)
    case 'backup':
    case 'throttle':
      return needs(call, 'hsm')
    case 'slow-join':
    case 'slow-activation':
      return needs(call, 'controller') && !/^(?:ec2|ram):/.test(call.name)
    case 'key-sync-delay':
      return !call.isAws
    case 'mass-start':
      return call.component === 'client-proxy'
    case 'lose-sessions':
    case 'lose-login':
    case 'lose-handles':
      return call.name.startsWith('C_')
    case 'expire-credentials':
    case 'short-session':
      return EXPIRED.has(call.code)
    case 'feed-down':
    case 'lose-feed':
      return needs(call, 'audit-sink')
  }
}
