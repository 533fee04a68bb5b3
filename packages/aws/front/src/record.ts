import * as E from 'fp-ts/lib/Either.js'
import type { CauseOf } from '@hsmlab/event-sourcing'
import { type HasLogger, type HttpHead, logBug, type Logger, type LogLevel } from '@hsmlab/ports'
import type { Ask, Caller } from './access/access.ts'
import type { AwsError } from './aws-error.ts'
import type { Input } from './protocols/protocol.ts'
import type { Service } from './service.ts'
import { type MayReportRefusals, reportEmptyRegion, reportRefusal } from './report-refusal.ts'

/** The details and outcome of one call. `operation`, `caller` and `input` are missing if the call failed before they were known. */
export type CallRecord = Readonly<{
  service: Service
  requestId: string
  operation: string | undefined
  caller: Caller | undefined
  input: Input | undefined
  outcome: E.Either<AwsError, Input>
  /** The permissions that the call needed. Empty if it failed before authorization. */
  asks: ReadonlyArray<Ask>
  /** Data that the service captured before the operation ran. See `TrailRules`. */
  noted?: unknown
  /** The id that `begin` returned. */
  eventId?: string | undefined
  /** The head of the HTTP request, or `undefined` for a call by another service. */
  request?: HttpHead | undefined
  /** The service that made the call on the caller's behalf: `s3.amazonaws.com`. */
  via?: string | undefined
  /** The faults that have struck the call. */
  faults?: ReadonlyArray<string> | undefined
}>

/** A call that is allowed, and about to run. */
export type BegunCall = Omit<CallRecord, 'outcome'> & Readonly<{ operation: string }>

/** The id of the call's future CloudTrail record, and the cause to attach to its changes. */
export type CallStart = Readonly<{ eventId: string; cause: CauseOf }>

export type RecordEnv = HasLogger &
  MayReportRefusals &
  Readonly<{
    /** Called before an operation runs, and followed by `record`. Returns `undefined` if the call's changes need no cause. */
    begin?: ((call: BegunCall) => CallStart | undefined) | undefined
    /** Stores a record of each call. The response is sent after this resolves. */
    record?: ((record: CallRecord) => Promise<void> | void) | undefined
  }>

/** Successful read-only management calls are in CloudTrail's event history, so they need no log line. */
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

/** Logs and records a call. Await it before sending the response. An exception here is logged, and does not affect the response. */
export const finishCall = (env: RecordEnv, call: CallRecord): Promise<void> | void => {
  const { logger, begin, record } = env
  try {
    if (E.isLeft(call.outcome)) reportRefusal(env, call, call.outcome.left, call.requestId)
    else reportEmptyRegion(env, call, call.outcome.right)
    logCall(logger, begin !== undefined && isInHistory(call) ? 'debug' : 'info', call)
    return record?.(call)
  } catch (cause) {
    const { service, operation, requestId } = call
    return logBug(logger, cause, { service: service.model.serviceId, operation, requestId })
  }
}
