import type { JSX } from 'preact'
import { hasSeveralClusters } from '../selected-cluster.ts'

type Props = Readonly<{ clusterId?: string | undefined }>

/** The heading of the cluster column, if there are several clusters. */
export const clusterHeads = (): ReadonlyArray<Readonly<{ text: string; isOptional: true }>> =>
  hasSeveralClusters.value ? [{ text: 'Cluster', isOptional: true }] : []

export const ClusterCell = ({ clusterId }: Props): JSX.Element | undefined =>
  hasSeveralClusters.value ? (
    <td class="opt m" title={clusterId}>
      {clusterId?.replace('cluster-', '')}
    </td>
  ) : undefined

/** Replaces the cluster column in a narrow window. */
export const NarrowCluster = ({ clusterId }: Props): JSX.Element | undefined =>
  hasSeveralClusters.value && clusterId !== undefined ? <small class="narrow f cut">{clusterId}</small> : undefined

/** The cluster on a line of its own, if there are several. */
export const ClusterLine = ({ clusterId }: Props): JSX.Element | undefined =>
  hasSeveralClusters.value && clusterId !== undefined ? <p class="m f">{clusterId}</p> : undefined
