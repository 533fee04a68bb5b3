/*
 * A link to the console is printed into logs, and appears in the process list as the browser's argument. So it has a code instead of the
 * token, and the page exchanges that code for the token once. Others may read a code before its owner uses it, so the sender counts too:
 *
 * - This machine: never another user. The owner may use it at any time, and so may anybody where the system does not list its users.
 * - A published port, or a sender whose user is unknown: only while the code is new.
 * - Another machine: only while it is new, and only if the code was requested for a remote browser.
 *
 * A refused attempt does not use up the code.
 */
import type { Clock, LocalUser, Peer, Random } from '@hsmlab/ports'

export type LoginCodes = Readonly<{
  /** `isRemote`: another machine may use the code. */
  issue: (isRemote: boolean) => string
  /** Whether the sender may have the token. `user` is called only for a valid code. */
  redeem: (code: string, peer: Peer, user: () => Promise<LocalUser>) => Promise<boolean>
}>

type IssuedCode = Readonly<{ isRemote: boolean; atMillis: number }>

const CODE_BYTES = 16
const NEW_MILLIS = 10 * 60_000
/** A further code replaces the oldest. */
const CODES_MAX = 256

/** Codes end with the process. */
export const loginCodes = (clock: Clock, random: Random): LoginCodes => {
  const codes = new Map<string, IssuedCode>()
  const mayUse = async (
    { isRemote, atMillis }: IssuedCode,
    peer: Peer,
    user: () => Promise<LocalUser>,
  ): Promise<boolean> => {
    const isNew = clock.monotonicMillis() - atMillis < NEW_MILLIS
    if (peer !== 'this-machine') return isNew && (isRemote || peer === 'published-port')
    const { kind } = await user()
    return kind === 'owner' || kind === 'no-table' || (kind === 'unknown' && isNew)
  }
  return {
    issue: (isRemote) => {
      const code = random.bytes(CODE_BYTES).toHex()
      codes.set(code, { isRemote, atMillis: clock.monotonicMillis() })
      const [oldest = ''] = codes.keys()
      if (codes.size > CODES_MAX) codes.delete(oldest)
      return code
    },
    redeem: async (code, peer, user) => {
      const issued = codes.get(code)
      return issued !== undefined && (await mayUse(issued, peer, user)) && codes.delete(code)
    },
  }
}
