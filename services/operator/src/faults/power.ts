import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import type { CallResult, HsmNodeHandle } from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import { isRunning } from '@hsmlab/protocol'
import { CALL_MILLIS_MAX, type Places, refusal } from './places.ts'
import { HSM_FAILED, HSM_STOPPED, type Recovery } from './recoveries.ts'

type HsmIds = ReadonlyArray<HsmId>

/** The HSMs that have lost their power, and how they get it back. */
export type PowerCut = Readonly<{ hsmIds: HsmIds; recovery: Recovery }>

/** Switches zones and HSMs off. They stay off until their recovery runs. */
export interface Power {
  readonly killZone: (zone: AvailabilityZone) => CallResult<HsmIds>
  readonly killHsm: (hsmId: HsmId) => CallResult<HsmIds>
  readonly restartZone: (zone: AvailabilityZone) => CallResult<PowerCut>
  readonly restartHsm: (hsmId: HsmId) => CallResult<PowerCut>
  /** Returns `undefined` for an unknown zone. */
  readonly healZone: (zone: AvailabilityZone) => Recovery | undefined
  /** Returns `undefined` if the HSM was deleted. */
  readonly healHsm: (hsmId: HsmId) => Promise<Recovery | undefined>
  /** Returns the HSM's hsm-node. Fails if the HSM is switched off or unknown. */
  readonly switchedOn: (hsmId: HsmId) => CallResult<HsmNodeHandle>
}

export const powerOf = (clock: Clock, places: Places): Power => {
  const zones = new Set<AvailabilityZone>()
  const hsms = new Set<HsmId>()
  /** The HSMs that had already failed when they lost their power. No heal waits for them. */
  const broken = new Set<HsmId>()

  const noSuchHsm = (hsmId: HsmId) => refusal('HsmUnknown', `There is no ${hsmId}. hsmlab status lists the HSMs.`)
  const noSuchZone = (zone: AvailabilityZone) => {
    const known = places.hsmNodes.map(({ availabilityZone }) => availabilityZone).join(', ')
    return refusal('ZoneUnknown', `There is no zone ${zone}; there are ${known}.`)
  }
  const isOff = (hsmId: HsmId, zone: AvailabilityZone): boolean => hsms.has(hsmId) || zones.has(zone)

  /** A slow disk delays only the response: the HSM stops serving at once, and later commands for it run in order. */
  const cutPower = async <A>(hsmNode: HsmNodeHandle, crash: () => CallResult<A>): CallResult<A | undefined> => {
    const before = await inTime(clock, CALL_MILLIS_MAX, hsmNode.describe())
    for (const hsm of before === undefined || E.isLeft(before) ? [] : before.right.hsms) {
      if (isRunning(hsm) || hsm.condition === 'stopped') broken.delete(hsm.hsmId)
      else broken.add(hsm.hsmId)
    }
    return (await inTime(clock, CALL_MILLIS_MAX, crash())) ?? E.right(undefined)
  }

  const crashHsm = async (hsmNode: HsmNodeHandle, hsmId: HsmId): CallResult<HsmIds> => {
    const crashed = await cutPower(hsmNode, () => hsmNode.crashHsm({ hsmId }))
    if (E.isLeft(crashed)) return crashed
    return crashed.right?.known === false ? refusal('HsmUnknown', `${hsmId} has not started yet.`) : E.right([hsmId])
  }

  const crashZone = async (hsmNode: HsmNodeHandle): CallResult<HsmIds> => {
    const hsmIds = await places.hsmsIn(hsmNode.availabilityZone)
    return E.map(() => hsmIds)(await cutPower(hsmNode, hsmNode.crash))
  }

  /** Those of `hsmIds` that run. The hsm-node does not list an HSM that is being created or was removed. */
  const running = async (hsmNode: HsmNodeHandle, hsmIds: HsmIds): ReturnType<Recovery['check']> => {
    const described = await hsmNode.describe()
    if (E.isLeft(described)) return described
    const listed = described.right.hsms.filter(({ hsmId }) => hsmIds.includes(hsmId))
    const down = listed.find((hsm) => !isRunning(hsm) && !broken.has(hsm.hsmId))
    if (down === undefined) return E.right(listed.filter(isRunning).map(({ hsmId }) => hsmId))
    const { hsmId, condition, reason = '' } = down
    return E.left({
      code: condition === 'stopped' ? HSM_STOPPED : HSM_FAILED,
      message: `${hsmId} is ${condition}. ${reason}`,
      hsmId,
    })
  }

  const hsmRecovery = (hsmNode: HsmNodeHandle, hsmId: HsmId): Recovery => ({
    target: hsmId,
    zone: hsmNode.availabilityZone,
    start: () => hsmNode.restartHsm({ hsmId }),
    check: () => running(hsmNode, [hsmId]),
  })

  /** HSMs that were killed individually stay off. */
  const zoneRecovery = (hsmNode: HsmNodeHandle): Recovery => ({
    target: hsmNode.availabilityZone,
    needsNats: true,
    start: () => {
      zones.delete(hsmNode.availabilityZone)
      return hsmNode.restart()
    },
    check: async () => {
      const hsmIds = await places.hsmsIn(hsmNode.availabilityZone)
      for (const hsmId of hsmIds) {
        const crashed = hsms.has(hsmId) ? await hsmNode.crashHsm({ hsmId }) : undefined
        if (crashed !== undefined && E.isLeft(crashed)) return crashed
      }
      return running(hsmNode, hsmIds)
    },
  })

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
      const crashed = await crashZone(hsmNode)
      if (E.isRight(crashed)) zones.add(zone)
      return crashed
    },
    restartZone: async (zone) => {
      const hsmNode = places.hsmNodeIn(zone)
      if (hsmNode === undefined) return noSuchZone(zone)
      if (zones.has(zone))
        return refusal('SwitchedOff', `Zone ${zone} is switched off. Switch it on with: hsmlab chaos heal ${zone}`)
      const crashed = await crashZone(hsmNode)
      if (E.isLeft(crashed)) return crashed
      return E.right({ hsmIds: crashed.right.filter((hsmId) => !hsms.has(hsmId)), recovery: zoneRecovery(hsmNode) })
    },
    restartHsm: async (hsmId) => {
      const hsmNode = await switchedOn(hsmId)
      if (E.isLeft(hsmNode)) return hsmNode
      const crashed = await crashHsm(hsmNode.right, hsmId)
      return E.isLeft(crashed) ? crashed : E.right({ hsmIds: [hsmId], recovery: hsmRecovery(hsmNode.right, hsmId) })
    },
    healZone: (zone) => {
      const hsmNode = places.hsmNodeIn(zone)
      return hsmNode && zoneRecovery(hsmNode)
    },
    healHsm: async (hsmId) => {
      const hsmNode = await places.hsmNodeOf(hsmId)
      hsms.delete(hsmId)
      return hsmNode && hsmRecovery(hsmNode, hsmId)
    },
  }
}
