import test from 'ava'
import {
  type CloudHSMV2Client,
  type Cluster,
  CreateClusterCommand,
  CreateHsmCommand,
  DeleteClusterCommand,
  InitializeClusterCommand,
  paginateDescribeClusters,
} from '@aws-sdk/client-cloudhsm-v2'
import { type InstanceWithClients, startWithClients } from './with-clients.ts'

const clusterRequest = (instance: InstanceWithClients): CreateClusterCommand =>
  new CreateClusterCommand({ HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds: [...instance.subnetIds] })

const create = async (instance: InstanceWithClients): Promise<string> => {
  const { Cluster: created } = await instance.sdk.send(clusterRequest(instance))
  const clusterId = created?.ClusterId ?? ''
  await instance.until(clusterId, ({ State }) => State === 'UNINITIALIZED')
  return clusterId
}

const pages = async (client: CloudHSMV2Client, pageSize: number): Promise<ReadonlyArray<ReadonlyArray<Cluster>>> => {
  const found: Array<ReadonlyArray<Cluster>> = []
  for await (const { Clusters } of paginateDescribeClusters({ client, pageSize }, {})) found.push(Clusters ?? [])
  return found
}

test('the SDK creates, pages and filters clusters, and parses their dates', async (t) => {
  const instance = await startWithClients(t)
  const before = Date.now()
  const created = [await create(instance), await create(instance), await create(instance)]
  const found = await pages(instance.sdk, 2)
  t.deepEqual(
    found.map((page) => page.length),
    [2, 1],
  )
  t.deepEqual(
    found.flat().map(({ ClusterId }) => ClusterId),
    created,
  )
  const created0 = found[0]?.[0]?.CreateTimestamp?.getTime() ?? 0
  t.true(created0 >= before - 1 && created0 <= Date.now())
})

test('the SDK sees the exceptions of the model, by name and message', async (t) => {
  const instance = await startWithClients(t)
  const { sdk } = instance
  const missing = await t.throwsAsync(sdk.send(new DeleteClusterCommand({ ClusterId: 'cluster-aaaaaaaaaaa' })))
  t.is(missing?.name, 'CloudHsmResourceNotFoundException')
  const malformed = await t.throwsAsync(sdk.send(new DeleteClusterCommand({ ClusterId: 'x' })))
  t.is(malformed?.name, 'CloudHsmInvalidRequestException')
  t.regex(malformed?.message ?? '', /^1 validation error detected: Value 'x' at 'clusterId'/)

  const clusterId = await create(instance)
  const early = new InitializeClusterCommand({ ClusterId: clusterId, SignedCert: 'x', TrustAnchor: 'x' })
  t.regex((await t.throwsAsync(sdk.send(early)))?.message ?? '', /has no active HSM/)
  await sdk.send(new CreateHsmCommand({ ClusterId: clusterId, AvailabilityZone: 'us-east-1a' }))
  await instance.until(clusterId, ({ Hsms }) => Hsms?.[0]?.State === 'ACTIVE')
  const wrong = new InitializeClusterCommand({ ClusterId: clusterId, SignedCert: 'x', TrustAnchor: 'x' })
  t.regex((await t.throwsAsync(sdk.send(wrong)))?.message ?? '', /SignedCert is not a PEM encoded X.509 certificate/)
})

test('accounts and Regions are isolated from each other', async (t) => {
  const instance = await startWithClients(t)
  await create(instance)
  for (const client of [instance.sdkFor('111111111111', 'us-east-1'), instance.sdkFor('000000000000', 'eu-west-1')]) {
    t.deepEqual(await pages(client, 25), [[]])
    client.destroy()
  }
})

test('ten clients that send garbage concurrently do not affect a valid client', async (t) => {
  const instance = await startWithClients(t)
  const garbage = Buffer.from(Array.from({ length: 50_000 }, (_, i) => (i * 7919) % 256))
  const headers = { 'Content-Type': 'application/x-amz-json-1.1', 'X-Amz-Target': 'BaldrApiService.CreateCluster' }
  const answers = await Promise.all(
    Array.from({ length: 10 }, () => fetch(instance.endpoint, { method: 'POST', headers, body: garbage })),
  )
  t.deepEqual(new Set(answers.map(({ status }) => status)), new Set([400]))
  t.truthy(await create(instance))
})
