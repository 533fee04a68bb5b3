import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { RecordedCall } from '@hsmlab/protocol/local'
import { startCollector } from '../support/collector.ts'
import { startOverNats } from '../support/nats.ts'
import type { Instance } from '../support/instance.ts'
import { signatureIn, signs } from './traces-setup.ts'

type Line = Readonly<{ message: string; requestId?: string; service: string }>

const linesOf = async ({ data }: Instance, service: string): Promise<ReadonlyArray<Line>> =>
  (await readFile(join(data, 'log', `${service}.log`), 'utf8'))
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as Line)

test('over NATS a trace spans two processes, and the logs of both have its id', async (t) => {
  const collector = await startCollector(t)
  const instance = await startOverNats(t, '--otlp', collector.url, '--log-level', 'debug')
  if (instance === undefined || !(await signs(t, instance))) return
  const { call, work } = await signatureIn(collector)
  t.deepEqual([call.service, work.service], ['hsmlab-client-proxy', 'hsmlab-hsm-node'])

  const called = (await linesOf(instance, 'client-proxy')).find(({ message }) => message === 'C_Sign')
  t.is(called?.requestId?.replaceAll('-', ''), call.traceId)
  const zones = ['us-east-1a', 'us-east-1b', 'us-east-1c']
  const worked = (await Promise.all(zones.map((zone) => linesOf(instance, `hsm-node-${zone}`)))).flat()
  t.true(worked.some(({ message, requestId }) => message === 'HSM sign' && requestId === called?.requestId))

  const { calls } = await instance.asked<Readonly<{ calls: ReadonlyArray<RecordedCall> }>>('calls')
  const signed = calls.find(({ name }) => name === 'C_Sign')
  t.true(signed?.steps.some(({ place, text }) => place === 'hsm' && text === 'Signs with CKM_ECDSA'))
  const { text } = await instance.hsmlab('metrics')
  t.regex(text, /^hsmlab_request_duration_seconds_count\{hsm_id="hsm-\w+",operation="sign"\} 1$/m)
  t.is(text.match(/^hsmlab_hsm_serving\{.*\} 1$/gm)?.length, 3)
})
