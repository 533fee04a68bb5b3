import { handleText } from '@hsmlab/domain'
import { type HsmEvent, isKeyService, loginRefusalText } from '@hsmlab/domain/hsm'
import { type AccountChange, type HsmAccounts, hsmAccounts } from '../keys/hsm-accounts.ts'
import type { WatchHsms } from '../keys/hsm-keys.ts'
import { changesLogOf, referenceTo } from '../keys/reference.ts'
import { joinedAcrossHsms, type HsmActionRecord } from './across-hsms.ts'
import type { Action } from './action.ts'
import { type ChangeFollower, unauditedChanges } from './unaudited-changes.ts'

type Description = Pick<Action, 'what' | 'detail'> &
  Partial<Pick<Action, 'kind' | 'by' | 'key' | 'targetUser' | 'approvers'>>

/** CloudHSM turns MFA on as a part of a password change. */
const turnsMfaOn = (event: HsmEvent, account: AccountChange | undefined): boolean =>
  event.type === 'PasswordChanged' && account?.before?.hasMfa !== true && account?.after?.hasMfa === true

/** Returns `undefined` for actions on keys, for the end of a session, and for the routine work of the service. */
const describe = (event: HsmEvent, account: AccountChange | undefined): Description | undefined => {
  switch (event.type) {
    case 'LoginSucceeded':
      return { kind: 'login', by: event.username, what: 'logged in', detail: '' }
    case 'LoginRefused': {
      const detail = loginRefusalText(event.hsmReturn, account?.before?.isLocked === true)
      // People type passwords in place of the name.
      return { kind: 'refusal', by: account?.isKnown === true ? event.username : '', what: 'login', detail }
    }
    case 'UserCreated':
      return { what: 'created a user', targetUser: event.username, detail: `${event.username}, ${event.role}` }
    case 'UserReplicated':
      return {
        what: 'replicated a user',
        targetUser: event.user.username,
        detail: `${event.user.username}, ${event.user.role}`,
      }
    case 'UserDeleted':
      return { what: 'deleted a user', targetUser: event.username, detail: `${event.username}, ${event.role}` }
    case 'PasswordChanged':
      return turnsMfaOn(event, account)
        ? { what: 'turned MFA on', targetUser: event.username, detail: `for ${event.username}, with a new password` }
        : { what: 'changed a password', targetUser: event.username, detail: `of ${event.username}` }
    case 'QuorumTokenIssued':
      return { by: event.username, what: 'requested a quorum token', detail: `for ${event.service}` }
    case 'QuorumTokenApproved': {
      const { username: by, approvals, service, approvers, key } = event
      const unknown = `the approvers ${isKeyService(service) ? 'and the key ' : ''}were not recorded`
      return {
        by,
        what: 'presented quorum approvals',
        detail: `${approvals} for ${service}, ${approvers ? `approved by ${approvers.join(', ')}` : unknown}`,
        ...(approvers && { approvers }),
        ...(key !== undefined && { key: handleText(key) }),
      }
    }
    case 'QuorumTokensDeleted':
      return { by: event.username, what: 'deleted quorum tokens', detail: '' }
    case 'QuorumValueSet':
      return { by: event.username, what: 'set a quorum value', detail: `${event.value} for ${event.service}` }
    case 'HsmInitialized':
      return { what: 'initialized the cluster', detail: '' }
    case 'BackupTaken':
      return { what: 'took a backup', detail: event.backupId }
    default:
      return undefined
  }
}

export const LOCKED = 'locked a user'

/** The effects of an event on an account that its audit record does not state. */
const describeEffects = (event: HsmEvent, account: AccountChange): ReadonlyArray<Description> => {
  const { username, before, after } = account
  if (after === undefined) return []
  const { isLocked = false, hasMfa = false } = before ?? {}
  const lock = after.isLocked
    ? { what: LOCKED, by: '', detail: `${username}, after too many failed logins` }
    : { what: 'unlocked a user', detail: username }
  return [
    ...(isLocked === after.isLocked ? [] : [lock]),
    ...(hasMfa === after.hasMfa || turnsMfaOn(event, account)
      ? []
      : [{ what: `turned MFA ${hasMfa ? 'off' : 'on'}`, detail: `for ${username}` }]),
  ].map((effect) => ({ ...effect, targetUser: username }))
}

const addsCryptoUser = (event: HsmEvent): boolean =>
  (event.type === 'UserCreated' && event.role === 'crypto-user') ||
  (event.type === 'UserReplicated' && event.user.role === 'crypto-user')

/** Collects the logins and the changes to users, policies and certificates, while the key index reads the HSM logs. */
export interface HsmUserActions {
  readonly watch: WatchHsms
  readonly accounts: HsmAccounts
  /** `complete` may add to each action that gives the cluster a crypto user. */
  readonly actions: (complete?: (creation: Action) => Action) => ReadonlyArray<Action>
}

/** Only the actions for which `isWanted` holds are kept in memory. */
export const hsmUserActions = (isWanted: (action: Action) => boolean = () => true): HsmUserActions => {
  const accounts = hsmAccounts()
  const clusters = new Map<string, string>()
  const followers = new Map<string, ChangeFollower>()
  const records: HsmActionRecord[] = []
  const creations = new Set<string>()
  return {
    accounts,
    watch: (hsmId, fact, { atMicros, reference: audited, by: loggedIn = '', credentials: own }) => {
      const { event } = fact
      const account = accounts.follow(hsmId, fact, atMicros)
      if (event.type === 'HsmProvisioned') clusters.set(hsmId, event.clusterId)
      if (!followers.has(hsmId)) followers.set(hsmId, unauditedChanges())
      const change = followers.get(hsmId)?.(event)
      const description: Description | undefined = change
        ? { what: change.what, detail: change.detail }
        : describe(event, account)
      const reference = change ? referenceTo(changesLogOf(hsmId), change.index) : audited
      if (description === undefined || reference === undefined) return
      const clusterId = clusters.get(hsmId) ?? ''
      // Two equal commands can reach different HSMs, as before and after a recovery.
      const changedAt = 'changedAt' in event ? event.changedAt : 0
      if (addsCryptoUser(event)) creations.add(`${reference} ${description.what}`)
      for (const each of [description, ...(account === undefined ? [] : describeEffects(event, account))]) {
        const { kind = 'change', by: named, key = '', what, detail, ...people } = each
        const by = own === undefined ? (named ?? loggedIn) : ''
        const credentials = own === undefined ? '' : (named ?? own)
        const action = {
          atMicros,
          reference,
          kind,
          key,
          clusterId,
          by,
          ...(credentials !== '' && { credentials }),
          through: hsmId,
          what,
          detail,
          ...people,
          count: 1,
        }
        if (!isWanted(action)) continue
        const identity = JSON.stringify([clusterId, change?.stamp ?? [by, credentials, key, what, detail, changedAt]])
        records.push({ action, identity, isStamped: change?.stamp !== undefined })
      }
    },
    actions: (complete = (action) => action) =>
      joinedAcrossHsms(records).map((action) =>
        creations.has(`${action.reference} ${action.what}`) ? complete(action) : action,
      ),
  }
}
