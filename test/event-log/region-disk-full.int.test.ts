import { existsSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { until } from '../support/until.ts'
import { makeHome, up } from '../support/instance.ts'
import { smallDisk } from '../support/small-disk.ts'
import { clientsAt } from './clients.ts'

test('on a full disk, reads still work, status and /health report the problem, and deleting frees space', async (t) => {
  const home = await makeHome(t)
  const disk = await smallDisk(t, home.data, 24)
  if (disk === undefined) return
  const { s3, kms, read, health, cloudtrail } = clientsAt(await up(t, home, '--empty'))
  const Bucket = 'orders'
  await s3.createBucket({ Bucket })
  await s3.putObject({ Bucket, Key: 'doc', Body: 'kept', ServerSideEncryption: 'aws:kms' })
  await s3.putObject({ Bucket, Key: 'large', Body: new Uint8Array(8 << 20) })
  t.true(existsSync(join(home.data, 's3/reserve')))
  await disk.fill()

  await t.throwsAsync(s3.putObject({ Bucket, Key: 'empty', Body: '' }), { message: /disk is full/ })
  await t.throwsAsync(kms.createKey({}), { message: /KMS has changed nothing, because the disk is full/ })
  t.is(await read('doc'), 'kept')
  t.is((await s3.listObjectsV2({ Bucket })).KeyCount, 2)
  t.regex(await cloudtrail('LookupEvents', {}), /CreateBucket/)
  t.true((await health()).problems?.some(({ log, kind }) => log === 's3' && kind === 'disk-full'))
  t.regex((await home.hsmlab('status')).text, /The disk is full\. These logs cannot be written: kms, s3/)

  await s3.deleteObject({ Bucket, Key: 'large' })
  await until(health, ({ problems }) => problems === undefined)
  await s3.putObject({ Bucket, Key: 'new', Body: 'fits' })
  t.is(await read('new'), 'fits')
})
