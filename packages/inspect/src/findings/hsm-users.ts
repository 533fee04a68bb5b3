import { blankHsm, evolveHsm, type HsmEvent, type HsmState, isLocked, quorumPolicyOf } from '@hsmlab/domain/hsm'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import type { HsmFacts, Mark, UserFacts } from './facts.ts'

type Followed = { readonly state: HsmState; readonly userMarks: Map<string, Mark>; began?: Mark; quorumMark?: Mark }

/** Follows the users and policies of all HSMs, while the key index reads their logs. */
export interface HsmUsers {
  readonly watch: WatchHsms
  /** `undefined`: the HSM does not serve. */
  readonly factsOf: (hsmId: string, zone: string) => HsmFacts | undefined
}

const isAboutKeys = (event: HsmEvent): boolean => 'record' in event || 'tombstone' in event || 'publicRecord' in event

/** The user whose account the event has changed. Of refused logins only the one counts that locks the user. */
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

export const hsmUsers = (): HsmUsers => {
  const hsms = new Map<string, Followed>()
  return {
    watch: (hsmId, fact, mark) => {
      const { event } = fact
      if (isAboutKeys(event)) return
      const hsm = hsms.get(hsmId) ?? { state: blankHsm(), userMarks: new Map<string, Mark>() }
      hsms.set(hsmId, hsm)
      const wasLocked = event.type === 'LoginRefused' && locks(hsm.state.users, event.username)
      evolveHsm(hsm.state, fact)
      const username = changedUser(event, wasLocked, hsm.state)
      if (username !== undefined) hsm.userMarks.set(username, mark)
      if (event.type === 'QuorumValueSet' && event.service === 'user') hsm.quorumMark = mark
      if (hsm.state.phase === 'ACTIVE') hsm.began ??= mark
    },
    factsOf: (hsmId, zone) => {
      const hsm = hsms.get(hsmId)
      if (hsm?.began === undefined || hsm.state.phase !== 'ACTIVE') return undefined
      const { state, began, userMarks, quorumMark } = hsm
      const [users, quorum] = [usersOf(state), quorumPolicyOf(state).values]
      return { hsmId, zone, users, deletedUsers: state.deletedUsers, quorum, began, userMarks, quorumMark }
    },
  }
}
