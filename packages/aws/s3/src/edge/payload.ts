import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, RefusedBody, UNSIGNED_PAYLOAD } from '@hsmlab/aws-front'
import type { HttpHead, HttpIncoming } from '@hsmlab/ports'
import { chunkedBody, type ChunkSigning, type DecodedBody } from './chunked-body.ts'
import { s3Error } from './s3-error.ts'
import type { Hashes } from './verify-signature.ts'

const HASH = /^[\da-f]{64}$/
const [UNSIGNED_CHUNKS, SIGNED_CHUNKS] = ['STREAMING-UNSIGNED-PAYLOAD-TRAILER', 'STREAMING-AWS4-HMAC-SHA256-PAYLOAD']
const SIGNED_WITH_TRAILER = `${SIGNED_CHUNKS}-TRAILER`

const CODING = 'aws-chunked'
const listed = (text: string | undefined): ReadonlyArray<string> =>
  (text ?? '')
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')

const isChunked = ({ headers }: HttpHead, payload: string): boolean =>
  payload.startsWith('STREAMING-') ||
  (headers['x-amz-decoded-content-length'] !== undefined && listed(headers['content-encoding']).includes(CODING))

/** Streams a body, and throws at the end if it does not match the client's hash. */
async function* hashed(
  source: AsyncIterable<Uint8Array>,
  { startHash }: Hashes,
  wanted: string,
): AsyncGenerator<Uint8Array> {
  const hash = startHash('SHA-256')
  for await (const part of source) {
    hash.update(part)
    yield part
  }
  const found = hash.digest().toHex()
  if (found === wanted) return
  throw new RefusedBody(
    s3Error(
      'XAmzContentSHA256Mismatch',
      "The provided 'x-amz-content-sha256' header does not match what was computed.",
      {
        ClientComputedContentSHA256: wanted,
        S3ComputedContentSHA256: found,
      },
    ),
  )
}

const NO_TRAILERS = (): Readonly<Record<string, string>> => ({})

/** The body without its `aws-chunked` encoding. Signatures are verified if `signing` is set. */
export const decodedBody = (
  hashes: Hashes,
  incoming: HttpIncoming,
  payload: string,
  signing: ChunkSigning | undefined,
): E.Either<AwsError, DecodedBody> => {
  const { headers, body } = incoming
  if (isChunked(incoming, payload)) {
    if (payload.startsWith('STREAMING-AWS4-ECDSA')) {
      return E.left(s3Error('NotImplemented', 'hsmlab does not have signatures of version 4A.'))
    }
    const length = headers['x-amz-decoded-content-length'] ?? ''
    if (!/^\d{1,15}$/.test(length)) {
      return E.left(
        s3Error('MissingContentLength', 'You must provide the Content-Length HTTP header.', {
          Header: 'x-amz-decoded-content-length',
        }),
      )
    }
    const signed = payload === SIGNED_CHUNKS || payload === SIGNED_WITH_TRAILER ? signing : undefined
    const announced = listed(headers['x-amz-trailer']).map((name) => name.toLowerCase())
    return E.right(chunkedBody(body, { hashes, signed, size: Number(length), announced }))
  }
  // S3 requires the size of an object in advance.
  if (headers['transfer-encoding'] !== undefined) {
    return E.left(
      s3Error('NotImplemented', 'A header you provided implies functionality that is not implemented', {
        Header: 'Transfer-Encoding',
      }),
    )
  }
  if (HASH.test(payload)) return E.right({ stream: hashed(body, hashes, payload), trailers: NO_TRAILERS })
  if (payload === UNSIGNED_PAYLOAD) return E.right({ stream: body, trailers: NO_TRAILERS })
  const forms = [UNSIGNED_PAYLOAD, UNSIGNED_CHUNKS, SIGNED_CHUNKS, SIGNED_WITH_TRAILER].join(', ')
  return E.left(s3Error('InvalidArgument', `x-amz-content-sha256 must be ${forms}, or a valid sha256 value.`))
}

const ALGORITHM = 'x-amz-sdk-checksum-algorithm'

/** SDKs announce a trailing checksum in two headers. Other clients announce it only as a trailer. */
const trailingAlgorithm = ({ headers }: HttpHead): Readonly<Record<string, string>> => {
  const [, kind] = /(?:^|[ ,])x-amz-checksum-([a-z\d]+)/i.exec(headers['x-amz-trailer'] ?? '') ?? []
  return kind === undefined || headers[ALGORITHM] !== undefined ? {} : { [ALGORITHM]: kind.toUpperCase() }
}

/** Removes `aws-chunked` from the headers, because it describes the transfer and not the object. */
export const withoutCoding = (head: HttpHead): HttpHead['headers'] => {
  const { headers } = head
  const size = headers['x-amz-decoded-content-length']
  const codings = listed(headers['content-encoding']).filter((coding) => coding !== CODING)
  if (size === undefined && headers['content-encoding'] === undefined) return headers
  return {
    ...headers,
    ...trailingAlgorithm(head),
    'content-length': size ?? headers['content-length'],
    'content-encoding': codings.length === 0 ? undefined : codings.join(','),
  }
}
