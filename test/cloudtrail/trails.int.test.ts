import { gunzipSync, gzipSync } from 'node:zlib'
import {
  CreateBucketCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutBucketPolicyCommand,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3'
import test from 'ava'
import { until } from '../support/until.ts'
import { historyOf } from '../support/audit/key-history.ts'
import { type Home, makeHome, type Running, up } from '../support/instance.ts'
import { type CommandResult, run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const ACCOUNT = '000000000000'
const START = '2020-01-01T00:00:00Z'
const arnOf = (name: string): string => `arn:aws:cloudtrail:us-east-1:${ACCOUNT}:trail/${name}`

const service = { Service: 'cloudtrail.amazonaws.com' }
/** "Amazon S3 bucket policy for CloudTrail". */
const bucketPolicy = (bucket: string): string =>
  JSON.stringify({
    Version: '2012-10-17',
    Statement: [
      { Effect: 'Allow', Principal: service, Action: 's3:GetBucketAcl', Resource: `arn:aws:s3:::${bucket}` },
      {
        Effect: 'Allow',
        Principal: service,
        Action: 's3:PutObject',
        Resource: `arn:aws:s3:::${bucket}/AWSLogs/${ACCOUNT}/*`,
        Condition: { StringEquals: { 's3:x-amz-acl': 'bucket-owner-full-control' } },
      },
    ],
  })

const teardowns: Array<() => unknown> = []
const owner = { teardown: (end: () => unknown) => void teardowns.push(end) }
let home: Home
let instance: Running

test.before(async () => {
  home = await makeHome(owner)
  instance = await up(owner, home, '--empty')
})
test.after.always(async () => {
  for (const end of teardowns.toReversed()) await end()
})

type Members = Readonly<Record<string, unknown>>

/** A direct AWS JSON call. The AWS CLI takes a second per call, so the tests use it only where the CLI itself matters. */
const json = async (service: 'cloudtrail' | 'kms', operation: string, input: Members = {}): Promise<Members> => {
  const target = service === 'kms' ? 'TrentService' : 'CloudTrail_20131101'
  const scope = `Credential=${ACCOUNT}/20260101/us-east-1/${service}/aws4_request`
  const answer = await fetch(instance.ready.endpoint, {
    method: 'POST',
    headers: {
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': `${target}.${operation}`,
      authorization: `AWS4-HMAC-SHA256 ${scope}, SignedHeaders=host, Signature=${'0'.repeat(64)}`,
    },
    body: JSON.stringify(input),
  })
  return (await answer.json()) as Members
}

const storage = (): S3Client =>
  new S3Client({
    endpoint: instance.ready.endpoint,
    region: 'us-east-1',
    forcePathStyle: true,
    credentials: { accessKeyId: ACCOUNT, secretAccessKey: 'x' },
  })

/** Creates a key. The description identifies the call in a trail's log files. */
const createKey = async (Description: string): Promise<string> => {
  const { KeyMetadata } = (await json('kms', 'CreateKey', { Description })) as Readonly<{
    KeyMetadata: { Arn: string }
  }>
  return KeyMetadata.Arn
}

const makeBucket = async (Bucket: string): Promise<void> => {
  await storage().send(new CreateBucketCommand({ Bucket }))
  await storage().send(new PutBucketPolicyCommand({ Bucket, Policy: bucketPolicy(Bucket) }))
}

/** Creates a trail and a bucket with the same name. */
const makeTrail = async (Name: string, more: Members = {}): Promise<void> => {
  await makeBucket(Name)
  await json('cloudtrail', 'CreateTrail', { Name, S3BucketName: Name, EnableLogFileValidation: true, ...more })
  await json('cloudtrail', 'StartLogging', { Name })
}

const keysIn = async (Bucket: string, kind: string): Promise<ReadonlyArray<string>> => {
  const { Contents = [] } = await storage().send(new ListObjectsV2Command({ Bucket }))
  return Contents.map(({ Key = '' }) => Key).filter((key) => key.includes(`/${kind}/`) && key.endsWith('.gz'))
}

/** The concatenated text of all log files. */
const logged = async (Bucket: string): Promise<string> => {
  const texts: string[] = []
  for (const Key of await keysIn(Bucket, 'CloudTrail')) {
    const { Body } = await storage().send(new GetObjectCommand({ Bucket, Key }))
    texts.push(gunzipSync((await Body?.transformToByteArray()) ?? new Uint8Array(0)).toString())
  }
  return texts.join('\n')
}

const replace = async (Bucket: string, Key: string, text: string): Promise<void> => {
  await storage().send(new PutObjectCommand({ Bucket, Key, Body: gzipSync(text) }))
}
const remove = async (Bucket: string, Key: string): Promise<void> => {
  await storage().send(new DeleteObjectCommand({ Bucket, Key }))
}

test.serial(
  'aws cloudtrail validate-logs accepts the files after kill -9, and reports files that were tampered with',
  async (t) => {
    const aws = requireTool(t, 'aws')
    if (aws === undefined) return
    const args = ['--trail-arn', arnOf('audit'), '--start-time', START, '--verbose']
    const validated = (): Promise<CommandResult> =>
      run(aws, ['cloudtrail', 'validate-logs', ...args], { env: instance.env })
    await makeTrail('audit')
    await createKey('before the crash')
    await until(
      () => keysIn('audit', 'CloudTrail-Digest'),
      (keys) => keys.length === 1,
    )
    await createKey('just before the crash')
    await instance.kill()
    instance = await up(owner, home, '--empty')
    await createKey('after the crash')
    await until(
      () => logged('audit'),
      (text) => ['before', 'just before', 'after'].every((when) => text.includes(`"${when} the crash"`)),
    )
    await until(
      () => keysIn('audit', 'CloudTrail-Digest'),
      (keys) => keys.length > 1,
    )

    const intact = await validated()
    t.is(intact.status, 0, intact.text)
    t.regex(intact.text, /(\d+)\/\1 digest files valid\n(\d+)\/\2 log files valid/)
    t.notRegex(intact.text, /No log files were delivered/)

    const valid = intact.text.matchAll(/Log file\ts3:\/\/audit\/(\S+)\tvalid/g)
    const [changed = '', removed = ''] = [...valid].map(([, key = '']) => key)
    await replace('audit', changed, '{"Records":[]}')
    await remove('audit', removed)
    const found = await validated()
    t.is(found.status, 1)
    t.true(found.text.includes(`${changed}\tINVALID: hash value doesn't match`), found.text)
    t.true(found.text.includes(`${removed}\tINVALID: not found`), found.text)

    // Validation calls the endpoint, which causes another digest. No other digest references the last one.
    const [first = '', second = ''] = await until(
      () => keysIn('audit', 'CloudTrail-Digest'),
      (keys) => keys.length > 2,
    )
    await replace('audit', first, '{}')
    await remove('audit', second)
    const again = await validated()
    t.true(again.text.includes(`${first}\tINVALID`), again.text)
    t.true(again.text.includes(`${second}\tINVALID: not found`), again.text)
  },
)

test.serial(
  'a trail with a KMS key needs permission in the key policy, and pauses delivery while the key is disabled',
  async (t) => {
    const KeyId = await createKey('for the trail')
    await makeBucket('other')
    const refused = await json('cloudtrail', 'CreateTrail', { Name: 'other', S3BucketName: 'other', KmsKeyId: KeyId })
    t.is(refused['__type'], 'InsufficientEncryptionPolicyException')

    const Statement = [
      { Effect: 'Allow', Principal: { AWS: `arn:aws:iam::${ACCOUNT}:root` }, Action: 'kms:*', Resource: '*' },
      { Effect: 'Allow', Principal: service, Action: 'kms:GenerateDataKey*', Resource: '*' },
    ]
    await json('kms', 'PutKeyPolicy', { KeyId, Policy: JSON.stringify({ Version: '2012-10-17', Statement }) })
    await makeTrail('sealed', { KmsKeyId: KeyId })
    t.deepEqual(
      (await historyOf(home, KeyId)).dependants.filter(({ kind }) => kind === 'trail'),
      [{ kind: 'trail', name: arnOf('sealed') }],
    )
    await createKey('while it works')
    await until(
      () => logged('sealed'),
      (text) => text.includes('while it works'),
    )

    const status = () => json('cloudtrail', 'GetTrailStatus', { Name: 'sealed' })
    await json('kms', 'DisableKey', { KeyId })
    await createKey('while it is disabled')
    await until(status, ({ LatestDeliveryError: error }) => error === 'KMS.DisabledException')
    await json('kms', 'EnableKey', { KeyId })
    await until(
      () => logged('sealed'),
      (text) => text.includes('while it is disabled'),
    )
    t.is((await status())['LatestDeliveryError'], undefined)
  },
)

test.serial('object-level calls appear in trails that select them, but not in the event history', async (t) => {
  await makeTrail('data')
  await storage().send(new CreateBucketCommand({ Bucket: 'orders' }))
  const DataResources = [{ Type: 'AWS::S3::Object', Values: ['arn:aws:s3:::orders/'] }]
  await json('cloudtrail', 'PutEventSelectors', { TrailName: 'data', EventSelectors: [{ DataResources }] })
  await storage().send(new PutObjectCommand({ Bucket: 'orders', Key: 'first', Body: 'one' }))
  const text = await until(
    () => logged('data'),
    (all) => all.includes('"eventName":"PutObject"'),
  )
  t.regex(text, /"requestParameters":\{"bucketName":"orders",[^}]*"key":"first"/)
  t.regex(text, /"managementEvent":false/)
  const attribute = { AttributeKey: 'EventName', AttributeValue: 'PutObject' }
  t.deepEqual(await json('cloudtrail', 'LookupEvents', { LookupAttributes: [attribute] }), { Events: [] })
})

test.serial('the scheduled deletion of a key is recorded as a service event of KMS', async (t) => {
  const KeyId = await createKey('to be deleted')
  await json('kms', 'ScheduleKeyDeletion', { KeyId, PendingWindowInDays: 7 })
  await home.hsmlab('clock', 'forward', '8d', '--yes')
  const LookupAttributes = [{ AttributeKey: 'EventName', AttributeValue: 'DeleteKey' }]
  const { Events } = (await until(
    () => json('cloudtrail', 'LookupEvents', { LookupAttributes }),
    ({ Events: found }) => JSON.stringify(found) !== '[]',
  )) as Readonly<{ Events: ReadonlyArray<Readonly<{ CloudTrailEvent: string }>> }>
  t.like(JSON.parse(Events[0]?.CloudTrailEvent ?? '{}'), {
    eventType: 'AwsServiceEvent',
    userIdentity: { accountId: ACCOUNT, invokedBy: 'AWS Internal' },
    requestParameters: null,
    resources: [{ ARN: KeyId }],
  })
})
