import { fc } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { auditOf, blankHsm, decodeHsmFact, evolveHsm, firstAuditCursor, followLogins } from '@hsmlab/domain/hsm'
import { parseCursor } from '../../src/events/cursor.ts'
import { listEventsIn } from '../../src/events/list-events.ts'
import type { EventFilter } from '../../src/events/selection.ts'
import type { Logs, LogSource } from '../../src/logs/log-source.ts'
import { acts, scriptOf } from '../support/histories.ts'
import { collector, listing } from '../support/listing.ts'
import { CLUSTER, FIRST, memoryLog, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import * as S from '../support/script.ts'

const FIRST_TAIL = 2

const endOf = (payloads: ReadonlyArray<Uint8Array>): NonNullable<LogSource['end']> => {
  const [state, logins] = [blankHsm(), { users: new Map<number, string>(), ownSessions: new Set<number>() }]
  let cursor = firstAuditCursor
  for (const fact of payloads.map((payload) => right(decodeHsmFact(payload)))) {
    evolveHsm(state, fact)
    followLogins(logins, fact.event)
    cursor = auditOf(cursor, fact).cursor
  }
  return async () =>
    E.right({
      length: payloads.length,
      clusterId: CLUSTER,
      zone: state.identity?.availabilityZone ?? '',
      sequence: cursor.sequence,
      users: [...logins.users],
      ownSessions: [...logins.ownSessions],
      labels: [...state.keys.values()].map(({ handle, mutable }) => [handle, mutable.CKA_LABEL]),
    })
}

/**
 * The logs of a running instance, whose HSM `stopped` is off. `counts.read` is the number of records that were read from the HSMs.
 * `counts.tried` are those of reads that did not begin at a log's start, and `counts.ends` the requests for the end of a log.
 */
const runningLogs = (script: S.Script, stopped?: string) => {
  const counts = { read: 0, tried: 0, ends: 0 }
  const sources = [...S.payloadsOf(script)].map(([log, payloads]): LogSource => {
    const source = memoryLog(log, payloads)
    if (!log.startsWith('hsm-')) return { ...source, length: payloads.length }
    const read: LogSource['read'] = (length, visit, from = 0, pace) => {
      const count = (): boolean => {
        counts.read += 1
        if (from > 0) counts.tried += 1
        return true
      }
      return source.read(length, (...record) => count() && visit(...record), from, pace)
    }
    const end = (): ReturnType<ReturnType<typeof endOf>> => {
      counts.ends += 1
      return endOf(payloads)()
    }
    return log === stopped
      ? { ...source, read, witnessedLength: payloads.length }
      : { ...source, read, end, length: payloads.length }
  })
  return { logs: { isRunning: true, sources }, counts }
}

/** `isUnique` depends on the records that were read, and so does a cursor's count for an HSM that is off. */
const listed = async (logs: Logs, filter: EventFilter, firstTail: number) => {
  const { events, output } = collector()
  right(await listEventsIn(logs, filter, output, firstTail))
  return events.map(({ description: { text, data }, keys, cursor, ...rest }) => ({
    ...rest,
    lengths: [...right(parseCursor(cursor)).marks].map(([log, { length }]) => [log, length]),
    text,
    data,
    keys: keys.map(({ id, names }) => ({ id, names })),
  }))
}

const selections = fc.constantFrom<EventFilter>(
  {},
  { hasRoutine: true },
  { types: ['KeyWrapped'] },
  { types: ['KeyInserted', 'KeyDeleted'] },
  { logs: [SECOND] },
  { logs: ['key-uses'] },
)

test('a listing from the end equals the end of the whole listing, and reads no more records', async (t) => {
  let shortReads = 0
  await fc.assert(
    fc.asyncProperty(
      acts,
      selections,
      fc.option(fc.oneof(fc.nat(4), fc.nat(4), fc.nat(500)), { nil: undefined }),
      fc.option(fc.nat(12), { nil: undefined }),
      fc.constantFrom(undefined, undefined, SECOND),
      async (all, selection, last, back, stopped) => {
        const script = scriptOf(all)
        const from = back === undefined ? undefined : S.pointAt(script.length - back)
        const [whole, tail] = [runningLogs(script, stopped), runningLogs(script, stopped)]
        const expected = (await listed(whole.logs, selection, Infinity)).filter(
          ({ atMicros }) => atMicros >= (from?.atMicros ?? 0),
        )
        const actual = await listed(tail.logs, { ...selection, last, from }, FIRST_TAIL)
        t.deepEqual(actual, expected.slice(Math.max(0, expected.length - (last ?? Infinity))))
        t.true(tail.counts.read <= whole.counts.read, `${tail.counts.read} of ${whole.counts.read} records were read`)
        if (actual.length > 0 && tail.counts.read < whole.counts.read) shortReads += 1
      },
    ),
    { numRuns: 100 },
  )
  t.true(shortReads > 5, `${shortReads} listings have read only the end`)
})

test('the cursor of a listing from the end continues with the right references, although an HSM was off', async (t) => {
  const script = [
    ...envelopes(300),
    ...Array.from({ length: 300 }, () => S.hsm('LoginSucceeded', S.user('bob'), SECOND)),
    S.generate(900, 'last'),
  ]
  const { events, output } = collector()
  right(await listEventsIn(runningLogs(script, SECOND).logs, { last: 1 }, output, FIRST_TAIL))
  const later = runningLogs([
    ...script,
    S.hsm('ChannelOpened', { session: 5 }, SECOND),
    S.hsm('UserCreated', { ...S.user('eve'), session: 5 }, SECOND),
  ]).logs
  const after = right(parseCursor(events[0]?.cursor ?? ''))
  t.is(after.marks.get(SECOND)?.counted, 0)
  t.deepEqual(await listed(later, { after }, Infinity), (await listed(later, {}, Infinity)).slice(-1))
})

const envelopes = (count: number): S.Script => [
  S.generate(1, 'kek'),
  ...Array.from({ length: count }, (_, index) => index + 2).flatMap((handle) => [
    S.hsm('SessionKeyGenerated', { handle, keyType: 31 }),
    S.wrap(handle, 1),
    S.hsm('SessionKeyDestroyed', { handle }),
  ]),
]

test('the last events of a long session with an old key cost the same after ten times the history', async (t) => {
  const costs = []
  for (const script of [envelopes(100), envelopes(1000)]) {
    for (const filter of [{ last: 3 }, { from: S.pointAt(script.length - 9) }]) {
      const { logs, counts } = runningLogs(script)
      const events = await listed(logs, filter, FIRST_TAIL)
      t.is(events.length, 3)
      for (const { text } of events) t.regex(text, /wrapped under 0x0000000000000001 "kek" by user1$/)
      costs.push(counts.read)
    }
  }
  t.deepEqual(costs.slice(2), costs.slice(0, 2))
})

test('a new key from an HSM with a short log does not make the long log of another be read whole', async (t) => {
  const record = S.record(5000, 'new')
  const script = [
    ...envelopes(1000),
    S.hsm('KeyGenerated', { record }, SECOND),
    S.hsm('KeyInserted', { record }, FIRST),
  ]
  const { logs, counts } = runningLogs(script)
  const events = await listed(logs, { last: 2 }, FIRST_TAIL)
  t.deepEqual(
    events.map(({ type }) => type),
    ['KeyGenerated', 'KeyInserted'],
  )
  t.true(counts.read < 100, `${counts.read} records were read`)
})

test('a listing that needs old records tries only short tails, and reads each record once', async (t) => {
  const renamed = S.record(1, 'renamed', {}, 2)
  const busy = [...envelopes(2000), ...Array.from({ length: 3000 }, () => S.hsm('ChannelOpened', {}, SECOND))]
  // The change needs the first record of its log.
  const script = [...busy, S.hsm('KeyChanged', { what: 'attributes', record: renamed })]
  const cases: ReadonlyArray<EventFilter> = [
    { last: 1 },
    { last: 500 },
    { last: 100_000 },
    { last: 10, types: ['KeyGenerated'] },
    { last: 10, hasRoutine: true, to: S.pointAt(100) },
  ]
  for (const { last = 0, ...selection } of cases) {
    const [whole, tail] = [runningLogs(script), runningLogs(script)]
    const expected = (await listed(whole.logs, selection, Infinity)).slice(-last)
    t.deepEqual(await listed(tail.logs, { ...selection, last }, FIRST_TAIL), expected)
    const { read, tried, ends } = tail.counts
    t.true(read <= whole.counts.read && tried <= read / 16 && ends <= 2, JSON.stringify({ last, ...tail.counts }))
  }
})

test('damage before a kept tail is reported as in a whole listing', async (t) => {
  const { logs } = runningLogs(envelopes(1000))
  const damage = { code: 'LogDamaged', message: 'The log is damaged at record 50.' }
  const sources = logs.sources.map((source): LogSource => {
    const read: LogSource['read'] = async (length = Infinity, visit, from = 0, pace) => {
      const isHit = from <= 50 && length > 50
      const result = await source.read(isHit ? 50 : length, visit, from, pace)
      return isHit ? E.left(damage) : result
    }
    return source.log === FIRST ? { ...source, read } : source
  })
  const types = ['KeyGenerated', 'KeyWrapped']
  const [whole, tail] = [
    await listing({ ...logs, sources }, { types }),
    await listing({ ...logs, sources }, { types, last: 900 }),
  ]
  t.like(right(tail.result), [damage])
  t.deepEqual([tail.texts, tail.notes], [whole.texts, whole.notes])
})
