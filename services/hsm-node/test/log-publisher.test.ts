import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { parseJsonBytes } from '@hsmlab/base'
import { auditOf, firstAuditCursor } from '@hsmlab/domain/hsm'
import { failing, IO_ERROR } from '@hsmlab/event-store/testing'
import { subject } from '@hsmlab/ports'
import { memoryDisk } from '@hsmlab/ports/memory'
import {
  decodeLogRun,
  encodeLogRequest,
  LOG_NONCE_SIZE,
  RUN_BYTES_MAX,
  type SignedAuditHead,
  subjects,
} from '@hsmlab/protocol'
import { LINGER_MILLIS } from '../src/log/log-publisher.ts'
import { right } from './client/key-steps.ts'
import { loggedEvents, rawChannel } from './raw-channel.ts'
import { type RealCluster, realCluster } from './real-cluster.ts'

/** The positions of all records of one HSM's log that are in the feed. */
const publishedOf = async ({ bus, clock, members }: RealCluster, zone: number): Promise<ReadonlyArray<number>> => {
  const positions: number[] = []
  const stream = subject(subjects.log('cluster-aaaaaaaaaaa', members[zone]!))
  const stop = bus.follow(stream, 0, async ({ message }) => {
    const run = decodeLogRun(message)
    positions.push(...(run?.records ?? []).map((_, i) => (run?.from ?? 0) + i))
  })
  await clock.advance(100)
  stop()
  return positions
}

const upTo = (length: number): ReadonlyArray<number> => Array.from({ length }, (_, i) => i)

test('an idle HSM republishes the records that the feed has lost', async (t) => {
  const cluster = await realCluster()
  await cluster.clock.advance(200) // Lets the newest records be batched and published.
  const lengths = cluster.hsms.map(({ store }) => store.durableHead().revision)
  cluster.bus.loseFeed()
  t.deepEqual(await publishedOf(cluster, 0), [])
  await cluster.clock.advance(10_000)
  for (const zone of [0, 1, 2]) t.deepEqual(await publishedOf(cluster, zone), upTo(lengths[zone]!))
  await cluster.close()
})

test('nothing is republished to a complete feed', async (t) => {
  const cluster = await realCluster()
  await cluster.clock.advance(6000)
  const before = await publishedOf(cluster, 0)
  t.deepEqual(before, upTo(cluster.hsms[0]!.store.durableHead().revision))
  await cluster.clock.advance(20_000)
  t.deepEqual(await publishedOf(cluster, 0), before)
  await cluster.close()
})

/** Collects the number of records in each message that the first HSM publishes from now on. */
const batchesOf = async (cluster: RealCluster): Promise<ReadonlyArray<number>> => {
  await cluster.clock.advance(200)
  const batches: number[] = []
  const stream = subject(subjects.log('cluster-aaaaaaaaaaa', cluster.members[0]!))
  cluster.bus.follow(stream, cluster.hsms[0]!.store.durableHead().revision, async ({ message }) => {
    batches.push(decodeLogRun(message)?.records.length ?? 0)
  })
  return batches
}

test('the records of several calls are published in one message', async (t) => {
  const cluster = await realCluster()
  const raw = await rawChannel(cluster, 0)
  const batches = await batchesOf(cluster)
  for (let call = 0; call < 3; call++) {
    void raw.json('openSession', 0, { application: 'test' })
    await cluster.clock.advance(LINGER_MILLIS / 5)
  }
  t.deepEqual(batches, [])
  await cluster.clock.advance(LINGER_MILLIS)
  t.deepEqual(batches, [3])
  await cluster.close()
})

for (const how of ['stop', 'crash'] as const) {
  test(`a ${how} publishes the records that wait for their batch`, async (t) => {
    const cluster = await realCluster()
    const raw = await rawChannel(cluster, 0)
    const batches = await batchesOf(cluster)
    void raw.json('openSession', 0, { application: 'test' })
    await cluster.clock.advance(LINGER_MILLIS / 5)
    void cluster.hsms[0]![how]()
    await cluster.clock.advance(1)
    t.true(batches.length > 0)
  })
}

test('a log that is longer than one message reaches the feed and a reader whole, in several runs', async (t) => {
  const cluster = await realCluster()
  const { bus, clock, settled, members } = cluster
  const hsmType = 'x'.repeat(RUN_BYTES_MAX * 0.6)
  const installing = [3, 4].map((version) =>
    cluster.hsms[0]!.installMembership(...cluster.membershipOf(version, [0, 1, 2], { hsmType })),
  )
  ;(await settled(Promise.all(installing))).forEach(right)
  await clock.advance(6000)
  const { revision } = cluster.hsms[0]!.store.durableHead()
  t.deepEqual(await publishedOf(cluster, 0), upTo(revision))
  bus.loseFeed()
  await clock.advance(6000)
  t.deepEqual(await publishedOf(cluster, 0), upTo(revision))

  const runFrom = async (from: number) => {
    const request = encodeLogRequest({ from, nonce: new Uint8Array(LOG_NONCE_SIZE) })
    const run = decodeLogRun(
      right(await settled(bus.request(subject(subjects.logRecords(members[0]!)), request, 1000))),
    )
    return [run?.records.length, run?.head.length]
  }
  t.deepEqual(await runFrom(0), [revision - 2, revision - 2])
  t.deepEqual(await runFrom(revision - 2), [1, revision - 1])
  t.deepEqual(await runFrom(revision - 1), [1, revision])
  await cluster.close()
})

test('an HSM signs the head of its whole audit log, and signs nothing while it cannot read its log', async (t) => {
  let isBroken = false
  const cluster = await realCluster(1, () =>
    failing(memoryDisk(), (call) => (isBroken && call === 'iterate' ? IO_ERROR : undefined)),
  )
  const { bus, settled, members } = cluster
  // After a restart, the older events are only on the disk.
  await settled(cluster.hsms[0]!.crash())
  await settled(cluster.open(0))
  const ask = (to: string, message: Uint8Array) => settled(bus.request(subject(to), message, 1000))
  const signedHead = () => ask(subjects.auditHead(members[0]!), new Uint8Array(0))
  const records = () =>
    ask(subjects.logRecords(members[0]!), encodeLogRequest({ from: 0, nonce: new Uint8Array(LOG_NONCE_SIZE) }))
  isBroken = true
  t.deepEqual([await signedHead(), await records()].map(E.isLeft), [true, true])
  isBroken = false
  const { head } = parseJsonBytes(right(await signedHead())) as SignedAuditHead
  const events = await loggedEvents(cluster, 0)
  t.is(
    head.length,
    events.reduce((cursor, event) => auditOf(cursor, { at: 0, event }).cursor, firstAuditCursor).sequence,
  )
  await cluster.close()
})
