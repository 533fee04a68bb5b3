import * as E from 'fp-ts/lib/Either.js'
import { fromBase64 } from '@hsmlab/base'
import { type ClientEnv, connectCluster, followClusters } from '@hsmlab/client'
import { type ClientPlace, DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import type { FaultyService } from '@hsmlab/faults'
import type { KmsEnv, OpenClient } from '@hsmlab/aws-kms'
import type { RegionKeys } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import { KMS_PROXY_ID_PREFIX } from '@hsmlab/protocol'
import { forgetRoutesExcept, type PlacedBus, placedBus } from '@hsmlab/reachability'
import type { ControllerSide } from '@hsmlab/region'
import { READY_MADE } from '../ready-made/facts.ts'
import { openLastKnown } from './last-known-file.ts'
import type { ServiceHost } from './open-service.ts'

type KeyStorePorts = Pick<
  KmsEnv,
  'openClient' | 'followRoutes' | 'isIssuedBy' | 'readyMade' | 'readyMadeAdmin' | 'takesOverKmsUser'
>
type ClientFaults = Pick<ClientEnv, 'hold' | 'throttle' | 'noteHsmOfCall'>
type KeyStoreClients = Pick<KmsEnv, 'followRoutes'> & Readonly<{ open: OpenClient; close: () => Promise<void> }>

/** How long the first use of the ready-made key waits for a controller that hangs. */
const CONTROLLER_MILLIS = 5000

/** KMS connects to clusters like any client: over the bus, from the subnets of its network interfaces. */
const keyStoreClients = (
  host: ServiceHost,
  ports: FaultyService['ports'],
  keys: RegionKeys,
  faults: ClientFaults,
): KeyStoreClients => {
  const { isDiscarding, activity } = host
  const controllerKey = fromBase64(keys.controllerSigningKey)
  const { lastKnown, close: closeLastKnown } = openLastKnown(host, 'region', keys.logMacKey)
  const env = { ...host.env, ...ports, lastKnown, proxyIdPrefix: KMS_PROXY_ID_PREFIX }
  const clusters = followClusters(env, controllerKey)
  const buses = new Map<string, PlacedBus>()
  const closers = new Set<() => Promise<void>>()
  let isClosed = false

  const busAt = (places: ReadonlyArray<ClientPlace>): PlacedBus => {
    const key = JSON.stringify(places)
    const placed = buses.getOrInsertComputed(key, () => placedBus(env, { places, controllerKey }))
    if (isClosed) placed.close()
    return placed
  }
  const followRoutes: KeyStoreClients['followRoutes'] = (ofStores) => {
    const wanted = new Set(ofStores.map(busAt))
    for (const [key, placed] of buses) {
      if (wanted.has(placed)) continue
      placed.close()
      buses.delete(key)
    }
    forgetRoutesExcept(lastKnown, ofStores.flat())
  }
  const open: OpenClient = ({ clusterId, trustAnchor }, places) => {
    activity?.noteKeyStore()
    const settings = {
      servers: [],
      hsmCaCertificate: trustAnchor,
      retryMode: 'standard',
      controllerKey,
      clusterId,
    } as const
    const client = connectCluster({ ...env, bus: busAt(places).bus, clusters, ...faults, isDiscarding }, settings)
    let closed: Promise<void> | undefined
    const closeNow = async (): Promise<void> => {
      await client.close()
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
    for (const each of [clusters, ...buses.values()]) each.close()
    await closeLastKnown()
  }
  return { open, followRoutes, close }
}

/** The ports through which KMS reaches the clusters of its key stores. `close` also ends the clients that are still logging in. */
export const keyStorePorts = (
  host: ServiceHost,
  faulty: FaultyService,
  controller: ControllerSide,
  keys: RegionKeys,
  faults: ClientFaults,
): Readonly<{ ports: KeyStorePorts; close: () => Promise<void> }> => {
  const { env, options } = host
  const clients = keyStoreClients(host, faulty.ports, keys, faults)
  const { account, admin } = READY_MADE
  const region = options.homeRegion ?? DEFAULT_HOME_REGION
  const accountRegion = { account, region }
  const ports: KeyStorePorts = {
    openClient: clients.open,
    followRoutes: clients.followRoutes,
    readyMadeAdmin: admin,
    takesOverKmsUser: options.isTemporary,
    isIssuedBy: (clusterCertificate, trustAnchor) =>
      E.isRight(env.certificates.verifyChain(clusterCertificate, trustAnchor, env.clock.wallMicros())),
    readyMade: async () => {
      if (options.empty === true) return undefined
      host.activity?.noteKeyStore()
      const seen = await inTime(env.clock, CONTROLLER_MILLIS, controller.view())
      if (seen === undefined || E.isLeft(seen)) return 'unreachable'
      const found = seen.right.clusters.find(
        (cluster) => cluster.account === account && cluster.region === region && cluster.hsms > 0,
      )
      const trustAnchor = found?.trustAnchor
      return found && trustAnchor ? { accountRegion, clusterId: found.clusterId, trustAnchor } : undefined
    },
  }
  return { ports, close: clients.close }
}
