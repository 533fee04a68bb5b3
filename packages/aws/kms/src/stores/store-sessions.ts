import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { Application, ClusterClient } from '@hsmlab/client'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import type { Kms } from '../kms.ts'
import type { ConnectionErrorCode } from '../state/events.ts'
import type { KeyStore } from '../state/state.ts'
import { logIn, openKmsApplication } from './kmsuser.ts'

/** Connects to a cluster from these network locations. Without any location, the client can reach all HSMs. */
export type OpenClient = (
  cluster: Readonly<{ clusterId: string; trustAnchor: string }>,
  places: ReadonlyArray<ClientPlace>,
) => ClusterClient

type Session = Readonly<{ client: ClusterClient; application: Application }>

type SessionResult = E.Either<ConnectionErrorCode, Session>

/** The sessions in which KMS is logged in as `kmsuser`, at most one for each key store. */
export interface StoreSessions {
  /** Replaces the store's session with a new one, and logs in with `enter`. */
  readonly open: (store: KeyStore, enter: typeof logIn) => Promise<SessionResult>
  /** The store's session. After a restart KMS logs in again, and concurrent calls share that login. */
  readonly sessionOf: (store: KeyStore) => Session | Promise<SessionResult>
  /** The number of Availability Zones in which the store's session reaches an HSM now. */
  readonly reachedZones: (storeId: string) => number
  readonly close: (storeId: string) => Promise<void>
  /** Ends the store's login, also one that is in progress, and its calls. The next call logs in again. */
  readonly renew: (storeId: string) => Promise<void>
  readonly closeAll: () => Promise<void>
}

const passwordName = (storeId: string): string => `password of ${storeId}`
export const sealPassword = ({ vault }: Pick<Kms, 'vault'>, storeId: string, password: string) =>
  vault.seal(passwordName(storeId), utf8Bytes(password))

export const passwordsOf = (
  { vault }: Pick<Kms, 'vault'>,
  { storeId, sealedPasswords }: KeyStore,
): ReadonlyArray<Uint8Array> => sealedPasswords.map((sealed) => vault.open(passwordName(storeId), sealed))

export const placesOf = ({ attachment, account }: KeyStore): ReadonlyArray<ClientPlace> =>
  (attachment?.interfaces ?? []).map(({ subnetId, address }) => ({
    subnetId,
    address,
    account,
    groups: [attachment?.groupId ?? '', 'cluster'],
  }))

export const storeSessions = (openClient: OpenClient, kmsOf: () => Kms): StoreSessions => {
  const sessions = new Map<string, Session>()
  const opening = new Map<string, Promise<SessionResult>>()

  const close = async (storeId: string): Promise<void> => {
    const session = sessions.get(storeId)
    sessions.delete(storeId)
    await session?.application.close()
    await session?.client.close()
  }

  const enterWith = async (client: ClusterClient, store: KeyStore, enter: typeof logIn): Promise<SessionResult> => {
    const application = openKmsApplication(client)
    const entered = await enter(application, passwordsOf(kmsOf(), store))
    if (E.isRight(entered)) {
      const session = { client, application }
      sessions.set(store.storeId, session)
      return E.right(session)
    }
    await application.close()
    await client.close()
    return entered
  }

  const open = async (store: KeyStore, enter: typeof logIn): Promise<SessionResult> => {
    const { storeId, clusterId, trustAnchor } = store
    await close(storeId)
    return enterWith(openClient({ clusterId, trustAnchor }, placesOf(store)), store, enter)
  }

  /** Keeps the client, because its channels are open. */
  const logInAgain = async (store: KeyStore, { client, application }: Session): Promise<SessionResult> => {
    sessions.delete(store.storeId)
    await application.close()
    return enterWith(client, store, logIn)
  }

  const sessionOf = (store: KeyStore): Session | Promise<SessionResult> => {
    const session = sessions.get(store.storeId)
    if (session?.application.loggedIn() !== undefined) return session
    return opening.getOrInsertComputed(store.storeId, () => {
      const login = session === undefined ? open(store, logIn) : logInAgain(store, session)
      return login.finally(() => opening.delete(store.storeId))
    })
  }

  const renew = async (storeId: string): Promise<void> => {
    // The result of that login goes to the calls that wait for it.
    void (await opening.get(storeId))
    await sessions.get(storeId)?.application.close()
  }

  const closeAll = async (): Promise<void> => {
    await Promise.all([...sessions.keys()].map(close))
  }
  const reachedZones = (storeId: string): number => {
    const connections = sessions.get(storeId)?.client.connections() ?? []
    return new Set(connections.filter(({ isReachable }) => isReachable).map((hsm) => hsm.availabilityZone)).size
  }
  return { open, sessionOf, reachedZones, close, renew, closeAll }
}
