import { randomBytes } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId, Username } from '@hsmlab/domain'
import { toBase64, utf8Bytes } from '@hsmlab/event-sourcing'
import { publishedLoginProblem, READY_MADE } from '../ready-made/facts.ts'
import { type ClusterLogin, loginOf, pinsHint, type Side, withLogins } from './hsm-login.ts'
import { callAws, orFail, RestoreFailure, type Session, waitFor } from './session.ts'

export type KeyStore = Readonly<{
  CustomKeyStoreId: string
  CloudHsmClusterId: string
  ConnectionState: string
  ConnectionErrorCode?: string
}>

const KMS_USER = { username: 'kmsuser' as Username, role: 'crypto-user' } as const
const PASSWORD_BYTES = 16

export const READY_MADE_ADMIN = {
  ...READY_MADE.admin,
  username: READY_MADE.admin.username as Username,
  role: 'admin',
} as const

const WHY_ADMIN = 'An admin must give kmsuser a new password, because the key store moves to another cluster.'

/** The key store of one of these clusters, once it is no longer connecting or disconnecting. */
export const storeOf = (
  session: Session,
  clusterIds: ReadonlyArray<string | undefined>,
): Promise<KeyStore | undefined> =>
  waitFor(session, async () => {
    const { CustomKeyStores } = await callAws<Readonly<{ CustomKeyStores: ReadonlyArray<KeyStore> }>>(
      session,
      'DescribeCustomKeyStores',
      {},
    )
    const store = CustomKeyStores.find(({ CloudHsmClusterId }) => clusterIds.includes(CloudHsmClusterId))
    return store?.ConnectionState.endsWith('ING')
      ? E.left(`${store.CustomKeyStoreId} is ${store.ConnectionState}`)
      : E.right(store)
  })

/** The admin of the variables, or else the ready-made one. Its password is checked without a login, which could lock it. */
export const adminOf = async (
  { environment, control }: Session,
  clusterId: ClusterId,
  side: Side,
): Promise<ClusterLogin> => {
  const login = loginOf(environment, side)
  if (login?.role === 'admin') return { clusterId, side, login }
  const { clusters } = orFail(await control.call('readyMadeLogins', {}))
  if (publishedLoginProblem(clusters, clusterId, 'admin', 'The restore') === undefined)
    return { clusterId, side, login: READY_MADE_ADMIN }
  throw new RestoreFailure('LoginMissing', `${WHY_ADMIN} ${pinsHint('admin', 'ADMIN')}`)
}

/** KMS changes the password at each connection, so the one that it knows may not be valid on another cluster. */
const resetPassword = async (session: Session, clusterId: ClusterId, side: Side): Promise<string> =>
  withLogins(session, [await adminOf(session, clusterId, side)], async ({ call }) => {
    const password = randomBytes(PASSWORD_BYTES).toString('hex')
    const { users } = orFail(await call('listUsers', { clusterId }), 'user list')
    const exists = users.some(({ username }) => username === KMS_USER.username)
    const step = exists ? 'user change-password' : 'user create'
    const user = { ...KMS_USER, clusterId, password: toBase64(utf8Bytes(password)) }
    orFail(await call(exists ? 'changePassword' : 'createUser', user), `${step} for kmsuser`)
    session.onStep(step, `kmsuser, in ${clusterId}`)
    return password
  })

/** Moves a key store from any state to a cluster. `connects`: it is connected afterwards. */
export const moveStore = async (
  session: Session,
  store: KeyStore,
  clusterId: ClusterId,
  side: Side,
  connects: boolean,
): Promise<void> => {
  const { CustomKeyStoreId, CloudHsmClusterId: before, ConnectionState: state } = store
  if (before === clusterId && (!connects || state === 'CONNECTED')) return
  // A store that is connected elsewhere keeps working if this fails.
  const KeyStorePassword = connects ? await resetPassword(session, clusterId, side) : undefined
  if (state !== 'DISCONNECTED')
    await callAws(session, 'DisconnectCustomKeyStore', { CustomKeyStoreId }, CustomKeyStoreId)
  await storeOf(session, [before])
  const update = { CustomKeyStoreId, CloudHsmClusterId: clusterId, KeyStorePassword }
  await callAws(session, 'UpdateCustomKeyStore', update, `${CustomKeyStoreId}, to ${clusterId}`)
  if (!connects) return
  await callAws(session, 'ConnectCustomKeyStore', { CustomKeyStoreId }, CustomKeyStoreId)
  const after = await storeOf(session, [clusterId])
  if (after?.ConnectionState !== 'CONNECTED')
    throw new RestoreFailure(
      'KeyStoreFailed',
      `ConnectCustomKeyStore failed: ${after?.ConnectionErrorCode ?? after?.ConnectionState}.`,
    )
}
