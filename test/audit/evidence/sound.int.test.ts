import test from 'ava'
import { succeeds } from '../../support/cluster.ts'
import { makeHome, startInstance, upOnWarmHost } from '../../support/instance.ts'
import { accusesNothing, generateKeys } from './readers.ts'
import { clusterApi, QUICK_HISTORIES } from './sound-histories.ts'

// sound.long.ts runs each history alone.
test.serial('no reader reports damage after HSMs, a cluster and backups have come and gone', async (t) => {
  const instance = await upOnWarmHost(t, await makeHome(t))
  await generateKeys(t, instance)
  for (const history of Object.values(QUICK_HISTORIES)) await history(t, instance)
  await accusesNothing(t, instance)
  await instance.stop()
  await accusesNothing(t, instance)
})

test.serial('no reader misses the HSM and the backup that a reset of a test instance has discarded', async (t) => {
  const instance = await startInstance(t)
  await generateKeys(t, instance)
  await succeeds(t, instance, 'checkpoint')
  await (await clusterApi(t, instance)).createHsm()
  await accusesNothing(t, instance)
  await succeeds(t, instance, 'reset', '--to-checkpoint')
  await accusesNothing(t, instance)
})
