import * as E from 'fp-ts/lib/Either.js'
import { causedBy, type Outcome, refuse } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import { change, decided, type Kms } from '../kms.ts'
import type { KmsEvent } from '../state/events.ts'
import type { KeyStore } from '../state/state.ts'
import { cannotReach } from './backing-key.ts'
import { drawPassword } from './kmsuser.ts'
import type { ReadyMadeCluster, StoresEnv } from './ready-made-user.ts'
import { createStore, type StoreRowsEnv } from './store-rows.ts'
import { sealPassword } from './store-sessions.ts'

const STORE_NAME = 'hsmlab'

const OWN_USER =
  'the cluster has a kmsuser of your own, whose password would be replaced. Create your key store with that user, or delete it.'

export type ReadyMadeEnv = StoreRowsEnv & StoresEnv

const cannot = (why: string) => refuse('KMSInvalidStateException', why)

/** Creates the store or takes `before`, and connects it. Each step can be repeated after a failure or a crash. */
const setUpStore = async (
  kms: Kms,
  env: ReadyMadeEnv,
  cluster: ReadyMadeCluster,
  before: KeyStore | undefined,
): Promise<Outcome<string>> => {
  const password = drawPassword(kms.env.random)
  const request = {
    CustomKeyStoreName: STORE_NAME,
    CloudHsmClusterId: cluster.clusterId,
    KeyStorePassword: password,
    TrustAnchorCertificate: cluster.trustAnchor,
  }
  let storeId = before?.storeId ?? ''
  // The store is created first, so that a later attempt knows whose user it finds.
  const user = await kms.stores.readyMadeUser.create(cluster, utf8Bytes(password), async (exists) => {
    if (before !== undefined) return E.right(undefined)
    if (exists && env.takesOverKmsUser !== true) return cannot(OWN_USER)
    const created = await createStore(kms, env, cluster.accountRegion, request, 0)
    if (E.isRight(created)) storeId = created.right.CustomKeyStoreId ?? ''
    return created
  })
  if (E.isLeft(user)) return user
  const events: ReadonlyArray<KmsEvent> = [
    { type: 'KeyStoreSetUpBegun', storeId, sealedPassword: sealPassword(kms, storeId, password) },
    { type: 'KeyStoreConnecting', storeId },
  ]
  const begun = await change(kms, () => decided(events, undefined))
  if (E.isLeft(begun)) return begun
  await kms.stores.connect(storeId)
  await kms.stores.readyMadeUser.complete()
  const { connection = 'gone', errorCode = 'no error' } = kms.log.state().stores.get(storeId) ?? {}
  if (connection === 'CONNECTED') return E.right(storeId)
  return errorCode === 'NETWORK_ERRORS'
    ? cannotReach
    : cannot(`its key store ${storeId} is ${connection} (${errorCode}). The next use tries again.`)
}

/** Returns the id of the connected key store `hsmlab` in the ready-made cluster. The store and `kmsuser` are created on first use. */
export const readyMadeStore = async (
  kms: Kms,
  env: ReadyMadeEnv,
  cluster: ReadyMadeCluster,
): Promise<Outcome<string>> => {
  const find = (): KeyStore | undefined =>
    [...kms.log.state().stores.values()].find(({ clusterId }) => clusterId === cluster.clusterId)
  const found = find()
  if (found !== undefined && found.name !== STORE_NAME) {
    return cannot(
      `the ready-made cluster has the key store ${found.storeId}, and takes only one. Make a key there, and an alias for it.`,
    )
  }
  if (found?.connection === 'CONNECTING') await kms.stores.connect(found.storeId)
  const before = find()
  if (before?.connection === 'CONNECTED') return E.right(before.storeId)
  // A store with keys has worked before, so the user has disconnected it.
  if (
    before !== undefined &&
    (before.connection === 'DISCONNECTING' || kms.log.state().indexes.keysByStore.has(before.storeId))
  ) {
    return cannot(`its key store ${before.storeId} is ${before.connection}.`)
  }
  return setUpStore(kms, env, cluster, before)
}

/** The controller does not respond, so it is unknown whether the ready-made cluster exists. SDKs retry this error. */
export const CLUSTER_UNREACHABLE = causedBy('controller', {
  code: 'KMSInternalException',
  message:
    'KMS cannot reach CloudHSM to find the ready-made cluster. Only the first use of its key store needs the controller. Try again, or see: hsmlab status',
  status: 500,
})
