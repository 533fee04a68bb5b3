import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { FeedApi, FollowedCall, FollowedPage } from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import { followCalls } from '../src/follow-calls.ts'

const NO_FAULTS = { active: () => [], ended: () => [] }
const CALL = { api: 'aws', program: '', name: '', micros: 0, result: 'OK', failed: false } as const

/** A service with calls at these times, and pages of three. */
const serviceOf = (title: string, times: ReadonlyArray<number>): FeedApi & { title: string } => ({
  title,
  feedPage: async ({ from: { index: first } = { index: 0 } }) => {
    const entries = times.map((atMicros, index) => ({ index, call: { ...CALL, atMicros } })).slice(first, first + 3)
    const index = first + entries.length
    return E.right({ entries, next: { feed: 1, index }, hasMore: index < times.length, dropped: 0 })
  },
})

test('the pages of several services give each call once, in order', async (t) => {
  const times = Array.from({ length: 10 }, (_, i) => i)
  for (let split = 0; split < 1024; split += 7) {
    const services = [0, 1].map((side) =>
      serviceOf(
        `s${side}`,
        times.filter((time) => ((split >> time) & 1) === side),
      ),
    )
    const [follow, calls] = [followCalls(virtualClock(), () => services, NO_FAULTS), [] as FollowedCall[]]
    for (let page: FollowedPage | undefined; page?.hasMore !== false;) {
      const answer = await follow({ from: page?.next ?? {}, filter: {} })
      page = E.isLeft(answer) ? t.fail() : answer.right
      calls.push(...page.calls)
    }
    t.deepEqual(
      calls.map(({ atMicros }) => atMicros),
      times,
    )
  }
})

test('a service that is down or has restarted is named', async (t) => {
  const services = [
    serviceOf('region', []),
    { title: 'proxy', feedPage: async () => E.left({ code: 'Away', message: '' }) },
  ]
  const page = await followCalls(
    virtualClock(),
    () => services,
    NO_FAULTS,
  )({ from: { region: { feed: 0, index: 0 } }, filter: {} })
  t.regex(E.isLeft(page) ? '' : page.right.missing.toSorted().join(), /region may be missing.*proxy does not answer/)
})
