import * as E from 'fp-ts/lib/Either.js'
import type { ProxySocket } from '@hsmlab/cloudhsm-cli'
import { CKF, CKU } from '@hsmlab/pkcs11'
import { HsmError, withLoss } from './hsm-error.ts'
import type { StoredKey } from './keys.ts'
import { type NamedMethods, namedMethods } from './named-methods.ts'
import { connectionOn } from './connection.ts'
import { keyOperations } from './key-operations.ts'
import type { ConnectOptions } from './options.ts'
import { type InSession, sessionPool } from './session-pool.ts'
import { timeLimit } from './time-limit.ts'

/**
 * A logged-in connection to the client proxy. An idle client does not keep the process alive.
 *
 * - A wrong argument or option is a `TypeError`, and every other failure is an `HsmError`. The client never retries or reconnects by itself.
 * - Up to 64 calls run at once, each in its own session. Further calls wait, and do not time out while the proxy answers others.
 * - A call carries at most 16 MiB, and a mechanism may have a lower limit. A string stands for its UTF-8 bytes.
 */
export type Client = NamedMethods<StoredKey> &
  Readonly<{
    /** Logs out, and destroys the session keys. Open calls may reject; `close` itself never does. */
    close: () => Promise<void>
    /** Calls `close`, for `await using`. */
    [Symbol.asyncDispose]: () => Promise<void>
  }>

const TIMEOUT_MILLIS = 30_000
/** The first cluster of the program's settings. */
const SLOT = 1

/** An error arises in the handler of a socket or a timer. This gives it the stack of the function that awaits it. */
export const withCallerStack = <Args extends ReadonlyArray<unknown>, A>(
  name: string,
  method: (...args: Args) => Promise<A>,
): typeof method => {
  const traced = async (...args: Args): Promise<A> => {
    try {
      return await method(...args)
    } catch (error) {
      if (error instanceof HsmError) Error.captureStackTrace(error)
      throw error
    }
  }
  return Object.defineProperty(traced, 'name', { value: name })
}

/** Starts a program on a new connection, and logs it in. After a failure, the connection is closed. */
export const logIn = async (
  socket: ProxySocket,
  { username, password, timeout = TIMEOUT_MILLIS }: ConnectOptions,
): Promise<Client> => {
  const connection = connectionOn(socket)
  const { call, valueOf, close } = connection
  const open = async (): Promise<number> =>
    valueOf(await call('C_OpenSession', [SLOT, CKF.CKF_SERIAL_SESSION | CKF.CKF_RW_SESSION]))
  const inTime = timeLimit(timeout)
  const mainSession = await inTime(async () => {
    valueOf(await connection.initialize())
    const session = await open()
    valueOf(await call('C_Login', [session, CKU.CKU_USER, Buffer.from(`${username}:${password}`)]))
    return session
  }).catch((error: unknown) => {
    connection.abort()
    throw error instanceof HsmError && error.lost !== undefined ? withLoss(error, 'connection') : error
  })
  // After lost sessions, a new session is logged out, and would report private keys as missing. The main session shows that loss.
  const openLoggedIn = async (): Promise<number> => {
    const session = await open()
    const checked = await call('C_GetSessionInfo', [mainSession])
    if (E.isLeft(checked)) void call('C_CloseSession', [session])
    valueOf(checked)
    return session
  }
  const pooled = sessionPool(openLoggedIn)
  const inSession: InSession = (work) =>
    inTime((begin) =>
      pooled((session, discard) => {
        begin()
        return work(session, discard)
      }),
    )
  const methods = Object.entries<(...args: never) => Promise<unknown>>(
    namedMethods(keyOperations(connection, mainSession, inSession)),
  )
  const traced = Object.fromEntries(methods.map(([name, method]) => [name, withCallerStack(name, method)]))
  return { ...(traced as NamedMethods<StoredKey>), close, [Symbol.asyncDispose]: close }
}
