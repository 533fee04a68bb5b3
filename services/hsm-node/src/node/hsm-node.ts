import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import type { X25519KeyPair } from '@hsmlab/crypto'
import { type AvailabilityZone, type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { type DeviceStorage, joinInSlices, sha256InSlices } from '@hsmlab/ports'
import type { ControlRefusal, HsmDescription } from '@hsmlab/protocol'
import { type ControlHandlers, serveControl } from '@hsmlab/control-channel'
import { backupTransfers } from '../backup/backup-transfers.ts'
import { type Hsm, type HsmResult, refusal } from '../device/hsm.ts'
import type { HsmEnv } from '../device/hsm-env.ts'
import { hsmSlots, type Slots } from './slots.ts'

export type HsmNodeOptions = Readonly<{
  availabilityZone: AvailabilityZone
  hsmNodeKey: X25519KeyPair
  /** Raw X25519 public key of the controller. */
  controllerKey: Uint8Array
  storage: DeviceStorage
  /** The environment of one HSM. Default: all HSMs share `env`. */
  envOf?: (hsmId: HsmId) => HsmEnv
}>

/** The HSMs of one Availability Zone. */
export interface HsmNode {
  readonly availabilityZone: AvailabilityZone
  readonly describe: () => ReadonlyArray<HsmDescription>
  readonly hsm: (hsmId: HsmId) => Hsm | undefined
  readonly hsmIds: () => ReadonlyArray<HsmId>
  /** Stops the HSM as a power cut would. */
  readonly crashHsm: (hsmId: HsmId) => Promise<void>
  /** Restarts the HSM from its own log. */
  readonly restartHsm: (hsmId: HsmId) => Promise<void>
  readonly whileOff: Slots['whileOff']
  /** Simulates physical tampering: the HSM destroys its key, and the controller is notified. */
  readonly zeroizeHsm: (hsmId: HsmId) => HsmResult<void>
  /** Cuts the power of the whole hsm-node: its HSMs and the control channel. */
  readonly crash: () => Promise<void>
  readonly stop: () => Promise<void>
}

const nothing = <A>(answer: E.Either<ControlRefusal, A>): E.Either<ControlRefusal, Record<string, never>> =>
  E.isLeft(answer) ? answer : E.right({})

/** Opens every HSM in the storage and serves the controller. */
export const startHsmNode = async (env: HsmEnv, options: HsmNodeOptions): Promise<HsmNode> => {
  const slots = hsmSlots(env, options, (notification) => control.notify(notification))
  const transfers = backupTransfers()
  const digestOf = async (backup: Uint8Array) => toBase64(await sha256InSlices(env, backup))
  const answersPoll = ({ hsmId }: HsmDescription): boolean => options.envOf?.(hsmId).answersPoll?.() ?? true

  const zeroizeHsm = async (hsmId: HsmId): HsmResult<void> => {
    transfers.forget(hsmId)
    const zeroized = await slots.use(hsmId, (hsm) => hsm.zeroize())
    control.notify({ hsmId, what: 'failed' })
    return zeroized
  }

  const handlers: ControlHandlers = {
    provisionHsm: async (request) => {
      await slots.provision(request)
      return slots.use(request.hsmId, async (hsm) => E.right(await hsm.identityOf()))
    },
    installClusterCertificate: async ({ hsmId, certificate, trustAnchor }) =>
      nothing(await slots.use(hsmId, (hsm) => hsm.installClusterCertificate(certificate, trustAnchor))),
    takeBackup: ({ hsmId, backupId }) =>
      slots.use(hsmId, async (hsm) => {
        const taken = await hsm.takeBackup(backupId)
        if (E.isLeft(taken)) return taken
        const { backup, ...facts } = taken.right
        transfers.offer(hsmId, backupId, backup)
        return E.right({ backupId, size: backup.length, digest: await digestOf(backup), ...facts })
      }),
    readBackup: async ({ backupId, offset }) =>
      E.map((piece: Uint8Array) => ({ bytes: toBase64(piece) }))(transfers.read(backupId, offset)),
    writeBackup: async ({ hsmId, backupId, offset, bytes }) =>
      nothing(transfers.write(hsmId, backupId, offset, fromBase64(bytes))),
    restoreBackup: ({ hsmId, backupId, size, digest }) =>
      slots.use(hsmId, async (hsm) => {
        const pieces = transfers.take(hsmId, backupId)
        if (pieces === undefined) return refusal('unready', 'The backup was not written to this zone.')
        const backup = await joinInSlices(env.clock, pieces)
        if (backup.length !== size || (await digestOf(backup)) !== digest) {
          return refusal('damaged', 'The backup was altered on its way.')
        }
        return nothing(await hsm.restoreBackup(backup))
      }),
    installMembership: async ({ hsmId, document, signature }) =>
      nothing(await slots.use(hsmId, (hsm) => hsm.installMembership(document, signature))),
    describeHsm: ({ hsmId }) => slots.use(hsmId, async (hsm) => E.right(hsm.describe())),
    describeHsmNode: async () => E.right({ hsms: slots.describe().filter(answersPoll) }),
    handOverHsm: ({ hsmId }) => slots.use(hsmId, (hsm) => hsm.handOver()),
    takeInHsm: async ({ hsmId, from }) => nothing(await slots.use(hsmId, (hsm) => hsm.takeIn(from))),
    decommissionHsm: async ({ hsmId, awaitsAudit = false }) => {
      // The controller gives up on a paused or cut-off HSM, which may have the last copy of a key. It saves the keys after the heal.
      if (slots.describe().some((hsm) => hsm.hsmId === hsmId && !answersPoll(hsm)))
        return refusal('unready', 'The HSM does not answer.')
      transfers.forget(hsmId)
      return nothing(await slots.decommission(hsmId, awaitsAudit))
    },
    zeroizeHsm: async ({ hsmId }) => nothing(await zeroizeHsm(hsmId)),
  }

  const control = serveControl(env, { ...options, handlers })
  await slots.openAll((await options.storage.list()).filter(HsmIdCodec.is))

  return {
    availabilityZone: options.availabilityZone,
    describe: slots.describe,
    hsm: slots.running,
    hsmIds: slots.ids,
    crashHsm: slots.crash,
    restartHsm: slots.restart,
    whileOff: slots.whileOff,
    zeroizeHsm,
    crash: async () => {
      control.close()
      await slots.end('crash')
    },
    stop: async () => {
      control.close()
      await slots.end('stop')
    },
  }
}
