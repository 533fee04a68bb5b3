/**
 * Records who could log in to each HSM, and when. HSMs do not synchronize users, so each HSM has its own answer. The log is folded into the
 * HSM's state, and after each event about an account the HSM's own rule is asked whether the right password would be accepted.
 *
 * A lock only refuses new logins. A locked user therefore keeps access until the last of that user's sessions has ended.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { Username } from '@hsmlab/domain'
import {
  adminClearance,
  blankHsm,
  decideLogin,
  evolveHsm,
  followLogins,
  type HsmEvent,
  type HsmFact,
  type HsmState,
  type Logins,
  quorumPolicyOf,
} from '@hsmlab/domain/hsm'
import { append, type Track } from './track.ts'

/** `isLoggedIn` is recorded only while the user is locked. */
export type Account = Readonly<{
  role: 'admin' | 'crypto-user'
  isLocked: boolean
  isLoggedIn: boolean
  hasMfa: boolean
}>

export type AccountsOfHsm = Readonly<{
  accounts: ReadonlyMap<string, Track<Account | undefined>>
  /** The users who have ever been an admin. */
  admins: ReadonlySet<string>
  /** The number of approvals that an admin needs to set the password of another user, or 0. */
  approvals: Track<number>
  isServing: Track<boolean>
}>

/** The effect of an event on the account that it names. `isKnown`: the HSM has, or has had, a user of that name. */
export type AccountChange = Readonly<{
  username: string
  isKnown: boolean
  before: Account | undefined
  after: Account | undefined
}>

export interface HsmAccounts {
  /** Receives all facts of each HSM in order. `atMicros` is on the Region's clock. */
  readonly follow: (hsmId: string, fact: HsmFact, atMicros: number) => AccountChange | undefined
  readonly hsms: ReadonlyMap<string, AccountsOfHsm>
  /** For each backup, the first HSM that had the accounts of the backup, and when. */
  readonly backups: ReadonlyMap<string, Readonly<{ hsmId: string; atMicros: number }>>
}

type FollowedHsm = AccountsOfHsm &
  Readonly<{
    state: HsmState
    logins: Logins
    accounts: Map<string, Track<Account | undefined>>
    admins: Set<string>
  }>

export const isAboutKeys = (event: HsmEvent): boolean =>
  'record' in event || 'tombstone' in event || 'publicRecord' in event

const accountIn = ({ state, logins }: FollowedHsm, username: Username): Account | undefined => {
  const user = state.users.get(username)
  if (user?.role !== 'admin' && user?.role !== 'crypto-user') return undefined
  const { role, verifier, signer } = user
  const isLocked = E.isLeft(decideLogin(state, { session: 0, username, role }, { matches: true, verifier }).reply)
  const isLoggedIn = isLocked && logins.users.values().some((each) => each === username)
  return { role, isLocked, isLoggedIn, hasMfa: signer?.mfa === true }
}

const isSame = (one: Account | undefined, other: Account | undefined): boolean =>
  one?.role === other?.role &&
  one?.isLocked === other?.isLocked &&
  one?.isLoggedIn === other?.isLoggedIn &&
  one?.hasMfa === other?.hasMfa

const updateAccount = (hsm: FollowedHsm, username: string, atMicros: number): AccountChange => {
  const before = hsm.accounts.get(username)?.at(-1)?.value
  const after = accountIn(hsm, username as Username)
  if (!isSame(before, after)) append(hsm.accounts.getOrInsert(username, []), atMicros, after)
  if (after?.role === 'admin') hsm.admins.add(username)
  return { username, isKnown: hsm.accounts.has(username), before, after }
}

const updatePolicy = ({ state, approvals, isServing }: FollowedHsm, atMicros: number): void => {
  const isFree = E.isRight(adminClearance(state, { session: 0, user: undefined }, 'user'))
  const needed = isFree ? 0 : quorumPolicyOf(state).values.user
  if (needed !== approvals.at(-1)?.value) append(approvals, atMicros, needed)
  if ((state.phase === 'ACTIVE') !== isServing.at(-1)?.value) append(isServing, atMicros, state.phase === 'ACTIVE')
}

export const hsmAccounts = (): HsmAccounts => {
  const hsms = new Map<string, FollowedHsm>()
  const backups = new Map<string, Readonly<{ hsmId: string; atMicros: number }>>()
  const follow: HsmAccounts['follow'] = (hsmId, fact, atMicros) => {
    const { event } = fact
    if (isAboutKeys(event)) return undefined
    const hsm = hsms.getOrInsertComputed(hsmId, () => ({
      state: blankHsm(),
      logins: { users: new Map(), ownSessions: new Set() },
      accounts: new Map(),
      admins: new Set(),
      approvals: [],
      isServing: [],
    }))
    const { phase, quorum } = hsm.state
    evolveHsm(hsm.state, fact)
    followLogins(hsm.logins, event)
    if (phase !== hsm.state.phase || quorum !== hsm.state.quorum) updatePolicy(hsm, atMicros)
    const isOfBackup = event.type === 'BackupTaken' || event.type === 'BackupRestoreFinished'
    if (isOfBackup && atMicros < (backups.get(event.backupId)?.atMicros ?? Infinity))
      backups.set(event.backupId, { hsmId, atMicros })
    if (event.type === 'HsmBooted' || event.type === 'HsmZeroized')
      for (const username of hsm.accounts.keys()) updateAccount(hsm, username, atMicros)
    if (event.type === 'UserReplicated') return updateAccount(hsm, event.user.username, atMicros)
    return 'username' in event ? updateAccount(hsm, event.username, atMicros) : undefined
  }
  return { follow, hsms, backups }
}
