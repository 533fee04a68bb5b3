import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { clusterWithKey, signerOf, signWith } from './scripted/with-key.ts'

const hexOf = (handle: number): string => `0x${handle.toString(16).padStart(16, '0')}`
const lineFor = (handle: number): string =>
  `Key ${hexOf(handle)} does not meet the availability requirements - The key must be available on at least 2 HSMs before being used.`

test("with one HSM left, a running program signs on, and a new program gets AWS's message", async (t) => {
  const { client, clock, application, handle, hsms, logger, loggedIn, settled } = await clusterWithKey({ hsms: 2 })
  const [finder, signer, idle] = [await loggedIn(), await loggedIn(), await loggedIn()]
  await settled(finder.findKeys({}))
  await settled(signWith(signer, handle))
  hsms[0]!.cut = true
  await clock.advance(2500)
  const late = await loggedIn()
  for (const running of [application, finder, signer]) t.true(E.isRight(await settled(signWith(running, handle))))
  for (const other of [idle, late]) {
    t.like(await settled(signWith(other, handle)), { left: { _tag: 'CKR_FUNCTION_FAILED', message: lineFor(handle) } })
  }
  t.true(logger.lines.some(({ message }) => message === lineFor(handle)))
  t.like(await settled(late.getKey(handle)), { right: { handle } }, 'its attributes can be read')
  t.true(E.isRight(await settled(signWith(await loggedIn(false), handle))))

  hsms[0]!.cut = false
  await clock.advance(1500)
  t.true(E.isRight(await settled(signWith(late, handle))))
  await settled(client.close())
})

test('with one HSM left, a running program cannot list, check or delete the key that it still uses', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey({ hsms: 2 })
  hsms[0]!.cut = true
  await clock.advance(2500)
  t.like(await settled(application.findKeysIn({}, { checksAvailability: true })), {
    left: { message: 'Cannot perform the requested key operation as the key must be available on at least 2 HSMs' },
  })
  t.like(await settled(application.checkKey(handle)), { left: { message: lineFor(handle) } })
  t.like(await settled(application.destroyKey(handle)), { left: { message: lineFor(handle) } })
  t.true(E.isRight(await settled(signWith(application, handle))))
  await settled(client.close())
})

test('a running program outlives the HSMs on which it checked its key', async (t) => {
  const { client, clock, handle, hsms, loggedIn, settled } = await clusterWithKey()
  const record = hsms[2]!.keys.get(handle)!
  hsms[2]!.keys.delete(handle)
  const running = await loggedIn()
  await settled(running.findKeys({}))
  hsms[2]!.keys.set(handle, record)
  hsms[0]!.cut = true
  hsms[1]!.cut = true
  await clock.advance(2500)
  t.is(signerOf(await settled(signWith(running, handle))), hsms[2]!.member.hsmId)
  await settled(client.close())
})

test('a briefly unresponsive HSM still counts for key availability', async (t) => {
  const { client, clock, application, handle, hsms, soon, settled } = await clusterWithKey({ hsms: 2 })
  hsms[0]!.cut = true
  await clock.advance(400)
  const { value, millis } = await soon(signWith(application, handle))
  t.true(E.isRight(value))
  t.true(millis < 50)
  await settled(client.close())
})

test('keys on too few HSMs are found, but their use is refused with the reason', async (t) => {
  const { client, clock, application, handle, hsms, loggedIn, settled } = await clusterWithKey()
  const whole = await settled(application.findKeys({}))
  t.like(whole, { right: [{ coverage: 'full', holders: 3 }] })

  hsms[0]!.keys.delete(handle)
  t.like(await settled(application.findKeys({})), { right: [{ coverage: 'inconsistent', holders: 2 }] })

  hsms[1]!.keys.delete(handle)
  t.like(await settled(application.findKeys({})), { right: [{ coverage: 'inconsistent', holders: 1 }] })
  hsms[0]!.cut = true
  hsms[1]!.cut = true
  await clock.advance(2500)
  t.like(await settled(application.findKeys({})), { right: [{ holders: 1 }] })
  t.like(await settled(signWith(await loggedIn(), handle)), { left: { message: lineFor(handle) } })
  await settled(client.close())
})

test('concurrent calls share one look-up of a key that another client created', async (t) => {
  const { client, handle, hsms, settled } = await clusterWithKey()
  const other = client.openApplication('other', { keyAvailabilityCheck: true })
  await settled(other.login('crypto-user', 'user1', Buffer.from('password1')))
  const before = hsms.map((hsm) => hsm.counts('findKeys'))
  const results = await settled(Promise.all(Array.from({ length: 20 }, () => signWith(other, handle))))
  t.true(results.every(E.isRight))
  t.deepEqual(
    hsms.map((hsm, i) => hsm.counts('findKeys') - before[i]!),
    [1, 1, 1],
  )
  await settled(client.close())
})

test('a replica that the service added later is found when the key seems unavailable', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  const record = hsms[1]!.keys.get(handle)!
  hsms[2]!.keys.delete(handle)
  await settled(application.findKeys({ handle }))
  for (let i = 0; i < 3; i += 1) await settled(signWith(application, handle))
  hsms[2]!.keys.set(handle, record)
  hsms[0]!.cut = true
  await clock.advance(2500)
  t.true(E.isRight(await settled(signWith(application, handle))))
  await settled(client.close())
})

test('an HSM that reconnects just after the look-up still counts for the call', async (t) => {
  const { client, clock, handle, hsms, loggedIn, settled } = await clusterWithKey()
  const application = await loggedIn()
  const record = hsms[1]!.keys.get(handle)!
  hsms[2]!.keys.delete(handle)
  hsms[0]!.cut = true
  await clock.advance(2500)
  const signing = signWith(application, handle)
  await clock.advance(50)
  hsms[2]!.keys.set(handle, record)
  t.true(E.isRight(await settled(signing)))
  await settled(client.close())
})

test('a search combines many pages of keys', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const record = hsms[0]!.keys.get(handle)!
  for (const hsm of hsms) {
    for (let i = 1; i <= 700; i += 1) hsm.keys.set(handle + i, { ...record, handle: (handle + i) as typeof handle })
  }
  const found = await settled(application.findKeys({}))
  if (E.isLeft(found)) return t.fail(found.left.message)
  t.is(found.right.length, 701)
  t.true(found.right.every(({ coverage }) => coverage === 'full'))
  await settled(client.close())
})

test('reading one key queries only one HSM', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const key = await settled(application.getKey(handle))
  t.like(key, { right: { handle } })
  t.is(
    hsms.reduce((sum, hsm) => sum + hsm.counts('getKey'), 0),
    1,
  )
  t.like(await settled(application.getKey((handle + 1) as typeof handle)), {
    left: { _tag: 'CKR_OBJECT_HANDLE_INVALID' },
  })
  await settled(client.close())
})

test('a newly joined HSM immediately replaces a removed HSM for key availability', async (t) => {
  const { client, clock, handle, hsms, addHsm, memberAt, signed, loggedIn, settled } = await clusterWithKey()
  const application = await loggedIn()
  const record = hsms[0]!.keys.get(handle)!
  const members = [hsms[1]!.member, hsms[2]!.member, memberAt(3)]
  const late = addHsm(memberAt(3), signed(2, members))
  late.keys.set(handle, record)
  late.cut = true
  for (const hsm of hsms) Object.assign(hsm, { membership: signed(2, members), membershipVersion: 2 })
  await clock.advance(200)
  hsms[0]!.cut = true
  hsms[1]!.cut = true
  await clock.advance(2500)
  // Use the key continuously, so that the cached look-up stays fresh.
  const ask = async () => E.isRight(await settled(signWith(application, handle)))
  for (let i = 0; i < 20; i += 1) t.false(await ask())
  late.cut = false
  const isThere = (): boolean =>
    client.connections().some(({ hsmId, serving }) => hsmId === memberAt(3).hsmId && serving)
  for (let i = 0; i < 200 && !isThere(); i += 1) {
    await ask()
    await clock.advance(20)
  }
  t.true(isThere())
  t.true(await ask())
  await settled(client.close())
})
