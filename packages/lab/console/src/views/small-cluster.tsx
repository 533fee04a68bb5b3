import type { JSX } from 'preact'
import { countText, groupedCountText } from '@hsmlab/base'
import type { Call } from '../operator/http-calls.ts'
import { Curve } from '../components/curve.tsx'
import { isMeasured, newestOf } from '../rates.ts'
import { clustersInView, type DrawnHsm, hsmsInView } from '../clusters-in-view.ts'
import { endText, faultsOf } from '../faults-in-view.ts'
import { programSeconds } from '../programs-in-view.ts'
import { isLive, viewedMicros } from '../time.ts'
import { ClusterLine } from '../components/cluster-name.tsx'
import { hasSeveralClusters } from '../selected-cluster.ts'
import { BreakOrHeal } from './break-or-heal.tsx'

const Hsm = ({ hsm, clusterId, call }: Readonly<{ hsm: DrawnHsm; clusterId: string; call: Call }>): JSX.Element => {
  const { hsmId, availabilityZone, condition, tone, keys } = hsm
  const [fault] = faultsOf(hsm)
  const second = newestOf(hsmId)
  const name = hasSeveralClusters.value ? `${availabilityZone} of ${clusterId}` : availabilityZone
  return (
    <section class="item" aria-label={name}>
      <div class="row">
        <h2>{availabilityZone}</h2>
        <span class={`dot ${tone}`}>{condition}</span>
      </div>
      <ClusterLine clusterId={clusterId} />
      <div class="row">
        {fault === undefined ? (
          <small class="f">
            {keys !== undefined && groupedCountText(keys, 'key')}
            {keys !== undefined && second !== undefined && `, ${groupedCountText(second.calls, 'call')}/s`}
          </small>
        ) : (
          <small class="purpose">{endText(fault)}</small>
        )}
        {isLive.value && <BreakOrHeal hsm={hsm} call={call} />}
      </div>
    </section>
  )
}

/** A compact view of the cluster next to an exercise: the total call rate, and each HSM with its fault button. */
export const SmallCluster = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const seconds = programSeconds.value
  const calls = seconds.at(-1)?.calls ?? 0
  return (
    <aside class="card small-cluster" aria-label="The cluster">
      <div class="item">
        <div class="row">
          <h2>All programs</h2>
          <b>{isMeasured.value ? `${calls.toLocaleString('en')}/s` : '–'}</b>
        </div>
        <Curve
          seconds={seconds}
          top={Math.max(1, ...seconds.map((second) => second.calls))}
          endMicros={viewedMicros.value}
          where={hsmsInView.value.flatMap(({ hsmId, availabilityZone }) => [hsmId, availabilityZone])}
          label={`${countText(calls, 'call')} a second`}
        />
      </div>
      {clustersInView.value?.flatMap(({ clusterId, hsms }) =>
        hsms.map((hsm) => <Hsm key={hsm.hsmId} hsm={hsm} clusterId={clusterId} call={call} />),
      )}
      {hsmsInView.value.length === 0 && (
        <p class="item f">{clustersInView.value === undefined ? 'The HSMs are not known yet.' : 'No HSM yet.'}</p>
      )}
    </aside>
  )
}
