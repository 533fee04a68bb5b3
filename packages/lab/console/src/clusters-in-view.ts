import { computed } from '@preact/signals'
import type { HsmStatus } from '@hsmlab/operator-api'
import { clusterCondition, HSM_DOWN, type HsmCondition, hsmCondition } from './diagnosis-texts.ts'
import { historyView } from './history/past.ts'
import type { HistoryView } from './history/history-view.ts'
import { status } from './live.ts'
import { faultsOf } from './faults-in-view.ts'
import { isLive } from './time.ts'
import { isInSelectedCluster } from './selected-cluster.ts'

/** An HSM at the selected time. Lag and digest are not available for past times. */
export type DrawnHsm = Pick<
  HsmStatus,
  'hsmId' | 'availabilityZone' | 'eniIp' | 'keys' | 'position' | 'lag' | 'digest'
> &
  HsmCondition &
  Readonly<{ isZoneDown: boolean; users?: number }>

export type DrawnZone = Readonly<{
  name: string
  subnet: Readonly<{ subnetId: string; cidr: string }> | undefined
  hsms: ReadonlyArray<DrawnHsm>
}>

export type DrawnCluster = Readonly<
  Record<'clusterId' | 'state' | 'hsmType' | 'mode', string> & {
    restoringBackupId?: string | undefined
    zones: ReadonlyArray<DrawnZone>
    hsms: ReadonlyArray<DrawnHsm>
  }
>

type ReplayedCluster = HistoryView['clusters'][number]

export const hsmNow = (hsm: HsmStatus): DrawnHsm => {
  const diagnosis = status.value?.diagnosis
  const node = diagnosis?.services.find(({ name }) => name === `hsm-node-${hsm.availabilityZone}`)
  return { ...hsm, ...hsmCondition(hsm, diagnosis), isZoneDown: hsm.chaos === 'az-killed' || node?.state === 'down' }
}

const drawnHsmOfReplay = (hsm: ReplayedCluster['hsms'][number]): DrawnHsm => {
  const folded = historyView.value?.hsms.find(({ hsmId }) => hsmId === hsm.hsmId)
  const names = faultsOf(hsm).map(({ fault }) => fault.fault)
  const isZoneDown = names.includes('kill-az')
  const isActive = hsm.state === 'ACTIVE'
  return {
    ...hsm,
    isZoneDown,
    ...(isZoneDown || names.includes('kill-hsm')
      ? HSM_DOWN
      : { condition: hsm.state, tone: isActive ? '' : 'mid', isAnswering: isActive }),
    ...(folded && { keys: folded.keys, position: folded.records, users: folded.users }),
  }
}

const drawn = (
  { clusterId, state, hsmType, mode, restoringBackupId }: Omit<DrawnCluster, 'zones' | 'hsms'>,
  zoneNames: ReadonlyArray<string>,
  hsms: ReadonlyArray<DrawnHsm>,
): DrawnCluster => {
  const subnets = historyView.value?.clusters.find((each) => each.clusterId === clusterId)?.subnets
  const zones = zoneNames.toSorted().map((name) => ({
    name,
    subnet: subnets?.find(({ availabilityZone }) => availabilityZone === name),
    hsms: hsms.filter(({ availabilityZone }) => availabilityZone === name),
  }))
  return { clusterId, state, hsmType, mode, restoringBackupId, zones, hsms: zones.flatMap((zone) => zone.hsms) }
}

/** The selected clusters at the selected time: from the live status for the present, and from the logs for the past. `undefined` if unknown. */
export const clustersInView = computed<ReadonlyArray<DrawnCluster> | undefined>(() => {
  if (isLive.value) {
    if (status.value?.controllerAway === true) return undefined
    return status.value?.clusters
      .filter(isInSelectedCluster)
      .map((cluster) =>
        drawn(
          { ...cluster, state: clusterCondition(cluster.state, cluster.hsms) },
          cluster.availabilityZones,
          cluster.hsms.map(hsmNow),
        ),
      )
  }
  return historyView.value?.clusters
    .filter(({ state }) => state !== 'DELETED')
    .filter(isInSelectedCluster)
    .map((cluster) =>
      drawn(
        cluster,
        cluster.subnets.map(({ availabilityZone }) => availabilityZone),
        cluster.hsms.map(drawnHsmOfReplay),
      ),
    )
})

export const hsmsInView = computed(() => (clustersInView.value ?? []).flatMap(({ hsms }) => hsms))
