import * as E from 'fp-ts/lib/Either.js'
import type { Cluster, Operations as CloudHsmOperations } from '@hsmlab/aws-cloudhsm/model'
import type { IpPermission, Operations as Ec2Operations } from '@hsmlab/aws-ec2/model'
import type { AwsError, Input, Outcome } from '@hsmlab/aws-front'
import { present, typedClient } from '@hsmlab/aws-kit'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { type Clock, inTime } from '@hsmlab/ports'
import type { Attachment, ConnectionErrorCode } from '../state/events.ts'

/** Calls another AWS service in the customer's account, with the service-linked role of KMS. */
export type CallAws = (
  accountRegion: AccountRegion,
  service: 'CloudHSM V2' | 'EC2',
  operation: string,
  input: Input,
) => Promise<Outcome<Input>>

const ec2Client = (callAws: CallAws) =>
  typedClient<Ec2Operations, AccountRegion>((operation, input, scope) => callAws(scope, 'EC2', operation, input))

const cloudHsmClient = (callAws: CallAws) =>
  typedClient<CloudHsmOperations, AccountRegion>((operation, input, scope) =>
    callAws(scope, 'CloudHSM V2', operation, input),
  )

/** Returns `undefined` if the cluster does not exist or is deleted. */
export const describeCluster = async (
  callAws: CallAws,
  accountRegion: AccountRegion,
  clusterId: string,
): Promise<Outcome<Cluster | undefined>> => {
  const input = { Filters: { clusterIds: [clusterId] } }
  const described = await cloudHsmClient(callAws)('DescribeClusters', input, accountRegion)
  if (E.isLeft(described)) return described
  const [cluster] = present(described.right.Clusters)
  return E.right(cluster?.State?.startsWith('DELETE') === true ? undefined : cluster)
}

type Hsms = NonNullable<Cluster['Hsms']>

/** The use of keys waits no longer than this for CloudHSM's API (P10). */
const BRIEF_MILLIS = 500

/** Returns a function that lists a cluster's HSMs, or gives `undefined` if the API fails or is late. Its callers share a pending request. */
export const describeBriefly = (callAws: CallAws) => {
  const pending = new Map<string, ReturnType<typeof describeCluster>>()
  return async (
    clock: Clock,
    { account, region, clusterId }: AccountRegion & Readonly<{ clusterId: string }>,
  ): Promise<Hsms | undefined> => {
    const request = pending.getOrInsertComputed(clusterId, () =>
      describeCluster(callAws, { account, region }, clusterId).finally(() => pending.delete(clusterId)),
    )
    const cluster = await inTime(clock, BRIEF_MILLIS, request)
    return cluster === undefined || E.isLeft(cluster) ? undefined : (cluster.right?.Hsms ?? [])
  }
}

export const activeZones = ({ Hsms = [] }: Cluster): ReadonlySet<string> =>
  new Set(Hsms.filter(({ State }) => State === 'ACTIVE').map(({ AvailabilityZone: zone }) => present(zone)))

const isNotFound = ({ code }: AwsError): boolean => code.endsWith('.NotFound')

const FIRST_PORT = 2223
const LAST_PORT = 2225

/** Whether a rule allows TCP ports 2223 to 2225 from or to the security group itself. */
const isOpenInside =
  (groupId: string) =>
  ({ IpProtocol: protocol, FromPort: from = 0, ToPort: to = 65_535, UserIdGroupPairs: pairs = [] }: IpPermission) =>
    (protocol === 'tcp' || protocol === '-1') &&
    from <= FIRST_PORT &&
    to >= LAST_PORT &&
    pairs.some(({ GroupId: peer }) => peer === groupId)

/** Checks that KMS can use the cluster ("CloudHsmClusterInvalidConfigurationException", AWS KMS API Reference). */
export const configurationFault = async (
  callAws: CallAws,
  accountRegion: AccountRegion,
  { ClusterId, SecurityGroup = '', SubnetMapping = {} }: Cluster,
): Promise<Outcome<string | undefined>> => {
  if (Object.keys(SubnetMapping).length < 2) {
    return E.right('The cluster must have private subnets in at least two Availability Zones of the Region.')
  }
  const input = { GroupIds: [SecurityGroup] }
  const described = await ec2Client(callAws)('DescribeSecurityGroups', input, accountRegion)
  if (E.isLeft(described) && !isNotFound(described.left)) return described
  const groups = E.isRight(described) ? present(described.right.SecurityGroups) : []
  const group = groups.find(({ GroupId: id }) => id === SecurityGroup)
  const rules = `${FIRST_PORT}-${LAST_PORT}`
  const isWhole =
    group?.IpPermissions?.some(isOpenInside(SecurityGroup)) === true &&
    group.IpPermissionsEgress?.some(isOpenInside(SecurityGroup)) === true
  return E.right(
    isWhole
      ? undefined
      : `The security group cloudhsm-cluster-${ClusterId}-sg must have inbound and outbound rules that allow TCP traffic on ports ${rules} from and to the group itself.`,
  )
}

const codeOf = ({ code }: AwsError): ConnectionErrorCode => {
  if (code === 'InsufficientFreeAddressesInSubnet') return 'INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET'
  return code.startsWith('InvalidSubnetID') ? 'SUBNET_NOT_FOUND' : 'INTERNAL_ERROR'
}

type AttachResult = E.Either<ConnectionErrorCode, Attachment>

/** Deletes the resources of an attachment that a crash or a full disk has kept out of the log. */
const detachLeftover = async (
  callAws: CallAws,
  accountRegion: AccountRegion,
  groupName: string,
): Promise<Outcome<void>> => {
  const ec2 = ec2Client(callAws)
  const groups = await ec2(
    'DescribeSecurityGroups',
    { Filters: [{ Name: 'group-name', Values: [groupName] }] },
    accountRegion,
  )
  if (E.isLeft(groups)) return groups
  const groupId = groups.right.SecurityGroups?.[0]?.GroupId ?? ''
  const found = await ec2(
    'DescribeNetworkInterfaces',
    { Filters: [{ Name: 'group-id', Values: [groupId] }] },
    accountRegion,
  )
  if (E.isLeft(found)) return found
  const interfaces = present(found.right.NetworkInterfaces).map(({ NetworkInterfaceId: id }) => ({
    eniId: present(id),
  }))
  return detach(callAws, accountRegion, { groupId, interfaces })
}

/** Creates the security group of a key store, and one network interface in each subnet of the cluster. */
export const attach = async (
  callAws: CallAws,
  accountRegion: AccountRegion,
  storeId: string,
  cluster: Cluster,
): Promise<AttachResult> => {
  const ec2 = ec2Client(callAws)
  const request = {
    GroupName: `kms-${storeId}`,
    Description: `KMS managed security group for custom key store ${storeId}`,
    VpcId: cluster.VpcId,
  }
  let group = await ec2('CreateSecurityGroup', request, accountRegion)
  if (E.isLeft(group) && group.left.code === 'InvalidGroup.Duplicate') {
    const removed = await detachLeftover(callAws, accountRegion, request.GroupName)
    group = E.isLeft(removed) ? removed : await ec2('CreateSecurityGroup', request, accountRegion)
  }
  if (E.isLeft(group)) return E.left(codeOf(group.left))
  const groupId = present(group.right.GroupId)
  const fail = async (error: AwsError, interfaces: Attachment['interfaces']): Promise<AttachResult> => {
    // The cleanup is best effort. The caller gets the error that made it necessary.
    void (await detach(callAws, accountRegion, { groupId, interfaces }))
    return E.left(codeOf(error))
  }
  const pair = { UserIdGroupPairs: [{ GroupId: cluster.SecurityGroup }] }
  const rule = { IpProtocol: 'tcp', FromPort: FIRST_PORT, ToPort: LAST_PORT, ...pair }
  const opened = await ec2('AuthorizeSecurityGroupIngress', { GroupId: groupId, IpPermissions: [rule] }, accountRegion)
  if (E.isLeft(opened)) return fail(opened.left, [])
  const interfaces: Array<Attachment['interfaces'][number]> = []
  for (const subnetId of Object.values(present(cluster.SubnetMapping))) {
    const created = await ec2(
      'CreateNetworkInterface',
      {
        SubnetId: subnetId,
        Groups: [groupId, present(cluster.SecurityGroup)],
        Description: `KMS managed ENI for cluster ${cluster.ClusterId}`,
      },
      accountRegion,
    )
    if (E.isLeft(created)) return fail(created.left, interfaces)
    const { NetworkInterfaceId, PrivateIpAddress } = present(created.right.NetworkInterface)
    interfaces.push({ eniId: present(NetworkInterfaceId), subnetId, address: present(PrivateIpAddress) })
  }
  return E.right({ groupId, interfaces })
}

/** Tries to delete every resource of an attachment, and returns the first error. A resource that is already deleted is no error. */
export const detach = async (
  callAws: CallAws,
  accountRegion: AccountRegion,
  { groupId, interfaces }: Readonly<{ groupId: string; interfaces: ReadonlyArray<Readonly<{ eniId: string }>> }>,
): Promise<Outcome<void>> => {
  const ec2 = ec2Client(callAws)
  const outcomes: Array<Outcome<unknown>> = []
  for (const { eniId } of interfaces) {
    outcomes.push(await ec2('DeleteNetworkInterface', { NetworkInterfaceId: eniId }, accountRegion))
  }
  outcomes.push(await ec2('DeleteSecurityGroup', { GroupId: groupId }, accountRegion))
  return outcomes.filter(E.isLeft).find(({ left }) => !isNotFound(left)) ?? E.right(undefined)
}
