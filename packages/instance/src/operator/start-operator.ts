import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { removeInstanceFile, systemReason, writeInstanceFile } from '@hsmlab/adapter-node/local'
import type { InternalAccessKey } from '@hsmlab/aws-front'
import { type Logger, sleep } from '@hsmlab/ports'
import type { Member } from '../hosts/members.ts'
import type { OpenLinks } from '../hosts/open-links.ts'
import type { ReadyMade } from '../ready-made/make-ready-made.ts'
import { composeNameOf } from '../services/compose-zone.ts'
import type { Service } from '../services/service.ts'
import { type SetUp, setUp } from '../set-up.ts'
import type { StartFailure } from '../start-failure.ts'
import { openOperatorServer, type OperatorServerOptions } from './open-operator-server.ts'
import { type ProcessPower, remoteServices } from './remote-services.ts'

export type OperatorOptions = Omit<OperatorServerOptions, 'apis' | 'services' | 'metrics' | 'observers' | 'hasIam'> &
  SetUp &
  Readonly<{
    links: OpenLinks
    /** Missing if this process cannot stop or start the services. */
    powerOf?: (service: Service) => ProcessPower | undefined
    /** Set if this process has started the NATS server. */
    natsPower?: ProcessPower | undefined
    /** Where `cloudhsm-cli` is served, and the AWS API, as this process sees them. */
    clientSocket: string
    endpoint: () => string
    /** With IAM: the access key for hsmlab's own calls to the AWS endpoint. */
    ownKey?: InternalAccessKey | undefined
  }>

export type Operator = Readonly<{ readyMade: ReadyMade | undefined; close: () => Promise<void> }>

/** Services on other hosts reconnect within a second, or a few seconds if their settings have changed. */
const LINK_MILLIS_MAX = 10_000
const LOOK_MILLIS = 20
const CONTAINER_LOOK_MILLIS = 200
/** A service that dies may fail a call before the operator notices the loss of its link. */
const LOSS_MILLIS = 5000

/** The titles of the services that have not linked in time. */
const missing = async ({ hosts }: OpenLinks): Promise<ReadonlyArray<string>> => {
  const end = performance.now() + ((await hosts.outdatedVolumes()).length > 0 ? 0 : LINK_MILLIS_MAX)
  for (;;) {
    const titles = hosts.services().flatMap(({ title, isConnected }) => (isConnected ? [] : [title]))
    if (titles.length === 0 || performance.now() > end) return titles
    await sleep(systemClock, LOOK_MILLIS)
  }
}

const absentContainers = ({ hosts }: OpenLinks): string =>
  hosts
    .services()
    .flatMap(({ title, isConnected, isElsewhere }) => (isConnected || isElsewhere ? [] : [title]))
    .join(', ')

/** Waits without a limit for the containers of a composition, and logs which are missing. */
export const untilLinked = async (links: OpenLinks, logger: Logger): Promise<void> => {
  let logged = ''
  for (let services = absentContainers(links); services !== ''; services = absentContainers(links)) {
    if (services !== logged) logger.log('info', 'waiting for services', { services })
    logged = services
    await sleep(systemClock, CONTAINER_LOOK_MILLIS)
  }
}

/** An exit would fail `docker compose up`. So the operator waits for its services, and repeats a set-up during which one was lost. */
const setUpInContainers = async (
  { links, logger }: OperatorOptions,
  attempt: () => ReturnType<typeof setUp>,
): ReturnType<typeof setUp> => {
  for (;;) {
    await untilLinked(links, logger)
    const start = performance.now()
    const created = await attempt()
    if (E.isRight(created) || created.left._tag !== 'ReadyMadeFailed') return created
    await sleep(systemClock, LOSS_MILLIS)
    const wasLost = links.members().some(({ title }) => links.hub.sinceLost(title) < performance.now() - start)
    if (!wasLost && absentContainers(links) === '') return created
  }
}

/**
 * Starts the operator for services that run as separate processes. It reaches each service over a direct link, so bus faults do not affect
 * it. It creates the ready-made cluster, and publishes the instance's addresses.
 */
export const startOperator = async (options: OperatorOptions): Promise<E.Either<StartFailure, Operator>> => {
  const { root, links, file, ownKey, logger, clientSocket, powerOf = () => undefined } = options
  const away = await missing(links)
  const isComposed = options.runMode === 'compose'
  const remote = remoteServices(
    links,
    powerOf,
    (service) => (isComposed ? composeNameOf(file().region, service) : undefined),
    options.natsPower,
  )
  const hasIam = ownKey !== undefined
  const server = await openOperatorServer({
    ...options,
    ...remote,
    hosts: links.hosts,
    hasIam,
    predecessor: links.hub.predecessor(),
  })
  if (E.isLeft(server)) return server
  const close = async (): Promise<void> => {
    await removeInstanceFile(root)
    await server.right.close()
  }
  if (away.length > 0) logger.log('warn', 'the operator starts without some services', { services: away.join(', ') })
  const deps = {
    clock: systemClock,
    dataDirectory: root,
    endpoint: options.endpoint(),
    clientSocket,
    region: file().region,
    key: ownKey,
    pollsSlowly: isComposed,
  }
  // The operator must start even if a host is down. That fails the start only if the user has requested fixtures.
  const isLost = ({ service, title, isElsewhere }: Member): boolean =>
    isElsewhere && away.includes(title) && (service.place === 'region' || service.place === 'controller')
  const cannotLook = options.fixtures === undefined && links.members().some(isLost)
  const attempt = () => setUp(cannotLook ? { ...options, empty: true } : options, deps, remote.apis)
  // Lets `hsmlab status` show what the operator is waiting for.
  if (isComposed && away.length > 0) await writeInstanceFile(root, file())
  const created = await (isComposed ? setUpInContainers(options, attempt) : attempt())
  if (E.isLeft(created)) {
    await close()
    return created
  }
  await writeInstanceFile(root, file())
  links.onChange(() => {
    writeInstanceFile(root, file()).catch((cause: unknown) =>
      logger.log('error', `instance.json cannot be written: ${systemReason(cause)}`),
    )
  })
  links.acceptTokens()
  return E.right({ readyMade: created.right, close })
}
