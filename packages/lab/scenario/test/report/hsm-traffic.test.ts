import test from 'ava'
import { binMillis, latencyBin } from '@hsmlab/operator-api'
import { hsmBuckets, hsmTotals, latenciesOf, trafficBetween } from '../../src/report/hsm-traffic.ts'
import { reportPage } from '../../src/report/page.ts'
import { makeReport } from '../../src/report/make-report.ts'
import { evidence, HSMS, observation } from '../support/evidence.ts'

/** Builds a latency histogram from pairs of a response count and a latency. */
const traffic = (answers: ReadonlyArray<readonly [count: number, millis: number]>, failed = 0) => {
  const latencies: number[] = []
  for (const [count, millis] of answers) {
    while (latencies.length <= latencyBin(millis)) latencies.push(0)
    latencies[latencyBin(millis)]! += count
  }
  return { failed, latencies }
}
const seen = (at: number, first: ReturnType<typeof traffic>) => {
  const { hsms, ...rest } = observation(at)
  return { ...rest, hsms: hsms.map((hsm, i) => (i === 0 ? { ...hsm, traffic: first } : hsm)) }
}
const up = (millis: number): number => binMillis(latencyBin(millis))

test('a percentile is taken from the histogram bin that contains its rank', (t) => {
  const all = traffic([
    [98, 1],
    [1, 50],
    [1, 900],
  ])
  t.deepEqual(latenciesOf(all), { p50: up(1), p99: up(50), max: up(900) })
  t.is(latenciesOf(traffic([])), undefined)
})

test('traffic is the difference between two observations, and a lower count means a restart', (t) => {
  const before = traffic([[10, 1]], 2)
  t.deepEqual(trafficBetween(before, traffic([[15, 1]], 3)), traffic([[5, 1]], 1))
  t.deepEqual(trafficBetween(before, traffic([[4, 1]], 0)), traffic([[4, 1]], 0))
  t.deepEqual(trafficBetween(traffic([[1, 900]]), traffic([[4, 1]])), traffic([[4, 1]]))
})

test('each time bucket has the requests answered in it, and an unresponsive proxy leaves a gap', (t) => {
  const observations = [
    seen(0, traffic([[10, 1]])),
    seen(200, traffic([[20, 1]])),
    observation(600),
    seen(
      1100,
      traffic(
        [
          [20, 1],
          [5, 90],
        ],
        2,
      ),
    ),
  ]
  const buckets = hsmBuckets(observations, HSMS[0], 1500, 500)
  t.deepEqual(buckets, [
    { at: 0, calls: 10, errors: {}, p50: up(1), p99: up(1), max: up(1) },
    { at: 500, calls: 0, errors: {} },
    { at: 1000, calls: 7, errors: { failed: 2 }, p50: up(90), p99: up(90), max: up(90) },
  ])
  t.deepEqual(hsmTotals(buckets), { calls: 17, failed: 2 })
})

test("the report and the page show each HSM's success and latency over time", (t) => {
  const observations = [seen(0, traffic([])), seen(100, traffic([[41, 4]], 1))]
  const facts = { file: 'x', source: '', seed: 1, startedAt: '', environment: {}, isInterrupted: false }
  const report = makeReport(evidence({ observations }), facts)
  t.like(report.hsms[0]?.requests, { calls: 42, failed: 1 })
  t.is(report.hsms[0]?.requests.series[0]?.p99, up(4))
  t.is(report.hsms[1]?.requests.calls, 0)
  const page = reportPage(report)
  t.true(page.includes(`Latency of calls: ${HSMS[0]}`))
  t.true(page.includes('42 requests, 1 failed'))
  t.notRegex(page, /NaN|Infinity|undefined/)
})
