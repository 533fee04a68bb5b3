import * as E from 'fp-ts/lib/Either.js'
import { decide, type Principal, readDocument, type ResourcePolicy, ResourcePolicyCodec } from '@hsmlab/policy'
import { backupArn } from './backup-arn.ts'
import type { ClusterBackup } from './cluster.ts'

/** The actions on a backup that its owner can grant to other accounts ("Working with shared backups"). */
const GRANTABLE_ACTIONS: ReadonlyArray<string> = ['cloudhsm:CreateCluster', 'cloudhsm:DescribeBackups']

type Statement = ResourcePolicy[number]

const statementProblem = ({ actions, principals, resources, conditions }: Statement, arn: string) => {
  if (actions.isExcluded || principals.isExcluded || resources.isExcluded) {
    return 'A statement has Action, Principal and Resource, not NotAction, NotPrincipal or NotResource.'
  }
  const action = actions.patterns.find((each) => !GRANTABLE_ACTIONS.includes(each))
  if (action !== undefined) return `The action ${action} cannot be granted. Use ${GRANTABLE_ACTIONS.join(', ')}.`
  const principal = principals.names.find(({ type }) => type !== 'AWS')
  if (principal !== undefined) return `The principal ${principal.id} is not an AWS account, user or role.`
  const resource = resources.patterns.find((each) => each !== arn && each !== '*')
  if (resource !== undefined) return `The resource ${resource} is not the backup that the policy is for.`
  return Object.keys(conditions).length > 0 ? 'Conditions are not supported.' : undefined
}

/** Why a text is not a valid policy for the backup with this ARN, or `undefined` if it is valid. */
export const policyProblem = (policy: string, arn: string): string | undefined => {
  const read = readDocument(ResourcePolicyCodec, policy)
  if (E.isLeft(read)) return `Line ${read.left.line}: ${read.left.message}.`
  return read.right.map((statement) => statementProblem(statement, arn)).find((problem) => problem !== undefined)
}

/** The root user of an account, and the account's users, roles and sessions that a policy names. */
const principalsOf = (account: string, policy: ResourcePolicy): ReadonlyArray<Principal> => {
  const own = `:${account}:`
  const named = policy
    .flatMap(({ principals }) => principals.names.map(({ id }) => id))
    .filter((id) => id.includes(own))
  return [`arn:aws:iam:${own}root`, ...named].map((arn) => ({ account, arn }))
}

/**
 * Whether a backup's policy lets any user or role of another account create a cluster from it. The specific principal is authorized where
 * request signatures are checked.
 */
export const isSharedByPolicy = (backup: ClusterBackup, account: string): boolean => {
  const read = readDocument(ResourcePolicyCodec, backup.policy ?? '')
  if (E.isLeft(read)) return false
  const resource = { account: backup.account, policy: read.right }
  const request = { action: 'cloudhsm:CreateCluster', resource: backupArn(backup), context: new Map() }
  return principalsOf(account, read.right).some(
    (principal) => decide({ resource }, { ...request, principal }) === 'allowed',
  )
}

/** The accounts, users and roles to which a backup's policy allows an action. */
export const policyPrincipals = ({ policy = '' }: Pick<ClusterBackup, 'policy'>): ReadonlyArray<string> => {
  const read = readDocument(ResourcePolicyCodec, policy)
  const allowing = E.isLeft(read) ? [] : read.right.filter(({ effect }) => effect === 'Allow')
  return [...new Set(allowing.flatMap(({ principals }) => principals.names.map(({ id }) => id)))]
}
