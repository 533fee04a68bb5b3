import { once } from 'node:events'
import { readdir, readlink, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { PassThrough, type Readable } from 'node:stream'
import test from 'ava'
import { makeHome, up } from '../support/instance.ts'
import { smallDisk } from '../support/small-disk.ts'
import { until } from '../support/until.ts'
import { bucketWith, s3At } from './sdk.ts'

const Body = new Uint8Array(12 << 20)

const isNotEmpty = (path: string): Promise<boolean> =>
  stat(path).then(
    (found) => found.isFile() && found.size > 0,
    () => false,
  )

/** The objects' files among `paths`. The empty ones are the spares of later uploads. */
const objectFilesIn = async (paths: ReadonlyArray<string>): Promise<ReadonlyArray<string>> => {
  const found: string[] = []
  for (const path of paths) {
    const target = await readlink(path).catch(() => path)
    if (target.includes('/s3/objects/') && (await isNotEmpty(path))) found.push(target)
  }
  return found
}

test('abandoned transfers and a full disk leave no file of an object open or stored', async (t) => {
  const home = await makeHome(t)
  const disk = await smallDisk(t, home.data, 128)
  if (disk === undefined) return
  const instance = await up(t, home, '--empty')
  const s3 = s3At(instance.ready.endpoint)
  const at = { Bucket: await bucketWith(s3), Key: 'key' }
  const filesBelow = async (folder: string, recursive: boolean) =>
    objectFilesIn((await readdir(folder, { recursive })).map((name) => join(folder, name)))
  const stored = () => filesBelow(join(home.data, 's3/objects'), true)
  await s3.putObject({ ...at, Body })

  const download = (await s3.getObject(at)).Body as Readable
  await once(download, 'data')
  download.destroy()

  await home.hsmlab('chaos', 'aws', 's3:GetObject', '--latency', '1s')
  await t.throwsAsync(s3.getObject(at, { abortSignal: AbortSignal.timeout(300) }), { name: 'AbortError' })
  await s3.getObject({ ...at, Range: 'bytes=0-0' })
  await home.hsmlab('chaos', 'heal')

  const [half, upload] = [new PassThrough(), new AbortController()]
  half.write(Body)
  const request = { ...at, Key: 'half', Body: half, ContentLength: 2 * Body.length }
  const aborted = t.throwsAsync(s3.putObject(request, { abortSignal: upload.signal }))
  await until(stored, ({ length }) => length === 2)
  upload.abort()
  await aborted
  await until(stored, ({ length }) => length === 1)

  await disk.fill()
  await t.throwsAsync(s3.copyObject({ ...at, Key: 'copy', CopySource: `${at.Bucket}/key` }))
  await t.throwsAsync(s3.putObject({ ...at, Key: 'other', Body }))
  await disk.clear()

  await until(() => s3.deleteObject(at).catch(() => undefined), Boolean)
  await until(stored, ({ length }) => length === 0)
  t.deepEqual(await filesBelow(`/proc/${instance.ready.pid}/fd`, false), [])
  await instance.stop()
  t.is(await instance.exited, 0)
})
