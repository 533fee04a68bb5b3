import * as E from 'fp-ts/lib/Either.js'
import { failedByRule, type Outcome, refuse } from '@hsmlab/aws-front'
import { type AccountRegion, isOf } from '@hsmlab/domain/cluster'
import type { Ebs } from '../ebs.ts'
import { incorrectState, noSuchSnapshot } from '../refusals.ts'
import type { EbsState, Snapshot } from '../state/state.ts'

const MINUTE_MICROS = 60_000_000

export type SnapshotStatus = 'pending' | 'completed' | 'error'

/** "The amount of time after which the snapshot is automatically cancelled" ("StartSnapshot", EBS direct APIs). */
const hasTimedOut = ({ timeout, writtenAt }: Snapshot, now: number): boolean =>
  timeout !== undefined && writtenAt + timeout * MINUTE_MICROS < now

export const failureOf = (snapshot: Snapshot, now: number): string | undefined => {
  if (snapshot.failure !== undefined || snapshot.completedAt !== undefined) return snapshot.failure
  return hasTimedOut(snapshot, now)
    ? `It was not completed within ${snapshot.timeout} minutes after the last write.`
    : undefined
}

export type SnapshotClock = Pick<Ebs, 'now' | 'snapshotMicros' | 'strictness'>

/** Snapshots from the direct APIs, which have a timeout, complete without delay. */
const completionOnAws = ({ now, snapshotMicros }: SnapshotClock, snapshot: Snapshot): number | undefined => {
  const { completedAt, timeout } = snapshot
  if (completedAt === undefined || snapshotMicros === 0 || timeout !== undefined) return completedAt
  return completedAt + snapshotMicros <= now() ? completedAt + snapshotMicros : undefined
}

/** The completion time of a snapshot in microseconds. */
export const completionOf = (clock: SnapshotClock, snapshot: Snapshot): number | undefined =>
  clock.strictness.enforces('new-snapshot') ? completionOnAws(clock, snapshot) : snapshot.completedAt

/** Only the use of a new snapshot counts as a leniency, not a query of its state. */
const isUnusable = (clock: SnapshotClock, snapshot: Snapshot): boolean =>
  snapshot.completedAt === undefined ||
  (completionOnAws(clock, snapshot) === undefined && clock.strictness.refuses('new-snapshot'))

export const statusOf = (clock: SnapshotClock, snapshot: Snapshot): SnapshotStatus => {
  if (failureOf(snapshot, clock.now()) !== undefined) return 'error'
  return completionOf(clock, snapshot) === undefined ? 'pending' : 'completed'
}

/** With `completeBy`, a snapshot that is not yet complete by that clock is refused. */
export const findSnapshot = (
  state: EbsState,
  accountRegion: AccountRegion,
  snapshotId: string,
  completeBy?: SnapshotClock,
): Outcome<Snapshot> => {
  if (!/^snap-[\da-f]{8,17}$/.test(snapshotId)) {
    return refuse('InvalidSnapshotID.Malformed', `Invalid id: "${snapshotId}" (expecting "snap-...")`)
  }
  const snapshot = state.snapshots.get(snapshotId)
  if (snapshot === undefined || !isOf(accountRegion)(snapshot)) return noSuchSnapshot(snapshotId)
  if (completeBy === undefined || !isUnusable(completeBy, snapshot)) return E.right(snapshot)
  const refusal = incorrectState(
    `Snapshot is in invalid state - ${snapshot.failure === undefined ? 'pending' : 'error'}`,
  )
  return snapshot.completedAt === undefined
    ? refusal
    : failedByRule('new-snapshot', refusal, 'Wait until the snapshot is completed.')
}
