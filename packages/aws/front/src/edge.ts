import type * as E from 'fp-ts/lib/Either.js'
import type { HttpHead, HttpIncoming, HttpRequest, HttpResponse } from '@hsmlab/ports'
import type { Access, Caller } from './access/access.ts'
import type { AwsError } from './aws-error.ts'
import type { OperationMatch } from './protocols/protocol.ts'

/** Fields that follow a body, in lower case: `x-amz-checksum-crc32`. */
export type Trailers = Readonly<Record<string, string>>

/** An authenticated request. */
export type AuthenticatedRequest = Readonly<{
  caller: Caller
  /** Includes the whole body, unless the operation streams it. */
  request: HttpRequest
  /** Reading it may throw a `RefusedBody`. */
  stream: AsyncIterable<Uint8Array>
  /** Complete when the stream was read to its end. */
  trailers?: (() => Trailers) | undefined
}>

export type Arrival = Readonly<{
  access: Access
  incoming: HttpIncoming
  /** The operation reads the body as it arrives. */
  isStreaming: boolean
  /** The size limit in bytes for a body that is not streamed. Default: the service's limit. */
  documentSizeMax: number | undefined
}>

/** Hooks for a service with its own addressing, signatures and body encodings. Amazon S3 needs them. */
export interface Edge {
  /** Rewrites the request's path to the form in the service's model. */
  readonly locate: <Head extends HttpHead>(head: Head) => Head
  /** Authenticates the request, and decodes its body. */
  readonly receive: (arrival: Arrival) => Promise<E.Either<AwsError, AuthenticatedRequest>>
  /** Responds to a request that is not an operation, such as a CORS preflight request. */
  readonly answer: (located: HttpHead) => E.Either<AwsError, HttpResponse> | undefined
  /** Whether the service's own rules let a web page of `origin` make this request. */
  readonly allowsPage: (located: HttpHead, origin: string) => boolean
  /** Adds service-specific members to an error. */
  readonly explain: (error: AwsError, found: OperationMatch | undefined, located: HttpHead) => AwsError
  /** Adds the headers that all responses of the service have. */
  readonly finish: (response: HttpResponse, requestId: string, located: HttpHead) => HttpResponse
}

/**
 * Thrown while reading a body that turns out to be invalid, for example because its hash does not match. The operation removes any stored
 * data and rethrows. The front then responds with `error`.
 */
export class RefusedBody extends Error {
  readonly error: AwsError
  constructor(error: AwsError) {
    super(error.message)
    this.error = error
  }
}
