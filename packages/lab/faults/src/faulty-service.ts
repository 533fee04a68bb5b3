import type { CryptoEngine } from '@hsmlab/crypto'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import {
  BACKUP_PERCENT_DEFAULT,
  type Fault,
  faultKind,
  type FaultState,
  type FaultTarget,
  type ServicePlace,
} from '@hsmlab/operator-api'
import type { DeviceStorage, Disk, HasBus, HasClock, HasRandom } from '@hsmlab/ports'
import { type Rng, rngOf } from './rng.ts'
import { directoryOf, type End } from './directory.ts'
import { type EvenShare, evenShare } from './even-share.ts'
import { type FaultDelays, faultDelays } from './fault-delays.ts'
import { type BusFault, faultyBus } from './faulty-bus.ts'
import { type ClockFault, clockFaultOf, faultyClock } from './faulty-clock.ts'
import { diskFaultOf, faultyDisk, faultyNvram } from './faulty-disk.ts'
import { faultyRandom } from './faulty-random.ts'
import { type Gate, gate } from './gate.ts'
import { faultyLink } from './link.ts'
import { concerns, isLinkFault } from './link-faults.ts'
import { linksFrom } from './links.ts'
import { slowEngine } from './slow-engine.ts'
import { lyingEngine } from './lying-engine.ts'
import { disguisedBus } from './disguised-bus.ts'

/** Ports with faults. */
export type FaultyPorts = HasBus & HasClock

/** The ports of one service, with the faults that were injected into it. */
export interface FaultyService {
  /** Replaces the list of all faults. Faults of other services have no effect here. */
  readonly set: (state: FaultState) => void
  readonly ports: FaultyPorts
  readonly disk: (disk: Disk) => Disk
  /** Closed while the service is paused: incoming connections and messages wait. */
  readonly gate: Gate
  /** Ends all pauses and delays for good, so that a service that stops does not wait for them. Other faults stay. */
  readonly release: () => void
}

/** The ports of a zone's hsm-node, and of each of its HSMs. */
export interface FaultyHsmNode extends FaultyService {
  readonly device: (
    hsmId: HsmId,
    engine: CryptoEngine,
  ) => FaultyPorts &
    HasRandom &
    Readonly<{ engine: CryptoEngine; failsForBackup: () => boolean; answersPoll: () => boolean }>
  readonly isPaused: (hsmId: HsmId) => boolean
  readonly storage: (storage: DeviceStorage) => DeviceStorage
}

const CALM: BusFault = { links: undefined, feedDown: false }
const NOTHING: FaultState = { faults: [], hsms: [] }
/** The size of an HSM's description, and half of the time that the controller waits for it. */
const [POLL_BYTES, POLL_MILLIS_MAX] = [400, 1000]

const pauses = (fault: Fault, own: End): boolean => {
  switch (fault.fault) {
    case 'pause-az':
      return own.includes(fault.zone)
    case 'pause-hsm':
      return own.includes(fault.hsm)
    case 'pause-service':
      return own.some((place) => place === fault.service)
    default:
      return false
  }
}

const isAt = (fault: Fault, own: End): boolean => 'place' in fault && own.some((place) => place === fault.place)

const slowCount = (faults: ReadonlyArray<Fault>): number =>
  faults.filter(({ fault }) => faultKind(fault).hsmEffect === 'slows').length

const backupPercentOf = (fault: Fault, own: End): number =>
  fault.fault === 'backup' && (fault.hsm === undefined || own.includes(fault.hsm))
    ? (fault.percent ?? BACKUP_PERCENT_DEFAULT)
    : 0

/** The ports of one end, with its faults. */
type Stand = Readonly<{
  set: (state: FaultState) => void
  ports: FaultyPorts
  gate: Gate
  /** The delays of writes and operations. */
  delays: FaultDelays
  release: () => void
  /** The calls that fail during a backup. */
  backup: EvenShare
  own: () => ReadonlyArray<Fault>
}>

const standAt = (own: End, { bus, clock }: FaultyPorts, rng: Rng): Stand => {
  const held = gate()
  const backup = evenShare()
  const [delays, linkDelays] = [faultDelays(clock), faultDelays(clock)]
  let isReleased = false
  let latest = NOTHING
  let clockFault: ClockFault = { skewMicros: 0, frozenAtMicros: undefined }
  let busFault = CALM
  let faults: ReadonlyArray<Fault> = []

  const set = (given: FaultState): void => {
    latest = given
    const state = isReleased
      ? { ...given, faults: given.faults.filter(({ fault }) => faultKind(fault).isDelay !== true) }
      : given
    const slowBefore = slowCount(faults)
    faults = state.faults.filter((fault) => isAt(fault, own))
    // A write that has begun would otherwise keep an HSM from starting for up to a minute after the heal.
    if (slowCount(faults) < slowBefore) delays.flush()
    clockFault = clockFaultOf(faults, clock, clockFault)
    busFault = {
      links: linksFrom(own, state.faults.filter(isLinkFault), directoryOf(state.hsms), linkDelays, rng),
      feedDown: state.faults.some(({ fault }) => fault === 'feed-down'),
    }
    backup.set(Math.max(0, ...state.faults.map((fault) => backupPercentOf(fault, own))))
    held.set(state.faults.some((fault) => pauses(fault, own)))
  }

  return {
    set,
    delays,
    release: () => {
      isReleased = true
      delays.release()
      linkDelays.release()
      set(latest)
    },
    ports: {
      bus: faultyBus(bus, { fault: () => busFault, gate: held, clock }),
      clock: faultyClock(clock, () => clockFault, held),
    },
    gate: held,
    backup,
    own: () => faults,
  }
}

/** Wraps the ports of a service. They are transparent until `set` injects a fault. */
export const faultyService = (place: ServicePlace, ports: FaultyPorts & HasRandom): FaultyService => {
  const stand = standAt([place], ports, rngOf(ports.random))
  return {
    set: stand.set,
    ports: stand.ports,
    gate: stand.gate,
    release: stand.release,
    disk: (disk) => faultyDisk(disk, () => diskFaultOf(stand.own()), stand.delays),
  }
}

/**
 * Wraps the ports of a zone's hsm-node. Each HSM can have its own faults. `foreignCertificate` returns a PEM certificate from a CA that no
 * cluster of this instance uses.
 */
export const faultyHsmNode = (
  zone: AvailabilityZone,
  ports: FaultyPorts & HasRandom,
  foreignCertificate: () => string,
): FaultyHsmNode => {
  const rng = rngOf(ports.random)
  const service = faultyService(zone, ports)
  const stands = new Map<string, Stand>()
  let state = NOTHING
  let isReleased = false

  const standOf = (hsmId: string): Stand => {
    const known = stands.get(hsmId)
    if (known !== undefined) return known
    const stand = standAt([zone, hsmId as FaultTarget], ports, rng)
    stand.set(state)
    if (isReleased) stand.release()
    stands.set(hsmId, stand)
    return stand
  }

  const isPaused = (hsmId: HsmId): boolean => standOf(hsmId).gate.isClosed()

  /** The controller's poll uses the zone's link, so the faults of a single HSM's link must be applied to it here. */
  const passesPoll = (hsmId: HsmId): boolean => {
    const linkFaults = state.faults.filter(isLinkFault)
    const between = (end: End) => [
      linkFaults.filter((fault) => concerns(fault, ['controller'], end)),
      linkFaults.filter((fault) => concerns(fault, end, ['controller'])),
    ]
    const ofZone = between([zone]).flat()
    return between([zone, hsmId])
      .map((faults) => faults.filter((fault) => !ofZone.includes(fault)))
      .every((faults) => faultyLink(faults, ports.clock, rng).passes(POLL_BYTES, POLL_MILLIS_MAX))
  }

  return {
    ...service,
    isPaused,
    set: (next) => {
      state = next
      service.set(next)
      for (const stand of stands.values()) stand.set(next)
    },
    release: () => {
      isReleased = true
      service.release()
      for (const stand of stands.values()) stand.release()
    },
    device: (hsmId, engine) => {
      const stand = standOf(hsmId)
      const late = (): number =>
        stand.own().reduce((millis, fault) => (fault.fault === 'slow-hsm' ? millis + fault.millis : millis), 0)
      const is = (name: 'repeating-random' | 'self-test-failure' | 'wrong-certificate') => (): boolean =>
        state.faults.some((fault) => fault.fault === name && fault.hsm === hsmId)
      return {
        ...stand.ports,
        random: faultyRandom(ports.random, is('repeating-random')),
        bus: disguisedBus(stand.ports.bus, is('wrong-certificate'), foreignCertificate),
        engine: lyingEngine(slowEngine(engine, late, stand.delays), is('self-test-failure')),
        failsForBackup: stand.backup.next,
        answersPoll: () => !isPaused(hsmId) && passesPoll(hsmId),
      }
    },
    storage: (storage) => ({
      list: storage.list,
      remove: storage.remove,
      home: (name) => {
        const { disk, deviceKey, ...home } = storage.home(name)
        const { own, delays } = standOf(name)
        const fault = () => diskFaultOf(own())
        return {
          ...home,
          disk: faultyDisk(disk, fault, delays),
          deviceKey: faultyNvram(deviceKey, fault, delays),
        }
      },
    }),
  }
}
