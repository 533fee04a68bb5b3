import { CreateKeyCommand, GenerateRandomCommand, KMSClient, ListKeysCommand } from '@aws-sdk/client-kms'
import { CreateBucketCommand, GetObjectCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3'
import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { PIN, type Product } from '../support/product.ts'
import { shareProduct } from '../support/shared-product.ts'
import { addresses, operatorOf } from './operator.ts'

// Otherwise the SDK prints a warning about Node 20 in every test.
process.env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] = 'true'

const product = shareProduct(test, '--empty')

const settings = ({ ready: { endpoint } }: Product, maxAttempts: number) => ({
  endpoint,
  region: 'us-east-1',
  credentials: { accessKeyId: '000000000000', secretAccessKey: 'x' },
  maxAttempts,
})

const CREATE_FAILS = { fault: 'aws', action: 'kms:CreateKey', error: 'KMSInternalException', nth: 1 } as const

test.serial("the SDK's retry creates a second key when only the response was lost", async (t) => {
  const home = await product()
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
  const home = await product()
  const { record } = await operatorOf(t, home)
  const tooMany = new GenerateRandomCommand({ NumberOfBytes: 5000 })
  const [call] = await record(() => t.throwsAsync(new KMSClient(settings(home, 1)).send(tooMany)))
  t.like(call, { api: 'aws', name: 'kms:GenerateRandom', result: 'ValidationException' })
  t.regex(call?.reason ?? '', /1024/)
})

test.serial("S3's calls to KMS are not counted, and are affected only by faults without a count", async (t) => {
  const home = await product()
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
