import * as E from 'fp-ts/lib/Either.js'
import { pinoLogger } from '@hsmlab/adapter-node'
import { type Environment, logPath, packageVersion, readListenAddress } from '@hsmlab/adapter-node/local'
import {
  dataFolderProblem,
  type NatsCredentialOptions,
  prepareSharedFolder,
  readNatsCredentials,
  watchCrashes,
} from '@hsmlab/instance'
import { type JoinedService, type JoinOptions, startJoined } from '@hsmlab/instance/join'
import type { Problem } from '@hsmlab/operator-api'

type JoinRequest = Pick<
  JoinOptions,
  'dataDirectory' | 'token' | 'switches' | 'host' | 'port' | 'metricsPort' | 'restore'
> &
  NatsCredentialOptions &
  Readonly<{ listen?: string; share?: string; environment: Environment; log: (text: string) => void }>

const PROGRESS_STEP_BYTES = 64 * 2 ** 20

/** Starts the service that a token grants, or the service that previously joined with this data folder. */
export const startJoinedHere = async (request: JoinRequest): Promise<E.Either<Problem, JoinedService>> => {
  const { dataDirectory, environment, listen, log } = request
  const nats = await readNatsCredentials(request, environment)
  if (E.isLeft(nats)) return nats
  const problem = await dataFolderProblem(dataDirectory)
  if (problem !== undefined) return E.left(problem)
  const sharedFolder = await prepareSharedFolder(request.share ?? environment['HSMLAB_SHARE'])
  if (E.isLeft(sharedFolder)) return sharedFolder
  const logger = pinoLogger({ level: 'info', destination: logPath(dataDirectory) })
  await watchCrashes(dataDirectory, logger)
  let reportedBytes = 0
  return startJoined({
    ...request,
    nats: nats.right,
    listen: listen === undefined ? undefined : readListenAddress(listen),
    sharedFolder: sharedFolder.right,
    runtimeDirectory: environment['XDG_RUNTIME_DIR'],
    version: packageVersion(),
    logger,
    progress: (bytes) => {
      if (bytes - reportedBytes < PROGRESS_STEP_BYTES) return
      reportedBytes = bytes
      log(`Moving the service's files: ${Math.round(bytes / 2 ** 20)} MiB so far.\n`)
    },
  })
}
