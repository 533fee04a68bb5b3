import test from 'ava'
import * as fc from 'fast-check'
import { memoryHistory, samplesIn, samplesOf, statisticNamed } from '../src/index.ts'
import { KEPT_SECONDS, KEPT_VALUES } from '../src/metrics/history.ts'
import { OWNER } from './world.ts'

const ID = { ...OWNER, namespace: 'Shop', name: 'Orders', dimensions: [], unit: 'None' }
const one = (value: number) => samplesOf([[value, 1]])

test('a repeated value is read as one data point per minute', async (t) => {
  const hold = fc.record({
    move: fc.integer({ min: -2, max: 4 }),
    times: fc.integer({ min: 1, max: 5 }),
    value: fc.nat(2),
  })
  const holds = fc.array(hold, { maxLength: 20 })
  const property = fc.property(holds, fc.nat(600), fc.constantFrom(10, 60, 300), (all, from, period) => {
    const [history, plain] = [memoryHistory(), new Map<number, number>()]
    let minute = 0
    for (const { move, times, value } of all) {
      minute = Math.max(minute + move, 0)
      history.hold(ID, { at: minute * 60, step: 60, times, samples: one(value) })
      for (const at of plain.keys()) if (at >= minute * 60) plain.delete(at)
      for (let i = 0; i < times; i += 1) plain.set((minute + i) * 60, value)
    }
    const expected = new Map<number, [number, number]>()
    for (const [at, value] of [...plain].filter(([at]) => at >= from && at < 1500)) {
      const start = at - ((at - from) % period)
      const [count, sum] = expected.get(start) ?? [0, 0]
      expected.set(start, [count + 1, sum + value])
    }
    const read = samplesIn(history.seriesOf(ID), { from, to: 1500, period })
    t.deepEqual(
      [...read].map(([at, { count, sum }]) => [at, [count, sum]]),
      [...expected],
    )
  })
  await fc.assert(property, { numRuns: 300 })
})

test('a constant gauge is stored as one point, which expiry trims at its start', (t) => {
  const history = memoryHistory()
  for (let at = 0; at < 6000; at += 60) history.hold(ID, { at, step: 60, times: 1, samples: one(3) })
  history.expire(KEPT_SECONDS + 600)
  t.deepEqual(history.seriesOf(ID)[0]?.points.valuesArray(), [{ at: 600, step: 60, times: 90, samples: one(3) }])
  history.expire(KEPT_SECONDS + 6000)
  t.deepEqual(history.seriesOf(ID), [])
})

test('a history that exceeds its limit deletes the oldest values', (t) => {
  const history = memoryHistory()
  const hundred = samplesOf(Array.from({ length: 100 }, (_, value) => [value, 1] as const))
  for (let at = 0; at < 3000; at += 1) history.add(ID, at, hundred)
  const { points } = history.seriesOf(ID)[0]!
  t.true(points.size * 100 <= KEPT_VALUES && points.size * 100 > KEPT_VALUES * 0.85)
  t.deepEqual([points.minKey(), points.maxKey()], [3000 - points.size, 2999])
})

test('percentiles use the nearest rank, and are undefined if a value is negative', (t) => {
  const samples = samplesOf(Array.from({ length: 100 }, (_, i) => [100 - i, 1] as const))
  t.deepEqual(
    ['p0', 'p7', 'p50', 'p99', 'p99.9', 'p100'].map((name) => statisticNamed(name)?.(samples)),
    [1, 7, 50, 99, 100, 100],
  )
  t.is(statisticNamed('p50')?.(one(-1)), undefined)
  t.is(statisticNamed('p101'), undefined)
})
