import * as E from 'fp-ts/lib/Either.js'
import { numberKey, smallListing } from '@hsmlab/aws-kit'
import type { AvailabilityZone, ClusterId } from '@hsmlab/domain'
import { type Cluster, type HsmReference, readBackupReference, stateOf, type Tag } from '@hsmlab/domain/cluster'
import type { AwsError } from '@hsmlab/aws-front'
import { describeCluster, describeHsm, INITIALIZING, withCluster } from './describe-cluster.ts'
import { matchesFilters, readFilters } from './filters.ts'
import { toApiOutcome, invalid, type OperationHandler } from './outcome.ts'
import { cloudHsmPage } from './page.ts'
import { retentionDays } from './retention.ts'
import { readTags } from './tags.ts'

const PAGE_SIZE_DEFAULT = 25

export const createCluster: OperationHandler<'CreateCluster'> = async (controller, accountRegion, input) => {
  const backupRetentionDays = retentionDays(input.BackupRetentionPolicy)
  if (E.isLeft(backupRetentionDays)) return backupRetentionDays
  const tags: E.Either<AwsError, ReadonlyArray<Tag>> = readTags(input.TagList)
  if (E.isLeft(tags)) return tags
  const source = input.SourceBackupId
  const created = await controller.createCluster(accountRegion, {
    hsmType: input.HsmType,
    mode: input.Mode,
    networkType: input.NetworkType,
    subnetIds: [...new Set(input.SubnetIds)],
    backupRetentionDays: backupRetentionDays.right,
    tags: tags.right,
    source: source === undefined ? undefined : readBackupReference(source),
  })
  return toApiOutcome(created, withCluster(controller))
}

export const createHsm: OperationHandler<'CreateHsm'> = async (controller, accountRegion, input) => {
  const created = await controller.createHsm(accountRegion, {
    clusterId: input.ClusterId as ClusterId,
    availabilityZone: input.AvailabilityZone as AvailabilityZone,
    ipAddress: input.IpAddress,
  })
  return toApiOutcome(created, ({ cluster, hsmId }) => {
    const hsm = cluster.hsms[hsmId]
    return { Hsm: hsm === undefined ? undefined : describeHsm(cluster, hsm) }
  })
}

export const initializeCluster: OperationHandler<'InitializeCluster'> = async (controller, accountRegion, input) => {
  const initialized = await controller.initializeCluster(accountRegion, {
    clusterId: input.ClusterId as ClusterId,
    signedCert: input.SignedCert,
    trustAnchor: input.TrustAnchor,
  })
  return toApiOutcome(initialized, (cluster) => ({ State: stateOf(cluster), StateMessage: INITIALIZING }))
}

export const deleteHsm: OperationHandler<'DeleteHsm'> = async (controller, accountRegion, input) => {
  const named = (['HsmId', 'EniId', 'EniIp'] as const).flatMap((by): ReadonlyArray<HsmReference> => {
    const value = input[by]
    return value === undefined ? [] : [{ by, value }]
  })
  const [which] = named
  if (which === undefined || named.length > 1) return invalid('Specify exactly one of HsmId, EniId and EniIp.')
  const deleted = await controller.deleteHsm(accountRegion, { clusterId: input.ClusterId as ClusterId, which })
  return toApiOutcome(deleted, ({ hsmId }) => ({ HsmId: hsmId }))
}

export const deleteCluster: OperationHandler<'DeleteCluster'> = async (controller, accountRegion, input) =>
  toApiOutcome(
    await controller.deleteCluster(accountRegion, { clusterId: input.ClusterId as ClusterId }),
    withCluster(controller),
  )

/** API Reference: DescribeClusters, `Filters`. */
const FILTER_KEYS = ['clusterIds', 'vpcIds', 'states'] as const

const oldestFirst = ({ createdAt, clusterId }: Cluster): string => `${numberKey(createdAt)} ${clusterId}`

export const describeClusters: OperationHandler<'DescribeClusters'> = async (controller, accountRegion, input) => {
  const filters = readFilters(input.Filters, FILTER_KEYS)
  if (E.isLeft(filters)) return filters
  const { showsTransitions } = controller
  const chosen = controller.clusters(accountRegion).filter((cluster) => {
    const { clusterId, vpcId } = cluster
    const states = stateOf(cluster, showsTransitions)
    return matchesFilters(filters.right, { clusterIds: clusterId, vpcIds: vpcId, states })
  })
  const page = cloudHsmPage('clusters', smallListing(chosen, oldestFirst), input, PAGE_SIZE_DEFAULT)
  if (E.isLeft(page)) return page
  const { items, nextToken } = page.right
  return E.right({
    Clusters: items.map((cluster) => describeCluster(cluster, showsTransitions)),
    NextToken: nextToken,
  })
}
