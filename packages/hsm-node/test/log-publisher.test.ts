import test from 'ava'
import { subject } from '@hsmlab/ports'
import { decodeLogRun, subjects } from '@hsmlab/protocol'
import { LINGER_MILLIS } from '../src/log/log-publisher.ts'
import { rawChannel } from './raw-channel.ts'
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
