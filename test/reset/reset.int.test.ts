import { cp, mkdir, readdir, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import { labelsOf } from '../support/nats-services.ts'
import { makeKey, succeeds } from '../support/cluster.ts'
import { ADMIN, startInstance, up } from '../support/instance.ts'

test('a reset returns keys, users, KMS, S3, faults and the clock to the checkpoint, at the same addresses', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--allow-reset'] })
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const options = { endpoint: instance.ready.endpoint, region: 'us-east-1', credentials, forcePathStyle: true }
  const [kms, s3] = [new KMS(options), new S3(options)]
  const object = { Bucket: 'kept', Key: 'k' }
  const state = async () => ({
    labels: await labelsOf(instance),
    users: (await instance.cloudhsmCli(ADMIN, 'user', 'list')).text,
    keys: (await kms.listKeys()).Keys,
    body: await (await s3.getObject(object)).Body?.transformToString(),
    faults: (await instance.asked<{ faults: Array<{ id: string; text: string }> }>('status')).faults.map(
      ({ id, text }) => `${id} ${text}`,
    ),
    isAhead: (await instance.asked<{ aheadMillis: number }>('clock')).aheadMillis > 60_000,
    env: await instance.asked('env'),
  })
  t.regex((await instance.hsmlab('reset', '--to-checkpoint')).text, /no checkpoint/)
  await makeKey(t, instance, 'kept')
  await s3.createBucket({ Bucket: 'kept' })
  await s3.putObject({ ...object, Body: 'before', ServerSideEncryption: 'aws:kms' })
  await succeeds(t, instance, 'chaos', 'lose-login')
  await succeeds(t, instance, 'chaos', 'aws', 'kms:Sign', '--error', 'ThrottlingException')
  const before = await state()
  await succeeds(t, instance, 'checkpoint')

  for (const round of ['first', 'second']) {
    await makeKey(t, instance, round)
    const user = ['--username', 'bob', '--role', 'crypto-user', '--password', 'password2']
    t.is((await instance.cloudhsmCli(ADMIN, 'user', 'create', ...user)).status, 0)
    await kms.createKey()
    await s3.putObject({ ...object, Body: round })
    await succeeds(t, instance, 'clock', 'forward', '1h')
    await succeeds(t, instance, 'chaos', 'heal')
    await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1a')
    await succeeds(t, instance, 'reset', '--to-checkpoint')
    t.deepEqual(await state(), before)
  }
  t.regex((await instance.hsmlab('chaos', 'slow-join')).text, /heal f3 --data /)
  await succeeds(t, instance, 'audit', 'verify')

  // The folder as a kill in the middle of a reset leaves it.
  await makeKey(t, instance, 'discarded')
  await instance.kill()
  const folder = join(instance.data, 'reset-checkpoint')
  // The kill may have interrupted the copy for the next reset, so the test completes that copy.
  for (const stage of ['draft', 'old']) await rm(join(folder, stage), { recursive: true, force: true })
  await cp(join(folder, 'saved-1'), join(folder, 'clearing'), { recursive: true })
  await mkdir(join(folder, 'old'))
  await rename(join(instance.data, 'keys'), join(folder, 'old', 'keys'))
  // Any command completes the reset. A tool has created a folder of the state again meanwhile.
  await mkdir(join(instance.data, 'keys', 'stray'), { recursive: true })
  await succeeds(t, instance, 'save', instance.file('state.hsmlab'))
  t.false((await readdir(instance.data)).includes('reset-checkpoint'))
  t.regex((await instance.hsmlab('repair', '--yes')).text, /No log is damaged/)
  const restarted = { ...instance, ...(await up(t, instance)) }
  t.deepEqual(await labelsOf(restarted), before.labels)
  t.regex((await instance.hsmlab('checkpoint')).text, /--allow-reset/)
})

test('a named checkpoint is separate from that of the user, and a reset to it drops a newer checkpoint of the user', async (t) => {
  const instance = await startInstance(t)
  const call = async (method: 'checkpoint' | 'reset', params = {}): Promise<string> => {
    const done = await withControl(instance.data, (control) => control.call(method, params))
    return E.isLeft(done) ? done.left.code : (await labelsOf(instance)).toSorted().join()
  }
  const early = await call('checkpoint', { name: 'early' })
  await makeKey(t, instance, 'first')
  const ofUser = await call('checkpoint')
  await makeKey(t, instance, 'second')
  const late = await call('checkpoint', { name: 'late' })
  t.is(new Set([early, ofUser, late]).size, 3)

  t.is(await call('reset'), ofUser)
  t.is(await call('reset', { name: 'late' }), late)
  t.is(await call('reset'), ofUser)
  t.is(await call('reset', { name: 'early' }), early)
  t.is(await call('reset'), 'NoCheckpoint')
})
