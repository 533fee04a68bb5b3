import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone, ClusterId, HsmId, KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import { type ControlEvent, encodeControlFact } from '@hsmlab/domain/cluster'
import { encodeHsmFact, type HsmEvent, type KeySource } from '@hsmlab/domain/hsm'
import type { LogName, Problem } from '@hsmlab/operator-api'
import type { LiveState, Logs, LogSource } from '../../src/logs/log-source.ts'

export const FIRST = 'hsm-aaaaaaaaaaa' as HsmId
export const SECOND = 'hsm-bbbbbbbbbbb' as HsmId
export const CLUSTER = 'cluster-aaaaaaaaaaa' as ClusterId

type Options = Readonly<{ live?: LiveState; broken?: Problem }>

export const memoryLog = (
  log: LogName,
  payloads: ReadonlyArray<Uint8Array>,
  { live, broken }: Options = {},
): LogSource => ({
  log,
  read: async (length = Infinity, visit, from = 0, pace) => {
    for (const [position, payload] of payloads.entries()) {
      if (position < from) continue
      if (position >= length || !visit(position, payload)) break
      if (pace !== undefined && position % 4 === 3 && !(await pace())) return E.right(undefined)
    }
    return broken === undefined ? E.right(undefined) : E.left(broken)
  },
  live: live === undefined ? undefined : async () => E.right(live),
})

/** An event with its time in microseconds. */
type Timed<Event> = readonly [atMicros: number, event: Event]

export const hsmLog = (hsmId: HsmId, events: ReadonlyArray<Timed<HsmEvent>>, options: Options = {}): LogSource =>
  memoryLog(
    hsmId,
    events.map(([at, event]) => encodeHsmFact({ at, event })),
    options,
  )

export const controllerLog = (events: ReadonlyArray<Timed<ControlEvent>>): LogSource =>
  memoryLog(
    'controller',
    events.map(([at, event]) => encodeControlFact({ at, event })),
    {},
  )

export const logs = (sources: ReadonlyArray<LogSource>): Logs => ({
  isRunning: sources.some(({ live }) => live !== undefined),
  sources,
})

const bytes = toBase64(utf8Bytes('for tests: no secret'))

export const provisioned = (hsmId: HsmId, lane: number, zone = 'us-east-1a'): HsmEvent => ({
  type: 'HsmProvisioned',
  hsmId,
  clusterId: CLUSTER,
  lane,
  availabilityZone: zone as AvailabilityZone,
  eniIp: '10.0.1.10',
  hsmType: 'hsm2m.medium',
  mode: 'FIPS',
  serialNumber: '0A1B2C3D4E5F',
  identityKey: bytes,
  controllerKey: bytes,
  sealedIdentityKey: bytes,
  staticKey: bytes,
  sealedStaticKey: bytes,
})

export const handleIn = (lane: number, counter: number): KeyHandle => (lane * 2 ** 24 + counter) as KeyHandle

export const generated = (handle: KeyHandle, label = ''): HsmEvent => ({
  type: 'KeyGenerated',
  session: 1,
  commandId: 'generate' as never,
  record: plainRecord(handle, label),
})

export const inserted = (handle: KeyHandle, label = '', from: KeySource = 'client'): HsmEvent => ({
  type: 'KeyInserted',
  source: from,
  session: 1,
  commandId: 'insert',
  record: plainRecord(handle, label),
  superseded: [],
})
