import type { AvailabilityZone } from '@hsmlab/domain'
import { EVERYWHERE } from '../bus/network.ts'
import type { Violation } from '../check/violation.ts'
import { type Cluster, placementsOf, servingHsms } from '../cluster/cluster.ts'
import { pass } from '../cluster/drive.ts'
import { CONTROL_ZONE, ZONES } from '../cluster/places.ts'
import type { Rng } from '../random/rng.ts'
import { applyFault } from './apply-fault.ts'
import type { WorkRecord } from './record.ts'
import { type ControlPlaneOutage, type Fault, type Operation, STEADY_PAIR } from './steps.ts'

/** The share of histories that end with the outage. */
const SHARE = 0.15
const RESTART_MILLIS_MAX = 600
/** Includes the five seconds after which a login without a reply is repeated. */
const RECOVERY_MILLIS = 8000

const millis = Infinity
const CONTROLLER_FAULTS: Readonly<Record<ControlPlaneOutage['controller'], Fault>> = {
  killed: { type: 'kill-controller', power: false, millis },
  paused: { type: 'pause', who: 'controller', slice: undefined, millis },
  'cut off': {
    type: 'cut',
    links: [
      [CONTROL_ZONE, EVERYWHERE],
      [EVERYWHERE, CONTROL_ZONE],
    ],
    millis,
  },
}
const OPERATIONS: ReadonlyArray<Operation> = [{ type: 'sign', key: STEADY_PAIR }, { type: 'make-aes' }]

/** The proxy and each zone restart once. The restarts come in any order, and may overlap. */
export const planOutage = (rng: Rng): ControlPlaneOutage | undefined => {
  if (!rng.happens(SHARE)) return undefined
  const time = (): number => rng.below(RESTART_MILLIS_MAX)
  const restarts = (['proxy', ...ZONES] as const).map((who) => ({ who, at: time(), millis: time() }))
  return { controller: rng.pick(['killed', 'paused', 'cut off']), restarts: restarts.sort((a, b) => a.at - b.at) }
}

const killOf = (who: AvailabilityZone | 'proxy'): Fault =>
  who === 'proxy' ? { type: 'kill-proxy', who: 'proxy', millis } : { type: 'kill', zones: [who], millis }

const isUsable = (cluster: Cluster): boolean =>
  servingHsms(cluster) === placementsOf(cluster).length &&
  cluster.proxies.every(
    (proxy) =>
      proxy.isLoggedIn() &&
      proxy
        .client()
        ?.connections()
        .every(({ serving }) => serving),
  )

/** Runs the outage on a healthy cluster, and checks that programs log in, sign and create keys (P10). */
export const runOutage = async (
  cluster: Cluster,
  { controller, restarts }: ControlPlaneOutage,
  start: (operation: Operation) => WorkRecord,
): Promise<ReadonlyArray<Violation>> => {
  const { world } = cluster
  // The availability check refuses a single HSM's keys, with or without the controller.
  if (placementsOf(cluster).length < 2) return []
  applyFault(cluster, CONTROLLER_FAULTS[controller])
  applyFault(cluster, { type: 'kill-audit', millis })
  for (const restart of restarts)
    world.clock.after(restart.at, () => world.clock.after(restart.millis, applyFault(cluster, killOf(restart.who))))
  await world.clock.advance(2 * RESTART_MILLIS_MAX)

  const hasRecovered = await pass(world, RECOVERY_MILLIS, () => isUsable(cluster))
  const records = hasRecovered ? OPERATIONS.map(start) : []
  await pass(world, RECOVERY_MILLIS, () => records.every(({ outcome }) => outcome._tag !== 'pending'))
  const failures = records
    .filter(({ outcome }) => outcome._tag !== 'ok')
    .map(({ step, outcome }) => `${step.operation.type} gives ${JSON.stringify(outcome)}`)
  return (hasRecovered ? failures : ['the programs do not log in to all HSMs']).map((what) => ({
    promise: 'P10',
    what: `after restarts with the controller ${controller}, ${what}`,
  }))
}
