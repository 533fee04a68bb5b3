import { setImmediate as turn } from 'node:timers/promises'
import test from 'ava'
import { memoryLogger } from '@hsmlab/ports/memory'
import { openTracer, tracedLogger } from '../../src/tracing/index.ts'

const settings = { service: 'test', environment: {}, logLevel: 'info' } as const

test('no tracer is created unless tracing is requested', async (t) => {
  const logger = memoryLogger()
  t.is(await openTracer({ ...settings, logger }), undefined)
  const environment = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:1', OTEL_SDK_DISABLED: 'true' }
  t.is(await openTracer({ ...settings, logger, environment }), undefined)
})

test('at level debug each step is logged, and all lines of a call carry its ID', async (t) => {
  const logger = memoryLogger()
  const tracer = await openTracer({ ...settings, logger, logLevel: 'debug' })
  if (tracer === undefined) return t.fail()
  const traced = tracedLogger(logger, tracer)
  const answer = await tracer.run(
    { name: 'C_Sign' },
    async () => {
      await turn()
      traced.log('warn', 'in between')
      return tracer.run({ name: 'HSM sign', fields: { hsmId: 'hsm-aaaaaaaaaaa' } }, () => 'refused')
    },
    (result) => (result === 'refused' ? 'CKR_DEVICE_ERROR' : undefined),
  )
  await tracer.close()
  t.is(answer, 'refused')
  const [between, inner, outer] = logger.lines
  t.deepEqual([between?.message, inner?.message, outer?.message], ['in between', 'HSM sign', 'C_Sign'])
  t.regex(String(outer?.fields['requestId']), /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/)
  t.is(new Set(logger.lines.map(({ fields }) => fields['requestId'])).size, 1)
  t.deepEqual([inner?.fields['hsmId'], inner?.fields['error']], ['hsm-aaaaaaaaaaa', undefined])
  t.is(outer?.fields['error'], 'CKR_DEVICE_ERROR')
})

test('a step from another process continues the given trace', async (t) => {
  const tracer = await openTracer({ ...settings, logger: memoryLogger(), logLevel: 'debug' })
  const from = { traceId: '0af7651916cd43dd8448eb211c80319c', spanId: 'b7ad6b7169203331' }
  t.is(
    tracer?.run({ name: 'HSM sign', from }, () => tracer.current()?.traceId),
    from.traceId,
  )
  await tracer?.close()
})

test.serial('OTEL_TRACES_SAMPLER chooses which steps are recorded', async (t) => {
  process.env['OTEL_TRACES_SAMPLER'] = 'always_off'
  t.teardown(() => Reflect.deleteProperty(process.env, 'OTEL_TRACES_SAMPLER'))
  const logger = memoryLogger()
  const tracer = await openTracer({ ...settings, logger, logLevel: 'debug' })
  t.is(
    tracer?.run({ name: 'HSM sign' }, () => 'signed'),
    'signed',
  )
  await tracer?.close()
  t.deepEqual(logger.lines, [])
})
