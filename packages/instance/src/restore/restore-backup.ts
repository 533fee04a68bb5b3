import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  isOfContainers,
  isRemote,
  NOT_RUNNING,
  readInstanceFile,
  withControl,
  withStandInFolder,
} from '@hsmlab/adapter-node/local'
import { compareBackup, obstacleOf } from '@hsmlab/audit'
import type { AsyncResult } from '@hsmlab/protocol/local'
import { awsApiClient } from '../ready-made/aws-api-client.ts'
import { cleanUp, resume } from './left-clones.ts'
import { type Replacement, replaceCluster } from './replace-cluster.ts'
import { type KeyRestore, restoreKey } from './restore-key.ts'
import { type OpenSession, orFail, problemOf, RestoreFailure, type RestoreRequest } from './session.ts'

export type Restored = KeyRestore | (Replacement & Readonly<{ backupId: string }>)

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
