import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import { rollBackStore } from '@hsmlab/event-store'
import {
  type CallResult,
  faultHandlers,
  type FaultState,
  type FaultWith,
  type HsmNodeHandle,
  isFaultWith,
  logHandlers,
} from '@hsmlab/operator-api'
import { type Clock, type DeviceStorage, sleep, type StoreFailure } from '@hsmlab/ports'
import type { HsmDescription } from '@hsmlab/protocol'
import { readDeviceKeys } from '../device/device-key.ts'
import type { HsmEnv } from '../device/hsm-env.ts'
import { type HsmNode, type HsmNodeOptions, startHsmNode } from '../node/hsm-node.ts'
import { hsmHandlers, runningHsmLogs } from './hsm-handlers.ts'
import { storedHsmLogs } from './stored-hsm-logs.ts'

/** An hsm-node in this process. It can be switched off and on. */
export type LocalHsmNode = HsmNodeHandle &
  Readonly<{ descriptions: () => ReadonlyArray<HsmDescription>; isOff: () => boolean; stop: () => Promise<void> }>

/** Permanent damage to an HSM. */
type Harm = FaultWith<{ hsmEffect: 'destroys' }>

/** Damage to a log's files: a torn last write, a flipped bit, or the deletion of all files. */
export type FileHarm =
  Readonly<{ type: 'tear'; bytes: number }> | Readonly<{ type: 'flip-bit' }> | Readonly<{ type: 'lose' }>

/** Injects faults into the hsm-node and its files. */
export type HsmNodeFaults = Readonly<{
  set: (state: FaultState) => void
  /** The clock without injected faults. The state of a paused HSM can still be read. */
  clock: Clock
  /** The files without injected faults. */
  storage: DeviceStorage
  /** Damages the files of a stopped HSM. Left: a log in memory cannot be written to files. Rejects if there are none. */
  harmFiles: (hsmId: HsmId, harm: FileHarm) => Promise<E.Either<StoreFailure, void>>
}>

const RECORDS_BACK = 1
const BYTES_TORN = 7

const fileHarm = (harm: Exclude<Harm, Readonly<{ fault: 'tamper' | 'roll-back' }>>): FileHarm => {
  switch (harm.fault) {
    case 'torn-write':
      return { type: 'tear', bytes: harm.bytes ?? BYTES_TORN }
    case 'flip-bit':
      return { type: 'flip-bit' }
    case 'lose-storage':
      return { type: 'lose' }
  }
}

export const localHsmNode = async (
  env: HsmEnv,
  options: HsmNodeOptions,
  faults: HsmNodeFaults,
): Promise<LocalHsmNode> => {
  let hsmNode: HsmNode | undefined = await startHsmNode(env, options)
  let isStopped = false
  const running = runningHsmLogs(() => hsmNode)
  /** Serializes all work that opens or closes logs outside a running hsm-node. */
  const inTurn = mutex()
  const end = async (how: 'crash' | 'stop'): Promise<void> => {
    const endNow = (): Promise<void> | undefined => {
      const ending = hsmNode?.[how]()
      hsmNode = undefined
      return ending
    }
    const ending = endNow()
    // A restart that is under way sets `hsmNode` before this turn.
    await Promise.all([ending, inTurn(async () => Promise.all([ending, endNow()]))])
  }
  const rollBack = async (hsmId: HsmId, records: number): CallResult<void> => {
    const { disk, deviceKey } = options.storage.home(hsmId)
    const keys = await readDeviceKeys(deviceKey)
    if (E.isLeft(keys)) return E.left({ code: keys.left._tag, message: `The log of ${hsmId} cannot be rolled back.` })
    const { macKey } = keys.right
    const done = await rollBackStore(disk, { primitives: env.engine }, { macKey, identity: hsmId }, records)
    return E.mapLeft(({ _tag }: Readonly<{ _tag: string }>) => ({
      code: _tag,
      message: `The log of ${hsmId} cannot be rolled back.`,
    }))(done)
  }

  /** Damages an HSM that has no power. */
  const harmOff = async (harm: Exclude<Harm, Readonly<{ fault: 'tamper' }>>): CallResult<void> => {
    if (harm.fault === 'roll-back') return rollBack(harm.hsm, harm.records ?? RECORDS_BACK)
    try {
      return E.mapLeft(({ _tag }: StoreFailure) => ({
        code: _tag,
        message: `This fault damages files, and the log of ${harm.hsm} cannot be written to the disk. Check the free space in the temporary folder.`,
      }))(await faults.harmFiles(harm.hsm, fileHarm(harm)))
    } catch {
      return E.left({ code: 'NothingToHarm', message: `${harm.hsm} has no files that this fault could damage.` })
    }
  }

  const harmHsm = async (harm: Harm): CallResult<void> => {
    const { hsm } = harm
    if (hsmNode?.hsmIds().includes(hsm) !== true) {
      return E.left({ code: 'HsmUnknown', message: `${hsm} does not run here.` })
    }
    if (harm.fault === 'tamper') return hsmNode.zeroizeHsm(hsm)
    const node = hsmNode
    await node.crashHsm(hsm)
    const harmed = await inTurn(async () => (isStopped ? E.right(undefined) : harmOff(harm)))
    await node.restartHsm(hsm)
    return harmed
  }

  const { logs, stored } = storedHsmLogs({
    engine: env.engine,
    storage: faults.storage,
    running,
    whileOff: (hsmId, work) => inTurn(() => (hsmNode === undefined ? work() : hsmNode.whileOff(hsmId, work))),
  })
  return {
    availabilityZone: options.availabilityZone,
    ...hsmHandlers(() => hsmNode),
    ...logHandlers({ ...running, logs }, env.engine, () => sleep(faults.clock, 0)),
    ...stored,
    ...faultHandlers(faults.set),
    harmHsm: async ({ fault }) =>
      isFaultWith(fault, 'hsmEffect', 'destroys')
        ? E.map(() => ({}))(await harmHsm(fault))
        : E.left({ code: 'NotPossibleHere', message: `${fault.fault} does not damage an HSM.` }),
    crash: async () => {
      await end('crash')
      return E.right({})
    },
    restart: () =>
      inTurn(async () => {
        // A restart that was under way must not outlive the stop.
        if (!isStopped) hsmNode ??= await startHsmNode(env, options)
        return E.right({})
      }),
    descriptions: () => hsmNode?.describe() ?? [],
    isOff: () => hsmNode === undefined,
    stop: async () => {
      isStopped = true
      await inTurn(async () => undefined)
      await end('stop')
    },
  }
}
