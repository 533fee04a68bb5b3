import { randomBytes, randomUUID } from 'node:crypto'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'
import { isTransient } from './retry.ts'
import { NO_ANSWER, OK, WRONG_RESULT } from './samples.ts'

/** The HSM user that KMS logs in as. */
export const KMS_USER = 'kmsuser'

export const READY_MADE_ALIAS = 'alias/hsmlab'

/** A KMS key, and a ciphertext that was encrypted when the key was created. */
export type KmsKey = Readonly<{ arn: string; plaintext: string; sealed: string }>

/** The cluster's custom key store, used through the KMS API. Methods return an error code of KMS, or CKR_OK. */
export interface KeyStore {
  /** Creates the key store if needed, and connects it. `password`: a new password of `kmsuser` that KMS does not know yet. */
  readonly connect: (password: string | undefined) => Promise<string>
  readonly disconnect: () => Promise<string>
  /**
   * Creates a key in the store that `connect` has created, or in the given one. If the last call for this name has failed, it first
   * looks for the key of that call. Left: the error code.
   */
  readonly createKey: (name: string, storeId?: string) => Promise<E.Either<string, KmsKey>>
  /** Uses `alias/hsmlab`, which creates its key and connects its store if needed. */
  readonly readyMadeKey: () => AsyncResult<KmsKey & Readonly<{ storeId: string | undefined }>>
  /** The key of `alias/hsmlab`. If the cluster has a key store of the user's instead, this creates one key there. */
  readonly loadKey: KeyStore['readyMadeKey']
  /** Schedules the deletion of the key that `loadKey` has created. `undefined`: there is none. */
  readonly dropLoadKey: () => Promise<Readonly<{ arn: string; code: string }> | undefined>
  /** The key store of the run's cluster, if it has one. */
  readonly ofCluster: () => AsyncResult<
    Readonly<{ id: string; isConnected: boolean; isReadyMade: boolean }> | undefined
  >
  /** The cluster of the key store of `alias/hsmlab`. `undefined`: its key does not work, or is in no key store. */
  readonly aliasCluster: () => Promise<string | undefined>
  /** Decrypts the first ciphertext of the key. */
  readonly decrypt: (key: KmsKey) => Promise<string>
  /** Encrypts a new plaintext, and decrypts the result. */
  readonly encryptAndDecrypt: (arn: string) => Promise<string>
}

const POLL_MILLIS = 100
const SETTLED_MILLIS_MAX = 60_000
const NAME = 'scenario'
/** The shortest waiting period of KMS. */
export const DELETION_DAYS = 7

const metadataOf = (response: Readonly<Record<string, unknown>>): Readonly<Record<string, string>> =>
  response['KeyMetadata'] as Readonly<Record<string, string>>

export const keyStore = ({ aws, cluster }: Pick<RunningInstance, 'aws' | 'cluster'>): KeyStore => {
  let store: Readonly<{ id: string; clusterId: string }> | undefined

  const ask = async (operation: string, input: object): Promise<E.Either<string, Readonly<Record<string, unknown>>>> =>
    E.mapLeft(({ code }: Readonly<{ code: string }>) => code)(await aws('kms', operation, input))
  const codeOf = (answer: E.Either<string, unknown>): string => (E.isLeft(answer) ? answer.left : OK)

  const describe = async (id: string): Promise<E.Either<string, Readonly<Record<string, string>> | undefined>> => {
    const described = await ask('DescribeCustomKeyStores', { CustomKeyStoreId: id })
    if (E.isLeft(described)) return described
    return E.right((described.right['CustomKeyStores'] as ReadonlyArray<Readonly<Record<string, string>>>)[0])
  }

  /** Resolves when the store is no longer in the given state. */
  const settled = async (id: string, passing: string): Promise<string> => {
    const end = performance.now() + SETTLED_MILLIS_MAX
    while (performance.now() < end) {
      const described = await describe(id)
      if (E.isLeft(described) && !isTransient(described.left)) return described.left
      if (E.isRight(described) && described.right?.['ConnectionState'] !== passing)
        return described.right?.['ConnectionErrorCode'] ?? OK
      await after(POLL_MILLIS)
    }
    return NO_ANSWER
  }

  /** Creates the key store, or updates its settings in KMS. */
  const prepared = async (password: string | undefined): Promise<E.Either<string, string>> => {
    const found = await cluster()
    if (E.isLeft(found)) return store === undefined ? E.left(found.left.message) : E.right(store.id)
    const { clusterId, trustAnchor } = found.right
    if (store === undefined) {
      const created = await ask('CreateCustomKeyStore', {
        CustomKeyStoreName: NAME,
        CloudHsmClusterId: clusterId,
        TrustAnchorCertificate: trustAnchor,
        KeyStorePassword: password,
      })
      if (E.isLeft(created)) return created
      store = { id: String(created.right['CustomKeyStoreId']), clusterId }
      return E.right(store.id)
    }
    const changed = {
      ...(password !== undefined && { KeyStorePassword: password }),
      ...(clusterId !== store.clusterId && { CloudHsmClusterId: clusterId }),
    }
    if (Object.keys(changed).length === 0) return E.right(store.id)
    const updated = await ask('UpdateCustomKeyStore', { CustomKeyStoreId: store.id, ...changed })
    if (E.isLeft(updated)) return updated
    store = { ...store, clusterId }
    return E.right(store.id)
  }

  const encrypt = async (arn: string): Promise<E.Either<string, KmsKey>> => {
    const plaintext = randomBytes(32).toString('base64')
    const sealed = await ask('Encrypt', { KeyId: arn, Plaintext: plaintext })
    return E.isLeft(sealed) ? sealed : E.right({ arn, plaintext, sealed: String(sealed.right['CiphertextBlob']) })
  }

  const decrypt = async ({ arn, plaintext, sealed }: KmsKey): Promise<string> => {
    const opened = await ask('Decrypt', { KeyId: arn, CiphertextBlob: sealed })
    if (E.isLeft(opened)) return opened.left
    return opened.right['Plaintext'] === plaintext ? OK : WRONG_RESULT
  }

  /** The descriptions of the keys whose creation has failed, by name. */
  const unconfirmed = new Map<string, string>()

  /** Right: the ARN of the key with this description, if there is one. */
  const findKey = async (description: string, Marker?: unknown): Promise<E.Either<string, string | undefined>> => {
    const listed = await ask('ListKeys', { Marker })
    if (E.isLeft(listed)) return listed
    for (const { KeyArn } of listed.right['Keys'] as ReadonlyArray<Readonly<{ KeyArn: string }>>) {
      const described = await ask('DescribeKey', { KeyId: KeyArn })
      if (E.isLeft(described) && isTransient(described.left)) return described
      if (E.isRight(described) && metadataOf(described.right)['Description'] === description) return E.right(KeyArn)
    }
    const { NextMarker } = listed.right
    return NextMarker === undefined ? E.right(undefined) : findKey(description, NextMarker)
  }

  const findOrCreateKey = async (name: string, storeId: string): Promise<E.Either<string, string>> => {
    const earlier = unconfirmed.get(name)
    const found = earlier === undefined ? E.right(undefined) : await findKey(earlier)
    if (E.isLeft(found)) return found
    if (found.right !== undefined) return E.right(found.right)
    const Description = earlier ?? `Key ${name} of a scenario, ${randomUUID()}`
    unconfirmed.set(name, Description)
    const created = await ask('CreateKey', { Origin: 'AWS_CLOUDHSM', CustomKeyStoreId: storeId, Description })
    return E.isLeft(created) ? created : E.right(metadataOf(created.right)['Arn'] ?? '')
  }

  let ownLoadKey: Awaited<ReturnType<KeyStore['loadKey']>> | undefined

  const self: KeyStore = {
    ofCluster: async () => {
      const [found, stores] = await Promise.all([cluster(), aws('kms', 'DescribeCustomKeyStores', {})])
      if (E.isLeft(found)) return found
      if (E.isLeft(stores)) return stores
      const own = (stores.right['CustomKeyStores'] as ReadonlyArray<Readonly<Record<string, string>>>).find(
        (each) => each['CloudHsmClusterId'] === found.right.clusterId,
      )
      return E.right(
        own && {
          id: own['CustomKeyStoreId'] ?? '',
          isConnected: own['ConnectionState'] === 'CONNECTED',
          isReadyMade: own['CustomKeyStoreName'] === 'hsmlab',
        },
      )
    },
    loadKey: async () => {
      const key = ownLoadKey ?? (await self.readyMadeKey())
      if (E.isRight(key)) return key
      const own = await self.ofCluster()
      if (E.isLeft(own) || own.right?.isConnected !== true) return key
      const created = await self.createKey('load', own.right.id)
      if (E.isLeft(created))
        return E.left({ code: created.left, message: `CreateKey in ${own.right.id} failed with ${created.left}` })
      return (ownLoadKey = E.right({ ...created.right, storeId: own.right.id }))
    },
    dropLoadKey: async () => {
      if (ownLoadKey === undefined || E.isLeft(ownLoadKey)) return undefined
      const { arn } = ownLoadKey.right
      return { arn, code: codeOf(await ask('ScheduleKeyDeletion', { KeyId: arn, PendingWindowInDays: DELETION_DAYS })) }
    },
    connect: async (password) => {
      const ready = await prepared(password)
      if (E.isLeft(ready)) return ready.left
      const begun = await ask('ConnectCustomKeyStore', { CustomKeyStoreId: ready.right })
      return E.isLeft(begun) ? begun.left : settled(ready.right, 'CONNECTING')
    },
    disconnect: async () => {
      const begun = await ask('DisconnectCustomKeyStore', { CustomKeyStoreId: store?.id ?? '' })
      return store === undefined || E.isLeft(begun) ? codeOf(begun) : settled(store.id, 'DISCONNECTING')
    },
    readyMadeKey: async () => {
      const plaintext = randomBytes(32).toString('base64')
      const use = () => aws('kms', 'Encrypt', { KeyId: READY_MADE_ALIAS, Plaintext: plaintext })
      const end = performance.now() + SETTLED_MILLIS_MAX
      let sealed = await use()
      // The first use connects the key store, which can outlast the timeout of one request.
      while (E.isLeft(sealed) && sealed.left.code === 'NoAnswer' && performance.now() < end)
        sealed = await after(POLL_MILLIS).then(use)
      if (E.isLeft(sealed)) return sealed
      const described = await aws('kms', 'DescribeKey', { KeyId: READY_MADE_ALIAS })
      if (E.isLeft(described)) return described
      const { Arn: arn = '', CustomKeyStoreId: storeId } = metadataOf(described.right)
      return E.right({ arn, storeId, plaintext, sealed: String(sealed.right['CiphertextBlob']) })
    },
    aliasCluster: async () => {
      const key = await self.readyMadeKey()
      if (E.isLeft(key) || key.right.storeId === undefined) return undefined
      const described = await describe(key.right.storeId)
      return E.isLeft(described) ? undefined : described.right?.['CloudHsmClusterId']
    },
    createKey: async (name, storeId = store?.id ?? '') => {
      const arn = await findOrCreateKey(name, storeId)
      const key = E.isLeft(arn) ? arn : await encrypt(arn.right)
      if (E.isRight(key)) unconfirmed.delete(name)
      return key
    },
    decrypt,
    encryptAndDecrypt: async (arn) => {
      const sealed = await encrypt(arn)
      return E.isLeft(sealed) ? sealed.left : decrypt(sealed.right)
    },
  }
  return self
}
