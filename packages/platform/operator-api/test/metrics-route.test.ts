import test from 'ava'
import type { Metric } from '../src/methods/metric-methods.ts'
import { metricsRoute } from '../src/metrics/metrics-route.ts'

const gauge = (name: string, labels: Readonly<Record<string, string>>, value: number): Metric => ({
  name,
  help: 'A gauge.',
  type: 'gauge',
  samples: [{ labels, value }],
})

const request = (path: string, method = 'GET') => ({ method, path })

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
  t.regex(body, /x\{label="a\\"b\\\\c\\nd"\} 1\n$/)
})

test('requests other than GET /metrics get 404', async (t) => {
  t.is((await metricsRoute([])(request('/metrics', 'POST'))).status, 404)
  t.is((await metricsRoute([])(request('/other'))).status, 404)
})
