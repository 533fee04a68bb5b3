import { readFileSync } from 'node:fs'
import { CloudHSMV2Client, CreateHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import test, { type ExecutionContext } from 'ava'
import { connectProgram } from '@hsmlab/scenario/program'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { finding } from '../support/findings.ts'
import { until } from '../support/until.ts'
import { PIN, type Instance, startInstance, up } from '../support/instance.ts'

const HSMS = 28
/** The default quota of an account is six HSMs. */
const QUOTA = ['--hsm-quota', String(HSMS)]
const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']
/** The key limit of an hsm2m.medium cluster ("AWS CloudHSM quotas"). */
const KEYS = Number(process.env['HSMLAB_KEYS'] ?? 16_666)
const CONNECTIONS = 4

const seconds = (since: number): string => ((performance.now() - since) / 1000).toFixed(1)

const memoryOf = (pid: number): string => {
  const [, kib = '0'] = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
  return `${Math.round(Number(kib) / 1024)} MiB`
}

const addHsm = async (instance: Instance, aws: CloudHSMV2Client, count: number): Promise<void> => {
  const ClusterId = instance.ready.clusters[0]?.clusterId ?? ''
  await aws.send(new CreateHsmCommand({ ClusterId, AvailabilityZone: ZONES[count % ZONES.length] ?? '' }))
  await until(
    () => hsmsOf(instance),
    (hsms) => hsms.length === count + 1 && hsms.every(({ state }) => state === 'ACTIVE'),
  )
}

test('a cluster of 28 HSMs replicates a key, and converges again after a restart', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: QUOTA })
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const aws = new CloudHSMV2Client({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => aws.destroy())
  let begun = performance.now()
  for (let count = 3; count < HSMS; count += 1) {
    begun = performance.now()
    await addHsm(instance, aws, count)
  }
  const last = seconds(begun)
  begun = performance.now()
  await makeKey(t, instance, 'on all')
  await agreement(instance, HSMS)
  const spread = seconds(begun)
  const memory = memoryOf(instance.ready.pid)
  await instance.stop()
  begun = performance.now()
  await up(t, instance, ...QUOTA)
  await agreement(instance, HSMS)
  finding(
    t,
    `28 HSMs: the last was added in ${last} s, a new key was on all of them after ${spread} s, ${memory} of memory; ` +
      `all agreed again ${seconds(begun)} s after a restart`,
  )
})

const makeKeys = async (t: ExecutionContext, { ready }: Instance, count: number): Promise<void> => {
  const program = await connectProgram(ready.pkcs11Socket)
  t.teardown(program.close)
  const session = await program.openSession()
  await program.login(session, PIN)
  for (let i = 0; i < count; i += 1) await program.generateAes(session, { CKA_TOKEN: true })
}

test('a cluster with the maximum number of keys converges, recovers and replays its logs', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  let begun = performance.now()
  const share = (connection: number): number =>
    Math.floor(KEYS / CONNECTIONS) + (connection < KEYS % CONNECTIONS ? 1 : 0)
  await Promise.all(Array.from({ length: CONNECTIONS }, (_, connection) => makeKeys(t, instance, share(connection))))
  const creationSeconds = seconds(begun)
  await agreement(instance, 3)
  t.deepEqual(
    (await hsmsOf(instance)).map(({ keys }) => keys),
    [KEYS, KEYS, KEYS],
  )
  await instance.kill()
  begun = performance.now()
  await up(t, instance)
  await agreement(instance, 3)
  const back = seconds(begun)
  await succeeds(t, instance, 'replay', '--verify')
  finding(
    t,
    `${KEYS} keys: made in ${creationSeconds} s; after kill -9 all HSMs agreed again within ${back} s, and every log replays`,
  )
})
