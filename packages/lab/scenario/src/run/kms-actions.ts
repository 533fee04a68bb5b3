import * as E from 'fp-ts/lib/Either.js'
import { KMS_USER, type KmsKey, READY_MADE_ALIAS } from '../load/key-store.ts'
import { isThrottled } from '../load/retry.ts'
import { OK } from '../load/samples.ts'
import type { LoadTarget } from '../load/target.ts'
import type { UserActions } from './user-actions.ts'

/** The scenario actions on KMS keys in the cluster. Each resolves to CKR_OK or an error code of KMS. */
export type KmsActions = Readonly<{
  connect: () => Promise<string>
  /** With a key store of the run's own, the first call also creates `kmsuser` and that store, unless the scenario has created them. */
  createKey: (name: string, isRepeat: boolean) => Promise<string>
  /** Deletes the backing key directly in the HSMs. The store is disconnected meanwhile, because a logged-in user's password cannot be changed. */
  deleteBackingKey: (key: KmsKey, isRepeat: boolean) => Promise<string>
  /** `undefined`: not a KMS key. */
  key: (name: string) => KmsKey | undefined
  createdAt: (name: string) => Date | undefined
}>

/** `usesAlias`: the instance is the user's, and its cluster takes only one key store. The first key is then that of `alias/hsmlab`, if that works. */
export const kmsActions = (
  { keyStore, passwords, ledger }: LoadTarget,
  users: UserActions,
  usesAlias: boolean,
): KmsActions => {
  const keys = new Map<string, Readonly<{ key: KmsKey; at: Date }>>()
  let lastSentPassword: string | undefined
  let isConnected = false

  const connect = async (): Promise<string> => {
    const password = passwords.get(KMS_USER)
    const code = await keyStore.connect(password === lastSentPassword ? undefined : password)
    if (!isThrottled(code)) lastSentPassword = password
    isConnected ||= code === OK
    return code
  }

  const firstConnection = async (isRepeat: boolean): Promise<string> => {
    if (isConnected) return OK
    const created = passwords.has(KMS_USER)
      ? OK
      : await users.byAdmin((tool) => tool.createUser(KMS_USER, 'crypto-user', isRepeat))
    return created === OK ? connect() : created
  }

  let aliasStoreId: string | undefined
  const inAliasStore = async (name: string): Promise<E.Either<string, KmsKey>> => {
    if (aliasStoreId !== undefined) return keyStore.createKey(name, aliasStoreId)
    const key = await keyStore.readyMadeKey()
    if (E.isLeft(key)) {
      const own = await keyStore.ofCluster()
      return E.isRight(own) && own.right?.isConnected === true
        ? keyStore.createKey(name, own.right.id)
        : E.left(`${key.left.code}: ${key.left.message}`)
    }
    aliasStoreId = key.right.storeId
    return aliasStoreId === undefined ? E.left(`${READY_MADE_ALIAS} names a key outside the HSMs`) : key
  }

  /** Only KMS knows the current password, so it must be reset. */
  const deleteAsKmsUser = async ({ arn }: KmsKey, isRepeat: boolean): Promise<string> => {
    const changed = await users.byAdmin((tool) => tool.setPassword(KMS_USER, 'crypto-user'))
    if (changed !== OK) return changed
    ledger.keyUnsure(arn)
    const code = await users.byUser(KMS_USER, (tool) => tool.deleteKeys(arn, isRepeat))
    if (code === OK && !isRepeat) ledger.keyDeleted(arn)
    return code
  }

  /** `deleteBackingKey` has disconnected the store, and has not connected it again yet. */
  let mustReconnect = false

  return {
    connect,
    createKey: async (name, isRepeat) => {
      const connected = usesAlias ? OK : await firstConnection(isRepeat)
      if (connected !== OK) return connected
      const at = new Date()
      const key = await (usesAlias ? inAliasStore(name) : keyStore.createKey(name))
      if (E.isLeft(key)) return key.left
      keys.set(name, { key: key.right, at })
      ledger.keyMade(key.right.arn)
      return OK
    },
    deleteBackingKey: async (key, isRepeat) => {
      const store = await keyStore.ofCluster()
      if (E.isLeft(store)) return store.left.code
      const isUsed = store.right?.isConnected === true
      mustReconnect ||= isUsed
      const disconnected = isUsed ? await keyStore.disconnect() : OK
      const deleted = disconnected === OK ? await deleteAsKmsUser(key, isRepeat) : disconnected
      const connected = mustReconnect ? await connect() : OK
      mustReconnect &&= connected !== OK
      return deleted === OK ? connected : deleted
    },
    key: (name) => keys.get(name)?.key,
    createdAt: (name) => keys.get(name)?.at,
  }
}
