import { canStart } from '@hsmlab/adapter-node/local'
import { awsCommand } from '@hsmlab/base'
import { READY_MADE } from '@hsmlab/instance/facts'
import type { ClusterStatus } from '@hsmlab/operator-api'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'
import { ownShell } from '../own-shell.ts'
import type { StartSummary } from '../start-text.ts'
import { LINE_WIDTH } from '../table.ts'
import { loginOn } from './logins.ts'
import { COMMAND_MARK } from '../layout/wrap-line.ts'

/** A command to paste, with its purpose as a shell comment. */
type Try = readonly [command: string, remark: string]

/** States in which the controller does not show a cluster to clients. */
const UNNAMED = ['CREATE_IN_PROGRESS', 'UNINITIALIZED', 'INITIALIZE_IN_PROGRESS']
const NOT_YET = [...UNNAMED, 'INITIALIZED']

/** Whether clients must choose a cluster, because there are several. */
export const mustChoose = ({ status }: Pick<StartSummary, 'status'>): boolean =>
  status.clusters.filter(({ state }) => !UNNAMED.includes(state)).length > 1

const activeHsms = ({ hsms }: ClusterStatus) =>
  hsms.filter(({ state, chaos }) => state === 'ACTIVE' && chaos === 'none')

const canBeUsed = (cluster: ClusterStatus): boolean =>
  !NOT_YET.includes(cluster.state) && activeHsms(cluster).length > 0

/** The usable cluster for the examples: preferably a configured one, then the ready-made one. */
export const chosenCluster = ({ status, configured, readyMade }: StartSummary): ClusterStatus | undefined => {
  const usable = status.clusters.filter(canBeUsed)
  return (
    usable.find(({ clusterId }) => configured.pkcs11.includes(clusterId)) ??
    usable.find(({ clusterId }) => clusterId === readyMade) ??
    usable[0]
  )
}

/** Commands that select the cluster for tools that would not use it by default. */
const choosing = (started: StartSummary, clusterId: string): ReadonlyArray<Try> =>
  (['pkcs11', 'cli'] as const).flatMap((tool): ReadonlyArray<Try> => {
    const known = started.configured[tool]
    if (known.includes(clusterId) || (known.length === 0 && !mustChoose(started))) return []
    const ca = ownShell().variable('HSMLAB_DATA', `/clusters/${clusterId}/customerCA.crt`)
    const verb = known.length > 1 ? ' add-cluster' : ''
    return [
      [
        `configure-${tool}${verb} --cluster-id ${clusterId} --hsm-ca-cert ${ca}`,
        `select this cluster for ${tool === 'cli' ? 'cloudhsm-cli' : 'PKCS#11 programs'}`,
      ],
    ]
  })

/** Token keys must be on two HSMs before they can be used ("Key availability"). */
const secondHsm = (cluster: ClusterStatus): ReadonlyArray<Try> => {
  const { clusterId, availabilityZones, hsms } = cluster
  if (activeHsms(cluster).length > 1) return []
  const zone = availabilityZones.find((each) => hsms.every(({ availabilityZone }) => availabilityZone !== each))
  if (zone === undefined) return []
  const args = `cloudhsmv2 create-hsm --cluster-id ${clusterId} --availability-zone ${zone}`
  return [[awsCommand(args, ownShell().format), 'keys need a second HSM']]
}

const firstKey = (started: StartSummary, clusterId: string, module: string): Try => {
  const { username, password } = READY_MADE.cryptoUser
  const isKnown = loginOn(started, clusterId, username) === 'holds'
  const login = isKnown ? `-l -p ${username}:${password}` : '-l'
  // CloudHSM refuses the public keys that pkcs11-tool asks for by default.
  return [
    `pkcs11-tool --module ${module} ${login} --keypairgen --key-type EC:prime256v1 -a first --private`,
    isKnown ? '' : 'asks for the PIN: <crypto user>:<password>',
  ]
}

const withCluster = (started: StartSummary, cluster: ClusterStatus, folder: string): ReadonlyArray<Try> => {
  const { clusterId } = cluster
  const module = ownShell().variable('HSMLAB_PKCS11_MODULE')
  const zone = activeHsms(cluster)[0]?.availabilityZone ?? ''
  return [
    ...choosing(started, clusterId),
    ...secondHsm(cluster),
    firstKey(started, clusterId, module),
    [`pkcs11-tool --module ${module} -O`, 'list the public key'],
    ['cloudhsm-cli interactive', 'manage users and keys'],
    [`hsmlab status${folder}`, 'show zones and HSMs'],
    [`hsmlab chaos kill-az ${zone}${folder}`, `undo with: hsmlab chaos heal${folder}`],
    [`hsmlab events${folder}`, 'list what has happened'],
    [`hsmlab replay --verify${folder}`, 'compare the state and logs'],
  ]
}

const tries = (started: StartSummary, data: string | undefined): ReadonlyArray<Try> => {
  // The folder is added before the remarks are aligned.
  const folder = data === undefined ? '' : ` --data ${ownShell().word(data)}`
  const open: Try = [`hsmlab open${folder}`, 'open the web console']
  const cluster = chosenCluster(started)
  return [
    ...(started.status.console === undefined ? [] : [open]),
    [ownShell().enter(data), 'point this shell at hsmlab'],
    ...(cluster === undefined
      ? [[awsCommand('cloudhsmv2 describe-clusters', ownShell().format), 'call the AWS API'] as const]
      : withCluster(started, cluster, folder)),
  ]
}

/** The least that a user needs to go on. */
const firstTries = (started: StartSummary, data: string | undefined, isDetached: boolean): ReadonlyArray<Try> => {
  const folder = data === undefined ? '' : ` --data ${ownShell().word(data)}`
  const cluster = chosenCluster(started)
  const zone = cluster && activeHsms(cluster)[0]?.availabilityZone
  const ofCluster: ReadonlyArray<Try> =
    cluster === undefined
      ? [[awsCommand('cloudhsmv2 describe-clusters', ownShell().format), 'call the AWS API']]
      : [
          ...choosing(started, cluster.clusterId),
          ...secondHsm(cluster),
          ['cloudhsm-cli interactive', 'manage users and keys'],
          [`hsmlab chaos kill-az ${zone}${folder}`, 'cut the power of a zone'],
          [`hsmlab chaos heal${folder}`, 'bring it back'],
        ]
  return [
    [ownShell().enter(data), 'point this shell at hsmlab'],
    ...ofCluster,
    [`hsmlab events${folder}`, 'list what has happened'],
    ...(isDetached ? [[`hsmlab down${folder}`, 'stop hsmlab'] as const] : []),
  ]
}

/** hsmlab brings all the other programs with it. */
const isInstalled = ([command]: Try): boolean => {
  if (command.startsWith('pkcs11-tool ')) return canStart('pkcs11-tool') && moduleForPrograms() !== undefined
  return !command.startsWith('aws ') || canStart('aws')
}

const REMARK_COLUMN = 46

const tryText = ([command, remark]: Try): string => {
  if (remark === '') return `  ${command}`
  return command.length > REMARK_COLUMN
    ? `  ${command}  # ${remark}`
    : `  ${command.padEnd(REMARK_COLUMN)}  # ${remark}`
}

/** Example commands for the current clusters. `data` is the value of `--data`, if commands need it to find the instance. */
export const nextCommands = (
  started: StartSummary,
  data: string | undefined,
  { isBrief, isDetached }: Readonly<{ isBrief: boolean; isDetached: boolean }>,
): string =>
  (isBrief ? firstTries(started, data, isDetached) : tries(started, data))
    .filter(isInstalled)
    .map(([command, remark]): Try => [command, isBrief && tryText([command, remark]).length > LINE_WIDTH ? '' : remark])
    .map((each) => tryText(each).replace('  ', `  ${COMMAND_MARK}`))
    .join('\n')
