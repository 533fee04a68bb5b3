import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemClock } from '@hsmlab/adapter-node'
import {
  serviceClient,
  type ServiceClientOptions,
  removeInstanceFile,
  writeInstanceFile,
} from '@hsmlab/adapter-node/local'
import type { OwnKey } from '@hsmlab/aws-front'
import { remoteFaults, type ServiceHandle, type ServicePower } from '@hsmlab/operator'
import type { MetricSource } from '@hsmlab/ports'
import { FAULT_METHODS, HEALTH_METHODS } from '@hsmlab/protocol/local'
import type { Part, RemoteService } from '../part/part.ts'
import { allShown } from '../part/shown.ts'
import { READY_MADE } from '../ready-made/facts.ts'
import type { ReadyMade } from '../ready-made/make-ready-made.ts'
import { type SetUp, setUp } from '../set-up.ts'
import type { StartFailure } from '../start-failure.ts'
import { openOperatorServer, type OperatorServerPart } from './open-operator-server.ts'

/** A part in another process, and the socket at which the operator reaches it. */
export type RemotePart = Readonly<{
  part: Part
  socket: string
  /** Given: this process can end and start that one. */
  power?: (ServicePower & Pick<ServiceClientOptions, 'isPaused' | 'isStarting'>) | undefined
}>

export type OperatorOptions = Omit<OperatorServerPart, 'engine' | 'shown' | 'services' | 'metrics' | 'hasIam'> &
  SetUp &
  Readonly<{
    parts: ReadonlyArray<RemotePart>
    /** Where `cloudhsm-cli` is served, and the AWS API, as this process sees them. */
    clientSocket: string
    endpoint: string
    /** Where IAM is on: the key by which the endpoint knows the product itself. */
    ownKey?: OwnKey | undefined
  }>

export type Operator = Readonly<{ readyMade: ReadyMade | undefined; close: () => Promise<void> }>

const remoteServiceOf = ({ socket, power }: RemotePart): RemoteService => ({
  client: (methods, reconnectTimeoutMillis = 0) => serviceClient(socket, methods, { ...power, reconnectTimeoutMillis }),
  power,
})

/** What `hsmlab chaos` calls a service. Hsm-nodes go by their zones. */
const serviceOf = (remote: RemotePart): ReadonlyArray<ServiceHandle> => {
  const { place } = remote.part
  if (place === undefined) return []
  const { client, power } = remoteServiceOf(remote)
  return [{ name: place, ...remoteFaults(client(FAULT_METHODS)), ...(power && { power }) }]
}

/** A service that does not answer has no figures now. */
const metricsOf = (remote: RemotePart): MetricSource => {
  const { call } = remoteServiceOf(remote).client(HEALTH_METHODS)
  return async () => {
    const answer = await call('metrics', {})
    return E.isLeft(answer) ? [] : answer.right.metrics
  }
}

/**
 * The operator of a product whose services are processes of their own: it reaches each at a socket of its own, apart
 * from the bus, so that no fault of the bus comes between. It makes the ready-made cluster, and says where all is.
 */
export const startOperator = async (options: OperatorOptions): Promise<E.Either<StartFailure, Operator>> => {
  const { root, parts, file, ownKey } = options
  const engine = opensslEngine()
  const shown = allShown(parts.map((remote) => remote.part.remoteView(remoteServiceOf(remote))))
  const server = await openOperatorServer({
    ...options,
    engine,
    shown,
    services: parts.flatMap(serviceOf),
    metrics: parts.map(metricsOf),
    hasIam: ownKey !== undefined,
  })
  if (E.isLeft(server)) {
    await engine.close()
    return server
  }
  const close = async (): Promise<void> => {
    await removeInstanceFile(root)
    await server.right.close()
    await engine.close()
  }
  const { endpoint, clientSocket } = options
  const zones = parts.flatMap(({ part: { zone } }) => (zone?.startsWith(READY_MADE.region) === true ? [zone] : []))
  const made = await setUp(
    options,
    { clock: systemClock, dataDirectory: root, endpoint, clientSocket, zones, key: ownKey },
    shown,
  )
  if (E.isLeft(made)) {
    await close()
    return made
  }
  await writeInstanceFile(root, file)
  return E.right({ readyMade: made.right, close })
}
