import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { cursorText, parseCursor, START } from '../../src/events/cursor.ts'
import { eventJson } from '../../src/events/event-json.ts'
import { listEventsIn } from '../../src/events/list-events.ts'
import type { EventFilter } from '../../src/events/selection.ts'
import type { Logs } from '../../src/logs/log-source.ts'
import { growingInstance } from '../support/growing-instance.ts'
import { acts, scriptOf } from '../support/histories.ts'
import { collector } from '../support/listing.ts'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import * as S from '../support/script.ts'

type Event = Readonly<{ point: string; log: string; text: string; type: string }>

/** `end` is the cursor that a cursor file gets. */
const list = async (logs: Logs, filter: EventFilter, cursor?: string) => {
  const { events, output } = collector()
  let end = cursor
  const flush = async (place = end) => (end = place) !== ''
  const after = cursor === undefined ? START : right(parseCursor(cursor))
  const result = await listEventsIn(logs, { ...filter, after }, { ...output, flush })
  const json = events.map((event) => JSON.parse(eventJson({ ...event, cursor: '' })) as Event)
  return { result, end, events: json, cursors: events.map((event) => event.cursor) }
}

const selections = fc.constantFrom<EventFilter>(
  {},
  { hasRoutine: true },
  { types: ['KeyWrapped', 'KeyDisabled'] },
  { types: ['KeyInserted', 'KeyChanged', 'KeyDeleted'] },
  { logs: [SECOND] },
  { logs: ['key-uses', 'cloudtrail-events'] },
)

test('the listing after the cursor of any event equals the rest of the whole listing', async (t) => {
  let shortReads = 0
  await fc.assert(
    fc.asyncProperty(
      acts,
      selections,
      fc.oneof(fc.nat(6), fc.nat(400)),
      fc.boolean(),
      async (all, filter, back, isStopped) => {
        const { model, logs } = growingInstance(scriptOf(all))
        model.isStopped = isStopped
        const whole = await list(logs(), filter)
        const [wholeReads, at] = [model.reads, Math.max(0, whole.events.length - 1 - back)]
        model.reads = 0
        const rest = await list(logs(), filter, whole.cursors[at])
        right(rest.result)
        t.deepEqual(rest.events, whole.events.slice(at + 1))
        t.deepEqual(rest.cursors, whole.cursors.slice(at + 1))
        if (rest.events.length > 0 && model.reads < wholeReads / 2) shortReads += 1
        t.deepEqual((await list(logs(), filter, rest.end)).events, [])
      },
    ),
    { numRuns: 150 },
  )
  t.true(shortReads > 15, `${shortReads} listings have read only the new records`)
})

const LOGS = [FIRST, SECOND, 'key-uses', 'cloudtrail-events', 'kms', 'controller']
const rounds = fc.array(
  fc.record({
    growth: fc.nat(40),
    away: fc.subarray(LOGS, { maxLength: 2 }),
    taken: fc.option(fc.nat(20)),
    limit: fc.constantFrom<EventFilter>({}, {}, { last: 0 }, { last: 3 }, { to: S.pointAt(60) }),
  }),
  { maxLength: 10, size: 'max' },
)

testProp(
  'a consumer that is interrupted at any event gets each event once, although logs are late',
  [acts, selections, rounds],
  async (t, all, filter, plan) => {
    const script = scriptOf(all)
    const { model, logs, write } = growingInstance([])
    const seen: Event[] = []
    let [length, cursor] = [0, (await list(logs(), { ...filter, to: S.pointAt(-100) })).end]
    for (const { growth, away, taken, limit } of [...plan, { growth: Infinity, away: [], taken: null, limit: {} }]) {
      write(script.slice(0, (length += growth)))
      model.away = new Set(away)
      const { result, events, cursors, end } = await list(logs(), { ...filter, ...limit }, cursor)
      right(result)
      seen.push(...events.slice(0, taken ?? Infinity))
      cursor = taken === null ? end : (cursors.slice(0, taken).at(-1) ?? cursor)
    }
    const byLog = (events: ReadonlyArray<Event>) =>
      Object.groupBy(
        events.map(({ point }) => point),
        (point) => point.split(':')[0] ?? '',
      )
    t.deepEqual(byLog(seen), byLog((await list(logs(), filter)).events))
  },
  { numRuns: 60 },
)

const history = (count: number): S.Script =>
  Array.from({ length: count }, (_, index) => [
    S.generate(index + 1, `key ${index + 1}`),
    S.replicate(index + 1, `key ${index + 1}`),
    S.use(1),
    S.calls(2),
    S.kms('KeyDisabled'),
  ]).flat()

test('the changes of old keys in an old session cost the same after ten times the history', async (t) => {
  const news = [S.change(1, 'renamed', {}, 2), S.destroy(2), S.use(3), S.generate(9999, 'new'), S.calls(1)]
  const costs = []
  for (const script of [history(50), history(500)]) {
    const { model, logs, write } = growingInstance(script)
    const filter = { hasRoutine: true, logs: ['hsm', 'key-uses'] }
    const { end } = await list(logs(), filter)
    write([...script, ...news])
    model.reads = 0
    const { events } = await list(logs(), filter, end)
    costs.push(model.reads)
    t.deepEqual(events, (await list(logs(), filter)).events.slice(-4))
    t.regex(events[0]?.text ?? '', /"key 1".*"renamed".* by user1$/)
  }
  t.is(costs[1], costs[0])
})

test('a resumed listing follows its key, also when a second key gets the name', async (t) => {
  const script = [S.generate(1, 'ca'), S.generate(2, 'other')]
  const { logs, write } = growingInstance(script)
  const { end } = await list(logs(), { key: 'ca' })
  write([...script, S.generate(3, 'ca'), S.destroy(2), S.wrap(1, 1)])
  const { events } = await list(logs(), { key: 'ca' }, end)
  t.deepEqual(
    events.map(({ type }) => type),
    ['KeyGenerated', 'KeyWrapped'],
  )
})

type Model = ReturnType<typeof growingInstance>['model']
const edit = (log: string, change: (payloads: Uint8Array[]) => unknown) => (model: Model) =>
  change(model.payloads.get(log) as Uint8Array[])

const MISFITS: ReadonlyArray<readonly [string, (model: Model) => unknown, string, RegExp]> = [
  ['a reset', (model) => (model.resets = 1), 'CursorOutdated', /before a reset/],
  ['a repair that drops an earlier record', edit('kms', (all) => all.shift()), 'CursorOutdated', /kms .* repaired/],
  ['an older copy of a log', edit(FIRST, (all) => all.splice(-5)), 'CursorOutdated', /hsm-a+ .* older copy/],
  [
    'another first record of the controller',
    edit('controller', (all) => all.shift()),
    'CursorForeign',
    /another instance/,
  ],
  [
    'an instance without its HSM',
    (model) => [model.payloads.delete(FIRST), model.away.add('controller')],
    'CursorForeign',
    /another instance/,
  ],
]

for (const [title, change, code, cause] of MISFITS) {
  test(`a cursor is refused before any event after ${title}`, async (t) => {
    for (const filter of [{}, { key: 'key 1' }]) {
      const { model, logs, write } = growingInstance(history(5))
      const { end } = await list(logs(), filter)
      write([...history(5), S.kms('KeyEnabled'), S.destroy(1, SECOND)])
      change(model)
      const refused = await list(logs(), filter, end)
      t.like(refused, { result: { left: { code } }, end })
      t.deepEqual(refused.events, [])
      t.regex(E.isLeft(refused.result) ? refused.result.left.message : '', cause)
    }
  })
}

test('a cursor is refused if any character is missing or changed', async (t) => {
  const { end = '' } = await list(growingInstance(history(2)).logs(), { hasRoutine: true })
  t.is(cursorText(right(parseCursor(` ${end}\r\n`))), end)
  for (let at = 0; at < end.length; at += 1)
    for (const text of [end.slice(0, at), end.slice(0, at) + (end[at] === '1' ? '2' : '1') + end.slice(at + 1)])
      t.like(parseCursor(text), { left: { code: 'CursorInvalid' } })
})
