import { join } from 'node:path'
import { Readable } from 'node:stream'
import { GetObjectCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, serveHttp, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { awsRequestSigner } from '@hsmlab/adapter-node/aws'
import { awsFront, iamAccess, openSessions, readIamFile } from '@hsmlab/aws-front'
import { s3Edge } from '@hsmlab/aws-s3'
import { memoryLogger } from '@hsmlab/ports/memory'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool, toolOf } from '../support/tools.ts'
import { storage } from './s3-in-memory.ts'

const KEY = { accessKeyId: 'AKIAWRITER0000000001', secretAccessKey: 'the secret/of+the writer' }
const iam = readIamFile(JSON.stringify({ accounts: { '111122223333': { root: { accessKeys: [KEY] } } } }))
if (E.isLeft(iam)) throw new Error(iam.left)

const engine = opensslEngine()
const cors = [
  {
    AllowedOrigins: ['https://*.example'],
    AllowedMethods: ['PUT', 'GET'],
    AllowedHeaders: ['x-amz-*'],
    ExposeHeaders: ['ETag'],
    MaxAgeSeconds: 60,
  },
]
const buckets = new Map([
  ['b', { region: 'us-east-1', cors }],
  ['far', { region: 'eu-west-1', cors: [] }],
])
const { objects, table } = storage(s3Edge({ clock: systemClock, engine, bucketOf: (name) => buckets.get(name) }))
const sessions = openSessions({ clock: systemClock, random: systemRandom, engine }, new Uint8Array(32))
const access = iamAccess({ clock: systemClock, sign: awsRequestSigner, sessions }, iam.right)
const server = await serveHttp(awsFront({ random: systemRandom, logger: memoryLogger(), access }, [table]), {
  host: '127.0.0.1',
  port: 0,
  logger: memoryLogger(),
})
if (E.isLeft(server)) throw new Error('no port is free')
const { url, port } = server.right
test.after.always(async () => {
  await server.right.close()
  await engine.close()
})

const contentOf = (key: string): string => Buffer.concat(objects.get(key)?.chunks ?? []).toString()

test('names, hashes and presigned URLs from botocore are decoded correctly', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const argv = [join(root, 'test/aws-api/s3-edge.py'), url, KEY.accessKeyId, KEY.secretAccessKey]
  const { stdout, stderr } = await run(python, argv)
  t.is(stderr, '')
  t.deepEqual(JSON.parse(stdout.toString()), {
    same: true,
    presigned: ['a b+c', 200],
    refusals: { 'wrong secret': ['SignatureDoesNotMatch', 403], 'long key': ['KeyTooLongError', 400] },
  })
  t.is(contentOf('signed').length, 300_000)
  t.is(contentOf('unsigned').length, 300_000)
  t.like(objects.get('sent by URL'), { type: 'text/x-url' })
})

test('SDK v3 sends a stream in chunks, and its checksum after them', async (t) => {
  const client = new S3Client({
    endpoint: url,
    region: 'us-east-1',
    credentials: KEY,
    forcePathStyle: true,
    maxAttempts: 1,
  })
  const parts = ['one ', 'two ', 'three'].map((word) => Buffer.from(word))
  const object = { Bucket: 'b', Key: 'a stream' }
  await client.send(
    new PutObjectCommand({ ...object, Body: Readable.from(parts), ContentLength: 13, ContentEncoding: 'gzip' }),
  )
  t.is(contentOf('a stream'), 'one two three')
  t.like(objects.get('a stream'), { encoding: 'gzip', trailers: { 'x-amz-checksum-crc32': 'eCXT1w==' } })
  const { Body } = await client.send(new GetObjectCommand(object))
  t.is(await Body?.transformToString(), 'one two three')
  client.destroy()
})

const curl = async (t: ExecutionContext, ...options: ReadonlyArray<string>): Promise<string> => {
  const argv = ['--silent', '--show-error', '--path-as-is', '--include', '--max-time', '20', ...options]
  return (await run(toolOf(t, 'curl'), argv)).stdout.toString()
}
const signedWith = (payload: string): ReadonlyArray<string> => [
  '--aws-sigv4',
  'aws:amz:us-east-1:s3',
  '--user',
  `${KEY.accessKeyId}:${KEY.secretAccessKey}`,
  '--header',
  `x-amz-content-sha256: ${payload}`,
]
const signed = signedWith('UNSIGNED-PAYLOAD')

test("curl's signed requests work with path-style and virtual-hosted buckets", async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  t.regex(
    await curl(t, ...signed, '--upload-file', join(root, 'NOTICE'), `${url}/b/by/../curl`),
    /^HTTP\/1.1 100 [^]*200 OK/,
  )
  t.regex(await curl(t, ...signed, `http://b.s3.localhost:${port}/by/../curl`), /200 OK[^]*Apache/i)
  t.regex(await curl(t, ...signed, `http://b.localhost:${port}/by/curl`), /404 Not Found[^]*<Key>by\/curl<\/Key>/)
})

test("a request to a bucket in another Region reports the bucket's Region", async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  const answer = await curl(t, ...signed, `${url}/far/k`)
  t.regex(answer, /^HTTP\/1.1 301 [^]*x-amz-bucket-region: eu-west-1[^]*<Code>PermanentRedirect<\/Code>/)
})

test('S3 features that hsmlab lacks are refused by name', async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  t.regex(await curl(t, '--form', 'key=a', `${url}/b`), /^HTTP\/1.1 501 [^]*<Code>NotImplemented<\/Code>/)
  t.regex(
    await curl(t, ...signed, '--request', 'PATCH', `${url}/b/k`),
    /^HTTP\/1.1 405 [^]*<Code>MethodNotAllowed<\/Code>/,
  )
})

test('an unauthorized client gets no object, and its upload is refused before the body is sent', async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  t.regex(await curl(t, `${url}/b/signed`), /^HTTP\/1.1 403 [^]*<Code>AccessDenied<\/Code>/)
  const refused = await curl(t, '--header', 'Expect: 100-continue', '--upload-file', join(root, 'NOTICE'), `${url}/b/k`)
  t.regex(refused, /^HTTP\/1.1 403 /)
  t.false(objects.has('k'))
})

test("a bucket's CORS rules tell a browser what pages of other origins may do", async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  const ask = (origin: string, method: string): ReadonlyArray<string> => [
    '--request',
    'OPTIONS',
    '--header',
    `Origin: ${origin}`,
    '--header',
    `Access-Control-Request-Method: ${method}`,
    '--header',
    'Access-Control-Request-Headers: X-Amz-Date',
    `${url}/b/k`,
  ]
  const allowed = await curl(t, ...ask('https://app.example', 'PUT'))
  t.regex(allowed, /^HTTP\/1.1 200 [^]*access-control-allow-origin: https:\/\/app.example\r\n/)
  t.regex(allowed, /access-control-allow-headers: x-amz-date\r\n/)
  t.regex(await curl(t, ...ask('https://app.example', 'DELETE')), /^HTTP\/1.1 403 [^]*<Code>AccessForbidden<\/Code>/)
  t.regex(await curl(t, ...ask('https://elsewhere', 'PUT')), /^HTTP\/1.1 403 /)
  const read = await curl(t, ...signed, '--header', 'Origin: https://app.example', `${url}/b/none`)
  t.regex(read, /^HTTP\/1.1 404 [^]*access-control-expose-headers: ETag\r\n/)
})

test('an IAM file refuses signatures of version 2 by name', async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  const until = Math.floor(Date.now() / 1000) + 60
  const answer = await curl(t, `${url}/b/signed?AWSAccessKeyId=${KEY.accessKeyId}&Expires=${until}&Signature=AAAA`)
  t.regex(answer, /^HTTP\/1.1 400 [^]*<Code>InvalidRequest<\/Code>[^]*Please use AWS4-HMAC-SHA256/)
})

test('a body that does not match its hash is not stored', async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  const answer = await curl(t, ...signedWith('0'.repeat(64)), '--upload-file', join(root, 'NOTICE'), `${url}/b/wrong`)
  t.regex(answer, /HTTP\/1.1 400 [^]*<Code>XAmzContentSHA256Mismatch<\/Code>/)
  t.false(objects.has('wrong'))
})
