import * as E from 'fp-ts/lib/Either.js'
import type { Role } from '../file/steps.ts'
import { OK } from '../load/samples.ts'
import type { LoadTarget } from '../load/target.ts'
import { openUserTool, type UserTool } from '../load/user-tool.ts'

/** The scenario actions on HSM users. Each resolves to CKR_OK or an error code. */
export type UserActions = Readonly<{
  /** Calls `use` with a connection that is logged in as admin. */
  byAdmin: (use: (tool: UserTool) => Promise<string>) => Promise<string>
  /** Calls `use` with a connection that is logged in as a user whose password the run knows. */
  byUser: (username: string, use: (tool: UserTool) => Promise<string>) => Promise<string>
  /** Logs in, and stays logged in until `logOut`. */
  logIn: (username: string, role: Role) => Promise<string>
  logOut: (username: string) => string
  /** Uses wrong passwords until the HSMs lock the user out. */
  lockOut: (username: string, role: Role) => Promise<string>
  close: () => void
}>

/** Five wrong passwords lock a user out. More are needed if an HSM did not receive all attempts. */
const WRONG_PASSWORDS_MAX = 20
const UNKNOWN_PASSWORD =
  'CKR_PIN_INCORRECT: the run has no password for this user. Add create-user or set-password first'

const firstPasswordOf = ({ admin, pin }: LoadTarget, username: string): string | undefined => {
  if (username === admin.username) return admin.password
  return pin.startsWith(`${username}:`) ? pin.slice(username.length + 1) : undefined
}

export const userActions = (target: LoadTarget): UserActions => {
  const stays = new Map<string, UserTool>()

  const open = async (username: string, role: Role): Promise<E.Either<string, UserTool>> => {
    const password = target.passwords.get(username) ?? firstPasswordOf(target, username)
    return password === undefined ? E.left(UNKNOWN_PASSWORD) : openUserTool(target, { username, password, role })
  }

  const using = async (
    opened: E.Either<string, UserTool>,
    use: (tool: UserTool) => Promise<string>,
  ): Promise<string> => {
    if (E.isLeft(opened)) return opened.left
    try {
      return await use(opened.right)
    } finally {
      opened.right.close()
    }
  }

  const logOut = (username: string): string => {
    const tool = stays.get(username)
    tool?.close()
    return stays.delete(username) ? OK : 'CKR_USER_NOT_LOGGED_IN'
  }

  return {
    byAdmin: async (use) => using(await openUserTool(target), use),
    byUser: async (username, use) => using(await open(username, 'crypto-user'), use),
    logIn: async (username, role) => {
      const tool = await open(username, role)
      if (E.isLeft(tool)) return tool.left
      logOut(username)
      stays.set(username, tool.right)
      return OK
    },
    logOut,
    lockOut: async (username, role) => {
      let code = OK
      for (let i = 0; i < WRONG_PASSWORDS_MAX; i += 1) {
        const tool = await openUserTool(target, { username, password: target.makePassword(), role })
        if (E.isRight(tool)) {
          tool.right.close()
          return 'CKR_OK for a wrong password'
        }
        code = tool.left
        if (code === 'CKR_PIN_LOCKED') return OK
      }
      return code
    },
    close: () => {
      for (const username of stays.keys()) logOut(username)
    },
  }
}
