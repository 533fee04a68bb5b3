/**
 * Lists what happened to the HSMs themselves, from their logs and the controller's.
 *
 * An HSM writes the same record when its case is opened and when the controller decommissions it. Times cannot tell the two apart, because
 * the controller's clock may be wrong. A zeroization therefore counts as tampering only if the controller found the HSM zeroized while it
 * was ACTIVE, or has never ordered its removal.
 */

import * as E from 'fp-ts/lib/Either.js'
import { type ControlFact, decodeControlFact } from '@hsmlab/domain/cluster'
import { SOURCE_LABELS } from '@hsmlab/operator-api'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import { referenceTo } from '../keys/reference.ts'
import type { Logs } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'
import { degradationText } from '../replay/degradation-text.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { faultHistoryIn } from '../replay/fault-history.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { isTamperReport } from '../replay/notable-events.ts'
import type { RemovedClones } from '../replay/restore-clones.ts'
import type { Action } from './action.ts'

type DeviceRecord = Required<Pick<Action, 'atMicros' | 'reference' | 'clusterId' | 'through' | 'hsmId'>>

/** The controller's knowledge of one HSM. */
type Device = { wasActive?: true; replaces?: string; removalMicros?: number; tamperReport?: DeviceRecord }

/** Collects the zeroizations while the key index reads the HSM logs. `actionsIn` then reads the controller's log. */
export interface DeviceActions {
  readonly watch: WatchHsms
  readonly actionsIn: (
    logs: Logs,
    clones: RemovedClones,
  ) => Promise<Readonly<{ actions: ReadonlyArray<Action>; broken: ReadonlyArray<BrokenLog> }>>
}

const LOG = 'controller'

const actionOf = (record: DeviceRecord, what: string, detail: string): Action => ({
  ...record,
  kind: 'change',
  key: '',
  by: '',
  what,
  detail,
  count: 1,
})

const TAMPERING = 'HSM tampered with'

const tampering = (record: DeviceRecord): Action =>
  actionOf(record, TAMPERING, `${record.hsmId} zeroized itself while it was in service`)

/** Names the injected fault behind each tampering. An HSM is zeroized once, so its id is enough to find the fault. */
const withInjectedFaults = async (logs: Logs, actions: ReadonlyArray<Action>): Promise<ReadonlyArray<Action>> => {
  if (!actions.some(({ what }) => what === TAMPERING)) return actions
  const history = await faultHistoryIn(logs)
  const originOf = ({ hsmId }: Action): string => {
    if (E.isLeft(history)) return "; the operator's log cannot be read, so this may have been an injected fault"
    const found = history.right?.faults.find(({ fault }) => fault.fault === 'tamper' && fault.hsm === hsmId)
    return found === undefined ? '' : `; this was the injected fault ${found.id}, from ${SOURCE_LABELS[found.source]}`
  }
  return actions.map((each) => (each.what === TAMPERING ? { ...each, detail: each.detail + originOf(each) } : each))
}

const zeroization = (
  record: DeviceRecord,
  device: Device,
  isLogComplete: boolean,
  isOfClone: boolean,
): Action | undefined => {
  const { wasActive = false, removalMicros, tamperReport } = device
  if (tamperReport !== undefined || (wasActive && isLogComplete && removalMicros === undefined))
    return tampering(record)
  const zeroized = (cause: string): Action => actionOf(record, 'HSM zeroized', `${record.hsmId}, ${cause}`)
  if (removalMicros === undefined) return zeroized('for an unknown cause')
  if (isOfClone && record.atMicros >= removalMicros) return undefined
  return record.atMicros < removalMicros
    ? zeroized('dated before its removal was ordered: either its case was opened, or a clock was wrong')
    : zeroized('after its removal was ordered')
}

/** Updates the devices, and returns the event's action if it has one. CloudTrail has the calls that create and delete HSMs. */
const follow = (
  event: ControlFact['event'],
  record: DeviceRecord,
  deviceOf: (hsmId: string) => Device,
): Action | undefined => {
  const { hsmId, atMicros } = record
  const device = deviceOf(hsmId)
  switch (event.type) {
    case 'HsmDegraded':
    case 'HsmCreationFailed':
      if (isTamperReport(event)) device.tamperReport = record
      return actionOf(record, 'HSM degraded', `${hsmId}: ${degradationText(event.reason)}`)
    case 'HsmRecovered':
      return actionOf(record, 'HSM recovered', `${hsmId} is ACTIVE again`)
    case 'HsmReplacementStarted':
    case 'HsmRetirementScheduled':
      if (event.type === 'HsmReplacementStarted') device.removalMicros ??= atMicros
      deviceOf(event.replacementId).replaces = hsmId
      return actionOf(record, 'HSM replacement started', `${hsmId} by ${event.replacementId}`)
    case 'HsmCreated':
      device.wasActive = true
      if (device.replaces === undefined) return undefined
      return actionOf({ ...record, hsmId: device.replaces }, 'HSM replaced', `${device.replaces} by ${hsmId}`)
    case 'HsmDeletionStarted':
    case 'HsmDeleted':
      device.removalMicros ??= atMicros
      return undefined
    default:
      return undefined
  }
}

/** Reads beyond the cut, because the order to remove an HSM must not be missed if its zeroization was read. */
const followController = async ({ sources }: Logs) => {
  const devices = new Map<string, Device>()
  const deviceOf = (hsmId: string): Device => devices.getOrInsert(hsmId, {})
  const actions: Action[] = []
  const broken: BrokenLog[] = []
  // The key index reports an unreachable controller.
  const source = sources.find(({ log, absent }) => log === LOG && absent === undefined)
  const visit = (position: number, fact: ReturnType<typeof decodeControlFact>): boolean => {
    if (E.isLeft(fact)) {
      broken.push({ log: LOG, ...unreadableRecord(LOG, position) })
      return false
    }
    const { at: atMicros, event } = fact.right
    if (!('hsmId' in event)) return true
    const { hsmId, clusterId } = event
    const action = follow(
      event,
      { atMicros, reference: referenceTo(LOG, position), clusterId, through: LOG, hsmId },
      deviceOf,
    )
    if (action !== undefined && position < (source?.length ?? Infinity)) actions.push(action)
    return true
  }
  const read = source && (await readDecoded(source, decodeControlFact, visit, Infinity))
  if (read !== undefined && E.isLeft(read)) broken.push({ log: LOG, ...read.left })
  return { devices, actions, broken }
}

export const deviceActions = (): DeviceActions => {
  const clusters = new Map<string, string>()
  const zeroized = new Map<string, DeviceRecord>()
  return {
    watch: (hsmId, { event }, { atMicros, reference }) => {
      if (event.type === 'HsmProvisioned') clusters.set(hsmId, event.clusterId)
      if (event.type === 'HsmZeroized' && reference !== undefined)
        zeroized.set(hsmId, { atMicros, reference, clusterId: clusters.get(hsmId) ?? '', through: hsmId, hsmId })
    },
    actionsIn: async (logs, clones) => {
      const { devices, actions, broken } = await followController(logs)
      const ofHsms = [...zeroized].flatMap(
        ([hsmId, record]) =>
          zeroization(record, devices.get(hsmId) ?? {}, broken.length === 0, clones.has(hsmId)) ?? [],
      )
      // An HSM destroys its keys even if it cannot write its log.
      const unlogged = [...devices].flatMap(([hsmId, { tamperReport }]) =>
        zeroized.has(hsmId) ? [] : (tamperReport ?? []),
      )
      return {
        actions: [...(await withInjectedFaults(logs, [...ofHsms, ...unlogged.map(tampering)])), ...actions],
        broken,
      }
    },
  }
}
