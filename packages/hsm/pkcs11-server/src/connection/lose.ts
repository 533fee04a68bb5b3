import type { ProgramLoss } from '@hsmlab/ports'
import { LOGIN_LOST } from '../refusals.ts'
import { firstObject } from '../session/first-object.ts'
import type { Token } from '../session/session.ts'
import { closeSession, inTurn } from './session-calls.ts'
import type { Connection } from './state.ts'

const SEED_BYTES = 16

const notLoggedIn = () => LOGIN_LOST
const WITHOUT_LOGIN = { whole: notLoggedIn, update: notLoggedIn, final: notLoggedIn }

/** Unlike C_Logout, this keeps operations and handles, so that their next use reports the missing login. */
const loseLogin = async (token: Token): Promise<void> => {
  const { application, sessions } = token
  if (application.loggedIn() === undefined) return
  token.hasLostLogin = true
  for (const { operations } of sessions.values()) {
    for (const kind of ['sign', 'verify', 'encrypt', 'decrypt'] as const) operations[kind] &&= WITHOUT_LOGIN
  }
  // The fault is silent by design, and the client forgets the login even if no HSM responds.
  void (await application.logout())
}

const LOSSES: Readonly<Record<ProgramLoss, (connection: Connection, token: Token) => Promise<unknown>>> = {
  sessions: (connection, token) =>
    Promise.all([...token.sessions.values()].map((session) => closeSession(connection, session))),
  login: (_connection, token) => inTurn(token, () => loseLogin(token)),
  handles: async ({ shared: { engine, random } }, { objects, client }) =>
    objects.renumber(firstObject(engine, random.bytes(SEED_BYTES), client.clusterId() ?? '')),
}

/** Silently drops a program's sessions, login or handles in all its slots. */
export const lose = async (connection: Connection, what: ProgramLoss): Promise<void> => {
  await Promise.all([...connection.tokens.values()].map((token) => LOSSES[what](connection, token)))
  connection.onLoss?.()
}
