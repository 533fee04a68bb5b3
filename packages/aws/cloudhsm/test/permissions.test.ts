import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { iamAccess, openSessions, readIamFile } from '@hsmlab/aws-front'
import { memoryClient } from '@hsmlab/aws-kit/memory-client'
import type { Operations } from '../src/model.ts'
import { cloudhsm } from '../src/service.ts'
import { backedUp, memoryCloudhsm } from './support/memory-cloudhsm.ts'

const ACCOUNT = '111122223333'
const CREATE = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds: [`subnet-${ACCOUNT}487d1`] } as const

const allow = (...Action: ReadonlyArray<string>) => ({ Effect: 'Allow', Action, Resource: '*' })

/** EC2 and IAM actions of "Customer managed policies for AWS CloudHSM". */
const NETWORK_ACTIONS = [
  'ec2:CreateNetworkInterface',
  'ec2:DescribeNetworkInterfaces',
  'ec2:DescribeNetworkInterfaceAttribute',
  'ec2:DetachNetworkInterface',
  'ec2:DeleteNetworkInterface',
  'ec2:CreateSecurityGroup',
  'ec2:AuthorizeSecurityGroupIngress',
  'ec2:AuthorizeSecurityGroupEgress',
  'ec2:RevokeSecurityGroupEgress',
  'ec2:DescribeSecurityGroups',
  'ec2:DeleteSecurityGroup',
  'ec2:CreateTags',
  'ec2:DescribeVpcs',
  'ec2:DescribeSubnets',
]

/** The statements of each user's policy. */
const USERS = {
  /** AWS's "Example: Admin permissions". */
  admin: [allow('cloudhsm:*', ...NETWORK_ACTIONS, 'iam:CreateServiceLinkedRole')],
  colleague: [allow('*')],
  noNetworks: [allow('cloudhsm:*')],
  noRole: [allow('cloudhsm:*', ...NETWORK_ACTIONS)],
  noTagging: [allow('cloudhsm:CopyBackupToRegion')],
  gov: [{ ...allow('cloudhsm:*'), Resource: 'arn:aws-us-gov:cloudhsm:us-gov-west-1:*:*' }],
  commercial: [{ ...allow('cloudhsm:*'), Resource: 'arn:aws:cloudhsm:*' }],
}

const keyOf = (name: string) => ({ accessKeyId: `AKIA${name.toUpperCase().padEnd(16, '0')}`, secretAccessKey: name })

const sign = (): never => {
  throw new Error('these tests sign no requests')
}

/** `as` calls with a user's policies enforced. `api` calls the same controller as the default account, without policies. */
const withUsers = async (t: ExecutionContext) => {
  const api = await memoryCloudhsm()
  t.teardown(api.close)
  const users = Object.entries(USERS).map(
    ([name, Statement]) => [name, { accessKeys: [keyOf(name)], policies: [{ Statement }] }] as const,
  )
  const file = readIamFile(JSON.stringify({ accounts: { [ACCOUNT]: { users: Object.fromEntries(users) } } }))
  if (E.isLeft(file)) throw new Error(file.left)
  const access = iamAccess({ clock: api.clock, sign, sessions: openSessions(api.env, new Uint8Array(32)) }, file.right)
  const as = (name: keyof typeof USERS, region = 'us-east-1') =>
    memoryClient<Operations>(cloudhsm(api.controller()), { ...keyOf(name), region }, access)
  return { api, as }
}

test('only the first cluster of an account needs iam:CreateServiceLinkedRole', async (t) => {
  const { as } = await withUsers(t)
  t.regex(
    await as('noRole').refusal('CreateCluster', CREATE),
    /requires that the caller have permission to call iam:CreateServiceLinkedRole to create the CloudHSM/,
  )
  await as('admin').call('CreateCluster', CREATE)
  t.is(await as('noRole').refusal('CreateCluster', CREATE), 'accepted')
})

const DEPENDENT = [
  ['CreateCluster', CREATE, 'noNetworks', 'ec2:CreateSecurityGroup'],
  ['CreateHsm', { AvailabilityZone: 'us-east-1a' }, 'noNetworks', 'ec2:CreateNetworkInterface'],
  ['DeleteHsm', { HsmId: 'hsm-aaaaaaaaaaa' }, 'noNetworks', 'ec2:DeleteNetworkInterface'],
  ['DeleteCluster', {}, 'noNetworks', 'ec2:DeleteNetworkInterface'],
  [
    'CopyBackupToRegion',
    { BackupId: 'backup-aaaaaaaaaaa', DestinationRegion: 'us-west-2' },
    'noTagging',
    'cloudhsm:TagResource',
  ],
] as const

for (const [operation, members, user, missing] of DEPENDENT) {
  test(`${operation} also needs ${missing}`, async (t) => {
    const { as } = await withUsers(t)
    const { Cluster } = await as('admin').call('CreateCluster', CREATE)
    const input = { ClusterId: Cluster?.ClusterId ?? '', ...members }
    t.regex(await as(user).refusal(operation, input), new RegExp(`not authorized to perform: ${missing} on resource`))
    t.notRegex(await as('admin').refusal(operation, input), /not authorized/)
  })
}

test('in GovCloud, the ARNs of resources and callers use the partition aws-us-gov', async (t) => {
  const { as } = await withUsers(t)
  const input = { ResourceId: 'cluster-aaaaaaaaaaa' }
  t.regex(await as('gov', 'us-gov-west-1').refusal('ListTags', input), /was not found/)
  t.regex(
    await as('commercial', 'us-gov-west-1').refusal('ListTags', input),
    new RegExp(
      `User: arn:aws-us-gov:iam::${ACCOUNT}:user/commercial is not .* resource: arn:aws-us-gov:cloudhsm:us-gov`,
    ),
  )
})

test('a backup policy that names one user lets no other user of that account create a cluster from the backup', async (t) => {
  const { api, as } = await withUsers(t)
  const ResourceArn = (await backedUp(api)).backup.BackupArn
  const Principal = { AWS: `arn:aws:iam::${ACCOUNT}:user/admin` }
  const Statement = { Effect: 'Allow', Principal, Action: 'cloudhsm:CreateCluster', Resource: ResourceArn }
  t.is((await api.call('PutResourcePolicy', { ResourceArn, Policy: JSON.stringify({ Statement }) })).status, 200)
  const restore = { ...CREATE, SourceBackupId: ResourceArn }
  t.regex(
    await as('colleague').refusal('CreateCluster', restore),
    /because no resource-based policy allows the cloudhsm:CreateCluster/,
  )
  t.truthy((await as('admin').call('CreateCluster', restore)).Cluster?.SourceBackupId)
})
