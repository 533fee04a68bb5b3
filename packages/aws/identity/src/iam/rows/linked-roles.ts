import * as E from 'fp-ts/lib/Either.js'
import { requestId } from '@hsmlab/aws-front'
import { arnOfEntity } from '../catalog.ts'
import { AWS } from '../given-entities.ts'
import type { CreateServiceLinkedRoleRequest } from '../model.ts'
import { invalidInput, noSuchEntity } from '../refusals.ts'
import { answer, changeOperation, eventOf, isLinked, type Rows } from '../row.ts'
import { LINKED_PATH } from '../state/state.ts'
import { roleView } from '../views.ts'
import { create } from './create.ts'

/** Maps each service to the suffix of its role's name and to the role's policy. */
export const LINKED_ROLES: ReadonlyMap<string, readonly [role: string, policy: string]> = new Map([
  ['autoscaling.amazonaws.com', ['AutoScaling', 'AutoScalingServiceRolePolicy']],
  ['backup.amazonaws.com', ['Backup', 'AWSBackupServiceLinkedRolePolicyForBackup']],
  [
    'cks.kms.amazonaws.com',
    ['KeyManagementServiceCustomKeyStores', 'AWSKeyManagementServiceCustomKeyStoresServiceRolePolicy'],
  ],
  ['cloudhsm.amazonaws.com', ['CloudHSM', 'CloudHSMServiceRolePolicy']],
  ['cloudtrail.amazonaws.com', ['CloudTrail', 'CloudTrailServiceRolePolicy']],
  ['ecs.amazonaws.com', ['ECS', 'AmazonECSServiceRolePolicy']],
  ['eks.amazonaws.com', ['AmazonEKS', 'AmazonEKSServiceRolePolicy']],
  ['elasticloadbalancing.amazonaws.com', ['ElasticLoadBalancing', 'AWSElasticLoadBalancingServiceRolePolicy']],
  [
    'mrk.kms.amazonaws.com',
    ['KeyManagementServiceMultiRegionKeys', 'AWSKeyManagementServiceMultiRegionKeysServiceRolePolicy'],
  ],
  ['rds.amazonaws.com', ['RDS', 'AmazonRDSServiceRolePolicy']],
  ['redshift.amazonaws.com', ['Redshift', 'AmazonRedshiftServiceLinkedRolePolicy']],
  ['spot.amazonaws.com', ['EC2Spot', 'AWSEC2SpotServiceRolePolicy']],
  ['ssm.amazonaws.com', ['AmazonSSM', 'AmazonSSMServiceRolePolicy']],
])
const TAKES_SUFFIX = 'autoscaling.amazonaws.com'
const NAME_LENGTH_MAX = 64
const TASK = /^task(\/aws-service-role\/[^/]+\/)([^/]+)\/[0-9a-f-]{36}$/

const placeOf = ({
  AWSServiceName: service,
  CustomSuffix: suffix,
}: CreateServiceLinkedRoleRequest): Readonly<{ path: string; name: string }> => ({
  path: `${LINKED_PATH}${service}/`,
  name: `AWSServiceRoleFor${LINKED_ROLES.get(service)?.[0] ?? ''}${suffix === undefined ? '' : `_${suffix}`}`,
})

const trustIn = (Service: string): string =>
  JSON.stringify({
    Version: '2012-10-17',
    Statement: [{ Effect: 'Allow', Principal: { Service }, Action: 'sts:AssumeRole' }],
  })

export const linkedRoleRows = (): Rows => ({
  CreateServiceLinkedRole: {
    target: (input, { partition, account }) => ({
      resource: arnOfEntity(partition, { account, kind: 'role', ...placeOf(input) }),
      context: { 'iam:AWSServiceName': input.AWSServiceName },
    }),
    decide: (input, callContext) => {
      const { AWSServiceName: service, CustomSuffix: suffix, Description } = input
      const [, policy] = LINKED_ROLES.get(service) ?? []
      if (policy === undefined) {
        return invalidInput(
          `hsmlab has no service-linked role for ${service}. It has those for ${[...LINKED_ROLES.keys()].join(', ')}.`,
        )
      }
      if (suffix !== undefined && service !== TAKES_SUFFIX)
        return invalidInput(`Custom suffix is not allowed for ${service}`)
      const { path, name } = placeOf(input)
      if (name.length > NAME_LENGTH_MAX)
        return invalidInput(`The role name ${name} has more than ${NAME_LENGTH_MAX} characters.`)
      if (callContext.catalog.find({ account: callContext.account, kind: 'role', name }) !== undefined) {
        return invalidInput(`Service role name ${name} has been taken in this account, please try a different suffix.`)
      }
      const created = create(
        'role',
        name,
        { Path: path, Description, AssumeRolePolicyDocument: trustIn(service) },
        callContext,
      )
      if (E.isLeft(created)) return created
      const { reply: role, events } = created.right
      return answer(
        { Role: roleView(role, callContext) },
        ...events,
        eventOf(role, { type: 'PolicyAttached', policy: `${AWS}/${policy}` }),
      )
    },
  },
  DeleteServiceLinkedRole: changeOperation(
    'role',
    (role, _, { env }) =>
      isLinked(role)
        ? answer(
            { DeletionTaskId: `task${role.path}${role.name}/${requestId(env.random)}` },
            eventOf(role, { type: 'EntityDeleted' }),
          )
        : noSuchEntity(`The role ${role.name} is not a service-linked role. Delete it with DeleteRole.`),
    true,
  ),
  // Deletions are synchronous, so no task is stored.
  GetServiceLinkedRoleDeletionStatus: {
    target: ({ DeletionTaskId }, { partition, account }) => {
      const [, path = '/', name = '*'] = TASK.exec(DeletionTaskId) ?? []
      return { resource: arnOfEntity(partition, { account, kind: 'role', path, name }) }
    },
    decide: ({ DeletionTaskId }) =>
      TASK.test(DeletionTaskId)
        ? answer({ Status: 'SUCCEEDED' })
        : noSuchEntity(`The deletion task ${DeletionTaskId} cannot be found.`),
  },
})
