import type { UserView } from '@hsmlab/protocol'
import type { Consensus, ClusterUser } from '../api.ts'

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
export const mergeUsers = (
  lists: ReadonlyArray<ReadonlyArray<UserView>>,
  awaySince = Infinity,
): ReadonlyArray<ClusterUser> => {
  const byName = new Map<string, UserView[]>()
  for (const user of lists.flat()) {
    const views = byName.get(user.username)
    if (views === undefined) byName.set(user.username, [user])
    else views.push(user)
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
