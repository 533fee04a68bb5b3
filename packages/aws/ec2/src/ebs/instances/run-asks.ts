import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type AwsError, type Call, isRefusal } from '@hsmlab/aws-front'
import { arnOfType, askAbout, askToMake, withNetworkAsks } from '../asks.ts'
import type { Ebs, In, Network } from '../ebs.ts'
import { placeOf } from './place.ts'
import { withPassRole } from './profile.ts'
import { tagsFor } from './run-instances.ts'

const ACTION = 'RunInstances'

/** RunInstances needs a permission for each resource that the instance uses, including the default subnet and security group. */
export const runInstancesPermissions = async (
  ebs: Ebs,
  network: Network,
  input: In<'RunInstances'>,
  call: Call,
): Promise<ReadonlyArray<Ask> | AwsError> => {
  const { accountRegion } = call.caller
  const { ImageId = '*', InstanceType, KeyName, BlockDeviceMappings = [] } = input
  const askFor = (type: string, id: string): Ask => ({
    action: `ec2:${ACTION}`,
    resource: arnOfType(accountRegion, type, id),
    context: { 'ec2:Region': accountRegion.region },
  })
  const found = await placeOf(network, input, call)
  if (E.isLeft(found) && (found.left.status ?? 400) >= 500) return found.left
  // The operation itself reports an invalid subnet or group, after its other checks.
  const { subnet, groups = [], card } = E.isRight(found) ? found.right : {}
  const ids = [card?.NetworkInterfaceId, subnet?.subnetId, ...groups.map(({ id }) => id)]
  const asks = await withNetworkAsks(network, call, ACTION, ids, [
    ...askToMake(call, ACTION, 'instance', tagsFor(input, 'instance'), {
      ...(InstanceType !== undefined && { 'ec2:InstanceType': InstanceType }),
    }),
    ...askToMake(call, ACTION, 'volume', tagsFor(input, 'volume')),
    askFor('image', ImageId),
    ...(card === undefined ? [askFor('network-interface', '*')] : []),
    ...(KeyName ? [askFor('key-pair', KeyName)] : []),
    ...BlockDeviceMappings.flatMap(({ Ebs: disk }) =>
      disk?.SnapshotId ? [askAbout(ebs, call, ACTION, disk.SnapshotId)] : [],
    ),
  ])
  return isRefusal(asks) ? asks : withPassRole(ebs, input.IamInstanceProfile, call, asks)
}
