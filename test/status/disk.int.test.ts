import { rm, statfs, writeFile } from 'node:fs/promises'
import test from 'ava'
import { move } from '../hosts/folder-hosts.ts'
import { makeHome, startInstance, up } from '../support/instance.ts'
import { startOverNats } from '../support/nats.ts'
import { smallDisk } from '../support/small-disk.ts'
import { until } from '../support/until.ts'

test('status and the metrics warn before the disk is full, and a start on a full disk says what it needs', async (t) => {
  const home = await makeHome(t)
  const disk = await smallDisk(t, home.data, 64)
  if (disk === undefined) return
  const other = `${disk.path}/other`
  const leave = async (bytes: number): Promise<void> => {
    await rm(other, { force: true })
    const { bavail, bsize } = await statfs(disk.path)
    await writeFile(other, new Uint8Array(bavail * bsize - bytes))
  }
  const running = await up(t, home)
  t.regex((await home.hsmlab('status')).text, /^Disk: [\d.]+ [kM]B used, 6\d MB free\n\ncluster-/m)
  t.regex((await home.hsmlab('metrics')).text, /^hsmlab_disk_low 0$/m)

  await leave(20e6)
  const { status, text } = await home.hsmlab('status')
  t.is(status, 0)
  t.regex(text, /^Warning: The disk of the data folder has only 20 MB free/m)
  t.regex(await (await fetch(`${running.ready.endpoint}/metrics`)).text(), /^hsmlab_disk_low 1$/m)
  await running.stop()

  for (const bytes of [0, 4096, 16_384]) {
    await leave(bytes)
    const refused = await home.hsmlab('up', '--detach', '--port', '0', '--no-console')
    if (refused.status === 0) await home.hsmlab('down')
    t.regex(refused.text, /The disk has [\d.]+ kB free, and a start needs up to 32 MB\. Make room/)
  }
  await rm(other)
  await up(t, home)
  t.is((await home.status()).warnings, undefined)
})

test('a folder that services share is reported once, and a service with its own folder reports that', async (t) => {
  const instance = await startOverNats(t, '--empty')
  if (instance === undefined) return
  const measured = async () => (await instance.hsmlab('metrics')).text.match(/(?<=^hsmlab_data_folder_bytes)\S*/gm)
  t.deepEqual([(await instance.status()).disks?.length, await measured()], [1, ['']])
  t.regex(await (await fetch(`${instance.ready.endpoint}/metrics`)).text(), /^hsmlab_disk_free_bytes \d/m)
  await move(t, instance, 'region')
  const { disks = [] } = await until(instance.status, (status) => status.disks?.length === 2)
  t.deepEqual(
    disks.map(({ service }) => service),
    [undefined, 'region'],
  )
  t.deepEqual(await measured(), ['{folder="region"}', ''])
})

test('a temporary instance reports no disk', async (t) => {
  t.is((await (await startInstance(t)).status()).disks, undefined)
})
