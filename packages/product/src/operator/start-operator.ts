import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { removeInstanceFile, systemReason, writeInstanceFile } from '@hsmlab/adapter-node/local'
import type { OwnKey } from '@hsmlab/aws-front'
import { sleep } from '@hsmlab/ports'
import type { Member } from '../join/members.ts'
import type { OpenLinks } from '../link/open-links.ts'
import type { Service } from '../services/service.ts'
import type { ReadyMade } from '../ready-made/make-ready-made.ts'
import { type SetUp, setUp } from '../set-up.ts'
import type { StartFailure } from '../start-failure.ts'
import { DEFAULT_ZONES } from '../zones.ts'
import { openOperatorServer, type OperatorServerOptions } from './open-operator-server.ts'
import { type ProcessPower, remoteServices } from './remote-services.ts'

export type OperatorOptions = Omit<OperatorServerOptions, 'apis' | 'services' | 'metrics' | 'hasIam'> &
  SetUp &
  Readonly<{
    links: OpenLinks
    /** Left out: this process can end and start no other. */
    powerOf?: (service: Service) => ProcessPower | undefined
    /** Where `cloudhsm-cli` is served, and the AWS API, as this process sees them. */
    clientSocket: string
    endpoint: () => string
    /** Where IAM is on: the key by which the endpoint knows the product itself. */
    ownKey?: OwnKey | undefined
  }>

export type Operator = Readonly<{ readyMade: ReadyMade | undefined; close: () => Promise<void> }>

/** Services on other hosts dial again within a second. Those that get new settings take some more. */
const LINK_MILLIS_MAX = 10_000
const LOOK_MILLIS = 20

/** The titles of the services that have not linked in time. */
const missing = async ({ hosts }: OpenLinks): Promise<ReadonlyArray<string>> => {
  const end = performance.now() + LINK_MILLIS_MAX
  for (;;) {
    const titles = hosts.services().flatMap(({ title, isConnected }) => (isConnected ? [] : [title]))
    if (titles.length === 0 || performance.now() > end) return titles
    await sleep(systemClock, LOOK_MILLIS)
  }
}

/**
 * The operator of a product whose services are processes of their own. It reaches each over a link apart from the bus, so that no
 * fault of the bus comes between. It makes the ready-made cluster, and says where all is.
 */
export const startOperator = async (options: OperatorOptions): Promise<E.Either<StartFailure, Operator>> => {
  const { root, links, file, ownKey, logger, clientSocket, powerOf = () => undefined } = options
  const away = await missing(links)
  const remote = remoteServices(links, powerOf)
  const hasIam = ownKey !== undefined
  const server = await openOperatorServer({ ...options, ...remote, hosts: links.hosts, hasIam })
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
    zones: DEFAULT_ZONES,
    key: ownKey,
  }
  // People need the operator most when a host is away. Only fixtures, which they have asked for now, make the start fail.
  const isLost = ({ service, title, isElsewhere }: Member): boolean =>
    isElsewhere && away.includes(title) && (service.place === 'region' || service.place === 'controller')
  const cannotLook = options.fixtures === undefined && links.members().some(isLost)
  const made = await setUp(cannotLook ? { ...options, empty: true } : options, deps, remote.apis)
  if (E.isLeft(made)) {
    await close()
    return made
  }
  await writeInstanceFile(root, file())
  links.onChange(() => {
    writeInstanceFile(root, file()).catch((cause: unknown) =>
      logger.log('error', `instance.json cannot be written: ${systemReason(cause)}`),
    )
  })
  links.acceptTokens()
  return E.right({ readyMade: made.right, close })
}
