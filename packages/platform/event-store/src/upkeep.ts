import * as E from 'fp-ts/lib/Either.js'
import type { DiskSpace, HasClock, HasLogger } from '@hsmlab/ports'
import type { EventStore } from './event-store.ts'
import { mayPass } from './failure.ts'
import { keepSnapshots } from './keep-snapshots.ts'
import { type FoldState, type SnapshotCodec, snapshotOf } from './state-fold.ts'
import type { LogTrouble } from './state-log.ts'

/** The background work on an open log. */
export interface Upkeep {
  /** Damage that the scrub has found in records that the start skipped. */
  readonly trouble: () => LogTrouble | undefined
  /** Takes a last snapshot if that shortens the next start, and stops. */
  readonly finish: () => Promise<void>
  readonly stop: () => void
}

const SNAPSHOT_RECORDS_MIN = 2000
/** A large state is saved less often, so that snapshots add the same cost to each record at every size. */
const SNAPSHOT_BYTES_PER_RECORD = 1000
/** The scrub is delayed and throttled, so that it does not slow the start or requests. */
const SCRUB = { afterMillis: 2000, sliceRecords: 500, pauseMillis: 20 }

/** Takes snapshots of `folded` while the log grows, and verifies the records that the start skipped because of a snapshot. */
export const startUpkeep = <State>(
  { clock, logger, space }: HasClock & HasLogger & Readonly<{ space?: DiskSpace | undefined }>,
  store: EventStore,
  codec: SnapshotCodec<State> | undefined,
  folded: FoldState<State>,
  hasFailed: boolean,
): Upkeep => {
  const log = store.identity
  const isFromSnapshot = folded.snapshot.revision > 0
  const keeper =
    codec &&
    keepSnapshots(store, {
      // The write that failed may have been a snapshot, which would fail again at once.
      covered: hasFailed ? store.durableHead().revision : folded.snapshot.revision,
      everyRecords: () => Math.max(SNAPSHOT_RECORDS_MIN, folded.snapshot.bytes / SNAPSHOT_BYTES_PER_RECORD),
      take: async () => {
        if (space?.isLow() === true) return undefined
        const [state, { revision }] = [snapshotOf(codec, folded), store.speculativeHead()]
        folded.snapshot = { revision, bytes: state.length }
        return { revision, state }
      },
      failed: ({ _tag: why }) => logger.log('warn', 'log: a snapshot was not saved', { log, why }),
    })

  let trouble: LogTrouble | undefined
  let cancel: (() => void) | undefined
  let isStopped = false
  const pause = (millis: number): Promise<void> =>
    new Promise((resolve) => {
      if (!isStopped) cancel = clock.after(millis, resolve)
    })
  const scrub = async (): Promise<void> => {
    await pause(SCRUB.afterMillis)
    const read = await store.scrub({ sliceRecords: SCRUB.sliceRecords, between: () => pause(SCRUB.pauseMillis) })
    if (isStopped || E.isRight(read) || read.left._tag === 'StoreStopped' || mayPass(read.left)) return
    trouble = { kind: 'history-damaged', cause: read.left }
    logger.log('error', 'log: its history is damaged', { log, why: read.left._tag })
  }
  if (isFromSnapshot) void scrub()

  const stop = (): void => {
    isStopped = true
    cancel?.()
    keeper?.close()
  }
  return {
    trouble: () => trouble,
    finish: async () => {
      await keeper?.finish()
      stop()
    },
    stop,
  }
}
