import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { Application, ClusterClient } from '@hsmlab/client'
import { KEY_STORE_NEEDS, type Username } from '@hsmlab/domain'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Random } from '@hsmlab/ports'
import type { ConnectionErrorCode } from '../state/events.ts'

/** The crypto user that KMS logs in as. */
export const KMS_USER = 'kmsuser' as Username

const PASSWORD_LENGTH = 32
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'

/** Generates 32 letters and digits. Rejection sampling avoids a bias. */
export const drawPassword = (random: Random): string => {
  const fair = 256 - (256 % LETTERS.length)
  let password = ''
  while (password.length < PASSWORD_LENGTH) {
    for (const byte of random.bytes(PASSWORD_LENGTH)) {
      if (byte < fair && password.length < PASSWORD_LENGTH) password += LETTERS[byte % LETTERS.length] ?? ''
    }
  }
  return password
}

const codeOf = ({ _tag }: Rejection): ConnectionErrorCode => {
  if (_tag === 'CKR_PIN_LOCKED') return 'USER_LOCKED_OUT'
  return _tag === 'CKR_PIN_INCORRECT' ? 'INVALID_CREDENTIALS' : 'NETWORK_ERRORS'
}

/** Returns the reason as Left if KMS cannot log in. A user that any HSM lacks is treated as missing. */
const inspectUser = async (application: Application): Promise<E.Either<ConnectionErrorCode, void>> => {
  const users = await application.listUsers()
  if (E.isLeft(users)) return E.left('NETWORK_ERRORS')
  const user = users.right.find(({ username }) => username === KMS_USER)
  if (user?.role !== 'crypto-user' || user.coverage !== 'full') return E.left('USER_NOT_FOUND')
  if (user.locked !== 'false') return E.left('USER_LOCKED_OUT')
  if (user.mfa !== false) return E.left('INVALID_CREDENTIALS')
  return user.isLoggedIn === true ? E.left('USER_LOGGED_IN') : E.right(undefined)
}

/** Tries the passwords in order, until a login succeeds. */
export const logIn = async (
  application: Application,
  passwords: ReadonlyArray<Uint8Array>,
): Promise<E.Either<ConnectionErrorCode, void>> => {
  let refused: ConnectionErrorCode = 'INVALID_CREDENTIALS'
  for (const password of passwords) {
    const done = await application.login('crypto-user', KMS_USER, password.slice())
    if (E.isRight(done)) return E.right(undefined)
    refused = codeOf(done.left)
    if (refused !== 'INVALID_CREDENTIALS') return E.left(refused)
  }
  return E.left(refused)
}

/** The first login of a connection. It fails if another client is logged in as `kmsuser`. */
export const takeOver = async (
  application: Application,
  passwords: ReadonlyArray<Uint8Array>,
): Promise<E.Either<ConnectionErrorCode, void>> => {
  const free = await inspectUser(application)
  return E.isLeft(free) ? free : logIn(application, passwords)
}

/** After this change only KMS knows the password. */
export const rotatePassword = async (
  application: Application,
  password: string,
): Promise<E.Either<ConnectionErrorCode, void>> => {
  const changed = await application.changePassword(KMS_USER, 'crypto-user', utf8Bytes(password))
  return E.isLeft(changed) ? E.left(codeOf(changed.left)) : E.right(undefined)
}

/** Disables the key availability check: a key store works with one HSM, and the creation of a key asks for two zones itself. */
export const openKmsApplication = (client: ClusterClient): Application =>
  client.openApplication('AWS KMS', { keyAvailabilityCheck: KEY_STORE_NEEDS.keyAvailabilityCheck })
