import test from 'ava'
import { type Fault, type FaultHistory, HISTORY_ENTRIES_MAX } from '@hsmlab/operator-api'
import { outagesIn } from '../../src/run/outages.ts'
import { injected } from '../support/evidence.ts'

const ZONES = ['us-east-1a', 'us-east-1b']
const START_MILLIS = 1_000_000
const micros = (millis: number): number => (START_MILLIS + millis) * 1000

const outage = (component: string, from: number, to?: number): FaultHistory['outages'][number] => ({
  components: [component],
  summary: `${component} is down`,
  text: '',
  affected: [],
  earliestMicros: micros(from - 1000),
  sinceMicros: micros(from),
  fromMicros: micros(from),
  ...(to !== undefined && { toMicros: micros(to) }),
})

const KILL = { fault: 'kill-az', zone: 'us-east-1a' } as Fault

const read = (history: Partial<FaultHistory>) =>
  outagesIn(
    { faults: [], outages: [], unobserved: [], ...history },
    {
      spans: [injected(KILL, ['us-east-1a'], 20_000, 25_000)],
      fromWall: (wall) => Math.max(0, wall - START_MILLIS),
      zonesAt: (places) => ZONES.filter((zone) => places.some((place) => place.endsWith(zone))),
    },
  )

test('an outage is from outside unless a fault of the run has its place and time', (t) => {
  const outages = [
    outage('controller', -9000, -5000),
    outage('hsm-node-us-east-1a', 5000, 8000),
    outage('hsm-node-us-east-1a', 21_000, 26_000),
    outage('hsm-node-us-east-1b', 22_000, 23_000),
    outage('client-proxy', 24_000),
  ]
  t.deepEqual(
    read({ outages }).map(({ from, to, zones, services, isOutside }) => [from, to, ...zones, ...services, isOutside]),
    [
      [5000, 8000, 'us-east-1a', true],
      [21_000, 26_000, 'us-east-1a', false],
      [22_000, 23_000, 'us-east-1b', true],
      [24_000, undefined, 'proxy', true],
    ],
  )
})

test('faults of other sources and times without the operator are listed, and the faults of the run are not', (t) => {
  const fault = { id: 'f1', fault: KILL, text: 'kill-az us-east-1a' }
  const found = read({
    faults: [
      { ...fault, source: 'command', sinceMicros: micros(-5000), endedMicros: micros(3000) },
      { ...fault, source: 'scenario', sinceMicros: micros(9000), endedMicros: micros(10_000) },
      { ...fault, source: 'scenario', sinceMicros: micros(20_010), endedMicros: micros(25_000) },
    ],
    unobserved: [{ fromMicros: micros(30_000), toMicros: micros(31_000) }],
  })
  t.deepEqual(
    found.map(({ from, text, services }) => [from, text, ...services]),
    [
      [0, 'kill-az us-east-1a, from a command'],
      [9000, 'kill-az us-east-1a, from a scenario'],
      [30_000, 'the operator did not run, so outages were not observed', 'operator'],
    ],
  )
})

test('the time before the oldest outage of a full history counts as not observed', (t) => {
  const outages = Array.from({ length: HISTORY_ENTRIES_MAX }, (_, i) => outage('region', 50_000 + i, 60_000))
  t.like(read({ outages })[0], { from: 0, to: 50_000, services: ['operator'] })
  t.like(read({ outages: outages.slice(1) })[0], { services: ['region'] })
})
