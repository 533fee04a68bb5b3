import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import { CloudTrail } from '@aws-sdk/client-cloudtrail'
import { CloudWatch } from '@aws-sdk/client-cloudwatch'
import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs'
import { CreateKeyCommand, GenerateRandomCommand, KMS, KMSClient, ListKeysCommand } from '@aws-sdk/client-kms'
import { CreateBucketCommand, GetObjectCommand, PutObjectCommand, S3, S3Client } from '@aws-sdk/client-s3'
import test from 'ava'
import { actionsIn } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import { transientErrorsOf } from '@hsmlab/operator-api'
import { startOverNats } from '../support/nats.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { PIN, type Instance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'
import { addresses, operatorOf } from './operator.ts'

const instance = shareInstance(test, { args: ['--empty'] })

const settings = ({ ready: { endpoint } }: Instance, maxAttempts: number) => ({
  endpoint,
  region: 'us-east-1',
  credentials: { accessKeyId: '000000000000', secretAccessKey: 'x' },
  maxAttempts,
})

const CREATE_FAILS = { fault: 'aws', action: 'kms:CreateKey', error: 'KMSInternalException', nth: 1 } as const

test.serial("the SDK's retry creates a second key when only the response was lost", async (t) => {
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  const kms = new KMSClient(settings(home, 3))
  const keys = async () => (await kms.send(new ListKeysCommand())).Keys?.length
  for (const [after, expected] of [
    [false, 1],
    [true, 3],
  ] as const) {
    await only({ ...CREATE_FAILS, after })
    const calls = await record(() => kms.send(new CreateKeyCommand({})))
    t.deepEqual(addresses(calls), ['kms:CreateKey 1 KMSInternalException', 'kms:CreateKey 2 OK'])
    t.is(await keys(), expected)
  }
})

test.serial('a recording includes the reason why a call was refused', async (t) => {
  const home = await instance()
  const { record } = await operatorOf(t, home)
  const tooMany = new GenerateRandomCommand({ NumberOfBytes: 5000 })
  const [call] = await record(() => t.throwsAsync(new KMSClient(settings(home, 1)).send(tooMany)))
  t.like(call, { api: 'aws', name: 'kms:GenerateRandom', result: 'ValidationException' })
  t.regex(call?.reason ?? '', /1024/)
})

test.serial("S3's calls to KMS are not counted, and are affected only by faults without a count", async (t) => {
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  const s3 = new S3Client({ ...settings(home, 1), forcePathStyle: true })
  const object = { Bucket: 'counted', Key: 'large' }
  const Body = Buffer.alloc(3_000_000)
  const put = () => s3.send(new PutObjectCommand({ ...object, Body, ServerSideEncryption: 'aws:kms' }))
  const get = async () => (await (await s3.send(new GetObjectCommand(object))).Body?.transformToByteArray())?.length
  await s3.send(new CreateBucketCommand(object))
  await only({ ...CREATE_FAILS, action: 'kms:*' })
  t.deepEqual(addresses(await record(put)), ['s3:PutObject 1 OK'])
  await only({ fault: 'aws', action: 'kms:Decrypt', error: 'DisabledException' })
  await t.throwsAsync(get)
  await only({ fault: 'aws', action: 's3:GetObject', error: 'InternalError', times: 1, after: true })
  await t.throwsAsync(get, { name: 'InternalError' })
  t.is(await get(), Body.length)
})

test.serial('over NATS, one recording has the calls of both APIs in order, and faults apply to both', async (t) => {
  const home = await startOverNats(t)
  const programs = home && systemPrograms(t, home)
  if (home === undefined || programs === undefined) return
  const { only, record } = await operatorOf(t, home)
  const kms = new KMSClient(settings(home, 2))
  const login = () => programs.tool('--login', '--pin', PIN, '--list-objects')
  await only(CREATE_FAILS, { fault: 'call', function: 'C_Login', error: 'CKR_DEVICE_ERROR', nth: 2 })
  const calls = await record(async () => {
    await login()
    await kms.send(new CreateKeyCommand({}))
    await login()
  })
  t.deepEqual(addresses(calls.filter(({ name, api }) => api === 'aws' || name === 'C_Login')), [
    'C_Login 1 OK',
    'kms:CreateKey 1 KMSInternalException',
    'kms:CreateKey 2 OK',
    'C_Login 2 CKR_DEVICE_ERROR',
  ])
  t.regex((await home.hsmlab('chaos', 'lose-login')).text, /^No PKCS#11 program runs now/)
})

test.serial('the SDK for JavaScript retries the transient errors of a service', async (t) => {
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  const own = settings(home, 2)
  const calls: Readonly<Record<string, () => Promise<unknown>>> = {
    'cloudhsm:DescribeClusters': () => new CloudHSMV2(own).describeClusters({}),
    'cloudtrail:DescribeTrails': () => new CloudTrail(own).describeTrails({}),
    'cloudwatch:DescribeAlarms': () => new CloudWatch(own).describeAlarms({}),
    'kms:ListKeys': () => new KMS(own).listKeys({}),
    'logs:DescribeLogGroups': () => new CloudWatchLogs(own).describeLogGroups({}),
    's3:ListBuckets': () => new S3(own).listBuckets({}),
  }
  for (const kind of ['internal', 'throttled'] as const) {
    const faults = Object.keys(calls).map(
      (action) => ({ fault: 'aws', action, nth: 1, error: transientErrorsOf(action)[kind].error }) as const,
    )
    await only(...faults)
    const recorded = await record(() => Promise.all(Object.values(calls).map((call) => call())))
    const expected = faults.flatMap(({ action, error }) => [`${action} 1 ${error}`, `${action} 2 OK`])
    t.deepEqual(addresses(recorded).toSorted(), expected)
  }
})

test.serial("botocore gets and retries the manual's transient errors of every service", async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const home = await instance()
  const { only } = await operatorOf(t, home)
  const services = (await awsModels()).map((model) => ({ ...model, action: actionsIn(model)[0] ?? '' }))
  // The script makes two attempts in each of two retry modes. With `after`, the input need not be valid.
  const faults = services.flatMap(({ action }) => {
    const { internal, throttled } = transientErrorsOf(action)
    const fault = { fault: 'aws', action, times: 4, after: true } as const
    return [
      { ...fault, nth: 1, error: internal.error },
      { ...fault, nth: 5, error: throttled.error },
    ]
  })
  await only(...faults)
  const calls = services.map(({ serviceId, endpointPrefix, action }) => [serviceId, endpointPrefix, action].join(','))
  const { stdout, stderr } = await run(python, [join(root, 'test/calls/retries.py'), home.ready.endpoint, ...calls])
  t.is(stderr, '')
  const seen = JSON.parse(stdout.toString()) as Readonly<Record<string, unknown>>
  for (const { serviceId, action } of services) {
    const { internal, throttled } = transientErrorsOf(action)
    const [failed, slowed] = [internal, throttled].map(({ error, status }) => `${error}, ${status}`)
    const expected = [`${failed} retried`, `${slowed} retried as throttling`].flatMap((result) => [result, result])
    t.deepEqual(seen[serviceId], expected, serviceId)
  }
})

test.serial("botocore's role sessions expire through a fault or a jump of the clock, and new ones work", async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  await only({ fault: 'aws', action: 'kms:ListKeys', lose: 'credentials', nth: 2 })
  const calls = await record(async () => {
    const { stdout, stderr } = await run(python, [join(root, 'test/calls/expiry.py'), home.ready.endpoint], {
      env: home.env,
    })
    t.is(stderr, '')
    t.deepEqual(stdout.toString().trim().split('\n'), [
      'before the fault: OK',
      'kms: 400 ExpiredTokenException: The security token included in the request is expired',
      'sts: 403 ExpiredToken: The security token included in the request is expired',
      's3: 400 ExpiredToken: The provided token has expired.',
      'ec2: 400 RequestExpired: Request has expired.',
      'after heal: ExpiredTokenException',
      'access key: OK',
      'new session: OK',
      'after expire-credentials: ExpiredTokenException',
      'after 50 minutes: OK',
      'after a jump that keeps sessions: OK',
      'after 61 minutes: ExpiredTokenException',
      'issued after the jump: OK, expires in 1 h',
    ])
  })
  t.deepEqual(
    calls.slice(0, 3).map(({ name, hasSession, struck }) => [name, hasSession, struck]),
    [
      ['sts:AssumeRole', undefined, undefined],
      ['kms:ListKeys', true, undefined],
      ['kms:ListKeys', true, true],
    ],
  )
})

test.serial('short-session fails the second call of a static session, and no call of a role profile', async (t) => {
  const python = requireTool(t, 'botocore')
  if (python === undefined) return
  const home = await instance()
  const { only } = await operatorOf(t, home)
  await only({ fault: 'short-session' })
  const { endpoint } = home.ready
  const env = { ...home.env, AWS_ENDPOINT_URL: endpoint, AWS_CONFIG_FILE: home.file('role-profile') }
  await writeFile(
    env.AWS_CONFIG_FILE,
    '[profile renewed]\nrole_arn = arn:aws:iam::000000000000:role/renewed\ncredential_source = Environment\n',
  )
  const { stdout, stderr } = await run(python, [join(root, 'test/calls/short_session.py'), endpoint], { env })
  t.is(stdout.toString(), "accepted ['ExpiredTokenException', 400]\naccepted accepted\naccepted accepted\n", stderr)
})

test.serial('a stale change is hidden from the first call that depends on it', async (t) => {
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  const kms = new KMS(settings(home, 1))
  const create = async () => (await kms.createKey({})).KeyMetadata?.Arn
  const encrypt = (KeyId: string | undefined) =>
    kms.encrypt({ KeyId, Plaintext: Uint8Array.of(1) }).then(
      (output) => output.KeyId,
      (error: Error) => error.name,
    )
  const stale = (action: string) => only({ fault: 'aws', action, stale: '30s', reads: 1, nth: 1 })
  const old = await create()
  await stale('kms:CreateKey')
  const key = await create()
  const calls = await record(async () => {
    t.deepEqual([await encrypt(old), await encrypt(key), await encrypt(key)], [old, 'NotFoundException', key])
  })
  t.deepEqual(
    calls.map(({ struck }) => struck),
    [undefined, true, undefined],
  )

  const AliasName = 'alias/stale'
  await kms.createAlias({ AliasName, TargetKeyId: old })
  await stale('kms:UpdateAlias')
  await kms.updateAlias({ AliasName, TargetKeyId: key })
  t.deepEqual([await encrypt(key), await encrypt(AliasName), await encrypt(AliasName)], [key, old, key])

  await kms.disableKey({ KeyId: key })
  await stale('kms:EnableKey')
  await kms.enableKey({ KeyId: key })
  t.deepEqual([await encrypt(old), await encrypt(key), await encrypt(key)], [old, 'DisabledException', key])
})
