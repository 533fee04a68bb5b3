import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { announce, listenFor, temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import {
  type ActiveFault,
  type ClusterLogins,
  CONTROL_METHODS,
  type ControlMethods,
  type InstanceStatus,
  type LocalHandlers,
  type Metric,
  type RecordedCall,
  serveLocal,
} from '@hsmlab/operator-api'
import type { SignedAuditHead } from '@hsmlab/protocol'

/** The answers of a fake instance, and the requests that it got. */
export type ServerState = {
  status: InstanceStatus
  records: ChainedAuditRecord[]
  heads: SignedAuditHead[]
  /** Sends new audit records to a follower. `undefined`: nobody follows yet. */
  follower: ((records: ReadonlyArray<ChainedAuditRecord>) => void) | undefined
  asked: unknown[]
  faults: ReadonlyArray<ActiveFault>
  logins: ReadonlyArray<ClusterLogins>
  calls: ReadonlyArray<RecordedCall>
  metrics: ReadonlyArray<Metric>
  /** The bytes of every EBS volume. */
  volume: Uint8Array
}

const zone = (name: string) => name as AvailabilityZone
export const KILLED: ActiveFault = {
  id: 'f1',
  fault: { fault: 'kill-az', zone: zone('us-east-1a') },
  sinceMicros: 1_700_000_000_000_000,
  text: 'kill-az us-east-1a',
}
const LATE: ActiveFault = {
  ...KILLED,
  id: 'f2',
  fault: { fault: 'latency', places: [zone('us-east-1b')], millis: 20 },
  text: 'latency us-east-1b --millis 20',
}

const DAY_MICROS = 86_400_000_000
/** 2027-01-01T12:00:00Z. */
const NEW_YEAR_MICROS = 1_798_804_800_000_000
const REGION_TIME = {
  nowMicros: NEW_YEAR_MICROS,
  aheadMicros: 8.5 * DAY_MICROS - 5_000_000,
  nextDueMicros: NEW_YEAR_MICROS + DAY_MICROS,
}

const notHere = async () => E.left({ code: 'NotHere', message: 'The instance of this test has none.' })

const handlersOf = (served: ServerState): LocalHandlers<ControlMethods> => ({
  status: async () => E.right(served.status),
  env: async () =>
    E.right({
      variables: [
        { name: 'A', value: 'plain' },
        { name: 'B', value: "it's $here" },
      ],
    }),
  readyMadeLogins: async () => E.right({ clusters: served.logins }),
  consoleLink: async () => E.right({ url: `${served.status.console}#code=once` }),
  quorumTokens: notHere,
  invite: notHere,
  forget: notHere,
  hostLosses: async () => E.right({ losses: [] }),
  resetRecord: async () => E.right({}),
  recordInstance: notHere,
  customerCa: notHere,
  endpointCa: notHere,
  startRecording: notHere,
  stopRecording: notHere,
  holdCall: notHere,
  recordedCalls: notHere,
  startProfile: notHere,
  endProfile: notHere,
  holdWrites: notHere,
  copyCheckpoint: notHere,
  releaseWaits: notHere,
  writeLogs: notHere,
  checkpoint: notHere,
  reset: notHere,
  down: notHere,
  chaosList: async () => E.right({ active: served.faults, ended: [] }),
  stoppableServices: async () => E.right({ services: [] }),
  faultHistory: async () =>
    E.right({
      faults: served.faults.map((each) => ({ ...each, source: 'command' as const })),
      outages: [],
      unobserved: [],
    }),
  dockerFaultInjected: notHere,
  dockerFaultHealed: notHere,
  watch: notHere,
  awsCalls: notHere,
  alarms: notHere,
  alarmChart: notHere,
  charts: notHere,
  refusals: notHere,
  followCalls: notHere,
  refusalCauses: notHere,
  calls: async () => E.right({ calls: served.calls }),
  metrics: async () => E.right({ metrics: served.metrics }),
  volumeSize: async () => E.right({ bytes: served.volume.length }),
  readVolume: async ({ offset, length }) =>
    E.right({ bytes: toBase64(served.volume.subarray(offset, offset + length)) }),
  writeVolume: async ({ offset, bytes }) => {
    served.asked.push(offset)
    served.volume.set(fromBase64(bytes), offset)
    return E.right({})
  },
  scenarios: notHere,
  runScenario: notHere,
  scenarioRun: notHere,
  stopScenario: notHere,
  scenarioReport: notHere,
  runKeyTask: notHere,
  backupContents: notHere,
  searchCauses: notHere,
  faultLosses: async () => E.right({ losses: [] }),
  clockLosses: async () => E.right({ losses: [] }),
  keyStory: notHere,
  evidence: notHere,
  actions: notHere,
  keys: notHere,
  findings: notHere,
  chaosInject: async (params) => {
    served.asked.push(params)
    const { fault } = params
    if ('zone' in fault && fault.zone === 'us-east-1f') {
      return E.left({ code: 'ZoneUnknown', message: 'There is no such zone.' })
    }
    return E.right({ id: 'f1', hsmIds: ['hsm-aaaaaaaaaaa' as never], text: `Done: ${fault.fault}.` })
  },
  chaosHeal: async (params) => {
    served.asked.push(params)
    return E.right({ healed: params.what === 'us-east-1b' ? [LATE] : [], hsmIds: [] })
  },
  clock: async () => E.right(REGION_TIME),
  clockForward: async (params, { emit }) => {
    served.asked.push(params)
    await emit({ atMicros: REGION_TIME.nextDueMicros, text: 'backup-aaaaaaaaaaa was deleted permanently.' })
    return E.right({ ...REGION_TIME, isComplete: params.millis < 604_800_000 })
  },
  logs: async () => E.right({ logs: [] }),
  streamLog: notHere,
  liveState: notHere,
  storedLog: notHere,
  logContext: notHere,
  logEnd: notHere,
  logKey: notHere,
  verifyFiles: notHere,
  backUp: notHere,
  backupSettings: notHere,
  hurry: notHere,
  lockRestore: notHere,
  followCluster: notHere,
  verifyBackups: async () => E.right({ checked: 0, damaged: [] }),
  sinkPositions: async () => E.right({ positions: [] }),
  readObject: notHere,
  beginTest: notHere,
  takeMissedFaults: notHere,
  requestCount: notHere,
  followSuite: notHere,
  continueSuite: notHere,
  clientSettings: async () => E.right({ proxies: [], silent: 0 }),
  sign: notHere,
  audit: async ({ follow, hsmId, from = 0 }, { emit, onGone }) => {
    const wanted = (records: ReadonlyArray<ChainedAuditRecord>) =>
      records.filter(({ record }) => (hsmId === undefined || record.hsmId === hsmId) && record.sequence >= from)
    await emit({ records: wanted(served.records) })
    if (!follow) return E.right({})
    served.follower = (records) => void emit({ records: wanted(records) })
    return new Promise((resolve) => onGone(() => resolve(E.right({}))))
  },
  auditHeads: async () => E.right({ heads: served.heads }),
  auditRepairs: async () => E.right({ repairs: [], lost: [] }),
})

/** A data folder whose control socket answers with `status` and the other members of `shown`. */
export const controlledBy = async (t: ExecutionContext, status: InstanceStatus) => {
  const data = temporaryFolder(t)
  const shown: ServerState = {
    status,
    records: [],
    heads: [],
    follower: undefined,
    asked: [],
    faults: [KILLED],
    logins: [],
    calls: [],
    metrics: [],
    volume: new Uint8Array(2 * 524_288),
  }
  const stop = await listenFor(t, join(data, 'control.sock'), (connection) =>
    serveLocal(CONTROL_METHODS, { handlers: handlersOf(shown), ended: () => {} }, connection),
  )
  await announce(data)
  await mkdir(join(data, 'controller'))
  return { data, shown, stop }
}
