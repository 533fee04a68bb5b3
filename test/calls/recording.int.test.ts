import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'
import test from 'ava'
import { fingerprintOf } from '@hsmlab/operator-api'
import { USER1 } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { addresses, operatorOf } from './operator.ts'

const instance = shareInstance(test)

test.serial('the calls of cloudhsm-cli are recorded, and faults affect them', async (t) => {
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  const cli = (command: string) => home.cloudhsmCli(USER1, ...command.split(' '))
  const generate = async () => t.is((await cli('key generate-symmetric aes --label k --key-length-bytes 32')).status, 1)
  for (const after of [false, true]) {
    await only({ fault: 'call', function: 'cloudhsm-cli:*', error: 'CKR_DEVICE_ERROR', nth: 3, after })
    t.deepEqual(addresses(await record(generate)), [
      'cloudhsm-cli:connect 1 OK',
      'cloudhsm-cli:login 1 OK',
      'cloudhsm-cli:generateKey 1 CKR_DEVICE_ERROR',
    ])
    t.is((await cli('key list')).text.includes('"label": "k"'), after)
  }

  const wrapped = Buffer.alloc(40, 7)
  const unwrap = `key unwrap aes-zero-pad --filter attr.label=k --key-type-class aes --label u --data ${wrapped.toString('base64')}`
  t.like((await record(() => cli(unwrap))).at(-1), {
    name: 'cloudhsm-cli:unwrapKey',
    ciphertext: fingerprintOf(wrapped),
  })

  await only({ fault: 'mass-start' })
  const [start] = await record(generate)
  t.like(start, { api: 'cli', name: 'cloudhsm-cli:connect', result: 'CKR_GENERAL_ERROR' })
  t.regex(start?.reason ?? '', /mass-start/)
  t.regex((await home.hsmlab('chaos', 'call', 'cloudhsm-cli:sign', '--lose', 'login')).stderr, /only to PKCS#11/)
})

test.serial('the record of an AWS call has its object, its ciphertext and its use of the HSMs', async (t) => {
  const home = await instance()
  const { only, record } = await operatorOf(t, home)
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const settings = { endpoint: home.ready.endpoint, region: 'us-east-1', credentials, maxAttempts: 1 }
  const [kms, s3] = [new KMS(settings), new S3({ ...settings, forcePathStyle: true })]
  const [KeyId, Bucket] = ['alias/hsmlab', 'bucket']
  const { CiphertextBlob = t.fail() } = await kms.encrypt({ KeyId, Plaintext: Uint8Array.of(1) })
  await s3.createBucket({ Bucket })
  const put = () =>
    s3.putObject({ Bucket, Key: 'a b/ü', Body: 'x', ServerSideEncryption: 'aws:kms', SSEKMSKeyId: KeyId })
  await only({ fault: 'aws', action: 'kms:Decrypt', error: 'KMSInternalException', nth: 2 })
  const calls = await record(async () => {
    await kms.decrypt({ CiphertextBlob })
    await t.throwsAsync(kms.decrypt({ CiphertextBlob }))
    await kms.describeKey({ KeyId })
    await put()
  })
  const ciphertext = fingerprintOf(CiphertextBlob)
  t.like(calls, [
    { ciphertext, usesHsm: true },
    { ciphertext, usesHsm: undefined },
    { usesHsm: undefined },
    { object: 'bucket/a b/ü', usesHsm: true },
  ])

  await only({ fault: 'backup' })
  const putUntilFailure = (): Promise<unknown> => put().then(putUntilFailure, () => undefined)
  const failed = (await record(putUntilFailure)).at(-1)
  t.is(failed?.result, 'KMS.KMSInvalidStateException')
  t.regex(failed?.reason ?? '', /taking a backup/)
})
