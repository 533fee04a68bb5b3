import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  type Environment,
  type InstanceAddress,
  isOfContainers,
  isRemote,
  NOT_RUNNING,
  readInstanceFile,
  withControl,
  withStandInFolder,
} from '@hsmlab/adapter-node/local'
import { type BackupComparison, compareBackup, controlPlaneOf, isClone, isLiving, obstacleOf } from '@hsmlab/audit'
import { type AccountRegion, allClusters } from '@hsmlab/domain/cluster'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import { awsApiClient } from '../ready-made/aws-api-client.ts'
import { finishReplacement, type Replacement, replaceCluster, TAGS, undoClone } from './replace-cluster.ts'
import { type KeyRestore, restoreKey } from './restore-key.ts'
import { orFail, RestoreFailure, type RestoreStep, type Session } from './session.ts'

export type RestoreRequest = Readonly<{
  instance: InstanceAddress
  /** A backup's id, or `latest`. */
  backup: string
  clusterId?: string | undefined
  /** The label or reference of the key to bring back. Without it, the cluster is replaced. */
  key?: string | undefined
  /** Has the logins of `cloudhsm-cli`, and the AWS credentials for an instance with IAM. */
  environment: Environment
  signal?: AbortSignal | undefined
  /** Asked after the checks, before the first change of a replacement. */
  confirm?: (comparison: BackupComparison) => AsyncResult<void>
  onStep?: (step: RestoreStep) => void
  /** Gets a sentence when the restore turns to cleaning up. */
  onNote?: (text: string) => void
}>

export type Restored = KeyRestore | (Replacement & Readonly<{ backupId: string }>)

type OpenSession = (scope: AccountRegion) => Session

const RUN_AGAIN = 'Remove the cause, and run the same command again'

const problemOf = (error: unknown): Problem => {
  if (error instanceof RestoreFailure) return { code: error.code, message: error.message }
  throw error
}

const sessionsOf = async (request: RestoreRequest, folder: string, control: ControlClient): Promise<OpenSession> => {
  const { environment, signal, onStep } = request
  const file = await readInstanceFile(folder)
  if (file === undefined) throw new RestoreFailure(NOT_RUNNING, `hsmlab is not running on ${folder}.`)
  // The file has the host's address of the endpoint, which the operator's container cannot reach.
  const endpoint = (isOfContainers(folder) && environment['HSMLAB_CONTROLLER_URL']) || file.endpoint
  const hasIam = !orFail(await control.call('env', {})).variables.some(({ name }) => name === 'AWS_ACCESS_KEY_ID')
  const {
    AWS_ACCESS_KEY_ID: accessKeyId = '',
    AWS_SECRET_ACCESS_KEY: secretAccessKey = '',
    AWS_SESSION_TOKEN: sessionToken,
  } = environment
  if (hasIam && (accessKeyId === '' || secretAccessKey === ''))
    throw new RestoreFailure(
      'CredentialsMissing',
      'This instance checks IAM policies. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.',
    )
  const key = hasIam ? { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) } : undefined
  return ({ account, region }) => {
    const api = awsApiClient({ endpoint, account, region, userAgent: 'hsmlab-backup' }, key)
    return {
      account,
      region,
      folder,
      control,
      api,
      environment,
      signal,
      onStep: (name, detail) => onStep?.({ name, detail }),
    }
  }
}

const clonesOf = async ({ instance }: RestoreRequest) => {
  const plane = orFail(await controlPlaneOf(instance))
  const clones = allClusters(plane).filter((cluster) => isClone(cluster) && isLiving(cluster))
  return { plane, clones, final: clones.find(({ tags }) => tags.some(({ key }) => key === TAGS.final)) }
}

/** Ends the restores that a killed process has left. Returns the result of one that was past its point of no return. */
const resume = async (request: RestoreRequest, open: OpenSession): Promise<Restored | undefined> => {
  const { plane, clones, final } = await clonesOf(request)
  for (const clone of clones.filter((each) => each !== final)) {
    request.onNote?.(`An earlier restore has left the clone ${clone.clusterId}. Removing it.`)
    await undoClone({ ...open(clone), signal: undefined }, clone.clusterId)
  }
  if (final === undefined) return undefined
  const backupId = final.source?.backupId ?? ''
  request.onNote?.(`An earlier restore of ${backupId} was past its point of no return. Finishing it.`)
  const replacement = await finishReplacement({ ...open(final), signal: undefined }, plane, final.clusterId)
  if (request.key === undefined && [backupId, 'latest'].includes(request.backup)) return { backupId, ...replacement }
  const way = replacement.finalBackupId === undefined ? '' : ` Its previous state is in ${replacement.finalBackupId}.`
  throw new RestoreFailure(
    'ClusterReplaced',
    `The cluster is now ${final.clusterId}, in the state of ${backupId}.${way} This command has not begun. Run it again if you still need it.`,
  )
}

/** Removes the clone of a failed restore, and says which state is left. */
const cleanUp = async (request: RestoreRequest, open: OpenSession, { code, message }: Problem): Promise<Problem> => {
  try {
    const {
      clones: [clone],
      final,
    } = await clonesOf(request)
    if (clone === undefined) return { code, message }
    if (final !== undefined)
      return {
        code,
        message: `${message}\n${final.clusterId} has begun to replace the original. ${RUN_AGAIN} to finish.`,
      }
    request.onNote?.(`Removing the clone ${clone.clusterId}.`)
    await undoClone({ ...open(clone), signal: undefined }, clone.clusterId)
    return { code, message: `${message}\nThe clone is removed, and the original stays in use.` }
  } catch (error) {
    return {
      code: 'NotCleanedUp',
      message: `${message}\nA clone may be left: ${problemOf(error).message}\n${RUN_AGAIN} to clean up.`,
    }
  }
}

const restore = async (request: RestoreRequest, folder: string, control: ControlClient): AsyncResult<Restored> => {
  const { instance, clusterId, key, confirm } = request
  orFail(await control.call('lockRestore', {}))
  const open = await sessionsOf(request, folder, control)
  const resumed = await resume(request, open)
  if (resumed !== undefined) return E.right(resumed)
  const comparison = orFail(await compareBackup(instance, request.backup, clusterId))
  const { backupId } = comparison.backup
  const obstacle = obstacleOf(comparison.backup)
  if (obstacle !== undefined) return E.left(obstacle)
  const session = open(comparison.backup)
  try {
    if (key !== undefined)
      return E.right(
        await restoreKey(session, comparison, key, async () =>
          orFail(await compareBackup(instance, backupId, clusterId)),
        ),
      )
    const confirmed = async (): Promise<void> => confirm && orFail(await confirm(comparison))
    return E.right({ backupId, ...(await replaceCluster(session, comparison, confirmed)) })
  } catch (error) {
    return E.left(await cleanUp(request, open, problemOf(error)))
  }
}

/**
 * Restores a key or a cluster from a backup, with the calls that a customer would make on AWS. After a failure or an abort, the original is
 * unchanged and no clone is left, or else the message says what remains.
 */
export const restoreBackup = (request: RestoreRequest): AsyncResult<Restored> =>
  withControl(request.instance, (control) => {
    const inFolder = (folder: string): AsyncResult<Restored> =>
      restore(request, folder, control).catch((error: unknown) => E.left(problemOf(error)))
    return isRemote(request.instance) ? withStandInFolder(request.instance, inFolder) : inFolder(request.instance)
  })
