import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { Application } from '@hsmlab/client'
import { KEY_STORE_NEEDS } from '@hsmlab/domain'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { inTime } from '@hsmlab/ports'
import { change, decided, type Kms } from '../kms.ts'
import { noSuchStore } from '../refusals.ts'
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
  tooFewHsms,
} from './backing-key.ts'
import { activeZones, describeBriefly } from './customer-cluster.ts'
import { type ReadyMadeUser, readyMadeUser, type StoresEnv } from './ready-made-user.ts'
import { type StoreConnections, storeConnections } from './store-connections.ts'
import { storeSessions } from './store-sessions.ts'
import { notConnected, unavailable } from './why-unavailable.ts'

/** `value`: the bytes of a fixture's key. `hsmZones`: the number of zones that must store the key, by default two. */
type BackingOptions = Readonly<{ value?: Uint8Array | undefined; hsmZones?: number }>

/** The connections of KMS to the customers' clusters. */
export interface KeyStores extends StoreConnections {
  readonly seal: (key: KmsKey, associatedData: Uint8Array, plaintext: Uint8Array) => Promise<Outcome<Uint8Array>>
  readonly open: (key: KmsKey, associatedData: Uint8Array, sealed: Uint8Array) => Promise<Outcome<Uint8Array>>
  readonly random: (key: KmsKey, count: number) => Promise<Outcome<Uint8Array>>
  readonly randomOf: (store: KeyStore, count: number) => Promise<Outcome<Uint8Array>>
  readonly makeBackingKey: (
    accountRegion: AccountRegion,
    storeId: string,
    arn: string,
    options?: BackingOptions,
  ) => Promise<Outcome<Backing>>
  /** Returns false if the key may still be in the HSMs. */
  readonly destroyBackingKey: (key: KmsKey) => Promise<boolean>
  readonly readyMadeUser: ReadyMadeUser
  readonly close: () => Promise<void>
}

/** The HSM client retries for ten seconds, which is too long for many HTTP clients. KMS fails earlier, so that callers can retry. */
const TIMEOUT_MILLIS = 5000
/** How long CreateKey looks for an HSM that DescribeClusters does not list as active. */
const PROBE_MILLIS = 2000
/** HSMs return one after the other, and each one ends the calls in flight. */
const SET_UP_ATTEMPTS_MAX = 5

export const keyStores = (env: StoresEnv, kmsOf: () => Kms): KeyStores => {
  const { callAws, openClient } = env
  const sessions = storeSessions(openClient, kmsOf)
  const connections = storeConnections(env, sessions, kmsOf)
  const user = readyMadeUser(env, sessions, kmsOf)
  const storeNow = (storeId: string): KeyStore | undefined => kmsOf().log.state().stores.get(storeId)

  const inSession = async <A>(
    store: KeyStore | undefined,
    run: (application: Application) => Promise<E.Either<HsmRefusal, A>>,
  ): Promise<E.Either<HsmRefusal, A>> => {
    if (store === undefined) return cannotReach
    const found = sessions.sessionOf(store)
    const session = found instanceof Promise ? await found : E.right(found)
    if (E.isLeft(session)) return session.left === 'USER_LOCKED_OUT' ? lockedOut : cannotReach
    return run(session.right.application)
  }

  /** A call that fails while `kmsuser` reaches further HSMs is repeated with them. */
  const duringSetUp: typeof inSession = async (store, run) => {
    for (let attempt = 1; ; attempt += 1) {
      const before = user.renewals()
      const done = await inSession(store, run)
      if (E.isLeft(done)) await user.complete()
      if (E.isRight(done) || user.renewals() === before || attempt === SET_UP_ATTEMPTS_MAX) return done
    }
  }
  const inStore: typeof inSession = (store, run) => (store?.isBeingSetUp ? duringSetUp : inSession)(store, run)

  const withTimeout = async <A>(work: Promise<E.Either<HsmRefusal, A>>): Promise<E.Either<HsmRefusal, A>> =>
    (await inTime(kmsOf().env.clock, TIMEOUT_MILLIS, work)) ?? cannotReach

  /** Runs an operation with a backing key. If no HSM has the backing key, its KMS key becomes unavailable. */
  const withBacking = async <A>(
    { arn, backing }: KmsKey,
    run: (application: Application, backing: Backing) => Promise<E.Either<HsmRefusal, A>>,
  ): Promise<Outcome<A>> => {
    if (backing === undefined) return cannotReach
    const done = await withTimeout(inStore(storeNow(backing.storeId), (application) => run(application, backing)))
    if (E.isRight(done)) return done
    if (!('_tag' in done.left)) return E.left(done.left)
    // The caller gets the same error if this write fails, and the next use of the key repeats the write.
    void (await change(kmsOf(), () => decided([{ type: 'BackingKeyLost', arn }], undefined)))
    return unavailable(arn, storeNow(backing.storeId))
  }

  const describe = describeBriefly(callAws)

  /** Whether KMS reaches too few zones. If it reaches none, only DescribeClusters can tell missing HSMs from a broken network. */
  const hasTooFewZones = async (store: KeyStore, zones: number): Promise<boolean> => {
    const reached = sessions.reachedZones(store.storeId)
    if (reached > 0 || zones === 0) return reached < zones
    const Hsms = await describe(kmsOf().env.clock, store)
    return Hsms !== undefined && activeZones({ Hsms }).size < zones
  }

  const findsHsm = async (store: KeyStore): Promise<boolean> => {
    const found = sessions.sessionOf(store)
    const session = found instanceof Promise ? await found : E.right(found)
    if (E.isLeft(session)) return false
    await session.right.client.greetHsms((hsms) => hsms.some(({ isReachable }) => isReachable), PROBE_MILLIS)
    return sessions.reachedZones(store.storeId) > 0
  }

  /**
   * Spares CreateKey the client's long timeout. DescribeClusters alone is no evidence, because it lags, and a controller that is cut off
   * lists healthy HSMs as degraded. In all other cases, the HSMs that store the key decide.
   */
  const hasNoHsm = async (store: KeyStore, zones: number): Promise<boolean> =>
    sessions.reachedZones(store.storeId) === 0 &&
    (await hasTooFewZones(store, zones)) &&
    (await inTime(kmsOf().env.clock, PROBE_MILLIS, findsHsm(store))) !== true

  /** Hashes the associated data, so that its length fits the HSM's limit for any encryption context. */
  const shortened = (associatedData: Uint8Array): Uint8Array => kmsOf().env.engine.sha256(associatedData)

  return {
    seal: (key, associatedData, plaintext) =>
      withBacking(key, (application, backing) =>
        encryptInHsm(application, backing, shortened(associatedData), plaintext),
      ),
    open: (key, associatedData, sealed) =>
      withBacking(key, (application, backing) => decryptInHsm(application, backing, shortened(associatedData), sealed)),
    random: (key, count) => withBacking(key, (application) => randomInHsm(application, count)),
    randomOf: async (store, count) => {
      const bytes = await withTimeout(inStore(store, (application) => randomInHsm(application, count)))
      if (E.isRight(bytes)) return bytes
      return '_tag' in bytes.left ? cannotReach : E.left(bytes.left)
    },
    makeBackingKey: async ({ account, region }, storeId, arn, { value, hsmZones = KEY_STORE_NEEDS.zones } = {}) => {
      const store = storeNow(storeId)
      if (store?.account !== account || store.region !== region) {
        return noSuchStore(storeId)
      }
      if (store.connection !== 'CONNECTED') return notConnected(store)
      if (await hasNoHsm(store, hsmZones)) return tooFewHsms
      const idBytes = kmsOf().env.random.bytes(BACKING_ID_BYTES)
      const created = await inStore(store, (application) => makeBackingKey(application, arn, idBytes, value, hsmZones))
      if (E.isLeft(created)) {
        // The attempt may have been the first to notice that HSMs are gone.
        if (await hasTooFewZones(store, hsmZones)) return tooFewHsms
        return '_tag' in created.left ? cannotReach : E.left(created.left)
      }
      return E.right({ storeId, clusterId: store.clusterId, ...created.right })
    },
    destroyBackingKey: async ({ backing }) => {
      const store = backing && storeNow(backing.storeId)
      if (backing === undefined || store?.connection !== 'CONNECTED') return false
      const done = await inStore(store, async (application) => E.right(await destroyInHsm(application, backing)))
      return E.isRight(done) && done.right
    },
    ...connections,
    resume: () => {
      connections.resume()
      void user.complete()
    },
    readyMadeUser: user,
    close: async () => {
      await user.close()
      await sessions.closeAll()
    },
  }
}
