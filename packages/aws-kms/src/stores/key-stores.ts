import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { Application, ClusterClient } from '@hsmlab/client'
import type { AccountRegion, ClientPlace } from '@hsmlab/domain/cluster'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import { inTime } from '@hsmlab/ports'
import { change, decided, type Kms } from '../kms.ts'
import { invalidState, refuse } from '../refusals.ts'
import type { Attachment, ConnectionErrorCode, KmsEvent } from '../state/events.ts'
import type { KeyStore, KmsKey } from '../state/state.ts'
import {
  type Backing,
  BACKING_ID_BYTES,
  cannotReach,
  decryptInHsm,
  destroyInHsm,
  encryptInHsm,
  type HsmRefusal,
  lockedOut,
  makeBackingKey,
  randomInHsm,
} from './backing-key.ts'
import { activeZones, attach, type CallAws, describeCluster, detach } from './customer-cluster.ts'
import { drawPassword, logIn, openKmsApplication, rotatePassword, takeOver } from './kmsuser.ts'

/** Connects to a cluster from these network locations. Without any location, the client can reach all HSMs. */
export type OpenClient = (
  cluster: Readonly<{ clusterId: string; trustAnchor: string }>,
  places: ReadonlyArray<ClientPlace>,
) => ClusterClient

export type StoresEnv = Readonly<{ callAws: CallAws; openClient: OpenClient }>

/** The connections of KMS to the customers' clusters. */
export interface KeyStores {
  readonly seal: (key: KmsKey, associatedData: Uint8Array, plaintext: Uint8Array) => Promise<Outcome<Uint8Array>>
  readonly open: (key: KmsKey, associatedData: Uint8Array, sealed: Uint8Array) => Promise<Outcome<Uint8Array>>
  readonly random: (key: KmsKey, count: number) => Promise<Outcome<Uint8Array>>
  readonly randomOf: (store: KeyStore, count: number) => Promise<Outcome<Uint8Array>>
  readonly makeBackingKey: (
    accountRegion: AccountRegion,
    storeId: string,
    arn: string,
    value?: Uint8Array,
  ) => Promise<Outcome<Backing>>
  /** Returns false if the key may still be in the HSMs. */
  readonly destroyBackingKey: (key: KmsKey) => Promise<boolean>
  /** Connects a store that is CONNECTING; resolves when it is CONNECTED or FAILED. */
  readonly connect: (storeId: string) => Promise<void>
  /** Closes the connection of a store that is DISCONNECTING. */
  readonly disconnect: (storeId: string) => Promise<void>
  /** Resumes connection changes that a stop or a crash interrupted. */
  readonly resume: () => void
  readonly close: () => Promise<void>
}

type Session = Readonly<{ client: ClusterClient; application: Application }>

/** The HSM client retries for ten seconds, which is too long for many HTTP clients. KMS fails earlier, so that callers can retry. */
const ANSWER_MILLIS_MAX = 5000

const passwordName = (storeId: string): string => `password of ${storeId}`
export const sealPassword = ({ vault }: Pick<Kms, 'vault'>, storeId: string, password: string) =>
  vault.seal(passwordName(storeId), utf8Bytes(password))

const placesOf = (attachment: Attachment | undefined, account: string, securityGroup?: string) =>
  (attachment?.interfaces ?? []).map(({ subnetId, address }): ClientPlace => ({
    subnetId,
    address,
    account,
    groups: [attachment?.groupId ?? '', securityGroup ?? 'cluster'],
  }))

export const keyStores = ({ callAws, openClient }: StoresEnv, kmsOf: () => Kms): KeyStores => {
  const sessions = new Map<string, Session>()
  const opening = new Map<string, Promise<E.Either<ConnectionErrorCode, Session>>>()

  const storeNow = (storeId: string): KeyStore | undefined => kmsOf().log.state().stores.get(storeId)
  const keep = (event: KmsEvent) => change(kmsOf(), () => decided([event], undefined))
  const passwordsOf = ({ storeId, sealedPasswords }: KeyStore): ReadonlyArray<Uint8Array> =>
    sealedPasswords.map((sealed) => kmsOf().vault.open(passwordName(storeId), sealed))

  const end = async (storeId: string): Promise<void> => {
    const session = sessions.get(storeId)
    sessions.delete(storeId)
    await session?.application.close()
    await session?.client.close()
  }

  const begin = async (store: KeyStore, enter: typeof logIn): Promise<E.Either<ConnectionErrorCode, Session>> => {
    const { storeId, clusterId, trustAnchor, attachment, account } = store
    await end(storeId)
    const client = openClient({ clusterId, trustAnchor }, placesOf(attachment, account))
    const application = openKmsApplication(client)
    const entered = await enter(application, passwordsOf(store))
    if (E.isRight(entered)) {
      const session = { client, application }
      sessions.set(storeId, session)
      return E.right(session)
    }
    await application.close()
    await client.close()
    return entered
  }

  /** After a restart KMS logs in again. Concurrent calls share that login. */
  const sessionOf = (store: KeyStore): Session | Promise<E.Either<ConnectionErrorCode, Session>> => {
    const session = sessions.get(store.storeId)
    if (session?.application.loggedIn() !== undefined) return session
    const before = opening.get(store.storeId)
    if (before !== undefined) return before
    const next = begin(store, logIn).finally(() => opening.delete(store.storeId))
    opening.set(store.storeId, next)
    return next
  }

  const inStore = async <A>(
    store: KeyStore | undefined,
    run: (application: Application) => Promise<E.Either<HsmRefusal, A>>,
  ): Promise<E.Either<HsmRefusal, A>> => {
    if (store === undefined) return cannotReach
    const found = sessionOf(store)
    const session = found instanceof Promise ? await found : E.right(found)
    if (E.isLeft(session)) return session.left === 'USER_LOCKED_OUT' ? lockedOut : cannotReach
    return run(session.right.application)
  }

  const answered = async <A>(work: Promise<E.Either<HsmRefusal, A>>): Promise<E.Either<HsmRefusal, A>> =>
    (await inTime(kmsOf().env.clock, ANSWER_MILLIS_MAX, work)) ?? cannotReach

  /** Runs an operation with a backing key. If no HSM has the backing key, its KMS key becomes unavailable. */
  const withBacking = async <A>(
    { arn, backing }: KmsKey,
    run: (application: Application, backing: Backing) => Promise<E.Either<HsmRefusal, A>>,
  ): Promise<Outcome<A>> => {
    if (backing === undefined) return cannotReach
    const done = await answered(inStore(storeNow(backing.storeId), (application) => run(application, backing)))
    if (E.isRight(done)) return done
    if (!('_tag' in done.left)) return E.left(done.left)
    await keep({ type: 'BackingKeyLost', arn })
    return invalidState(arn, 'unavailable')
  }

  /** Hashes the associated data, so that its length fits the HSM's limit for any encryption context. */
  const shortened = (associatedData: Uint8Array): Uint8Array => kmsOf().env.engine.sha256(associatedData)

  const establish = async (store: KeyStore): Promise<E.Either<ConnectionErrorCode, void>> => {
    const { storeId, account, region, clusterId } = store
    const accountRegion = { account, region }
    const cluster = await describeCluster(callAws, accountRegion, clusterId)
    if (E.isLeft(cluster)) return E.left('INTERNAL_ERROR')
    if (cluster.right === undefined) return E.left('CLUSTER_NOT_FOUND')
    if (activeZones(cluster.right).size === 0) return E.left('INSUFFICIENT_CLOUDHSM_HSMS')
    if (store.attachment === undefined) {
      const attachment = await attach(callAws, accountRegion, storeId, cluster.right)
      if (E.isLeft(attachment)) return attachment
      const kept = await keep({ type: 'KeyStoreAttached', storeId, attachment: attachment.right })
      if (E.isLeft(kept)) return E.left('INTERNAL_ERROR')
    }
    const attached = storeNow(storeId)
    if (attached === undefined) return E.left('INTERNAL_ERROR')
    // Two passwords mean that an earlier connection was interrupted during the password change. It may still be logged in.
    const session = await begin(attached, attached.sealedPasswords.length > 1 ? logIn : takeOver)
    if (E.isLeft(session)) return session
    const password = drawPassword(kmsOf().env.random)
    const drawn = await keep({
      type: 'KeyStorePasswordDrawn',
      storeId,
      sealedPassword: sealPassword(kmsOf(), storeId, password),
    })
    return E.isLeft(drawn) ? E.left('INTERNAL_ERROR') : rotatePassword(session.right.application, password)
  }

  const stores: KeyStores = {
    seal: (key, associatedData, plaintext) =>
      withBacking(key, (application, backing) =>
        encryptInHsm(application, backing, shortened(associatedData), plaintext),
      ),
    open: (key, associatedData, sealed) =>
      withBacking(key, (application, backing) => decryptInHsm(application, backing, shortened(associatedData), sealed)),
    random: (key, count) => withBacking(key, (application) => randomInHsm(application, count)),
    randomOf: async (store, count) => {
      const bytes = await answered(inStore(store, (application) => randomInHsm(application, count)))
      if (E.isRight(bytes)) return bytes
      return '_tag' in bytes.left ? cannotReach : E.left(bytes.left)
    },
    makeBackingKey: async ({ account, region }, storeId, arn, value) => {
      const store = storeNow(storeId)
      if (store?.account !== account || store.region !== region) {
        return refuse('CustomKeyStoreNotFoundException', `Custom key store ${storeId} does not exist.`)
      }
      if (store.connection !== 'CONNECTED') {
        return refuse('CustomKeyStoreInvalidStateException', `Custom key store ${storeId} is not connected.`)
      }
      const cluster = await describeCluster(callAws, { account, region }, store.clusterId)
      if (E.isLeft(cluster)) return cluster
      if (cluster.right === undefined || activeZones(cluster.right).size < 2) {
        return refuse(
          'CloudHsmClusterInvalidConfigurationException',
          'The cluster must have at least two active HSMs in different Availability Zones.',
        )
      }
      const idBytes = kmsOf().env.random.bytes(BACKING_ID_BYTES)
      const made = await inStore(store, async (application) => {
        const key = await makeBackingKey(application, arn, idBytes, value)
        return E.isLeft(key) ? cannotReach : key
      })
      if (E.isLeft(made)) return '_tag' in made.left ? cannotReach : E.left(made.left)
      return E.right({ storeId, clusterId: store.clusterId, ...made.right })
    },
    destroyBackingKey: async ({ backing }) => {
      const store = backing && storeNow(backing.storeId)
      if (backing === undefined || store?.connection !== 'CONNECTED') return false
      const done = await inStore(store, async (application) => E.right(await destroyInHsm(application, backing)))
      return E.isRight(done) && done.right
    },
    connect: async (storeId) => {
      const store = storeNow(storeId)
      if (store?.connection !== 'CONNECTING') return
      const done = await establish(store)
      // The store may have been disconnected in the meantime.
      if (storeNow(storeId)?.connection !== 'CONNECTING') return end(storeId)
      if (E.isLeft(done)) await end(storeId)
      await keep(
        E.isLeft(done)
          ? { type: 'KeyStoreFailed', storeId, errorCode: done.left }
          : { type: 'KeyStoreConnected', storeId },
      )
      kmsOf().env.logger.log('info', 'KMS: a key store was connected', {
        keyStore: storeId,
        error: E.isLeft(done) ? done.left : undefined,
      })
    },
    disconnect: async (storeId) => {
      const store = storeNow(storeId)
      if (store?.connection !== 'DISCONNECTING') return
      await end(storeId)
      const { account, region, attachment } = store
      if (attachment !== undefined) await detach(callAws, { account, region }, attachment)
      await keep({ type: 'KeyStoreDisconnected', storeId })
    },
    resume: () => {
      for (const { storeId, connection } of kmsOf().log.state().stores.values()) {
        if (connection === 'CONNECTING') void stores.connect(storeId)
        if (connection === 'DISCONNECTING') void stores.disconnect(storeId)
      }
    },
    close: async () => {
      await Promise.all([...sessions.keys()].map(end))
    },
  }
  return stores
}
