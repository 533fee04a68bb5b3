/*
 * The ready-made key store is created at its first use, because a cluster takes only one key store and the user may want their own.
 * That use can fall into an outage, and HSMs do not synchronize users. So the store works with the HSMs that have `kmsuser`, and stays
 * marked as being set up. While it is marked, each HSM that becomes reachable gets the user. Once all have it, the mark is removed, and
 * a user who then breaks `kmsuser` sees what AWS would do.
 */
import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { Application, ClientResult, ClusterClient } from '@hsmlab/client'
import type { AccountRegion, ClientPlace } from '@hsmlab/domain/cluster'
import type { Rejection } from '@hsmlab/pkcs11'
import { type Clock, sleep } from '@hsmlab/ports'
import { change, decided, type Kms } from '../kms.ts'
import type { KeyStore } from '../state/state.ts'
import { cannotReach } from './backing-key.ts'
import { type CallAws, describeBriefly } from './customer-cluster.ts'
import { KMS_USER } from './kmsuser.ts'
import { type OpenClient, passwordsOf, type StoreSessions } from './store-sessions.ts'

/** The cluster that `hsmlab up` creates. */
export type ReadyMadeCluster = Readonly<{
  accountRegion: AccountRegion
  clusterId: string
  trustAnchor: string
}>

export type StoresEnv = Readonly<{
  callAws: CallAws
  openClient: OpenClient
  /** Gets the network locations of each attached key store, so that their routes are known before the controller fails. */
  followRoutes?: ((ofStores: ReadonlyArray<ReadonlyArray<ClientPlace>>) => void) | undefined
  readyMadeAdmin: Readonly<{ username: string; password: string }>
  /** On a temporary instance, the set-up may replace the password of a `kmsuser` that it has not created. */
  takesOverKmsUser?: boolean | undefined
  /** Returns `undefined` if there is no ready-made cluster. */
  readyMade: () => Promise<ReadyMadeCluster | undefined | 'unreachable'>
}>

/** Manages `kmsuser` in the ready-made cluster while its key store is being set up. */
export interface ReadyMadeUser {
  /**
   * Creates the user with this password on the HSMs that can be reached. Fails if no HSM has the user afterwards. `claim` is called after
   * the login and before the change, with whether the user exists, and can refuse it.
   */
  readonly create: (
    cluster: ReadyMadeCluster,
    password: Uint8Array,
    claim: (exists: boolean) => Promise<Outcome<unknown>>,
  ) => Promise<Outcome<void>>
  /** Gives the user to the reachable HSMs that lack it, and continues in the background until all HSMs have it. */
  readonly complete: () => Promise<void>
  /** How often KMS has logged in again for further HSMs. Such a login ends the calls that are in flight. */
  readonly renewals: () => number
  readonly close: () => Promise<void>
}

/** The interval between checks doubles after each failed change, because the HSMs audit every attempt. */
const CHECK_MILLIS = { min: 100, max: 5000 }

const HEARTBEAT_WAIT_MILLIS = { step: 10, max: 200 }

/** The HSMs do not count a refused published password of hsmlab's own clients, so KMS cannot lock the admin. */
const SETTINGS = { keyAvailabilityCheck: false, isOwn: true }
const PROGRAM = 'AWS KMS set-up'

const LOGIN_FIX =
  'Only the first use needs it, to create kmsuser. Set that password until then (cloudhsm-cli user change-password --username admin --role admin), or use a key store of your own.'

const isLoginRefused = ({ _tag }: Rejection): boolean => _tag.startsWith('CKR_PIN_')

const reachableBy = (client: ClusterClient): ReadonlyArray<string> =>
  client.connections().flatMap(({ hsmId, connected, serving }) => (connected && serving ? [hsmId] : []))

/** A fast login can end before the first heartbeat, which tells whether an HSM serves. */
const awaitHeartbeats = async (clock: Clock, client: ClusterClient): Promise<void> => {
  const isPending = (): boolean => client.connections().some(({ connected, serving }) => connected && !serving)
  const { step, max } = HEARTBEAT_WAIT_MILLIS
  for (let waited = 0; waited < max && isPending(); waited += step) await sleep(clock, step)
}

const coverageOf = async (application: Application): ClientResult<string | undefined> => {
  const users = await application.listUsers()
  return E.isLeft(users) ? users : E.right(users.right.find(({ username }) => username === KMS_USER)?.coverage)
}

/** Creates the user, or sets its password. Returns the HSMs that certainly have it: none, if a reachable HSM has failed. */
const setUser = async (
  clock: Clock,
  client: ClusterClient,
  { readyMadeAdmin: admin }: StoresEnv,
  password: Uint8Array,
  mayChange?: (exists: boolean) => Promise<boolean>,
): ClientResult<ReadonlyArray<string>> => {
  const application = client.openApplication(PROGRAM, SETTINGS)
  try {
    const entered = await application.login('admin', admin.username, utf8Bytes(admin.password))
    if (E.isLeft(entered)) return entered
    await awaitHeartbeats(clock, client)
    const asked = reachableBy(client)
    const before = await coverageOf(application)
    if (E.isLeft(before)) return before
    if ((await mayChange?.(before.right !== undefined)) === false) return E.right([])
    const setPassword = () => application.changePassword(KMS_USER, 'crypto-user', password)
    const first = await (before.right === 'full'
      ? setPassword()
      : application.createUser(KMS_USER, 'crypto-user', password))
    const done = E.isLeft(first) && before.right === 'inconsistent' ? await setPassword() : first
    if (E.isRight(done)) return E.right(reachableBy(client).filter((hsmId) => asked.includes(hsmId)))
    const after = await coverageOf(application)
    return E.isRight(after) && after.right === 'inconsistent' ? E.right([]) : done
  } finally {
    await application.close()
  }
}

const refusalOf = (why: Rejection): Refusal => {
  if (why._tag === 'CKR_DEVICE_ERROR') return cannotReach
  return refuse('KMSInvalidStateException', isLoginRefused(why) ? `${why.message} ${LOGIN_FIX}` : why.message)
}

export const readyMadeUser = (env: StoresEnv, sessions: StoreSessions, kmsOf: () => Kms): ReadyMadeUser => {
  /** The HSMs that got the last change of the user. */
  let covered: ReadonlyArray<string> = []
  /** A client follows the HSMs only while it has an application. */
  let watcher: Readonly<{ client: ClusterClient; application: Application }> | undefined
  let checking: Promise<void> | undefined
  let cancelCheck = (): void => undefined
  let [checkMillis, renewals, isClosed] = [CHECK_MILLIS.min, 0, false]

  const describe = describeBriefly(env.callAws)
  const markedStore = (): KeyStore | undefined =>
    isClosed ? undefined : [...kmsOf().log.state().stores.values()].find(({ isBeingSetUp }) => isBeingSetUp)

  const stopWatching = async (): Promise<void> => {
    const stopped = watcher
    watcher = undefined
    await stopped?.application.close()
    await stopped?.client.close()
  }
  const watch = (store: KeyStore): ClusterClient => {
    if (watcher !== undefined) return watcher.client
    const client = env.openClient(store, [])
    watcher = { client, application: client.openApplication(PROGRAM, SETTINGS) }
    return client
  }

  /** The cluster's list also has the HSMs that are still being restored, from a backup without the user. */
  const isOnAllHsms = async (store: KeyStore): Promise<boolean> =>
    (await describe(kmsOf().env.clock, store))?.every(({ HsmId: hsmId }) => covered.includes(hsmId)) === true

  /** Returns whether the set-up is over. */
  const extend = async (store: KeyStore): Promise<boolean> => {
    if (watcher === undefined && covered.length > 0 && (await isOnAllHsms(store))) return true
    const client = watch(store)
    if (reachableBy(client).some((hsmId) => !covered.includes(hsmId))) {
      const [password] = passwordsOf(kmsOf(), store)
      if (password === undefined) return true
      const done = await setUser(kmsOf().env.clock, client, env, password)
      // The user has taken over the admin, and with it the care of kmsuser.
      if (E.isLeft(done) && isLoginRefused(done.left)) return true
      covered = E.isRight(done) ? done.right : []
      checkMillis = covered.length > 0 ? CHECK_MILLIS.min : Math.min(2 * checkMillis, CHECK_MILLIS.max)
      // An HSM that has refused a login is left out until the next one.
      await sessions.renew(store.storeId)
      renewals += 1
    }
    const members = client.connections()
    return members.length > 0 && members.every(({ hsmId }) => covered.includes(hsmId)) && isOnAllHsms(store)
  }

  const check = async (): Promise<void> => {
    cancelCheck()
    const store = markedStore()
    if (store?.connection === 'CONNECTED' && (await extend(store)) && !isClosed) {
      // If the write fails, the store stays marked, and the next check repeats it.
      void (await change(kmsOf(), () => decided([{ type: 'KeyStoreSetUpEnded', storeId: store.storeId }], undefined)))
    }
    if (markedStore() === undefined) return stopWatching()
    cancelCheck = kmsOf().env.clock.after(checkMillis, () => void complete())
  }
  const complete = (): Promise<void> => (checking ??= check().finally(() => (checking = undefined)))

  return {
    create: async (cluster, password, claim) => {
      const client = env.openClient(cluster, [])
      let claimed: Outcome<unknown> = E.right(undefined)
      const mayChange = async (exists: boolean): Promise<boolean> => E.isRight((claimed = await claim(exists)))
      const done = await setUser(kmsOf().env.clock, client, env, password, mayChange)
      await client.close()
      covered = E.isRight(done) ? done.right : []
      return E.isLeft(done) ? refusalOf(done.left) : E.map(() => undefined)(claimed)
    },
    complete,
    renewals: () => renewals,
    close: async () => {
      isClosed = true
      cancelCheck()
      await stopWatching()
    },
  }
}
