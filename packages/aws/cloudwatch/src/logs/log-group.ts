import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { filteredListing, type Listing, mergedListing, smallListing } from '@hsmlab/aws-kit'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import { arnOf } from '@hsmlab/policy'
import { auditUnavailable } from './read-events.ts'
import type { GroupsState, CreatedGroup } from './state.ts'

/**
 * A cluster's group has a stream for each HSM that the cluster ever had ("Viewing HSM audit logs in CloudWatch Logs"). `made` is set if a
 * user has created or changed the group.
 */
export type LogGroup = Readonly<{
  name: string
  arn: string
  streams: ReadonlyArray<AuditStream>
  made?: CreatedGroup | undefined
}>

/** The groups of an account's clusters in one Region. Fails if the audit sink or the controller is unreachable. */
export type ClusterGroups = (accountRegion: AccountRegion) => Promise<Outcome<ReadonlyArray<LogGroup>>>

/** All groups of an account in one Region. */
export interface OwnGroups {
  /** By name or ARN. */
  readonly find: (identifier: string) => LogGroup | undefined
  /** Sorted by name. */
  readonly startingWith: (prefix: string) => Listing<LogGroup>
}

export const CLUSTER_PREFIX = '/aws/cloudhsm/'

export const groupArnOf = (accountRegion: AccountRegion, identifier: string): string =>
  identifier.startsWith('arn:') ? identifier : arnOf('logs', accountRegion, `log-group:${identifier}`)

export const recordsIn = ({ streams }: LogGroup): number => streams.reduce((sum, { records }) => sum + records, 0)

const byName = ({ hsmId: a }: AuditStream, { hsmId: b }: AuditStream): number => (a < b ? -1 : 1)

/**
 * A cluster's group appears with its first event, and outlives the cluster. `clusterIds`: all clusters that the account ever had in the
 * Region.
 */
export const clusterGroupsOf =
  (
    audit: AuditReader,
    clusterIds: (accountRegion: AccountRegion) => Promise<Outcome<ReadonlyArray<string>>>,
  ): ClusterGroups =>
  async (accountRegion) => {
    const streams = await audit.streams()
    if (E.isLeft(streams)) return E.left(auditUnavailable)
    const own = await clusterIds(accountRegion)
    if (E.isLeft(own)) return own
    const groups = own.right.map((clusterId) => ({
      name: CLUSTER_PREFIX + clusterId,
      arn: groupArnOf(accountRegion, CLUSTER_PREFIX + clusterId),
      streams: streams.right.filter((stream) => stream.clusterId === clusterId).sort(byName),
    }))
    return E.right(groups.filter((group) => group.streams.length > 0))
  }

export const ownGroups = (
  { groups, deleted }: GroupsState,
  accountRegion: AccountRegion,
  ofClusters: ReadonlyArray<LogGroup>,
): OwnGroups => {
  const scope = groupArnOf(accountRegion, '')
  const visible = ofClusters.filter((group) => recordsIn(group) > (deleted.get(group.arn) ?? -1))
  const withStreams = (made: CreatedGroup): LogGroup => {
    const { name, arn } = made
    return { name, arn, streams: visible.find((group) => group.arn === arn)?.streams ?? [], made }
  }
  const madeFrom = (prefix: string): Listing<LogGroup> =>
    function* (after) {
      for (const [arn, made] of groups.entries(scope + (after !== undefined && after > prefix ? after : prefix))) {
        if (!arn.startsWith(scope + prefix)) return
        if (made.name !== after) yield [made.name, withStreams(made)]
      }
    }
  return {
    find: (identifier) => {
      const arn = groupArnOf(accountRegion, identifier)
      const created = arn.startsWith(scope) ? groups.get(arn) : undefined
      return created === undefined ? visible.find((group) => group.arn === arn) : withStreams(created)
    },
    startingWith: (prefix) =>
      mergedListing(
        madeFrom(prefix),
        filteredListing(
          smallListing(visible, ({ name }) => name),
          ({ name, arn }) => name.startsWith(prefix) && !groups.has(arn),
        ),
      ),
  }
}

export const noSuchGroup: Refusal = refuse('ResourceNotFoundException', 'The specified log group does not exist.')

/** The group that a request names, either in `logGroupName` or in `logGroupIdentifier`. */
export const chooseLogGroup = (
  groups: OwnGroups,
  {
    logGroupName,
    logGroupIdentifier,
  }: Readonly<{ logGroupName?: string | undefined; logGroupIdentifier?: string | undefined }>,
): E.Either<AwsError, LogGroup> => {
  const named = [logGroupName, logGroupIdentifier].filter((each) => each !== undefined)
  const [identifier] = named
  if (identifier === undefined || named.length > 1) {
    return refuse('InvalidParameterException', 'Specify either logGroupName or logGroupIdentifier.')
  }
  const group = groups.find(identifier)
  return group === undefined ? noSuchGroup : E.right(group)
}
