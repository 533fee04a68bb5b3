import test from 'ava'
import { succeeds } from '../support/cluster.ts'
import { startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { copyOf, createKmsKey, endpointOf, hasKmsKeys, join, lossIsNamed, move, expectRefusal } from './folder-hosts.ts'

test("the old folder of a moved region is refused until it is restored, and hsmlab env on a proxy's host follows the move", async (t) => {
  const instance = await startOverNats(t, '--empty')
  if (instance === undefined) return
  const proxy = await move(t, instance, 'proxy')
  t.is(await endpointOf(proxy), instance.ready.endpoint)
  const old = await move(t, instance, 'region')
  const first = await createKmsKey(instance)
  await succeeds(t, old, 'down')
  const current = await copyOf(t, old)
  await join(t, current)
  const endpoint = await endpointOf(current)
  await until(
    () => endpointOf(proxy),
    (printed) => printed === endpoint,
  )
  const second = await createKmsKey(proxy)
  await succeeds(t, current, 'down')

  t.regex(
    (await old.hsmlab('join', '--detach')).text,
    /outdated copy, and lacks at least 1 record of kms.*join --restore/,
  )
  t.is((await instance.status()).hostLosses, undefined)
  await join(t, old, '--restore')
  t.deepEqual(await hasKmsKeys(instance, first, second), [true, false])
  await lossIsNamed(t, instance, /data folder of region was restored from an older copy.*\n.*at least 1 record of kms/)

  await succeeds(t, old, 'down')
  await expectRefusal(t, current, 'StaleFolder', 'join', '--port', '0')
  // The folder is still refused while the operator is down.
  await instance.stop()
  await expectRefusal(t, current, 'StaleFolder', 'join', '--port', '0')
})
