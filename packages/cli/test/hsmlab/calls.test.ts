import test from 'ava'
import type { InstanceStatus, RecordedCall } from '@hsmlab/operator-api'
import { controlledBy } from '../support/control-server.ts'
import { hsmlab } from '../support/run-hsmlab.ts'

const STATUS = {} as InstanceStatus

const REFUSED: RecordedCall = {
  id: '1',
  kind: 'refused',
  name: 'C_Sign',
  atMicros: 1_798_804_800_000_000,
  micros: 200,
  summary: 'The key does not permit this use.',
  steps: [
    { place: 'proxy', text: 'Reads the call', fromMicros: 0, toMicros: 50 },
    { place: 'hsm', text: 'Refuses it', fromMicros: 50, toMicros: 200, failure: 'CKR_KEY_FUNCTION_NOT_PERMITTED' },
  ],
  username: 'eve\u001b[2J',
  code: 'CKR_KEY_FUNCTION_NOT_PERMITTED',
}

test('calls prints each step with its time, and escapes control characters in names', async (t) => {
  const { data, shown } = await controlledBy(t, STATUS)
  t.regex((await hsmlab(data, 'calls')).output, /^No program has used a key/)
  shown.calls = [REFUSED]
  const { code, output } = await hsmlab(data, 'calls')
  t.is(code, 0)
  t.regex(output, /^C_Sign {2}.* 200\.0 µs {2}refused: CKR_KEY_FUNCTION_NOT_PERMITTED {2}by eve\\u\{1b\}\[2J$/m)
  t.regex(output, /^ {2}HSM {11}150\.0 {10}█+ {2}Refuses it: CKR_KEY_FUNCTION_NOT_PERMITTED$/m)
  t.deepEqual((await hsmlab(data, 'calls --json')).json, { calls: [REFUSED] })
})

test('calls --watch prints each call once', async (t) => {
  const { data, shown } = await controlledBy(t, STATUS)
  shown.calls = [REFUSED]
  let stop = (): void => undefined
  const { output } = await hsmlab(data, 'calls --watch --json', {
    onStopSignal: (run) => {
      stop = run
    },
    onOutput: (text) => {
      shown.calls = [REFUSED, { ...REFUSED, id: '2' }]
      if (text.includes('"id":"2"')) stop()
    },
  })
  const ids = output.split('\n').flatMap((line) => (line === '' ? [] : [(JSON.parse(line) as RecordedCall).id]))
  t.deepEqual(ids, ['1', '2'])
})

test('metrics prints the metrics of all services in Prometheus format', async (t) => {
  const { data, shown } = await controlledBy(t, STATUS)
  const metric = { name: 'a_total', help: 'What it counts.', type: 'counter' } as const
  shown.metrics = [{ ...metric, samples: [{ labels: { code: 'CKR_PIN_INCORRECT' }, value: 3 }] }]
  const { code, output } = await hsmlab(data, 'metrics')
  t.is(code, 0)
  t.is(output, '# HELP a_total What it counts.\n# TYPE a_total counter\na_total{code="CKR_PIN_INCORRECT"} 3\n')
  t.deepEqual((await hsmlab(data, 'metrics --json')).json, { metrics: shown.metrics })
})
