import * as E from 'fp-ts/lib/Either.js'
import { type ClientEnv, connectCluster } from '@hsmlab/client'
import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import type { FaultyService } from '@hsmlab/faults'
import type { KmsEnv, OpenClient } from '@hsmlab/aws-kms'
import { placedBus } from '@hsmlab/reachability'
import type { ControllerSide } from '@hsmlab/region'
import { READY_MADE } from '../ready-made/facts.ts'
import type { ServiceHost } from './open-service.ts'

type KeyStorePorts = Pick<KmsEnv, 'openClient' | 'isIssuedBy' | 'readyMade'>
type ClientFaults = Pick<ClientEnv, 'hold' | 'throttle' | 'noteHsmOfCall'>
type KeyStoreClients = Readonly<{ open: OpenClient; close: () => Promise<void> }>

/** KMS connects to clusters like any client: over the bus, from the subnets of its network interfaces. */
const keyStoreClients = (
  { env, isDiscarding, activity }: ServiceHost,
  ports: FaultyService['ports'],
  controllerKey: Uint8Array,
  faults: ClientFaults,
): KeyStoreClients => {
  const closers = new Set<() => Promise<void>>()
  let isClosed = false
  const open: OpenClient = ({ clusterId, trustAnchor }, places) => {
    activity?.noteKeyStore()
    const placed = placedBus({ ...env, ...ports }, { places, controllerKey })
    const settings = {
      servers: [],
      hsmCaCertificate: trustAnchor,
      retryMode: 'standard',
      controllerKey,
      clusterId,
    } as const
    const client = connectCluster({ ...env, ...ports, bus: placed.bus, ...faults, isDiscarding }, settings)
    let closed: Promise<void> | undefined
    const closeNow = async (): Promise<void> => {
      await client.close()
      placed.close()
      closers.delete(close)
    }
    const close = (): Promise<void> => (closed ??= closeNow())
    closers.add(close)
    if (isClosed) void close()
    return { ...client, close }
  }
  const close = async (): Promise<void> => {
    isClosed = true
    await Promise.all([...closers].map((closeClient) => closeClient()))
  }
  return { open, close }
}

/** The ports through which KMS reaches the clusters of its key stores. `close` also ends the clients that are still logging in. */
export const keyStorePorts = (
  host: ServiceHost,
  faulty: FaultyService,
  controller: ControllerSide,
  controllerKey: Uint8Array,
  faults: ClientFaults,
): Readonly<{ ports: KeyStorePorts; close: () => Promise<void> }> => {
  const { env, options } = host
  const clients = keyStoreClients(host, faulty.ports, controllerKey, faults)
  const { account, admin } = READY_MADE
  const region = options.homeRegion ?? DEFAULT_HOME_REGION
  const accountRegion = { account, region }
  const ports: KeyStorePorts = {
    openClient: clients.open,
    isIssuedBy: (clusterCertificate, trustAnchor) =>
      E.isRight(env.certificates.verifyChain(clusterCertificate, trustAnchor, env.clock.wallMicros())),
    readyMade: async () => {
      if (options.empty === true) return undefined
      host.activity?.noteKeyStore()
      const seen = await controller.view()
      if (E.isLeft(seen)) return 'unreachable'
      const found = seen.right.clusters.find(
        (cluster) => cluster.account === account && cluster.region === region && cluster.hsms > 0,
      )
      const trustAnchor = found?.trustAnchor
      return found && trustAnchor ? { accountRegion, clusterId: found.clusterId, trustAnchor, admin } : undefined
    },
  }
  return { ports, close: clients.close }
}
