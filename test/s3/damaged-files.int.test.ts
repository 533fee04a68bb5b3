import { createHash, randomBytes } from 'node:crypto'
import { readdir, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { callQuery } from '../cloudtrail/calls.ts'
import { startInstance } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { bucketWith, s3At } from './sdk.ts'

/** The non-empty files in a folder. */
const filesIn = async (folder: string): Promise<ReadonlyArray<string>> => {
  const paths = (await readdir(folder, { recursive: true })).map((name) => join(folder, name))
  const stats = await Promise.all(paths.map((path) => stat(path)))
  return paths.filter((_, at) => stats[at]?.isFile() === true && stats[at].size > 0)
}

const flip = async (path: string): Promise<void> => {
  const bytes = await readFile(path)
  bytes.writeUInt8(bytes.readUInt8(bytes.length >> 1) ^ 1, bytes.length >> 1)
  await writeFile(path, bytes)
}
const cut = async (path: string, bytes: number): Promise<void> => truncate(path, (await stat(path)).size - bytes)

test('audit verify names the bucket and key, or the volume, of each file that is missing or damaged', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const { endpoint } = instance.ready
  const s3 = s3At(endpoint)
  const Bucket = await bucketWith(s3)
  const Rules = [{ BlockedEncryptionTypes: { EncryptionType: ['NONE' as const] } }]
  await s3.putBucketEncryption({ Bucket, ServerSideEncryptionConfiguration: { Rules } })
  /** The file that a call has written. */
  const fileOf = async (folder: string, write: () => Promise<unknown>): Promise<string> => {
    const before = await filesIn(join(instance.data, folder))
    await write()
    return (await filesIn(join(instance.data, folder))).find((path) => !before.includes(path)) ?? ''
  }
  const put = (Key: string, more: object = {}) =>
    fileOf('s3/objects', () => s3.putObject({ Bucket, Key, Body: randomBytes(131_072), ...more }))
  const files = {
    flipped: await put('flipped'),
    gone: await put('gone\n€'),
    short: await put('short', { ServerSideEncryption: 'aws:kms:dsse' }),
    kms: await put('kms', { ServerSideEncryption: 'aws:kms' }),
    customer: await put('customer', { SSECustomerAlgorithm: 'AES256', SSECustomerKey: 'k'.repeat(32) }),
    old: await put('old'),
    oldFlipped: await put('old flipped'),
    oldKms: await put('old kms', { ServerSideEncryption: 'aws:kms' }),
  }
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key: 'parts' })
  const part = await fileOf('s3/objects', () =>
    s3.uploadPart({ Bucket, Key: 'parts', UploadId, PartNumber: 1, Body: 'x' }),
  )

  const ebs = (method: string, path: string, body: string | Buffer, headers = {}) =>
    sendRaw(endpoint, { method, path: `/snapshots${path}`, headers: { ...signedFor('ebs'), ...headers }, body })
  const { SnapshotId } = JSON.parse((await ebs('POST', '', '{"VolumeSize":1}')).body) as { SnapshotId: string }
  const bytes = randomBytes(524_288)
  const sum = {
    'x-amz-checksum': createHash('sha256').update(bytes).digest('base64'),
    'x-amz-checksum-algorithm': 'SHA256',
  }
  const block = await fileOf('ebs/blocks', () =>
    ebs('PUT', `/${SnapshotId}/blocks/7`, bytes, { ...sum, 'x-amz-data-length': String(bytes.length) }),
  )
  await ebs('POST', `/completion/${SnapshotId}`, '', { 'x-amz-changedblockscount': '1' })
  const created = await callQuery(endpoint, 'ec2', {
    Action: 'CreateVolume',
    AvailabilityZone: 'us-east-1a',
    SnapshotId,
  })
  const [volumeId] = /vol-[\da-f]{17}/.exec(created) ?? []

  // Remove the trailing checksum, to get the file format of hsmlab 0.2.0.
  for (const path of [files.old, files.oldFlipped, files.oldKms]) await cut(path, 4)
  const intact = await instance.hsmlab('audit', 'verify')
  t.is(intact.status, 0, intact.text)
  t.regex(intact.text, /^s3\/objects {2}9 files: present and undamaged; 1 of them, .* by size only$/m)
  t.regex(intact.text, /^ebs\/blocks {2}1 file: present and undamaged$/m)

  for (const path of [files.flipped, files.kms, files.customer, files.oldFlipped, block]) await flip(path)
  await Promise.all([rm(files.gone), rm(part), cut(files.short, 100)])
  const expected = [
    's3/objects  NOT INTACT',
    `  bucket ${Bucket}, key "customer": its file is damaged`,
    `  bucket ${Bucket}, key "flipped": its file is damaged`,
    `  bucket ${Bucket}, key "gone\\n€": its file is missing`,
    `  bucket ${Bucket}, key "kms": its file is damaged`,
    `  bucket ${Bucket}, key "old flipped": its file is damaged`,
    `  bucket ${Bucket}, key "short": its file is damaged`,
    `  bucket ${Bucket}, key "parts", upload ${UploadId}: its file is missing`,
    'ebs/blocks  NOT INTACT',
    `  volume ${volumeId}, block 7: its file is damaged`,
    `  snapshot ${SnapshotId}, block 7: its file is damaged`,
    'NOT INTACT: records or files were changed, removed or damaged.',
  ]
  for (const stop of [async () => undefined, instance.stop]) {
    await stop()
    const { status, text } = await instance.hsmlab('audit', 'verify')
    t.is(status, 4)
    t.deepEqual(text.trimEnd().split('\n').slice(-expected.length), expected)
  }
})
