import { CloudHSMV2Client, CreateHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { startInstance } from '../support/instance.ts'
import { MILLIS, THREADS, throttles, undersizedCluster, wasThrottled } from './capacity-setup.ts'

test.serial('service processes over NATS apply the configured capacity and quota', async (t) => {
  const instance = await startOverNats(t, '--capacity', 'hsm2m.medium', '--hsm-quota', '3')
  if (instance === undefined) return
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const aws = new CloudHSMV2Client({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials })
  t.teardown(() => aws.destroy())
  const ClusterId = instance.ready.clusters[0]?.clusterId ?? ''
  await t.throwsAsync(aws.send(new CreateHsmCommand({ ClusterId, AvailabilityZone: 'us-east-1a' })), {
    message: /limit of 3 HSMs/,
  })
  await throttles(t, instance, 'log/client-proxy.log')
})

test.serial('without --capacity, a single HSM does not throttle under load', async (t) => {
  const { instance, load } = await undersizedCluster(t, await startInstance(t, { permanent: true }))
  if (load === undefined) return
  const { perSecond, failed } = await load(THREADS, MILLIS)
  t.log(`${perSecond} signatures a second`)
  t.is(failed, 0)
  t.true(perSecond > 0)
  t.false(await wasThrottled(instance))
})
