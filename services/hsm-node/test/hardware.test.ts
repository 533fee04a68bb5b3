import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { hardwareOf } from '../src/device/hardware.ts'
import { realCluster } from './real-cluster.ts'

test('HSMs of hsm2m.medium are LiquidSecurity 2 adapters, those of hsm1.medium are not', async (t) => {
  const cluster = await realCluster()
  const infos = await cluster.settled(cluster.admin.hsmInfo())
  if (E.isLeft(infos)) return t.fail(infos.left.message)
  for (const info of infos.right) {
    t.like(info, { vendor: 'Marvell Semiconductors, Inc.', model: 'LS2', firmwareVersionMajor: '10' })
    t.notRegex(JSON.stringify(info), /NITROX|CNN35XX/)
  }
  t.is(infos.right.length, 3)
  t.like(hardwareOf('hsm1.medium'), { model: 'NITROX-III CNN35XX-NFBE', firmwareId: 'CNN35XX-NFBE-FW-2.06-16' })
  await cluster.close()
})
