import { computed } from '@preact/signals'
import { clusterOfHsm } from './history/past.ts'
import { status } from './live.ts'
import { clusterInRoute } from './route.ts'

/** The clusters that exist now, followed by the deleted ones, which still have backups and audit records. */
export const clusterIds = computed<ReadonlyArray<string>>(() => [
  ...new Set([...(status.value?.clusters.map(({ clusterId }) => clusterId) ?? []), ...clusterOfHsm.value.values()]),
])

export const hasSeveralClusters = computed(() => clusterIds.value.length > 1)

/** The cluster that the views are limited to. `undefined` means all, also if the route names an unknown cluster. */
export const selectedCluster = computed(() =>
  hasSeveralClusters.value ? clusterIds.value.find((clusterId) => clusterId === clusterInRoute.value) : undefined,
)

/** Rows without a cluster, such as those of KMS, are shown only while all clusters are selected. */
export const isInSelectedCluster = ({ clusterId }: Readonly<{ clusterId?: string | undefined }>): boolean =>
  selectedCluster.value === undefined || clusterId === selectedCluster.value

/** The cluster to name in a command. `undefined` if there is only one, which is the default of every program. */
export const commandCluster = computed(() =>
  hasSeveralClusters.value ? (selectedCluster.value ?? clusterIds.value[0]) : undefined,
)

/** The name of an HSM key for its page. A restored cluster has the same handles as its source. */
export const keyNameIn = (clusterId: string | undefined, reference: string): string =>
  hasSeveralClusters.value && clusterId !== undefined ? `${clusterId}/${reference}` : reference
