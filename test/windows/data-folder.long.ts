import { cpSync, rmSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { closeWine } from '@hsmlab/ports/wine'
import { unpacked } from '../released/data-folder-setup.ts'
import { regionDataIsIntact } from '../released/region-data.ts'
import { agreement, makeKey, succeeds } from '../support/cluster.ts'
import { auditIsComplete, labelsOf, replayGivesTheLiveState } from '../support/nats-services.ts'
import { type Home, makeHome, type Ready, up } from '../support/instance.ts'
import { hasTools } from '../support/tools.ts'
import { homeOnWindows } from './home.ts'

/** Moves a release's data (keys, objects, a snapshot and a trail) from Linux to Windows and back. */

test.after.always(closeWine)

const RELEASE = '0.2.0'

const isWhole = async (t: ExecutionContext, home: Home, ready: Ready, labels: ReadonlyArray<string>): Promise<void> => {
  await agreement(home, 3)
  const found = await labelsOf(home)
  t.deepEqual(
    ['released-aes', ...labels].filter((label) => !found.includes(label)),
    [],
  )
  await regionDataIsIntact(t, { ...home, ready }, RELEASE)
  await auditIsComplete(t, home)
  await replayGivesTheLiveState(t, home)
}

/** Copies the data as an archiver would, without the socket files that a killed instance leaves behind. */
const move = (from: Home, to: Home): void => {
  cpSync(from.data, to.data, { recursive: true, filter: (path) => !path.endsWith('.sock') })
  rmSync(from.data, { recursive: true })
}

test('a data folder is copied to Windows and back, each time after a kill', async (t) => {
  const windows = hasTools(t, 'tar') ? await homeOnWindows(t) : undefined
  if (windows === undefined) return
  const linux = await unpacked(t, RELEASE)
  const first = await up(t, linux)
  await makeKey(t, linux, 'of-linux')
  await first.kill()

  move(linux, windows)
  t.regex((await windows.hsmlab('status')).text, /hsmlab is not running/)
  await isWhole(t, windows, await windows.up(), ['of-linux'])
  await makeKey(t, windows, 'of-windows')
  await windows.kill()

  move(windows, linux)
  t.regex((await linux.hsmlab('status')).text, /hsmlab is not running/)
  await isWhole(t, linux, (await up(t, linux)).ready, ['of-linux', 'of-windows'])
})

test('a state that is saved on one system starts on the other, with the settings of its clients', async (t) => {
  const windows = hasTools(t, 'tar') ? await homeOnWindows(t) : undefined
  if (windows === undefined) return
  const linux = await unpacked(t, RELEASE)
  const first = await up(t, linux)
  t.is((await linux.configure('configure-cli', '--hsm-ca-cert', `${linux.data}/customerCA.crt`)).status, 0)
  await succeeds(t, linux, 'save', windows.file('of-linux.hsmlab'))
  await first.stop()
  rmSync(linux.data, { recursive: true })

  await isWhole(t, windows, await windows.up('--from', 'of-linux.hsmlab'), [])
  await makeKey(t, windows, 'of-windows')
  await succeeds(t, windows, 'save', 'of-windows.hsmlab')

  const back = await makeHome(t)
  const { ready } = await up(t, back, '--from', windows.file('of-windows.hsmlab'))
  await isWhole(t, back, ready, ['of-windows'])
})
