import test from 'ava'
import { startCollector } from '../support/collector.ts'
import { until } from '../support/until.ts'
import { startInstance } from '../support/instance.ts'
import { signatureIn, signs } from './traces-setup.ts'

test('a signature is one trace, from C_Sign in the client proxy to the HSM, without secrets', async (t) => {
  const collector = await startCollector(t)
  const instance = await startInstance(t, { args: ['--otlp', collector.url] })
  if (!(await signs(t, instance))) return
  const { call, work } = await signatureIn(collector)
  t.is(call.name, 'C_Sign')
  t.is(call.traceId, work.traceId)
  const step = await until(
    async () => collector.spans.find(({ name }) => name === 'Signs with CKM_ECDSA'),
    (found) => found !== undefined,
  )
  t.is(step?.parentSpanId, call.spanId, 'the steps of hsmlab calls are in the trace')
  t.false(JSON.stringify(collector.spans).includes('password1'))
})
