import * as E from 'fp-ts/lib/Either.js'
import { connectToUnixSocket } from '@hsmlab/adapter-node/local'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import { CLIENT_METHODS, type ClientMethods, LOCAL_ERROR, type LocalClient, localClient } from '@hsmlab/operator-api'
import type { Role } from '../file/steps.ts'
import { NO_CONNECTION, OK } from './samples.ts'
import type { LoadTarget } from './target.ts'

type Login = Readonly<{ username: string; password: string; role: Role }>

/** A connection to the socket of `cloudhsm-cli`, logged in. Each call resolves to CKR_OK or an error code. A repeat first checks the state. */
export type UserTool = Readonly<{
  createUser: (username: string, role: Role, isRepeat: boolean) => Promise<string>
  deleteUser: (username: string, role: Role, isRepeat: boolean) => Promise<string>
  /** Gives the user a new password. */
  setPassword: (username: string, role: Role) => Promise<string>
  /** Deletes the logged-in user's keys with this label. */
  deleteKeys: (label: string, isRepeat: boolean) => Promise<string>
  close: () => void
}>

const base64 = (text: string) => toBase64(utf8Bytes(text))
const codeOf = (answer: E.Either<Readonly<{ code: string }>, unknown>): string =>
  E.isRight(answer) ? OK : answer.left.code === LOCAL_ERROR.connectionClosed ? NO_CONNECTION : answer.left.code

const KEYS_MAX = 100

const toolOver = (client: LocalClient<ClientMethods>, target: LoadTarget): UserTool => {
  const { ledger, passwords, unconfirmedPasswords, makePassword } = target
  const withPassword = async (
    method: 'createUser' | 'changePassword',
    username: string,
    role: Role,
    password: string,
  ) => {
    const user = { username: username as Username, role, password: base64(password) }
    const code = codeOf(await client.call(method, user))
    if (code === OK) passwords.set(username, password)
    return code
  }
  /** Right: on which HSMs the user is, or `undefined` if it is on none. */
  const findCoverage = async (username: string): Promise<E.Either<string, string | undefined>> => {
    const listed = await client.call('listUsers', {})
    return E.isLeft(listed)
      ? E.left(codeOf(listed))
      : E.right(listed.right.users.find((user) => user.username === username)?.coverage)
  }
  return {
    createUser: async (username, role, isRepeat) => {
      // Some HSMs may have taken the earlier attempt, so the others must get the same password.
      const earlier = isRepeat ? unconfirmedPasswords.get(username) : undefined
      const coverage = earlier === undefined ? E.right(undefined) : await findCoverage(username)
      if (E.isLeft(coverage)) return coverage.left
      const password = earlier ?? makePassword()
      if (coverage.right === 'full') {
        passwords.set(username, password)
        return OK
      }
      ledger.userUnsure(username)
      unconfirmedPasswords.set(username, password)
      const code = await withPassword('createUser', username, role, password)
      if (code !== OK) return code
      unconfirmedPasswords.delete(username)
      ledger.userMade(username)
      return OK
    },
    deleteUser: async (username, role, isRepeat) => {
      const coverage = isRepeat ? await findCoverage(username) : E.right('full')
      if (E.isLeft(coverage)) return coverage.left
      ledger.userUnsure(username)
      if (coverage.right === undefined) return OK
      const code = codeOf(await client.call('deleteUser', { username: username as Username, role }))
      if (code === OK) ledger.userDeleted(username)
      return code
    },
    setPassword: (username, role) => withPassword('changePassword', username, role, makePassword()),
    deleteKeys: async (label, isRepeat) => {
      const filter = { attributes: { CKA_LABEL: base64(label) } }
      const handles: Array<Parameters<typeof client.call<'destroyKey'>>[1]['handle']> = []
      const found = await client.call('findKeys', { filter, skip: 0, limit: KEYS_MAX }, ({ keys }) => {
        handles.push(...keys.map(({ key }) => key.handle))
      })
      if (E.isLeft(found)) return codeOf(found)
      if (handles.length === 0) return isRepeat ? OK : 'CKR_KEY_HANDLE_INVALID'
      for (const handle of handles) {
        const code = codeOf(await client.call('destroyKey', { handle }))
        if (code !== OK) return code
      }
      return OK
    },
    close: client.close,
  }
}

/** Connects and logs in, by default as admin. Left: the error code. */
export const openUserTool = async (
  target: LoadTarget,
  { username, password, role }: Login = { ...target.admin, role: 'admin' },
): Promise<E.Either<string, UserTool>> => {
  const connected = await connectToUnixSocket(target.clientSocket, (connection) =>
    localClient(CLIENT_METHODS, connection),
  )
  if (E.isLeft(connected)) return E.left(NO_CONNECTION)
  const login = { username: username as Username, role, password: base64(password) }
  const logIn = async (): Promise<string> => codeOf(await connected.right.call('login', login))
  const isPublished = [`${target.admin.username}:${target.admin.password}`, target.pin].includes(
    `${username}:${password}`,
  )
  const code = await (isPublished ? target.guardLogin(username, logIn) : logIn())
  if (code === OK) return E.right(toolOver(connected.right, target))
  connected.right.close()
  return E.left(code)
}
