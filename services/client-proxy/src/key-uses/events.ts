import * as t from 'io-ts'
import { oneOf, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts } from '@hsmlab/event-sourcing'

/** The log in which the client proxy counts the uses of keys, their disclosures, and refused changes. CloudHSM has no such log. */
export const KEY_USES_LOG = 'key-uses'

const OPERATIONS = ['sign', 'verify', 'encrypt', 'decrypt', 'wrap', 'unwrap', 'derive'] as const

/** `isOutage` is stored only if the code does not imply it. Older logs never have it. */
const Refusal = struct({ code: t.string, reason: t.string }, { isOutage: t.boolean })
export type Refusal = Readonly<t.TypeOf<typeof Refusal>>

/** Whether the call failed because HSMs were missing or busy, and not because a rule denied it. */
export const isOutage = (refusal: Omit<Refusal, 'reason'>): boolean =>
  refusal.isOutage ?? refusal.code === 'CKR_DEVICE_ERROR'

const Count = struct(
  {
    minuteMicros: t.number,
    clusterId: t.string,
    handle: t.number,
    user: t.string,
    program: t.string,
    operation: oneOf(...OPERATIONS),
    count: t.number,
  },
  {
    script: t.string,
    firstMicros: t.number,
    lastMicros: t.number,
    refusal: Refusal,
  },
)

/**
 * How often a program used a key in the minute that begins at `minuteMicros` of the machine's clock. A minute may have several counts,
 * which add up. `firstMicros` and `lastMicros` are the times of the first and the last use; release 0.3.0 did not store them.
 * `program` is the executable, and `script` what it runs.
 * `handle` 0 stands for all session keys. `user` is empty if nobody was logged in. If `refusal` is set, these uses failed.
 */
export type Count = Readonly<t.TypeOf<typeof Count>>

const Miss = struct(
  {
    firstMicros: t.number,
    lastMicros: t.number,
    clusterId: t.string,
    user: t.string,
    program: t.string,
    operation: oneOf('find', ...OPERATIONS),
    count: t.number,
  },
  { script: t.string, handle: t.number, label: t.string, id: t.string, keyClass: t.string },
)

/**
 * How often a crypto user asked for a key and got none. It has at least one of `handle`, `label` and `id`; the last two are in Base64. The
 * client proxy cannot tell whether the key is hidden from the user or does not exist.
 */
export type Miss = Readonly<t.TypeOf<typeof Miss>>

const RequestCount = struct(
  {
    firstMicros: t.number,
    lastMicros: t.number,
    clusterId: t.string,
    user: t.string,
    program: t.string,
    operation: t.string,
    count: t.number,
  },
  {
    handle: t.number,
    script: t.string,
    wrappingHandle: t.number,
    subject: t.string,
    refusal: Refusal,
    isExcess: t.literal(true),
  },
)

/**
 * How often a program made a request that the HSMs' audit logs lack. `operation` is an `AuditedOperation`. A count with `isExcess` stands for
 * refusals beyond the limit of one user, whose keys, programs and reasons were not kept.
 */
export type RequestCount = Readonly<t.TypeOf<typeof RequestCount>>

const Loss = t.strict({
  why: t.string,
  records: t.number,
  fromMicros: t.number,
  toMicros: t.number,
  keptIn: t.string,
})

/**
 * Uses between `fromMicros` and `toMicros` may be missing. `records` is the number of log records known to be lost. `keptIn` is the folder
 * with the damaged files, or empty if there are none.
 */
export type Loss = Readonly<t.TypeOf<typeof Loss>>

const EVENTS = {
  /** The first record of a log that began without requests. */
  CountingBegan: t.strict({ beyondAws: t.literal(true) }),
  KeyUsed: Count,
  /** Replaces a damaged record, so that later records keep their numbers. */
  RecordLost: t.strict({}),
  UsesLost: Loss,
  KeyNotFound: Miss,
  /** Uses and requests are recorded from here on. It is the first record, unless that is `CountingBegan`. */
  RecordingBegan: t.strict({}),
  RequestMade: RequestCount,
  /** The previous run ended without writing its pending counts. They began after `fromMicros`, and before the time of this record. */
  StoppedUncleanly: t.strict({ fromMicros: t.number }),
}

export type UseEvent = EventOf<typeof EVENTS>

export const useFacts: TableFacts<UseEvent> = tableFacts('a record of key uses', EVENTS)

export const RECORDING_BEGAN: UseEvent = { type: 'RecordingBegan' }
export const COUNTING_BEGAN: UseEvent = { type: 'CountingBegan', beyondAws: true }
