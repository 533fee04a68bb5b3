import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { journalFold, type OperatorEvent } from '@hsmlab/operator/journal'
import { blindPeriods } from '../../src/records/blind-periods.ts'
import { regionClock } from '../../src/replay/when.ts'
import { disruptionTable } from '../../src/report/disruption-table.ts'
import { auditPage } from '../../src/report/page.ts'
import { type AuditPeriod, auditPeriod } from '../../src/report/period.ts'
import { dataFolder } from '../support/data-folder.ts'
import { DAMAGE, right } from '../support/results.ts'

type TimedEvent = readonly [second: number, event: OperatorEvent]

const span = (from: number, to: number) => ({ fromMicros: from * 1e6, toMicros: to * 1e6 })
const began = (more = {}): TimedEvent => [1, { type: 'ObservationBegan', ...more }]
const stop = (second: number): TimedEvent => [second, { type: 'OperatorStopped' }]
const started = (from: number, to: number, more = {}): TimedEvent => [
  to,
  { type: 'OperatorStarted', ...span(from, to), ...more },
]
const stalled = (from: number, to: number): TimedEvent => [from, { type: 'OperatorStalled', ...span(from, to) }]
const outage = (name: string, second: number, more = {}): TimedEvent => {
  const cause = { components: [name], summary: `${name} is down`, text: '', affected: [], sharedWith: [] }
  return [second, { type: 'OutageBegan', ...cause, fromMicros: second * 1e6, earliestMicros: 0, ...more }]
}
const recovered = (name: string, second: number, more = {}): TimedEvent => [
  second,
  { type: 'OutageEnded', components: [name], summary: '', ...span(0, second), ...more },
]
const fault = { fault: 'kill-service', service: 'region' } as const
const injected = (id: string, second: number): TimedEvent => [
  second,
  { type: 'FaultInjected', id, fault, source: id.startsWith('d') ? 'docker' : 'command', fromMicros: second * 1e6 },
]
const ended = (id: string, second: number, end: 'healed' | 'abandoned' | 'restarted'): TimedEvent => [
  second,
  { type: 'FaultEnded', id, fault, end, toMicros: second * 1e6 },
]

const stateOf = (events: ReadonlyArray<TimedEvent>) => {
  const { empty, evolve } = journalFold(Infinity)
  return events.reduce((state, [second, event]) => evolve(state, { at: second * 1e6, event }), empty())
}

const startsOf = (events: ReadonlyArray<TimedEvent>, logs = {}, activeSecond = 0) =>
  blindPeriods(stateOf(events), { isRunning: true, ...logs }, activeSecond * 1e6).map(
    ({ fromMicros }) => fromMicros / 1e6,
  )

test('a time without the operator is a gap if services could run in it, and a stall always is', (t) => {
  for (const isApart of [true, false]) {
    const events = [began({ isApart }), stop(10), started(10, 20, { isApart }), stalled(30, 40)]
    t.deepEqual(
      startsOf([...events, started(50, 60, { isApart, isStartUnknown: true })]),
      isApart ? [10, 30, 50] : [30],
    )
  }
  t.deepEqual(startsOf([began(), outage('operator', 5), recovered('operator', 9), outage('region', 12)]), [5])
})

test('a restart in a log of 0.9.0 is evaluated by a later start, or else by the layout of the data', (t) => {
  const old = [began(), stop(10), started(10, 20), stop(30)]
  t.deepEqual([startsOf(old), startsOf(old, { isComposition: true })], [[], [10]])
  t.deepEqual(startsOf([...old, started(30, 40, { isApart: true })]), [10, 30])
  t.deepEqual(startsOf([began(), started(10, 20, { isApart: true }), started(30, 40, { isApart: false })]), [10])
})

test('the time after the last record is a gap if the operator was killed, or its services went on', (t) => {
  const [apart, stopped] = [began({ isApart: true }), { isRunning: false }]
  t.deepEqual(startsOf([apart], stopped), [1])
  t.deepEqual(startsOf([apart, stop(10)], stopped, 100), [10])
  t.deepEqual(startsOf([apart, stop(10)], stopped, 20), [])
  t.deepEqual(startsOf([began({ isApart: false })], stopped, 100), [])
  t.deepEqual(startsOf([apart]), [])
})

test('the report lists faults, outages and gaps in order, with only the times that are known', async (t) => {
  const history = stateOf([
    began({ isApart: true }),
    injected('f0', 2),
    ended('f0', 3, 'healed'),
    injected('d1', 10),
    outage('region', 11),
    [12, { ...outage('region', 12)[1], type: 'OutageChanged', summary: 'region is paused' } as OperatorEvent],
    ended('d1', 13, 'healed'),
    recovered('region', 14),
    outage('controller', 15),
    outage('old-a', 15, { sharedWith: undefined }),
    stalled(16, 30),
    recovered('controller', 31, { isEndUnknown: true }),
    recovered('old-a', 31),
    outage('old-b', 31, { sharedWith: undefined }),
    outage('audit-sink', 32, { isStartUnknown: true }),
    recovered('audit-sink', 33),
    injected('d2', 34),
    ended('d2', 35, 'abandoned'),
    injected('f1', 36),
    outage('region', 37),
    started(38, 40),
    ended('f1', 40, 'restarted'),
    outage('operator', 41),
    recovered('operator', 42),
    injected('f2', 43),
    [44, { type: 'FaultInjected', id: 'f3', fault, source: 'api', ...span(44, 45) }],
    injected('f4', 55),
  ])
  const empty = right(await auditPeriod(await dataFolder(t, []), {}))
  const gaps = blindPeriods(history, { isRunning: true }, 0)
  const period: AuditPeriod = {
    ...empty,
    ...span(5, 50),
    clock: regionClock([]),
    faultHistory: E.right(history),
    verified: { ...empty.verified, operator: { records: 1, gaps, stoppedMicros: 46e6 } },
  }
  t.deepEqual(
    right(disruptionTable(period)).rows.map((row) => row.slice(0, 5).join('|').replaceAll('1970-01-01 00:00:', '')),
    [
      '10|13|3 s|Fault|kill-service region',
      '11|14|3 s|Outage|region is down; then region is paused',
      '15|31 or earlier||Outage|controller is down',
      '15|31 or earlier||Outage|old-a is down',
      '16|30||Not observed|The operator was paused or stalled, so outages were not observed.',
      '31 or earlier|not observed||Outage|old-b is down',
      '32 or earlier|33||Outage|audit-sink is down',
      '34|not observed||Fault|kill-service region',
      '36|40 or earlier||Fault|kill-service region',
      '37|not observed||Outage|region is down',
      '38|40||Not observed|The operator did not run, so outages were not observed.',
      '41|42||Not observed|The operator reached no service, so outages were not observed.',
      '43|no end recorded||Fault|kill-service region',
      '44|||Fault|kill-service region',
      '46|no end recorded||Not observed|The operator stopped, and the record ends.',
    ],
  )
  const pageOf = (more: Partial<AuditPeriod>) =>
    auditPage({ ...period, ...more }, { actions: '', holders: '', records: '', uses: '' })
  t.regex(pageOf({}), /evidence is INCOMPLETE\.\s+This report may lack outages/)
  t.regex(pageOf(span(1, 15)), /The logs are intact/)
  t.regex(pageOf({ faultHistory: E.left(DAMAGE) }), /INCOMPLETE: Faults and outages are unknown/)
  t.regex(pageOf({ faultHistory: E.right(undefined) }), /has no record of faults and outages/)
})
