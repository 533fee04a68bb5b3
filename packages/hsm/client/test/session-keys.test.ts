import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { clusterWithKey, makeKey, signerOf, signWith } from './scripted/with-key.ts'

const withSessionKey = async () => {
  const cluster = await clusterWithKey()
  const key = await cluster.settled(makeKey(cluster.application, false, 7))
  if (E.isLeft(key)) throw new Error(key.left.message)
  const { handle } = key.right
  const home = cluster.hsms.find((hsm) => [...hsm.sessions.values()].some(({ keys }) => keys.has(handle)))
  return { ...cluster, handle, home: home! }
}

test('a session key is used on the HSM that created it, and is not replicated', async (t) => {
  const { client, application, handle, home, hsms, settled } = await withSessionKey()
  for (let i = 0; i < 5; i += 1) {
    t.is(signerOf(await settled(signWith(application, handle))), home.member.hsmId)
  }
  t.true(hsms.every((hsm) => !hsm.keys.has(handle)))
  t.like(await settled(application.findKeys({ handle })), { right: [{ coverage: 'session' }] })
  await settled(client.close())
})

const makersIn = (hsms: Awaited<ReturnType<typeof withSessionKey>>['hsms']) =>
  hsms.filter((hsm) => [...hsm.sessions.values()].some(({ keys }) => keys.size > 0))

test('one HSM creates the session keys of all PKCS#11 sessions of an application', async (t) => {
  const { client, application, home, hsms, settled } = await withSessionKey()
  await settled(Promise.all([7, 8, 9, 10, 7, 11].map((tag) => makeKey(application, false, tag))))
  t.deepEqual(makersIn(hsms), [home])
  await settled(client.close())
})

test('sessions that create their first key concurrently use the same HSM', async (t) => {
  const { client, application, hsms, settled } = await clusterWithKey()
  await settled(Promise.all([1, 2, 3, 4, 5].map((tag) => makeKey(application, false, tag))))
  t.is(makersIn(hsms).length, 1)
  await settled(client.close())
})

test('the session keys of several applications are spread over the HSMs', async (t) => {
  const { client, hsms, settled } = await clusterWithKey()
  for (const _ of hsms) {
    const application = client.openApplication('pkcs11', { keyAvailabilityCheck: true })
    await settled(application.login('crypto-user', 'user1', Buffer.from('password1')))
    t.true(E.isRight(await settled(makeKey(application, false, 1))))
  }
  t.is(makersIn(hsms).length, hsms.length)
  await settled(client.close())
})

test('after the host of the session keys restarts, all new session keys are again on one HSM', async (t) => {
  const { client, clock, application, home, hsms, settled } = await withSessionKey()
  home.cut = true
  await clock.advance(3000)
  const created = await settled(makeKey(application, false, 8))
  t.true(E.isRight(created))
  const [next] = makersIn(hsms).filter((hsm) => hsm !== home)
  home.restart()
  home.cut = false
  await clock.advance(3000)
  for (const tag of [7, 8, 9]) await settled(makeKey(application, false, tag))
  t.deepEqual(makersIn(hsms), [next])
  await settled(client.close())
})

test('a call with a session key waits for a briefly paused HSM', async (t) => {
  const { client, clock, application, handle, home, soon, settled } = await withSessionKey()
  home.cut = true
  const call = soon(signWith(application, handle))
  await clock.advance(600)
  home.cut = false
  const { value } = await call
  t.is(signerOf(value), home.member.hsmId)
  await settled(client.close())
})

test('a session key on an unreachable HSM gives a device error after 2 s', async (t) => {
  const { client, application, handle, home, soon, settled } = await withSessionKey()
  home.cut = true
  const { value, millis } = await soon(signWith(application, handle))
  t.like(value, { left: { _tag: 'CKR_DEVICE_ERROR' } })
  t.true(millis >= 1_900 && millis <= 2_200, `${millis} ms`)
  await settled(client.close())
})

test('a session key on a restarted HSM gives an invalid-handle error', async (t) => {
  const { client, clock, application, handle, home, settled } = await withSessionKey()
  home.restart()
  await clock.advance(3000)
  t.like(await settled(signWith(application, handle)), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  await settled(client.close())
})

test('a session key is deleted on its HSM, and a second deletion fails', async (t) => {
  const { client, application, handle, hsms, home, settled } = await withSessionKey()
  t.deepEqual(await settled(application.destroyKey(handle)), E.right(undefined))
  t.true([...home.sessions.values()].every(({ keys }) => !keys.has(handle)))
  t.true(hsms.every((hsm) => hsm.tombstones.size === 0))
  t.true(E.isLeft(await settled(application.destroyKey(handle))))
  await settled(client.close())
})

test('closing a PKCS#11 session destroys its session keys', async (t) => {
  const { client, application, handle, home, settled } = await withSessionKey()
  await settled(application.endTag(7))
  t.true([...home.sessions.values()].every(({ keys }) => !keys.has(handle)))
  t.like(await settled(signWith(application, handle)), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  await settled(client.close())
})

test('logout destroys the session keys', async (t) => {
  const { client, application, handle, settled } = await withSessionKey()
  await settled(application.logout())
  await settled(application.login('crypto-user', 'user1', Buffer.from('password1')))
  t.like(await settled(signWith(application, handle)), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  await settled(client.close())
})
