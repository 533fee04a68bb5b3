import { KMS } from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { ADMIN, startInstance } from '../support/instance.ts'
import { until } from '../support/until.ts'

const start = async (t: ExecutionContext) => {
  const instance = await startInstance(t)
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'any' }
  const kms = new KMS({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials, maxAttempts: 1 })
  const chaos = async (...args: ReadonlyArray<string>): Promise<void> => {
    const { status, text } = await instance.hsmlab('chaos', ...args)
    t.is(status, 0, text)
  }
  return {
    instance,
    kms,
    chaos,
    encrypt: () => kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('hello') }),
  }
}

test('alias/hsmlab works if its first use finds one HSM, and the other HSMs serve it as soon as they are back', async (t) => {
  const { instance, kms, chaos, encrypt } = await start(t)
  for (const zone of ['us-east-1a', 'us-east-1b']) await chaos('kill-az', zone)
  const { CiphertextBlob } = await encrypt()
  await chaos('heal')
  await chaos('kill-az', 'us-east-1c')
  t.is(Buffer.from((await kms.decrypt({ CiphertextBlob })).Plaintext ?? []).toString(), 'hello')
  await chaos('heal')
  const users = await until(
    () => instance.cloudhsmCli(ADMIN, 'user', 'list'),
    ({ text }) => !text.includes('inconsistent'),
  )
  t.regex(users.text, /kmsuser/)
})

test('a first use without any HSM fails as for any key of a key store, and the next use succeeds', async (t) => {
  const { chaos, encrypt } = await start(t)
  for (const letter of 'abc') await chaos('kill-az', `us-east-1${letter}`)
  await t.throwsAsync(encrypt, { name: 'KMSInvalidStateException', message: /^KMS cannot communicate with your/ })
  await chaos('heal')
  await t.notThrowsAsync(encrypt)
})
