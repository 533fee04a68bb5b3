import type { JSX } from 'preact'
import { clockNotes } from '@hsmlab/audit/replay'
import { timeMoves } from '../history/past.ts'
import { status } from '../live.ts'
import { clusterInRoute, type View, view } from '../route.ts'
import { clusterIds, hasSeveralClusters, selectedCluster } from '../selected-cluster.ts'

/** The views that the cluster selector limits. */
const OF_CLUSTERS: ReadonlySet<View> = new Set([
  'region',
  'metrics',
  'keys',
  'users',
  'backups',
  'audit',
  'findings',
  'scenarios',
  'learn',
])

const isDeleted = (id: string): boolean =>
  status.value !== undefined &&
  status.value.controllerAway !== true &&
  !status.value.clusters.some(({ clusterId, state }) => clusterId === id && state !== 'DELETED')

const ClusterSelector = (): JSX.Element => (
  <select
    aria-label="Cluster"
    value={selectedCluster.value ?? ''}
    onChange={({ currentTarget }) => (clusterInRoute.value = currentTarget.value)}
  >
    <option value="">{`All ${clusterIds.value.length} clusters`}</option>
    {clusterIds.value.map((id) => (
      <option key={id} value={id}>
        {isDeleted(id) ? `${id} (deleted)` : id}
      </option>
    ))}
  </select>
)

/** The cluster selector and the notice of a moved clock. Renders nothing if neither applies. */
export const ScopeBar = (): JSX.Element | undefined => {
  const hasSelector = hasSeveralClusters.value && OF_CLUSTERS.has(view.value)
  const [note] = clockNotes(timeMoves.value.at(-1) ?? {})
  if (!hasSelector && note === undefined) return undefined
  return (
    <div class="bar scope">
      {hasSelector && <ClusterSelector />}
      {note !== undefined && <small class="moved">{note}</small>}
    </div>
  )
}
