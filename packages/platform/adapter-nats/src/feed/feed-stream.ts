import * as E from 'fp-ts/lib/Either.js'
import {
  DiscardPolicy,
  type JetStreamManager,
  JetStreamApiError,
  RetentionPolicy,
  StorageType,
  type StreamConfig,
  type StreamInfo,
} from '@nats-io/jetstream'
import { PermissionViolationError } from '@nats-io/transport-node'
import { errorTextOf, findLimit, type ServerRefusal } from '../limits.ts'
import type { NatsStartFailure } from '../start-failure.ts'

/** The JetStream error codes (`err_code`) that need special handling. */
export const STREAM_NOT_FOUND = 10_059
const STREAM_NAME_IN_USE = 10_058
export const NO_SUITABLE_PEERS = 10_005
const NOT_FOR_ACCOUNT = 10_039
const MAX_BYTES_REQUIRED = 10_113
const STORE_FAILED = 10_077
const STREAM_OFFLINE = 10_118
/** The stream or the consumer (10014) does not exist, or no server of a cluster can take it yet. */
const GONE: ReadonlySet<number> = new Set([STREAM_NOT_FOUND, 10_014, NO_SUITABLE_PEERS])
const NO_ROOM: ReadonlySet<number> = new Set([10_002, 10_023, 10_028, 10_047, 10_122])
/**
 * Transient errors: the cluster has no leader (10008, 10009), a duplicate of the message is still being stored (10158, from servers newer
 * than 2.10), or too many messages are in flight (10167).
 */
const PASSING: ReadonlySet<number> = new Set([10_008, 10_009, 10_158, 10_167])

/** The client wraps some refusals in another error. */
const unwrapped = (cause: unknown): unknown => (cause instanceof Error ? (cause.cause ?? cause) : cause)

const apiErrorOf = (cause: unknown) => {
  const error = unwrapped(cause)
  return error instanceof JetStreamApiError ? error.apiError() : undefined
}

export const errorCodeOf = (cause: unknown): number | undefined => apiErrorOf(cause)?.err_code

/** Whether the error is transient, so that a retry of the same message may succeed. */
export const isPassing = (cause: unknown): boolean => {
  const error = apiErrorOf(cause)
  if (error?.err_code === STORE_FAILED) return /not leader|closed/i.test(error.description)
  return error?.err_code !== undefined && PASSING.has(error.err_code)
}

/** Whether the account's or the server's storage is full, or the stream has reached its own limit (`discard: new`). */
export const isNoRoom = (cause: unknown): boolean => {
  const error = apiErrorOf(cause)
  if (error?.err_code === STORE_FAILED) return /maximum|no space/i.test(error.description)
  return error?.err_code !== undefined && NO_ROOM.has(error.err_code)
}

export type FeedConfig = Readonly<{
  stream: string
  /** The subject prefix of all logs. */
  prefix: string
  replicas: 1 | 3
  bytesMax: number | undefined
}>

/**
 * The stream refuses new messages when it is full, deletes nothing, and serves reads from the leader only. It has the server's default
 * window for duplicates: two minutes, or the server's limit.
 */
const streamConfig = ({
  stream,
  prefix,
  replicas,
  bytesMax,
}: FeedConfig): Partial<StreamConfig> & { name: string } => ({
  name: stream,
  description: 'Published runs of HSM logs (hsmlab): copies, never the store of record',
  subjects: [`${prefix}.>`],
  storage: StorageType.File,
  retention: RetentionPolicy.Limits,
  discard: DiscardPolicy.New,
  max_bytes: bytesMax ?? -1,
  max_msgs: -1,
  max_age: 0,
  num_replicas: replicas,
  deny_delete: true,
  deny_purge: true,
  allow_rollup_hdrs: false,
  allow_direct: false,
})

/** The settings that an existing stream with our name must match. Limits and replicas are up to the operator. */
const MUST_BE = [
  'storage',
  'retention',
  'discard',
  'deny_delete',
  'deny_purge',
  'allow_rollup_hdrs',
  'allow_direct',
] as const

const jsonText = (value: unknown): string => JSON.stringify(value ?? false)

const checkConfig = (wanted: FeedConfig, { config: found }: StreamInfo): E.Either<NatsStartFailure, void> => {
  const config = streamConfig(wanted)
  const misfit = MUST_BE.find((setting) => jsonText(found[setting]) !== jsonText(config[setting]))
  const setting = misfit ?? (found.subjects.includes(`${wanted.prefix}.>`) ? undefined : 'subjects')
  if (setting === undefined) return E.right(undefined)
  const values = { found: jsonText(found[setting]), wanted: jsonText(config[setting]) }
  return E.left({ _tag: 'FeedMisconfigured', stream: wanted.stream, setting, ...values })
}

/** The size limits to try if the account requires a limit, halving from `first`. The last limit fits four of the largest messages. */
const REQUIRED_LIMIT_BYTES = { first: 256 * 2 ** 20, last: 4 * 2 ** 20 }

/** The limit to try after a refusal, or `undefined` if no other limit would help. */
const nextLimit = (cause: unknown, bytesMax: number | undefined): number | undefined => {
  if (bytesMax === undefined) return errorCodeOf(cause) === MAX_BYTES_REQUIRED ? REQUIRED_LIMIT_BYTES.first : undefined
  // A cluster reports insufficient storage as a lack of suitable servers.
  const isTooLarge = isNoRoom(cause) || /insufficient storage/.test(apiErrorOf(cause)?.description ?? '')
  return isTooLarge && bytesMax > REQUIRED_LIMIT_BYTES.last ? Math.floor(bytesMax / 2) : undefined
}

const findStream = async (manager: JetStreamManager, { stream }: FeedConfig): Promise<StreamInfo | undefined> => {
  try {
    return await manager.streams.info(stream)
  } catch (cause) {
    if (errorCodeOf(cause) === STREAM_NOT_FOUND) return undefined
    throw cause
  }
}

/** Rejects with the server's refusal. */
const addOrFind = async (manager: JetStreamManager, config: FeedConfig): Promise<StreamInfo> => {
  try {
    return await manager.streams.add(streamConfig(config))
  } catch (cause) {
    const bytesMax = nextLimit(cause, config.bytesMax)
    // The server checks limits before the name, so the stream may already exist and use the space itself.
    const mayExist = bytesMax !== undefined || errorCodeOf(cause) === STREAM_NAME_IN_USE || isNoRoom(cause)
    const found = mayExist ? await findStream(manager, config) : undefined
    if (found !== undefined) return found
    if (bytesMax === undefined) throw cause
    return addOrFind(manager, { ...config, bytesMax })
  }
}

/** Whether a retry may succeed: no response, no leader yet, too few servers in the cluster so far, or a full disk. */
const mayPass = (cause: unknown): boolean => {
  if (unwrapped(cause) instanceof PermissionViolationError) return false
  const error = apiErrorOf(cause)
  if (error === undefined || error.code === 503 || error.code === 408) return true
  return error.err_code === STREAM_OFFLINE || /no space left/i.test(error.description)
}

/** Returns the refusal in an error of JetStream, unless an outage explains the error, or the stream is being replaced. */
export const findRefusal = (cause: unknown): ServerRefusal | undefined => {
  const code = errorCodeOf(cause)
  const isRefusal = code !== undefined && !mayPass(cause) && !isPassing(cause) && !GONE.has(code)
  return findLimit(cause) ?? (isRefusal ? { text: errorTextOf(cause) } : undefined)
}

/** Creates the stream, or validates the existing stream. */
export const ensureStream = async (
  manager: JetStreamManager,
  config: FeedConfig,
): Promise<E.Either<NatsStartFailure, void>> => {
  const { stream } = config
  try {
    return checkConfig(config, await addOrFind(manager, config))
  } catch (cause) {
    if (errorCodeOf(cause) === NOT_FOR_ACCOUNT) return E.left({ _tag: 'JetStreamNotForAccount' })
    if (!isNoRoom(cause) && findLimit(cause) !== undefined) return E.left({ _tag: 'FeedNotMade', stream, cause })
    if (errorCodeOf(cause) === NO_SUITABLE_PEERS) return E.left({ _tag: 'NatsClusterIncomplete', stream, cause })
    if (mayPass(cause)) return E.left({ _tag: 'FeedNotReady', stream, cause })
    return E.left({ _tag: isNoRoom(cause) ? 'FeedHasNoRoom' : 'FeedNotMade', stream, cause })
  }
}
