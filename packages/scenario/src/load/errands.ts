import * as E from 'fp-ts/lib/Either.js'
import { connectProgram } from '../program/connect-program.ts'
import { READY_MADE_ALIAS } from './key-store.ts'
import { OK } from './samples.ts'
import { openUserTool, type UserTool } from './user-tool.ts'
import type { Work } from './work.ts'
import type { LoadTarget } from './target.ts'

/** Runs a whole program each time: connect, open a session, log in, log out, disconnect. */
export const loginErrand =
  ({ pkcs11Socket, pin }: LoadTarget): Work =>
  async () => {
    const program = await connectProgram(pkcs11Socket)
    try {
      const session = await program.openSession()
      await program.login(session, pin)
      await program.done('C_Logout', session)
      return OK
    } finally {
      program.close()
    }
  }

/** Creates one user per call, over the socket of `cloudhsm-cli`. */
export const createUsersErrand = (target: LoadTarget, label: string): Work => {
  let tool: UserTool | undefined
  let made = 0
  const prefix = label.toLowerCase().replaceAll(/[^a-z0-9]/g, '_')
  return async () => {
    if (tool === undefined) {
      const opened = await openUserTool(target)
      if (E.isLeft(opened)) return opened.left
      tool = opened.right
      target.ended.addEventListener('abort', () => tool?.close())
    }
    const code = await tool.createUser(`${prefix}_${(made += 1)}`, 'crypto-user')
    if (!code.startsWith('CKR_')) tool = undefined // The connection was lost. The next call opens a new one.
    return code
  }
}

/** Writes rows to an RDS database that is encrypted with a KMS key. The first thread creates the database. */
export const rowsErrand = async ({ database }: LoadTarget, arn: string, label: string): Promise<Work> => {
  const created = await database.make(arn)
  if (E.isLeft(created)) throw new Error(created.left.message)
  return database.writes(label)
}

/** Encrypts and decrypts through KMS, with a key in the cluster's custom key store. The default is `alias/hsmlab`. */
export const kmsErrand = async ({ keyStore, ledger }: LoadTarget, arn: string | undefined): Promise<Work> => {
  if (arn !== undefined) return () => keyStore.encryptAndDecrypt(arn)
  const key = await keyStore.readyMadeKey()
  if (E.isLeft(key)) throw new Error(`${READY_MADE_ALIAS} cannot be used: ${key.left.message}`)
  if (key.right.storeId !== undefined) ledger.keyMade(key.right.arn)
  return () => keyStore.encryptAndDecrypt(key.right.arn)
}
