import test from 'ava'
import { decode, encode } from 'cborg'
import * as E from 'fp-ts/lib/Either.js'
import type { HttpIncoming } from '@hsmlab/ports'
import { memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { findService } from '../src/absent/find-service.ts'
import { awsError, awsFront, BODY_SIZE_MAX, type Input, openAccess, type Service } from '../src/index.ts'

const SCALARS = { Text: 'string', Bytes: 'blob', At: 'timestamp', Count: 'long', Ratio: 'double' } as const
const MEMBERS = [...Object.keys(SCALARS), 'Texts', 'Tags', 'Inner']

const SERVICE: Service = {
  model: {
    title: 'KMS',
    serviceId: 'KMS',
    signingName: 'kms',
    protocol: 'json',
    apiVersion: '1',
    endpointPrefix: 'kms',
    targetPrefix: 'TrentService',
    namespace: 'com.amazonaws.kms',
    operations: {
      Echo: { method: 'POST', path: '/', input: 'Inner', output: 'Inner' },
      Ping: { method: 'POST', path: '/' },
      Fail: { method: 'POST', path: '/', input: 'Inner' },
    },
    shapes: {
      ...Object.fromEntries(Object.entries(SCALARS).map(([name, type]) => [name, { type }])),
      Texts: { type: 'list', member: { shape: 'Text' } },
      Tags: { type: 'map', key: { shape: 'Text' }, value: { shape: 'Text' } },
      Inner: { type: 'structure', members: Object.fromEntries(MEMBERS.map((shape) => [shape, { shape }])) },
      Broken: { type: 'structure', exception: true, fault: true, members: { Message: { shape: 'Text' } } },
    },
  },
  rows: {
    Echo: { run: (input) => E.right(input) },
    Ping: { run: () => E.right({}) },
    Fail: { run: ({ Text }) => E.left(awsError(String(Text), 'why')) },
  },
}

const signedFor = (name: string): string =>
  `AWS4-HMAC-SHA256 Credential=AKID/20260101/us-east-1/${name}/aws4_request, SignedHeaders=host, Signature=${'0'.repeat(64)}`
const HEADERS = {
  'smithy-protocol': 'rpc-v2-cbor',
  'content-type': 'application/cbor',
  authorization: signedFor('kms'),
}
const pathOf = (operation: string): string => `/service/TrentService/operation/${operation}`

type Changes = Partial<Pick<HttpIncoming, 'method' | 'path' | 'headers'>>

const send = async (bytes: Uint8Array, { headers, ...changes }: Changes = {}, service = SERVICE) => {
  const inputs: Array<Input | undefined> = []
  const env = { random: seededRandom(1), logger: memoryLogger(), access: openAccess }
  const front = awsFront({ ...env, record: ({ input }) => void inputs.push(input) }, [service])
  async function* body(): AsyncGenerator<Uint8Array> {
    yield bytes
  }
  const request = { method: 'POST', path: pathOf('Echo'), headers: { ...HEADERS, ...headers }, ...changes }
  const response = await front({ ...request, body: body() })
  const sent = Buffer.from(response.body as Uint8Array)
  const error = response.status === 200 ? undefined : (decode(sent) as Readonly<Record<string, string>>)
  return { ...response, hex: sent.toString('hex'), error, input: inputs[0] }
}

const hexOf = (value: unknown): string => Buffer.from(encode(value)).toString('hex')
/** A request with one member, whose value is given in hexadecimal. */
const withMember = (name: string, hex: string): Uint8Array => Buffer.from(`a1${hexOf(name)}${hex}`, 'hex')
const EMPTY_MAP = encode({})

/** The encodings are examples from RFC 8949, Appendix A. */
const ACCEPTED: ReadonlyArray<readonly [title: string, member: string, hex: string, value: unknown]> = [
  ['a timestamp as an integer', 'At', 'c11a514b67b0', 1_363_896_240_000_000],
  ['a timestamp as a float', 'At', 'c1fb41d452d9ec200000', 1_363_896_240_500_000],
  ['a half-precision float', 'Ratio', 'f93e00', 1.5],
  ['a subnormal half-precision float', 'Ratio', 'f90001', 5.960464477539063e-8],
  ['a single-precision float', 'Ratio', 'fa47c35000', 100_000],
  ['an integer for a double', 'Ratio', '3903e7', -1000],
  ['a 64-bit integer', 'Count', '1b000000e8d4a51000', 1e12],
  ['a 64-bit integer above 2^53', 'Count', '1b4000000000000000', 2 ** 62],
  ['an integer that is not in its shortest form', 'Count', '1b0000000000000001', 1],
  ['a byte string', 'Bytes', '4401020304', Uint8Array.of(1, 2, 3, 4)],
  ['a byte string of indefinite length', 'Bytes', '5f42010243030405ff', Uint8Array.of(1, 2, 3, 4, 5)],
  ['a text string of indefinite length', 'Text', '7f657374726561646d696e67ff', 'streaming'],
  ['a text string outside the basic plane', 'Text', '64f0908591', '\u{10151}'],
  ['an array of indefinite length', 'Texts', '9f61616162ff', ['a', 'b']],
  ['a map of indefinite length', 'Tags', 'bf61616141ff', { a: 'A' }],
  ['null as a missing member', 'Text', 'f6', undefined],
  ['undefined as a missing member', 'Text', 'f7', undefined],
  ['undefined as a missing map entry', 'Tags', 'a16161f7', {}],
  ['an unknown member with NaN and infinity', 'Other', '82f97e00f97c00', undefined],
]

for (const [title, member, hex, value] of ACCEPTED) {
  test(`a CBOR request may have ${title}`, async (t) => {
    const { status, input } = await send(withMember(member, hex))
    t.deepEqual([status, input], [200, value === undefined ? {} : { [member]: value }])
  })
}

const MALFORMED: ReadonlyArray<readonly [title: string, body: Uint8Array, message: RegExp]> = [
  ['JSON', Buffer.from('{"Text":"secret"}'), /not valid CBOR/],
  ['a missing break code', withMember('Texts', '9f6161'), /ends in the middle of a value \(at byte 10\)/],
  ['a misplaced break code', withMember('Text', 'ff'), /break code in place of a value/],
  ['trailing bytes', Buffer.from('a0a0', 'hex'), /more bytes follow/],
  ['an array that claims 2^32 items', withMember('Texts', '9affffffff'), /ends in the middle/],
  ['a string that claims 2^32 bytes', withMember('Bytes', '5affffffff00'), /malformed or incomplete/],
  ['invalid UTF-8', withMember('Text', '62c328'), /malformed or incomplete/],
  ['a text chunk in a byte string', withMember('Bytes', '5f6161ff'), /chunk of another type/],
  ['an integer as a key', Buffer.from('a10101', 'hex'), /key is not a text string/],
  ['a duplicate key', withMember('Tags', 'a26161614161616142'), /duplicate key/],
  ['a bignum', withMember('Count', 'c249010000000000000000'), /tag other than 1/],
  ['a text in a timestamp', withMember('At', 'c16161'), /timestamp is not a number/],
  ['200,000 nested arrays', Buffer.alloc(200_000, 0x81), /nested more than 64 levels/],
  ['200,000 nested tags', Buffer.alloc(200_000, 0xc1), /nested more than 64 levels/],
  ['Base64 for a blob', encode({ Bytes: 'AQID' }), /STRING_VALUE can not be converted to a Blob/],
  ['bytes for a structure', withMember('Inner', '4101'), /BLOB_VALUE can not be converted to a Structure/],
  ['a timestamp for a map', withMember('Tags', 'c101'), /TIMESTAMP_VALUE can not be converted to a Map/],
  ['a timestamp for a number', withMember('Count', 'c101'), /TIMESTAMP_VALUE can not be converted to a Integer/],
  ['NaN for a timestamp', withMember('At', 'c1f97e00'), /can not be converted to a Timestamp/],
  ['an array for the input', encode([]), /START_ARRAY can not be converted to a Structure/],
]

for (const [title, body, message] of MALFORMED) {
  test(`a CBOR request with ${title} is refused with the cause`, async (t) => {
    const { status, error } = await send(body)
    t.deepEqual([status, error?.['__type']], [400, 'com.amazonaws.kms#SerializationException'])
    t.regex(error?.['message'] ?? '', message)
  })
}

test('a double that is not finite is decoded, and refused by name', async (t) => {
  const { error } = await send(withMember('Ratio', 'f9fc00'))
  t.regex(error?.['message'] ?? '', /Value '-Infinity' at 'ratio' .* must be a finite number/)
})

test('an oversized body is refused in CBOR', async (t) => {
  const { status, error } = await send(encode({ Bytes: new Uint8Array(BODY_SIZE_MAX) }))
  t.deepEqual([status, error?.['__type']], [413, 'com.amazonaws.kms#RequestEntityTooLargeException'])
})

test('no truncated or altered body causes an internal error', async (t) => {
  const valid = encode({ Text: 'é', Bytes: Uint8Array.of(1), Ratio: 0.1, Texts: ['a'], Inner: { Tags: { a: 'b' } } })
  const random = seededRandom(40)
  for (let at = 1; at < valid.length; at += 1) {
    t.is((await send(valid.subarray(0, at))).status, 400)
    for (const byte of random.bytes(16)) t.true((await send(valid.with(at, byte))).status < 500)
  }
})

test('a response has byte strings, tagged timestamps, and floats also for whole doubles', async (t) => {
  for (const [member, sent, expected] of [
    ['Bytes', '5f4101ff', '4101'],
    ['At', 'c11a514b67b0', 'c1fb41d452d9ec000000'],
    ['Ratio', '01', 'fb3ff0000000000000'],
    ['Count', '1b0000000000000001', '01'],
    ['Tags', hexOf({ constructor: 'a' }), hexOf({ constructor: 'a' })],
    ['Tags', `a1${hexOf('__proto__')}6161`, `a1${hexOf('__proto__')}6161`],
  ] as const) {
    const { hex, headers } = await send(withMember(member, sent))
    t.is(hex, `a1${hexOf(member)}${expected}`)
    t.like(headers, { 'smithy-protocol': 'rpc-v2-cbor', 'content-type': 'application/cbor' })
  }
})

test('an operation without input and output has no body and no content type in either direction', async (t) => {
  const response = await send(new Uint8Array(0), { path: pathOf('Ping'), headers: { 'content-type': undefined } })
  t.like(response, { status: 200, hex: '', headers: { 'smithy-protocol': 'rpc-v2-cbor', 'content-type': undefined } })
})

test('an error has its absolute shape id, its status, and the message member of its shape', async (t) => {
  const fail = (Text: string) => send(encode({ Text }), { path: pathOf('Fail') })
  t.like(await fail('Broken'), {
    status: 500,
    headers: { 'smithy-protocol': 'rpc-v2-cbor', 'x-amzn-errortype': undefined, 'x-amzn-query-error': undefined },
    error: { __type: 'com.amazonaws.kms#Broken', Message: 'why' },
  })
  t.like(await fail('ThrottlingException'), { status: 400, error: { message: 'why' } })
})

test('a query-compatible service also sends the error code of the query protocol', async (t) => {
  const Broken = { type: 'structure', exception: true, error: { code: 'Old', httpStatusCode: 404 } } as const
  const shapes = { ...SERVICE.model.shapes, Broken }
  const service = {
    ...SERVICE,
    model: { ...SERVICE.model, protocol: 'query', isQueryCompatible: true, shapes },
  } as const
  t.like(await send(encode({ Text: 'Old' }), { path: pathOf('Fail') }, service), {
    status: 404,
    headers: { 'x-amzn-query-error': 'Old;Sender' },
    error: { __type: 'com.amazonaws.kms#Broken' },
  })
})

test('the path may have a prefix, and the service name a namespace', async (t) => {
  for (const path of [`/v1/proxy${pathOf('Echo')}`, '/service/com.amazonaws.kms.TrentService/operation/Echo']) {
    t.is((await send(EMPTY_MAP, { path })).status, 200, path)
  }
})

const MISDIRECTED: ReadonlyArray<readonly [title: string, changes: Changes, message: RegExp]> = [
  [
    'the name of another service',
    { path: '/service/BaldrApiService/operation/Echo' },
    /must end with \/service\/Trent/,
  ],
  ['a namespace in the operation name', { path: pathOf('com.amazonaws.kms.Echo') }, /must end with/],
  ['an unknown operation', { path: pathOf('constructor') }, /does not have the operation constructor/],
  ['the method GET', { method: 'GET' }, /must use the method POST/],
  ['X-Amz-Target', { headers: { 'x-amz-target': 'TrentService.Ping' } }, /must not have the header/],
  ['X-Amzn-Target', { headers: { 'x-amzn-target': 'TrentService.Ping' } }, /must not have the header/],
  ['another content type', { headers: { 'content-type': 'application/json' } }, /must be application\/cbor/],
  ['no signature', { headers: { authorization: undefined } }, /Missing Authentication Token/i],
  ['the signature of an absent service', { headers: { authorization: signedFor('sqs') } }, /does not have Amazon SQS/],
]

for (const [title, changes, message] of MISDIRECTED) {
  test(`a CBOR request with ${title} is refused in CBOR`, async (t) => {
    const { status, headers, error } = await send(EMPTY_MAP, changes)
    t.true(status >= 400 && status < 500)
    t.is(headers['smithy-protocol'], 'rpc-v2-cbor')
    t.regex(error?.['message'] ?? '', message)
  })
}

test('an S3 object may have a path like that of a CBOR request', (t) => {
  const serviceOf = (headers: HttpIncoming['headers']): string | undefined =>
    findService({ method: 'GET', path: pathOf('ListKeys'), headers, body: new Uint8Array(0) }, new Set(['S3', 'KMS']))
      ?.serviceId
  t.is(serviceOf({}), 'S3')
  t.is(serviceOf({ ...HEADERS, authorization: signedFor('s3') }), 'S3')
  t.is(serviceOf({ 'smithy-protocol': 'rpc-v2-cbor' }), 'KMS')
})
