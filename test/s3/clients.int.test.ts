import { createHash, randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import * as s3 from '@aws-sdk/client-s3'
import test, { type ExecutionContext } from 'ava'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'

const instance = shareInstance(test, { args: ['--empty'] })
const Bucket = 'clients'
const MIB = 1024 ** 2

const clientFor = async (t: ExecutionContext): Promise<s3.S3Client> => {
  const { ready } = await instance()
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
  const client = new s3.S3Client({ endpoint: ready.endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
  t.teardown(() => client.destroy())
  await client.send(new s3.CreateBucketCommand({ Bucket }))
  return client
}

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('base64')

test('aws s3 sends a large file in parts, and curl fetches it by a presigned URL', async (t) => {
  if (requireTool(t, 'curl') === undefined) return
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  await clientFor(t)
  const { env, file } = await instance()
  const bytes = randomBytes(17 * MIB)
  await writeFile(file('large'), bytes)
  const cli = async (...args: ReadonlyArray<string>): Promise<string> => {
    const { status, stdout, text } = await run(aws, ['s3', ...args], { env })
    t.is(status, 0, text)
    return stdout.toString().trim()
  }
  const place = `s3://${Bucket}/a folder/größe & more`
  await cli('cp', '--no-progress', file('large'), place)
  t.regex(await cli('ls', '--recursive', `s3://${Bucket}/a folder/`), /17825792 a folder\/größe & more$/)
  const url = await cli('presign', place, '--expires-in', '60')
  const range = await run(toolOf(t, 'curl'), ['--silent', '--fail', '--range', '9000000-9000099', url])
  t.deepEqual(range.stdout, bytes.subarray(9_000_000, 9_000_100))
  const whole = await run(toolOf(t, 'curl'), ['--silent', '--fail', url])
  t.is(sha256(whole.stdout), sha256(bytes))
  // Version 1 of the AWS CLI presigns with Signature Version 2 in us-east-1.
  const late = url.replace(/(?<=[?&]Expires=)\d+/, '1').replace('X-Amz-Expires=60', 'X-Amz-Expires=0')
  const refused = await run(toolOf(t, 'curl'), ['--silent', '--write-out', '%{http_code}', late])
  t.regex(refused.stdout.toString(), /<Message>Request has expired<\/Message>[^]*403$/)
})

test('SDK v3 streams parts with checksums, and reads them back as one object', async (t) => {
  const client = await clientFor(t)
  const object = { Bucket, Key: 'in parts' }
  const parts = [randomBytes(5 * MIB), randomBytes(MIB)]
  const { UploadId } = await client.send(
    new s3.CreateMultipartUploadCommand({ ...object, ChecksumAlgorithm: 'SHA256' }),
  )
  const sent = parts.map(async (part, i) => {
    const body = { Body: Readable.from([part]), ContentLength: part.length, ChecksumAlgorithm: 'SHA256' as const }
    const PartNumber = i + 1
    const { ETag, ChecksumSHA256 } = await client.send(
      new s3.UploadPartCommand({ ...object, UploadId, PartNumber, ...body }),
    )
    t.is(ChecksumSHA256, sha256(part))
    return { PartNumber, ETag, ChecksumSHA256 }
  })
  const MultipartUpload = { Parts: await Promise.all(sent) }
  await client.send(new s3.CompleteMultipartUploadCommand({ ...object, UploadId, MultipartUpload }))
  const { Body, ContentLength } = await client.send(new s3.GetObjectCommand({ ...object, ChecksumMode: 'ENABLED' }))
  t.is(ContentLength, 6 * MIB)
  t.is(sha256((await Body?.transformToByteArray()) ?? new Uint8Array(0)), sha256(Buffer.concat(parts)))
})

test('curl uploads a file to a URL that botocore presigned', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined || !hasTools(t, 'curl')) return
  const client = await clientFor(t)
  const { ready, file } = await instance()
  const script = `import sys; sys.path.insert(0, sys.argv[1])
from botocore_s3 import s3_client
members = {'Bucket': '${Bucket}', 'Key': 'by URL', 'ContentType': 'text/x-test'}
print(s3_client(sys.argv[2]).generate_presigned_url('put_object', members))`
  const { text } = await run(python, ['-c', script, join(root, 'test/support'), ready.endpoint])
  await writeFile(file('sent'), 'by curl')
  const put = [
    '--silent',
    '--fail',
    '--upload-file',
    file('sent'),
    '--header',
    'Content-Type: text/x-test',
    text.trim(),
  ]
  t.is((await run(toolOf(t, 'curl'), put)).status, 0)
  const { Body, ContentType } = await client.send(new s3.GetObjectCommand({ Bucket, Key: 'by URL' }))
  t.is(await Body?.transformToString(), 'by curl')
  t.is(ContentType, 'text/x-test')
})

test('a body that does not match its checksum is not stored', async (t) => {
  const client = await clientFor(t)
  const wrong = { Bucket, Key: 'wrong', Body: 'one', ChecksumSHA256: sha256(Buffer.from('another')) }
  const error = await t.throwsAsync(client.send(new s3.PutObjectCommand(wrong)))
  t.is(error?.name, 'BadDigest')
  await t.throwsAsync(client.send(new s3.HeadObjectCommand({ Bucket, Key: 'wrong' })), { name: 'NotFound' })
})

test('a trailing checksum is verified, whichever header announces it', async (t) => {
  const client = await clientFor(t)
  const { ready } = await instance()
  const scope = 'Credential=000000000000/20261224/us-east-1/s3/aws4_request'
  const put = async (key: string, checksum: string): Promise<number> => {
    const headers = {
      authorization: `AWS4-HMAC-SHA256 ${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
      'content-encoding': 'aws-chunked',
      'x-amz-content-sha256': 'STREAMING-UNSIGNED-PAYLOAD-TRAILER',
      'x-amz-date': '20261224T000000Z',
      'x-amz-decoded-content-length': '5',
      'x-amz-trailer': 'x-amz-checksum-crc32',
    }
    const body = `5\r\nhello\r\n0\r\nx-amz-checksum-crc32:${checksum}\r\n\r\n`
    return (await fetch(`${ready.endpoint}/${Bucket}/${key}`, { method: 'PUT', headers, body })).status
  }
  t.is(await put('right', 'NhCmhg=='), 200)
  t.is(await put('unlike', 'AAAAAA=='), 400)
  const { Contents = [] } = await client.send(new s3.ListObjectsV2Command({ Bucket }))
  const keys = Contents.map(({ Key }) => Key)
  t.deepEqual([keys.includes('right'), keys.includes('unlike')], [true, false])
})
