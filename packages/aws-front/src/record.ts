import * as E from 'fp-ts/lib/Either.js'
import type { CauseOf } from '@hsmlab/event-sourcing'
import { type HasLogger, type HttpHead, logBug, type Logger, type LogLevel } from '@hsmlab/ports'
import type { Ask, Caller } from './access/access.ts'
import type { AwsError } from './aws-error.ts'
import type { Input } from './protocols/protocol.ts'
import type { Service } from './service.ts'
import { type MayHearRefusals, tellRefusal } from './tell-refusal.ts'

/** What happened to one call. `operation`, `caller` and `input` are missing where the call ended before they were known. */
export type CallRecord = Readonly<{
  service: Service
  requestId: string
  operation: string | undefined
  caller: Caller | undefined
  input: Input | undefined
  outcome: E.Either<AwsError, Input>
  /** What IAM was asked; empty where the call ended before. */
  asks: ReadonlyArray<Ask>
  /** What the service noted before the operation ran: see `TrailRules`. */
  noted?: unknown
  /** As `begin` gave it. */
  eventId?: string | undefined
  /** The first lines of the request that brought the call; `undefined`: a service made it. */
  request?: HttpHead | undefined
  /** The service that made the call on the caller's behalf: `s3.amazonaws.com`. */
  via?: string | undefined
}>

/** A call that is allowed, and about to run. */
export type BegunCall = Omit<CallRecord, 'outcome'> & Readonly<{ operation: string }>

/** The id that the record of a call will have, and what its changes are to carry. */
export type Begun = Readonly<{ eventId: string; cause: CauseOf }>

export type RecordEnv = HasLogger &
  MayHearRefusals &
  Readonly<{
    /** Told of a call before it runs; `record` follows. `undefined`: its changes need no cause. */
    begin?: ((call: BegunCall) => Begun | undefined) | undefined
    /** Keeps a record of each call. The answer leaves when it has resolved. */
    record?: ((record: CallRecord) => Promise<void> | void) | undefined
  }>

/** A successful call that changes nothing and is no data event: CloudTrail's history has it, so the log needs no line. */
const isInHistory = ({ service, operation = '', outcome, eventId }: CallRecord): boolean =>
  E.isRight(outcome) && eventId === undefined && service.trail?.data?.has(operation) !== true

const logCall = (logger: Logger, level: LogLevel, record: CallRecord): void => {
  const { service, requestId, operation, caller, input, outcome, via } = record
  const error = E.isLeft(outcome) ? outcome.left.code : undefined
  if (operation === undefined) {
    logger.log('info', 'AWS API request refused', { service: service.model.serviceId, requestId, error })
    return
  }
  const about = input && service.rows[operation]?.about?.(input, E.isLeft(outcome) ? undefined : outcome.right)
  const { serviceId } = service.model
  logger.log(level, 'AWS API call', {
    service: serviceId,
    operation,
    account: caller?.accountRegion.account,
    region: caller?.accountRegion.region,
    ...about,
    via,
    requestId,
    error,
  })
}

/** Logs and records a call. To be awaited before its answer leaves. A bug here does not take the answer away. */
export const finishCall = (env: RecordEnv, call: CallRecord): Promise<void> | void => {
  const { logger, begin, record } = env
  try {
    if (E.isLeft(call.outcome)) tellRefusal(env, call, call.outcome.left)
    logCall(logger, begin !== undefined && isInHistory(call) ? 'debug' : 'info', call)
    return record?.(call)
  } catch (cause) {
    const { service, operation, requestId } = call
    return logBug(logger, cause, { service: service.model.serviceId, operation, requestId })
  }
}
