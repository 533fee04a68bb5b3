import { countText } from '@hsmlab/base'
import {
  type ClusterStatus,
  type ComponentState,
  type HsmStatus,
  type InstanceStatus,
  isAnswering,
} from '@hsmlab/operator-api'
import type { Colour } from '../colour.ts'
import { narrowTable, wrapped } from '../table.ts'
import { stateText } from './diagnosis-text.ts'

const DIGEST_PREFIX_LENGTH = 6
const HEADER = ['ZONE', 'HSM', 'ADDRESS', 'STATE', 'RECORDS', 'KEYS', 'LAG', 'DIGEST']
const OF_LOGS: ReadonlySet<string | undefined> = new Set(['RECORDS', 'LAG', 'DIGEST'])

const cell = (value: number | undefined): string => (value === undefined ? '-' : String(value))

/** The observed state replaces the controller's, which may lag behind, or be the effect of another fault. */
export const stateOf = (
  { state, chaos, isOutOfReach }: HsmStatus,
  observed: ComponentState,
  colour: Colour,
): string => {
  if (chaos === 'killed') return colour.bad('killed')
  if (chaos === 'az-killed') return colour.bad('zone killed')
  if (observed !== 'ok') return stateText(observed, colour)
  if (isOutOfReach === true) return colour.good('running')
  return state === 'ACTIVE' ? colour.good(state) : state
}

const hsmRow = (hsm: HsmStatus, observed: ComponentState, colour: Colour): ReadonlyArray<string> => [
  hsm.availabilityZone,
  hsm.hsmId,
  hsm.eniIp,
  stateOf(hsm, observed, colour),
  cell(hsm.position),
  cell(hsm.keys),
  cell(hsm.lag),
  hsm.digest?.slice(0, DIGEST_PREFIX_LENGTH) ?? '-',
]

export const agreement = ({ hsms }: ClusterStatus, { diagnosis }: InstanceStatus, colour: Colour): string => {
  const digests = new Set(hsms.flatMap(({ digest }) => digest ?? []))
  if (digests.size > 1) return colour.bad('The HSMs do not hold the same keys yet.')
  if (hsms.every(({ digest }) => digest !== undefined)) return 'All HSMs hold the same keys.'
  const silent = hsms.filter((hsm) => !isAnswering(hsm, diagnosis)).length
  return silent === hsms.length
    ? 'The keys of the HSMs could not be compared.'
    : `The HSMs that answer hold the same keys; ${silent} could not be checked.`
}

const messageLines = ({ hsms }: ClusterStatus, colour: Colour): ReadonlyArray<string> => {
  const unreached = hsms.filter(({ isOutOfReach }) => isOutOfReach)
  const count = countText(unreached.length, 'HSM')
  return [
    ...hsms
      .filter((hsm) => hsm.stateMessage !== undefined && !unreached.includes(hsm))
      .map(({ hsmId, stateMessage = '' }) => `  ${hsmId}: ${colour.bad(stateMessage)}`),
    ...(unreached.length === 0 ? [] : [`  The controller cannot reach ${count}, so DescribeClusters says DEGRADED.`]),
  ]
}

export const lockLines = ({ hsms, lockedUsers = [] }: ClusterStatus, colour: Colour): ReadonlyArray<string> =>
  lockedUsers.flatMap(({ username, role, hsmIds, fix }) => {
    const where = hsmIds.length === hsms.length ? 'all HSMs' : hsmIds.join(', ')
    return [colour.bad(`  The ${role} "${username}" is locked on ${where}.`), `    Fix: ${fix}`]
  })

const usersLines = (
  { clusterId }: ClusterStatus,
  { clientClusters }: InstanceStatus,
  colour: Colour,
): ReadonlyArray<string> => {
  if (clientClusters === undefined) return []
  const tools = clientClusters.filter(({ clusterIds }) => clusterIds.includes(clusterId)).map(({ tool }) => tool)
  if (tools.length === 0) return ["  The data folder's client settings do not select this cluster."]
  return [
    `  ${colour.strong('Clients use this cluster')}: ${tools.length === clientClusters.length ? 'all' : tools.join(', ')}`,
  ]
}

export const observedState = ({ hsmId }: HsmStatus, { diagnosis }: InstanceStatus): ComponentState =>
  diagnosis?.hsms.find((each) => each.hsmId === hsmId)?.state ?? 'ok'

export const clusterWarnings = (
  { restoringBackupId: backupId }: ClusterStatus,
  colour: Colour,
): ReadonlyArray<string> => {
  const text = `  This is the clone of an unfinished restore of ${backupId}, which may have moved or disconnected the key store. If it no longer runs, repeat "hsmlab backup restore ${backupId}" with its --replace or --key.`
  return backupId === undefined ? [] : [colour.bad(wrapped(text))]
}

/** A cluster with the table of its HSMs. `isBrief` leaves out the columns about their logs. */
export const clusterText = (
  cluster: ClusterStatus,
  status: InstanceStatus,
  colour: Colour,
  isBrief = false,
): string => {
  const { clusterId, state, hsmType, mode, availabilityZones, hsms } = cluster
  const title = `${colour.strong(clusterId)}  ${state === 'ACTIVE' ? colour.good(state) : state}  ${hsmType}  ${mode}`
  const inZone = (zone: string) => hsms.filter((hsm) => hsm.availabilityZone === zone)
  const rows = [...availabilityZones].sort().flatMap((zone) => {
    const rowsOfZone = inZone(zone).map((hsm) => hsmRow(hsm, observedState(hsm, status), colour))
    return rowsOfZone.length === 0 ? [[zone, '-', '-', colour.faint('no HSM'), '-', '-', '-', '-']] : rowsOfZone
  })
  const table = narrowTable(
    [HEADER.map(colour.faint), ...rows].map((row) => row.filter((_, at) => !isBrief || !OF_LOGS.has(HEADER[at]))),
    '  ',
  )
  const summary = hsms.length < (isBrief ? 2 : 1) ? [] : [`  ${agreement(cluster, status, colour)}`]
  return [
    title,
    ...clusterWarnings(cluster, colour),
    ...usersLines(cluster, status, colour),
    table,
    ...summary,
    ...messageLines(cluster, colour),
    ...lockLines(cluster, colour),
  ].join('\n')
}
