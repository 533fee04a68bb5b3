import {
  type AuditCursor,
  auditOf,
  firstAuditCursor,
  followLogins,
  type HsmEvent,
  type HsmFact,
  type KeyOrigin,
  type KeyRecord,
} from '@hsmlab/domain/hsm'
import { changesOf, type HsmKeyEvent, type KeyCreation, type ShareChange } from './hsm-key.ts'
import { type Reference, referenceTo } from './reference.ts'

/** The effect of one HSM fact on one key. `record` is the key's new state, and `replaced` the one before a change. `event` is missing if there is no audit record. */
export type Sighting = Readonly<{
  handle: number
  event?: HsmKeyEvent | undefined
  record?: KeyRecord | undefined
  replaced?: KeyRecord | undefined
  otherHalf?: number
  isDeleted?: true
}>

/** `by` is the user who was logged in on the session. If hsmlab acted by itself, `credentials` has that name instead, or is empty. */
export type Sightings = Readonly<{
  sightings: ReadonlyArray<Sighting>
  reference: Reference | undefined
  by: string | undefined
  credentials: string | undefined
  /** Set if the fact took or restored a backup. */
  backup?: Readonly<{ backupId: string; keys: KeysByHandle }>
}>

/** Processes the facts of one HSM from the start of its log. */
export interface HsmFollower {
  readonly follow: (fact: HsmFact) => Sightings
  readonly clusterId: () => string
  /** The number of audit records so far. */
  readonly sequence: () => number
  /** The handles of the token keys that the HSM has. */
  readonly held: () => Iterable<number>
  /** An independent follower that continues from the same fact. */
  readonly copy: () => HsmFollower
}

const sharesOf = (before: KeyRecord, after: KeyRecord): ReadonlyArray<ShareChange> => {
  const stamps = new Map(Object.entries(before.shares).map(([username, { stamp }]) => [username, stamp]))
  return Object.entries(after.shares)
    .filter(([username, { stamp }]) => stamps.get(username) !== stamp)
    .map(([username, { shared }]) => ({ username, isShared: shared }))
}

const made = (handle: number, record: KeyRecord | undefined, origin?: KeyOrigin, isExposed?: true): Sighting => {
  const how = origin?.by ?? 'generate'
  const through = origin === undefined || origin.by === 'import' ? {} : { through: origin.through }
  const event: KeyCreation = {
    _tag: 'Made',
    how,
    ...through,
    ...(record && { record }),
    ...(isExposed && { isExposed }),
  }
  return { handle, event, record }
}

const created = (
  handle: number,
  record: KeyRecord | undefined,
  origin: KeyOrigin,
  isExposed?: true,
): ReadonlyArray<Sighting> => [
  made(handle, record, origin, isExposed),
  ...(origin.by === 'copy' ? [{ handle: origin.through, event: { _tag: 'Copied', handle } as const }] : []),
]

const pair = (one: Sighting, other: Sighting): ReadonlyArray<Sighting> => [
  { ...one, otherHalf: other.handle },
  { ...other, otherHalf: one.handle },
]

export type KeysByHandle = ReadonlyMap<number, KeyRecord>

const changed = (held: KeysByHandle, { what, record }: Extract<HsmEvent, { type: 'KeyChanged' }>): HsmKeyEvent => {
  const before = held.get(record.handle)
  if (before === undefined) return { _tag: 'Kept', record }
  return what === 'share'
    ? { _tag: 'Shared', shares: sharesOf(before, record), record }
    : { _tag: 'Changed', changes: changesOf(before, record), record }
}

const sightingsOf = (event: HsmEvent, held: KeysByHandle, backupId: string): ReadonlyArray<Sighting> => {
  switch (event.type) {
    case 'KeyGenerated':
      return [made(event.record.handle, event.record)]
    case 'KeyPairGenerated': {
      const { privateRecord, publicRecord } = event
      return pair(made(privateRecord.handle, privateRecord), made(publicRecord.handle, publicRecord))
    }
    case 'KeyCreated':
      return created(event.record.handle, event.record, event.origin)
    case 'SessionKeyGenerated':
      return [made(event.handle, undefined)]
    case 'SessionKeyPairGenerated':
      return pair(made(event.privateHandle, undefined), made(event.publicHandle, undefined))
    case 'SessionKeyCreated':
      return created(event.handle, undefined, event.origin, event.isExposed)
    case 'SessionKeyDestroyed':
      return [{ handle: event.handle, event: { _tag: 'Deleted' }, isDeleted: true }]
    case 'KeyWrapped':
      return [
        { handle: event.handle, event: { _tag: 'Wrapped', under: event.through } },
        { handle: event.through, event: { _tag: 'WrappedOther', handle: event.handle } },
      ]
    case 'KeyInserted': {
      const { record, source } = event
      const { handle } = record
      if (source === 'peer' || held.has(handle)) return [{ handle, record, replaced: held.get(handle) }]
      return [{ handle, record, event: source === 'backup' ? { _tag: 'Restored', backupId } : { _tag: 'Replicated' } }]
    }
    case 'KeyChanged':
      return [
        {
          handle: event.record.handle,
          record: event.record,
          replaced: held.get(event.record.handle),
          event: changed(held, event),
        },
      ]
    case 'KeyDeleted': {
      const deletion = event.source === 'client' ? ({ _tag: 'Deleted' } as const) : undefined
      return [{ handle: event.tombstone.handle, event: deletion, isDeleted: true }]
    }
    case 'HsmZeroized':
      return [...held.keys()].map((handle) => ({ handle, event: { _tag: 'Zeroized' } }))
    default:
      return []
  }
}

export type FollowerState = Readonly<{
  held: KeysByHandle
  users: ReadonlyMap<number, string>
  ownSessions: ReadonlySet<number>
  cursor: AuditCursor
  clusterId: string
  /** A restore has one audit record for all its keys. */
  restore: Readonly<{ backupId: string; reference: Reference | undefined }>
}>

export const hsmFollower = (hsmId: string, start: Partial<FollowerState> = {}): HsmFollower => {
  const held = new Map(start.held)
  const users = new Map(start.users)
  const ownSessions = new Set(start.ownSessions)
  let { cursor = firstAuditCursor, clusterId = '', restore = { backupId: '', reference: undefined } } = start
  /** Backups share one copy of `held` until a key changes. */
  let content: KeysByHandle | undefined

  const follow: HsmFollower['follow'] = (fact) => {
    const { event } = fact
    const audited = auditOf(cursor, fact)
    cursor = audited.cursor
    // An AES wrapping has a second record, which names the wrapping key.
    const record = audited.records.find(({ opcode }) => opcode !== 'CN_NIST_AES_WRAP')
    const own = record === undefined ? undefined : referenceTo(hsmId, record.sequence)
    const user = 'session' in event ? users.get(event.session) : undefined
    const isOwn = 'session' in event && event.type !== 'ChannelOpened' && ownSessions.has(event.session)
    const [by, credentials] = isOwn ? [undefined, user ?? ''] : [user, undefined]
    const sightings = sightingsOf(event, held, restore.backupId)
    for (const each of sightings) {
      if (each.record !== undefined || held.has(each.handle)) content = undefined
      if (each.record !== undefined) held.set(each.handle, each.record)
      if (each.isDeleted === true) held.delete(each.handle)
    }
    if (event.type === 'HsmProvisioned') clusterId = event.clusterId
    else if (event.type === 'BackupRestoreStarted') restore = { backupId: event.backupId, reference: own }
    else if (event.type === 'HsmZeroized') held.clear()
    else followLogins({ users, ownSessions }, event)
    const isRestored = event.type === 'KeyInserted' && event.source === 'backup'
    const effect = { sightings, by, credentials, reference: isRestored ? restore.reference : own }
    if (event.type !== 'BackupTaken' && event.type !== 'BackupRestoreFinished') return effect
    content ??= new Map(held)
    return { ...effect, backup: { backupId: event.backupId, keys: content } }
  }

  const copy = (): HsmFollower => hsmFollower(hsmId, { held, users, ownSessions, cursor, clusterId, restore })
  return { follow, copy, clusterId: () => clusterId, sequence: () => cursor.sequence, held: () => held.keys() }
}
