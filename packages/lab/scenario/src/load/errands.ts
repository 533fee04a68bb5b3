import * as E from 'fp-ts/lib/Either.js'
import { connectProgram } from '../program/connect-program.ts'
import { AwsFailed, logIn } from './connection.ts'
import { READY_MADE_ALIAS } from './key-store.ts'
import { isSessionLost } from './retry.ts'
import { OK } from './samples.ts'
import { openUserTool, type UserTool } from './user-tool.ts'
import type { Work } from './work.ts'
import type { LoadTarget } from './target.ts'

/** Runs a whole program each time: connect, open a session, log in, log out, disconnect. */
export const loginErrand =
  (target: LoadTarget): Work =>
  async () => {
    const program = await connectProgram(target.pkcs11Socket)
    try {
      const session = await program.openSession()
      await logIn(program, session, target)
      await program.done('C_Logout', session)
      return OK
    } finally {
      program.close()
    }
  }

/** A user name has at most 31 characters, and ends with a number. */
const USER_PREFIX_LENGTH_MAX = 26

/** Creates one user per call, over the socket of `cloudhsm-cli`. */
export const createUsersErrand = (target: LoadTarget, label: string): Work => {
  let tool: UserTool | undefined
  let made = 0
  const prefix = label
    .toLowerCase()
    .replaceAll(/[^a-z0-9]/g, '_')
    .slice(-USER_PREFIX_LENGTH_MAX)
  return async (isRepeat) => {
    if (!isRepeat) made += 1
    if (tool === undefined) {
      const opened = await openUserTool(target)
      if (E.isLeft(opened)) return opened.left
      tool = opened.right
      target.ended.addEventListener('abort', () => tool?.close())
    }
    const username = `${prefix}_${made}`
    target.clientUsers.add(username)
    const code = await tool.createUser(username, 'crypto-user', isRepeat)
    if (code.startsWith('CKR_') && !isSessionLost(code)) return code
    // The connection or the login was lost, so the next attempt opens a new connection.
    tool.close()
    tool = undefined
    return code
  }
}

/** Writes rows to an RDS database that is encrypted with a KMS key. The first thread creates the database. */
export const rowsErrand = async ({ database }: LoadTarget, arn: string, label: string): Promise<Work> => {
  const created = await database.make(arn)
  if (E.isLeft(created)) throw new AwsFailed(created.left)
  return database.writes(label)
}

/** Encrypts and decrypts through KMS, with a key in the cluster's custom key store. The default is that of `loadKey`. */
export const kmsErrand = async ({ keyStore, ledger }: LoadTarget, arn: string | undefined): Promise<Work> => {
  if (arn !== undefined) return () => keyStore.encryptAndDecrypt(arn)
  const key = await keyStore.loadKey()
  if (E.isLeft(key))
    throw new AwsFailed({ ...key.left, message: `${READY_MADE_ALIAS} cannot be used: ${key.left.message}` })
  if (key.right.storeId !== undefined) ledger.keyMade(key.right.arn)
  return () => keyStore.encryptAndDecrypt(key.right.arn)
}
