import { randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import type { BackupComparison } from '@hsmlab/audit'
import { awsCommand, toBase64, utf8Bytes } from '@hsmlab/base'
import type { ClusterId, Username } from '@hsmlab/domain'
import { hsmsOf } from '@hsmlab/domain/cluster'
import { publishedLoginProblem, READY_MADE } from '../ready-made/facts.ts'
import { checkLogin, type ClusterLogin, type Login, loginOf, pinsHint, type Side, withLogins } from './hsm-login.ts'
import { checkKeyStoreMove, userIn } from './preconditions.ts'
import { callAws, failureOf, orFail, RestoreFailure, type Session, waitFor } from './session.ts'

export type KeyStore = Readonly<{
  CustomKeyStoreId: string
  CloudHsmClusterId: string
  ConnectionState: string
  ConnectionErrorCode?: string
}>

const KMS_USER = { username: 'kmsuser' as Username, role: 'crypto-user' } as const
const PASSWORD_BYTES = 16

const READY_MADE_ADMIN = {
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
const adminOf = async ({ environment, control }: Session, clusterId: ClusterId, side: Side): Promise<ClusterLogin> => {
  const login = loginOf(environment, side)
  if (login?.role === 'admin') return { clusterId, side, login }
  const { clusters } = orFail(await control.call('readyMadeLogins', {}))
  if (publishedLoginProblem(clusters, clusterId, 'admin', 'The restore') === undefined)
    return { clusterId, side, login: READY_MADE_ADMIN }
  throw new RestoreFailure('LoginMissing', `${WHY_ADMIN} ${pinsHint('admin', 'ADMIN')}`)
}

/** Tries the admin's login on a cluster, once. */
export const tryAdmin = async (session: Session, clusterId: ClusterId, side: Side): Promise<void> =>
  withLogins(session, [await adminOf(session, clusterId, side)], async () => undefined)

export const disconnectHint = ({ CustomKeyStoreId }: KeyStore): string =>
  `Disconnect the key store first: ${awsCommand(`kms disconnect-custom-key-store --custom-key-store-id ${CustomKeyStoreId}`)}`

/** Checks the logins and policies that the move of a connected key store needs, and its return if the original `canReturn`. */
export const checkAdmins = async (
  session: Session,
  comparison: BackupComparison,
  store: KeyStore,
  canReturn: boolean,
): Promise<void> => {
  const { original, saved, now } = comparison
  const wayOut = disconnectHint(store)
  checkKeyStoreMove(saved, 'the backup', original?.hsmType, wayOut)
  if (canReturn) checkKeyStoreMove(now, original?.clusterId ?? '', original?.hsmType, wayOut)
  const adminOn = (side: Side): Login => {
    const given = loginOf(session.environment, side)
    return given?.role === 'admin' ? given : READY_MADE_ADMIN
  }
  const login = adminOn('backup')
  checkLogin(session, canReturn ? comparison : { ...comparison, now: undefined }, [login, adminOn('running')], wayOut)
  if (original === undefined || hsmsOf(original).length === 0) return
  const [before, after] = [saved, now].map((items) => userIn(items, login.username))
  // The original can verify the backup's password, if that has not changed.
  const isSame =
    after?.passwordTimes?.[0] === before?.passwordTimes?.[0] &&
    after?.fields['mfa'] === false &&
    after.fields['locked'] === false
  const tryLogin = (side: Side) => tryAdmin(session, original.clusterId, side)
  if (canReturn) await tryLogin('running')
  if (isSame && !(canReturn && isDeepStrictEqual(login, adminOn('running')))) await tryLogin('backup')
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

/** The commands that connect a key store after it has moved. */
export const connectLines = (storeId: string): ReadonlyArray<string> => [
  'KMS may not know the password that kmsuser has there. As an admin, set one, and connect:',
  '  cloudhsm-cli user change-password --username kmsuser --role crypto-user --password "${NEW_PASSWORD:?}"',
  `  ${awsCommand(`kms update-custom-key-store --custom-key-store-id ${storeId} --key-store-password "\${NEW_PASSWORD:?}"`)}`,
  `  ${awsCommand(`kms connect-custom-key-store --custom-key-store-id ${storeId}`)}`,
]

/**
 * Moves the key store of either cluster to `to`, where it must end up because `from` will be deleted. A store that cannot be connected
 * there moves without a connection, with a warning.
 */
export const settleStore = async (
  session: Session,
  [from, to]: readonly [ClusterId | undefined, ClusterId],
  side: Side,
  wasConnected: boolean,
): Promise<void> => {
  const move = async (connects: boolean): Promise<KeyStore | undefined> => {
    const store = await storeOf(session, [from, to])
    if (store === undefined) return undefined
    // A FAILED store takes a new password only after it was disconnected.
    if (!connects && store.CloudHsmClusterId === to && store.ConnectionState === 'FAILED')
      await callAws(
        session,
        'DisconnectCustomKeyStore',
        { CustomKeyStoreId: store.CustomKeyStoreId },
        store.CustomKeyStoreId,
      )
    await moveStore(session, store, to, side, connects)
    return storeOf(session, [to])
  }
  const failure = await failureOf(() => move(wasConnected))
  const store = failure && (await move(false))
  if (store === undefined || !wasConnected || store.ConnectionState === 'CONNECTED') return
  const id = store.CustomKeyStoreId
  // The hint of a failed login is for a restore, which does not connect a disconnected store.
  const cause = failure?.code.startsWith('Login') ? 'No admin could log in.' : failure?.message
  session.warn([`The key store ${id} uses ${to}, but is not connected. ${cause}`, ...connectLines(id)].join('\n'))
}
