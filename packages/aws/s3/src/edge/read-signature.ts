import * as E from 'fp-ts/lib/Either.js'
import {
  type AwsError,
  type Parameters,
  readAuthorization,
  readQuery,
  readTimestamp,
  type Refusal,
  UNSIGNED_PAYLOAD,
  writeTimestamp,
} from '@hsmlab/aws-front'
import type { HttpHead } from '@hsmlab/ports'
import { s3Error } from './s3-error.ts'

const ALGORITHM = 'AWS4-HMAC-SHA256'
const OLD_REGION = 'us-east-1'
const WEEK_SECONDS = 604_800
const TIME = /^\d{8}T\d{6}Z$/

/** The parsed signature of an S3 request. It is not verified yet. */
export type S3Signature = Readonly<{
  accessKeyId: string
  sessionToken: string | undefined
  region: string
  /** `YYYYMMDDTHHMMSSZ`. */
  time: string
  signedHeaders: ReadonlyArray<string>
  signature: string
  /** The hash of the body, or a keyword such as `UNSIGNED-PAYLOAD`. */
  payload: string
  /** The validity period of a presigned URL. */
  expiresSeconds?: number
  /** Set for a presigned URL with Signature Version 2, which has no Region and is valid until `time`. */
  isOld?: true
}>

type SignatureResult = E.Either<AwsError, S3Signature | undefined>

export const OLD_SIGNATURE = s3Error(
  'InvalidRequest',
  `The authorization mechanism you have provided is not supported. Please use ${ALGORITHM}. The request has a signature of version 2: for the AWS CLI and boto3, set signature_version to s3v4.`,
)

const wrongQuery = (message: string): Refusal => E.left(s3Error('AuthorizationQueryParametersError', message))

/** `20261124T060000Z`. */
const timeOf = (micros: number): string =>
  String(writeTimestamp(Math.floor(micros / 1_000_000) * 1_000_000, 'iso8601')).replace(/[-:]/g, '')

/** s3cmd first signs for the Region `US`, and retries with the Region in this error. */
const wrongRegion = (header: string, Region: string): AwsError => {
  const signed = /Credential=[^/]*\/\d{8}\/([^/]{0,64})/.exec(header)?.[1] ?? ''
  const message = `The authorization header is malformed; the region '${signed}' is wrong; expecting '${Region}'`
  return { ...s3Error('AuthorizationHeaderMalformed', message, { Region }), headers: { 'x-amz-bucket-region': Region } }
}

const inHeader = ({ headers }: HttpHead, expectedRegion: string): SignatureResult => {
  const header = headers['authorization'] ?? ''
  const read = readAuthorization(header, 's3')
  if (E.isLeft(read)) {
    const isOfRegion = read.left.code === 'InvalidSignatureException' && header.includes('/s3/aws4_request')
    return E.left(
      isOfRegion ? wrongRegion(header, expectedRegion) : s3Error('AuthorizationHeaderMalformed', read.left.message),
    )
  }
  const { date, ...authorization } = read.right
  // Clients that cannot set `x-amz-date` sign `Date`.
  const sent = readTimestamp(headers['date'] ?? '')
  const time = headers['x-amz-date'] ?? (sent === undefined ? '' : timeOf(sent))
  if (!TIME.test(time)) {
    return E.left(s3Error('AccessDenied', 'AWS authentication requires a valid Date or x-amz-date header'))
  }
  if (!time.startsWith(date)) {
    const why = `Invalid credential date "${date}". This date is not the same as X-Amz-Date: "${time.slice(0, 8)}".`
    return E.left(s3Error('AuthorizationHeaderMalformed', why))
  }
  const payload = headers['x-amz-content-sha256'] ?? UNSIGNED_PAYLOAD
  return E.right({ ...authorization, time, payload, sessionToken: headers['x-amz-security-token'] })
}

const NEEDED = ['X-Amz-Credential', 'X-Amz-Signature', 'X-Amz-Date', 'X-Amz-SignedHeaders', 'X-Amz-Expires']

const expiryProblem = (text: string): string | undefined => {
  if (!/^-?\d+$/.test(text)) return 'X-Amz-Expires should be a number'
  if (text.startsWith('-')) return 'X-Amz-Expires must be non-negative'
  if (Number(text) <= WEEK_SECONDS) return undefined
  return `X-Amz-Expires must be less than a week (in seconds); that is, the given X-Amz-Expires must be less than ${WEEK_SECONDS} seconds`
}

/** "Authenticating Requests: Using Query Parameters (AWS Signature Version 4)". */
const inQuery = (query: Parameters, { headers }: HttpHead): SignatureResult => {
  if (query.get('X-Amz-Algorithm') !== ALGORITHM) return wrongQuery(`X-Amz-Algorithm only supports "${ALGORITHM}"`)
  const given = (name: string): string => query.get(name) ?? ''
  if (NEEDED.some((name) => given(name) === '')) {
    return wrongQuery(
      'Query-string authentication version 4 requires the X-Amz-Algorithm, X-Amz-Credential, X-Amz-Signature, X-Amz-Date, X-Amz-SignedHeaders, and X-Amz-Expires parameters.',
    )
  }
  const [time, expires] = [given('X-Amz-Date'), given('X-Amz-Expires')]
  if (!TIME.test(time)) return wrongQuery("X-Amz-Date must be in the ISO8601 Long Format \"yyyyMMdd'T'HHmmss'Z'\"")
  const problem = expiryProblem(expires)
  if (problem !== undefined) return wrongQuery(problem)
  // Rebuilds an Authorization header, so that one function validates both forms.
  const header = `${ALGORITHM} Credential=${given('X-Amz-Credential')}, SignedHeaders=${given('X-Amz-SignedHeaders')}, Signature=${given('X-Amz-Signature')}`
  const read = readAuthorization(header, 's3')
  if (E.isLeft(read)) return wrongQuery(read.left.message)
  const { date, ...authorization } = read.right
  if (!time.startsWith(date)) {
    return wrongQuery(
      `Invalid credential date "${date}". This date is not the same as X-Amz-Date: "${time.slice(0, 8)}".`,
    )
  }
  return E.right({
    ...authorization,
    time,
    expiresSeconds: Number(expires),
    payload: query.get('X-Amz-Content-Sha256') ?? headers['x-amz-content-sha256'] ?? UNSIGNED_PAYLOAD,
    sessionToken: query.get('X-Amz-Security-Token') ?? headers['x-amz-security-token'],
  })
}

/**
 * The AWS CLI (version 1) and boto3 still presign with Version 2 in the oldest Regions ("Authenticating Requests (AWS Signature Version
 * 2)").
 */
const inOldQuery = (query: Parameters): SignatureResult => {
  const [accessKeyId, signature] = [query.get('AWSAccessKeyId') ?? '', query.get('Signature') ?? '']
  const until = readTimestamp(query.get('Expires') ?? '')
  if (accessKeyId === '' || signature === '' || until === undefined) {
    const why = 'Query-string authentication requires the Signature, Expires and AWSAccessKeyId parameters'
    return E.left(s3Error('AccessDenied', why))
  }
  return E.right({
    accessKeyId,
    signature,
    sessionToken: query.get('x-amz-security-token') ?? undefined,
    region: OLD_REGION,
    time: timeOf(until),
    signedHeaders: [],
    payload: UNSIGNED_PAYLOAD,
    isOld: true,
  })
}

/**
 * Parses the signature of an S3 request, or returns `undefined` if it is unsigned. `bucketRegion`: the Region of the request's bucket, if
 * that exists.
 */
export const readSignature = (head: HttpHead, bucketRegion = OLD_REGION): SignatureResult => {
  const { headers, query: text } = head
  const query = readQuery(text)
  const header = headers['authorization']
  const isInQuery = query.has('X-Amz-Algorithm') || query.has('X-Amz-Credential')
  if (header !== undefined && isInQuery) {
    const why =
      'Only one auth mechanism allowed; only the X-Amz-Algorithm query parameter, Signature query string parameter or the Authorization header should be specified'
    return E.left(s3Error('InvalidArgument', why))
  }
  if (header?.startsWith('AWS ') === true) return E.left(OLD_SIGNATURE)
  if (header !== undefined) return inHeader(head, bucketRegion)
  if (isInQuery) return inQuery(query, head)
  return query.has('AWSAccessKeyId') ? inOldQuery(query) : E.right(undefined)
}
