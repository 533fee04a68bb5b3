import {
  blankHsm,
  evolveHsm,
  type HsmEvent,
  type HsmState,
  isLocked,
  quorumPolicyOf,
  type UserRecord,
} from '@hsmlab/domain/hsm'
import { disjointSets } from '../disjoint-sets.ts'
import { isAboutKeys } from '../keys/hsm-accounts.ts'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import type { HsmFacts, RecordRef, UserFacts } from './facts.ts'

type HsmUserState = {
  readonly state: HsmState
  readonly userRecords: Map<string, RecordRef>
  clusterId?: string
  began?: RecordRef
  quorumRecord?: RecordRef
}

/** Follows the users and policies of all HSMs, while the key index reads their logs. */
export interface HsmUsers {
  readonly watch: WatchHsms
  /** `undefined` if the HSM is not in service. */
  readonly factsOf: (hsmId: string, zone: string) => HsmFacts | undefined
  /** Identifies a user in all clusters that got the account from a backup or by replication. */
  readonly accountOf: (clusterId: string, username: string) => string
}

/** The user whose account the event changed. A failed login counts only if it locks the user. */
const changedUser = (event: HsmEvent, wasLocked: boolean, { users }: HsmState): string | undefined => {
  switch (event.type) {
    case 'UserCreated':
    case 'UserDeleted':
    case 'PasswordChanged':
      return event.username
    case 'UserReplicated':
      return event.user.username
    case 'LoginRefused':
      return !wasLocked && locks(users, event.username) ? event.username : undefined
    default:
      return undefined
  }
}

const locks = (users: ReadonlyMap<string, Parameters<typeof isLocked>[0]>, username: string): boolean => {
  const user = users.get(username)
  return user !== undefined && isLocked(user)
}

const usersOf = ({ users }: HsmState): ReadonlyMap<string, UserFacts> =>
  new Map(
    [...users.values()]
      .filter(({ role }) => role !== 'appliance-user')
      .map((user) => {
        const { username, role, signer, changedAt = 0 } = user
        const hasMfa = signer?.mfa === true
        return [username, { role, isLocked: isLocked(user), hasMfa, signingKey: signer?.publicKey, changedAt }]
      }),
  )

/** Identifies one version of an account on every HSM that has it, also in a clone. */
const versionOf = ({ maskingKeyId }: HsmState, user: UserRecord): string =>
  JSON.stringify([maskingKeyId, user.username, user.changedAt, isLocked(user)])

export const hsmUsers = (): HsmUsers => {
  const hsms = new Map<string, HsmUserState>()
  /** The first record of each version. An HSM that got an account from a backup has no such record of its own. */
  const origins = new Map<string, RecordRef>()
  const accounts = disjointSets()
  const userRecordsOf = ({ state, userRecords }: HsmUserState): HsmFacts['userRecords'] => {
    const inherited = [...state.users.values()].flatMap((user) => {
      const origin = origins.get(versionOf(state, user))
      return origin === undefined ? [] : [[user.username, origin] as const]
    })
    return new Map([...inherited, ...userRecords])
  }
  return {
    watch: (hsmId, fact, ref) => {
      const { event } = fact
      if (isAboutKeys(event)) return
      const hsm = hsms.get(hsmId) ?? { state: blankHsm(), userRecords: new Map<string, RecordRef>() }
      hsms.set(hsmId, hsm)
      const wasLocked = event.type === 'LoginRefused' && locks(hsm.state.users, event.username)
      evolveHsm(hsm.state, fact)
      if (event.type === 'HsmProvisioned') hsm.clusterId = event.clusterId
      const username = changedUser(event, wasLocked, hsm.state)
      if (username !== undefined) hsm.userRecords.set(username, ref)
      const user = hsm.state.users.get(username as UserRecord['username'])
      const version = user && versionOf(hsm.state, user)
      if (version !== undefined && ref.atMicros < (origins.get(version)?.atMicros ?? Infinity))
        origins.set(version, ref)
      const account = event.type === 'UserRestored' ? hsm.state.users.get(event.username) : user
      if (account !== undefined) accounts.join(versionOf(hsm.state, account), `${hsm.clusterId} ${account.username}`)
      if (event.type === 'QuorumValueSet' && event.service === 'user') hsm.quorumRecord = ref
      if (hsm.state.phase === 'ACTIVE') hsm.began ??= ref
    },
    accountOf: (clusterId, username) => accounts.rootOf(`${clusterId} ${username}`),
    factsOf: (hsmId, zone) => {
      const hsm = hsms.get(hsmId)
      if (hsm?.began === undefined || hsm.state.phase !== 'ACTIVE') return undefined
      const { state, began, quorumRecord } = hsm
      const userRecords = userRecordsOf(hsm)
      const [users, quorum] = [usersOf(state), quorumPolicyOf(state).values]
      return { hsmId, zone, users, deletedUsers: state.deletedUsers, quorum, began, userRecords, quorumRecord }
    },
  }
}
