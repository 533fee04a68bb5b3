/** The status on a terminal. Its top may scroll away, so healthy details are counted, and outages come last. */

import { countText, visible } from '@hsmlab/base'
import {
  type ActiveFault,
  type ClusterStatus,
  type Diagnosis,
  diskText,
  effectsOf,
  type InstanceStatus,
  isAnswering,
  isAtFault,
  type OutageCause,
  STATE_LABELS,
} from '@hsmlab/operator-api'
import { activeFaultsText } from '../chaos/faults.ts'
import type { Colour } from '../colour.ts'
import { agreement, clusterText, clusterWarnings, lockLines, observedState, stateOf } from './cluster-text.ts'
import { auditText, causeText, durationText } from './diagnosis-text.ts'
import {
  healthyVerdict,
  noClusterTexts,
  problemTexts,
  type StatusView,
  titleText,
  warningTexts,
} from './status-text.ts'

/** The tables of more HSMs do not fit on a screen. */
const TABLE_ROWS_MAX = 9

const foldedCluster = (cluster: ClusterStatus, status: InstanceStatus, colour: Colour): string => {
  const { clusterId, state, hsms } = cluster
  const count = hsms.filter((hsm) => isAnswering(hsm, status.diagnosis)).length
  const unhealthy = hsms.flatMap((hsm) => {
    const observed = observedState(hsm, status)
    const isUp = hsm.chaos === 'none' && observed === 'ok'
    if (isUp && hsm.state === 'ACTIVE') return []
    const message = isUp && hsm.stateMessage !== undefined ? `. ${hsm.stateMessage}` : ''
    return `  ${hsm.hsmId} in ${hsm.availabilityZone}: ${stateOf(hsm, observed, colour)}${message}`
  })
  return [
    `${colour.strong(clusterId)}  ${state}  HSMs that answer: ${count} of ${hsms.length}`,
    ...clusterWarnings(cluster, colour),
    ...unhealthy,
    ...(count < 2 ? [] : [`  ${agreement(cluster, status, colour)}`]),
    ...lockLines(cluster, colour),
  ].join('\n')
}

/** An outage names the components that are at fault. */
const okText = (components: Diagnosis['services' | 'natsServers'], noun: string): string => {
  const others = components.flatMap(({ name, state }) =>
    state === 'ok' || isAtFault(state) ? [] : `${name}: ${STATE_LABELS[state]}`,
  )
  const count = components.filter(({ state }) => state === 'ok').length
  return `${count} of ${countText(components.length, noun)} ok${others.length === 0 ? '' : ` (${others.join(', ')})`}`
}

const serviceLines = ({ services, diagnosis }: InstanceStatus): ReadonlyArray<string> => {
  if (services === undefined || diagnosis === undefined) return []
  const lag = diagnosis.auditLag?.records === 0 ? '' : ` ${auditText(diagnosis)}`
  return [`${okText(diagnosis.services, 'service')}, ${okText(diagnosis.natsServers, 'NATS server')}.${lag}`]
}

/** During an outage, its own cause and fix apply to all programs. */
const programLines = (
  { namedPrograms = [], awsPrograms = [] }: InstanceStatus,
  hasOutage: boolean,
): ReadonlyArray<string> => {
  const all = [...namedPrograms, ...awsPrograms]
  if (all.length === 0) return []
  const failing = all.filter(({ failed }) => failed > 0).length
  const calls = failing === 0 ? 'No call has failed.' : `${failing} had failed calls. See: hsmlab why`
  const restarts = (['no', 'unknown'] as const).flatMap((verdict) => {
    const own = namedPrograms.filter(({ restart }) => restart.verdict === verdict)
    const reasons = own.flatMap(({ restart: { cause, fix } }) =>
      [cause ?? [], fix === undefined ? [] : `Fix: ${fix}`].flat(),
    )
    const names = own.map(({ name }) => name).join(', ')
    const title = `A restart of ${names} ${verdict === 'no' ? 'would fail' : 'could not be checked'}.`
    return own.length === 0
      ? []
      : [`  ${title}`, ...(hasOutage ? [] : [...new Set(reasons)].map((line) => `    ${line}`))]
  })
  return [`${countText(all.length, 'program')} used hsmlab recently. ${calls}`, ...restarts.map(visible)]
}

const outageText = (
  cause: OutageCause,
  faults: ReadonlyArray<ActiveFault>,
  { nowMillis, colour }: StatusView,
): string => {
  const fault = faults.find(({ id }) => id === cause.faultId)
  if (fault === undefined) return causeText(cause, colour)
  const age = durationText(nowMillis - fault.sinceMicros / 1000)
  const end =
    fault.untilMicros === undefined ? '' : ` It ends in ${durationText(fault.untilMicros / 1000 - nowMillis)}.`
  return [
    causeText({ text: cause.text }, colour),
    `  Cause: the fault "${fault.text}", injected ${age} ago.${end}`,
    `  Fix: hsmlab chaos heal ${fault.id}`,
  ].join('\n')
}

const effectLines = ({ capabilities }: Diagnosis, colour: Colour): ReadonlyArray<string> => {
  const paint = { yes: colour.good, no: colour.bad, partly: colour.strong, unknown: colour.strong }
  return effectsOf(capabilities).map(({ verdict, label, text, details }) =>
    [paint[verdict](`${label}:`), text, ...details].join(' '),
  )
}

export const briefStatusText = (view: StatusView): string => {
  const { status, clock, nowMillis, colour } = view
  const { clusters, disks, diagnosis, faults } = status
  const causes = diagnosis?.causes ?? []
  const hasOutage = causes.length > 0
  const isLimited = diagnosis?.capabilities.some(({ verdict }) => verdict !== 'yes') === true
  const isFolded = hasOutage || clusters.flatMap(({ hsms }) => hsms).length > TABLE_ROWS_MAX
  const others = faults.filter(({ id }) => !causes.some(({ faultId }) => faultId === id))
  const faultsTitle = others.length < faults.length ? 'Other active faults:' : 'Active faults:'
  const paragraphs = [
    [titleText(view), ...(disks === undefined || hasOutage ? [] : [diskText(disks)])],
    [
      ...(status.controllerAway === true && status.unchecked !== undefined ? [] : noClusterTexts(status)),
      ...clusters.map((cluster) =>
        isFolded ? foldedCluster(cluster, status, colour) : clusterText(cluster, status, colour, true),
      ),
      ...serviceLines(status),
      ...programLines(status, hasOutage),
    ],
    [...clock.notes, ...warningTexts(view), ...problemTexts(view)],
    others.length === 0 ? [] : [faultsTitle, activeFaultsText(others, nowMillis * 1000).replaceAll(/^/gm, '  ')],
    diagnosis !== undefined && (hasOutage || isLimited) ? effectLines(diagnosis, colour) : [],
    hasOutage ? causes.map((cause) => outageText(cause, faults, view)) : healthyVerdict(view),
    causes.length > 2 && faults.length > 1
      ? [`${causes.length} outages. To end all injected faults: hsmlab chaos heal`]
      : [],
  ]
  return paragraphs.flatMap((lines) => (lines.length === 0 ? [] : lines.join('\n'))).join('\n\n')
}
