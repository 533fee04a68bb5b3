import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { type EventOf, type TableFacts, tableFacts, upcast } from '@hsmlab/event-sourcing'

/** Trails are identified by ARNs. Times are microseconds of the Region's time. */

const Tags = t.readonlyArray(t.strict({ key: t.string, value: t.string }))

/** The settings that a user chooses. `prefix` and `kmsKeyArn` are empty if unset. */
const Settings = t.strict({
  bucket: t.string,
  prefix: t.string,
  kmsKeyArn: t.string,
  isMultiRegion: t.boolean,
  includesGlobalEvents: t.boolean,
  isValidated: t.boolean,
})
export type TrailSettings = t.TypeOf<typeof Settings>

const File = t.strict({
  bucket: t.string,
  object: t.string,
  /** SHA-256 of the uncompressed file, in hexadecimal. */
  hash: t.string,
  oldestAt: t.number,
  newestAt: t.number,
})
export type DeliveredFile = t.TypeOf<typeof File>

const Digest = t.strict({
  bucket: t.string,
  object: t.string,
  hash: t.string,
  /** In hexadecimal. */
  signature: t.string,
  endAt: t.number,
})
export type DeliveredDigest = t.TypeOf<typeof Digest>

/**
 * Lost call records. They were written after `fromMicros` (0 means the beginning) and before `toMicros`. `batches`: the number of batches
 * known to be lost. `keptIn`: the folder with the damaged files, or empty if there are none.
 */
const Loss = t.strict({ why: t.string, batches: t.number, fromMicros: t.number, toMicros: t.number, keptIn: t.string })
export type Loss = t.TypeOf<typeof Loss>

const RepairV1 = t.strict({
  log: t.string,
  why: t.string,
  isReset: t.boolean,
  lost: t.number,
  dropped: t.number,
  keptIn: t.string,
})

/**
 * `lost`: the number of damaged records. `dropped`: the number of intact records that were discarded. `isLossUnknown`: any number of
 * further records may be lost. `isStateKept`: a snapshot has the effect of the lost records. `keptIn`: the folder with the old log.
 */
const Repair = struct(RepairV1.type.props, { isLossUnknown: t.literal(true), isStateKept: t.literal(true) })
export type Repair = t.TypeOf<typeof Repair>

const EVENTS = {
  /** Stored in this log, so that it survives another loss of the history. */
  HistoryLost: Loss,
  /** `hsmlab repair` has replaced the log of a service or of the controller. Stored in this log, so that it survives another repair. */
  LogRepaired: Repair,
  /** The number of batches in the event log when it was closed. It reveals an older copy, which has fewer. */
  HistoryClosed: t.strict({ length: t.number }),
  /** The previous run ended without writing the calls in its memory. They were made in this period. Only the audit reads this event. */
  StoppedUncleanly: t.strict({ fromMicros: t.number, toMicros: t.number }),
  /** A fault gave calls a wrong time. The period has both their wrong and their correct times. Only the audit reads this event. */
  ClockWasWrong: t.strict({ fromMicros: t.number, toMicros: t.number }),
  TrailCreated: t.strict({
    arn: t.string,
    account: t.string,
    region: t.string,
    name: t.string,
    settings: Settings,
    tags: Tags,
  }),
  TrailUpdated: t.strict({ arn: t.string, settings: Settings }),
  /** The trail's log group and the role for writing to it. Both are empty if unset. */
  TrailLogGroupSet: t.strict({ arn: t.string, groupArn: t.string, roleArn: t.string }),
  TrailDeleted: t.strict({ arn: t.string }),
  TrailTagged: t.strict({ arn: t.string, tags: Tags }),
  TrailUntagged: t.strict({ arn: t.string, tagKeys: t.readonlyArray(t.string) }),
  /** `selectors`: JSON, as the user gave it. */
  SelectorsPut: t.strict({ arn: t.string, isAdvanced: t.boolean, selectors: t.string }),
  /** `from`: the first batch of events that belongs to the trail. */
  LoggingStarted: t.strict({ arn: t.string, from: t.number }),
  LoggingStopped: t.strict({ arn: t.string }),
  /** `next`: the first batch of events that is not delivered yet. */
  LogFilesDelivered: t.strict({
    arn: t.string,
    files: t.readonlyArray(t.strict({ region: t.string, file: File })),
    next: t.number,
  }),
  DigestDelivered: t.strict({ arn: t.string, region: t.string, digest: Digest }),
  /** `error`: S3's error code. */
  DeliveryFailed: t.strict({ arn: t.string, what: t.keyof({ log: null, digest: null }), error: t.string }),
  /** The key that signs the digests of a Region. */
  SigningKeyMade: t.strict({
    region: t.string,
    fingerprint: t.string,
    publicKey: Base64Codec,
    sealedPrivateKey: Base64Codec,
  }),
} as const

type Codecs = typeof EVENTS
export type TrailEventOf<Type extends keyof Codecs> = EventOf<Codecs, Type>
export type TrailEvent = EventOf<Codecs, keyof Codecs>

/** The encoding of trail events in their log. */
export const trailFacts: TableFacts<TrailEvent> = tableFacts('a fact of CloudTrail', EVENTS, {
  LogRepaired: [upcast(1, RepairV1, (repair) => repair)],
})
