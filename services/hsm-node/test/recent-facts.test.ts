import test from 'ava'
import type { HsmFact } from '@hsmlab/domain/hsm'
import type { EventStore } from '@hsmlab/event-store'
import { recentFacts } from '../src/log/recent-facts.ts'

test('one append can have as many events as the restore of the largest backup', async (t) => {
  const head = { revision: 0 }
  const recent = recentFacts({ speculativeHead: () => head, durableHead: () => head } as EventStore)
  const facts = Array.from({ length: 800_000 }, (_, at): HsmFact => ({
    at,
    event: { type: 'HandlesReserved', upTo: 1 },
  }))
  recent.add(facts)
  head.revision = facts.length
  const seen: number[] = []
  t.like(await recent.follow(799_998, ({ at }) => seen.push(at)), { _tag: 'Right' })
  t.deepEqual(seen, [799_998, 799_999])
})
