import { join } from 'node:path'
import * as s3 from '@aws-sdk/client-s3'
import test from 'ava'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'

const instance = shareInstance(test, { args: ['--empty'] })

test('boto3 reads and changes bucket settings, and the bucket policy controls access', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const { ready } = await instance()
  const { stdout, stderr } = await run(python, [join(root, 'test/s3/bucket-settings.py'), ready.endpoint])
  t.is(stderr, '')
  const denied = ['AccessDenied', 403]
  t.deepEqual(JSON.parse(stdout.toString()), {
    none: {
      bucket_cors: ['NoSuchCORSConfiguration', 404],
      bucket_policy: ['NoSuchBucketPolicy', 404],
      bucket_replication: ['ReplicationConfigurationNotFoundError', 404],
      bucket_tagging: ['NoSuchTagSet', 404],
      bucket_website: ['NoSuchWebsiteConfiguration', 404],
      object_lock_configuration: ['ObjectLockConfigurationNotFoundError', 404],
    },
    usual: ['FULL_CONTROL', [{ ObjectOwnership: 'BucketOwnerEnforced' }], true, 'BucketOwner', null, null],
    // Block Public Access first rejects the policy, then accepts it, then disables its effect.
    strangers: [403, denied, 'accepted', 'hello', 403, 403, 404, true, 403],
    'other account': [denied, 'accepted', denied],
    'only KMS': [denied, 'accepted'],
    'only TLS': 'accepted',
    'locked out': [denied, 'accepted', 'accepted'],
    'wrong policies': [
      ['MalformedPolicy', 400],
      ['MalformedPolicy', 400],
      ['MalformedPolicy', 400],
    ],
    kept: ['accepted', true, 'accepted', true, 'accepted', ['NoSuchCORSConfiguration', 404]],
    refused: [
      ['AccessControlListNotSupported', 400],
      ['InvalidRequest', 400],
      ['NotImplemented', 501],
    ],
    acls: [
      'accepted',
      ['AccessControlListNotSupported', 400],
      '000000000000',
      ['InvalidBucketAclWithObjectOwnership', 400],
      'accepted',
      'accepted',
      ['NotImplemented', 501],
    ],
  })
})

test('S3 Control serves bucket tags at a host name that starts with the account id', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const { stdout, stderr } = await run(python, [
    join(root, 'test/s3/control-tags.py'),
    (await instance()).ready.endpoint,
  ])
  t.is(stderr, '')
  t.deepEqual(JSON.parse(stdout.toString()), {
    created: [{ Key: 'a', Value: '1' }],
    changed: [
      { Key: 'a', Value: '2' },
      { Key: 'b', Value: '' },
    ],
    'wrong tags': ['InvalidTag', 'InvalidTag', 'InvalidTag', 'InvalidTag'],
    none: [[], ['NoSuchTagSet', 404]],
    refused: [
      ['NoSuchResource', 404],
      ['AccessDenied', 403],
      ['NotImplemented', 501],
    ],
    object: 'an object',
  })
})

test("objects expire according to the Region's clock", async (t) => {
  const { ready, asked } = await instance()
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
  const client = new s3.S3Client({ endpoint: ready.endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
  t.teardown(() => client.destroy())
  const Bucket = 'expiring'
  await client.send(new s3.CreateBucketCommand({ Bucket }))
  for (const Key of ['logs/a', 'logs/b', 'kept']) await client.send(new s3.PutObjectCommand({ Bucket, Key, Body: 'x' }))
  const Rules = [{ Status: 'Enabled' as const, Filter: { Prefix: 'logs/' }, Expiration: { Days: 3 } }]
  await client.send(new s3.PutBucketLifecycleConfigurationCommand({ Bucket, LifecycleConfiguration: { Rules } }))
  const { work } = await asked<{ work: ReadonlyArray<{ text: string }> }>('clock', 'forward', '5d')
  t.deepEqual(
    work.map(({ text }) => text),
    ['2 objects expired in the bucket expiring.'],
  )
  const { Contents } = await client.send(new s3.ListObjectsV2Command({ Bucket }))
  t.deepEqual(
    Contents?.map(({ Key }) => Key),
    ['kept'],
  )
})
