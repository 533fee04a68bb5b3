import * as E from 'fp-ts/lib/Either.js'
import { type Tagged, toBase64, utf8Bytes } from '@hsmlab/base'
import { encodeHsmFact, type HsmEvent, type HsmIdentity, type HsmProvisioned } from '@hsmlab/domain/hsm'
import type { HsmId } from '@hsmlab/domain'
import type { DecodeError } from '@hsmlab/event-sourcing'
import type { ControlReplyOf, ControlRequestOf } from '@hsmlab/protocol'
import {
  type EventStore,
  type OpenFailure,
  describeOpenFailure,
  type ReadFailure,
  openEventStore,
  restoreLog,
  type LogOwner,
} from '@hsmlab/event-store'
import { encodeClusterKey, makeClusterKey, privateBytesOf } from '../keys/cluster-key.ts'
import { clusterKeyOf } from '../backup/content.ts'
import { createDeviceKeys, type DeviceKeyFailure, type DeviceKeys, readDeviceKeys } from './device-key.ts'
import type { Hsm } from './hsm.ts'
import type { DeviceHome } from '@hsmlab/ports'
import type { HsmEnv } from './hsm-env.ts'
import { hsmFold, type HsmLog, hsmLog, timedFacts } from '../log/hsm-log.ts'
import { hashPassword } from '../operations/passwords.ts'
import type { FactUnreadable } from '../log/recent-facts.ts'
import { runHsm, type RunningHsmOptions } from './running-hsm.ts'
import { PURPOSE, type Sealer, sealerUnder } from '../keys/sealer.ts'
import { passesSelfTest } from './self-test.ts'

/** The initial password of the PRECO ("Activate the cluster in AWS CloudHSM"). */
const PRECO_PASSWORD = 'password'
const PRECO_NAME = 'admin'
const MASKING_KEY_SIZE = 32
const SERIAL_NUMBER_SIZE = 6

export type HsmOpenFailure =
  | DeviceKeyFailure
  | OpenFailure
  | ReadFailure
  | FactUnreadable
  /** The log belongs to an HSM whose provisioning was never completed. */
  | Tagged<'HsmUnprovisioned'>
  /** The crypto processor gives wrong answers, or its random number generator repeats itself. */
  | Tagged<'SelfTestFailed'>

export type HsmWatch = Pick<RunningHsmOptions, 'failed' | 'notify' | 'addresses'>

/** One sentence for the operator of the HSM. */
export const describeHsmFailure = (failure: HsmOpenFailure, hsmId: string): string => {
  switch (failure._tag) {
    case 'DeviceKeyMissing':
      return `The device key of ${hsmId} is missing.`
    case 'DeviceKeyMalformed':
      return `The device key of ${hsmId} is damaged.`
    case 'FactUnreadable':
      return `Record ${failure.position} of ${hsmId}'s log cannot be read: ${describeDecodeError(failure.cause)}.`
    case 'HsmUnprovisioned':
      return `The provisioning of ${hsmId} was never completed.`
    case 'SelfTestFailed':
      return `${hsmId} has failed its self-test.`
    case 'StoreStopped':
      return `The log of ${hsmId} takes no more records.`
    default:
      return describeOpenFailure(failure, hsmId)
  }
}

/**
 * The meaning of a failure for the HSM. `unfinished`: its provisioning must start again. `stopped`: its content is
 * intact, and a later start may succeed. `failed`: its content is lost on this storage.
 */
export const gravityOf = (failure: HsmOpenFailure): 'unfinished' | 'stopped' | 'failed' => {
  switch (failure._tag) {
    case 'HsmUnprovisioned':
      return 'unfinished'
    case 'StoreLocked':
    case 'StoreFull':
    case 'StoreUnavailable':
    case 'StoreStopped':
    case 'SelfTestFailed':
    case 'FactUnreadable':
      return 'stopped'
    case 'DeviceKeyMissing':
    case 'DeviceKeyMalformed':
    case 'StoreMissing':
    case 'StoreDamaged':
    case 'LogDamaged':
    case 'LogRolledBack':
    case 'LogMissing':
    case 'LogForeign':
    case 'HeadFileDamaged':
      return 'failed'
  }
}

const describeDecodeError = (error: DecodeError): string => {
  switch (error._tag) {
    case 'UnknownType':
      return `it is of an unknown type (${error.type})`
    case 'UnknownVersion':
      return `${error.type} is of a newer version (${error.version}) than this program knows`
    case 'Malformed':
      return `${error.type} is malformed`
  }
}

/** The sealer of a zeroised HSM has a key of zeros. No secret was ever sealed under that key, so it opens nothing. */
const sealerOf = (env: HsmEnv, { sealingKey }: DeviceKeys): Sealer =>
  sealerUnder(env.engine, env.random, sealingKey ?? new Uint8Array(MASKING_KEY_SIZE))

/** The first events of a blank HSM, with its own keys sealed in them. */
const provisioned = (env: HsmEnv, sealer: Sealer, request: ControlRequestOf<'provisionHsm'>): HsmProvisioned => {
  const identityKey = env.engine.ed25519.generate()
  const staticKey = env.engine.x25519.generate()
  const serialNumber = env.random.bytes(SERIAL_NUMBER_SIZE).toHex()
  return {
    type: 'HsmProvisioned',
    hsmId: request.hsmId,
    clusterId: request.clusterId,
    lane: request.lane,
    availabilityZone: request.availabilityZone,
    eniIp: request.eniIp,
    hsmType: request.hsmType,
    mode: request.mode,
    serialNumber: serialNumber.toUpperCase(),
    identityKey: toBase64(identityKey.publicKey),
    sealedIdentityKey: sealer.seal(PURPOSE.identityKey, identityKey.privateKey),
    staticKey: toBase64(staticKey.publicKey),
    sealedStaticKey: sealer.seal(PURPOSE.staticKey, staticKey.privateKey),
    controllerKey: request.controllerKey,
  }
}

/** Generates the cluster's keys. Only the first HSM does this, and the others get the keys from a backup. */
const initialized = async (env: HsmEnv, sealer: Sealer): Promise<HsmEvent> => {
  const clusterKey = await makeClusterKey(env.engine, env.settings)
  const clusterKeyBytes = encodeClusterKey(clusterKey)
  return {
    type: 'HsmInitialized',
    maskingKeyId: env.random.bytes(8).toHex(),
    sealedMaskingKey: sealer.seal(PURPOSE.maskingKey, env.random.bytes(MASKING_KEY_SIZE)),
    sealedClusterKey: sealer.seal(PURPOSE.clusterKey, clusterKeyBytes),
    precoVerifier: await hashPassword({ ...env, sealer }, PRECO_NAME, utf8Bytes(PRECO_PASSWORD)),
  }
}

/** Provisions an HSM in empty storage. If the storage already has a log, opens that HSM. */
export const createHsm = async (
  env: HsmEnv,
  home: DeviceHome,
  request: ControlRequestOf<'provisionHsm'>,
): Promise<E.Either<HsmOpenFailure, void>> => {
  const keys = await createDeviceKeys(home.deviceKey, env)
  if (E.isLeft(keys)) return keys
  const sealer = sealerOf(env, keys.right)
  const options = { create: true, macKey: keys.right.macKey, identity: request.hsmId }
  const store = await openEventStore({ disk: home.disk, primitives: env.engine }, options)
  if (E.isLeft(store)) return store
  const begin: ReadonlyArray<HsmEvent> = request.first
    ? [provisioned(env, sealer, request), await initialized(env, sealer)]
    : [provisioned(env, sealer, request)]
  const appended = store.right.append(0, timedFacts(env.clock, begin).map(encodeHsmFact))
  const durable = E.isRight(appended) ? await appended.right.durable() : undefined
  const closed = await store.right.close()
  if (durable === undefined) return E.left({ _tag: 'HsmUnprovisioned' })
  if (E.isLeft(durable)) return durable
  return E.isLeft(closed) ? closed : E.right(undefined)
}

type OpenDevice = Readonly<{ log: HsmLog; identity: HsmIdentity; deviceKeys: DeviceKeys; sealer: Sealer }>

/**
 * Opens the store. If its files cannot be opened but contain every record, as when `CURRENT` or `MANIFEST` is missing, the store is
 * rebuilt, because the HSM may have the only copy of its keys.
 */
const openStore = async ({ engine, logger }: HsmEnv, { disk, replacement }: DeviceHome, owner: LogOwner) => {
  const env = { disk, primitives: engine }
  const open = async () => {
    const fold = hsmFold()
    return { fold, store: await openEventStore(env, { ...owner, create: false, replay: fold.replay }) }
  }
  const recovered = await replacement?.recover()
  if (recovered !== undefined && E.isLeft(recovered)) return { fold: hsmFold(), store: recovered }
  const first = await open()
  if (replacement === undefined || E.isRight(first.store) || first.store.left._tag !== 'StoreDamaged') return first
  const restored = await restoreLog({ ...env, replacement }, owner)
  if (E.isLeft(restored))
    return { ...first, store: E.left<OpenFailure, EventStore>({ _tag: 'StoreUnavailable', cause: restored.left }) }
  if (restored.right === undefined) return first
  logger.log('warn', 'the files of a log were damaged, and are restored without a loss', {
    hsmId: owner.identity,
    keptIn: restored.right,
  })
  return open()
}

const openLog = async (env: HsmEnv, home: DeviceHome, hsmId: HsmId): Promise<E.Either<HsmOpenFailure, OpenDevice>> => {
  const deviceKeys = await readDeviceKeys(home.deviceKey)
  if (E.isLeft(deviceKeys)) return deviceKeys
  const { fold, store } = await openStore(env, home, { macKey: deviceKeys.right.macKey, identity: hsmId })
  if (E.isLeft(store)) return store
  const log = await hsmLog(store.right, fold, env.clock)
  const identity = E.isRight(log) ? log.right.state.identity : undefined
  if (E.isLeft(log) || identity === undefined) {
    // The caller gets the first failure, even if closing fails too.
    void (await store.right.close())
    return E.isLeft(log) ? log : E.left({ _tag: 'HsmUnprovisioned' })
  }
  const begun = await begin(deviceKeys.right, log.right)
  if (E.isLeft(begun)) {
    // An HSM that cannot write its log must not serve, because the failure would stay unnoticed.
    // The caller gets the first failure, even if closing fails too.
    void (await store.right.close())
    return begun
  }
  return E.right({ log: log.right, identity, deviceKeys: deviceKeys.right, sealer: sealerOf(env, deviceKeys.right) })
}

/** Logs the start. If a power cut interrupted a zeroization, logs its event. The owner destroys a key that is left. */
const begin = async (
  deviceKeys: DeviceKeys,
  { append, state, store, revision }: HsmLog,
): Promise<E.Either<HsmOpenFailure, unknown>> => {
  const wasZeroized = state.phase === 'ZEROIZED'
  const isKeyGone = deviceKeys.sealingKey === undefined
  append([{ type: 'HsmBooted', bootCounter: store.bootCounter }])
  if (isKeyGone && !wasZeroized) append([{ type: 'HsmZeroized' }])
  return store.whenDurable(revision())
}

/** Verifies and folds the log of an HSM, and starts the HSM on it. */
export const openHsm = async (
  env: HsmEnv,
  home: DeviceHome,
  hsmId: HsmId,
  watch: HsmWatch,
): Promise<E.Either<HsmOpenFailure, Hsm & Readonly<{ identityOf: () => Promise<IdentityReply> }>>> => {
  if (!passesSelfTest(env)) return E.left({ _tag: 'SelfTestFailed' })
  const opened = await openLog(env, home, hsmId)
  if (E.isLeft(opened)) return opened
  const { log, identity, sealer } = opened.right
  const hsm = runHsm(env, { home, ...opened.right, ...watch })
  return E.right({ ...hsm, identityOf: async () => identityReply(env, log, identity, sealer) })
}

export type IdentityReply = ControlReplyOf<'provisionHsm'>

/** The description of a provisioned HSM for the controller. The first HSM adds its certificates. */
const identityReply = (env: HsmEnv, log: HsmLog, identity: HsmIdentity, sealer: Sealer): IdentityReply => {
  const { serialNumber, identityKey } = identity
  const clusterKey = log.state.phase === 'UNINITIALIZED' ? clusterKeyOf(log.state, sealer) : undefined
  const privateBytes = clusterKey === undefined ? undefined : privateBytesOf(clusterKey)
  if (privateBytes === undefined) return { serialNumber, identityKey }
  const certificates = env.hardware.issueIdentity({
    clusterKey: privateBytes,
    serialNumber,
    partition: 1,
    mode: identity.mode,
    nowMicros: env.clock.wallMicros(),
  })
  return { serialNumber, identityKey, certificates }
}
