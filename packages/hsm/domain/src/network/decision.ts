import * as E from 'fp-ts/lib/Either.js'
import type { ControlPlane } from '../cluster/cluster.ts'
import type { AccountRegion } from '../cluster/messages.ts'
import type { NetworkCommand, NetworkEvent, NetworkRejection, NetworkRequest, NetworkResource } from './messages.ts'
import type { Networks, OwnedVpc } from './networks.ts'

export type CommandOf<Type extends NetworkRequest['type']> = Extract<NetworkCommand, { type: Type }>

/** The state, including the default resources of the command's Regions. */
export type NetworkContext = Readonly<{ networks: Networks; plane: ControlPlane }>

export type NetworkDecision = E.Either<NetworkRejection, ReadonlyArray<NetworkEvent>>

export const events = (...decided: ReadonlyArray<NetworkEvent>): NetworkDecision => E.right(decided)

export const refused = (rejection: NetworkRejection): E.Either<NetworkRejection, never> => E.left(rejection)

export const notFound = (resource: NetworkResource, id: string): E.Either<NetworkRejection, never> =>
  refused({ _tag: 'ResourceNotFound', resource, id })

export const inUse = (resource: NetworkResource, id: string): E.Either<NetworkRejection, never> =>
  refused({ _tag: 'ResourceInUse', resource, id })

/** Finds the caller's own resource by id. Resources of other accounts are not found. */
export const ownOf = <A extends AccountRegion>(
  all: Readonly<Record<string, A>>,
  { account, region }: AccountRegion,
  resource: NetworkResource,
  id: string,
): E.Either<NetworkRejection, A> => {
  const one = all[id]
  return one?.account === account && one.region === region ? E.right(one) : notFound(resource, id)
}

export const ownVpc = (
  { networks }: NetworkContext,
  accountRegion: AccountRegion,
  vpcId: string,
): E.Either<NetworkRejection, OwnedVpc> => ownOf(networks.vpcs, accountRegion, 'vpc', vpcId)

/** Default quotas of Amazon VPC and AWS RAM, for an account and Region. */
export const LIMITS = {
  vpc: 5,
  subnet: 200,
  group: 2500,
  rule: 60,
  peering: 50,
  routeTable: 200,
  route: 50,
  internetGateway: 5,
  /** On AWS, this quota applies to each zone. */
  natGateway: 5,
  address: 5,
  interface: 5000,
  acl: 200,
  /** For each direction. */
  aclEntry: 20,
  tag: 50,
  share: 5000,
} as const

export const overLimit = (what: keyof typeof LIMITS, count: number): E.Either<NetworkRejection, never> | undefined =>
  count <= LIMITS[what] ? undefined : refused({ _tag: 'ResourceLimitExceeded', resource: what, limit: LIMITS[what] })
