import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { CreateKeyCommand, KMSClient } from '@aws-sdk/client-kms'
import {
  CreateBucketCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3'
import type { ExecutionContext } from 'ava'
import { makeKey } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { makeHome, type PermanentInstance, up, type Arguments } from '../support/instance.ts'

const Bucket = 'orders'

export const clientsOf = ({ ready: { endpoint } }: Pick<PermanentInstance, 'ready'>) => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'hsmlab' }
  const settings = { endpoint, region: 'us-east-1', credentials, maxAttempts: 1 }
  return { kms: new KMSClient(settings), s3: new S3Client({ ...settings, forcePathStyle: true }) }
}

/** Keeps writing objects, each under a new KMS key, so that a saved state in which S3 is ahead of KMS is unreadable. */
const keepWriting = async (instance: PermanentInstance) => {
  const { kms, s3 } = clientsOf(instance)
  await s3.send(new CreateBucketCommand({ Bucket }))
  const state = { written: 0, isStopped: false }
  const write = async (): Promise<void> => {
    for (; !state.isStopped; state.written += 1) {
      const { KeyMetadata } = await kms.send(new CreateKeyCommand({}))
      const Key = String(state.written)
      await s3.send(
        new PutObjectCommand({
          Bucket,
          Key,
          Body: Key,
          ServerSideEncryption: 'aws:kms',
          SSEKMSKeyId: KeyMetadata?.Arn,
        }),
      )
    }
  }
  const writing = write()
  await until(
    async () => state.written,
    (written) => written > 2,
  )
  return { written: () => state.written, stop: () => ((state.isStopped = true), writing) }
}

export const savesUnderLoad = async (
  t: ExecutionContext,
  instance: PermanentInstance,
  ...way: Arguments
): Promise<void> => {
  const ca = join(instance.data, 'customerCA.crt')
  await instance.configure('configure-pkcs11', '--disable-key-availability-check', '--hsm-ca-cert', ca)
  const file = instance.file('state')
  const writer = await keepWriting(instance)
  const before = writer.written()
  const saved = await instance.hsmlab('save', file)
  await writer.stop()
  t.is(saved.status, 0, saved.text)
  t.is((await stat(file)).mode & 0o777, 0o600)
  // The HSMs sign records that the saved state lacks.
  await makeKey(t, instance, 'after the save')
  await instance.stop()

  const home = await makeHome(t)
  const { s3 } = clientsOf(await up(t, home, '--from', file, ...way))
  const { KeyCount = 0 } = await s3.send(new ListObjectsV2Command({ Bucket }))
  t.true(KeyCount >= before)
  for (const Key of Array.from({ length: KeyCount }, (_, index) => String(index))) {
    t.is(await (await s3.send(new GetObjectCommand({ Bucket, Key }))).Body?.transformToString(), Key)
  }
  for (const args of [
    ['replay', '--verify'],
    ['audit', 'verify'],
  ]) {
    const verified = await home.hsmlab(...args)
    t.is(verified.status, 0, verified.text)
  }
  const settings = await readFile(join(home.data, 'etc/cloudhsm-pkcs11.cfg'), 'utf8')
  t.true(settings.includes(home.data) && !settings.includes(instance.data), settings)
}
