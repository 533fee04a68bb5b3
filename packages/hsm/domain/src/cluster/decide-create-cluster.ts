import * as E from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'
import { chooseSource } from './choose-source.ts'
import { clustersOf, type ControlPlane } from './cluster.ts'
import type { Decision, Limits } from './decision.ts'
import { HSM_TYPES } from './hsm-types.ts'
import type * as M from './messages.ts'

type CreateCluster = Extract<M.ClusterRequest, { type: 'CreateCluster' }>
type Refusal = Tagged<M.ClusterRejection['_tag']> & M.ClusterRejection

/** The mode of the new cluster. hsm2m.medium requires an explicit mode, and hsm1.medium supports only FIPS. */
const modeOf = (
  { hsmType, mode, networkType }: CreateCluster,
  { allowsRetiredTypes = false }: Limits,
): E.Either<Refusal, M.ClusterMode> => {
  const rule = HSM_TYPES[hsmType]
  if (rule === undefined) return E.left({ _tag: 'HsmTypeUnknown', hsmType, known: Object.keys(HSM_TYPES) })
  if (rule.isRetired && !allowsRetiredTypes) return E.left({ _tag: 'HsmTypeRetired', hsmType })
  const chosen = mode ?? rule.defaultMode
  if (chosen === undefined) return E.left({ _tag: 'ModeRequired', hsmType })
  if (!rule.modes.includes(chosen)) return E.left({ _tag: 'ModeUnsupported', hsmType, mode: chosen })
  if (!rule.networkTypes.includes(networkType)) return E.left({ _tag: 'NetworkTypeUnsupported', hsmType, networkType })
  return E.right(chosen)
}

/** All subnets must belong to the VPC, with at most one in each zone. */
const chosenSubnets = ({ subnetIds, vpc }: CreateCluster): E.Either<Refusal, ReadonlyArray<M.Subnet>> => {
  const chosen: M.Subnet[] = []
  for (const subnetId of subnetIds) {
    const subnet = vpc.subnets.find((known) => known.subnetId === subnetId)
    if (subnet === undefined) return E.left({ _tag: 'SubnetNotFound', subnetId, known: vpc.subnets })
    const { availabilityZone } = subnet
    if (chosen.some((other) => other.availabilityZone === availabilityZone)) {
      return E.left({ _tag: 'SubnetsShareZone', availabilityZone })
    }
    chosen.push(subnet)
  }
  return E.right(chosen)
}

/** CreateCluster is not idempotent: each call creates a cluster (API Reference: CreateCluster). */
export const decideCreateCluster = (command: CreateCluster, plane: ControlPlane, limits: Limits): Decision => {
  const { at, account, region, clusterId, hsmType, networkType, vpc, securityGroup, backupRetentionDays, tags } =
    command
  if (clusterId in plane.clusters) return E.left({ _tag: 'IdTaken', id: clusterId })
  const mode = modeOf(command, limits)
  if (E.isLeft(mode)) return mode
  const subnets = chosenSubnets(command)
  if (E.isLeft(subnets)) return subnets
  const source = chooseSource(command, mode.right, plane)
  if (E.isLeft(source)) return source
  const count = clustersOf(plane, command).filter(({ phase }) => phase !== 'DELETED').length
  if (count >= limits.clustersPerRegion)
    return E.left({ _tag: 'ClusterLimitExceeded', limit: limits.clustersPerRegion })
  const event: M.ClusterEvent = {
    type: 'ClusterCreationStarted',
    account,
    region,
    clusterId,
    hsmType,
    mode: mode.right,
    networkType,
    vpcId: vpc.vpcId,
    subnets: subnets.right,
    securityGroup,
    backupRetentionDays,
    tags,
    ...(source.right === undefined ? {} : { source: source.right }),
  }
  return E.right([{ at, event }])
}
