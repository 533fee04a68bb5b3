import test from 'ava'
import { freePorts } from '../support/free-ports.ts'
import { startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { scrape } from './metrics-setup.ts'

test('over NATS each service serves its own metrics, and aws logs reads the audit log', async (t) => {
  const promtool = requireTool(t, 'promtool')
  const aws = requireTool(t, 'aws')
  if (promtool === undefined || aws === undefined) return
  const [first, ...more] = await freePorts(5)
  const instance = await startOverNats(t, '--metrics-port', String(first))
  if (instance === undefined) return
  const { ready, env } = instance
  const urls = [ready.endpoint, ...[first, ...more].map((port) => `http://127.0.0.1:${port}`)]
  const pages = await Promise.all(urls.map(scrape))
  for (const page of pages) {
    const checked = await run(promtool, ['check', 'metrics'], { input: page })
    t.deepEqual([checked.status, checked.text], [0, ''])
  }
  const own = [
    'aws_cloudhsm_hsm_unhealthy_average',
    'hsmlab_hsm_serving',
    'hsmlab_audit_events',
    'hsmlab_request_duration',
  ]
  const tellers = own.map((name) => pages.flatMap((page, i) => (page.includes(`\n${name}`) ? [i] : [])))
  t.deepEqual(tellers, [[0], [1, 2, 3], [4], [5]])

  const group = `/aws/cloudhsm/${ready.clusters[0]?.clusterId}`
  const search = ['logs', 'filter-log-events', '--log-group-name', group, '--filter-pattern', 'CN_CREATE_USER user1']
  const found = await until(
    () => run(aws, ['--endpoint-url', ready.endpoint, '--output', 'json', ...search], { env }),
    ({ status, text }) => status !== 0 || text.includes('User Name : user1'),
  )
  t.is(found.status, 0, found.text)
})
