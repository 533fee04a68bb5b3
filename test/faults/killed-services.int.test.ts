import { once } from 'node:events'
import { createServer } from 'node:net'
import { CloudHSMV2Client, DescribeClustersCommand } from '@aws-sdk/client-cloudhsm-v2'
import { CreateKeyCommand, DecryptCommand, EncryptCommand, KMSClient } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { ownModule, signer } from '../audit/key-uses-setup.ts'
import { makeKey, succeeds } from '../support/cluster.ts'
import { type Instance, startInstance, USER1 } from '../support/instance.ts'
import { until } from '../support/until.ts'

const SERVICES = ['client-proxy', 'region', 'controller', 'audit-sink'] as const

const awsClients = (t: ExecutionContext, { ready: { endpoint } }: Instance) => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const options = { endpoint, region: 'us-east-1', credentials, maxAttempts: 1 }
  const [kms, cloudhsm] = [new KMSClient(options), new CloudHSMV2Client(options)]
  t.teardown(() => [kms, cloudhsm].forEach((client) => client.destroy()))
  return { kms, cloudhsm }
}

/** Creates a key of each kind, and returns a function that reports which calls work with real clients. */
const probeOf = async (t: ExecutionContext, instance: Instance) => {
  const { kms, cloudhsm } = awsClients(t, instance)
  await makeKey(t, instance, 'orders')
  const KeyId = (await kms.send(new CreateKeyCommand({}))).KeyMetadata?.KeyId
  const { CiphertextBlob } = await kms.send(new EncryptCommand({ KeyId, Plaintext: Buffer.from('text') }))
  const works = (call: Promise<unknown>) =>
    call.then(
      () => true,
      () => false,
    )
  return async () => ({
    useHsmKeys: (await instance.cloudhsmCli(USER1, 'key', 'list')).text.includes('orders'),
    useStandardKeys: await works(kms.send(new DecryptCommand({ CiphertextBlob }))),
    manageClusters: await works(cloudhsm.send(new DescribeClustersCommand({}))),
  })
}

const ALL_WORK = { useHsmKeys: true, useStandardKeys: true, manageClusters: true }
const FAILING = {
  'client-proxy': { useHsmKeys: false },
  region: { useStandardKeys: false, manageClusters: false },
  controller: { manageClusters: false },
  'audit-sink': {},
}

test.serial(
  'each killed service of one process fails the calls that status names, and returns with its state',
  async (t) => {
    const instance = await startInstance(t, { permanent: true })
    const probe = await probeOf(t, instance)
    for (const service of SERVICES) {
      await succeeds(t, instance, 'chaos', 'pause-service', service)
      await succeeds(t, instance, 'chaos', 'kill-service', service)
      const expected = { ...ALL_WORK, ...FAILING[service] }
      t.deepEqual(await probe(), expected, service)
      const { diagnosis } = await instance.status()
      for (const [name, isWorking] of Object.entries(expected))
        t.is(diagnosis?.capabilities.find((each) => each.name === name)?.verdict, isWorking ? 'yes' : 'no', service)
      await succeeds(t, instance, 'chaos', 'heal', service)
      t.deepEqual(await probe(), ALL_WORK, service)
      await succeeds(t, instance, 'chaos', 'restart-service', service)
      t.deepEqual(await probe(), ALL_WORK, service)
    }
    await succeeds(t, instance, 'audit', 'verify')
    t.like(await instance.asked('replay', '--verify'), { same: true })
  },
)

test.serial('the audit states the gap that a killed client proxy leaves', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const programs = ownModule(t, instance)
  if (programs === undefined) return
  const sign = await signer(instance, programs)
  await sign()
  await succeeds(t, instance, 'chaos', 'restart-service', 'client-proxy')
  await sign()
  t.regex((await instance.hsmlab('audit', 'verify')).text, /INCOMPLETE: key-uses .* did not stop cleanly/)
})

test.serial('a reset starts killed services, and discards their gaps', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  const probe = await probeOf(t, instance)
  await succeeds(t, instance, 'checkpoint')
  await probe()
  for (const service of SERVICES) await succeeds(t, instance, 'chaos', 'kill-service', service)
  t.regex((await instance.hsmlab('checkpoint')).text, /needs all services.* heal f1/s)
  await succeeds(t, instance, 'reset', '--to-checkpoint')
  t.deepEqual(await probe(), ALL_WORK)
  t.notRegex((await instance.hsmlab('audit', 'verify')).text, /INCOMPLETE|NOT CHECKED/)
})

test.serial('the logs of a temporary instance are intact while their services are killed', async (t) => {
  const instance = await startInstance(t)
  const probe = await probeOf(t, instance)
  for (const service of ['client-proxy', 'region', 'controller'])
    await succeeds(t, instance, 'chaos', 'kill-service', service)
  await succeeds(t, instance, 'audit', 'verify')
  t.regex((await instance.hsmlab('replay', '--verify')).text, /Not compared: 9 intact logs/)
  await succeeds(t, instance, 'chaos', 'heal')
  t.deepEqual(await probe(), ALL_WORK)
})

test.serial('a killed region waits for a port that another program has taken, and leaves one gap', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  const probe = await probeOf(t, instance)
  await succeeds(t, instance, 'chaos', 'kill-service', 'region', '--for', '2s')
  const other = createServer().listen(Number(new URL(instance.ready.endpoint).port), '127.0.0.1')
  t.teardown(() => void other.close())
  await once(other, 'listening')
  await until(
    () => instance.hsmlab('logs'),
    ({ text }) => text.includes('Another program has taken port'),
  )
  await succeeds(t, instance, 'audit', 'verify')
  other.close()
  await succeeds(t, instance, 'chaos', 'heal', 'region')
  t.deepEqual(await probe(), ALL_WORK)
  t.regex((await instance.hsmlab('audit', 'verify')).text, /cloudtrail-events .* with 1 gap$/m)
})
