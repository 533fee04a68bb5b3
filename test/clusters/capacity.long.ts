import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { MILLIS, THREADS, undersizedCluster, wasThrottled } from './capacity-setup.ts'

test.serial('without --capacity, a single HSM does not throttle under load', async (t) => {
  const { instance, load } = await undersizedCluster(t, await startInstance(t))
  if (load === undefined) return
  const { perSecond, failed } = await load(THREADS, MILLIS)
  t.log(`${perSecond} signatures a second`)
  t.is(failed, 0)
  t.true(perSecond > 0)
  t.false(await wasThrottled(instance))
})
