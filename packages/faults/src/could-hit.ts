/**
 * Decides whether a fault can be the reason why a call failed.
 *
 * The service that strikes a call names those faults itself, because only it knows their counts. Any other fault must act on a component
 * that the call needs, or on a link between two of them.
 */

import { type Fault, type FaultTarget, isServiceName, placesNamedBy } from '@hsmlab/protocol/local'
import type { End } from './directory.ts'
import { concerns, type LinkFault } from './link-faults.ts'

/** A call that has failed or was harmed. */
export type HarmedCall = Readonly<{
  isAws: boolean
  /** `C_Sign`, or `kms:Decrypt`. */
  name: string
  /** The error code and its cause. */
  error: string
  /** The call is known to have gone to an HSM. */
  hasUsedHsm?: boolean
}>

const OF_CONTROLLER = /^(?:cloudhsm:|ec2:|ram:|kms:(?:Create|Connect|Update)CustomKeyStore)/

/** A call of another service fails with the cause that KMS has given. */
const needsHsms = ({ isAws, name, error, hasUsedHsm = false }: HarmedCall): boolean =>
  !isAws || hasUsedHsm || /^kms:\w+CustomKeyStore$/.test(name) || /\bHSMs?\b|key store's cluster|DEGRADED/.test(error)

/** Programs use their keys without the controller, so they need it only if their error says so. */
const needsController = ({ name, error }: HarmedCall): boolean =>
  OF_CONTROLLER.test(name) || /\bcontroller\b/.test(error)

const needsAuditSink = ({ name, error }: HarmedCall): boolean =>
  name.startsWith('logs:') || /\baudit.sink\b/.test(error)

const receiverOf = ({ isAws }: HarmedCall): FaultTarget => (isAws ? 'region' : 'proxy')

const needs = (call: HarmedCall, place: string): boolean => {
  if (place.startsWith('nats')) return needsHsms(call) || needsController(call) || needsAuditSink(call)
  if (place === 'controller') return needsController(call)
  if (place === 'audit') return needsAuditSink(call)
  return isServiceName(place) ? place === receiverOf(call) : needsHsms(call)
}

/** A fault that names no HSM can still affect all of them. */
const OTHER_HSM: End = []

const crosses = (call: HarmedCall, fault: LinkFault): boolean => {
  const receiver = receiverOf(call)
  const peers = [...new Set<FaultTarget>(['controller', 'audit', ...fault.places, ...(fault.from ?? [])])]
    .filter((place) => place !== receiver && needs(call, place))
    .map((place): End => [place])
  return [...peers, ...(needsHsms(call) ? [OTHER_HSM] : [])].some(
    (peer) => concerns(fault, [receiver], peer) || concerns(fault, peer, [receiver]),
  )
}

/** False for the faults of single calls: see `WatchedCall.faults`. */
export const couldHit = (fault: Fault, call: HarmedCall): boolean => {
  switch (fault.fault) {
    case 'call':
    case 'aws':
    case 'aws-error':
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
      return placesNamedBy(fault).some((place) => needs(call, place))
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
      return needsHsms(call)
    case 'slow-join':
    case 'slow-activation':
      return needsController(call) && !/^(?:ec2|ram):/.test(call.name)
    case 'key-sync-delay':
      return !call.isAws
    case 'mass-start':
      return !call.isAws && call.error.includes(fault.fault)
    case 'lose-sessions':
    case 'lose-login':
    case 'lose-handles':
      return call.name.startsWith('C_')
    case 'expire-credentials':
    case 'short-session':
      return call.isAws && /Expired/.test(call.error)
    case 'feed-down':
    case 'lose-feed':
      return needsAuditSink(call)
  }
}
