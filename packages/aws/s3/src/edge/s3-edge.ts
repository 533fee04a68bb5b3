import * as E from 'fp-ts/lib/Either.js'
import {
  anonymousCaller,
  type Arrival,
  type AwsError,
  type Edge,
  hostIdOf,
  isHeaderValue,
  readQuery,
  type AuthenticatedRequest,
  UNSIGNED_PAYLOAD,
} from '@hsmlab/aws-front'
import { bucketOfHost, type HasClock, type HttpHead, readWhole } from '@hsmlab/ports'
import { choiceProblem, withChoicesSpelled } from './choices.ts'
import { allowsPage, type CorsRule, corsHeaders } from './cors.ts'
import { errorMembers } from './error-members.ts'
import { type CallerIdentity, identify } from './identify.ts'
import { decodedBody, withoutCoding } from './payload.ts'
import { preflight } from './preflight.ts'
import { readSignature, type S3Signature } from './read-signature.ts'
import { s3Error } from './s3-error.ts'
import type { Hashes } from './verify-signature.ts'

/** The bucket properties that the HTTP layer needs. */
export type BucketFacts = Readonly<{ region: string; cors: ReadonlyArray<CorsRule> }>

export type S3EdgeEnv = HasClock & Readonly<{ engine: Hashes; bucketOf: (name: string) => BucketFacts | undefined }>

/** The default size limit of a request document. It is enough for 50 tags of maximum length, or 100 grants. */
const DOCUMENT_SIZE_MAX = 131_072
/** Measured in UTF-8 ("Creating object key names"). */
export const KEY_BYTES_MAX = 1024
const NOTHING = new Uint8Array(0)
const NO_RULES: ReadonlyArray<CorsRule> = []

const locate = <Head extends HttpHead>(head: Head): Head => {
  const bucket = bucketOfHost(head)
  return bucket === undefined ? head : { ...head, path: `/${bucket}${head.path}` }
}

const bucketIn = ({ path }: HttpHead): string => path.split('/', 2)[1] ?? ''

/** The length of the key in bytes. Each percent escape counts as one byte. */
const keyBytes = (path: string): number => path.replace(/^\/[^/]*\/?/, '').replace(/%[\da-f]{2}/gi, 'x').length

const pathProblem = ({ path }: HttpHead): AwsError | undefined => {
  const size = keyBytes(path)
  if (size > KEY_BYTES_MAX) {
    return s3Error('KeyTooLongError', 'Your key is too long', { Size: size, MaxSizeAllowed: KEY_BYTES_MAX })
  }
  try {
    decodeURIComponent(path)
    return undefined
  } catch {
    return s3Error('InvalidURI', "Couldn't parse the specified URI.", { URI: path })
  }
}

const ENCRYPTION = 'x-amz-server-side-encryption'

/** Encryption headers are valid only in requests that write an object. */
const encryptionProblem = ({ method, headers }: HttpHead): AwsError | undefined => {
  const value = headers[ENCRYPTION]
  if (value === undefined || (method !== 'GET' && method !== 'HEAD')) return undefined
  const members = { ArgumentName: ENCRYPTION, ArgumentValue: value }
  return s3Error('InvalidArgument', `${ENCRYPTION} header is not supported for this operation.`, members)
}

/** Parameters such as `response-content-disposition` become response headers. The first message is AWS's. */
const overrideProblem = ({ query = '' }: HttpHead): AwsError | undefined => {
  for (const [name, value] of query.includes('response-') ? readQuery(query) : []) {
    if (!name.startsWith('response-') || isHeaderValue(value)) continue
    const message = /[^\0-\xff]/.test(value)
      ? 'Header value cannot be represented using ISO-8859-1.'
      : 'Header value cannot contain control characters.'
    return s3Error('InvalidArgument', message, { ArgumentName: name, ArgumentValue: value })
  }
  return undefined
}

/** Every Region answers requests for a bucket's location, and requests to create a bucket. */
const isForEveryRegion = ({ method, path, query = '' }: HttpHead): boolean =>
  /^location(=|&|$)/.test(query) || (method === 'PUT' && query === '' && /^\/[^/]*\/?$/.test(path))

const redirect = (name: string, region: string): AwsError => ({
  ...s3Error(
    'PermanentRedirect',
    'The bucket you are attempting to access must be addressed using the specified endpoint. Please send all future requests to this endpoint.',
    { Endpoint: `s3.${region}.amazonaws.com`, Bucket: name },
  ),
  headers: { 'x-amz-bucket-region': region },
})

/** "Browser-Based Uploads Using POST". */
const isBrowserForm = ({ method, headers }: HttpHead): boolean =>
  method === 'POST' && headers['content-type']?.startsWith('multipart/form-data') === true
const FORMS = s3Error('NotImplemented', 'hsmlab does not take uploads by forms. Use a presigned URL for PUT.')

const hasBody = ({ headers }: HttpHead): boolean =>
  Number(headers['content-length'] ?? 0) > 0 || headers['transfer-encoding'] !== undefined

/** Buffers a request document (objects are streamed instead). Rethrows errors of the stream. */
const readDocument = async (
  { incoming, documentSizeMax: sizeMax = DOCUMENT_SIZE_MAX }: Arrival,
  stream: AsyncIterable<Uint8Array>,
): Promise<E.Either<AwsError, Uint8Array>> => {
  if (!hasBody(incoming)) return E.right(NOTHING)
  const { whole, ...head } = incoming
  const isPlain = stream === incoming.body && whole !== undefined
  const { body } = await readWhole(isPlain ? incoming : { ...head, body: stream }, sizeMax)
  return body.length > sizeMax
    ? E.left(
        s3Error('MaxMessageLengthExceeded', `Your request was too big: it may have ${sizeMax} bytes.`, {
          MaxMessageLengthBytes: sizeMax,
        }),
      )
    : E.right(body)
}

/** S3's HTTP layer: buckets in host names, signatures over singly encoded paths, presigned URLs, signed chunked bodies, and CORS. */
export const s3Edge = ({ clock, engine, bucketOf }: S3EdgeEnv): Edge => {
  const rulesOf = (located: HttpHead) => bucketOf(bucketIn(located))?.cors ?? NO_RULES

  const senderOf = (
    { access, incoming }: Arrival,
    signature: S3Signature | undefined,
  ): E.Either<AwsError, CallerIdentity> => {
    const now = clock.wallMicros()
    if (signature === undefined)
      return E.right({ caller: anonymousCaller(incoming, bucketOf(bucketIn(locate(incoming)))?.region) })
    const identified = identify(access, engine, incoming, signature, now)
    if (E.isLeft(identified)) return identified
    const located = locate(incoming)
    const name = bucketIn(located)
    const region = (signature.isOld === true ? undefined : bucketOf(name)?.region) ?? signature.region
    return region === signature.region || isForEveryRegion(located) ? identified : E.left(redirect(name, region))
  }

  return {
    locate,
    receive: async (arrival): Promise<E.Either<AwsError, AuthenticatedRequest>> => {
      const { incoming, isStreaming } = arrival
      const problem = pathProblem(locate(incoming)) ?? encryptionProblem(incoming) ?? overrideProblem(incoming)
      if (problem !== undefined) return E.left(problem)
      const signature = readSignature(incoming, bucketOf(bucketIn(locate(incoming)))?.region)
      if (E.isLeft(signature)) return signature
      const sender = senderOf(arrival, signature.right)
      if (E.isLeft(sender)) return sender
      const { caller, chunks } = sender.right
      const payload = signature.right?.payload ?? incoming.headers['x-amz-content-sha256'] ?? UNSIGNED_PAYLOAD
      const decoded = decodedBody(engine, incoming, payload, chunks)
      if (E.isLeft(decoded)) return decoded
      const { stream, trailers } = decoded.right
      const head = { ...incoming, headers: withChoicesSpelled(withoutCoding(incoming)) }
      const wrongChoice = choiceProblem(head)
      if (wrongChoice !== undefined) return E.left(wrongChoice)
      if (isStreaming) return E.right({ caller, request: { ...head, body: NOTHING }, stream, trailers })
      const body = await readDocument(arrival, stream)
      return E.isLeft(body) ? body : E.right({ caller, request: { ...head, body: body.right }, stream, trailers })
    },
    answer: (located) => {
      if (located.method === 'OPTIONS') return preflight(located, rulesOf(located))
      return isBrowserForm(located) ? E.left(FORMS) : undefined
    },
    allowsPage: (located, origin) => {
      // A copy reads from a source bucket, and the web page could then read the copy.
      const [, source] = /^\/?(.*?)(?:\/|%2f|$)/i.exec(located.headers['x-amz-copy-source'] ?? '') ?? []
      const readsOther = source !== undefined && source !== '' && source !== bucketIn(located)
      if (readsOther && !allowsPage(bucketOf(source)?.cors ?? NO_RULES, origin, 'GET')) return false
      return allowsPage(rulesOf(located), origin, located.method)
    },
    explain: (error, found, located) => ({ ...error, members: errorMembers(error, found, located) }),
    finish: ({ status, headers, body }, requestId, located) => ({
      status: headers['content-range'] === undefined ? status : 206,
      headers: {
        ...headers,
        'x-amz-request-id': requestId,
        'x-amz-id-2': hostIdOf(requestId),
        ...corsHeaders(rulesOf(located), located),
      },
      body: located.method === 'HEAD' || status === 304 ? '' : body,
    }),
  }
}
