import * as E from 'fp-ts/lib/Either.js'
import type { Application, ClusterClient } from '@hsmlab/client'
import type { Username } from '@hsmlab/domain'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { Rejection } from '@hsmlab/pkcs11'
import type { Random } from '@hsmlab/ports'
import type { ConnectionErrorCode } from '../state/events.ts'

/** The crypto user by which KMS works in a cluster. */
export const KMS_USER = 'kmsuser' as Username

const PASSWORD_LENGTH = 32
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'

/** 32 letters and digits. Bytes that would make some letters more likely are drawn again. */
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

/** Left: why KMS cannot log in. A user who is missing on some HSM counts as missing. */
const inspectUser = async (application: Application): Promise<E.Either<ConnectionErrorCode, void>> => {
  const users = await application.listUsers()
  if (E.isLeft(users)) return E.left('NETWORK_ERRORS')
  const user = users.right.find(({ username }) => username === KMS_USER)
  if (user?.role !== 'crypto-user' || user.coverage !== 'full') return E.left('USER_NOT_FOUND')
  if (user.locked !== 'false') return E.left('USER_LOCKED_OUT')
  if (user.mfa !== false) return E.left('INVALID_CREDENTIALS')
  return user.isLoggedIn === true ? E.left('USER_LOGGED_IN') : E.right(undefined)
}

/** Logs in by the first password that is right. */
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

/** The first login of a connection: nobody else may be logged in as `kmsuser`. */
export const takeOver = async (
  application: Application,
  passwords: ReadonlyArray<Uint8Array>,
): Promise<E.Either<ConnectionErrorCode, void>> => {
  const free = await inspectUser(application)
  return E.isLeft(free) ? free : logIn(application, passwords)
}

/** From now on only KMS knows the password. */
export const rotatePassword = async (
  application: Application,
  password: string,
): Promise<E.Either<ConnectionErrorCode, void>> => {
  const changed = await application.changePassword(KMS_USER, 'crypto-user', utf8Bytes(password))
  return E.isLeft(changed) ? E.left(codeOf(changed.left)) : E.right(undefined)
}

/** A key store needs one HSM; two are for new keys. */
export const openKmsApplication = (client: ClusterClient): Application =>
  client.openApplication('AWS KMS', { keyAvailabilityCheck: false })
