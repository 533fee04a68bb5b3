/**
 * Features that other files test in one process must also work when each service has its own. A start over NATS costs more than any of
 * these checks, so they share two instances. The order matters: tests that count calls come first, and those that change an instance for
 * good come last.
 */

import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CloudHSMV2Client, CreateHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import { DescribeKeyCommand } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { signedHeaders } from '@hsmlab/adapter-node/aws'
import type { RecordedCall } from '@hsmlab/operator-api'
import { DAY_MILLIS, type Forward, isInOrder } from '../aws-api/clock-setup.ts'
import { ACCOUNT, ADMIN, file as IAM_FILE, READER } from '../aws-api/iam-setup.ts'
import { DEFAULT_ACCOUNT } from '../aws-api/with-aws-cli.ts'
import { firesAndClears } from '../cloudwatch/alarms-setup.ts'
import { throttles } from '../clusters/capacity-setup.ts'
import { failuresInLostZone } from '../faults/strict-setup.ts'
import { checkedClient } from '../kms/clients.ts'
import { scrape } from '../operations/metrics-setup.ts'
import { signatureIn, signs } from '../operations/traces-setup.ts'
import { savesUnderLoad } from '../own-program/save-setup.ts'
import { losesAndRegains, SUBNET } from '../support/client-place.ts'
import { agreement } from '../support/cluster.ts'
import { startCollector } from '../support/collector.ts'
import { freePorts } from '../support/free-ports.ts'
import { type Instance, type InstanceOptions, makeHome, startInstance } from '../support/instance.ts'
import { type NatsInstance, overNats, startNats } from '../support/nats.ts'
import { run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { wireSigners } from '../support/signers.ts'
import { hasTools, requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'

type Line = Readonly<{ message: string; requestId?: string; service: string }>

const linesOf = async ({ data }: Instance, service: string): Promise<ReadonlyArray<Line>> =>
  (await readFile(join(data, 'log', `${service}.log`), 'utf8'))
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as Line)

const metricsPorts = await freePorts(5)
const owner = sharedOwner(test)

/** Returns a function that declares a test. Its tests share one instance, which starts with the first of them. */
const testsSharing = (optionsOf: () => Promise<InstanceOptions>) => {
  const start = async (t: ExecutionContext): Promise<NatsInstance | undefined> => {
    const server = await startNats(t, 'always', owner)
    if (server === undefined) return undefined
    const { args = [], ...options } = await optionsOf()
    return {
      ...(await startInstance(owner, { ...options, permanent: true, args: [...overNats(server), ...args] })),
      server,
    }
  }
  let started: ReturnType<typeof start> | undefined
  return (title: string, check: (t: ExecutionContext, instance: NatsInstance) => Promise<void>): void =>
    test.serial(`over NATS, ${title}`, async (t) => {
      const instance = hasTools(t, 'nats-server') ? await (started ??= start(t)) : undefined
      if (instance === undefined) return
      // The faults of the previous test may have just been healed.
      await agreement(instance, 3)
      await check(t, instance)
    })
}

const collector = startCollector(owner)

const lenientTest = testsSharing(async () => {
  const fixtures = (await makeHome(owner)).file('fixtures.yaml')
  await writeFile(fixtures, '{ kms: [{ alias: alias/orders, origin: AWS_CLOUDHSM }], buckets: [uploads] }')
  return {
    args: [
      ['--otlp', (await collector).url, '--log-level', 'debug', '--metrics-port', String(metricsPorts[0])],
      ['--mode', 'NON_FIPS', '--copy-object', '--fixtures', fixtures, '--client-subnet', SUBNET],
    ].flat(),
  }
})

lenientTest('a trace spans two processes, and the logs of both have its id', async (t, instance) => {
  if (!(await signs(t, instance))) return
  const { call, work } = await signatureIn(await collector)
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

lenientTest('each service serves its own metrics, and aws logs reads the audit log', async (t, { ready, env }) => {
  const promtool = requireTool(t, 'promtool')
  const aws = requireTool(t, 'aws')
  if (promtool === undefined || aws === undefined) return
  const urls = [ready.endpoint, ...metricsPorts.map((port) => `http://127.0.0.1:${port}`)]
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

lenientTest('the mode, switches, key store keys and buckets are applied at startup', async (t, instance) => {
  t.like(await instance.status(), { clusters: [{ mode: 'NON_FIPS' }] })
  t.regex(await readFile(instance.file('data/etc/cloudhsm-pkcs11.cfg'), 'utf8'), /"enable_copy_object": true/)
  t.like(await instance.asked('replay'), { s3: { buckets: [{ name: 'uploads' }] } })
  const client = checkedClient(t, instance.ready.endpoint, undefined)
  const { KeyMetadata } = await client.send(new DescribeKeyCommand({ KeyId: 'alias/orders' }))
  t.is(KeyMetadata?.Origin, 'AWS_CLOUDHSM')
})

lenientTest('clock forward runs the work that becomes due', async (t, instance) => {
  const { isComplete, aheadMillis, work } = await instance.asked<Forward>('clock', 'forward', '1d')
  t.true(isComplete)
  t.true(aheadMillis > 0.9 * DAY_MILLIS)
  t.regex(work[0]?.text ?? '', /was backed up/)
  isInOrder(t, work)
})

lenientTest('an alarm fires and clears', firesAndClears)

lenientTest('a rule of the security group cuts programs off and reconnects them', async (t, instance) => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  await losesAndRegains(t, aws, instance, () => instance.asked('chaos', 'restart-service', 'controller'))
})

lenientTest('a state saved under load starts although the feeds are ahead of it', (t, instance) =>
  savesUnderLoad(t, instance, ...overNats(instance.server)),
)

const strictTest = testsSharing(async () => ({
  args: ['--strict', '--capacity', 'hsm2m.medium', '--hsm-quota', '3'],
  // The users must be in the account of the ready-made cluster.
  iam: IAM_FILE.replaceAll(ACCOUNT, DEFAULT_ACCOUNT),
}))

strictTest('the controller verifies signatures', async (t, instance) => {
  t.is(instance.ready.clusters[0]?.state, 'ACTIVE')
  const request = {
    url: instance.ready.endpoint,
    region: 'us-east-1',
    service: 'cloudhsm',
    target: 'BaldrApiService.DescribeClusters',
    body: '{}',
    at: new Date(),
  }
  const statusFor = async (credentials: typeof READER): Promise<number> => {
    const headers = await signedHeaders({ ...request, credentials })
    return (await fetch(request.url, { method: 'POST', headers, body: request.body })).status
  }
  t.is(await statusFor(READER), 200)
  t.is(await statusFor({ ...READER, secretAccessKey: 'another secret' }), 400)
})

strictTest('in-flight signatures in a lost zone fail in strict mode', async (t, instance) => {
  t.true((await instance.status()).strict)
  const failures = await failuresInLostZone(t, instance, await wireSigners(t, instance, 6))
  t.regex([...failures].join('\n'), /^.*CKR_DEVICE_ERROR.*$/)
})

strictTest('the services apply the configured capacity and quota', async (t, instance) => {
  const aws = new CloudHSMV2Client({
    endpoint: instance.ready.endpoint,
    region: 'us-east-1',
    credentials: { ...ADMIN },
  })
  t.teardown(() => aws.destroy())
  const ClusterId = instance.ready.clusters[0]?.clusterId ?? ''
  await t.throwsAsync(aws.send(new CreateHsmCommand({ ClusterId, AvailabilityZone: 'us-east-1a' })), {
    message: /limit of 3 HSMs/,
  })
  await throttles(t, instance, 'log/client-proxy.log')
})
