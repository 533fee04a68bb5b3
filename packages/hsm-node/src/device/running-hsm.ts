import * as E from 'fp-ts/lib/Either.js'
import { canonicalHsmState, type HsmIdentity, type HsmPhase, inLimitedWrite, rootDigest } from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import { type Base64, fromBase64, toBase64, utf8Bytes } from '@hsmlab/event-sourcing'
import { type DeviceHome, inTime, type StoreFailure } from '@hsmlab/ports'
import type { ControlNotification, HsmCondition, HsmDescription, Member, SessionRequest } from '@hsmlab/protocol'
import { type Addresses, zoneAddresses } from '../node/addresses.ts'
import { withinCapacity } from './capacity.ts'
import { type ChannelServer, serveChannels } from '../channel/channel-server.ts'
import { keepSnapshots } from '@hsmlab/event-store'
import { refuse } from '@hsmlab/pkcs11'
import { contentOperations, written } from '../backup/content-operations.ts'
import { destroySealingKey, type DeviceKeys } from './device-key.ts'
import { handleAllocator } from '../keys/handle-allocator.ts'
import { type Hsm, type HsmAnswer, refusal } from './hsm.ts'
import type { HsmCore } from './hsm-core.ts'
import type { HsmEnv } from './hsm-env.ts'
import type { HsmLog } from '../log/hsm-log.ts'
import { encodeHsmSnapshot } from '../log/hsm-snapshot.ts'
import { publishLog } from '../log/log-publisher.ts'
import { maskingKey, type MaskingKey } from '../keys/masking-key.ts'
import { helloOf, readMembership } from '../peers/membership.ts'
import { admission } from '../operations/mtls-operations.ts'
import { openKeys } from '../keys/open-keys.ts'
import { answerRequest } from '../operations/operations.ts'
import { loginState } from '../operations/passwords.ts'
import { startPeerSync } from '../peers/peer-sync.ts'
import type { Answer } from '../operations/reply.ts'
import { PURPOSE, type Sealer } from '../keys/sealer.ts'
import { closeSession, endSession } from '../operations/session-operations.ts'
import { tokensHeld } from '../operations/token-operations.ts'
import { sessionTable } from '../channel/session-table.ts'

export type RunningHsmPart = Readonly<{
  home: DeviceHome
  log: HsmLog
  identity: HsmIdentity
  deviceKeys: DeviceKeys
  sealer: Sealer
  /** Called when the log can no longer be written. The owner stops this HSM and opens it again. */
  failed: (why: StoreFailure) => void
  notify: (what: ControlNotification['what']) => void
  /** The addresses of the zone. Default: this HSM alone uses them. */
  addresses?: Addresses
}>

/** The most records that a start folds, beside the records written during the last snapshot. */
const SNAPSHOT_AFTER_RECORDS = 5000
/** The answer to requests that were still queued when the HSM ended. */
const SWITCHED_OFF = refuse('CKR_DEVICE_ERROR', 'The HSM was switched off.')
/** The wait of a joining HSM before it asks its peers again, in milliseconds. */
const JOIN_RETRY_MILLIS = 200
/** The time that a stopping HSM gives the feed for the end of its log, in milliseconds. */
const FAREWELL_MILLIS = 1000

/** The masking key, opened at its first use; dropped with the content. */
const maskingKeyIn = (
  { engine, random }: HsmEnv,
  { state }: HsmLog,
  sealer: Sealer,
): Readonly<{ get: () => MaskingKey | undefined; drop: () => void }> => {
  let masking: MaskingKey | undefined
  const get = (): MaskingKey | undefined => {
    const { sealedMaskingKey, maskingKeyId } = state
    if (sealedMaskingKey === undefined || maskingKeyId === undefined) return undefined
    if (masking !== undefined) return masking
    const key = sealer.open(PURPOSE.maskingKey, sealedMaskingKey)
    if (key !== undefined) masking = maskingKey(engine, random, maskingKeyId, key)
    return masking
  }
  const drop = (): void => {
    masking?.wipe()
    masking = undefined
  }
  return { get, drop }
}

/** Runs one HSM on its open log. */
export const runHsm = (env: HsmEnv, part: RunningHsmPart): Hsm => {
  const { log, identity, sealer, addresses = zoneAddresses() } = part
  const { state, store } = log
  const { hsmId, clusterId, availabilityZone } = identity
  const { clock, engine, logger } = env
  const sessions = sessionTable(hsmId, store.bootCounter)
  const staticPrivate = sealer.open(PURPOSE.staticKey, identity.sealedStaticKey)
  const identityPrivate = sealer.open(PURPOSE.identityKey, identity.sealedIdentityKey)
  const masking = maskingKeyIn(env, log, sealer)
  let membership = state.membership === undefined ? undefined : readMembership(state.membership.document)
  let hello: Uint8Array | undefined
  let channels: ChannelServer | undefined
  let serving = false
  let draining = false
  let ended = false
  let lastPhase: HsmPhase = state.phase

  const core: HsmCore = {
    ...env,
    log: {
      ...log,
      // Only requests of clients pass here. Copies from peers and backups do not.
      commit: (decision, applied) =>
        log.commit(membership?.limitedWrite === true ? inLimitedWrite(decision) : decision, applied),
    },
    sessions,
    sealer,
    handles: handleAllocator(log),
    openKeys: openKeys(state, engine, masking.get),
    maskingKey: masking.get,
    mode: () => (identity.mode === 'FIPS' && env.settings.mlDsaInFips === true ? 'FIPS_WITH_ML_DSA' : identity.mode),
    atWork: { times: undefined },
    isMutual: (channelId) => channels?.isMutual(channelId) === true,
    dropOthers: () => channels?.dropOthers(),
  }

  /** Leaves out members of another incarnation: one side holds keys that the restored cluster has given up. */
  const peers = (): ReadonlyArray<Member> => {
    const members = membership?.members ?? []
    const own = members.find((member) => member.hsmId === hsmId)?.incarnation
    return members.filter((member) => member.hsmId !== hsmId && member.incarnation === own)
  }
  const sync = startPeerSync(env, { clusterId, hsmId, availabilityZone, log, maskingKey: masking.get, peers })
  const publisher =
    identityPrivate === undefined
      ? undefined
      : publishLog(env, {
          clusterId,
          hsmId,
          availabilityZone,
          log,
          identityKey: identity.identityKey,
          identityPrivateKey: identityPrivate,
        })

  const snapshots = keepSnapshots(store, {
    covered: log.base.covered,
    everyRecords: () => env.settings.snapshotAfterRecords ?? SNAPSHOT_AFTER_RECORDS,
    take: async () => {
      const audited = await publisher?.auditProgress()
      const revision = log.revision()
      return { revision, state: await encodeHsmSnapshot(clock, state, audited) }
    },
    failed: ({ _tag: why }) => logger.log('warn', 'a snapshot could not be kept', { hsmId, why }),
  })
  const endStopped = store.onStopped(part.failed)
  const endCommitted = store.onCommitted(() => {
    const phase = log.durablePhase()
    if (lastPhase === 'INITIALIZED' && phase === 'ACTIVE') part.notify('activated')
    lastPhase = phase
  })

  const isZeroized = (): boolean => state.phase === 'ZEROIZED' || part.deviceKeys.sealingKey === undefined
  const isMember = (): boolean => membership?.members.some((member) => member.hsmId === hsmId) === true

  const beat = () => ({
    membershipVersion: state.membership?.version ?? 0,
    position: store.durableHead().revision,
    serving: serving && !draining,
    outstanding: channels?.outstanding() ?? 0,
  })

  const answerNow = (channelId: string, request: SessionRequest): Answer | Promise<Answer> =>
    ended ? SWITCHED_OFF : answerRequest(core, channelId, serving && !draining, request)
  const { capacity } = env.settings
  const answer = capacity === undefined ? answerNow : withinCapacity(core, capacity, answerNow)

  /** Before it serves, an HSM compares its keys with every peer that it reaches. */
  const join = async (): Promise<void> => {
    if (ended || serving || isZeroized()) return
    const isReady = state.phase === 'INITIALIZED' || (await sync.roundWithAll())
    if (ended || isZeroized()) return
    serving = isReady
    if (!serving) clock.after(JOIN_RETRY_MILLIS, () => void join())
    else logger.log('info', 'the HSM serves', { hsmId, position: log.revision() })
  }

  /** Opens the HSM to clients when it is initialised, a member, and has its keys. */
  const openForClients = async (): Promise<void> => {
    const isReady = state.phase === 'INITIALIZED' || state.phase === 'ACTIVE'
    if (ended || !isReady || !isMember() || staticPrivate === undefined) return
    hello = helloOf(identity, state)
    if (hello === undefined || channels !== undefined) return
    channels = serveChannels(env, {
      clusterId,
      hsmId,
      availabilityZone,
      eniIp: identity.eniIp,
      addresses,
      staticKey: { privateKey: staticPrivate, publicKey: fromBase64(identity.staticKey) },
      hello: () => hello,
      admit: (payload, ephemeralKey) => admission(env, state, identity, payload, ephemeralKey),
      answer,
      beat,
      isInUse: (channelId) => sessions.ofChannel(channelId).some(({ user }) => user !== undefined),
      ended: (channelId) => {
        for (const session of sessions.ofChannel(channelId)) void endSession(core, session)
      },
    })
    await join()
  }

  const condition = (): HsmCondition => {
    if (isZeroized()) return 'zeroized'
    if (draining) return 'draining'
    if (state.phase === 'BLANK' || state.phase === 'UNINITIALIZED') return 'provisioned'
    if (state.phase === 'INITIALIZED') return 'initialized'
    if (!isMember()) return 'restored'
    return serving ? 'serving' : 'joining'
  }

  const describe = (): HsmDescription => ({
    clusterId,
    hsmId,
    condition: condition(),
    activated: log.durablePhase() === 'ACTIVE',
    position: store.durableHead().revision,
    membershipVersion: state.membership?.version ?? 0,
    keys: state.keys.size,
    users: state.users.size,
    digest: toBase64(rootDigest(log.keys.digest())),
    lag: sync.takenIn(),
    sessions: sessions.count(),
    sessionKeys: sessions.keyCount().keys,
    ...(channels === undefined ? {} : { served: channels.served() }),
  })

  const closeChannels = (): void => {
    channels?.close()
    channels = undefined
  }

  /** Stops serving, because the cluster has removed this HSM. */
  const fence = (): void => {
    serving = false
    closeChannels()
    for (const session of sessions.all()) void endSession(core, session)
  }

  const installMembership = async (document: string, signature: Base64): HsmAnswer<void> => {
    const controllerKey = fromBase64(identity.controllerKey)
    if (!engine.ed25519.verify(controllerKey, utf8Bytes(document), fromBase64(signature))) {
      return refusal('malformed', 'The membership is not signed by the controller.')
    }
    const next = readMembership(document)
    if (next?.clusterId !== clusterId)
      return refusal('malformed', 'The membership is malformed or belongs to another cluster.')
    const isNews = (state.membership?.version ?? -1) < next.version
    const stored = await written(
      log,
      isNews ? [{ type: 'MembershipInstalled', document, signature, membershipVersion: next.version }] : [],
    )
    if (E.isLeft(stored)) return stored
    if (isNews && next.version > (membership?.version ?? -1)) membership = next
    if (isNews) channels?.announce()
    if (!isMember()) fence()
    else if (channels === undefined) await openForClients()
    else hello = helloOf(identity, state)
    return E.right(undefined)
  }

  const takeIn: Hsm['takeIn'] = async (from) =>
    serving && (await sync.takeIn(from)) === 'done'
      ? E.right(undefined)
      : refusal('unready', `The keys of ${from.hsmId} could not be replicated.`)

  const handOver: Hsm['handOver'] = async () => {
    draining = true
    if (peers().length === 0 || (await sync.handOver())) return E.right({ position: store.durableHead().revision })
    return refusal('unready', 'No peer answers, or a peer could not replicate the keys of this HSM.')
  }

  const end = (): void => {
    ended = true
    sync.close()
    publisher?.close()
    closeChannels()
    snapshots.close()
    endStopped()
    endCommitted()
    core.openKeys.closeAll()
    masking.drop()
  }

  /** Stops serving first, then removes the content from the state, then destroys the sealing key. */
  const zeroize = async (): HsmAnswer<void> => {
    serving = false
    closeChannels()
    for (const session of sessions.all()) sessions.remove(session)
    core.openKeys.closeAll()
    const stored = await written(log, isZeroized() ? [] : [{ type: 'HsmZeroized' }])
    masking.drop()
    const destroyed = await destroySealingKey(part.home.deviceKey, part.deviceKeys)()
    sealer.destroy()
    staticPrivate?.fill(0)
    if (E.isLeft(destroyed)) return refusal('damaged', 'The sealing key could not be destroyed.')
    if (E.isLeft(stored)) logger.log('warn', 'the event of the zeroisation could not be logged', { hsmId })
    return E.right(undefined)
  }

  void openForClients()

  return {
    hsmId,
    clusterId,
    describe,
    ...contentOperations(env, { log, identity, sealer, isServing: () => serving }),
    installMembership,
    handOver,
    takeIn,
    zeroize,
    keyHandles: () => [...state.keys.keys()],
    quorumTokens: () => tokensHeld(core),
    loginState: ({ username, role, password }) =>
      loginState(core, state.users.get(username as Username), role, password),
    store,
    canonicalState: async () => {
      // A busy HSM always has records on their way to the disk, so this waits only for those of the state that it took.
      const live = { revision: log.revision(), state: canonicalHsmState(state) }
      return (await log.settled()) === false ? refusal('damaged', 'The HSM could not write its log.') : E.right(live)
    },
    stop: async () => {
      if (ended) return
      draining = true
      const open = [...sessions.all()]
      await Promise.all(open.map((session) => closeSession(core, session)))
      await log.settled()
      if (publisher !== undefined) await inTime(clock, FAREWELL_MILLIS, publisher.drained())
      await snapshots.finish()
      end()
      await store.close()()
    },
    crash: async () => {
      if (ended) return
      end()
      await store.close()()
    },
  }
}
