import * as E from 'fp-ts/lib/Either.js'
import { type HttpRequest, readWhole } from '@hsmlab/ports'
import { ANONYMOUS } from './access/access.ts'
import { type AwsError, refuse } from './aws-error.ts'
import { isForm } from './codec/form.ts'
import type { Arrival, AuthenticatedRequest } from './edge.ts'
import type { Service } from './service.ts'

/** Two certificates of 20,000 characters fit several times over. Streaming members have no limit here. */
export const BODY_SIZE_MAX = 262_144
const UNPACKED_SIZE_MAX = 2_097_152

type Rules = Readonly<{
  form: HttpRequest
  signingName: string
  isUnsigned: boolean
  bodySizeMax: number | undefined
  /** Gets the whole request before the authentication. */
  onRead: (request: HttpRequest) => void
}>

export const UNSIGNED_PAYLOAD = 'UNSIGNED-PAYLOAD'

const NOTHING = new Uint8Array(0)

/** Reads the body and authenticates the request, for services without an `Edge`. */
export const receive = async (
  { access, incoming, isStreaming }: Arrival,
  { form, signingName, isUnsigned, bodySizeMax: own, onRead }: Rules,
): Promise<E.Either<AwsError, AuthenticatedRequest>> => {
  const sizeMax = own ?? BODY_SIZE_MAX
  const request = isForm(incoming) || isStreaming ? form : await readWhole(incoming, sizeMax)
  if (request.body.length > sizeMax) {
    const why = `A request has at most ${sizeMax} bytes.`
    return refuse('RequestEntityTooLargeException', why, 413)
  }
  onRead(request)
  // With UNSIGNED-PAYLOAD, the signature covers only the headers.
  const isBare = own !== undefined && request.headers['x-amz-content-sha256'] === UNSIGNED_PAYLOAD
  const signed = isBare ? { ...request, body: NOTHING } : request
  const authenticated = isUnsigned ? E.right(ANONYMOUS) : await access.authenticate(signed, signingName)
  return E.map((caller: AuthenticatedRequest['caller']) => ({ caller, request, stream: incoming.body }))(authenticated)
}

/** Decompresses the body of a request, if the service accepts gzip. */
export const decompressRequest = async (
  { gunzip }: Service,
  request: HttpRequest,
): Promise<E.Either<AwsError, HttpRequest>> => {
  const isPacked = gunzip !== undefined && request.body.length > 0 && request.headers['content-encoding'] === 'gzip'
  if (!isPacked) return E.right(request)
  const why = `The body is not gzip data, or has more than ${UNPACKED_SIZE_MAX} bytes when it is decompressed.`
  return gunzip(request.body, UNPACKED_SIZE_MAX).then(
    (body) => E.right({ ...request, body }),
    () => refuse('SerializationException', why),
  )
}
