import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { groupOf, present } from '@hsmlab/aws-kit'
import type * as aws from '../../model.ts'
import { requestedAddress, chooseInterfaces } from '../../network/network-interfaces.ts'
import { askAbout, withNetworkAsks } from '../asks.ts'
import { decided, type Ebs, type In, type Network, type Rows, settled } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import { holderOf, ownedBy } from '../state/find.ts'
import { interfaceIdOf } from '../state/indexes.ts'
import type { Instance } from '../state/state.ts'
import { networkClient } from '../zones.ts'
import { changeInstance, settingsEvent } from './change-instance.ts'
import { networkRow } from './network-row.ts'
import { addressesIn, changeGroups, subnetOf } from './place.ts'
import { attachmentIdOf, interfaceView } from './views.ts'

const describeInterfaces = async (
  ebs: Ebs,
  network: Network,
  input: In<'DescribeNetworkInterfaces'>,
  call: Call,
): Promise<Outcome<aws.DescribeNetworkInterfacesResult>> => {
  const created = await networkClient(network)('DescribeNetworkInterfaces', {}, call)
  if (E.isLeft(created)) return created
  const state = ebs.log.state()
  const own = ownedBy(state, 'instances', call.caller.accountRegion, (one) => one.state !== 'terminated')
  const { NetworkInterfaceIds: ids = [] } = input
  const instances =
    ids.length === 0 ? own.whole() : own.named(ids.flatMap((id) => holderOf(state, id)?.instanceId ?? []))
  const all = new Map(present(created.right.NetworkInterfaces).map((one) => [one.NetworkInterfaceId, one]))
  for (const instance of instances) {
    const [id, view] = [interfaceIdOf(instance), interfaceView(instance)]
    const { Description = '', TagSet = [] } = all.get(id) ?? {}
    const Attachment = { ...view.Attachment, InstanceId: instance.instanceId, InstanceOwnerId: instance.account }
    all.set(id, { ...view, Attachment, AvailabilityZone: instance.zone, RequesterManaged: false, Description, TagSet })
  }
  return settled(ebs, chooseInterfaces(input, [...all.values()]))
}

/** The EBS log stores the network interfaces of instances, and the controller's log stores all others. These operations combine both. */
export const interfaceRows = (
  ebs: Ebs,
  network: Network,
): Rows<
  | 'CreateNetworkInterface'
  | 'DeleteNetworkInterface'
  | 'DeleteSecurityGroup'
  | 'DeleteSubnet'
  | 'DescribeNetworkInterfaces'
  | 'DescribeSubnets'
  | 'DetachNetworkInterface'
  | 'ModifyNetworkInterfaceAttribute'
> => {
  const ask = networkClient(network)
  const holder = (id: string): Instance | undefined => holderOf(ebs.log.state(), id)
  const ownHolder = (eniId: string, { caller }: Call): Instance | undefined =>
    ownedBy(ebs.log.state(), 'instances', caller.accountRegion)
      .named([holder(eniId)?.instanceId ?? ''])
      .find((instance) => interfaceIdOf(instance) === eniId)
  const attachedBy = (id: string, { caller }: Call): Instance | undefined =>
    ownedBy(ebs.log.state(), 'instances', caller.accountRegion)
      .named([id.replace('eni-attach-', 'i-')])
      .find((one) => one.state !== 'terminated' && attachmentIdOf(one) === id)
  const inUse = (id: string, code = 'DependencyViolation') => {
    const instance = holder(id)
    return instance && refuse(code, `resource ${id} has a dependent object: the instance ${instance.instanceId}`)
  }
  return {
    DescribeNetworkInterfaces: networkRow(network, 'DescribeNetworkInterfaces', (input, call) =>
      describeInterfaces(ebs, network, input, call),
    ),
    DescribeSubnets: networkRow(network, 'DescribeSubnets', async (input, call) => {
      const found = await ask('DescribeSubnets', input, call)
      if (E.isLeft(found)) return found
      const Subnets = present(found.right.Subnets).map((subnet) => {
        const { size } = groupOf(ebs.log.state().indexes.holders, present(subnet.SubnetId))
        return { ...subnet, AvailableIpAddressCount: Math.max(0, (subnet.AvailableIpAddressCount ?? 0) - size) }
      })
      return E.right({ ...found.right, Subnets })
    }),
    CreateNetworkInterface: networkRow(network, 'CreateNetworkInterface', async (input, call) => {
      if (holder(input.SubnetId) === undefined) return ask('CreateNetworkInterface', input, call)
      const subnet = await subnetOf(network, { SubnetIds: [input.SubnetId] }, call)
      if (E.isLeft(subnet)) return subnet
      // The controller checks a requested address against its own interfaces, after it has recognized a repeated request.
      const asked = requestedAddress(input)
      const place = asked === undefined ? subnet.right : { ...subnet.right, taken: new Set<string>() }
      const free = addressesIn(ebs.log.state(), place, 1, asked)
      return E.isLeft(free) ? free : ask('CreateNetworkInterface', { ...input, PrivateIpAddress: free.right[0] }, call)
    }),
    DeleteNetworkInterface: networkRow(
      network,
      'DeleteNetworkInterface',
      (input, call) =>
        inUse(input.NetworkInterfaceId, 'InvalidNetworkInterface.InUse') ?? ask('DeleteNetworkInterface', input, call),
    ),
    DeleteSubnet: networkRow(
      network,
      'DeleteSubnet',
      (input, call) => inUse(input.SubnetId) ?? ask('DeleteSubnet', input, call),
    ),
    DeleteSecurityGroup: networkRow(network, 'DeleteSecurityGroup', async (input, call) => {
      const { GroupId: id, GroupName: name = '' } = input
      if (id !== undefined) return inUse(id) ?? ask('DeleteSecurityGroup', input, call)
      // A name alone means a group of the default VPC.
      const vpcs = await ask('DescribeVpcs', { Filters: [{ Name: 'is-default', Values: ['true'] }] }, call)
      if (E.isLeft(vpcs)) return vpcs
      const named = await ask('DescribeSecurityGroups', { GroupNames: [name] }, call)
      // An unknown name is left to the controller, which has the error message for it.
      if (E.isLeft(named) && !named.left.code.endsWith('.NotFound')) return named
      const vpcId = vpcs.right.Vpcs?.[0]?.VpcId
      const group = E.isRight(named) ? named.right.SecurityGroups?.find(({ VpcId }) => VpcId === vpcId) : undefined
      return inUse(group?.GroupId ?? '') ?? ask('DeleteSecurityGroup', input, call)
    }),
    DetachNetworkInterface: {
      asks: ({ AttachmentId: id }, call) => {
        const [action, instance] = ['DetachNetworkInterface', attachedBy(id, call)]
        if (instance === undefined) return [{ action: `ec2:${action}`, resource: '*' }]
        return withNetworkAsks(
          network,
          call,
          action,
          [interfaceIdOf(instance)],
          [askAbout(ebs, call, action, instance.instanceId)],
        )
      },
      run: ({ AttachmentId: id }, call) =>
        attachedBy(id, call) === undefined
          ? refuse('InvalidAttachmentID.NotFound', `The attachment ID '${id}' does not exist`)
          : refuse('OperationNotPermitted', 'The network interface at device index 0 cannot be detached.'),
    },
    ModifyNetworkInterfaceAttribute: {
      asks: ({ NetworkInterfaceId: id, Groups = [] }, call) =>
        withNetworkAsks(network, call, 'ModifyNetworkInterfaceAttribute', [id, ...Groups], []),
      run: async ({ NetworkInterfaceId: id, Groups: groups = [], SourceDestCheck: check }, call) => {
        const instance = ownHolder(id, call)
        if (instance !== undefined && groups.length > 0) return changeGroups(ebs, network, instance, groups, call)
        if (instance !== undefined && check?.Value !== undefined) {
          const settings = { SourceDestCheck: String(check.Value) }
          return changeInstance(ebs, call, instance.instanceId, (now) => decided([settingsEvent(now, settings)], {}))
        }
        const found = await describeInterfaces(ebs, network, { NetworkInterfaceIds: [id] }, call)
        return E.isLeft(found)
          ? found
          : invalid(
              "hsmlab changes Groups and SourceDestCheck of an instance's interface. To change another interface, create it again.",
            )
      },
    },
  }
}
