import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { pinoLogger } from '@hsmlab/adapter-node'
import { forwardSocket } from '@hsmlab/adapter-node/link'
import {
  composeCommandOf,
  composeProjectOf,
  type Environment,
  systemReason,
  takePidFile,
  writeWholeFile,
} from '@hsmlab/adapter-node/local'
import { type ClusterMode, regionWarning } from '@hsmlab/domain/cluster'
import { defaultRulesOff, type Leniency, type Logger, rulesOffText } from '@hsmlab/ports'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { instanceFileOf } from '../data-folder/instance-file.ts'
import { type Instance, keepInstance } from '../data-folder/instance-folder.ts'
import { openLinks } from '../hosts/open-links.ts'
import { type Operator, startOperator, untilLinked } from '../operator/start-operator.ts'
import { clientProxy } from '../services/client-proxy.ts'
import { derivedOwnKey } from '../services/open-iam.ts'
import { titleOf } from '../services/service.ts'
import type { StartFailure } from '../start-failure.ts'
import { strictVariables } from '../strict-mode.ts'
import { natsSettings, nkeySeedOf, OPERATOR_AT, OWN_SOCKETS } from './containers.ts'
import { natsCa } from './nats-certificates.ts'
import { openPreparedVolume } from './prepare-volumes.ts'
import { readUserSetUp, recordFixtures, wereFixturesCreated } from './user-set-up.ts'

export type ComposeOptions = Readonly<{
  /** The operator's volume. */
  folder: string
  /** If set, all services mount this host folder as their volume, and programs on the host use its sockets. */
  hostFolder: string | undefined
  /** The URLs of the AWS API from this container and from the host. */
  controllerUrl: string
  endpoint: string
  /** The URL at which the host publishes the console. Without it there is no console. */
  consoleUrl?: string | undefined
  /** The file in which users' containers find the id of the ready-made cluster. */
  clusterIdFile?: string | undefined
  empty: boolean
  /** The mode of the ready-made cluster. */
  mode?: ClusterMode | undefined
  strict?: boolean | undefined
  allowedRules?: ReadonlyArray<Leniency> | undefined
  /** The variables that name the user's fixtures and IAM file. */
  environment: Environment
  /** The variables of docker-compose.yml, as lines of `NAME=value`. */
  composeVariables?: string | undefined
  version: string
}>

/** The port of the console in its container. */
const CONSOLE_PORT = 4581

/** Further client proxies can join from containers on the composition's networks. */
const linksOf = async (instance: Instance, options: ComposeOptions, hasIam: boolean, logger: Logger) => {
  const { folder, hostFolder, version, controllerUrl } = options
  const secrets = { ca: (await natsCa(folder)).certificate, nkeySeed: await nkeySeedOf(folder, clientProxy) }
  const { nats, variables } = natsSettings(instance.region, clientProxy, secrets)
  return openLinks({
    instance,
    logger,
    version,
    joinAt: OPERATOR_AT,
    inContainers: hostFolder === undefined ? instance.services.map(titleOf) : [],
    settings: () => ({
      nats,
      variables: { ...variables, ...strictVariables(options) },
    }),
    shell: () => ({ endpoint: controllerUrl, hasIam }),
  })
}

/** Starts the operator for Docker Compose. It supervises no processes: the services connect to it. */
export const startComposeOperator = async (options: ComposeOptions): Promise<E.Either<StartFailure, Operator>> => {
  const { folder, hostFolder, consoleUrl } = options
  const logger = pinoLogger({ level: 'info' })
  const closers: Closers = []
  const held = await takePidFile(join(folder, 'pid'))
  if (E.isLeft(held)) return held
  closers.push(held.right.release)
  const opened = await openPreparedVolume(folder)
  if (E.isLeft(opened)) return abandon(closers, opened.left)
  const warning = regionWarning(opened.right.region)
  if (warning !== undefined) logger.log('warn', warning)
  const rulesOff = rulesOffText(defaultRulesOff(options))
  if (rulesOff !== undefined) logger.log('warn', rulesOff)
  const setUp = await readUserSetUp(options.environment, opened.right.region)
  if (E.isLeft(setUp)) return abandon(closers, { _tag: 'ServiceFailed', message: setUp.left })
  const { hasIam, fixtures } = setUp.right
  const links = await linksOf(opened.right, options, hasIam, logger)
  if (E.isLeft(links)) return abandon(closers, links.left)
  const { hub } = links.right
  closers.push(hub.close, links.right.pollLast)
  // A service connects after it has created its logs.
  if (opened.right.logsToMake.length > 0) await untilLinked(links.right, logger)
  await keepInstance(opened.right)

  // Programs in this container reach the client proxy through its link.
  for (const name of Object.values(clientProxy.sockets ?? {})) {
    const path = join(OWN_SOCKETS, name)
    const forwarded = await forwardSocket(path, () => hub.of(titleOf(clientProxy))?.open(name))
    if (E.isLeft(forwarded)) return abandon(closers, { _tag: 'SocketFailed', path, cause: forwarded.left })
    closers.push(forwarded.right.close)
  }

  const operator = await startOperator({
    ...options,
    composeVariables: `COMPOSE_PROJECT_NAME=${composeProjectOf(folder) ?? ''}\n${options.composeVariables ?? ''}`,
    root: folder,
    fixtures: (await wereFixturesCreated(folder, setUp.right)) ? undefined : fixtures,
    ownKey: hasIam ? derivedOwnKey(opened.right) : undefined,
    logger,
    runMode: 'compose',
    ...(consoleUrl !== undefined && {
      console: { port: CONSOLE_PORT, isChosen: true, publishedAt: consoleUrl },
    }),
    links: links.right,
    clientSocket: join(OWN_SOCKETS, 'client.sock'),
    controlSocket: join(hostFolder === undefined ? OWN_SOCKETS : folder, 'control.sock'),
    endpoint: () => options.controllerUrl,
    dataDirectory: hostFolder ?? folder,
    file: () =>
      instanceFileOf((name) => join(hostFolder ?? OWN_SOCKETS, name), options.endpoint, undefined, opened.right.region),
    stop: `This instance runs in containers: stop it with ${composeCommandOf(folder, 'down')}.`,
  })
  if (E.isLeft(operator)) return abandon(closers, operator.left)
  closers.push(operator.right.close)
  // On a full disk the operator must still start. Its next start then checks the fixtures again.
  if (fixtures !== undefined)
    await recordFixtures(folder, setUp.right).catch((cause: unknown) =>
      logger.log('warn', `The fixtures cannot be recorded: ${systemReason(cause)}`),
    )
  const [path, clusterId] = [options.clusterIdFile, operator.right.readyMade?.clusterId]
  if (path !== undefined && clusterId !== undefined) {
    try {
      await writeWholeFile(path, `${clusterId}\n`, 0o644)
    } catch (cause) {
      return abandon(closers, { _tag: 'FolderUnavailable', path, cause })
    }
  }
  return E.right({ ...operator.right, close: () => closeAll(closers) })
}
