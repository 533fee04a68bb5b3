/** The value if all reachable HSMs agree on it, otherwise `inconsistent`. */
export type Consensus<A> = A | 'inconsistent'

/** A user on all HSMs ("user list", CloudHSM CLI). HSMs do not synchronise users, so they may differ. */
export type MergedUser<Role> = Readonly<{
  username: string
  role: Consensus<Role>
  locked: Consensus<'true' | 'false'>
  /** Each login needs a signature too. */
  mfa: Consensus<boolean>
  /** The user has registered a key to approve other users' requests. */
  quorum: Consensus<boolean>
  coverage: 'full' | 'inconsistent'
  /** Set if any program is logged in as this user. */
  isLoggedIn?: true
}>

/** A user as one HSM lists it. */
type UserView<Role = string> = Readonly<{
  username: string
  role: Role
  locked: boolean
  mfa: boolean
  quorum: boolean
  isLoggedIn?: boolean
  changedAt?: number
}>

export const consensusOf = <A>(values: ReadonlyArray<A>): Consensus<A> => {
  const [first] = values
  return first !== undefined && values.every((value) => value === first) ? first : 'inconsistent'
}

const lockedText = ({ locked }: UserView): 'true' | 'false' => (locked ? 'true' : 'false')

/**
 * True if the times of the last change show that an HSM has missed it. A different role or MFA status is reported in its own member, with
 * full coverage ("AWS CloudHSM Client SDK 5 user or policy contains inconsistent values").
 */
const hasMissedChange = (views: ReadonlyArray<UserView>, awaySince: number): boolean => {
  const times = views.map(({ changedAt = 0 }) => changedAt)
  if (times.some((time) => time >= awaySince)) return true
  const hasSameStatus = views.every(({ role, mfa }) => role === views[0]?.role && mfa === views[0].mfa)
  return hasSameStatus && consensusOf(times) === 'inconsistent'
}

/**
 * Merges the users of all HSMs into one list, in order of appearance ("user list", CloudHSM CLI). A user is inconsistent if the HSMs
 * disagree, or if the user changed after `awaySince`, while an HSM was unreachable.
 */
export const mergeUsers = <Role extends string>(
  lists: ReadonlyArray<ReadonlyArray<UserView<Role>>>,
  awaySince = Infinity,
): ReadonlyArray<MergedUser<Role>> => {
  const byName = new Map<string, UserView<Role>[]>()
  for (const user of lists.flat()) {
    byName.getOrInsert(user.username, []).push(user)
  }
  return [...byName].map(([username, views]) => ({
    username,
    role: consensusOf(views.map(({ role }) => role)),
    locked: consensusOf(views.map(lockedText)),
    mfa: consensusOf(views.map(({ mfa }) => mfa)),
    quorum: consensusOf(views.map(({ quorum }) => quorum)),
    coverage: views.length === lists.length && !hasMissedChange(views, awaySince) ? 'full' : 'inconsistent',
    ...(views.some(({ isLoggedIn }) => isLoggedIn === true) && { isLoggedIn: true }),
  }))
}
