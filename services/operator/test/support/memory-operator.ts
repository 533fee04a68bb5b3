import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone, ClusterId, HsmId } from '@hsmlab/domain'
import {
  AUDIT_METHODS,
  CONTROLLER_METHODS,
  type EventSink,
  failingApi,
  HSM_NODE_METHODS,
  latestRefusals,
  type LocalClient,
  localClient,
  type LocalHandlers,
  type LocalMethods,
  PROXY_METHODS,
  refusalHandlers,
  REGION_METHODS,
  remoteApi,
  serveLocal,
  type ServiceApi,
  type ServiceHandle,
} from '@hsmlab/operator-api'
import { virtualClock } from '@hsmlab/ports/memory'
import type { HsmDescription } from '@hsmlab/protocol'
import { controlHandlers, startChaos } from '../../src/index.ts'

export const CLUSTER = 'cluster-aaaaaaaaaaa' as ClusterId
export const [ZONE_A, ZONE_B] = ['us-east-1a' as AvailabilityZone, 'us-east-1b' as AvailabilityZone]
export const [HSM_A, HSM_B] = ['hsm-aaaaaaaaaaa' as HsmId, 'hsm-bbbbbbbbbbb' as HsmId]

const NOT_SCRIPTED = { code: 'NotScripted', message: 'The test has no handler for this call.' }
const done = async () => E.right({})
const notScripted = async () => E.left(NOT_SCRIPTED)

/** Collects the events of a call in `events`. */
export const sinkOf = <Event>(events: Event[] = []): EventSink<Event> => ({
  emit: async (event) => events.push(event) > 0,
  onGone: () => undefined,
})

/** A client and a server that exchange lines in memory, so that every call passes through the codecs. */
const connect = <Methods extends LocalMethods>(methods: Methods, handlers: LocalHandlers<Methods>) => {
  const send = (receive: (chunk: Uint8Array) => void) => async (line: string) => receive(utf8Bytes(`${line}\n`))
  const client = localClient<LocalMethods>(methods, {
    send: send((chunk) => server.receive(chunk)),
    close: () => server.ended(),
  })
  const server = serveLocal(
    methods,
    { handlers, ended: () => undefined },
    { send: send(client.receive), close: client.ended },
  )
  return client
}

const unreachableClient = (title: string): LocalClient<LocalMethods> => ({
  call: async () => E.left({ code: 'ServiceAway', message: `${title} does not answer.` }),
  close: () => undefined,
})

const stalledClient: LocalClient<LocalMethods> = { call: () => new Promise(() => undefined), close: () => undefined }

const DAMAGED = { condition: 'failed', reason: 'Its log is damaged.' } as const

/** An hsm-node with one HSM, which holds the keys with these handles. */
const hsmNodeWith = (
  hsmId: HsmId,
  handles: ReadonlyArray<number>,
  failed: ReadonlySet<HsmId>,
): LocalHandlers<typeof HSM_NODE_METHODS> => {
  let isOn = true
  const switchTo = (on: boolean) => async () => {
    isOn = on
    return E.right({ known: true })
  }
  const description: HsmDescription = {
    hsmId,
    clusterId: CLUSTER,
    condition: 'serving',
    activated: true,
    position: 1,
    membershipVersion: 1,
    keys: handles.length,
    users: 1,
    digest: toBase64(Uint8Array.from(handles)),
    lag: {},
  }
  return {
    ...failingApi(HSM_NODE_METHODS, NOT_SCRIPTED),
    describe: async () => E.right({ hsms: isOn ? [{ ...description, ...(failed.has(hsmId) && DAMAGED) }] : [] }),
    keyHandles: async () => E.right({ handles }),
    quorumTokens: async () => E.right({ tokens: [] }),
    loginState: async () => E.right({ state: 'holds' }),
    logs: async () => E.right({ logs: [{ log: hsmId, length: 2 }] }),
    streamLog: async (_params, { emit }) => {
      for (const from of [0, 1]) await emit({ from, records: [toBase64(Uint8Array.of(from))] })
      return E.right({ length: 2 })
    },
    setFaults: done,
    crashHsm: switchTo(false),
    restartHsm: switchTo(true),
    crash: switchTo(false),
    restart: switchTo(true),
  }
}

const HSMS = [
  { hsmId: HSM_A, availabilityZone: ZONE_A, eniIp: '10.0.1.10', state: 'ACTIVE' },
  { hsmId: HSM_B, availabilityZone: ZONE_B, eniIp: '10.0.2.10', state: 'ACTIVE' },
]
const SUMMARY = {
  clusterId: CLUSTER,
  state: 'ACTIVE',
  hsmType: 'hsm2m.medium',
  mode: 'FIPS',
  availabilityZones: [ZONE_A, ZONE_B],
  hsms: HSMS,
}

/**
 * An operator with one cluster in two zones. Add a service's title to `unreachable` to cut its link, and an HSM to `disconnected` if the
 * client proxies have lost it, or to `failed` if it is damaged. With `stalled.all`, no call of a service ends.
 */
export const memoryOperator = (keysInA: ReadonlyArray<number> = [1, 2], keysInB = keysInA) => {
  const unreachable = new Set<string>()
  const disconnected = new Set<HsmId>()
  const failed = new Set<HsmId>()
  const stalled = { all: false }
  const clusters = [SUMMARY]
  const services: ServiceHandle[] = []
  const remote = <Methods extends LocalMethods>(
    title: string,
    methods: Methods,
    handlers: LocalHandlers<NoInfer<Methods>>,
  ): ServiceApi<Methods> =>
    remoteApi(methods, () => {
      if (stalled.all) return stalledClient
      return unreachable.has(title) ? unreachableClient(title) : connect(methods, handlers)
    })
  const node = (availabilityZone: AvailabilityZone, hsmId: HsmId, handles: ReadonlyArray<number>) => ({
    availabilityZone,
    ...remote(`hsm-node-${availabilityZone}`, HSM_NODE_METHODS, hsmNodeWith(hsmId, handles, failed)),
  })
  const noRefusals = refusalHandlers(latestRefusals(() => 0))
  const proxy = (title: string, log: string) => ({
    title,
    logNames: [log],
    ...remote(title, PROXY_METHODS, {
      ...failingApi(PROXY_METHODS, NOT_SCRIPTED),
      traffic: async () => E.right({ hsms: [], programs: [] }),
      clientClusters: async () => E.right({ tools: [{ tool: title, clusterIds: [CLUSTER] }] }),
      disconnectedHsms: async () => E.right({ hsmIds: [...disconnected] }),
      logProblems: async () => E.right({ problems: [] }),
      logs: async () => E.right({ logs: [{ log, length: 0 }] }),
      followCluster: async () => E.right({ tools: [] }),
      clientSettings: async () => E.right({ waived: [], unread: [], mistakes: [] }),
      lose: async () => E.right({ programs: 1 }),
      ...noRefusals,
    }),
  })
  const apis = {
    hsmNodes: [node(ZONE_A, HSM_A, keysInA), node(ZONE_B, HSM_B, keysInB)],
    proxies: [proxy('client-proxy', 'key-uses'), proxy('client-proxy-2', 'key-uses-2')],
    controller: remote('controller', CONTROLLER_METHODS, {
      ...failingApi(CONTROLLER_METHODS, NOT_SCRIPTED),
      clusters: async () => E.right({ position: 5, clusters, problems: [] }),
      logs: async () => E.right({ logs: [{ log: 'controller', length: 5 }] }),
    }),
    audit: remote('audit-sink', AUDIT_METHODS, {
      ...failingApi(AUDIT_METHODS, NOT_SCRIPTED),
      auditRepairs: async () => E.right({ repairs: [], lost: [] }),
    }),
    region: {
      logNames: ['kms'],
      ...remote('region', REGION_METHODS, {
        ...failingApi(REGION_METHODS, NOT_SCRIPTED),
        keyStores: async () => E.right({ stores: [] }),
        logStatus: async () => E.right({ losses: [], repairs: [], problems: [] }),
        logs: async () => E.right({ logs: [{ log: 'kms', length: 3 }] }),
        volumeSize: async ({ volumeId }) => E.right({ bytes: volumeId.length }),
        ...noRefusals,
      }),
    },
  }
  const clock = virtualClock()
  const chaos = startChaos({ ...apis, clock, runMode: 'processes', services, awsActions: async () => [] })
  const handlers = controlHandlers({
    ...apis,
    facts: {
      version: '1',
      pid: 1,
      dataDirectory: '',
      startedAtMicros: 0,
      variables: () => [],
      console: () => undefined,
    },
    clock,
    chaos,
    history: notScripted,
    sign: notScripted,
    runKeyTask: notScripted,
    macKeyOf: async () => undefined,
    hostLosses: async () => E.right({ losses: [] }),
    metrics: [],
    readyMadeLogins: [{ username: 'admin', role: 'admin', password: 'example' }],
    stop: 'The test stops it.',
  })
  const status = async () => {
    const result = await handlers.status({}, sinkOf())
    if (E.isLeft(result)) throw new Error(result.left.message)
    return result.right
  }
  const addCluster = () => clusters.push({ ...SUMMARY, clusterId: 'cluster-bbbbbbbbbbb' as ClusterId, hsms: [] })
  return { addCluster, handlers, chaos, status, unreachable, disconnected, failed, stalled, services, clock }
}
