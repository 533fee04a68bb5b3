import type { AvailabilityZone } from '@hsmlab/domain'
import type { Network, Zone } from '../bus/network.ts'
import { type Cluster, proxyNamed, type Placement, placementsOf } from '../cluster/cluster.ts'
import { proxyOf } from '../cluster/programs.ts'
import type { Damage, Machine } from '../cluster/machine.ts'
import type { ProxyName } from '../cluster/programs.ts'
import type { DiskFaults } from '../disk/seeded-disk.ts'
import type { Fault } from './steps.ts'

type Undo = () => void
const NOTHING: Undo = () => undefined

const machinesOf = (
  { machines }: Pick<Cluster, 'machines'>,
  zones: ReadonlyArray<AvailabilityZone>,
): ReadonlyArray<Machine> => machines.filter(({ zone }) => zones.includes(zone))

const setDisks = (machines: ReadonlyArray<Machine>, faults: Partial<DiskFaults>): void => {
  for (const machine of machines) for (const disk of machine.disks().values()) disk.setFaults(faults)
}

const placementsIn = (cluster: Cluster, zone: AvailabilityZone): ReadonlyArray<Placement> =>
  placementsOf(cluster).filter(({ place }) => place.zone === zone)

const cutAll = (network: Network, links: ReadonlyArray<readonly [Zone, Zone]>): Undo => {
  const heals = links.map(([from, to]) => network.cut(from, to))
  return () => heals.forEach((heal) => heal())
}

/** Restarts the HSM of a running hsm-node. An HSM that is not provisioned yet would fail to open, and be replaced. */
export const restartHsm = ({ machine, place, hsm }: Placement): void => {
  const hsmNode = machine.hsmNode()
  if (hsm() === undefined && hsmNode?.hsmIds().includes(place.hsmId) === true) void hsmNode.restartHsm(place.hsmId)
}

/**
 * Damages storage permanently. The machine restarts at once, and must not run its HSM. The controller replaces a broken HSM automatically,
 * but does not detect lost storage. The operator replaces that HSM when `undo` is called.
 */
const loseStorage = (cluster: Cluster, zone: AvailabilityZone, how: Damage | 'zeroised'): Undo => {
  const { machines, operator, findings } = cluster
  const lost = placementsIn(cluster, zone)
  const replaceAll = (): void => lost.forEach(({ place }) => operator.replaceHsm(place.hsmId, zone))
  if (how === 'zeroised') {
    for (const { hsm } of lost) void hsm()?.zeroize()
    return replaceAll
  }
  const [machine] = machinesOf({ machines }, [zone])
  if (machine === undefined) return NOTHING
  const isDamaged = machine.damage(how)
  machine.start()
  if (!isDamaged) return NOTHING
  return () => {
    for (const { hsm, place } of lost) {
      if (hsm() !== undefined) findings.push({ promise: 'P1', what: `${place.hsmId} runs on a log that is ${how}` })
    }
    replaceAll()
  }
}

/** Toggles a fault every `slice` milliseconds. Returns a function that stops it. */
const onAndOff = ({ world }: Cluster, slice: number, begin: () => Undo): Undo => {
  let end: Undo | undefined = begin()
  let isOver = false
  const turn = (): void => {
    if (isOver) return
    if (end === undefined) end = begin()
    else {
      end()
      end = undefined
    }
    world.clock.after(slice, turn)
  }
  world.clock.after(slice, turn)
  return () => {
    isOver = true
    end?.()
  }
}

const pausable = (cluster: Cluster, who: AvailabilityZone | ProxyName | 'controller') => {
  if (who === 'controller') return cluster.controller
  const proxy = cluster.proxies.find(({ name }) => name === who)
  return proxy ?? cluster.machines.find(({ zone }) => zone === who)
}

/** Starts a fault. Returns a function that ends it. */
export const applyFault = (cluster: Cluster, fault: Fault): Undo => {
  const { world, audit, controller, operator } = cluster
  const { network, feed } = world.bus
  switch (fault.type) {
    case 'kill': {
      const machines = machinesOf(cluster, fault.zones)
      for (const machine of machines) machine.killProcess()
      return () => machines.forEach((machine) => machine.start())
    }
    case 'lose-power': {
      const machines = machinesOf(cluster, fault.zones)
      for (const machine of machines) machine.losePower()
      const proxy = fault.proxy ? proxyNamed(cluster, 'proxy') : undefined
      proxy?.kill()
      return () => {
        for (const machine of machines) machine.start()
        proxy?.start()
      }
    }
    case 'crash-hsm': {
      const placements = placementsIn(cluster, fault.zone)
      for (const { machine, place } of placements) void machine.hsmNode()?.crashHsm(place.hsmId)
      return () => placements.forEach(restartHsm)
    }
    case 'cut':
      return cutAll(network, fault.links)
    case 'flap':
      return onAndOff(cluster, fault.slice, () => cutAll(network, fault.links))
    case 'pause': {
      const paused = pausable(cluster, fault.who)
      const begin = (): Undo => paused?.pause() ?? NOTHING
      return fault.slice === undefined ? begin() : onAndOff(cluster, fault.slice, begin)
    }
    case 'networkFaults':
      network.setFaults(fault.faults)
      return network.calm
    case 'disk-full':
    case 'disk-error': {
      const machines = machinesOf(cluster, [fault.zone])
      const name = fault.type === 'disk-full' ? 'full' : 'error'
      setDisks(machines, { [name]: 1 })
      return () => setDisks(machines, { [name]: 0 })
    }
    case 'write-fails': {
      if (fault.where === 'controller') return controller.failNext(fault.how)
      const disks = machinesOf(cluster, [fault.where]).flatMap((machine) => [...machine.disks().values()])
      const withdrawals = disks.map((disk) => disk.failNext(fault.how))
      return () => withdrawals.forEach((withdraw) => withdraw())
    }
    case 'disk-slow': {
      const machines = machinesOf(cluster, fault.zones)
      for (const machine of machines) machine.setDiskSlowness(fault.factor)
      return () => machines.forEach((machine) => machine.setDiskSlowness(1))
    }
    case 'lose-storage':
      return loseStorage(cluster, fault.zone, fault.how)
    case 'lose-feed':
      feed.loseFeed()
      return NOTHING
    case 'feed-down':
      feed.setDown(true)
      return () => feed.setDown(false)
    case 'herd':
      return proxyNamed(cluster, 'proxy')?.herd(fault.programs) ?? NOTHING
    case 'stop-program':
      return proxyNamed(cluster, proxyOf(fault.who))?.stopProgram(fault.who) ?? NOTHING
    case 'kill-proxy': {
      const proxy = proxyNamed(cluster, fault.who)
      proxy?.kill()
      return () => proxy?.start()
    }
    case 'kill-audit':
      audit.losePower()
      return audit.start
    case 'kill-controller':
      if (fault.power) controller.losePower()
      else controller.killProcess()
      return controller.start
    case 'controller-disk':
      controller.setFaults({ [fault.how]: 1 })
      return () => controller.setFaults({ [fault.how]: 0 })
    case 'second-controller': {
      const goOn = fault.paused ? controller.pause() : NOTHING
      const end = controller.startSecond()
      return () => {
        goOn()
        end()
      }
    }
    case 'create-hsm':
      operator.createHsm(fault.zone)
      return NOTHING
    case 'delete-hsm':
      operator.deleteHsm(fault.zone)
      return NOTHING
    case 'freeze-clock': {
      const thaws = machinesOf(cluster, [fault.zone]).map((machine) => machine.freezeWall())
      return () => thaws.forEach((thaw) => thaw())
    }
    case 'shift-clock':
      for (const machine of machinesOf(cluster, [fault.zone])) machine.shiftWall(fault.micros)
      return NOTHING
  }
}

/** Ends all faults, and restarts all stopped processes. Skewed clocks are not corrected. */
export const healEverything = (cluster: Cluster): void => {
  const { world, machines, controller, proxies, audit } = cluster
  world.bus.network.heal()
  world.bus.feed.setDown(false)
  setDisks(machines, { full: 0, error: 0 })
  for (const machine of machines) {
    machine.setDiskSlowness(1)
    machine.start()
  }
  controller.setFaults({ full: 0, error: 0 })
  controller.start()
  for (const proxy of proxies) proxy.start()
  audit.start()
}
