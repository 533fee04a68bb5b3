import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { latencies, longestPause, percentile, successRate } from '../../src/evaluate/statistics.ts'
import { calls } from '../support/evidence.ts'

const ofMillis = (millis: ReadonlyArray<number>) =>
  millis.map((each, i) => ({ client: 0, at: i, millis: each, code: 'CKR_OK' }))

test('percentiles use the nearest-rank method', (t) => {
  const hundred = Array.from({ length: 100 }, (_, i) => i + 1)
  t.deepEqual(latencies(ofMillis(hundred)), { p50: 50, p99: 99, max: 100 })
  t.deepEqual(latencies(ofMillis([7])), { p50: 7, p99: 7, max: 7 })
  t.is(latencies([]), undefined)
})

testProp(
  'a percentile is one of the values, and at least its share of the values do not exceed it',
  [fc.array(fc.nat(), { minLength: 1 }), fc.double({ min: 0.01, max: 1, noNaN: true })],
  (t, values, share) => {
    const sorted = values.toSorted((a, b) => a - b)
    const found = percentile(sorted, share)
    t.true(found !== undefined && sorted.includes(found))
    t.true(sorted.filter((value) => value <= (found ?? -1)).length >= sorted.length * share - 1e-9)
  },
)

const ACTIVE = { from: 0, to: 5000 }
const call = (at: number, millis: number, code = 'CKR_OK') => ({ client: 0, at, millis, code })

test('a pause lasts while calls are waiting and none succeeds', (t) => {
  t.is(longestPause([], ACTIVE), 0)
  t.is(longestPause([call(0, 10), call(4000, 30)], ACTIVE), 30, 'an idle client does not wait')
  t.is(longestPause([call(0, 700), call(100, 200)], ACTIVE), 400, 'another call succeeded meanwhile')
  t.is(longestPause([call(0, 10, 'CKR_DEVICE_ERROR'), call(500, 10, 'CKR_DEVICE_ERROR'), call(900, 10)], ACTIVE), 910)
  t.is(longestPause([call(1000, 10, 'CKR_DEVICE_ERROR')], ACTIVE), 4000, 'nothing succeeded any more')
})

test('the success rate is undefined without calls', (t) => {
  t.is(successRate([]), undefined)
  t.is(successRate(calls(1)), 1)
})

test('a pause of the load counts only while the client is active', (t) => {
  const paused = [{ from: 1000, to: Infinity }]
  t.is(longestPause([call(0, 10)], ACTIVE, paused), 4000)
  t.is(longestPause([call(0, 10)], { from: 0, to: 900 }, paused), 10)
  t.is(longestPause([], { from: 3000, to: 5000 }, paused), 2000)
})
