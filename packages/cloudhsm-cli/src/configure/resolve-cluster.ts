import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { type ClusterId, ClusterIdCodec } from '@hsmlab/domain'
import { type AwsEndpoint, postSigned } from '@hsmlab/adapter-node/aws'

/** The fields of a DescribeClusters response that a client configuration needs. */
export type ResolvedCluster = Readonly<{ hsmType: string; addresses: ReadonlyArray<string> }>

const Described = t.strict({
  Clusters: t.readonlyArray(
    struct(
      {
        ClusterId: t.string,
        Hsms: t.readonlyArray(t.exact(t.partial({ EniIp: t.string, State: t.string }))),
      },
      { HsmType: t.string, State: t.string, CreateTimestamp: t.number },
    ),
  ),
})

/** All clusters of an endpoint. A failure gives an empty list, because a client can be configured while hsmlab is stopped. */
const describeAll = async (endpoint: AwsEndpoint): Promise<t.TypeOf<typeof Described>['Clusters']> => {
  const described = Described.decode(
    E.getOrElse((): unknown => undefined)(await postSigned(endpoint, 'DescribeClusters', {})),
  )
  return E.isLeft(described) ? [] : described.right.Clusters
}

/** An HSM's address and its cluster. */
export type PlacedHsm = Readonly<{ address: string; clusterId: ClusterId }>

/** The HSMs that an endpoint lists. */
export const hsmsAt = async (endpoint: AwsEndpoint): Promise<ReadonlyArray<PlacedHsm>> =>
  (await describeAll(endpoint)).flatMap(({ ClusterId: clusterId, Hsms }) =>
    Hsms.flatMap(({ EniIp: address }) =>
      address !== undefined && ClusterIdCodec.is(clusterId) ? [{ address, clusterId }] : [],
    ),
  )

/** The oldest active cluster except the given one. Programs use it without a configuration. */
export const firstClusterBeside = async (endpoint: AwsEndpoint, added: ClusterId): Promise<ClusterId | undefined> => {
  const [first] = (await describeAll(endpoint))
    .filter(({ ClusterId, State }) => ClusterId !== added && State === 'ACTIVE')
    .toSorted((one, other) => (one.CreateTimestamp ?? 0) - (other.CreateTimestamp ?? 0))
  const clusterId = ClusterIdCodec.decode(first?.ClusterId)
  return E.isRight(clusterId) ? clusterId.right : undefined
}

/** Queries an AWS endpoint for the HSMs of a cluster (API Reference: DescribeClusters). */
export const resolveCluster = async (
  endpoint: AwsEndpoint,
  clusterId: ClusterId,
): Promise<E.Either<string, ResolvedCluster>> => {
  const answer = await postSigned(endpoint, 'DescribeClusters', { Filters: { clusterIds: [clusterId] } })
  if (E.isLeft(answer)) return answer
  const described = Described.decode(answer.right)
  if (E.isLeft(described)) return E.left(`${endpoint.url} did not answer like the CloudHSM API`)
  const cluster = described.right.Clusters.find((one) => one.ClusterId === clusterId)
  if (cluster === undefined) return E.left(`There is no cluster ${clusterId} in ${endpoint.region}`)
  const addresses = cluster.Hsms.flatMap(({ EniIp, State }) =>
    EniIp === undefined || State !== 'ACTIVE' ? [] : [EniIp],
  )
  if (addresses.length === 0) return E.left(`Cluster ${clusterId} has no active HSM`)
  return E.right({ hsmType: cluster.HsmType ?? 'hsm2m.medium', addresses })
}
