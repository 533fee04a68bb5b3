import * as E from 'fp-ts/lib/Either.js'
import { utf8Text } from '@hsmlab/base'
import { CKF, CKS, CKU, refuse } from '@hsmlab/pkcs11'
import { refusedBy } from '@hsmlab/ports'
import { type CallResult, DONE } from '../call-result.ts'
import type { CryptokiConnection } from '../cryptoki-connection.ts'
import { NOT_INITIALIZED } from '../refusals.ts'
import { noOperations, type Session, type Token } from '../session/session.ts'
import { type CryptokiSettings, SESSIONS_MAX } from '../settings.ts'
import { STRICT_PIN_INFO } from './library-calls.ts'
import { type Connection, inSession, listedSlot, onSlot, openToken } from './state.ts'

const COLON = 0x3a
/** hsmlab's module adds this bit to the flags of C_OpenSession if pApplication or Notify is not null. */
const HAS_CALLBACK = 2 ** 32

/** The message is from the log of AWS's library. */
const NO_CALLBACKS = refuse(
  'CKR_ARGUMENTS_BAD',
  'Notify callback function is not supported, please pass in NULL_PTR for both pApplication and Notify',
  "OpenSSL's pkcs11-provider needs this setting: pkcs11-module-quirks = no-session-callbacks",
)
const MALFORMED_PIN = refuse(
  'CKR_PIN_INCORRECT',
  'The PIN does not have the form USER:PASSWORD.',
  'Put the name of a crypto user and a colon before the password.',
)
const LOGGED_IN_ALREADY = refuse(
  'CKR_USER_ALREADY_LOGGED_IN',
  'A user is logged in already. One login holds for all sessions of the program.',
)
const WRONG_USER_TYPE = refuse(
  'CKR_USER_TYPE_INVALID',
  'CloudHSM logs in only crypto users, as CKU_USER.',
  'Admins work with cloudhsm-cli.',
)
const TOO_MANY_SESSIONS = refuse(
  'CKR_SESSION_COUNT',
  `A program has at most ${SESSIONS_MAX} sessions.`,
  'Close sessions, or use them again.',
)

/** Splits a PIN into the user and a copy of the password. Returns `undefined` if the PIN is not `<user>:<password>`. */
const splitPin = (pin: Uint8Array): Readonly<{ username: string; password: Uint8Array }> | undefined => {
  const colon = pin.indexOf(COLON)
  const username = colon > 0 ? utf8Text(pin.subarray(0, colon)) : undefined
  if (username === undefined || colon === pin.length - 1) return undefined
  return { username, password: pin.slice(colon + 1) }
}

const stateOf = ({ token, readWrite }: Session): number => {
  const isUser = token.application.loggedIn() !== undefined
  if (readWrite) return isUser ? CKS.CKS_RW_USER_FUNCTIONS : CKS.CKS_RW_PUBLIC_SESSION
  return isUser ? CKS.CKS_RO_USER_FUNCTIONS : CKS.CKS_RO_PUBLIC_SESSION
}

const openFault = (
  flags: number,
  { requireReadWriteSessions, strictness }: CryptokiSettings,
): CallResult<never> | undefined => {
  if (Math.floor(flags / HAS_CALLBACK) === 1 && strictness.refuses('session-callback'))
    return refusedBy('session-callback', NO_CALLBACKS)
  const isSerial = (flags & CKF.CKF_SERIAL_SESSION) !== 0
  const isReadWrite = (flags & CKF.CKF_RW_SESSION) !== 0
  if (requireReadWriteSessions && !(isSerial && isReadWrite)) {
    return refuse('CKR_FUNCTION_FAILED', 'CloudHSM opens sessions only with CKF_SERIAL_SESSION and CKF_RW_SESSION.')
  }
  return isSerial
    ? undefined
    : refuse('CKR_SESSION_PARALLEL_NOT_SUPPORTED', 'The flags of a session must have CKF_SERIAL_SESSION.')
}

/** Cleans up after a logout: cancels operations, and removes session keys and the handles of private objects. */
const forgetLogin = ({ sessions, objects }: Token): void => {
  for (const session of sessions.values()) session.operations = noOperations()
  objects.forgetPrivate()
}

const logout = async (token: Token): Promise<CallResult<void>> => {
  token.hasLostLogin = false
  if (token.application.loggedIn() === undefined) return refuse('CKR_USER_NOT_LOGGED_IN', 'Nobody is logged in.')
  forgetLogin(token)
  return token.application.logout()
}

/** Serializes the logins and logouts of a token. A failure reaches its own caller, and does not block the queue. */
export const inTurn = <A>(token: Token, run: () => Promise<A>): Promise<A> => {
  const mine = token.loginTurn.then(run)
  token.loginTurn = mine.catch(() => undefined)
  return mine
}

/**
 * The user type for an explicit login of the JCE provider. In strict mode, that login is lost when the connection to the cluster is lost.
 */
export const CKU_EXPLICIT_USER = 0x8048_5301

const login = async (token: Token, pin: Uint8Array, isExplicit: boolean): Promise<CallResult<void>> => {
  if (token.application.loggedIn() !== undefined) return LOGGED_IN_ALREADY
  const credentials = splitPin(pin)
  if (credentials === undefined) return MALFORMED_PIN
  const answer = await token.application.login('crypto-user', credentials.username, credentials.password)
  if (E.isLeft(answer)) {
    credentials.password.fill(0)
    return answer
  }
  token.hasLostLogin = false
  if (isExplicit) token.application.endLoginWithConnection()
  return DONE
}

/** Closes a session and destroys its session keys. Closing the last session of a token also logs out (PKCS#11 v2.40 §5.6). */
export const closeSession = async (connection: Connection, session: Session): Promise<CallResult<void>> => {
  const { handle, token, madeSessionKeys } = session
  connection.sessions.delete(handle)
  token.sessions.delete(handle)
  token.objects.forgetSession(handle)
  if (madeSessionKeys) await token.application.endTag(handle)
  // The logout is refused if nobody is logged in, which is no error for C_CloseSession.
  if (token.sessions.size === 0) void (await inTurn(token, () => logout(token)))
  return DONE
}

type SessionCalls = Pick<
  CryptokiConnection,
  'C_OpenSession' | 'C_CloseSession' | 'C_CloseAllSessions' | 'C_GetSessionInfo' | 'C_Login' | 'C_Logout'
>

export const sessionCalls = (connection: Connection): SessionCalls => {
  const { shared, settings } = connection

  const addSession = (token: Token, flags: number): CallResult<number> => {
    // The program may have finalized the library while the cluster was queried.
    if (connection.tokens.get(token.slotId) !== token) return NOT_INITIALIZED
    if (connection.sessions.size >= SESSIONS_MAX) return TOO_MANY_SESSIONS
    const session: Session = {
      handle: shared.nextHandle(),
      token,
      readWrite: (flags & CKF.CKF_RW_SESSION) !== 0,
      operations: noOperations(),
      uses: {},
      keys: {},
      mechanisms: {},
      isLaterPart: false,
      madeSessionKeys: false,
      running: false,
      waiting: [],
    }
    connection.sessions.set(session.handle, session)
    token.sessions.set(session.handle, session)
    return E.right(session.handle)
  }

  const close = (handle: number) => inSession(connection, handle, (session) => closeSession(connection, session))

  return {
    C_OpenSession: (slotId, flags) =>
      onSlot(connection, slotId, (client) => {
        const fault = openFault(flags, settings)
        if (fault !== undefined) return fault
        const token = openToken(connection, slotId, client)
        if (shared.facts.known(client) !== undefined) return addSession(token, flags)
        return shared.facts.learn(client, token.application).then(() => addSession(token, flags))
      }),
    C_CloseSession: close,
    C_CloseAllSessions: (slotId) =>
      onSlot(connection, slotId, async () => {
        const handles = [...(connection.tokens.get(slotId)?.sessions.keys() ?? [])]
        await Promise.all(handles.map(async (handle) => close(handle)))
        return DONE
      }),
    C_GetSessionInfo: (handle) =>
      inSession(connection, handle, (session) =>
        E.right({
          slotId: listedSlot(connection, session.token.slotId),
          state: stateOf(session),
          flags: CKF.CKF_SERIAL_SESSION | (session.readWrite ? CKF.CKF_RW_SESSION : 0),
          deviceError: 0,
        }),
      ),
    C_Login: (handle, userType, pin) => {
      const copy = pin.slice()
      const isExplicit = userType === CKU_EXPLICIT_USER
      // Strict mode accepts such a PIN too, but a program that checks the token's limit would not have sent it.
      if (connection.hasReadTokenInfo && pin.length > STRICT_PIN_INFO.maxPinLength)
        settings.strictness.refuses('long-pin')
      const reply = inSession(connection, handle, ({ token }) =>
        userType === CKU.CKU_USER || isExplicit ? inTurn(token, () => login(token, copy, isExplicit)) : WRONG_USER_TYPE,
      )
      return Promise.resolve(reply).finally(() => copy.fill(0))
    },
    C_Logout: (handle) => inSession(connection, handle, ({ token }) => inTurn(token, () => logout(token))),
  }
}
