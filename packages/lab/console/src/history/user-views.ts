import {
  type AdminService,
  consensusOf,
  hasAccount,
  type MergedUser,
  mergeUsers,
  quorumPolicyOf,
  type TokenTimeouts,
} from '@hsmlab/domain/hsm'
import type { KeptMoment } from '@hsmlab/audit/replay'
import { type UserRole, userView } from '@hsmlab/protocol'

type HsmAt = KeptMoment['hsms'][number]
type Consensus = number | 'inconsistent'

/** A user of a cluster as `cloudhsm-cli user list` shows it, and the HSMs that have this user. */
export type UserView = Omit<MergedUser<UserRole>, 'isLoggedIn'> &
  Readonly<{
    hsmIds: ReadonlyArray<string>
    /** The user cannot log in, because `hsmIds` have only missed the deletion. */
    isDeleted: boolean
    /** The highest number of failed logins on any HSM since the last successful login. */
    failures: number
  }>

export type ClusterView = Readonly<{
  clusterId: string
  users: ReadonlyArray<UserView>
  /** The number of admins who must approve. 1 means that no other admin is needed. */
  quorum: Readonly<Record<AdminService, Consensus>>
  /** For how many seconds tokens are valid, before and after their approval. */
  timeouts: Readonly<Record<keyof TokenTimeouts, Consensus>>
}>

const usersOf = (hsms: ReadonlyArray<HsmAt>): ReadonlyArray<UserView> =>
  mergeUsers(hsms.map(({ state }) => [...state.users.values()].map(userView))).map((user) => {
    const records = hsms.flatMap(({ hsmId, state }) => {
      const record = state.users.get(user.username as never)
      return record === undefined ? [] : [{ hsmId, failures: record.failures }]
    })
    return {
      ...user,
      hsmIds: records.map(({ hsmId }) => hsmId),
      isDeleted: !hasAccount(
        hsms.map(({ state }) => state),
        user.username,
      ),
      failures: Math.max(...records.map(({ failures }) => failures)),
    }
  })

const clusterOf = (clusterId: string, hsms: ReadonlyArray<HsmAt>): ClusterView => {
  const policies = hsms.map(({ state }) => quorumPolicyOf(state))
  const value = (service: AdminService): Consensus => consensusOf(policies.map(({ values }) => values[service]))
  const timeout = (name: keyof TokenTimeouts): Consensus => consensusOf(policies.map(({ timeouts }) => timeouts[name]))
  return {
    clusterId,
    users: usersOf(hsms),
    quorum: { user: value('user'), quorum: value('quorum'), cluster: value('cluster') },
    timeouts: { generated: timeout('generated'), approved: timeout('approved') },
  }
}

/** Users and quorum values of each cluster, merged as clients merge them. */
export const clusterViews = (hsms: ReadonlyArray<HsmAt>): ReadonlyArray<ClusterView> => {
  const ids = new Set(hsms.flatMap(({ state }) => state.identity?.clusterId ?? []))
  return [...ids].sort().map((clusterId) =>
    clusterOf(
      clusterId,
      hsms.filter(({ state }) => state.identity?.clusterId === clusterId),
    ),
  )
}
