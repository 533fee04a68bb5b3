import {
  type Cluster,
  CreateClusterCommand,
  CreateHsmCommand,
  DeleteClusterCommand,
  DeleteHsmCommand,
  ListTagsCommand,
  TagResourceCommand,
  UntagResourceCommand,
} from '@aws-sdk/client-cloudhsm-v2'
import test from 'ava'
import { startInProcess } from './in-process.ts'

type Tags = Readonly<Record<string, string>>

/** What a provider keeps of a cluster in its state, and compares with the configuration at each run. */
const kept = ({ ClusterId, HsmType, VpcId, SecurityGroup, SubnetMapping }: Cluster) => ({
  ClusterId,
  HsmType,
  VpcId,
  SecurityGroup,
  SubnetMapping,
})

test('infrastructure as code applies, finds nothing to change, changes tags, and destroys', async (t) => {
  const product = await startInProcess()
  t.teardown(product.close)
  const { sdk, subnetIds, until } = product
  const tagsOf = async (ResourceId: string): Promise<Tags> => {
    const { TagList } = await sdk.send(new ListTagsCommand({ ResourceId }))
    return Object.fromEntries((TagList ?? []).map(({ Key, Value }) => [Key, Value]))
  }

  // Apply: the cluster, read until it can take an HSM; then its HSMs, the second one only after the customer's part.
  const wanted = {
    HsmType: 'hsm2m.medium',
    // Newer than the SDK's types.
    Mode: 'FIPS' as const,
    SubnetIds: subnetIds.slice(0, 2),
    TagList: [{ Key: 'Name', Value: 'signing' }],
  }
  const created = await sdk.send(new CreateClusterCommand(wanted))
  const ClusterId = created.Cluster?.ClusterId ?? ''
  const applied = kept(await until(ClusterId, ({ State }) => State === 'UNINITIALIZED'))
  const AvailabilityZone = Object.keys(applied.SubnetMapping ?? {})[0] ?? ''
  const { Hsm } = await sdk.send(new CreateHsmCommand({ ClusterId, AvailabilityZone }))
  const { Hsms } = await until(ClusterId, (cluster) => cluster.Hsms?.[0]?.State === 'ACTIVE')
  t.like(Hsms?.[0], { HsmId: Hsm?.HsmId, EniId: Hsm?.EniId, EniIp: Hsm?.EniIp, SubnetId: Hsm?.SubnetId })

  // A second run reads everything anew, and plans nothing.
  t.deepEqual(kept(await product.describe(ClusterId)), applied)
  t.deepEqual(await tagsOf(ClusterId), { Name: 'signing' })

  // Changed tags are taken away and set, the cluster stays.
  await sdk.send(new UntagResourceCommand({ ResourceId: ClusterId, TagKeyList: ['Name'] }))
  await sdk.send(new TagResourceCommand({ ResourceId: ClusterId, TagList: [{ Key: 'Team', Value: 'payments' }] }))
  t.deepEqual(await tagsOf(ClusterId), { Team: 'payments' })
  t.deepEqual(kept(await product.describe(ClusterId)), applied)

  // Destroy goes backwards; out of order it is refused, and nothing is lost.
  await t.throwsAsync(sdk.send(new DeleteClusterCommand({ ClusterId })), { name: 'CloudHsmInvalidRequestException' })
  await sdk.send(new DeleteHsmCommand({ ClusterId, HsmId: Hsm?.HsmId ?? '' }))
  await until(ClusterId, (cluster) => cluster.Hsms?.length === 0)
  await sdk.send(new DeleteClusterCommand({ ClusterId }))
  t.is((await until(ClusterId, ({ State }) => State === 'DELETED')).State, 'DELETED')
  await t.throwsAsync(sdk.send(new DeleteClusterCommand({ ClusterId })), {
    name: 'CloudHsmResourceNotFoundException',
  })
})
