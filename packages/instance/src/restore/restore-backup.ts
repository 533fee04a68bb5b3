import { dirname } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { nodeCertificateVerifier } from '@hsmlab/adapter-node'
import {
  clientConfigurationPath,
  clientFiles,
  connectToInstance,
  type ControlClient,
  type Environment,
  type InstanceAddress,
  isOfContainers,
  isRemote,
  namedPath,
  NOT_RUNNING,
  readInstanceFile,
  readPemFile,
  withControl,
  withStandInFolder,
} from '@hsmlab/adapter-node/local'
import { compareBackup, controlPlaneOf, lastContents } from '@hsmlab/audit'
import { configurationOf } from '@hsmlab/client'
import { type AsyncResult, CLIENT_METHODS } from '@hsmlab/operator-api'
import { awsApiClient } from '../ready-made/aws-api-client.ts'
import { type Restored, type ResultRequest, runRestore } from './run-restore.ts'
import { orFail, problemOf, RestoreFailure, type RestorePorts } from './session.ts'

/** Takes the lock for restores, which ends with `control`. `folder` has the instance's sockets. */
const portsOf = async (
  instance: InstanceAddress,
  folder: string,
  control: ControlClient,
  environment: Environment,
): Promise<RestorePorts> => {
  orFail(await control.call('lockRestore', {}))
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
  const named = environment['CLOUDHSM_CONFIG_FILENAME'] || undefined
  const cliSettings: RestorePorts['cliSettings'] = async () => {
    const own = await configurationOf(clientFiles(folder, named), 'cli')
    const { client_cert_path, client_key_path } =
      own?.clusters.find(({ cluster }) => cluster.client_cert_path)?.cluster ?? {}
    return { path: named ?? clientConfigurationPath(folder, 'cli'), client_cert_path, client_key_path }
  }
  return {
    control,
    aws: ({ account, region }) => awsApiClient({ endpoint, account, region, userAgent: 'hsmlab-backup' }, key),
    connect: () => connectToInstance(folder, ({ clientSocket }) => clientSocket, CLIENT_METHODS),
    cliSettings,
    isCliTrusted: async (anchors) => {
      const { path, client_cert_path: file } = await cliSettings()
      const pem = file === undefined ? undefined : await readPemFile(namedPath(file, dirname(path)), 'certificate')
      // The validity dates depend on the instance's clock, and are left to the login.
      const isSignedBy = (anchor: string): boolean => {
        if (pem === undefined || E.isLeft(pem)) return false
        const result = nodeCertificateVerifier.verifyClient(pem.right, anchor, Date.now() * 1000)
        return E.isRight(result) || ['CertificateExpired', 'CertificateNotYetValid'].includes(result.left._tag)
      }
      return anchors.some(isSignedBy)
    },
    plane: () => controlPlaneOf(instance),
    compare: (backup, clusterId) => compareBackup(instance, backup, clusterId),
    lastContents: (clusterId, cloneId) => lastContents(instance, clusterId, cloneId),
  }
}

/** Runs `runRestore` on a running instance. */
export const restoreBackup = ({
  instance,
  ...request
}: ResultRequest & Readonly<{ instance: InstanceAddress }>): AsyncResult<Restored> =>
  withControl(instance, (control) => {
    const inFolder = (folder: string): AsyncResult<Restored> =>
      portsOf(instance, folder, control, request.environment).then(
        (ports) => runRestore(request, ports),
        (error: unknown) => E.left(problemOf(error)),
      )
    return isRemote(instance) ? withStandInFolder(instance, inFolder) : inFolder(instance)
  })
