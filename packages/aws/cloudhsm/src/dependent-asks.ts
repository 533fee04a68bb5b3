import type { Controller } from '@hsmlab/controller'
import { allClusters, type Cluster, type Hsm, hsmsOf, type AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf, partitionOf } from '@hsmlab/policy'
import type { Ask } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'
import { type Input, text } from './input.ts'

const CLOUDHSM = 'cloudhsm.amazonaws.com'
const SERVICE_ROLE = `role/aws-service-role/${CLOUDHSM}/AWSServiceRoleForCloudHSM`

/** AWS's message for a caller who may not create the service-linked role ("Resolving cluster creation failures"). */
const NO_SERVICE_ROLE =
  'This operation requires that the caller have permission to call iam:CreateServiceLinkedRole to create the CloudHSM Service Linked Role.'

type Call = Readonly<{ controller: Controller; accountRegion: AccountRegion; input: Input }>

const ec2 = (action: string, resource = '*'): Ask => ({ action: `ec2:${action}`, resource, calledVia: CLOUDHSM })

/** CloudHSM creates a security group for each cluster. */
const groupAsks = (accountRegion: AccountRegion): ReadonlyArray<Ask> => {
  const group = arnOf('ec2', accountRegion, 'security-group/*')
  return [
    ...['CreateSecurityGroup', 'AuthorizeSecurityGroupEgress', 'AuthorizeSecurityGroupIngress'].map((action) =>
      ec2(action, group),
    ),
    ec2('RevokeSecurityGroupEgress', group),
    ec2('DescribeSecurityGroups'),
    ec2('DescribeSubnets'),
  ]
}

/** CloudHSM writes audit logs with a service-linked role, which is created with an account's first cluster. */
const roleAsks = ({ controller, accountRegion: { account, region } }: Call): ReadonlyArray<Ask> => {
  if (allClusters(controller.state().plane).some((cluster) => cluster.account === account)) return []
  return [
    {
      action: 'iam:CreateServiceLinkedRole',
      resource: `arn:${partitionOf(region)}:iam::${account}:${SERVICE_ROLE}`,
      context: { 'iam:AWSServiceName': CLOUDHSM },
      calledVia: CLOUDHSM,
      refusal: NO_SERVICE_ROLE,
    },
  ]
}

const clusterOf = ({ controller, accountRegion, input }: Call): Cluster | undefined =>
  controller.clusters(accountRegion).find(({ clusterId }) => clusterId === text(input, 'ClusterId'))

const interfaceArn = (accountRegion: AccountRegion, id = '*'): string =>
  arnOf('ec2', accountRegion, `network-interface/${id}`)

/** Each HSM has a network interface in the subnet of its Availability Zone. */
const createHsmAsks = (call: Call): ReadonlyArray<Ask> => {
  const { accountRegion, input } = call
  const zone = text(input, 'AvailabilityZone')
  const subnet = clusterOf(call)?.subnets.find(({ availabilityZone }) => availabilityZone === zone)
  return [
    ec2('CreateNetworkInterface', interfaceArn(accountRegion)),
    ec2('CreateNetworkInterface', arnOf('ec2', accountRegion, `subnet/${subnet?.subnetId ?? '*'}`)),
    ec2('DeleteNetworkInterface', interfaceArn(accountRegion)),
    ec2('DescribeNetworkInterfaces'),
    ...groupAsks(accountRegion),
  ]
}

const isNamedIn =
  (input: Input) =>
  ({ hsmId, place }: Hsm): boolean =>
    hsmId === input['HsmId'] || place.eniId === input['EniId'] || place.eniIp === input['EniIp']

const deleteHsmAsks = (call: Call): ReadonlyArray<Ask> => {
  const cluster = clusterOf(call)
  const hsm = cluster === undefined ? undefined : hsmsOf(cluster).find(isNamedIn(call.input))
  return [ec2('DeleteNetworkInterface', interfaceArn(call.accountRegion, hsm?.place.eniId))]
}

const deleteClusterAsks = (call: Call): ReadonlyArray<Ask> => [
  ec2('DeleteNetworkInterface', interfaceArn(call.accountRegion)),
  ec2(
    'DeleteSecurityGroup',
    arnOf('ec2', call.accountRegion, `security-group/${clusterOf(call)?.securityGroup ?? '*'}`),
  ),
]

/** The copy inherits the tags of its backup, unless the request has tags. */
const copyBackupAsks = ({ accountRegion, input }: Call): ReadonlyArray<Ask> => {
  const there = { ...accountRegion, region: text(input, 'DestinationRegion') ?? accountRegion.region }
  return ['TagResource', 'UntagResource'].map((action) => ({
    action: `cloudhsm:${action}`,
    resource: arnOf('cloudhsm', there, 'backup/*'),
  }))
}

const DEPENDENT: Readonly<Partial<Record<keyof Operations, (call: Call) => ReadonlyArray<Ask>>>> = {
  CopyBackupToRegion: copyBackupAsks,
  CreateCluster: (call) => [...groupAsks(call.accountRegion), ...roleAsks(call)],
  CreateHsm: createHsmAsks,
  DeleteCluster: deleteClusterAsks,
  DeleteHsm: deleteHsmAsks,
}

/** Permissions that a caller needs in addition to the operation's own action ("Actions defined by AWS CloudHSM": dependent actions). */
export const dependentAsks = (operation: keyof Operations, call: Call): ReadonlyArray<Ask> =>
  DEPENDENT[operation]?.(call) ?? []
