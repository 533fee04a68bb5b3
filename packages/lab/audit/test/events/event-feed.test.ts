import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { EventsQuery } from '@hsmlab/operator-api'
import { eventFeed } from '../../src/events/event-feed.ts'
import { growingInstance } from '../support/growing-instance.ts'
import { listing } from '../support/listing.ts'
import { SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import * as S from '../support/script.ts'

type Page = Readonly<{
  events: ReadonlyArray<Readonly<{ point: string; type: string; cursor: string }>>
  cursor: string
  hasMore: boolean
  unavailable: ReadonlyArray<Readonly<{ log: string; code: string }>>
  notes: ReadonlyArray<string>
}>

const keys = (count: number): S.Script =>
  Array.from({ length: count }, (_, index) => [S.generate(index + 1, 'key'), S.replicate(index + 1, 'key')]).flat()

const served = (script: S.Script) => {
  const growing = growingInstance(script)
  const feed = eventFeed(() => growing.instance)
  const page = async (query: EventsQuery = {}) => JSON.parse(right(await feed(query))) as Page
  const all = async (query: EventsQuery = {}): Promise<ReadonlyArray<Page>> => {
    const first = await page(query)
    return first.hasMore ? [first, ...(await all({ ...query, after: first.cursor }))] : [first]
  }
  return { ...growing, feed, page, all }
}

const pointsOf = (...pages: ReadonlyArray<Page>) => pages.flatMap(({ events }) => events.map(({ point }) => point))

for (const limit of [1, 7, 1000]) {
  test(`pages of ${limit} give the whole listing, and read the history once`, async (t) => {
    const { model, logs, all } = served(keys(100))
    const expected = (await listing(logs())).events.map(({ log, position }) => `${log}:${position}`)
    const once = model.reads
    model.reads = 0
    const pages = await all({ limit })
    t.deepEqual(pointsOf(...pages), expected)
    t.true(pages.every(({ events }) => events.length <= limit))
    t.true(model.reads < 1.5 * once, `${model.reads} records were read, and ${once} for one listing`)
  })
}

test('a repeated page, and one from the middle of a page, have the same events', async (t) => {
  const { model, page } = served(keys(100))
  const first = await page({ limit: 20 })
  const second = await page({ after: first.cursor, limit: 20 })
  const reads = model.reads
  t.deepEqual((await page({ after: first.cursor, limit: 20 })).events, second.events)
  const middle = await page({ after: first.events[9]?.cursor ?? '', limit: 20 })
  t.deepEqual(pointsOf(middle), pointsOf(first, second).slice(10, 30))
  t.true(model.reads - reads < 50)
})

test('consumers with more filters than the feed has readers each get their own events', async (t) => {
  const { all } = served(keys(30))
  const types = [
    'KeyGenerated',
    'KeyInserted',
    'UserCreated',
    'HsmProvisioned',
    'HsmCreated',
    'LoginSucceeded',
    'KeyGenerated',
  ]
  const alone = await Promise.all(types.map((type) => served(keys(30)).all({ type })))
  const together = await Promise.all(types.map((type) => all({ type, limit: 1 })))
  t.deepEqual(
    together.map((pages) => pointsOf(...pages)),
    alone.map((pages) => pointsOf(...pages)),
  )
})

test('a request waits for the next event, and from=now leaves out the earlier ones', async (t) => {
  const { page, write } = served(keys(3))
  const start = await page({ from: 'now' })
  t.deepEqual([start.events, start.hasMore], [[], false])
  t.deepEqual(await page({ after: start.cursor, waitMillis: 1 }), start)
  const waiting = page({ after: start.cursor, waitMillis: 60_000 })
  write([...keys(3), S.destroy(1)])
  t.like(await waiting, { events: [{ type: 'KeyDeleted' }], hasMore: false })
})

test('a time in from leaves out the earlier events, and the next pages continue from there', async (t) => {
  const { page, all } = served(keys(5))
  const first = await page({ from: new Date(S.pointAt(6).atMicros / 1000).toISOString(), limit: 1 })
  const pages = [first, ...(await all({ after: first.cursor }))]
  const whole = pointsOf(...(await all()))
  t.true(pointsOf(...pages).length < 10)
  t.deepEqual(pointsOf(...pages), whole.slice(whole.indexOf(pointsOf(first)[0] ?? '')))
})

test('a time in the future gives a cursor at the ends of the logs', async (t) => {
  const { page } = served(keys(2))
  const start = await page({ from: '2999-01-01T00:00:00Z' })
  t.deepEqual(start.events, [])
  t.regex(start.notes.join(), /lies in the future/)
  t.like(await served([...keys(2), S.destroy(1)]).page({ after: start.cursor }), { events: [{ type: 'KeyDeleted' }] })
})

test('an unreachable log is named in each page, ends a wait, and its events follow when it is back', async (t) => {
  const { model, page, write } = served(keys(1))
  const start = await page()
  model.away.add(SECOND)
  const away = await page({ after: start.cursor, waitMillis: 60_000 })
  t.like(away, { unavailable: [{ log: SECOND, code: 'ServiceAway' }] })
  write(keys(2))
  const partial = await page({ after: away.cursor })
  t.like(partial, { events: [{ type: 'KeyGenerated' }], unavailable: [{ log: SECOND }] })
  model.away.clear()
  const back = await page({ after: partial.cursor, waitMillis: 60_000 })
  t.deepEqual([back.events.map(({ type }) => type), back.unavailable], [['KeyInserted'], []])
})

test('a damaged log is unavailable until its HSM has left, and is then only a note', async (t) => {
  const { model, page, write } = served(keys(1))
  model.damaged.add(SECOND)
  const damaged = await page()
  t.like(damaged, { unavailable: [{ log: SECOND, code: 'LogDamaged' }] })
  t.notRegex(damaged.notes.join(), /INCOMPLETE/)
  write([...keys(1), S.control('HsmDeleted', { hsmId: SECOND })])
  const departed = await page({ after: damaged.cursor })
  t.deepEqual(departed.unavailable, [])
  t.regex(departed.notes.join(), /INCOMPLETE: Events of hsm-b+, which has left/)
})

test('a resumed reader repeats no event when a later one needs the whole logs', async (t) => {
  const { cursor } = await served(keys(2)).page()
  const { page, write } = served(keys(3))
  const first = await page({ after: cursor })
  write([...keys(3), S.hsm('HsmZeroized', {})])
  const second = await page({ after: first.cursor })
  t.deepEqual(
    [first, second].map(({ events }) => events.map(({ type }) => type)),
    [['KeyGenerated', 'KeyInserted'], ['HsmZeroized']],
  )
})

test('a reset refuses a cursor whose next events the reader still has, and a request that waits', async (t) => {
  const { model, feed, page, all } = served(keys(50))
  const first = await page({ limit: 2 })
  const end = (await all({ after: first.cursor })).at(-1)?.cursor ?? ''
  const waiting = feed({ after: end, waitMillis: 60_000 })
  await page({ after: end })
  model.resets = 1
  for (const refused of [await feed({ after: first.cursor, limit: 2 }), await waiting])
    t.like(refused, { left: { code: 'CursorOutdated' } })
  t.true((await page()).events.length > 0)
})

test('an earlier cursor stays valid when the log has lost only later records', async (t) => {
  const { feed, page, write } = served(keys(5))
  const { events, cursor } = await page()
  write(keys(4))
  t.deepEqual(
    pointsOf(await page({ after: events.at(-5)?.cursor ?? '' })),
    events.slice(-4, -2).map(({ point }) => point),
  )
  t.like(await feed({ after: cursor }), { left: { code: 'CursorOutdated' } })
})

test('a wrong cursor, type or log is refused', async (t) => {
  const { feed } = served([])
  const results = await Promise.all(
    [{ after: 'kms:7' }, { type: 'KeyMade' }, { log: 'hsms', from: 'now' }, { from: '2026-13-01T00:00:00Z' }].map(feed),
  )
  t.deepEqual(
    results.map((result) => E.isLeft(result) && result.left.code),
    ['CursorInvalid', 'InvalidArgument', 'InvalidArgument', 'InvalidArgument'],
  )
})
