import { type Environment, type InstanceAddress, system } from '@hsmlab/adapter-node/local'
import { isControllerStopped, lossTexts } from '@hsmlab/audit'
import { countText, visible } from '@hsmlab/base'
import type { ClusterLogins, ClusterStatus, InstanceFile, InstanceStatus } from '@hsmlab/operator-api'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'
import { rulesOffText } from '@hsmlab/ports'
import { verbatim } from './colour.ts'
import { loginRows } from './start/logins.ts'
import { chosenCluster, mustChoose, nextCommands } from './start/next-commands.ts'
import { npmPrograms } from './start/npm-programs.ts'
import { typedDataFolder, typedPath } from './start/typed-paths.ts'
import type { MovedClock } from './moved-clock.ts'
import { ownShell } from './own-shell.ts'
import { textTable } from './table.ts'

const TITLE_WIDTH = 'AWS endpoint'.length

/** The details of a started instance that `up` prints. */
export type StartSummary = Readonly<{
  instance: InstanceFile
  status: InstanceStatus
  /** A link that opens the console once. */
  consoleLink: string | undefined
  clock: MovedClock
  /** Whether the ready-made users can still log in with their initial passwords. */
  logins: ReadonlyArray<ClusterLogins>
  /** Ids of the clusters that were chosen with `configure-pkcs11` and `configure-cli`. */
  configured: Readonly<Record<'pkcs11' | 'cli', ReadonlyArray<string>>>
  /** The client switches that differ from their defaults, written as options of `up`. */
  switches: ReadonlyArray<string>
  /** Id of the ready-made cluster, if there is one. */
  readyMade: string | undefined
  readyMillis: number
  dataDirectory: string
}>

const clusterText = ({ clusterId, state, mode, hsms }: ClusterStatus, isBrief: boolean): string => {
  const zones = [...new Set(hsms.map(({ availabilityZone }) => availabilityZone))].sort()
  const where = isBrief ? countText(zones.length, 'zone') : zones.join(', ')
  return `${clusterId}  ${state}  ${mode === 'FIPS' ? '' : `${mode}  `}${hsms.length === 0 ? 'no HSM' : `${countText(hsms.length, 'HSM')} in ${where}`}`
}

/** A brief screen has only the cluster of its examples. */
const clusterRows = (started: StartSummary, isBrief: boolean): ReadonlyArray<ReadonlyArray<string>> => {
  const { clusters } = started.status
  if (clusters[0] === undefined) return [['Cluster', isControllerStopped(started.status) ? 'not known' : 'none yet']]
  const shown = isBrief ? [chosenCluster(started) ?? clusters[0]] : clusters
  const more = clusters.length - shown.length
  return [
    ...shown.flatMap((cluster) => [
      ['Cluster', clusterText(cluster, isBrief)],
      ...loginRows(started, cluster, isBrief),
    ]),
    ...(more === 0 ? [] : [['Not shown', countText(more, 'other cluster')]]),
  ]
}

/** With several clusters, programs use the first active one until another one is chosen. */
const choiceRows = (started: StartSummary): ReadonlyArray<ReadonlyArray<string>> => {
  if (!mustChoose(started)) return []
  const { pkcs11 } = started.configured
  const { clusters } = started.status
  const first = clusters.find(({ state }) => state === 'ACTIVE') ?? clusters[0]
  const used = pkcs11.length === 0 ? `${first?.clusterId}` : pkcs11.join(', ')
  return [['Programs', `use ${used}; choose another with: configure-pkcs11 --cluster-id ID`]]
}

/** Explains why `--empty` has no effect on a data folder with clusters. */
const notEmpty = ({ status: { clusters }, dataDirectory }: StartSummary): string => {
  const what = clusters.length === 1 ? `the cluster ${clusters[0]?.clusterId}` : `${clusters.length} clusters`
  return `Not empty: ${dataDirectory} has ${what}, started as before. To start over: hsmlab reset --stop\n`
}

/** How `up` was called. */
type Invocation = Readonly<{
  empty: boolean | undefined
  mode: string | undefined
  hsms?: number | undefined
  /** The first value of `--region`. */
  region?: string | undefined
  settingsFile: string | undefined
  environment: Environment
  /** The instance that commands select without `--data`. */
  defaultInstance: InstanceAddress
  /** Leaves out what `hsmlab env` sets, and most examples. */
  isBrief: boolean
  isDetached: boolean
}>

const pathHint = (environment: Environment): ReadonlyArray<string> => {
  const programs = npmPrograms(environment)
  if (programs === undefined) return []
  return [`If your shell does not find hsmlab, first run:\n  ${ownShell().addToPath(typedPath(programs, environment))}`]
}

/** The output of `up` when the instance is ready. Its example commands can be pasted into a shell. */
export const startText = (started: StartSummary, invocation: Invocation): string => {
  const { empty = false, mode, settingsFile, environment, defaultInstance, isBrief, isDetached } = invocation
  const { instance, status, readyMillis, dataDirectory } = started
  const { region = instance.region } = invocation
  const module = moduleForPrograms()
  const socket = `${system.sockets.areFiles ? 'P11_KIT_SERVER_ADDRESS=unix:path' : 'HSMLAB_PKCS11_SOCKET'}=${instance.pkcs11Socket}`
  const facts = [
    ['AWS endpoint', instance.endpoint],
    ...(started.consoleLink === undefined ? [] : [['Console', started.consoleLink]]),
    [
      'Region',
      region === instance.region
        ? region
        : `${instance.region}, which this folder keeps. For the home Region ${region}, use a new folder.`,
    ],
    ...(isBrief ? [] : [['PKCS#11', socket]]),
    ...(instance.network === undefined ? [] : [['Network', `PKCS#11 and cloudhsm-cli at ${instance.network}`]]),
    ...(isBrief && module !== undefined ? [] : [['Module', module ?? `none. ${system.libraries.cure}`]]),
    ...clusterRows(started, isBrief),
    ...choiceRows(started),
    ...(started.switches.length === 0 ? [] : [['Switches', started.switches.join(' ')]]),
    ['Data', isBrief ? typedPath(dataDirectory, environment) : dataDirectory],
    ...(settingsFile === undefined ? [] : [['Settings', settingsFile]]),
  ]
  const first = empty && status.clusters.length > 0 ? notEmpty(started) : ''
  const unused =
    empty && mode !== undefined ? `--empty makes no cluster, so give --mode ${mode} to create-cluster.\n` : ''
  const isOtherCount =
    invocation.hsms !== undefined && !status.clusters.some(({ hsms }) => hsms.length === invocation.hsms)
  const count = isOtherCount
    ? `--hsms ${invocation.hsms} is not used, because this start has created no cluster.\n`
    : ''
  const title = `hsmlab ${status.version} is ready (pid ${instance.pid}, ${Math.round(readyMillis)} ms)`
  const next = nextCommands(started, typedDataFolder(dataDirectory, defaultInstance, environment), invocation)
  const lead =
    isBrief && !isDetached ? 'hsmlab runs until Ctrl-C. Try in another shell, in this folder' : 'Try in this folder'
  return [
    `${first}${unused}${count}${title}`,
    // A long path would make the layout put each value below its title.
    isBrief
      ? facts
          .map(([title = '', value = '']) => `  ${title.padEnd(TITLE_WIDTH)}  ${verbatim(visible(value))}`)
          .join('\n')
      : textTable(facts, '  '),
    ...[rulesOffText(status.rulesOff) ?? []].flat(),
    ...lossTexts(status),
    ...started.clock.notes,
    ...pathHint(environment),
    `${lead}:\n${next}`,
  ].join('\n\n')
}

/** The output of `up --json`. */
export const startedJson = ({ instance, status, consoleLink, clock, readyMillis, dataDirectory }: StartSummary) => ({
  ...instance,
  ...clock.json,
  ...(consoleLink !== undefined && { console: consoleLink }),
  version: status.version,
  dataDirectory,
  readyMillis: Math.round(readyMillis),
  clusters: status.clusters.map(({ clusterId, state }) => ({ clusterId, state })),
  ...(status.rulesOff && { rulesOff: status.rulesOff }),
  ...(status.auditLost && { auditLost: status.auditLost }),
  ...(status.auditRepairs && { auditRepairs: status.auditRepairs }),
  ...(status.callsLost && { callsLost: status.callsLost }),
  ...(status.logProblems && { logProblems: status.logProblems }),
  ...(status.hostLosses && { hostLosses: status.hostLosses }),
  ...(status.logRepairs && { logRepairs: status.logRepairs }),
})
