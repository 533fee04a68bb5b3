import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { invalidCombination, invalidValue, VALID } from '../refusals.ts'

/** The node types that Redshift accepts ("CreateCluster"). */

const NODE_TYPES = [
  'dc2.large',
  'dc2.8xlarge',
  'ra3.large',
  'ra3.xlplus',
  'ra3.4xlarge',
  'ra3.16xlarge',
  'rg.xlarge',
  'rg.4xlarge',
]
const NODES_MAX = 100
const PASSWORD = { least: 8, most: 64 }
/** PostgreSQL's limit. Redshift allows 128 characters for users, and 64 for databases. */
const NAME_MAX = 63
const BACKUP_DAYS_MAX = 35
const KEPT_DAYS_MAX = 3653
const FOR_EVER = -1
export const USUAL_BACKUP_DAYS = 1

type Range = readonly [least: number, most: number]
const DC2_PORTS: ReadonlyArray<Range> = [[1150, 65_535]]
const PORTS: ReadonlyArray<Range> = [
  [5431, 5455],
  [8191, 8215],
]

const isDc2 = (nodeType: string): boolean => nodeType.startsWith('dc2.')

export const checkNodeType = (nodeType: string): Outcome<void> =>
  NODE_TYPES.includes(nodeType)
    ? VALID
    : invalidValue(`Invalid node type: ${nodeType}. Valid choices: ${NODE_TYPES.join(', ')}.`)

/** The number of nodes. `otherwise` applies if the request has neither a cluster type nor a number. */
export const checkNodes = (
  clusterType: string | undefined,
  nodes: number | undefined,
  otherwise: number,
): Outcome<number> => {
  if (nodes !== undefined && nodes > NODES_MAX) {
    return refuse('NumberOfNodesPerClusterLimitExceeded', `A cluster has at most ${NODES_MAX} nodes.`)
  }
  if (nodes !== undefined && nodes < 1)
    return invalidValue(`Invalid number of nodes: ${nodes}. A cluster has at least 1.`)
  if (clusterType === undefined) return E.right(nodes ?? otherwise)
  if (clusterType === 'single-node') {
    return (nodes ?? 1) === 1
      ? E.right(1)
      : invalidCombination('A single-node cluster has 1 node. Choose the cluster type multi-node.')
  }
  if (clusterType !== 'multi-node')
    return invalidValue(`Invalid cluster type: ${clusterType}. Valid choices: multi-node, single-node.`)
  return (nodes ?? otherwise) > 1
    ? E.right(nodes ?? otherwise)
    : invalidValue('A multi-node cluster needs NumberOfNodes, of at least 2.')
}

export const checkPort = (port: number, nodeType: string): Outcome<void> => {
  const ranges = isDc2(nodeType) ? DC2_PORTS : PORTS
  return ranges.some(([least, most]) => port >= least && port <= most)
    ? VALID
    : invalidValue(
        `Invalid port ${port}. Clusters with ${nodeType} nodes take ${ranges.map((range) => range.join('-')).join(' or ')}.`,
      )
}

/** Days for which automated snapshots are kept. */
export const checkBackupDays = (days: number, nodeType: string): Outcome<void> => {
  const least = isDc2(nodeType) ? 0 : 1
  return days >= least && days <= BACKUP_DAYS_MAX
    ? VALID
    : invalidValue(
        `Invalid automated snapshot retention period: ${days}. With ${nodeType} nodes it has ${least} to ${BACKUP_DAYS_MAX} days.`,
      )
}

/** The number of days for which a manual snapshot is kept, or `undefined` to keep it indefinitely. */
export const checkKeptDays = (days: number = FOR_EVER): Outcome<number | undefined> => {
  if (days === FOR_EVER) return E.right(undefined)
  return days >= 1 && days <= KEPT_DAYS_MAX
    ? E.right(days)
    : refuse(
        'InvalidRetentionPeriodFault',
        `Invalid retention period: ${days}. It has 1 to ${KEPT_DAYS_MAX} days, or is -1 for no end.`,
      )
}

const RESERVED_USER = /^(pg_.*|rds_.*|rdsadmin|rdsdb|public|none|user|current_user|session_user)$/

export const checkUser = (user: string): Outcome<void> => {
  if (RESERVED_USER.test(user))
    return invalidValue(`MasterUsername ${user} cannot be used as it is a reserved word used by the engine`)
  return user.length <= NAME_MAX && /^[a-z][a-z0-9_+.@-]*$/.test(user)
    ? VALID
    : invalidValue(
        `The parameter MasterUsername is not valid: it has 1 to ${NAME_MAX} lower-case letters, digits and signs of _+.@-, and begins with a letter.`,
      )
}

export const checkPassword = (password: string | undefined): Outcome<string> => {
  const about = 'The parameter MasterUserPassword'
  if (password === undefined) return invalidValue(`${about} must be provided and must not be blank.`)
  if (password.length < PASSWORD.least || password.length > PASSWORD.most) {
    return invalidValue(`${about} is not a valid password: it has ${PASSWORD.least} to ${PASSWORD.most} characters.`)
  }
  if (![/[A-Z]/, /[a-z]/, /\d/].every((kind) => kind.test(password))) {
    return invalidValue(`${about} must contain an upper-case letter, a lower-case letter and a digit.`)
  }
  return /^[\x21-\x7e]+$/.test(password) && !/['"\\/@]/.test(password)
    ? E.right(password)
    : invalidValue(
        `${about} is not a valid password. Only printable ASCII characters besides ', ", \\, /, @ and the space may be used.`,
      )
}

export const checkDatabase = (name: string): Outcome<void> =>
  name.length <= NAME_MAX && /^[a-z][a-z0-9_]*$/.test(name) && !/^template[01]$/.test(name)
    ? VALID
    : invalidValue(
        `DBName ${name} is not valid: it has 1 to ${NAME_MAX} lower-case letters, digits and underscores, and begins with a letter.`,
      )
