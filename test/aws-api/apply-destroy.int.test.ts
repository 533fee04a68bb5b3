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
import { startWithClients } from './with-clients.ts'

type Tags = Readonly<Record<string, string>>

/** The cluster attributes that a provider stores in its state, and compares with the configuration on each run. */
const kept = ({ ClusterId, HsmType, VpcId, SecurityGroup, SubnetMapping }: Cluster) => ({
  ClusterId,
  HsmType,
  VpcId,
  SecurityGroup,
  SubnetMapping,
})

test('infrastructure as code applies, finds nothing to change, changes tags, and destroys', async (t) => {
  const instance = await startWithClients(t)
  const { sdk, subnetIds, until } = instance
  const tagsOf = async (ResourceId: string): Promise<Tags> => {
    const { TagList } = await sdk.send(new ListTagsCommand({ ResourceId }))
    return Object.fromEntries((TagList ?? []).map(({ Key, Value }) => [Key, Value]))
  }

  // Apply: create the cluster, poll until it accepts an HSM, and add HSMs. A second HSM needs the customer to activate the cluster first.
  const wanted = {
    HsmType: 'hsm2m.medium',
    // This member is newer than the SDK's types.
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

  // A second run reads everything again, and plans no changes.
  t.deepEqual(kept(await instance.describe(ClusterId)), applied)
  t.deepEqual(await tagsOf(ClusterId), { Name: 'signing' })

  // Changed tags are removed and set without replacing the cluster.
  await sdk.send(new UntagResourceCommand({ ResourceId: ClusterId, TagKeyList: ['Name'] }))
  await sdk.send(new TagResourceCommand({ ResourceId: ClusterId, TagList: [{ Key: 'Team', Value: 'payments' }] }))
  t.deepEqual(await tagsOf(ClusterId), { Team: 'payments' })
  t.deepEqual(kept(await instance.describe(ClusterId)), applied)

  // Destroy runs in reverse order. A deletion out of order is refused, and changes nothing.
  await t.throwsAsync(sdk.send(new DeleteClusterCommand({ ClusterId })), { name: 'CloudHsmInvalidRequestException' })
  await sdk.send(new DeleteHsmCommand({ ClusterId, HsmId: Hsm?.HsmId ?? '' }))
  await until(ClusterId, (cluster) => cluster.Hsms?.length === 0)
  await sdk.send(new DeleteClusterCommand({ ClusterId }))
  t.is((await until(ClusterId, ({ State }) => State === 'DELETED')).State, 'DELETED')
  await t.throwsAsync(sdk.send(new DeleteClusterCommand({ ClusterId })), {
    name: 'CloudHsmResourceNotFoundException',
  })
})
