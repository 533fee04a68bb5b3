import test from 'ava'
import { type OperatorEvent, operatorFacts } from '@hsmlab/operator/journal'
import type { Fault } from '@hsmlab/operator-api'
import { diffIn } from '../../src/diff/diff.ts'
import type { EventFilter } from '../../src/events/selection.ts'
import type { Logs } from '../../src/logs/log-source.ts'
import { clockGapsAt, watchClocks } from '../../src/actions/clock-watch.ts'
import { listing } from '../support/listing.ts'
import { logs, memoryLog } from '../support/memory-logs.ts'
import { DAMAGE, right } from '../support/results.ts'
import { step } from '../support/script.ts'

const span = (from: number, to: number) => ({ fromMicros: from * 1e6, toMicros: to * 1e6 })
const time = (second: number) => ({ _tag: 'time', atMicros: second * 1e6 }) as const

type TimedEvent = readonly [second: number, event: OperatorEvent]

/** The controller's log has a record at each of `seconds`. */
const logsWith = (events: ReadonlyArray<TimedEvent>, ...seconds: number[]): Logs =>
  logs([
    memoryLog(
      'operator',
      events.map(([second, event]) => operatorFacts.encode({ at: second * 1e6, event })),
    ),
    memoryLog(
      'controller',
      seconds.map((second) => step('controller', 'TimeMoved', { aheadMicros: 0 }).payloadAt(second * 1e6)),
    ),
  ])

const skew = (place: string, seconds: number, id = 'f1'): ReadonlyArray<TimedEvent> => {
  const fault = { fault: 'clock-skew', place, millis: seconds * 1000 } as Fault
  return [
    [100, { type: 'FaultInjected', id, fault, source: 'api', fromMicros: 100e6 }],
    [110, { type: 'FaultEnded', id, fault, end: 'healed', toMicros: 110e6 }],
  ]
}

const SECONDS = [40, 60, 90, 105, 150, 170, 250]
const warnedAt = async (all: Logs): Promise<ReadonlyArray<number>> => {
  const gaps = await Promise.all(SECONDS.map((second) => clockGapsAt(all, [second * 1e6])))
  return SECONDS.filter((_, index) => gaps[index]?.length === 1)
}

test('a moment is ambiguous only between the real and the recorded times of a skewed clock', async (t) => {
  t.deepEqual(await warnedAt(logsWith(skew('controller', 50), 155)), [105, 150])
  t.deepEqual(await warnedAt(logsWith(skew('controller', -50), 55)), [60, 90, 105])
  t.deepEqual(await warnedAt(logsWith(skew('controller', 50).slice(0, 1), 155)), [105, 150, 170, 250])
})

test('the offsets of simultaneous faults add up', async (t) => {
  const all = logsWith([...skew('controller', 40), ...skew('controller', 40, 'f2')], 185)
  t.is((await clockGapsAt(all, [170e6])).length, 2)
})

test('a skewed clock that dated no record of a replay causes no warning', async (t) => {
  t.deepEqual(await warnedAt(logsWith(skew('controller', 50), 20)), [])
  t.deepEqual(await warnedAt(logsWith(skew('client-proxy', 50), 105)), [])
  t.deepEqual(await warnedAt(logsWith(skew('us-east-1a', 50), 105)), [])
})

test("only raw audit records have the time of a zone's clock", async (t) => {
  for (const [place, count] of [['us-east-1a', 1] as const, ['controller', 0] as const]) {
    const watch = await watchClocks(logsWith(skew(place, 50)), [], { bounds: [], isRaw: true })
    watch.see('hsm-aaaaaaaaaaa', 155e6)
    t.is(watch.gaps().length, count)
  }
})

test("the machine's clock may be set back while the operator runs, or between two runs", async (t) => {
  t.deepEqual(await warnedAt(logsWith([[100, { type: 'ClockChanged', ...span(100, 50) }]])), [60, 90])
  const start = (second: number): TimedEvent => [100, { type: 'OperatorStarted', ...span(second, second) }]
  t.deepEqual(await warnedAt(logsWith([[100, { type: 'OperatorStopped' }], start(50), start(55)])), [60, 90])
})

test('a listing warns once if it has a misdated event, or a bound in the period', async (t) => {
  const warnings = async (all: Logs, filter: EventFilter) =>
    (await listing(all, filter)).notes.filter((note) => note.includes('misdated')).length
  const skewed = logsWith(skew('controller', 50), 20, 155, 156, 300)
  t.is(await warnings(skewed, {}), 1)
  t.is(await warnings(skewed, { to: time(120) }), 1)
  t.is(await warnings(skewed, { from: time(200) }), 0)
  t.is(await warnings(skewed, { logs: ['operator'], to: time(120) }), 0)
  const jumped = logsWith([[100, { type: 'ClockChanged', ...span(100, 200) }]], 20, 300)
  t.deepEqual([await warnings(jumped, {}), await warnings(jumped, { from: time(150) })], [0, 1])
})

test('a diff warns of a wrong clock at its bounds, and not between them', async (t) => {
  const all = logsWith(skew('controller', 50), 155)
  t.is(right(await diffIn(all, time(120), undefined)).gaps?.length, 1)
  t.is(right(await diffIn(all, time(50), time(200))).gaps, undefined)
})

test("a moment is not called certain if the operator's log is unreadable", async (t) => {
  const damaged = { log: 'operator', live: undefined, read: async () => ({ _tag: 'Left', left: DAMAGE }) as const }
  t.regex((await clockGapsAt(logs([damaged]), [1e6]))[0]?.why ?? '', /unknown whether a clock was changed/)
})
