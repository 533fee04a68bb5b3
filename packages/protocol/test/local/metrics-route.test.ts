import test from 'ava'
import type { HsmId } from '@hsmlab/domain'
import type { Metric } from '@hsmlab/ports'
import { latencyBin } from '@hsmlab/protocol/local'
import { metricsRoute } from '../../src/metrics/metrics-route.ts'
import { proxyMetrics } from '../../src/metrics/proxy-metrics.ts'

const gauge = (name: string, labels: Readonly<Record<string, string>>, value: number): Metric => ({
  name,
  help: 'A gauge.',
  type: 'gauge',
  samples: [{ labels, value }],
})

const request = (path: string, method = 'GET') => ({ method, path, headers: {}, body: new Uint8Array(0) })

test('samples of one metric from several sources share a heading', async (t) => {
  const route = metricsRoute([
    () => [gauge('keys', { hsm_id: 'a' }, 1)],
    async () => [gauge('keys', { hsm_id: 'b' }, 2)],
  ])
  const { headers, body } = await route(request('/metrics'))
  t.is(headers['content-type'], 'text/plain; version=0.0.4; charset=utf-8')
  t.is(body, '# HELP keys A gauge.\n# TYPE keys gauge\nkeys{hsm_id="a"} 1\nkeys{hsm_id="b"} 2\n')
})

test('quotes, line ends and backslashes in a label are escaped', async (t) => {
  const { body } = await metricsRoute([() => [gauge('x', { label: 'a"b\\c\nd' }, 1)]])(request('/metrics'))
  t.regex(body as string, /x\{label="a\\"b\\\\c\\nd"\} 1\n$/)
})

test('requests other than GET /metrics go to the next handler', async (t) => {
  const route = metricsRoute([], async ({ path }) => ({ status: 200, headers: {}, body: path }))
  t.is((await route(request('/'))).body, '/')
  t.is((await route(request('/metrics', 'POST'))).body, '/metrics')
  t.is((await metricsRoute([])(request('/other'))).status, 404)
})

test('latencies by operation become a histogram in seconds whose buckets add up', (t) => {
  const latencies = Array.from({ length: latencyBin(9) + 1 }, () => 0)
  latencies[latencyBin(0.1)] = 3
  latencies[latencyBin(9)] = 1
  const operation = { hsmId: 'hsm-aaaaaaaaaaa' as HsmId, operation: 'sign', failed: 2, millis: 9.5, latencies } as const
  const [histogram, failed] = proxyMetrics([operation], [])
  const upTo = (le: string) =>
    histogram?.samples.find(({ part, labels }) => part === 'bucket' && labels['le'] === le)?.value
  t.deepEqual([upTo('0.0000625'), upTo('0.000125'), upTo('0.008'), upTo('0.016'), upTo('+Inf')], [0, 3, 3, 4, 4])
  t.deepEqual(
    histogram?.samples.slice(-2).map(({ part, value }) => [part, value]),
    [
      ['sum', 0.0095],
      ['count', 4],
    ],
  )
  t.deepEqual(failed?.samples, [{ labels: { hsm_id: 'hsm-aaaaaaaaaaa', operation: 'sign' }, value: 2 }])
})
