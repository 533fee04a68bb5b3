import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { Kms } from '../kms.ts'
import { refuse } from '../refusals.ts'
import type { OpenClient } from './store-sessions.ts'
import { drawPassword, KMS_USER } from './kmsuser.ts'
import { connectStore, createStore, type StoreRowsEnv } from './store-rows.ts'

const STORE_NAME = 'hsmlab'

/** The cluster that `hsmlab up` creates, and its admin. */
export type ReadyMadeCluster = Readonly<{
  accountRegion: AccountRegion
  clusterId: string
  trustAnchor: string
  admin: Readonly<{ username: string; password: string }>
}>

export type ReadyMadeEnv = StoreRowsEnv &
  Readonly<{
    openClient: OpenClient
    /** Returns `undefined` if there is no ready-made cluster. */
    readyMade: () => Promise<ReadyMadeCluster | undefined | 'unreachable'>
  }>

const cannot = (why: string) => refuse('KMSInvalidStateException', why)

/** Creates `kmsuser`, or sets the password of the existing user. */
const makeUser = async (
  { openClient }: ReadyMadeEnv,
  { clusterId, trustAnchor, admin }: ReadyMadeCluster,
  password: string,
): Promise<Outcome<void>> => {
  const client = openClient({ clusterId, trustAnchor }, [])
  const application = client.openApplication('AWS KMS set-up', { keyAvailabilityCheck: false, isOwn: true })
  try {
    const entered = await application.login('admin', admin.username, utf8Bytes(admin.password))
    if (E.isLeft(entered)) {
      return cannot(`the admin of the ready-made cluster has another password now. Make a key store of your own.`)
    }
    const users = await application.listUsers()
    const exists = E.isRight(users) && users.right.some(({ username }) => username === KMS_USER)
    const done = exists
      ? await application.changePassword(KMS_USER, 'crypto-user', utf8Bytes(password))
      : await application.createUser(KMS_USER, 'crypto-user', utf8Bytes(password))
    return E.isLeft(done) ? cannot(done.left.message) : E.right(undefined)
  } finally {
    await application.close()
    await client.close()
  }
}

/** Returns the id of the connected key store `hsmlab` in the ready-made cluster. The store and `kmsuser` are created on first use. */
export const readyMadeStore = async (
  kms: Kms,
  env: ReadyMadeEnv,
  cluster: ReadyMadeCluster,
): Promise<Outcome<string>> => {
  const { accountRegion, clusterId, trustAnchor } = cluster
  const before = [...kms.log.state().stores.values()].find((store) => store.clusterId === clusterId)
  if (before !== undefined && before.name !== STORE_NAME) {
    return cannot(
      `the ready-made cluster has the key store ${before.storeId}, and takes only one. Make a key there, and an alias for it.`,
    )
  }
  if (before?.connection === 'CONNECTED') return E.right(before.storeId)
  if (before !== undefined) return cannot(`its key store ${before.storeId} is ${before.connection}.`)
  const password = drawPassword(kms.env.random)
  const user = await makeUser(env, cluster, password)
  if (E.isLeft(user)) return user
  const created = await createStore(kms, env, accountRegion, {
    CustomKeyStoreName: STORE_NAME,
    CloudHsmClusterId: clusterId,
    KeyStorePassword: password,
    TrustAnchorCertificate: trustAnchor,
  })
  if (E.isLeft(created)) return created
  const { CustomKeyStoreId: storeId = '' } = created.right
  const begun = await connectStore(kms, env, accountRegion, storeId)
  if (E.isLeft(begun)) return begun
  await begun.right.finished
  const store = kms.log.state().stores.get(storeId)
  return store?.connection === 'CONNECTED'
    ? E.right(storeId)
    : cannot(`its key store ${storeId} is ${store?.connection ?? 'gone'} (${store?.errorCode ?? 'no error'}).`)
}

/** The controller does not respond, so it is unknown whether the ready-made cluster exists. SDKs retry this error. */
export const CLUSTER_UNREACHABLE = {
  code: 'KMSInternalException',
  message: 'KMS cannot reach CloudHSM to find the ready-made cluster. Try again, or see: hsmlab status',
  status: 500,
}
