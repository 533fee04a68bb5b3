import { fc, testProp } from '@fast-check/ava'
import { addTraffic, binMillis, latencyBin } from '../src/index.ts'

const millis = fc.double({ min: 0.016, max: 16_000, noNaN: true })
const counts = fc.array(fc.nat(9), { maxLength: 12 })
const traffic = fc.record({ failed: fc.nat(9), latencies: counts })

testProp('the upper bound of a bin exceeds its latencies by at most a fifth', [millis], (t, latency) => {
  const end = binMillis(latencyBin(latency))
  t.true(end >= latency * 0.999 && end <= latency * 1.2, `${latency} ends at ${end}`)
})

testProp('a longer latency is never in a lower bin', [millis, millis], (t, one, other) => {
  t.true(latencyBin(Math.min(one, other)) <= latencyBin(Math.max(one, other)))
})

testProp(
  'adding two traffic observations of an HSM preserves the counts of both',
  [traffic, traffic],
  (t, one, other) => {
    const both = addTraffic(one, other)
    const sum = (all: ReadonlyArray<number>): number => all.reduce((total, count) => total + count, 0)
    t.is(both.failed, one.failed + other.failed)
    t.is(sum(both.latencies), sum(one.latencies) + sum(other.latencies))
    t.deepEqual(addTraffic(other, one), both)
  },
)
