import type { HsmId } from '@hsmlab/domain'
import { allClusters, type Cluster, type Hsm, hsmsOf, stateOf } from '@hsmlab/domain/cluster'
import { rulesOfType } from '@hsmlab/domain/hsm'
import type { Metric } from '@hsmlab/ports'
import { type HsmDescription, isRunning } from '@hsmlab/protocol'
import type { Controller } from '../controller.ts'

/** `isUnhealthy` is `undefined` if the HSM's health is unknown. Only a healthy HSM in service has a `description`. */
type ObservedHsm = Readonly<{
  cluster: Cluster
  hsmId: HsmId
  isUnhealthy: boolean | undefined
  description?: HsmDescription | undefined
  isReplaced?: true
}>

const observed = (cluster: Cluster, { hsmId, state }: Hsm, { sighting }: Controller): ObservedHsm => {
  const { description, isSilent } = sighting(hsmId) ?? {}
  if (isSilent === true || state === 'DEGRADED') return { cluster, hsmId, isUnhealthy: true }
  if (description === undefined) return { cluster, hsmId, isUnhealthy: undefined }
  // A planned deletion zeroizes the HSM too.
  if (!isRunning(description)) return { cluster, hsmId, isUnhealthy: state !== 'DELETE_IN_PROGRESS' || undefined }
  return { cluster, hsmId, isUnhealthy: false, description: state === 'CREATE_IN_PROGRESS' ? undefined : description }
}

const CLOUDWATCH: Readonly<Record<string, (each: ObservedHsm) => number | undefined>> = {
  HsmUnhealthy: ({ isUnhealthy }) => (isUnhealthy === undefined ? undefined : Number(isUnhealthy)),
  HsmKeysSessionOccupied: ({ description }) => description?.sessionKeys,
  HsmKeysTokenOccupied: ({ description }) => description?.keys,
  HsmSessionCount: ({ description }) => description?.sessions,
  HsmUsersAvailable: ({ cluster, description }) =>
    description && rulesOfType(cluster.hsmType).usersMax - description.users,
}

const exportedName = (name: string): string =>
  `aws_cloudhsm_${name.replaceAll(/(?<=[a-z\d])(?=[A-Z])/g, '_').toLowerCase()}_average`

/** Maps Prometheus names to the metric names in `AWS/CloudHSM`. */
export const CLOUDWATCH_NAMES: ReadonlyMap<string, string> = new Map(
  Object.keys(CLOUDWATCH).map((name) => [exportedName(name), name]),
)

/** The number of records from the HSM's peers that it has not applied yet. */
const lagOf = (
  { cluster, hsmId: own, description }: ObservedHsm,
  all: ReadonlyArray<ObservedHsm>,
): number | undefined => {
  if (description === undefined) return undefined
  return all
    .filter((other) => other.cluster === cluster && other.hsmId !== own)
    .reduce((lag, { hsmId, description: peer }) => {
      return lag + Math.max((peer?.position ?? 0) - (description.lag[hsmId] ?? 0), 0)
    }, 0)
}

/**
 * The metrics that AWS publishes for every HSM ("Getting CloudWatch metrics for AWS CloudHSM"), named as by Prometheus' CloudWatch
 * exporter, and the controller's own metrics.
 */
export const controllerMetrics = (controller: Controller): ReadonlyArray<Metric> => {
  const { plane, position } = controller.state()
  const clusters = allClusters(plane).filter(({ phase }) => phase !== 'DELETED')
  const broken = controller.recentlyBroken()
  const seen = clusters.flatMap((cluster): ReadonlyArray<ObservedHsm> => [
    ...hsmsOf(cluster).map((hsm) => observed(cluster, hsm, controller)),
    ...broken.flatMap((hsmId) =>
      hsmId in cluster.gone ? { cluster, hsmId, isUnhealthy: true, isReplaced: true as const } : [],
    ),
  ])
  const ofEach = (name: string, help: string, valueOf: (each: ObservedHsm) => number | undefined): Metric => ({
    name,
    help,
    type: 'gauge',
    samples: seen.flatMap((each) => {
      const value = valueOf(each)
      const labels = {
        cluster_id: each.cluster.clusterId,
        hsm_id: each.hsmId,
        ...(each.isReplaced && { replaced: 'true' }),
      }
      return value === undefined ? [] : [{ labels, value }]
    }),
  })
  return [
    ...Object.entries(CLOUDWATCH).map(([name, valueOf]) =>
      ofEach(exportedName(name), `CloudWatch metric AWS/CloudHSM ${name}.`, valueOf),
    ),
    ofEach('hsmlab_hsm_sync_lag_records', 'Records of its peers that the HSM has not applied yet.', (each) =>
      lagOf(each, seen),
    ),
    {
      name: 'hsmlab_cluster_state',
      help: 'State of each cluster, as in DescribeClusters.',
      type: 'gauge',
      samples: clusters.map((cluster) => ({
        labels: { cluster_id: cluster.clusterId, state: stateOf(cluster, controller.showsTransitions) },
        value: 1,
      })),
    },
    {
      name: 'hsmlab_controller_log_records',
      help: "Records on the controller's log.",
      type: 'gauge',
      samples: [{ labels: {}, value: position }],
    },
  ]
}
