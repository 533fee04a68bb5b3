import type { Tagged } from '@hsmlab/base'
import type { DecodeError } from '@hsmlab/event-sourcing'
import { type StoreFailure, storeReason } from '@hsmlab/ports'

/**
 * - `gap`: records are missing from this position on.
 * - `chain`: a record does not follow its predecessor.
 * - `mac`: a record was altered, or was not written by the log's owner.
 * - `malformed`: the bytes are not a record.
 * - `head`: the log does not end at its stored head.
 * - `fork`: the log does not match its head file.
 */
export type LogDefect = 'gap' | 'chain' | 'mac' | 'malformed' | 'head' | 'fork'

/** `position` is the first record that cannot be trusted, counted from 0. */
export type LogDamaged = Tagged<'LogDamaged', { position: number; what: LogDefect }>

/**
 * The log lacks records that were acknowledged: an older copy, or a lost tail. Revisions count records. `isOlderCopy`: the head file is
 * just as old. `found` may then exceed `remembered`, if the histories have diverged.
 */
export type LogRolledBack = Tagged<'LogRolledBack', { remembered: number; found: number; isOlderCopy?: true }>

/** The head file records a log of `remembered` records, but the log does not exist. */
export type LogMissing = Tagged<'LogMissing', { remembered: number }>

/** The store contains the log of another owner. */
export type LogForeign = Tagged<'LogForeign', { expected: string; found: string }>

/** The log's head file is missing, damaged, from another log, or too old for the log. */
export type HeadFileDamaged = Tagged<
  'HeadFileDamaged',
  { what: 'missing' | 'malformed' | 'mac' | 'foreign' | 'rolled-back' }
>

export type OpenFailure = StoreFailure | LogDamaged | LogRolledBack | LogMissing | LogForeign | HeadFileDamaged

/** The record at `position` cannot be read: a later version of hsmlab wrote it. */
export type RecordUnreadable = Tagged<'RecordUnreadable', { position: number; cause: DecodeError }>

/** Whether a failure is transient: a full disk, a held lock or a stopped log. Every other failure is damage. */
export const mayPass = ({ _tag }: Readonly<{ _tag: string }>): boolean =>
  _tag === 'StoreFull' || _tag === 'StoreLocked' || _tag === 'StoreStopped' || _tag === 'StoreUnavailable'

/** Whether a log needs a repair. One that a later version wrote needs that version. */
export const isDamage = (failure: OpenFailure | RecordUnreadable): boolean =>
  failure._tag !== 'RecordUnreadable' && !mayPass(failure)

/** Another writer appended first: the log holds `actual` records, not the `expected` ones. */
export type RevisionConflict = Tagged<'RevisionConflict', { expected: number; actual: number }>

export type PayloadTooLarge = Tagged<'PayloadTooLarge', { bytes: number; limit: number }>

/** Too many bytes are waiting for the disk. Nothing was appended, and the caller should retry later. */
export type LogBusy = Tagged<'LogBusy', { pendingBytes: number; limit: number }>

/**
 * The log accepts no more appends, because a write failed or it was closed. The disk's content is unknown until the log is reopened.
 * `unknown`: this append was in progress, and may be on disk. `not-written`: it is not on disk.
 */
export type StoreStopped = Tagged<
  'StoreStopped',
  { outcome: 'unknown' | 'not-written'; reason: StoreFailure | Tagged<'StoreClosed'> }
>

export type AppendRefusal = RevisionConflict | PayloadTooLarge | LogBusy | StoreStopped
export type ReadFailure = StoreFailure | LogDamaged | StoreStopped

const describeDefect = (what: LogDefect, position: number): string => {
  switch (what) {
    case 'gap':
      return `record ${position} is missing`
    case 'chain':
      return `record ${position} does not follow the one before it`
    case 'mac':
      return `record ${position} was altered, or was not written by its owner`
    case 'malformed':
      return `record ${position} is malformed`
    case 'head':
      return `the log does not end where its head says (at record ${position})`
    case 'fork':
      return `the log does not match its head file (up to record ${position})`
  }
}

const describeHeadFile = (what: HeadFileDamaged['what']): string => {
  switch (what) {
    case 'missing':
      return 'is missing'
    case 'malformed':
    case 'mac':
      return 'is damaged'
    case 'foreign':
      return 'belongs to another log'
    case 'rolled-back':
      return 'is older than the log'
  }
}

const records = (count: number): string => (count === 1 ? '1 record' : `${count} records`)

const describeOlderCopy = ({ remembered, found }: LogRolledBack): string =>
  found < remembered
    ? `it has ${found} of ${records(remembered)}`
    : 'it has another history than the last log that ran here'

/** The system's error code, such as EPERM. The message is not used, because it could quote the written data. */
const codeOf = (cause: unknown): string =>
  cause instanceof Error && 'code' in cause && typeof cause.code === 'string' ? ` (${cause.code})` : ''

/** What happened to `identity`'s log, in one sentence for the user, without its content. */
export const describeOpenFailure = (failure: OpenFailure | RecordUnreadable, identity: string): string => {
  switch (failure._tag) {
    case 'RecordUnreadable':
      return `Record ${failure.position} of the log of ${identity} cannot be read: it may be of a newer version.`
    case 'StoreLocked':
      return `The log of ${identity} is open in another process.`
    case 'StoreMissing':
      return `There is no log of ${identity} here.`
    case 'StoreDamaged':
      return `The files of ${identity}'s log are damaged: the database cannot be opened.`
    case 'StoreFull':
      return `The disk that holds ${identity}'s log is full.`
    case 'StoreUnavailable':
      return `The files of ${identity}'s log cannot be read or written${failure.reason === undefined ? codeOf(failure.cause) : `: ${failure.reason}`}.`
    case 'LogDamaged':
      return `The log of ${identity} is damaged: ${describeDefect(failure.what, failure.position)}.`
    case 'LogRolledBack':
      if (failure.isOlderCopy === true) return `The log of ${identity} is an older copy: ${describeOlderCopy(failure)}.`
      return `The log of ${identity} went back in time: it holds ${records(failure.found)} where ${records(failure.remembered)} had been acknowledged. An older copy, or a lost tail.`
    case 'LogMissing':
      return `The log of ${identity} is gone: its head file remembers ${records(failure.remembered)}.`
    case 'LogForeign':
      return `The log in the folder of ${failure.expected} belongs to ${failure.found}.`
    case 'HeadFileDamaged':
      return `The head file of ${identity}'s log ${describeHeadFile(failure.what)}.`
  }
}

/** Why the open log of `identity` could not be read. */
export const describeReadFailure = (failure: ReadFailure, identity: string): string => {
  if (failure._tag !== 'StoreStopped') return describeOpenFailure(failure, identity)
  const { reason } = failure
  return `The log could not be read: ${reason._tag === 'StoreClosed' ? 'it is closed' : `it stopped when a write failed, because ${storeReason(reason)}`}.`
}
