import type * as E from 'fp-ts/lib/Either.js'
import type { CauseOf } from '@hsmlab/event-sourcing'
import type { LogFields, WatchedCall } from '@hsmlab/ports'
import type { Ask, Caller } from './access/access.ts'
import type { AwsError } from './aws-error.ts'
import type { Edge, Trailers } from './edge.ts'
import type { OperationModel, ServiceModel } from './service-model.ts'
import type { StaleChanges } from './stale.ts'
import type { TrailRules } from './trail-rules.ts'
import type { UnsupportedMembers } from './unsupported.ts'

/** One call of one operation. */
export type Call = Readonly<{
  caller: Caller
  requestId: string
  /** Set only for the call of an HTTP request. */
  userAgent?: string | undefined
  /** The service that makes the call on the caller's behalf: `s3.amazonaws.com`. */
  via?: string | undefined
  /** Set if the call may change state. Its events must carry this cause. See `withCauses`. */
  cause?: CauseOf | undefined
  /** For `run`: the permissions that `asks` returned, all of which the caller has. */
  allowed?: ReadonlyArray<Ask> | undefined
  /** Fields that the client sent after a streaming body, such as its checksum. They are complete once the body has been read. */
  trailers?: (() => Trailers) | undefined
  /** Adds facts to the record of the program's call, also from a service that is called on its behalf. */
  note?: WatchedCall['note']
  /** Gets the errors of the calls that the service makes on behalf of this one. */
  onInnerError?: ((error: AwsError) => void) | undefined
}>

export type Outcome<Output> = E.Either<AwsError, Output>
type MaybePromise<A> = A | Promise<A>

type Asks = ReadonlyArray<Ask> | AwsError
export const isRefusal = (asks: Asks): asks is AwsError => 'code' in asks

/** The implementation of an operation: one row of a service's table. */
export type Operation<Input, Output> = Readonly<{
  /** The permissions that the call needs. Default: `service:Operation` on `*`. An empty list allows everybody. An error fails the call. */
  asks?: (input: Input, call: Call) => MaybePromise<Asks>
  /** Secret members, which must not appear in logs, traces or messages. */
  hides?: ReadonlyArray<(keyof Input | keyof Output) & string>
  /** Extra fields for the call's log line, such as its resource. */
  about?: (input: Input, output: Output | undefined) => LogFields
  run: (input: Input, call: Call) => MaybePromise<Outcome<Output>>
}>

type Shapes = Readonly<Record<string, Readonly<{ input: unknown; output: unknown }>>>

export type Table<Operations extends Shapes> = Readonly<{
  [Name in keyof Operations]?: Operation<Operations[Name]['input'], Operations[Name]['output']>
}>

export type ServiceOptions = Readonly<{
  /** The error codes for a request that violates the model's constraints, and for a denied request. */
  invalid?: string
  denied?: string
  /** The operations handle `DryRun` themselves. */
  runsDry?: boolean
  /** Appended to the error message for an AWS operation that the table lacks. */
  offers?: string
  /** Request members and values that are refused by name before the operation runs. */
  unsupported?: UnsupportedMembers
  /** The request members that hand a role to the service, in any operation. They need iam:PassRole. */
  roleMembers?: ReadonlyArray<string>
  /** Raises the size limit of request bodies, which are not streamed. The service then also accepts UNSIGNED-PAYLOAD. */
  bodySizeMax?: number
  /** If set, bodies may be compressed. Rejects if the bytes are not gzip, or expand to more than `sizeMax` bytes. */
  gunzip?: (bytes: Uint8Array, sizeMax: number) => Promise<Uint8Array>
  /** Only for services whose HTTP handling differs from the default. */
  edge?: Edge
  /** Customizes the CloudTrail records of the service. By default they have the members of the call unchanged. */
  trail?: TrailRules
  /** The operations whose change a stale fault can hide. */
  staleChanges?: StaleChanges
}>

/** A service of the endpoint: AWS's model and the table of its operations. */
export type Service = Readonly<{
  model: ServiceModel
  rows: Readonly<Record<string, Operation<Readonly<Record<string, unknown>>, Readonly<Record<string, unknown>>>>>
}> &
  ServiceOptions

/** Builds a service from its table. The model types each row, and the front validates the input against the model. */
export const service = <Operations extends Shapes>(
  model: Omit<ServiceModel, 'operations'> &
    Readonly<{ operations: Readonly<Record<keyof Operations & string, OperationModel>> }>,
  rows: Table<Operations>,
  options: ServiceOptions = {},
): Service => ({ model, rows: rows as unknown as Service['rows'], ...options })
