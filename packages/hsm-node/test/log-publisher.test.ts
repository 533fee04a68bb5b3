import test from 'ava'
import { subject } from '@hsmlab/ports'
import { decodeLogRun, subjects } from '@hsmlab/protocol'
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
