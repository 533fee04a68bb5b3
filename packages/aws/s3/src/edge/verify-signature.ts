import * as E from 'fp-ts/lib/Either.js'
import type { AwsError } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import type { CryptoEngine, HttpHead } from '@hsmlab/ports'
import { canonicalRequests } from './canonical-request.ts'
import { bytesOfHeaders } from './header-bytes.ts'
import type { S3Signature } from './read-signature.ts'
import { s3Error } from './s3-error.ts'

export type Hashes = Pick<CryptoEngine, 'sha256' | 'hmacSha256' | 'startHash'>

const scopeOf = ({ time, region }: S3Signature): string => `${time.slice(0, 8)}/${region}/s3/aws4_request`

/** Computes the signatures of one request: for its head, then for each chunk of its body. */
export interface RequestSigner {
  /** The signature of `lines` under an algorithm: `AWS4-HMAC-SHA256-PAYLOAD`. */
  readonly sign: (algorithm: string, ...lines: ReadonlyArray<string>) => string
}

/** "Task 3: Calculate Signature": the key for one day, Region and service. */
export const signingFor = (hashes: Hashes, secretAccessKey: string, signature: S3Signature): RequestSigner => {
  const { time, region } = signature
  let key = utf8Bytes(`AWS4${secretAccessKey}`)
  for (const part of [time.slice(0, 8), region, 's3', 'aws4_request']) key = hashes.hmacSha256(key, utf8Bytes(part))
  return {
    sign: (algorithm, ...lines) =>
      hashes.hmacSha256(key, utf8Bytes([algorithm, time, scopeOf(signature), ...lines].join('\n'))).toHex(),
  }
}

/** Unsigned AWS headers, which a client could have added to someone else's presigned URL. */
const unsignedHeaders = ({ headers }: HttpHead, { signedHeaders }: S3Signature): ReadonlyArray<string> =>
  Object.keys(headers).filter(
    (name) => name.startsWith('x-amz-') && name !== 'x-amz-content-sha256' && !signedHeaders.includes(name),
  )

/** Whether the holder of the secret key has signed this request. */
export const verifySignature = (
  hashes: Hashes,
  signing: RequestSigner,
  head: HttpHead,
  signature: S3Signature,
): E.Either<AwsError, void> => {
  const { accessKeyId, signedHeaders } = signature
  if (!signedHeaders.includes('host')) {
    return E.left(s3Error('AccessDenied', 'The Host header must be signed.', { HeadersNotSigned: 'host' }))
  }
  // Old releases of curl omit this header.
  if (head.headers['x-amz-content-sha256'] === undefined && signature.expiresSeconds === undefined) {
    return E.left(s3Error('InvalidRequest', 'Missing required header for this request: x-amz-content-sha256'))
  }
  const missing = unsignedHeaders(head, signature)
  if (missing.length > 0) {
    const names = { HeadersNotSigned: missing.join(', ') }
    return E.left(s3Error('AccessDenied', 'There were headers present in the request which were not signed', names))
  }
  const isSigned = canonicalRequests(head, signature).some((request) => {
    const hash = hashes.sha256(bytesOfHeaders(request)).toHex()
    return signing.sign('AWS4-HMAC-SHA256', hash) === signature.signature
  })
  if (isSigned) return E.right(undefined)
  const message =
    'The request signature we calculated does not match the signature you provided. Check your key and signing method.'
  const members = { AWSAccessKeyId: accessKeyId, SignatureProvided: signature.signature }
  return E.left(s3Error('SignatureDoesNotMatch', message, members))
}
