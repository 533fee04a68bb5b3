import type { JSX } from 'preact'
import { clockErrors, clockNotes, isDuring, misdatesState } from '@hsmlab/audit/replay'
import { timeMoves } from '../history/past.ts'
import { faultHistory, status } from '../live.ts'
import { valueOf } from '../loadable.ts'
import { atRegionTime } from '../region-time.ts'
import { clusterInRoute, type View, view } from '../route.ts'
import { clusterIds, hasSeveralClusters, selectedCluster } from '../selected-cluster.ts'
import { span } from '../time-text.ts'
import { futureMicros, moment } from '../time.ts'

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

/** The changes of a clock that affect the selected moment of the past. */
const misdatedNotes = (): ReadonlyArray<string> => {
  const [history, at] = [valueOf(faultHistory.value), moment.value]
  if (history === undefined || at === undefined) return []
  return clockErrors(history, timeMoves.value)
    .filter((error) => misdatesState(error) && isDuring(error, atRegionTime(at)))
    .map(({ why }) => why)
}

const futureNotes = (ahead: number | undefined): ReadonlyArray<string> =>
  ahead === undefined ? [] : [`This moment lies ${span(ahead)} in the future. The logs end at the present.`]

/** The cluster selector, and the notes on the clock and the selected time. Renders nothing if neither applies. */
export const ScopeBar = (): JSX.Element | undefined => {
  const hasSelector = hasSeveralClusters.value && OF_CLUSTERS.has(view.value)
  const note = [
    ...futureNotes(futureMicros.value),
    ...clockNotes(timeMoves.value.at(-1) ?? {}),
    ...misdatedNotes(),
  ].join(' ')
  if (!hasSelector && note === '') return undefined
  return (
    <div class="bar scope">
      {hasSelector && <ClusterSelector />}
      {note !== '' && <small class="moved">{note}</small>}
    </div>
  )
}
