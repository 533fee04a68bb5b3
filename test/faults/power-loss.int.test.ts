import test from 'ava'
import { loopDisk } from '../support/loop-disk.ts'
import { cutPowerAgainAndAgain } from '../support/power-cuts.ts'
import { makeHome } from '../support/instance.ts'

test.serial('no acknowledged key is lost when the power of all HSMs is cut', async (t) => {
  const home = await makeHome(t)
  const disk = await loopDisk(t, { image: home.file('disk.img'), path: home.data, mebibytes: 64 })
  if (disk === undefined) return
  const { acknowledged } = await cutPowerAgainAndAgain(t, home, disk, { cuts: 1, keys: 3 })
  t.true(acknowledged >= 3)
})
