import type { Hsm } from '@hsmlab/hsm-node'
import { type Hsm as DescribedHsm, hsmsOf } from '@hsmlab/domain/cluster'
import type { Violation } from '../check/violation.ts'
import type { AuditMachine } from './audit-machine.ts'
import type { ControllerMachine } from './controller-machine.ts'
import type { Machine } from './machine.ts'
import type { Operator } from './operator.ts'
import type { HsmLocation } from './places.ts'
import type { ProxyName } from './programs.ts'
import type { Proxy } from './proxy.ts'
import type { World } from './world.ts'

/** An active cluster in three Availability Zones, with proxies and their programs. */
export type Cluster = Readonly<{
  world: World
  machines: ReadonlyArray<Machine>
  /** One or two proxies. */
  proxies: ReadonlyArray<Proxy>
  controller: ControllerMachine
  operator: Operator
  audit: AuditMachine
  /** The HSMs at the start. */
  firstHsms: ReadonlyArray<DescribedHsm>
  /** Violations found while the history runs. */
  findings: Violation[]
}>

/** Finds a proxy by name. The second proxy may not exist. */
export const proxyNamed = ({ proxies }: Pick<Cluster, 'proxies'>, name: ProxyName): Proxy | undefined =>
  proxies.find((proxy) => proxy.name === name)

/** A machine, and a member HSM in its zone. */
export type Placement = Readonly<{ machine: Machine; place: HsmLocation; hsm: () => Hsm | undefined }>

export const placementsOf = ({
  machines,
  controller,
}: Pick<Cluster, 'machines' | 'controller'>): ReadonlyArray<Placement> => {
  const cluster = controller.cluster()
  if (cluster === undefined) return []
  return hsmsOf(cluster).flatMap(({ hsmId, place: { availabilityZone: zone } }) => {
    const machine = machines.find((each) => each.zone === zone)
    return machine === undefined ? [] : [{ machine, place: { hsmId, zone }, hsm: () => machine.hsmNode()?.hsm(hsmId) }]
  })
}

/** Whether the controller has finished its work: all members serve, and all former members are decommissioned. */
export const isSettled = (cluster: Pick<Cluster, 'machines' | 'controller'>): boolean => {
  const described = cluster.controller.controller() === undefined ? undefined : cluster.controller.cluster()
  if (described === undefined || described.phase !== 'ACTIVE' || described.backupDue) return false
  const { version } = described.membership
  return (
    hsmsOf(described).every(({ state }) => state === 'ACTIVE') &&
    Object.values(described.gone).every(({ decommissioned }) => decommissioned) &&
    placementsOf(cluster).every(({ hsm }) => {
      const { condition, membershipVersion } = hsm()?.describe() ?? {}
      return condition === 'serving' && membershipVersion === version
    })
  )
}

/** Whether all HSMs that could answer a client have the same keys, on their disks. */
export const hasConverged = (cluster: Pick<Cluster, 'machines' | 'controller'>): boolean => {
  if (!isSettled(cluster)) return false
  const hsms = placementsOf(cluster).flatMap(({ hsm }) => hsm() ?? [])
  return (
    hsms.every(({ store }) => store.durableHead().revision === store.speculativeHead().revision) &&
    new Set(hsms.map((hsm) => hsm.describe().digest)).size === 1
  )
}

/** Number of serving HSMs. */
export const servingHsms = (cluster: Pick<Cluster, 'machines' | 'controller'>): number =>
  placementsOf(cluster).filter(({ hsm }) => hsm()?.describe().condition === 'serving').length

/** The durable length of each HSM's log, crashed HSMs included. */
export const durableHeads = ({ machines }: Cluster): ReadonlyMap<string, number> =>
  new Map(machines.flatMap((machine) => [...machine.durableHeads()]))

/** The number of records that the audit sink has read from each HSM's log. The newest may not be on its disk yet. */
export const auditedLengths = ({ audit }: Pick<Cluster, 'audit'>): ReadonlyMap<string, number> =>
  new Map([...(audit.sink()?.state.logs.values() ?? [])].map(({ hsmId, length }) => [hsmId, length]))

/** Whether the audit sink has read all durable records of the running HSMs. */
export const auditIsComplete = (cluster: Cluster): boolean => {
  if (cluster.audit.sink() === undefined) return false
  const lengths = auditedLengths(cluster)
  return placementsOf(cluster).every(({ place, hsm }) => {
    const length = hsm()?.store.durableHead().revision ?? 0
    return (lengths.get(place.hsmId) ?? 0) >= length
  })
}
