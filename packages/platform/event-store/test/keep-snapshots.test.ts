import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { keepSnapshots } from '../src/keep-snapshots.ts'

const storeOf = (revision: number) => ({
  durableHead: () => ({ revision, hash: new Uint8Array(32) }),
  onCommitted: () => () => undefined,
  saveSnapshot: async () => E.right(undefined),
})

test('a log that stops during a snapshot loses only the snapshot, and closes normally', async (t) => {
  const failures: string[] = []
  const keeper = keepSnapshots(storeOf(10), {
    covered: 0,
    everyRecords: () => 5,
    take: () => Promise.reject(new Error('StoreStopped')),
    failed: ({ _tag }) => void failures.push(_tag),
  })
  await t.notThrowsAsync(keeper.finish())
  t.deepEqual(failures, ['StoreUnavailable'])
})

const takenAtStop = async (records: number): Promise<ReadonlyArray<number>> => {
  const taken: number[] = []
  const keeper = keepSnapshots(storeOf(10_000 + records), {
    covered: 10_000,
    everyRecords: () => 5000,
    take: async () => {
      taken.push(records)
      return { revision: 10_000 + records, state: new Uint8Array(0) }
    },
    failed: () => undefined,
  })
  await keeper.finish()
  return taken
}

test('an orderly stop takes a snapshot after many records, and none after a few', async (t) => {
  t.deepEqual(await takenAtStop(1000), [1000])
  t.deepEqual(await takenAtStop(999), [])
})

test('a checkpoint gets one snapshot of a long log, until that log closes', async (t) => {
  const owners = new Set<() => Promise<void>>()
  const onSnapshotRequest = (take: () => Promise<void>) => {
    owners.add(take)
    return () => void owners.delete(take)
  }
  const taken: number[] = []
  const keepers = [199, 200].map((revision) =>
    keepSnapshots(
      { ...storeOf(revision), onSnapshotRequest },
      {
        covered: 0,
        everyRecords: () => 5000,
        take: async () => void taken.push(revision),
        failed: () => t.fail(),
      },
    ),
  )
  for (const take of [...owners, ...owners]) await take()
  for (const keeper of keepers) keeper.close()
  t.deepEqual([taken, owners.size], [[200], 0])
})
