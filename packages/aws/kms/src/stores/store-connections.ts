import * as E from 'fp-ts/lib/Either.js'
import { change, decided, type Kms } from '../kms.ts'
import type { ConnectionErrorCode, KmsEvent } from '../state/events.ts'
import type { KeyStore } from '../state/state.ts'
import { activeZones, attach, describeCluster, detach } from './customer-cluster.ts'
import { drawPassword, logIn, rotatePassword, takeOver } from './kmsuser.ts'
import type { StoresEnv } from './ready-made-user.ts'
import { placesOf, sealPassword, type StoreSessions } from './store-sessions.ts'

/** Completes the connection changes of key stores in the background. */
export interface StoreConnections {
  /** Connects a store that is CONNECTING; resolves when it is CONNECTED or FAILED. */
  readonly connect: (storeId: string) => Promise<void>
  /** Disconnects a store that is DISCONNECTING. If EC2 is unavailable, the store becomes FAILED, and can be disconnected again. */
  readonly disconnect: (storeId: string) => Promise<void>
  /** Resumes connection changes that a stop or a crash interrupted. */
  readonly resume: () => void
}

export const storeConnections = (
  { callAws, followRoutes }: StoresEnv,
  sessions: StoreSessions,
  kmsOf: () => Kms,
): StoreConnections => {
  const storeNow = (storeId: string): KeyStore | undefined => kmsOf().log.state().stores.get(storeId)
  const followAttached = (): void => followRoutes?.([...kmsOf().log.state().stores.values()].map(placesOf))
  const append = (event: KmsEvent) => change(kmsOf(), () => decided([event], undefined))

  /** If the write fails, the store stays CONNECTING or DISCONNECTING, and `resume` repeats the change. */
  const recordResult = async (storeId: string, event: KmsEvent): Promise<boolean> => {
    const written = await append(event)
    if (E.isRight(written)) return true
    const fields = { keyStore: storeId, error: written.left.code }
    kmsOf().env.logger.log('warn', 'KMS: the connection state of a key store could not be stored', fields)
    return false
  }

  const establish = async (store: KeyStore): Promise<E.Either<ConnectionErrorCode, void>> => {
    const { storeId, account, region, clusterId } = store
    const accountRegion = { account, region }
    const cluster = await describeCluster(callAws, accountRegion, clusterId)
    if (E.isLeft(cluster)) return E.left('INTERNAL_ERROR')
    if (cluster.right === undefined) return E.left('CLUSTER_NOT_FOUND')
    // The states of the HSMs lag behind after an outage, so a set-up relies on its login.
    if (!store.isBeingSetUp && activeZones(cluster.right).size === 0) return E.left('INSUFFICIENT_CLOUDHSM_HSMS')
    if (store.attachment === undefined) {
      const attachment = await attach(callAws, accountRegion, storeId, cluster.right)
      if (E.isLeft(attachment)) return attachment
      const written = await append({ type: 'KeyStoreAttached', storeId, attachment: attachment.right })
      if (E.isLeft(written)) return E.left('INTERNAL_ERROR')
    }
    const attached = storeNow(storeId)
    if (attached === undefined) return E.left('INTERNAL_ERROR')
    // Only KMS has ever known this password, and some HSMs may still lack the user.
    if (attached.isBeingSetUp) return E.map(() => undefined)(await sessions.open(attached, logIn))
    // Two passwords mean that an earlier connection was interrupted during the password change. It may still be logged in.
    const session = await sessions.open(attached, attached.sealedPasswords.length > 1 ? logIn : takeOver)
    if (E.isLeft(session)) return session
    const password = drawPassword(kmsOf().env.random)
    const drawn = await append({
      type: 'KeyStorePasswordDrawn',
      storeId,
      sealedPassword: sealPassword(kmsOf(), storeId, password),
    })
    return E.isLeft(drawn) ? E.left('INTERNAL_ERROR') : rotatePassword(session.right.application, password)
  }

  const connectNow = async (storeId: string): Promise<void> => {
    const store = storeNow(storeId)
    if (store?.connection !== 'CONNECTING') return
    const done = await establish(store)
    // The store may have been disconnected in the meantime.
    if (storeNow(storeId)?.connection !== 'CONNECTING') return sessions.close(storeId)
    if (E.isLeft(done)) await sessions.close(storeId)
    const event: KmsEvent = E.isLeft(done)
      ? { type: 'KeyStoreFailed', storeId, errorCode: done.left }
      : { type: 'KeyStoreConnected', storeId }
    if (!(await recordResult(storeId, event))) return
    kmsOf().env.logger.log('info', 'KMS: a key store was connected', {
      keyStore: storeId,
      error: E.isLeft(done) ? done.left : undefined,
    })
  }

  const lastConnects = new Map<string, Promise<void>>()
  const connect = (storeId: string): Promise<void> => {
    const done = (lastConnects.get(storeId) ?? Promise.resolve()).then(() => connectNow(storeId))
    lastConnects.set(storeId, done)
    return done
  }

  const disconnect = async (storeId: string): Promise<void> => {
    const store = storeNow(storeId)
    if (store?.connection !== 'DISCONNECTING') return
    await sessions.close(storeId)
    const { account, region, attachment } = store
    const detached = attachment && (await detach(callAws, { account, region }, attachment))
    const error = detached !== undefined && E.isLeft(detached) ? detached.left : undefined
    if (error !== undefined) {
      const fields = { keyStore: storeId, securityGroup: attachment?.groupId, error: error.code }
      kmsOf().env.logger.log('warn', 'KMS: the network resources of a key store could not be deleted', fields)
    }
    // A FAILED store keeps its attachment for the next attempt. After a permanent refusal, only the user can delete the resources.
    const isTemporary = (error?.status ?? 400) >= 500
    await recordResult(
      storeId,
      isTemporary
        ? { type: 'KeyStoreFailed', storeId, errorCode: 'INTERNAL_ERROR' }
        : { type: 'KeyStoreDisconnected', storeId },
    )
    followAttached()
  }

  const resume = (): void => {
    followAttached()
    for (const { storeId, connection } of kmsOf().log.state().stores.values()) {
      if (connection === 'CONNECTING') void connect(storeId)
      if (connection === 'DISCONNECTING') void disconnect(storeId)
    }
  }
  return { connect, disconnect, resume }
}
