import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { refuse } from './scripted/scripted-api.ts'
import { clusterWithKey, signWith } from './scripted/with-key.ts'

/** Creates a token key on the first `holders` of three HSMs, and an application that has not looked it up yet. */
const clusterWithUncachedKey = async (holders: number, keyAvailabilityCheck: boolean) => {
  const cluster = await clusterWithKey()
  for (const hsm of cluster.hsms.slice(holders)) hsm.keys.delete(cluster.handle)
  const stranger = cluster.client.openApplication('stranger', { keyAvailabilityCheck })
  await cluster.settled(stranger.login('crypto-user', 'user1', utf8Bytes('password1')))
  return { ...cluster, stranger, away: cluster.hsms.slice(0, holders) }
}

test('a look-up waits for a briefly unresponsive HSM, and finds the key there', async (t) => {
  const { client, clock, stranger, handle, away, soon, settled } = await clusterWithUncachedKey(1, false)
  for (const hsm of away) hsm.cut = true
  const call = soon(signWith(stranger, handle))
  await clock.advance(2_500)
  for (const hsm of away) hsm.cut = false
  const { value, millis } = await call
  t.true(E.isRight(value))
  t.true(millis < 5_000, `${millis} ms`)
  await settled(client.close())
})

test('a look-up whose replies are lost is retried, with the availability check on', async (t) => {
  const { client, clock, stranger, handle, away, soon, settled } = await clusterWithUncachedKey(2, true)
  for (const hsm of away) hsm.muted = true
  await clock.advance(300)
  const call = soon(signWith(stranger, handle))
  await clock.advance(1_500)
  for (const hsm of away) hsm.muted = false
  t.true(E.isRight((await call).value))
  await settled(client.close())
})

test('a key is not reported as missing while its only HSM is unreachable', async (t) => {
  for (const use of ['sign', 'getKey', 'destroyKey'] as const) {
    const { client, stranger, handle, away, soon, settled } = await clusterWithUncachedKey(1, false)
    for (const hsm of away) hsm.cut = true
    const { value, millis } = await soon<E.Either<unknown, unknown>>(
      use === 'sign' ? signWith(stranger, handle) : stranger[use](handle),
    )
    t.like(value, { left: { _tag: 'CKR_DEVICE_ERROR' } }, use)
    t.true(millis >= 9_900 && millis <= 10_300, `${use}: ${millis} ms`)
    await settled(client.close())
  }
})

test('a look-up does not wait for an HSM that has long been down, and reports the key as unreachable', async (t) => {
  for (const use of ['sign', 'getKey', 'destroyKey'] as const) {
    const { client, clock, stranger, handle, away, soon, settled } = await clusterWithUncachedKey(1, false)
    for (const hsm of away) hsm.cut = true
    await clock.advance(11_000)
    const { value, millis } = await soon<E.Either<unknown, unknown>>(
      use === 'sign' ? signWith(stranger, handle) : stranger[use](handle),
    )
    t.like(value, { left: { _tag: 'CKR_DEVICE_ERROR' } }, use)
    t.true(millis < 100, `${use}: ${millis} ms`)
    await settled(client.close())
  }
})

test('a key that every HSM lacks is reported as missing immediately', async (t) => {
  const { client, stranger, handle, soon, settled } = await clusterWithUncachedKey(0, true)
  const { value, millis } = await soon(signWith(stranger, handle))
  t.like(value, { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  t.true(millis < 100, `${millis} ms`)
  t.like(await settled(stranger.destroyKey(handle)), { left: { _tag: 'CKR_OBJECT_HANDLE_INVALID' } })
  await settled(client.close())
})

test('a look-up is retried on an HSM that replies with a temporary error', async (t) => {
  const { client, clock, stranger, handle, away, soon, settled } = await clusterWithUncachedKey(1, false)
  for (const hsm of away) hsm.script = (name) => (name === 'findKeys' ? refuse('CKR_DEVICE_ERROR') : 'usual')
  const call = soon(signWith(stranger, handle))
  await clock.advance(1_000)
  for (const hsm of away) hsm.script = () => 'usual'
  t.true(E.isRight((await call).value))
  await settled(client.close())
})

test('a look-up is retried in a new session if the HSM has lost the old session', async (t) => {
  const { client, stranger, handle, hsms, soon, settled } = await clusterWithUncachedKey(1, false)
  ;(hsms[0]!.sessions as Map<number, unknown>).clear()
  const { value, millis } = await soon(signWith(stranger, handle))
  t.true(E.isRight(value))
  t.true(millis < 1_000, `${millis} ms`)
  await settled(client.close())
})

test('a look-up waits for an HSM that is not serving yet', async (t) => {
  const { client, clock, stranger, handle, away, soon, settled } = await clusterWithUncachedKey(1, false)
  for (const hsm of away) hsm.serving = false
  await clock.advance(100)
  const call = soon(signWith(stranger, handle))
  await clock.advance(3_000)
  for (const hsm of away) hsm.serving = true
  t.true(E.isRight((await call).value))
  await settled(client.close())
})

test('a look-up skips an HSM that refused the login', async (t) => {
  const { client, handle, hsms, soon, settled } = await clusterWithUncachedKey(1, false)
  hsms[0]!.users.delete('user1')
  const late = client.openApplication('late', { keyAvailabilityCheck: false })
  t.true(E.isRight(await settled(late.login('crypto-user', 'user1', utf8Bytes('password1')))))
  const { value, millis } = await soon(signWith(late, handle))
  t.like(value, { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  t.true(millis < 100, `${millis} ms`)
  await settled(client.close())
})

test('a briefly unresponsive second HSM is queried again before the availability check fails', async (t) => {
  const { client, clock, stranger, handle, hsms, soon, settled } = await clusterWithUncachedKey(2, true)
  hsms[1]!.cut = true
  await clock.advance(300)
  const call = soon(signWith(stranger, handle))
  await clock.advance(300)
  hsms[1]!.cut = false
  t.true(E.isRight((await call).value))

  const destroyed = await settled(stranger.destroyKey(handle))
  t.true(E.isRight(destroyed))
  await settled(client.close())
})

test('the availability check fails once the second HSM counts as unreachable', async (t) => {
  const { client, clock, stranger, handle, hsms, soon, settled } = await clusterWithUncachedKey(2, true)
  hsms[1]!.cut = true
  await clock.advance(300)
  const { value, millis } = await soon(signWith(stranger, handle))
  t.like(value, { left: { _tag: 'CKR_FUNCTION_FAILED' } })
  t.true(millis >= 600 && millis <= 1_200, `${millis} ms`)
  await settled(client.close())
})
