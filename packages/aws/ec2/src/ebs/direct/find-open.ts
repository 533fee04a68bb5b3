import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { isOf } from '@hsmlab/domain/cluster'
import type { Ebs } from '../ebs.ts'
import { type SnapshotClock, statusOf, type SnapshotStatus } from '../snapshots/find-snapshot.ts'
import type { EbsState, Snapshot } from '../state/state.ts'
import { invalid, keyRefused, noSuchSnapshot } from './refusals.ts'

const NEEDS: Readonly<Record<'pending' | 'completed', string>> = {
  pending: 'it takes blocks while it is pending',
  completed: 'its blocks can be read when it is completed',
}

/** A snapshot in the state that an operation needs. */
export const findIn = (
  clock: SnapshotClock,
  state: EbsState,
  { caller }: Call,
  snapshotId: string,
  needed: 'pending' | 'completed',
): Outcome<Snapshot> => {
  const snapshot = state.snapshots.get(snapshotId)
  if (snapshot === undefined || !isOf(caller.accountRegion)(snapshot)) return noSuchSnapshot(snapshotId)
  const status: SnapshotStatus = statusOf(clock, snapshot)
  const isOpen = needed === 'completed' || snapshot.timeout !== undefined
  return status === needed && isOpen
    ? E.right(snapshot)
    : invalid('INVALID_SNAPSHOT_ID', `The status of the snapshot '${snapshotId}' is ${status}: ${NEEDS[needed]}.`)
}

/** Decrypts the data key of a snapshot on the caller's behalf. */
export const openKeyOf = async (ebs: Ebs, { seal }: Snapshot, call: Call): Promise<Outcome<Uint8Array>> => {
  if (seal === undefined) return E.right(ebs.ownKey)
  const opened = await ebs.kms.open(seal, call)
  return E.isLeft(opened) ? keyRefused(opened.left) : opened
}
