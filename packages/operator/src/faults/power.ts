import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { CallResult, HsmNodeHandle } from '../services.ts'
import { type Places, refusal } from './places.ts'

type HsmIds = ReadonlyArray<HsmId>

/** Switches zones and HSMs off and on. They stay off until they are healed. */
export interface Power {
  readonly killZone: (zone: AvailabilityZone) => CallResult<HsmIds>
  readonly killHsm: (hsmId: HsmId) => CallResult<HsmIds>
  readonly restartZone: (zone: AvailabilityZone) => CallResult<HsmIds>
  readonly restartHsm: (hsmId: HsmId) => CallResult<HsmIds>
  readonly healZone: (zone: AvailabilityZone) => CallResult<HsmIds>
  readonly healHsm: (hsmId: HsmId) => CallResult<HsmIds>
  /** Returns the HSM's hsm-node. Fails if the HSM is switched off or unknown. */
  readonly switchedOn: (hsmId: HsmId) => CallResult<HsmNodeHandle>
}

export const powerOf = (places: Places): Power => {
  const zones = new Set<AvailabilityZone>()
  const hsms = new Set<HsmId>()

  const noSuchHsm = (hsmId: HsmId) => refusal('HsmUnknown', `There is no ${hsmId}. hsmlab status lists the HSMs.`)
  const noSuchZone = (zone: AvailabilityZone) => {
    const known = places.hsmNodes.map(({ availabilityZone }) => availabilityZone).join(', ')
    return refusal('ZoneUnknown', `There is no zone ${zone}; there are ${known}.`)
  }
  const isOff = (hsmId: HsmId, zone: AvailabilityZone): boolean => hsms.has(hsmId) || zones.has(zone)

  /** The HSMs that run again after a zone's restart. HSMs that were killed individually stay off. */
  const backIn = async (hsmNode: HsmNodeHandle): CallResult<HsmIds> => {
    const hsmIds = await places.hsmsIn(hsmNode.availabilityZone)
    for (const hsmId of hsmIds.filter((each) => hsms.has(each))) {
      const crashed = await hsmNode.crashHsm({ hsmId })
      if (E.isLeft(crashed)) return crashed
    }
    return E.right(hsmIds.filter((each) => !hsms.has(each)))
  }

  const crashHsm = async (hsmNode: HsmNodeHandle, hsmId: HsmId): CallResult<HsmIds> => {
    const crashed = await hsmNode.crashHsm({ hsmId })
    if (E.isLeft(crashed)) return crashed
    return crashed.right.known ? E.right([hsmId]) : refusal('HsmUnknown', `${hsmId} has not started yet.`)
  }

  const startHsm = async (hsmNode: HsmNodeHandle, hsmId: HsmId): CallResult<HsmIds> =>
    E.map(() => [hsmId])(await hsmNode.restartHsm({ hsmId }))

  const startZone = async (hsmNode: HsmNodeHandle): CallResult<HsmIds> => {
    const started = await hsmNode.restart()
    return E.isLeft(started) ? started : backIn(hsmNode)
  }

  const switchedOn = async (hsmId: HsmId): CallResult<HsmNodeHandle> => {
    const hsmNode = await places.hsmNodeOf(hsmId)
    if (hsmNode === undefined) return noSuchHsm(hsmId)
    return isOff(hsmId, hsmNode.availabilityZone)
      ? refusal('SwitchedOff', `${hsmId} is switched off. Switch it on first with: hsmlab chaos heal`)
      : E.right(hsmNode)
  }

  return {
    switchedOn,
    killHsm: async (hsmId) => {
      const hsmNode = await places.hsmNodeOf(hsmId)
      if (hsmNode === undefined) return noSuchHsm(hsmId)
      const killed = isOff(hsmId, hsmNode.availabilityZone) ? E.right([hsmId]) : await crashHsm(hsmNode, hsmId)
      if (E.isRight(killed)) hsms.add(hsmId)
      return killed
    },
    killZone: async (zone) => {
      const hsmNode = places.hsmNodeIn(zone)
      if (hsmNode === undefined) return noSuchZone(zone)
      const hsmIds = await places.hsmsIn(zone)
      const crashed = await hsmNode.crash()
      if (E.isLeft(crashed)) return crashed
      zones.add(zone)
      return E.right(hsmIds)
    },
    restartZone: async (zone) => {
      const hsmNode = places.hsmNodeIn(zone)
      if (hsmNode === undefined) return noSuchZone(zone)
      if (zones.has(zone))
        return refusal('SwitchedOff', `Zone ${zone} is switched off. Switch it on with: hsmlab chaos heal ${zone}`)
      const crashed = await hsmNode.crash()
      return E.isLeft(crashed) ? crashed : startZone(hsmNode)
    },
    restartHsm: async (hsmId) => {
      const hsmNode = await switchedOn(hsmId)
      if (E.isLeft(hsmNode)) return hsmNode
      const crashed = await crashHsm(hsmNode.right, hsmId)
      return E.isLeft(crashed) ? crashed : startHsm(hsmNode.right, hsmId)
    },
    healZone: async (zone) => {
      const hsmNode = places.hsmNodeIn(zone)
      zones.delete(zone)
      return hsmNode === undefined ? noSuchZone(zone) : startZone(hsmNode)
    },
    healHsm: async (hsmId) => {
      const hsmNode = await places.hsmNodeOf(hsmId)
      hsms.delete(hsmId)
      // The HSM was deleted, or starts when its zone is healed.
      if (hsmNode === undefined || zones.has(hsmNode.availabilityZone)) return E.right([])
      return startHsm(hsmNode, hsmId)
    },
  }
}
