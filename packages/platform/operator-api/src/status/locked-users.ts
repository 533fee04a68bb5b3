import * as t from 'io-ts'
import type { HsmDescription } from '@hsmlab/protocol'

/** `hsmIds`: the HSMs that have locked the user, because each counts wrong passwords by itself. `fix`: how to get the user back. */
export const LockedUser = t.strict({
  username: t.string,
  role: t.string,
  hsmIds: t.readonlyArray(t.string),
  fix: t.string,
})
export type LockedUser = t.TypeOf<typeof LockedUser>

const NO_ADMIN =
  'No unlocked admin is left there, and AWS cannot reset a password. Go back to a backup from before the lock, and lose all later changes. See: hsmlab backup list, and then: hsmlab backup restore ID --replace'

/** The locked users of a cluster, from the descriptions of its running HSMs. */
export const lockedUsersOf = (hsms: ReadonlyArray<HsmDescription>): ReadonlyArray<LockedUser> => {
  const locks = hsms.flatMap(({ hsmId, lockedUsers = [] }) => lockedUsers.map((user) => ({ ...user, hsmId })))
  return [...new Map(locks.map((lock) => [lock.username, lock])).values()].map(({ username, role }) => {
    const own = locks.filter((lock) => lock.username === username)
    const fix = own.every(({ hasAdmin }) => hasAdmin)
      ? `An admin sets a new password: cloudhsm-cli user change-password --username ${username} --role ${role}`
      : NO_ADMIN
    return { username, role, hsmIds: own.map(({ hsmId }) => hsmId), fix }
  })
}
