import * as E from 'fp-ts/lib/Either.js'
import type { KeyValueStore } from '@hsmlab/ports'
import type { EventStore, Replay, ScrubPlan, VisitRecord } from './event-store.ts'
import type { ReadFailure } from './failure.ts'
import { recordsBetween } from './layout.ts'
import type { LogContext } from './log-context.ts'
import type { Head } from './record.ts'
import { newestSnapshot, snapshotOperations } from './snapshots.ts'
import { sealSnapshot, type Snapshot } from './snapshot.ts'
import { recordVerifier, type Start } from './verify.ts'
import { damaged, headAt, walk } from './walk.ts'
import { startWriter, type Writer } from './writer.ts'

/** The result of verifying a log when it is opened. */
export type VerificationResult = Readonly<{
  head: Head
  bootCounter: number
  /** The revisions of the intact snapshots. */
  snapshots: ReadonlyArray<number>
  snapshotsDropped: number
}>

type Reading<Result> = Promise<E.Either<ReadFailure, Result>>

const SCRUB_SLICE_RECORDS = 1000

/** Verifies and visits the records from `start` to `to`. Returns the head that it reached, or `undefined` if `visit` stopped early. */
const readFrom = async (
  context: LogContext,
  store: KeyValueStore,
  start: Start,
  to: number,
  visit: VisitRecord,
): Reading<Head | undefined> => {
  const verifier = recordVerifier(context, context.mac, start)
  const walked = await walk(store, recordsBetween(start.revision, to), verifier, visit)
  if (E.isLeft(walked)) return walked
  if (!walked.right) return E.right(undefined)
  const head = verifier.head()
  return head.revision < to ? damaged(head.revision, 'gap') : E.right(head)
}

const scrub = async (
  context: LogContext,
  store: KeyValueStore,
  writer: Writer,
  { sliceRecords = SCRUB_SLICE_RECORDS, between }: ScrubPlan,
): Reading<Head> => {
  const goal = writer.durableHead()
  let verified: Head = { revision: 0, hash: context.genesis }
  while (verified.revision < goal.revision) {
    const stopped = writer.stopped()
    if (stopped !== undefined) return E.left(stopped)
    const to = Math.min(goal.revision, verified.revision + sliceRecords)
    const slice = await readFrom(context, store, verified, to, () => true)
    if (E.isLeft(slice)) return slice
    verified = slice.right ?? verified
    await between?.()
  }
  return E.right(verified)
}

/** Implements `EventStore` on a log that has just been verified. */
export const verifiedStore = (context: LogContext, store: KeyValueStore, verified: VerificationResult): EventStore => {
  const { disk, seal, genesis, identity } = context
  const { bootCounter, snapshotsDropped } = verified
  const writer = startWriter({ ...context, ...verified, store, nvram: disk.nvram })
  let kept = verified.snapshots
  let closed = false

  /** After a failed write the store's content is unknown, so reads are refused too. */
  const whileHealthy = async <Result>(run: () => Reading<Result>): Reading<Result> => {
    const stopped = writer.stopped()
    return stopped === undefined ? await run() : E.left(stopped)
  }

  const saveSnapshot = async (revision: number, state: Uint8Array): Reading<void> => {
    const durable = await writer.whenDurable(revision)
    if (E.isLeft(durable)) return durable
    const head = await headAt(context, store, revision)
    if (E.isLeft(head)) return head
    const next = snapshotOperations(revision, sealSnapshot(seal, genesis, { ...head.right, state }), kept)
    const written = await writer.write(next.operations)
    if (E.isRight(written)) ({ kept } = next)
    return written
  }

  const replayDurable = async ({ fromSnapshot, record }: Replay): Reading<void> => {
    const newest = await newestSnapshot(store, seal, genesis)
    if (E.isLeft(newest)) return newest
    const base = newest.right && fromSnapshot(newest.right.revision, newest.right.state) ? newest.right : undefined
    const start = { revision: base?.revision ?? 0, hash: base?.hash ?? genesis }
    const read = await readFrom(context, store, start, writer.durableHead().revision, record)
    return E.isLeft(read) ? read : E.right(undefined)
  }

  return {
    identity,
    onSnapshotRequest: disk.onSnapshotRequest,
    bootCounter,
    snapshotsDropped,
    speculativeHead: writer.speculativeHead,
    durableHead: writer.durableHead,
    append: writer.append,
    writeTogether: writer.writeTogether,
    whenDurable: writer.whenDurable,
    read: (from, to, visit) =>
      whileHealthy(async () => {
        const end = Math.min(to, writer.durableHead().revision)
        if (from >= end) return E.right(undefined)
        const start = from === 0 ? { revision: 0, hash: genesis } : { revision: from }
        const read = await readFrom(context, store, start, end, visit)
        return E.isLeft(read) ? read : E.right(undefined)
      }),
    replay: replayDurable,
    scrub: (plan = {}) => whileHealthy(() => scrub(context, store, writer, plan)),
    saveSnapshot: (revision, state) => whileHealthy(() => saveSnapshot(revision, state)),
    latestSnapshot: () => whileHealthy((): Reading<Snapshot | undefined> => newestSnapshot(store, seal, genesis)),
    onCommitted: writer.onCommitted,
    onStopped: writer.onStopped,
    close: async () => {
      if (closed) return E.right(undefined)
      closed = true
      await writer.drain()
      return await store.close()
    },
  }
}
