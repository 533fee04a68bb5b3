/** HSMs do not synchronize users, so an HSM that was offline may accept an old password or a deleted user. The latest change decides. */

type Accounts = Readonly<{
  users: ReadonlyMap<string, Readonly<{ role: string; changedAt?: number }>>
  deletedUsers: ReadonlyMap<string, number>
}>

/** The client's time of the account's last change or deletion on this HSM. */
export const accountChangedAt = ({ users, deletedUsers }: Accounts, username: string): number | undefined =>
  users.get(username)?.changedAt ?? deletedUsers.get(username)

/** Whether a login fails although some HSMs accept it. The arguments are the `accountChangedAt` of the HSMs on each side. */
export const isOverruled = (accepting: ReadonlyArray<number>, refusing: ReadonlyArray<number>): boolean =>
  Math.max(...refusing) > Math.max(...accepting)

/** Whether the account exists for a client that reaches all `hsms`. Without `role`, any role counts. */
export const hasAccount = (hsms: ReadonlyArray<Accounts>, username: string, role?: string): boolean => {
  const accepting: number[] = []
  const refusing: number[] = []
  for (const hsm of hsms) {
    const user = hsm.users.get(username)
    const side = user !== undefined && user.role === (role ?? user.role) ? accepting : refusing
    side.push(accountChangedAt(hsm, username) ?? 0)
  }
  return accepting.length > 0 && !isOverruled(accepting, refusing)
}
