import type { ClusterLogins, LoginState } from '../methods/control-methods.ts'
import type { InstanceStatus } from '../status/instance-status.ts'

/** The users of the ready-made cluster. The manual prints their passwords, and their owner may have changed them. */
export const PUBLISHED_LOGINS = {
  admin: { username: 'admin', password: 'password1' },
  cryptoUser: { username: 'user1', password: 'password1' },
} as const

type PublishedUser = keyof typeof PUBLISHED_LOGINS

/** Ends a sentence such as "hsmlab needs the password of admin, but …". */
export const LOGIN_CAUSES: Readonly<Record<Exclude<LoginState, 'holds'> | 'unchecked', string>> = {
  changed: 'that password has been changed',
  locked: 'that user is locked',
  missing: 'that user is missing',
  'second-factor': 'that user also needs a second factor',
  unchecked: 'no HSM could check it',
}

/**
 * Says why `who` must not log in with a published password: every failed attempt counts towards locking the user. Returns `undefined`
 * only if the login is known to work. `clusters` is the result of the control call `readyMadeLogins`, which makes no attempt.
 */
export const publishedLoginProblem = (
  clusters: ReadonlyArray<ClusterLogins>,
  clusterId: string,
  user: PublishedUser,
  who: string,
): string | undefined => {
  const { username } = PUBLISHED_LOGINS[user]
  const logins = clusters.find((each) => each.clusterId === clusterId)?.logins
  const state = logins?.find((login) => login.username === username)?.state ?? 'unchecked'
  if (state === 'holds') return undefined
  return `${who} needs the published password of ${username} in ${clusterId}, but ${LOGIN_CAUSES[state]}.`
}

/** The cluster that a client tool uses without `--cluster-id`. A status lists the clients' clusters only if there are several. */
export const clusterOfTool = ({ clusters, clientClusters }: InstanceStatus, tool: 'pkcs11' | 'cli') => {
  const named = clientClusters?.find((each) => each.tool === tool)?.clusterIds[0]
  return clusters.find(({ clusterId }) => clusterId === named) ?? clusters.find(({ hsms }) => hsms.length > 0)
}
