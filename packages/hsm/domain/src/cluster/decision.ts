import * as E from 'fp-ts/lib/Either.js'
import type { ClusterId } from '../identifiers.ts'
import { type Cluster, type ControlPlane, stateOf } from './cluster.ts'
import type * as M from './messages.ts'

export type Decision = E.Either<M.ClusterRejection, ReadonlyArray<M.ClusterFact>>

/** Per Region and account ("AWS CloudHSM quotas"); both can be raised on AWS, so both are settings here. */
export type Limits = Readonly<{
  clustersPerRegion: number
  hsmsPerRegion: number
  /** Allows new clusters of HSM types that AWS has retired. */
  allowsRetiredTypes?: boolean
}>
export const DEFAULT_LIMITS: Limits = { clustersPerRegion: 4, hsmsPerRegion: 6 }

export const facts = (at: number, ...events: ReadonlyArray<M.ClusterEvent>): Decision =>
  E.right(events.map((event) => ({ at, event })))

/** The decision for a repeated or outdated command. */
export const nothingNew: Decision = E.right([])

/** The rejection for an operation that the cluster's state does not allow. */
export const forbids = (cluster: Cluster, operation: string): E.Either<M.ClusterRejection, never> =>
  E.left({ _tag: 'ClusterStateForbids', clusterId: cluster.clusterId, state: stateOf(cluster), operation })

/** The caller's own cluster. Deleted clusters, and clusters of other accounts or Regions, are not found. */
export const findCluster = (
  plane: ControlPlane,
  { account, region, clusterId }: M.AccountRegion & Readonly<{ clusterId: ClusterId }>,
): E.Either<M.ClusterRejection, Cluster> => {
  const cluster = plane.clusters[clusterId]
  const isOwn = cluster?.account === account && cluster.region === region && cluster.phase !== 'DELETED'
  return isOwn ? E.right(cluster) : E.left({ _tag: 'ClusterNotFound', clusterId })
}
