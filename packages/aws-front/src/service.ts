import type * as E from 'fp-ts/lib/Either.js'
import type { CauseOf } from '@hsmlab/event-sourcing'
import type { LogFields } from '@hsmlab/ports'
import type { Ask, Caller } from './access/access.ts'
import type { AwsError } from './aws-error.ts'
import type { Edge, Trailers } from './edge.ts'
import type { OperationModel, ServiceModel } from './service-model.ts'
import type { TrailRules } from './trail-rules.ts'
import type { Unsupported } from './unsupported.ts'

/** One call of one operation. */
export type Call = Readonly<{
  caller: Caller
  requestId: string
  /** The service that makes the call on the caller's behalf: `s3.amazonaws.com`. */
  via?: string | undefined
  /** Given: the call may change something, and its changes are to carry this. See `withCauses`. */
  cause?: CauseOf | undefined
  /** For `run`: the permissions that `asks` named, and IAM gave. */
  allowed?: ReadonlyArray<Ask> | undefined
  /** What the client sent after a streaming body, such as its checksum. Complete when the body was read to its end. */
  trailers?: (() => Trailers) | undefined
}>

export type Outcome<Output> = E.Either<AwsError, Output>
type Now<A> = A | Promise<A>

type Asks = ReadonlyArray<Ask> | AwsError
export const isRefusal = (asks: Asks): asks is AwsError => 'code' in asks

/** What an operation is: one row of a service's table. */
export type Operation<Input, Output> = Readonly<{
  /**
   * The permissions that the call needs; left out, `service:Operation` on `*`. An empty list: everybody may. An error ends the
   * call.
   */
  asks?: (input: Input, call: Call) => Now<Asks>
  /** Members that no log, trace or message repeats. */
  hides?: ReadonlyArray<(keyof Input | keyof Output) & string>
  /** What the call is about, for its log line. */
  about?: (input: Input, output: Output | undefined) => LogFields
  run: (input: Input, call: Call) => Now<Outcome<Output>>
}>

type Shapes = Readonly<Record<string, Readonly<{ input: unknown; output: unknown }>>>

export type Table<Operations extends Shapes> = Readonly<{
  [Name in keyof Operations]?: Operation<Operations[Name]['input'], Operations[Name]['output']>
}>

export type ServiceOptions = Readonly<{
  /** The error for a request that breaks the model's constraints, and for one that is not allowed. */
  invalid?: string
  denied?: string
  /** Its operations see to `DryRun` themselves. */
  runsDry?: boolean
  /** Added to the refusal of an operation that AWS has and the table does not. */
  offers?: string
  /** Request members and values that are refused by name before the operation runs. */
  unsupported?: Unsupported
  /** For bodies that are larger than usual. They are read whole. Their hash may be left out of the signature. */
  bodySizeMax?: number
  /** Given: a body may come compressed. Rejects if it is no gzip, or holds more than `sizeMax` bytes. */
  gunzip?: (bytes: Uint8Array, sizeMax: number) => Promise<Uint8Array>
  /** Left out: the service speaks HTTP as most do. */
  edge?: Edge
  /** What CloudTrail shows of its calls; left out, their members as they are. */
  trail?: TrailRules
}>

/** A service of the endpoint: AWS's model and the table of its operations. */
export type Service = Readonly<{
  model: ServiceModel
  rows: Readonly<Record<string, Operation<Readonly<Record<string, unknown>>, Readonly<Record<string, unknown>>>>>
}> &
  ServiceOptions

/** A service of its table. Each row is typed by the model; the front gives it the input that the model allows. */
export const service = <Operations extends Shapes>(
  model: Omit<ServiceModel, 'operations'> &
    Readonly<{ operations: Readonly<Record<keyof Operations & string, OperationModel>> }>,
  rows: Table<Operations>,
  options: ServiceOptions = {},
): Service => ({ model, rows: rows as unknown as Service['rows'], ...options })
