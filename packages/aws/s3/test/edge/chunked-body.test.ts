import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { RefusedBody } from '@hsmlab/aws-front'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { HttpHead } from '@hsmlab/ports'
import { seededRandom } from '@hsmlab/ports/memory'
import { chunkedBody } from '../../src/edge/chunked-body.ts'
import { readSignature } from '../../src/edge/read-signature.ts'
import { signingFor, verifySignature } from '../../src/edge/verify-signature.ts'

/** "Signature Calculations for the Authorization Header" of the Amazon S3 API Reference signs all its examples with this key. */
const SECRET = 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY'
const hashes = quickEngine({ random: seededRandom(1) })
const SIZE = 66_560

const signed = (head: HttpHead) => {
  const signature = readSignature(head)
  if (E.isLeft(signature) || signature.right === undefined) throw new Error('the request has no signature')
  const signing = signingFor(hashes, SECRET, signature.right)
  return { seed: signature.right.signature, signing, verified: verifySignature(hashes, signing, head, signature.right) }
}

const upload = (payload: string, signature: string, more: Readonly<Record<string, string>> = {}): HttpHead => {
  const headers: Readonly<Record<string, string>> = {
    'content-encoding': 'aws-chunked',
    host: 's3.amazonaws.com',
    'x-amz-content-sha256': payload,
    'x-amz-date': '20130524T000000Z',
    'x-amz-decoded-content-length': String(SIZE),
    'x-amz-storage-class': 'REDUCED_REDUNDANCY',
    ...more,
  }
  const names = Object.keys(headers).sort().join(';')
  const authorization = `AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request,SignedHeaders=${names},Signature=${signature}`
  return { method: 'PUT', path: '/examplebucket/chunkObject.txt', headers: { ...headers, authorization } }
}

const plain = upload(
  'STREAMING-AWS4-HMAC-SHA256-PAYLOAD',
  '4f232c4386841ef735655705268965c44a0e4690baa4adea153f7db9fa80a0a9',
  { 'content-length': '66824' },
)
const PLAIN = [
  'ad80c730a21e5b8d04586a2213dd63b9a0e99e0e2307b0ade35a65485a288648',
  '0055627c9e194cb4542bae2aa5492e3c1575bbb81b612b7d234b86a503ef5497',
  'b6c6ea8a5354eaf15b3cb7646744f4275b71ea724fed81ceb9323e279d449df9',
]
const trailing = upload(
  'STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER',
  '106e2a8a18243abcf37539882f36619c00e2dfc72633413f02d3b74544bfeb8e',
  { 'x-amz-trailer': 'x-amz-checksum-crc32c' },
)
const TRAILING = [
  'b474d8862b1487a5145d686f57f013e54db672cee1c953b3010fb58501ef5aa2',
  '1c1344b170168f8e65b41376b44b20fe354e373826ccbbe2c1d40a8cae51e5c7',
  '2ca2aba2005185cf7159c6277faf83795951dd77a3a99e6e65d5c9f85863f992',
]
const TRAILER =
  'x-amz-checksum-crc32c:sOO8/Q==\r\nx-amz-trailer-signature:d81f82fc3505edab99d459891051a732e8730629a2e4a59689829ca17fe2e435\r\n'

const bodyWith = (signatures: ReadonlyArray<string>, trailer = ''): Buffer =>
  Buffer.from(
    [65_536, 1024, 0]
      .map(
        (size, i) =>
          `${size.toString(16)};chunk-signature=${signatures[i]}\r\n${'a'.repeat(size)}${size === 0 ? '' : '\r\n'}`,
      )
      .join('') + `${trailer}\r\n`,
  )

async function* inParts(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}

type SentRequest = Readonly<{ head: HttpHead; body: Uint8Array; partSize?: number; announced?: ReadonlyArray<string> }>

const decoded = async ({ head, body, partSize = 1000, announced = [] }: SentRequest) => {
  const { seed, signing } = signed(head)
  const { stream, trailers } = chunkedBody(inParts(body, partSize), {
    hashes,
    signed: { seed, signing },
    size: SIZE,
    announced,
  })
  const parts: Uint8Array[] = []
  for await (const part of stream) parts.push(part)
  return { text: Buffer.concat(parts).toString(), trailers: trailers() }
}

test('the seed signatures of both examples match the S3 API Reference', (t) => {
  t.deepEqual(signed(plain).verified, E.right(undefined))
  t.deepEqual(signed(trailing).verified, E.right(undefined))
  t.true(E.isLeft(signed({ ...plain, path: '/examplebucket/chunkobject.txt' }).verified))
})

for (const partSize of [1, 97, 65_536, 1_000_000]) {
  test(`the chunks of both examples are accepted when they arrive in parts of ${partSize} bytes`, async (t) => {
    const text = 'a'.repeat(SIZE)
    t.deepEqual(await decoded({ head: plain, body: bodyWith(PLAIN), partSize }), { text, trailers: {} })
    const announced = ['x-amz-checksum-crc32c']
    t.deepEqual(await decoded({ head: trailing, body: bodyWith(TRAILING, TRAILER), partSize, announced }), {
      text,
      trailers: { 'x-amz-checksum-crc32c': 'sOO8/Q==' },
    })
  })
}

const changed = (body: Buffer, at: number): Buffer => {
  const other = Buffer.from(body)
  other[at] = 98
  return other
}
const announced = ['x-amz-checksum-crc32c']

for (const [what, sent, code] of [
  ['another byte in the first chunk', { head: plain, body: changed(bodyWith(PLAIN), 500) }, 'SignatureDoesNotMatch'],
  [
    'another checksum after the body',
    { head: trailing, body: bodyWith(TRAILING, TRAILER.replace('sOO8', 'sOO9')), announced },
    'SignatureDoesNotMatch',
  ],
  [
    'no checksum, although one was announced',
    { head: trailing, body: bodyWith(TRAILING), announced },
    'MalformedTrailerError',
  ],
  ['an end within a chunk', { head: plain, body: bodyWith(PLAIN).subarray(0, 40_000) }, 'IncompleteBody'],
  ['no last chunk', { head: plain, body: bodyWith(PLAIN).subarray(0, -91) }, 'IncompleteBody'],
  ['a size that is no number', { head: plain, body: Buffer.from('x\r\n') }, 'InvalidRequest'],
] as const) {
  test(`a body with ${what} is rejected at the end of the stream`, async (t) => {
    const error = await t.throwsAsync(decoded(sent), { instanceOf: RefusedBody })
    t.is(error?.error.code, code)
  })
}
