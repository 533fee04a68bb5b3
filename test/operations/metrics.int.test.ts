import test from 'ava'
import { until } from '../support/until.ts'
import { PIN, startInstance } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { scrape } from './metrics-setup.ts'

/** The sum of a metric's samples whose labels contain all the given strings. */
const sumOf = (text: string, name: string, ...parts: ReadonlyArray<string>): number =>
  text
    .split('\n')
    .filter((line) => line.startsWith(`${name}{`) && parts.every((part) => line.includes(part)))
    .reduce((sum, line) => sum + Number(line.split(' ').at(-1)), 0)

test('/metrics is valid for Prometheus, and counts calls and keys', async (t) => {
  const promtool = requireTool(t, 'promtool')
  const tool = requireTool(t, 'pkcs11-tool')
  const module = requireTool(t, 'libhsmlab_pkcs11.so')
  if (promtool === undefined || tool === undefined || module === undefined) return
  const { ready, env } = await startInstance(t)
  const before = await scrape(ready.endpoint)
  const login = ['--module', module, '--login', '--pin', PIN]
  const make = await run(tool, [...login, '--keypairgen', '--private', '--key-type', 'EC:prime256v1', '--id', '01'], {
    env,
  })
  t.is(make.status, 0, make.text)
  const digest = Buffer.alloc(32, 1)
  const sign = await run(tool, [...login, '--sign', '--mechanism', 'ECDSA', '--id', '01'], { env, input: digest })
  t.is(sign.status, 0, sign.text)

  const text = await until(
    () => scrape(ready.endpoint),
    (page) => sumOf(page, 'aws_cloudhsm_hsm_keys_token_occupied_average') === 6,
  )
  const checked = await run(promtool, ['check', 'metrics'], { input: text })
  t.deepEqual([checked.status, checked.text], [0, ''])

  const signatures = (page: string): number => sumOf(page, 'hsmlab_request_duration_seconds_count', 'operation="sign"')
  t.is(signatures(text) - signatures(before), 1)
  t.is(sumOf(text, 'hsmlab_hsm_serving'), 3)
  t.is(sumOf(text, 'aws_cloudhsm_hsm_unhealthy_average'), 0)
  t.true(sumOf(text, 'hsmlab_hsm_log_records') > 0)
  t.true(sumOf(text, 'hsmlab_audit_events') > 0)
  t.regex(text, /^nodejs_eventloop_lag_p99_seconds \d/m)
})
