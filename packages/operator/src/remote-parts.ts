import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone } from '@hsmlab/domain'
import { fromBase64, utf8Text } from '@hsmlab/event-sourcing'
import type {
  AuditMethods,
  AuditReaderMethods,
  AuditStream,
  ControllerMethods,
  FaultMethods,
  LocalClient,
  LogMethods,
  LogName,
  ProxyMethods,
  HsmNodeMethods,
} from '@hsmlab/protocol/local'
import type {
  AuditHandle,
  AuditReader,
  ControllerHandle,
  FaultReceiver,
  LogOwner,
  ProxyHandle,
  HsmNodeHandle,
} from './parts.ts'
import { relayed } from './relayed.ts'

/** Both tables include `LogMethods`, but the compiler cannot see this through the generic type. */
const logClient = (client: LocalClient<HsmNodeMethods> | LocalClient<ControllerMethods>): LocalClient<LogMethods> =>
  client as unknown as LocalClient<LogMethods>

/** The logs of another process. `names`: what it is known to keep, for the time when it does not answer. */
export const remoteLogs = ({ call }: LocalClient<LogMethods>, names: ReadonlyArray<LogName>): LogOwner => ({
  logs: async (options = {}) => {
    const answer = await call('logs', options)
    return E.isLeft(answer) ? names.map((log) => ({ log, length: 0, is: 'away' })) : answer.right.logs
  },
  readLog: async (log, from, to, visit) => {
    let visiting: Promise<boolean> = Promise.resolve(true)
    const answer = await call('streamLog', { log, from, to }, ({ from: first, records }) => {
      visiting = visiting.then((wanted) => wanted && visit(first, records.map(fromBase64)))
    })
    await visiting
    return E.isLeft(answer) ? answer : E.right(answer.right.length)
  },
  liveState: async (log) => {
    const chunks: Uint8Array[] = []
    const answer = await call('liveState', { log }, ({ bytes }) => void chunks.push(fromBase64(bytes)))
    if (E.isLeft(answer)) return answer
    const whole = new Uint8Array(chunks.reduce((size, { length }) => size + length, 0))
    let at = 0
    for (const chunk of chunks) {
      whole.set(chunk, at)
      at += chunk.length
    }
    return E.right({ length: answer.right.length, state: utf8Text(whole) ?? '' })
  },
})

/** Switches an hsm-node off and on, and pauses it. */
export type HsmNodePower = Pick<HsmNodeHandle, 'crash' | 'restart' | 'pause' | 'resume'>

/** Sends faults to a service. The caller repeats them, because the service may be down. */
export const remoteFaults = (client: Pick<LocalClient<FaultMethods>, 'call'>): FaultReceiver => ({
  setFaults: async (state) => void (await client.call('setFaults', state)),
})

/** Power for an hsm-node whose process hsmlab does not manage: the hsm-node stops its HSMs, and the process goes on. */
const remotePower = ({ call }: LocalClient<HsmNodeMethods>): HsmNodePower => ({
  crash: async () => void (await call('crash', {})),
  restart: async () => void (await call('restart', {})),
})

/** An hsm-node in another process. `power`: given if the caller can kill that process. */
export const remoteHsmNode = (
  availabilityZone: AvailabilityZone,
  client: LocalClient<HsmNodeMethods>,
  power: HsmNodePower = remotePower(client),
): HsmNodeHandle => ({
  ...remoteLogs(logClient(client), [availabilityZone]),
  stored: {
    storedLog: (params, events) => relayed(events, (receive) => client.call('storedLog', params, receive)),
    logKey: (params) => client.call('logKey', params),
  },
  ...power,
  availabilityZone,
  describe: async () => {
    const answer = await client.call('describe', {})
    return E.isLeft(answer) ? [] : answer.right.hsms
  },
  keyHandles: async (hsmId) => {
    const answer = await client.call('keyHandles', { hsmId })
    return E.isLeft(answer) ? [] : answer.right.handles
  },
  quorumTokens: async (hsmId) => {
    const answer = await client.call('quorumTokens', { hsmId })
    return E.isLeft(answer) ? [] : answer.right.tokens
  },
  loginState: async (hsmId, login) => {
    const answer = await client.call('loginState', { hsmId, ...login })
    return E.isLeft(answer) ? undefined : answer.right.state
  },
  crashHsm: async (hsmId) => {
    const answer = await client.call('crashHsm', { hsmId })
    return E.isRight(answer) && answer.right.known
  },
  restartHsm: async (hsmId) => {
    const answer = await client.call('restartHsm', { hsmId })
    return E.isRight(answer) && answer.right.known
  },
  ...remoteFaults(client),
  harmHsm: async (fault) => E.map(() => undefined)(await client.call('harmHsm', { fault })),
})

/** The controller in another process. */
export const remoteController = (client: LocalClient<ControllerMethods>): ControllerHandle => ({
  ...remoteLogs(logClient(client), ['controller']),
  clusters: async () => {
    const answer = await client.call('clusters', {})
    return E.isLeft(answer) ? { position: 0, clusters: [], problems: [], isAway: true } : answer.right
  },
  customerCa: (clusterId) => client.call('customerCa', { clusterId }),
  loseFeed: async () => E.map(() => undefined)(await client.call('loseFeed', {})),
})

/** The client proxy in another process. */
export const remoteProxy = ({ call }: LocalClient<ProxyMethods>): ProxyHandle => ({
  traffic: async () => {
    const answer = await call('traffic', {})
    return E.isLeft(answer) ? { hsms: [], programs: [] } : answer.right
  },
  logProblems: async () => {
    const answer = await call('logProblems', {})
    return E.isLeft(answer) ? [] : answer.right.problems
  },
  calls: () => call('calls', {}),
  lose: (what) => call('lose', { what }),
})

/** Reads the audit log of a sink in another process. */
export const remoteAuditReader = ({ call }: Pick<LocalClient<AuditReaderMethods>, 'call'>): AuditReader => ({
  read: async (range, visit) => {
    let visiting: Promise<boolean> = Promise.resolve(true)
    const answer = await call('audit', { follow: false, ...range }, ({ records }) => {
      visiting = visiting.then((wanted) => wanted && visit(records))
    })
    await visiting
    return E.isLeft(answer) ? answer : E.right(undefined)
  },
  streams: async () =>
    E.map(({ streams }: Readonly<{ streams: ReadonlyArray<AuditStream> }>) => streams)(await call('auditStreams', {})),
})

/** The audit sink in another process. `follow` opens a connection for new records only. */
export const remoteAudit = (
  client: LocalClient<AuditMethods>,
  follow: () => Promise<LocalClient<AuditMethods> | undefined>,
): AuditHandle => ({
  ...remoteAuditReader(client),
  onRecords: (listener, lost) => {
    let ended = false
    let following: LocalClient<AuditMethods> | undefined
    const start = async (): Promise<void> => {
      following = await follow()
      if (ended) return following?.close()
      await following?.call('audit', { follow: true }, ({ records }) => {
        if (!ended) listener(records)
      })
      if (!ended) lost()
    }
    void start()
    return () => {
      ended = true
      following?.close()
    }
  },
  signedHeads: (options) => client.call('auditHeads', options),
  repairs: () => client.call('auditRepairs', {}),
})
