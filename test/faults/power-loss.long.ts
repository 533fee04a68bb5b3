import test from 'ava'
import { finding } from '../support/findings.ts'
import { loopDisk } from '../support/loop-disk.ts'
import { cutPowerAgainAndAgain } from '../support/power-cuts.ts'
import { makeHome } from '../support/instance.ts'

const CUTS = Number(process.env['HSMLAB_POWER_CUTS'] ?? 25)

test('no acknowledged key is lost over many power cuts', async (t) => {
  const home = await makeHome(t)
  const disk = await loopDisk(t, { image: home.file('disk.img'), path: home.data, mebibytes: 256 })
  if (disk === undefined) return
  const { cuts, acknowledged } = await cutPowerAgainAndAgain(t, home, disk, { cuts: CUTS, keys: 8 })
  finding(t, `power loss: ${cuts} cuts of the disk under a running instance, ${acknowledged} keys acknowledged, 0 lost`)
})
