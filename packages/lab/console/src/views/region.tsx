import type { JSX } from 'preact'
import { STATE_LABELS } from '@hsmlab/operator-api'
import { toneOf } from '../diagnosis-texts.ts'
import { makeCluster, STATUS } from '../commands.ts'
import type { Call } from '../operator/http-calls.ts'
import { status } from '../live.ts'
import { Command } from '../components/command.tsx'
import { Head } from '../components/head.tsx'
import { Why } from '../components/why.tsx'
import { secondsOf } from '../rates.ts'
import { commandOfMoment } from '../region-time.ts'
import { hrefOf } from '../route.ts'
import { type DrawnCluster, type DrawnZone, clustersInView } from '../clusters-in-view.ts'
import { hasSeveralClusters } from '../selected-cluster.ts'
import { isLive } from '../time.ts'
import { Faults } from './faults.tsx'
import { Happened } from './happened.tsx'
import { HsmCard } from './hsm-card.tsx'
import { KeyStore, storesOf } from './key-stores.tsx'
import { ProxyLink, StoreLink } from './link.tsx'
import { NamedPrograms } from './named-programs.tsx'
import { Outage } from './outage.tsx'
import { Programs } from './programs.tsx'
import { Services } from './services.tsx'
import { Summary } from './summary.tsx'

const isDown = (hsms: DrawnZone['hsms']): boolean => hsms.some(({ isZoneDown }) => isZoneDown)

const Zone = ({
  zone: { name, subnet, hsms },
  clusterId,
  top,
  hasStore,
  call,
}: Readonly<{ zone: DrawnZone; clusterId: string; top: number; hasStore: boolean; call: Call }>): JSX.Element => (
  <div class={isDown(hsms) ? 'down' : ''}>
    <div class="links">
      {hsms.map((hsm) => (
        <ProxyLink key={hsm.hsmId} hsm={hsm} />
      ))}
    </div>
    <section class="zone" aria-label={hasSeveralClusters.value ? `${name} of ${clusterId}` : name}>
      <header>
        <h2>{name}</h2>
        {isDown(hsms) && <b class="bad">zone down</b>}
        {subnet && !isDown(hsms) && (
          <small class="f" title={subnet.subnetId}>
            subnet {subnet.cidr}
          </small>
        )}
      </header>
      {hsms.map((hsm) => (
        <HsmCard key={hsm.hsmId} hsm={hsm} top={top} call={call} />
      ))}
      {hsms.length === 0 && <p class="f">No HSM</p>}
    </section>
    <div class="links of-store">{hasStore && hsms.map((hsm) => <StoreLink key={hsm.hsmId} hsm={hsm} />)}</div>
  </div>
)

const Cluster = ({ cluster, call }: Readonly<{ cluster: DrawnCluster; call: Call }>): JSX.Element => {
  const { clusterId, state, hsmType, mode, restoringBackupId, zones, hsms } = cluster
  const clone = restoringBackupId === undefined ? '' : `, clone of a restore of ${restoringBackupId}`
  const top = Math.max(1, ...hsms.flatMap(({ hsmId }) => secondsOf(hsmId).map(({ calls }) => calls)))
  const stores = storesOf(clusterId)
  const hasStore = stores.some(({ connection }) => connection === 'CONNECTED')
  return (
    <section class="cluster" aria-label={clusterId}>
      <div class="proxy card">
        <div class="row wraps">
          <span>
            <b>Client proxy</b> <span class="f">gives each call to an HSM that answers</span>
          </span>
          <span>
            <span class="m">{clusterId}</span> <span class="f">{`${state}, ${hsmType}, ${mode}${clone}`}</span>
          </span>
        </div>
        <Why subject="figures" word="proxy" />
        <Why subject="cluster" word={state} />
      </div>
      <div class="zones">
        {zones.map((zone) => (
          <Zone key={zone.name} zone={zone} clusterId={clusterId} top={top} hasStore={hasStore} call={call} />
        ))}
      </div>
      {stores.map((store) => (
        <KeyStore key={store.storeId} store={store} />
      ))}
    </section>
  )
}

const NoCluster = (): JSX.Element => (
  <section class="card pane">
    <p>Create one with the AWS CLI, an SDK or Terraform, and watch it appear here:</p>
    <Command text={makeCluster(status.value?.dataDirectory ?? '.hsmlab')} />
    <p>
      <a href={hrefOf('learn', 'make-a-cluster')}>This exercise</a> has the steps that follow.
    </p>
  </section>
)

/** The other services still observe the HSMs. */
const WithoutController = (): JSX.Element => (
  <section class="card pane" aria-label="HSMs">
    <p class="f">The clusters cannot be shown without an answer from the controller.</p>
    {status.value?.diagnosis?.hsms.map(({ hsmId, state }) => (
      <p key={hsmId}>
        <span class="m">{hsmId}</span> <span class={`dot ${toneOf(state)}`}>{STATE_LABELS[state]}</span>
      </p>
    ))}
  </section>
)

const regionsOf = (clusters: ReadonlyArray<DrawnCluster>): string =>
  [...new Set(clusters.flatMap(({ zones }) => zones.map(({ name }) => name.slice(0, -1))))].join(', ') || 'Region'

/** The overview: programs, zones, HSMs, key stores and their connections, with injected faults and recent events. */
export const Region = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const clusters = clustersInView.value
  return (
    <>
      <Head title={regionsOf(clusters ?? [])} command={commandOfMoment(STATUS)} isOverview>
        <Summary />
      </Head>
      <Services />
      <div class="region">
        <div>
          {clusters?.length === 0 ? isLive.value && <NoCluster /> : <Programs />}
          {isLive.value && status.value?.controllerAway === true && <WithoutController />}
          {clusters?.map((cluster) => (
            <Cluster key={cluster.clusterId} cluster={cluster} call={call} />
          ))}
        </div>
        <aside>
          <Outage />
          <NamedPrograms />
          <Faults call={call} />
          <Happened />
        </aside>
      </div>
    </>
  )
}
