import * as E from 'fp-ts/lib/Either.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { fromBase64, toBase64, utf8Bytes } from '@hsmlab/base'
import type { HsmId, AvailabilityZone, ClusterId } from '@hsmlab/domain'
import type { X25519KeyPair } from '@hsmlab/crypto'
import type { HasBus, HasCryptoEngine, HasLogger, HasRandom } from '@hsmlab/ports'
import {
  BACKUP_CHUNK_SIZE_MAX,
  type ControlOperationName,
  type ControlRefusal,
  type HsmCondition,
  type HsmDescription,
  type IdentityCertificates,
} from '@hsmlab/protocol'
import { type ControlHandlers, serveControl, type ControlServer } from '@hsmlab/control-channel'

/** An HSM without cryptography, for tests of the controller. */
export type ScriptedHsm = {
  readonly hsmId: HsmId
  readonly clusterId: ClusterId
  readonly lane: number
  readonly hsmType: string
  condition: HsmCondition
  activated: boolean
  membership: string | undefined
  membershipVersion: number
  certificate: string | undefined
  /** A stand-in for the HSM's users and keys. Backups contain it. */
  content: string
  /** The hsm-node does not list an HSM that is switched off, and refuses to describe it. */
  isOff?: boolean
}

export type ScriptedHsmNode = Readonly<{
  hsms: Map<HsmId, ScriptedHsm>
  /** The names of the received commands in order, excluding describe requests. */
  commands: ControlOperationName[]
  /** Refuses the next `times` commands of this name. */
  refuse: (name: ControlOperationName, refusal: ControlRefusal, times: number) => void
  /** Delays the transfer of backups until the returned function is called. */
  holdBackups: () => () => void
  /** Activates the cluster on this HSM, as `cluster activate` does. */
  activate: (hsmId: HsmId) => void
  notify: ControlServer['notify']
  /** Switches the hsm-node off. Its HSMs keep their content. */
  down: () => void
  up: () => void
}>

export type ScriptedHsmNodeOptions = Readonly<{
  availabilityZone: AvailabilityZone
  hsmNodeKey: X25519KeyPair
  controllerKey: Uint8Array
  certificatesOf: (hsmId: HsmId) => IdentityCertificates
}>

const OK = E.right({})
const refusal = (code: ControlRefusal['code'], message: string) => E.left<ControlRefusal>({ code, message })

/** An hsm-node that obeys every command at once, for tests of the controller. */
export const scriptedHsmNode = (
  env: HasBus & HasCryptoEngine & HasRandom & HasLogger,
  { availabilityZone, hsmNodeKey, controllerKey, certificatesOf }: ScriptedHsmNodeOptions,
): ScriptedHsmNode => {
  const { engine } = env
  const hsms = new Map<HsmId, ScriptedHsm>()
  const commands: ControlOperationName[] = []
  const refusals = new Map<ControlOperationName, { refusal: ControlRefusal; times: number }>()
  let backup = new Uint8Array(0)
  let written = new Uint8Array(0)
  let held: Promise<void> | undefined
  let control: ControlServer | undefined

  const digestOf = (bytes: Uint8Array) => toBase64(engine.sha256(bytes))

  const describe = (hsm: ScriptedHsm): HsmDescription => ({
    clusterId: hsm.clusterId,
    hsmId: hsm.hsmId,
    condition: hsm.condition,
    activated: hsm.activated,
    position: 1,
    membershipVersion: hsm.membershipVersion,
    keys: 0,
    users: 0,
    digest: digestOf(utf8Bytes(hsm.content)),
    lag: {},
  })

  /** Records the command and calls `answer`, unless the command is refused or the HSM is unknown. */
  const onHsm = async <A>(
    name: ControlOperationName,
    hsmId: HsmId,
    answer: (hsm: ScriptedHsm) => E.Either<ControlRefusal, A>,
  ): Promise<E.Either<ControlRefusal, A>> => {
    commands.push(name)
    const scripted = refusals.get(name)
    if (scripted !== undefined && scripted.times > 0) {
      scripted.times -= 1
      return E.left(scripted.refusal)
    }
    const hsm = hsms.get(hsmId)
    if (hsm === undefined) return refusal('unknownHsm', `This zone has no ${hsmId}.`)
    return hsm.condition === 'zeroized' ? refusal('wrongCondition', 'The HSM is zeroized.') : answer(hsm)
  }

  const handlers: ControlHandlers = {
    provisionHsm: async ({ hsmId, clusterId, lane, hsmType, first }) => {
      if (!hsms.has(hsmId)) {
        hsms.set(hsmId, {
          hsmId,
          clusterId,
          lane,
          hsmType,
          condition: 'provisioned',
          activated: false,
          membership: undefined,
          membershipVersion: 0,
          certificate: undefined,
          content: first ? `made by ${hsmId}` : '',
        })
      }
      return onHsm('provisionHsm', hsmId, () =>
        E.right({
          serialNumber: `SN-${hsmId}`,
          identityKey: toBase64(engine.sha256(utf8Bytes(hsmId))),
          ...(first ? { certificates: certificatesOf(hsmId) } : {}),
        }),
      )
    },
    installClusterCertificate: ({ hsmId, certificate }) =>
      onHsm('installClusterCertificate', hsmId, (hsm) => {
        hsm.certificate = certificate
        hsm.condition = 'initialized'
        return OK
      }),
    takeBackup: ({ hsmId, backupId }) =>
      onHsm('takeBackup', hsmId, (hsm) => {
        backup = utf8Bytes(hsm.content).slice()
        return E.right({ backupId, size: backup.length, digest: digestOf(backup), position: 1 })
      }),
    readBackup: async ({ offset }) => {
      await held
      return E.right({ bytes: toBase64(backup.subarray(offset, offset + BACKUP_CHUNK_SIZE_MAX)) })
    },
    writeBackup: ({ hsmId, offset, bytes }) =>
      onHsm('writeBackup', hsmId, () => {
        written = concatBytes(written.subarray(0, offset), fromBase64(bytes))
        return OK
      }),
    restoreBackup: ({ hsmId, size, digest }) =>
      onHsm('restoreBackup', hsmId, (hsm) => {
        if (written.length !== size || digestOf(written) !== digest) return refusal('damaged', 'The backup is damaged.')
        hsm.content = `restored: ${[...written].map((byte) => String.fromCharCode(byte)).join('')}`
        hsm.condition = 'restored'
        hsm.activated = true
        return OK
      }),
    installMembership: ({ hsmId, document }) =>
      onHsm('installMembership', hsmId, (hsm) => {
        hsm.membership = document
        hsm.membershipVersion = (JSON.parse(document) as { version: number }).version
        if (hsm.condition === 'restored') hsm.condition = 'serving'
        return OK
      }),
    describeHsm: async ({ hsmId }) => {
      const hsm = hsms.get(hsmId)
      if (hsm?.isOff === true) return refusal('damaged', `${hsmId} is switched off.`)
      return hsm === undefined ? refusal('unknownHsm', `This zone has no ${hsmId}.`) : E.right(describe(hsm))
    },
    describeHsmNode: async () =>
      E.right({ hsms: [...hsms.values()].filter(({ isOff }) => isOff !== true).map(describe) }),
    handOverHsm: ({ hsmId }) =>
      onHsm('handOverHsm', hsmId, (hsm) => {
        hsm.condition = 'draining'
        return E.right({ position: 1 })
      }),
    takeInHsm: ({ hsmId }) => onHsm('takeInHsm', hsmId, () => OK),
    decommissionHsm: async ({ hsmId }) => {
      commands.push('decommissionHsm')
      hsms.delete(hsmId)
      return OK
    },
    zeroizeHsm: ({ hsmId }) =>
      onHsm('zeroizeHsm', hsmId, (hsm) => {
        hsm.condition = 'zeroized'
        return OK
      }),
  }

  const up = (): void => {
    control ??= serveControl(env, { availabilityZone, hsmNodeKey, controllerKey, handlers })
  }
  const notify: ControlServer['notify'] = (notification) => control?.notify(notification)
  up()

  return {
    hsms,
    commands,
    refuse: (name, refusal, times) => void refusals.set(name, { refusal, times }),
    holdBackups: () => {
      let release: (() => void) | undefined
      held = new Promise((resolve) => void (release = resolve))
      return () => release?.()
    },
    activate: (hsmId) => {
      const hsm = hsms.get(hsmId)
      if (hsm === undefined) return
      hsm.activated = true
      hsm.condition = 'serving'
      notify({ hsmId, what: 'activated' })
    },
    notify,
    down: () => {
      control?.close()
      control = undefined
    },
    up,
  }
}
