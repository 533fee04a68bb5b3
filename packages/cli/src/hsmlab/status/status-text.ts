import { addressText, type InstanceAddress, isRemote } from '@hsmlab/adapter-node/local'
import { isControllerStopped, lossTexts } from '@hsmlab/audit'
import { awsCommand, countText, visible } from '@hsmlab/base'
import { diskText, type InstanceStatus } from '@hsmlab/operator-api'
import { rulesOffText } from '@hsmlab/ports'
import { activeFaultsText } from '../chaos/faults.ts'
import type { Colour } from '../colour.ts'
import type { StatusOnClock } from '../moved-clock.ts'
import { LINE_WIDTH, titledTable, wrapped } from '../table.ts'
import { clusterText } from './cluster-text.ts'
import { causeText, durationText, outageTexts, systemTexts } from './diagnosis-text.ts'

/** The input of the texts of `hsmlab status`. `settingsProblems`: the errors in the client settings. */
export type StatusView = StatusOnClock &
  Readonly<{ instance: InstanceAddress; settingsProblems: ReadonlyArray<string>; nowMillis: number; colour: Colour }>

const PROGRAM_HEADER = ['PROGRAM', 'CLIENT', 'USER', 'CONNECTED', 'CALLS', 'FAILED', 'RESTART']

const programsText = ({ namedPrograms = [] }: InstanceStatus, colour: Colour): ReadonlyArray<string> => {
  const verdicts = { yes: colour.good('would work'), no: colour.bad('would fail'), unknown: 'could not check' }
  const rows = namedPrograms.map(({ name, client, users, connected, calls, failed, restart }) => [
    name,
    client,
    users.join(', ') || '-',
    ...[connected, calls, failed].map(String),
    verdicts[restart.verdict],
  ])
  const reasons = namedPrograms.flatMap(({ name, restart: { cause, fix } }) => [
    ...(cause === undefined ? [] : [`  ${name}: ${cause}`]),
    ...(fix === undefined ? [] : [`    Fix: ${fix}`]),
  ])
  const table = titledTable([PROGRAM_HEADER.map(colour.faint), ...rows], '  ')
  return rows.length === 0 ? [] : [[colour.strong('Programs'), table, ...reasons.map(visible).map(wrapped)].join('\n')]
}

const awsProgramsText = ({ awsPrograms = [] }: InstanceStatus, colour: Colour): ReadonlyArray<string> => {
  const rows = awsPrograms.map(({ name, caller = '-', calls, failed }) => [name, String(calls), String(failed), caller])
  const failures = awsPrograms.flatMap(({ name, lastFailure }) =>
    lastFailure ? [`  ${name}: ${lastFailure.call} failed with ${lastFailure.code}.`] : [],
  )
  const notes = failures.length === 0 ? [] : [...failures.map(visible).map(wrapped), '  For the cause: hsmlab why']
  const table = titledTable([['PROGRAM', 'CALLS', 'FAILED', 'CALLER'].map(colour.faint), ...rows], '  ')
  return rows.length === 0 ? [] : [[colour.strong('AWS clients'), table, ...notes].join('\n')]
}

/** Lists the information that is missing because a service did not answer. */
const uncheckedText = ({ unchecked = [] }: InstanceStatus, colour: Colour): ReadonlyArray<string> => {
  const lines = unchecked.map(({ service, subject }) => wrapped(`  ${subject} (no response from ${service})`))
  return lines.length === 0 ? [] : [[colour.bad('Could not be checked:'), ...lines].join('\n')]
}

const singleZoneText = ({ keysInOneZone, clusters }: InstanceStatus): string =>
  clusters.some(({ hsms }) => hsms.some(({ digest }) => digest === undefined))
    ? `Keys that only one running zone has: ${keysInOneZone}. The HSMs that are down may have further copies.`
    : `Keys in one zone only, which would be lost with it: ${keysInOneZone}`

export const titleText = ({ instance, status, nowMillis }: StatusView): string => {
  const up = durationText(nowMillis - status.startedAtMicros / 1000)
  const where = isRemote(instance) ? `at ${addressText(instance)}` : `data ${status.dataDirectory}`
  const except = status.allowedRules === undefined ? '' : ` except ${status.allowedRules.join(', ')}`
  const rulesOff = rulesOffText(status.rulesOff)
  const first = `hsmlab ${status.version}  pid ${status.pid}  up ${up}${status.strict === true ? `  strict${except}` : ''}`
  return `${first}${first.length + where.length + 2 > LINE_WIDTH ? '\n' : '  '}${where}${rulesOff === undefined ? '' : `\n${rulesOff}`}`
}

export const noClusterTexts = (status: InstanceStatus): ReadonlyArray<string> => {
  const none =
    status.controllerAway === true
      ? 'The clusters cannot be shown without an answer from the controller.'
      : `No cluster. Start hsmlab without --empty (under Compose, HSMLAB_EMPTY), or create a cluster with: ${awsCommand('cloudhsmv2 create-cluster …')}`
  return status.clusters.length === 0 && !isControllerStopped(status) ? [none] : []
}

export const warningTexts = ({ status, colour }: StatusView): ReadonlyArray<string> =>
  (status.warnings ?? []).map((warning) => causeText(warning, colour, 'Warning'))

/** A PKCS#11 program would only show no slots, without a reason. */
const settingsTexts = ({ settingsProblems: problems, colour }: StatusView): ReadonlyArray<string> =>
  problems.length === 0 ? [] : [`${colour.bad('Client settings:')}\n${problems.join('\n').replaceAll(/^/gm, '  ')}`]

/** Losses, risks of a loss, and missing answers. */
export const problemTexts = (view: StatusView): ReadonlyArray<string> => {
  const { status, colour } = view
  return [
    ...(status.outdatedVolumes ?? [])
      .filter((note) => !status.diagnosis?.causes.some(({ text }) => text.endsWith(note.split('\n')[0] ?? '')))
      .map((note) => colour.bad(note)),
    ...(status.forgottenProxies ?? [])
      .filter((title) => !status.hostLosses?.some(({ service, kind }) => service === title && kind === 'forgotten'))
      .map((title) => colour.bad(`${title} was forgotten: its counts of key uses are lost.`)),
    ...(status.keysInOneZone === 0 ? [] : [colour.bad(wrapped(singleZoneText(status)))]),
    ...uncheckedText(status, colour),
    ...lossTexts(status).map(colour.bad),
    ...settingsTexts(view),
  ]
}

/** The last line of a status without an outage. */
export const healthyVerdict = (view: StatusView): ReadonlyArray<string> => {
  const { diagnosis, faults, clusters, namedPrograms = [] } = view.status
  if (diagnosis === undefined || diagnosis.causes.length > 0) return []
  const isTroubled =
    warningTexts(view).length + problemTexts(view).length > 0 ||
    diagnosis.capabilities.some(({ verdict }) => verdict !== 'yes') ||
    diagnosis.services.some(({ state }) => state !== 'ok') ||
    namedPrograms.some(({ restart }) => restart.verdict !== 'yes') ||
    clusters.some(({ state, lockedUsers = [] }) => state === 'DEGRADED' || lockedUsers.length > 0)
  const effective = faults.filter(({ isTargetRemoved }) => isTargetRemoved !== true).length
  const active = effective === 0 ? '' : ` ${countText(effective, 'injected fault')} can still affect calls.`
  return [`No outage was found.${isTroubled ? ' The lines above report other problems.' : ''}${active}`]
}

/** The whole status, for a pipe and for `--all`. */
export const statusText = (view: StatusView): string => {
  const { status, clock, nowMillis, colour } = view
  const faults = activeFaultsText(status.faults, nowMillis * 1000).replaceAll(/^/gm, '  ')
  return [
    `${titleText(view)}${status.disks === undefined ? '' : `\n${diskText(status.disks)}`}`,
    ...(status.diagnosis === undefined ? [] : outageTexts(status.diagnosis, colour)),
    ...warningTexts(view),
    ...noClusterTexts(status),
    ...status.clusters.map((cluster) => clusterText(cluster, status, colour)),
    ...systemTexts(status, nowMillis, colour),
    ...programsText(status, colour),
    ...awsProgramsText(status, colour),
    ...problemTexts(view),
    ...(status.faults.length === 0 ? [] : [`Active faults:\n${faults}`]),
    ...clock.notes,
    ...healthyVerdict(view),
  ].join('\n\n')
}
