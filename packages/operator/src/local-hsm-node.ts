import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import type { DeviceStorage } from '@hsmlab/ports'
import type { FaultState } from '@hsmlab/protocol/local'
import { type HsmEnv, type HsmNode, type HsmNodeOptions, startHsmNode, readDeviceKeys } from '@hsmlab/hsm-node'
import { rollBackStore } from '@hsmlab/event-store'
import type { Answer, Harm, HsmNodeHandle } from './parts.ts'
import { hsmNodeView } from './hsm-node-view.ts'
import { storedHsmLogs } from './stored-hsm-logs.ts'

/** An hsm-node of this process. It can lose its power and get it back. */
export interface LocalHsmNode extends HsmNodeHandle {
  readonly stop: () => Promise<void>
}

/** Damage to the files of a log: the last write loses its end, one bit changes, or all files are deleted. */
export type FileHarm =
  Readonly<{ type: 'tear'; bytes: number }> | Readonly<{ type: 'flip-bit' }> | Readonly<{ type: 'lose' }>

/** Injects faults into the hsm-node and its files. */
export type HsmNodeFaults = Readonly<{
  set: (state: FaultState) => void
  /** The files without injected faults. */
  storage: DeviceStorage
  /** Damages the files of a stopped HSM. Rejects if there are none. */
  harmFiles: (hsmId: HsmId, harm: FileHarm) => Promise<void>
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

export const localHsmNode = async (env: HsmEnv, part: HsmNodeOptions, faults: HsmNodeFaults): Promise<LocalHsmNode> => {
  let hsmNode: HsmNode | undefined = await startHsmNode(env, part)
  const shown = hsmNodeView(() => hsmNode)
  /** Whatever opens or closes logs outside a running hsm-node does so one at a time. */
  let turn: Promise<unknown> = Promise.resolve()
  const inTurn = <A>(work: () => Promise<A>): Promise<A> => {
    const done = turn.then(work, work)
    turn = done
    return done
  }
  const end = async (how: 'crash' | 'stop'): Promise<void> => {
    const ending = hsmNode?.[how]()
    hsmNode = undefined
    await Promise.all([ending, inTurn(async () => ending)])
  }
  const rollBack = async (hsmId: HsmId, records: number): Answer<void> => {
    const { disk, deviceKey } = part.storage.home(hsmId)
    const keys = await readDeviceKeys(deviceKey)()
    if (E.isLeft(keys)) return E.left({ code: keys.left._tag, message: `The log of ${hsmId} cannot be rolled back.` })
    const { macKey } = keys.right
    const done = await rollBackStore(disk, { primitives: env.engine }, { macKey, identity: hsmId }, records)
    return E.mapLeft(({ _tag }: Readonly<{ _tag: string }>) => ({
      code: _tag,
      message: `The log of ${hsmId} cannot be rolled back.`,
    }))(done)
  }

  /** Damages an HSM that has no power. */
  const harmOff = async (harm: Exclude<Harm, Readonly<{ fault: 'tamper' }>>): Answer<void> => {
    if (harm.fault === 'roll-back') return rollBack(harm.hsm, harm.records ?? RECORDS_BACK)
    try {
      return E.right(await faults.harmFiles(harm.hsm, fileHarm(harm)))
    } catch {
      return E.left({ code: 'NothingToHarm', message: `${harm.hsm} has no files that this fault could damage.` })
    }
  }

  return {
    availabilityZone: part.availabilityZone,
    ...shown,
    ...storedHsmLogs({
      engine: env.engine,
      storage: faults.storage,
      running: shown,
      whileOff: (hsmId, work) => inTurn(() => (hsmNode === undefined ? work() : hsmNode.whileOff(hsmId, work))),
    }),
    setFaults: async (state) => faults.set(state),
    harmHsm: async (harm) => {
      const { hsm } = harm
      if (hsmNode?.hsmIds().includes(hsm) !== true) {
        return E.left({ code: 'HsmUnknown', message: `${hsm} does not run here.` })
      }
      if (harm.fault === 'tamper') return hsmNode.zeroizeHsm(hsm)
      await hsmNode.crashHsm(hsm)
      const harmed = await inTurn(() => harmOff(harm))
      await hsmNode.restartHsm(hsm)
      return harmed
    },
    crash: () => end('crash'),
    restart: () =>
      inTurn(async () => {
        hsmNode ??= await startHsmNode(env, part)
      }),
    stop: () => end('stop'),
  }
}
