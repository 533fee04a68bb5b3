import * as E from 'fp-ts/lib/Either.js'
import { packageVersion } from '@hsmlab/adapter-node/local'
import { required, type RunningService } from '@hsmlab/adapter-node/service'
import { serveHealth, startComposeOperator } from '../compose/index.ts'
import { MODE_EXPECTED, readMode, readStrictMode } from '../ready-made/facts.ts'
import { describeStartFailure } from '../start-failure.ts'

type Environment = Readonly<Record<string, string | undefined>>

const NAMES = ['HSMLAB_DATA', 'HSMLAB_CONTROLLER_URL', 'HSMLAB_ENDPOINT'] as const

/** The operator under Docker Compose. It is healthy once the instance is ready. */
export const startOperatorService = async (environment: Environment): Promise<E.Either<string, RunningService>> => {
  const values: string[] = []
  for (const name of NAMES) {
    const value = required(environment, name)
    if (E.isLeft(value)) return E.left(`${value.left.name} is not set`)
    values.push(value.right)
  }
  const [folder = '', controllerUrl = '', endpoint = ''] = values
  const hostFolder = environment['HSMLAB_HOST_DATA'] || undefined
  const empty = environment['HSMLAB_EMPTY'] === 'true'
  const { HSMLAB_MODE: named = '' } = environment
  const mode = readMode(named)
  if (named !== '' && mode === undefined) return E.left(`HSMLAB_MODE: ${named}. ${MODE_EXPECTED}`)
  const strictMode = readStrictMode(environment)
  if (E.isLeft(strictMode)) return strictMode
  const consoleUrl = environment['HSMLAB_CONSOLE_URL'] || undefined
  const started = await startComposeOperator({
    folder,
    hostFolder,
    controllerUrl,
    endpoint,
    consoleUrl,
    clusterIdFile: environment['HSMLAB_CLUSTER_ID_FILE'] || undefined,
    empty,
    mode,
    ...strictMode.right,
    environment,
    composeVariables: environment['HSMLAB_COMPOSE_VARIABLES'] ?? '',
    version: packageVersion(),
  })
  if (E.isLeft(started) && started.left._tag === 'OtherMode') {
    const { clusterId, mode: kept } = started.left
    const remove = `docker compose down --volumes${hostFolder === undefined ? '' : ', and then hsmlab reset'}`
    return E.left(
      `${clusterId} is in ${kept} mode, and a cluster cannot change its mode. Unset HSMLAB_MODE, or remove all clusters and keys with: ${remove}`,
    )
  }
  if (E.isLeft(started)) return E.left(describeStartFailure(started.left, hostFolder ?? folder))
  const health = await serveHealth(environment, () => true)
  if (E.isLeft(health)) return health
  const stop = async (): Promise<void> => {
    await health.right.close()
    await started.right.close()
  }
  return E.right({ stop })
}
