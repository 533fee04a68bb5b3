/**
 * Answers who could use a key in a period.
 *
 * The key's merged state does not tell: an HSM that has missed an unshare or the deletion of a user still accepts that user, and a share is
 * worth nothing while no account has its name. Each HSM therefore decides with its own copy of the key and its own accounts. The answer can
 * change only when one of those changes, so it is evaluated at these times, and equal neighbours are joined. A user could use the key if any
 * HSM agreed. A backup is evaluated once, like an HSM that stopped when the backup was taken.
 */

import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { isKey, type KeyRecord, sharedWith, visibility } from '@hsmlab/domain/hsm'
import type { Action } from '../actions/action.ts'
import { isCloneCopy } from '../actions/clone-routine.ts'
import { type BackupLife, backupsIn } from '../keys/backups.ts'
import { isPublic, secretKeysOf, type WholeKey } from '../keys/find-key.ts'
import type { Account, AccountsOfHsm, HsmAccounts } from '../keys/hsm-accounts.ts'
import { type HsmKey, identityOfRecord } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Material } from '../keys/material.ts'
import { append, changeTimes, type Track, valueAt } from '../keys/track.ts'
import type { Logs } from '../logs/log-source.ts'
import { isWithin, type Span } from '../replay/when.ts'
import { materialOf, unreadOf } from './custody-in.ts'
import type { Access, AccessConditions, Holder } from './holder.ts'

/** With `isWhole`, the untouched copies in the removed clones of restores are listed too. */
export type AccessScope = Readonly<{ span: Span; isWhole?: boolean | undefined }>

export interface Holders {
  /** Follows the key's value through its copies. For a pair, it describes the private key. */
  readonly ofKey: (key: WholeKey) => Access
  /** The token keys that one user could use, without public keys. */
  readonly ofUser: (user: string) => Access
  /** The changes to the accounts of those who held the key at that time, as lines of its history. */
  readonly accountLines: (key: WholeKey) => ReadonlyArray<Action>
}

type Grant = AccessConditions & Pick<Holder, 'why'>
type Period = Omit<Holder, 'user' | 'clusterId' | 'key'>
type Replicas = ReadonlyMap<string, Track<KeyRecord | undefined>>
type Sources = Readonly<{ index: KeyIndex; accounts: HsmAccounts; hsmsOf: ReadonlyMap<string, ReadonlyArray<string>> }>

/** A change reaches the HSMs one after another. A shorter difference between them is not reported. */
const REPLICATION_MICROS = 5_000_000

const KMS_CALLERS =
  "Callers of KMS use the key as kmsuser, and are not listed. The key's policy and grants decide on them."
const DISCARDED = 'Holders in discarded history are not listed.'

const replicasOf = ({ replicas }: HsmKey): Replicas => {
  const tracks = new Map<string, Track<KeyRecord | undefined>>()
  for (const { hsmId, atMicros, entry } of replicas)
    append(tracks.getOrInsert(hsmId, []), atMicros, entry !== undefined && isKey(entry) ? entry : undefined)
  return tracks
}

/** Why the key's record lets this account use it. A new password ends a lock and MFA, so nothing in the record stops an admin. */
const reasonFor = (record: KeyRecord, username: string, { role }: Pick<Account, 'role'>): Holder['why'] | undefined => {
  if (role === 'admin') return 'admin'
  if (visibility(record, { username, role }) !== 'all') return undefined
  return record.owner === username ? 'owner' : 'share'
}

const grantOn = (
  hsm: AccountsOfHsm | undefined,
  record: KeyRecord | undefined,
  user: string,
  atMicros: number,
): Grant | undefined => {
  const account = valueAt(hsm?.accounts.get(user), atMicros)
  if (record === undefined || account === undefined || (account.isLocked && !account.isLoggedIn)) return undefined
  const why = reasonFor(record, user, account)
  const approvals = (why === 'admin' ? valueAt(hsm?.approvals, atMicros) : record.fixed.quorum?.use) ?? 0
  return (
    why && {
      why,
      ...(account.hasMfa && !account.isLocked && { needsMfa: true }),
      ...(approvals > 0 && { approvals }),
      ...(account.isLocked && { needsOpenSession: true }),
    }
  )
}

const countConditions = (grant: Grant): number => Object.keys(grant).length

/** Joins the periods that overlap or touch, and differ only in their times and backups. They must be sorted by their start. */
const joined = (periods: ReadonlyArray<Period>): ReadonlyArray<Period> => {
  const alike = Map.groupBy(periods, ({ why, needsMfa, approvals, needsOpenSession, onlyOn }) =>
    [why, needsMfa, approvals, needsOpenSession, onlyOn].join(),
  )
  const result: Period[] = []
  for (const group of alike.values()) {
    let last: Period | undefined
    for (const period of group) {
      const { untilMicros: end = Infinity, fromMicros = 0, backups } = last ?? {}
      if (last === undefined || period.fromMicros > end) {
        result.push((last = period))
        continue
      }
      const lastId = period.backups?.lastId ?? ''
      result[result.length - 1] = last = {
        ...((period.untilMicros ?? Infinity) > end ? period : last),
        fromMicros,
        ...(backups && { backups: { ...backups, count: backups.count + Number(lastId !== backups.lastId), lastId } }),
      }
    }
  }
  return result
}

const periodsOnHsms = (sources: Sources, key: HsmKey, replicas: Replicas, user: string): ReadonlyArray<Period> => {
  const { index, accounts, hsmsOf } = sources
  const hsmIds = hsmsOf.get(key.clusterId) ?? []
  const leftAt = (hsmId: string): number => index.departures.get(hsmId)?.atMicros ?? Infinity
  const own = [...replicas.values()].flatMap((track) => track.map(({ atMicros }) => atMicros))
  const first = own.reduce((a, b) => Math.min(a, b), Infinity)
  const last = key.holders.length > 0 ? Number.MAX_VALUE : own.reduce((a, b) => Math.max(a, b), 0)
  const others = hsmIds.flatMap((hsmId) => {
    const hsm = accounts.hsms.get(hsmId)
    const tracks = [hsm?.accounts.get(user), hsm?.approvals, hsm?.isServing, [{ atMicros: leftAt(hsmId), value: 0 }]]
    return tracks.flatMap((track) => changeTimes(track, first, last))
  })
  const times = [...new Set([...own, ...others])].sort((a, b) => a - b)
  const periods = times.flatMap((fromMicros, at): Period | [] => {
    const serving = hsmIds.filter((hsmId) => valueAt(accounts.hsms.get(hsmId)?.isServing, fromMicros) === true)
    const grants = serving.flatMap((hsmId) => {
      const grant = grantOn(accounts.hsms.get(hsmId), valueAt(replicas.get(hsmId), fromMicros), user, fromMicros)
      return grant === undefined ? [] : { hsmId, grant }
    })
    const [easiest] = grants.map(({ grant }) => grant).sort((a, b) => countConditions(a) - countConditions(b))
    if (easiest === undefined) return []
    const [untilMicros, agreeing] = [times[at + 1], grants.map(({ hsmId }) => hsmId)]
    const isPartial =
      (untilMicros ?? Infinity) - fromMicros >= REPLICATION_MICROS &&
      serving.some((hsmId) => fromMicros < leftAt(hsmId) && !agreeing.includes(hsmId))
    return {
      ...easiest,
      fromMicros,
      ...(untilMicros !== undefined && { untilMicros }),
      ...(isPartial && { onlyOn: agreeing }),
    }
  })
  return joined(periods)
}

const periodsInBackups = (
  { index, accounts }: Sources,
  key: HsmKey,
  lives: ReadonlyArray<BackupLife>,
  user: string,
): ReadonlyArray<Period> =>
  joined(
    lives.flatMap(({ backupId, contentId, fromMicros, untilMicros }): Period | [] => {
      const record = index.backedUp.get(contentId)?.get(key.handle)
      const { hsmId = '', atMicros = 0 } = accounts.backups.get(contentId) ?? {}
      const grant = grantOn(accounts.hsms.get(hsmId), record, user, atMicros)
      if (!record || !grant || grant.needsOpenSession || identityOfRecord(record) !== key.identity) return []
      const backups = { count: 1, firstId: backupId, lastId: backupId }
      return { ...grant, via: 'backup', fromMicros, ...(untilMicros !== undefined && { untilMicros }), backups }
    }),
  )

/** Everybody who may have held the key: the users that any of its records names, and all admins of its cluster. */
const candidatesOf = ({ accounts, hsmsOf }: Sources, { clusterId, replicas }: HsmKey): ReadonlySet<string> => {
  const records = [...new Set(replicas.map(({ entry }) => entry))].filter((each) => each !== undefined).filter(isKey)
  const admins = (hsmsOf.get(clusterId) ?? []).flatMap((hsmId) => [...(accounts.hsms.get(hsmId)?.admins ?? [])])
  return new Set([...records.flatMap((record) => [record.owner, ...sharedWith(record)]), ...admins])
}

/** Whether the key named the user, or the user was an admin, just before or after a change of the account. */
const wasHolder = ({ accounts }: Sources, replicas: Replicas, { targetUser = '', atMicros }: Action): boolean =>
  replicas.entries().some(([hsmId, track]) => {
    const record = valueAt(track, atMicros)
    const own = accounts.hsms.get(hsmId)?.accounts.get(targetUser)
    // The other HSMs record the change a little later.
    const near = [atMicros - 1, atMicros, ...changeTimes(own, atMicros, atMicros + REPLICATION_MICROS).slice(0, 1)]
    return near.some((micros) => {
      const account = valueAt(own, micros)
      return record !== undefined && account !== undefined && reasonFor(record, targetUser, account) !== undefined
    })
  })

/** Only the session that has created a session key can use it. */
const sessionHolder = ({ clusterId, handle, made, deletedAtMicros: untilMicros }: HsmKey): ReadonlyArray<Holder> =>
  made === undefined
    ? []
    : [
        {
          user: made.by ?? made.credentials ?? '',
          why: 'owner',
          clusterId,
          key: handleText(handle),
          fromMicros: made.atMicros,
          ...(untilMicros !== undefined && { untilMicros }),
        },
      ]

const overlaps = (span: Span, { fromMicros, untilMicros = Infinity }: BackupLife | Holder): boolean =>
  isWithin(span, fromMicros, untilMicros - fromMicros)

const inListOrder = (a: Holder, b: Holder): number =>
  Number(a.via === 'backup') - Number(b.via === 'backup') || a.fromMicros - b.fromMicros

/** `accounts` must have followed the logs that `index` has read. `actions` has the changes to users. This also runs in a browser. */
export const holdersIn = async (
  logs: Logs,
  index: KeyIndex,
  accounts: HsmAccounts,
  actions: ReadonlyArray<Action>,
  { span, isWhole = false }: AccessScope,
): Promise<Holders> => {
  const hsmsOf = Map.groupBy(index.clusterOf.keys(), (hsmId) => index.clusterOf.get(hsmId) ?? '')
  const sources = { index, accounts, hsmsOf }
  const backups = await backupsIn(logs, index)
  // A fault can put the controller's clock ahead, but an HSM's log always has the correct time.
  const redated = (life: BackupLife): BackupLife => ({
    ...life,
    fromMicros: Math.min(life.fromMicros, accounts.backups.get(life.backupId)?.atMicros ?? Infinity),
  })
  const lives = E.isLeft(backups) ? [] : backups.right.lives.map(redated).filter((life) => overlaps(span, life))
  const livesOf = Map.groupBy(lives, ({ clusterId }) => clusterId)
  const unread = lives.filter(({ contentId }) => !index.backedUp.has(contentId))
  const changes = Map.groupBy(
    actions.filter(({ kind, targetUser }) => kind === 'change' && targetUser !== undefined),
    ({ clusterId, targetUser }) => `${clusterId} ${targetUser}`,
  )

  const holdersOf = (key: HsmKey, users: Iterable<string>): ReadonlyArray<Holder> => {
    const { clusterId, handle, made, steps } = key
    const isLeftOut = !isWhole && isCloneCopy(index, key) && steps.every(({ event }) => event._tag !== 'Shared')
    const replicas = isLeftOut ? new Map() : replicasOf(key)
    const isClone = (index.clusterOf.get(made?.hsmId ?? '') ?? clusterId) !== clusterId
    return [...users].flatMap((user) => {
      const subject = { user, clusterId, key: handleText(handle) }
      return [
        ...periodsOnHsms(sources, key, replicas, user).map((each) =>
          isClone ? { ...each, via: 'clone' as const } : each,
        ),
        ...periodsInBackups(sources, key, livesOf.get(clusterId) ?? [], user),
      ].map((period) => ({ ...subject, ...period }))
    })
  }
  const accessOf = (holders: ReadonlyArray<Holder>, material: Material, notes: ReadonlyArray<string>): Access => {
    const clusters = new Set(material.map(({ clusterId }) => clusterId))
    const count = unread.filter(({ clusterId }) => clusters.has(clusterId)).length
    return {
      holders: holders.filter((holder) => overlaps(span, holder)).sort(inListOrder),
      unknown: [
        ...unreadOf(logs, index, material),
        ...(E.isLeft(backups) ? ["Backups: the controller's log cannot be read."] : []),
        ...(count === 0 ? [] : [`The content of ${countText(count, 'backup')} is in no readable log.`]),
        ...(logs.resetRecord === undefined ? [] : [DISCARDED]),
        ...notes,
      ],
    }
  }
  return {
    ofKey: (whole) => {
      const material = materialOf(index, whole)
      const stored = material.filter(({ record }) => record !== undefined)
      const holders =
        stored.length === 0
          ? secretKeysOf(whole).flatMap(sessionHolder)
          : stored.flatMap((key) => holdersOf(key, candidatesOf(sources, key)))
      return accessOf(holders, material, [
        ...(whole.kms === undefined ? [] : [KMS_CALLERS]),
        ...(material.some(isPublic) ? ['Every crypto user can use a public key.'] : []),
      ])
    },
    ofUser: (user) => {
      const keys = index.hsmKeys.filter((key) => key.record !== undefined && !isPublic(key))
      const isAdmin = accounts.hsms.values().some(({ admins }) => admins.has(user))
      const isNamed = ({ replicas }: HsmKey): boolean =>
        replicas.some(({ entry }) => entry && isKey(entry) && reasonFor(entry, user, { role: 'crypto-user' }))
      const holders = keys.flatMap((key) => (isAdmin || isNamed(key) ? holdersOf(key, [user]) : []))
      return accessOf(holders, keys, [])
    },
    accountLines: (whole) => {
      const lines = new Map<Action, Action>()
      for (const key of secretKeysOf(whole)) {
        const replicas = replicasOf(key)
        for (const user of candidatesOf(sources, key))
          for (const change of changes.get(`${key.clusterId} ${user}`) ?? [])
            if (wasHolder(sources, replicas, change))
              lines.getOrInsert(change, { ...change, key: handleText(key.handle), isSecondLine: true })
      }
      return [...lines.values()]
    },
  }
}
