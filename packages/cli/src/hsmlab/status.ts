import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import {
  addressText,
  type ControlClient,
  composeCommandOf,
  isOfContainers,
  isRemote,
  NOT_RUNNING,
  type InstanceAddress,
  withControl,
} from '@hsmlab/adapter-node/local'
import { isControllerStopped, lossTexts } from '@hsmlab/audit'
import { outdatedVolumes } from '@hsmlab/instance'
import {
  type ClusterStatus,
  type ComponentState,
  diskText,
  type HsmStatus,
  LOCAL_ERROR,
  isAnswering,
  type Problem,
  InstanceStatus,
} from '@hsmlab/protocol/local'
import { awsCommand, visible } from '@hsmlab/user-files'
import type { WatchOutput } from './calls/calls.ts'
import { activeFaultsText } from './chaos/faults.ts'
import { type Colour, ownCode } from './colour.ts'
import { causeText, durationText, outageTexts, stateText, systemTexts } from './diagnosis-text.ts'
import { type MovedClock, type StatusOnClock, statusOnClock } from './moved-clock.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from './outcome.ts'
import { LINE_WIDTH, narrowTable, titledTable, wrapped } from './table.ts'

const DIGEST_PREFIX_LENGTH = 6
const HEADER = ['ZONE', 'HSM', 'ADDRESS', 'STATE', 'RECORDS', 'KEYS', 'LAG', 'DIGEST']

const cell = (value: number | undefined): string => (value === undefined ? '-' : String(value))

/** The observed state replaces the controller's, which may lag behind, or be the effect of another fault. */
const stateOf = ({ state, chaos, isOutOfReach }: HsmStatus, observed: ComponentState, colour: Colour): string => {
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

const agreement = ({ hsms }: ClusterStatus, { diagnosis }: InstanceStatus, colour: Colour): string => {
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
  const count = unreached.length === 1 ? '1 HSM' : `${unreached.length} HSMs`
  return [
    ...hsms
      .filter((hsm) => hsm.stateMessage !== undefined && !unreached.includes(hsm))
      .map(({ hsmId, stateMessage = '' }) => `  ${hsmId}: ${colour.bad(stateMessage)}`),
    ...(unreached.length === 0 ? [] : [`  The controller cannot reach ${count}, so DescribeClusters says DEGRADED.`]),
  ]
}

const lockLines = ({ hsms, lockedUsers = [] }: ClusterStatus, colour: Colour): ReadonlyArray<string> =>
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

const clusterText = (cluster: ClusterStatus, status: InstanceStatus, colour: Colour): string => {
  const { clusterId, state, hsmType, mode, availabilityZones, hsms } = cluster
  const title = `${colour.strong(clusterId)}  ${state === 'ACTIVE' ? colour.good(state) : state}  ${hsmType}  ${mode}`
  const inZone = (zone: string) => hsms.filter((hsm) => hsm.availabilityZone === zone)
  const observed = (hsm: HsmStatus) => status.diagnosis?.hsms.find(({ hsmId }) => hsmId === hsm.hsmId)?.state ?? 'ok'
  const rows = [...availabilityZones].sort().flatMap((zone) => {
    const rowsOfZone = inZone(zone).map((hsm) => hsmRow(hsm, observed(hsm), colour))
    return rowsOfZone.length === 0 ? [[zone, '-', '-', colour.faint('no HSM'), '-', '-', '-', '-']] : rowsOfZone
  })
  const table = narrowTable([HEADER.map(colour.faint), ...rows], '  ')
  const summary = hsms.length === 0 ? [] : [`  ${agreement(cluster, status, colour)}`]
  const restoring = `  This is the clone of an unfinished restore of ${cluster.restoringBackupId}, which may have moved or disconnected the key store. If it no longer runs, repeat "hsmlab backup restore ${cluster.restoringBackupId}" with its --replace or --key.`
  const warnings = cluster.restoringBackupId === undefined ? [] : [colour.bad(wrapped(restoring))]
  return [
    title,
    ...warnings,
    ...usersLines(cluster, status, colour),
    table,
    ...summary,
    ...messageLines(cluster, colour),
    ...lockLines(cluster, colour),
  ].join('\n')
}

const PROGRAM_HEADER = ['PROGRAM', 'CLIENT', 'USER', 'CONNECTED', 'CALLS', 'FAILED', 'WOULD START AGAIN']

const programsText = ({ namedPrograms = [] }: InstanceStatus, colour: Colour): ReadonlyArray<string> => {
  const verdicts = { yes: colour.good('yes'), no: colour.bad('no'), unknown: 'could not check' }
  const rows = namedPrograms.map(({ name, client, users, connected, calls, failed, restart }) => [
    name,
    client,
    users.join(', ') || '-',
    ...[connected, calls, failed].map(cell),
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
  const rows = awsPrograms.map(({ name, caller = '-', calls, failed }) => [name, cell(calls), cell(failed), caller])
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

/** The text of `hsmlab status`. */
const statusText = (
  instance: InstanceAddress,
  { status, clock }: StatusOnClock,
  nowMillis: number,
  colour: Colour,
): string => {
  const up = durationText(nowMillis - status.startedAtMicros / 1000)
  const where = isRemote(instance) ? `at ${addressText(instance)}` : `data ${status.dataDirectory}`
  const except = status.allowedRules === undefined ? '' : ` except ${status.allowedRules.join(', ')}`
  const first = `hsmlab ${status.version}  pid ${status.pid}  up ${up}${status.strict === true ? '  strict' : ''}${except}`
  const clusters = status.clusters.map((cluster) => clusterText(cluster, status, colour))
  const none =
    status.controllerAway === true
      ? 'The clusters cannot be shown without an answer from the controller.'
      : `No cluster. Start hsmlab without --empty (under Compose, HSMLAB_EMPTY), or create a cluster with: ${awsCommand('cloudhsmv2 create-cluster …')}`
  const alone = status.keysInOneZone === 0 ? [] : [colour.bad(wrapped(singleZoneText(status)))]
  const wrong = activeFaultsText(status.faults, nowMillis * 1000).replaceAll(/^/gm, '  ')
  const onPurpose = status.faults.length === 0 ? [] : [`Active faults:\n${wrong}`]
  const lost = lossTexts(status).map(colour.bad)
  return [
    `${first}${first.length + where.length + 2 > LINE_WIDTH ? '\n' : '  '}${where}${status.disks === undefined ? '' : `\n${diskText(status.disks)}`}`,
    ...(status.diagnosis === undefined ? [] : outageTexts(status.diagnosis, colour)),
    ...(status.warnings ?? []).map((warning) => causeText(warning, colour, 'Warning')),
    ...(clusters.length === 0 && !isControllerStopped(status) ? [none] : clusters),
    ...systemTexts(status, nowMillis, colour),
    ...programsText(status, colour),
    ...awsProgramsText(status, colour),
    ...(status.outdatedVolumes ?? [])
      .filter((note) => !status.diagnosis?.causes.some(({ text }) => text.endsWith(note.split('\n')[0] ?? '')))
      .map((note) => colour.bad(note)),
    ...(status.forgottenProxies ?? [])
      .filter((title) => !status.hostLosses?.some(({ service, kind }) => service === title && kind === 'forgotten'))
      .map((title) => colour.bad(`${title} was forgotten: its counts of key uses are lost.`)),
    ...alone,
    ...uncheckedText(status, colour),
    ...lost,
    ...onPurpose,
    ...clock.notes,
  ].join('\n\n')
}

const statusJson = ({ status, clock }: StatusOnClock): object => ({ ...InstanceStatus.encode(status), ...clock.json })

/** Formats the errors in client settings. A PKCS#11 program would only show no slots, without a reason. */
const settingsText = (problems: ReadonlyArray<string>, colour: Colour): string =>
  problems.length === 0 ? '' : `\n\n${colour.bad('Client settings:')}\n${problems.join('\n').replaceAll(/^/gm, '  ')}`

const PROXY_MILLIS_MAX = 2000
const SETTINGS_UNCHECKED = 'A client proxy did not answer, so its settings could not be checked.'

/** Reads the errors from the data folder if it has client settings, and otherwise asks the client proxies. */
const settingsProblems = async (instance: InstanceAddress, control: ControlClient): Promise<ReadonlyArray<string>> => {
  if (!isRemote(instance) && existsSync(join(instance, 'etc'))) {
    return (await import('./settings-problems.ts')).settingsProblems(instance)
  }
  const answer = await Promise.race([
    control.call('clientSettings', {}),
    sleep(PROXY_MILLIS_MAX, undefined, { ref: false }),
  ])
  if (answer === undefined) return [SETTINGS_UNCHECKED]
  if (E.isLeft(answer)) return [`The settings could not be checked: ${answer.left.message}`]
  const { proxies, silent } = answer.right
  return [...proxies.flatMap(({ mistakes }) => mistakes), ...(silent > 0 ? [SETTINGS_UNCHECKED] : [])]
}

const runningStatus = (instance: InstanceAddress, colour: Colour): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const [answer, problems] = await Promise.all([
      control.call('status', { diagnose: true }),
      settingsProblems(instance, control),
    ])
    if (E.isLeft(answer)) return answer
    const dated = await statusOnClock(instance, answer.right)
    const text = `${statusText(instance, dated, Date.now(), colour)}${settingsText(problems, colour)}`
    return E.right(
      commandResult({ ...statusJson(dated), ...(problems.length > 0 && { settingsProblems: problems }) }, text),
    )
  })

const operatorStopped = (folder: string): ReadonlyArray<string> => [
  'The operator of hsmlab is not running, so the state of the other containers is unknown.',
  `  Start its container: ${composeCommandOf(folder, 'restart operator')}`,
  `  If the containers were removed, repeat your first start, with its variables: ${composeCommandOf(folder, 'up --wait')}`,
]

/** Compose does not start the operator while a volume is refused. The reasons are in the operator's volume. */
export const status = async (instance: InstanceAddress, colour: Colour): Promise<Outcome> => {
  const outcome = await runningStatus(instance, colour)
  if (E.isRight(outcome) || outcome.left.code !== NOT_RUNNING || isRemote(instance) || !isOfContainers(instance))
    return outcome
  const notes = (await outdatedVolumes(instance)).map(({ note }) => note)
  return E.left({ code: NOT_RUNNING, message: [...notes, ...operatorStopped(instance)].join('\n') })
}

/** The status changes with every call, and reading the clock means reading the controller's log. */
const CLOCK_MILLIS = 1000
const CLEAR_SCREEN = ownCode('H') + ownCode('2J')

/** Implements `hsmlab status --watch`: prints the status at each change, until Ctrl-C or until the instance stops. */
export const watchStatus = (
  instance: InstanceAddress,
  { print, colour, json, onStop }: WatchOutput,
  isTerminal: boolean,
): Promise<E.Either<Problem, ExitCode>> =>
  withControl(instance, async (control): Promise<E.Either<Problem, ExitCode>> => {
    onStop(control.close)
    let lastPrinted = ''
    const show = (dated: StatusOnClock): void => {
      if (json) return print(`${JSON.stringify(statusJson(dated))}\n`)
      // Compares the text at a fixed time, so that neither elapsed time nor traffic counts as a change.
      // A terminal is redrawn in place, so it also follows the counts of calls and bytes.
      const steady = <A extends Readonly<{ failed: number }>>(programs: ReadonlyArray<A> = []): ReadonlyArray<A> =>
        isTerminal ? programs : programs.map((each) => ({ ...each, calls: 0, failed: Math.sign(each.failed) }))
      const programs = {
        namedPrograms: steady(dated.status.namedPrograms),
        awsPrograms: steady(dated.status.awsPrograms),
        ...(!isTerminal && {
          disks: [],
          warnings: (dated.status.warnings ?? []).map((each) => ({ ...each, text: each.subject })),
        }),
      }
      const timeless = statusText(instance, { ...dated, status: { ...dated.status, ...programs } }, 0, colour)
      if (timeless === lastPrinted) return
      lastPrinted = timeless
      const text = statusText(instance, dated, Date.now(), colour)
      print(isTerminal ? `${CLEAR_SCREEN}${text}\n` : `${text}\n\n`)
    }
    let printing = Promise.resolve()
    let last: Readonly<{ clock: MovedClock; atMillis: number }> | undefined
    const ended = await control.call('watch', {}, (seen) => {
      printing = printing.then(async () => {
        if (last !== undefined && performance.now() - last.atMillis > CLOCK_MILLIS) last = undefined
        const dated = await statusOnClock(instance, seen, last?.clock)
        last ??= { clock: dated.clock, atMillis: performance.now() }
        return show(dated)
      })
    })
    await printing
    return E.isLeft(ended) && ended.left.code !== LOCAL_ERROR.connectionClosed ? ended : E.right(EXIT.done)
  })
