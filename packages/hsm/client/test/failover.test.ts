import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { subject } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { refuse } from './scripted/scripted-api.ts'
import { CALLS_OF_LOOP, TICK_MILLIS } from '../src/limits.ts'
import { clusterWithKey, makeKey, signerOf, signWith } from './scripted/with-key.ts'

test('signatures are spread over all HSMs', async (t) => {
  const { client, application, handle, settled } = await clusterWithKey()
  const signers = new Set<string>()
  for (let i = 0; i < 6; i += 1) signers.add(signerOf(await settled(signWith(application, handle))))
  t.is(signers.size, 3)
  await settled(client.close())
})

test('calls of one tick go to the HSMs with the fewest outstanding requests', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const before = hsms.map((hsm) => hsm.counts('sign'))
  await settled(Promise.all(Array.from({ length: 9 }, () => signWith(application, handle))))
  t.deepEqual(
    hsms.map((hsm, i) => hsm.counts('sign') - (before[i] ?? 0)),
    [3, 3, 3],
  )
  await settled(client.close())
})

test('requests of one tick share a frame', async (t) => {
  const { client, application, handle, bus, hsms, settled } = await clusterWithKey()
  let frames = 0
  const stops = hsms.map(({ member }) => bus.listen(subject(subjects.hsmFrames(member)), () => (frames += 1)))
  await settled(Promise.all(Array.from({ length: 30 }, () => signWith(application, handle))))
  t.true(frames <= 6, `${frames} frames`)
  for (const stop of stops) stop()
  await settled(client.close())
})

test('over a network eight calls share a frame, and the next frame goes to another HSM', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey({ gathers: true })
  const calls: Array<ReturnType<typeof signWith>> = []
  for (let i = 0; i < 20; i += 1) {
    calls.push(signWith(application, handle))
    await Promise.resolve()
  }
  await settled(Promise.all(calls))
  t.deepEqual(
    hsms.map((hsm) => hsm.counts('sign')).toSorted((a, b) => a - b),
    [4, 8, 8],
  )
  await settled(client.close())
})

test('over a network, the first calls go round robin and a busy loop switches HSMs once per tick', async (t) => {
  const { client, application, handle, clock, settled } = await clusterWithKey({ gathers: true })
  const signers = async (count: number, pauseMillis: number): Promise<number> => {
    const seen = new Set<string>()
    for (let i = 0; i < count; i += 1) {
      await clock.advance(pauseMillis)
      seen.add(signerOf(await settled(signWith(application, handle))))
    }
    return seen.size
  }
  t.is(await signers(3, 0), 3)
  await signers(CALLS_OF_LOOP, 0)
  t.is(await signers(3, 0), 1)
  t.is(await signers(3, TICK_MILLIS), 3)
  await settled(client.close())
})

test('signatures pending on an unresponsive HSM fail over after 150 to 200 ms', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  hsms[0]!.cut = true
  const calls = await Promise.all(Array.from({ length: 9 }, () => soon(signWith(application, handle))))
  t.true(calls.every(({ value }) => E.isRight(value)))
  const pauses = calls.map(({ millis }) => millis).sort((a, b) => a - b)
  t.true(pauses[0]! <= 10)
  t.true(pauses.at(-1)! >= 100 && pauses.at(-1)! <= 200, `${pauses.at(-1)} ms`)
  await settled(client.close())
})

test('no signature fails while an AZ fails and recovers', async (t) => {
  const { client, clock, application, handle, hsms, soon, settled } = await clusterWithKey()
  for (let i = 0; i < 60; i += 1) {
    if (i === 20) hsms[1]!.cut = true
    if (i === 40) hsms[1]!.cut = false
    const { value, millis } = await soon(signWith(application, handle))
    t.true(E.isRight(value))
    t.true(millis <= 200)
    await clock.advance(50)
  }
  await settled(client.close())
})

test('a recovering AZ that can send but not yet receive delays no signature', async (t) => {
  const { client, clock, application, handle, hsms, soon, settled } = await clusterWithKey()
  const [back] = hsms
  for (let i = 0; i < 110; i += 1) {
    if (i === 10) back!.cut = true
    if (i === 60) Object.assign(back!, { cut: false, deaf: true })
    if (i === 90) back!.deaf = false
    const { value, millis } = await soon(signWith(application, handle))
    t.true(E.isRight(value))
    t.true(millis <= 200, `${millis} ms`)
    await clock.advance(50)
  }
  const before = back!.asked.length
  for (let i = 0; i < 9; i += 1) await soon(signWith(application, handle))
  t.true(back!.asked.length > before, 'it is used again')
  await settled(client.close())
})

test('signatures pending on an HSM that can send but not receive fail over within 2.5 s', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  hsms[0]!.deaf = true
  const calls = await Promise.all(Array.from({ length: 9 }, () => soon(signWith(application, handle))))
  t.true(calls.every(({ value, millis }) => E.isRight(value) && millis <= 2500))
  await settled(client.close())
})

test('a recovered HSM is used without a new login if its channel survived', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  hsms[2]!.cut = true
  await clock.advance(3000)
  hsms[2]!.cut = false
  await clock.advance(2500)
  const signers = new Set<string>()
  for (let i = 0; i < 6; i += 1) signers.add(signerOf(await settled(signWith(application, handle))))
  t.true(signers.has(hsms[2]!.member.hsmId))
  t.is(hsms[2]!.counts('login'), 1)
  t.is(hsms[2]!.counts('openSession'), 1)
  await settled(client.close())
})

test('a channel that recovers during the reconnection is kept, with its session', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  hsms[2]!.muted = true
  let hellos = 0
  hsms[2]!.onHello = () => {
    hellos += 1
    hsms[2]!.muted = false
  }
  await clock.advance(2000)
  t.is(hellos, 1)
  t.is(hsms[2]!.counts('openSession'), 1)
  const signers = new Set<string>()
  for (let i = 0; i < 6; i += 1) signers.add(signerOf(await settled(signWith(application, handle))))
  t.true(signers.has(hsms[2]!.member.hsmId))
  await settled(client.close())
})

test('a restarted HSM gets a new channel, session and login in the background', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  hsms[2]!.restart()
  await clock.advance(3000)
  t.is(hsms[2]!.counts('login'), 2)
  const signers = new Set<string>()
  for (let i = 0; i < 6; i += 1) signers.add(signerOf(await settled(signWith(application, handle))))
  t.true(signers.has(hsms[2]!.member.hsmId))
  await settled(client.close())
})

test('a call fails with a device error after 10 s if no HSM is reachable', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.cut = true
  const { value, millis } = await soon(signWith(application, handle))
  t.like(value, { left: { _tag: 'CKR_DEVICE_ERROR' } })
  t.true(millis >= 9_900 && millis <= 10_200, `${millis} ms`)
  await settled(client.close())
})

test('a waiting call succeeds without a new login when the network recovers', async (t) => {
  const { client, clock, application, handle, hsms, soon, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.cut = true
  await clock.advance(2000)
  const call = soon(signWith(application, handle))
  await clock.advance(4000)
  for (const [i, hsm] of hsms.entries()) {
    hsm.cut = false
    if (i < 2) await clock.advance(120)
  }
  const { value } = await call
  t.true(E.isRight(value))
  t.deepEqual(
    hsms.map((hsm) => hsm.counts('login')),
    [1, 1, 1],
  )
  await settled(client.close())
})

test('an HSM that is not serving yet gets no signature requests', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  hsms[0]!.serving = false
  await clock.advance(100)
  const before = hsms[0]!.counts('sign')
  for (let i = 0; i < 6; i += 1) t.true(E.isRight(await settled(signWith(application, handle))))
  t.is(hsms[0]!.counts('sign'), before)
  await settled(client.close())
})

test('a call fails over if the HSM lacks the key', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  hsms[1]!.keys.delete(handle)
  for (let i = 0; i < 6; i += 1) t.true(E.isRight(await settled(signWith(application, handle))))
  t.true(hsms[1]!.counts('sign') <= 1)
  await settled(client.close())
})

test('a key that no HSM has any more gives an invalid-handle error', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.keys.delete(handle)
  t.like(await settled(signWith(application, handle)), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  await settled(client.close())
})

test('a call fails immediately with an invalid handle if HSMs list the key but then report it missing', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.script = (name) => (name === 'sign' ? refuse('CKR_KEY_HANDLE_INVALID') : 'usual')
  const { value, millis } = await soon(signWith(application, handle))
  t.like(value, { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  t.true(millis <= 10, `${millis} ms`)
  t.true(hsms.every((hsm) => hsm.counts('sign') <= 1))
  await settled(client.close())
})

test('a call fails over after a device error', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  hsms[0]!.script = (name) => (name === 'sign' ? refuse('CKR_DEVICE_ERROR') : 'usual')
  for (let i = 0; i < 4; i += 1) t.true(E.isRight(await settled(signWith(application, handle))))
  for (const hsm of hsms) hsm.script = (name) => (name === 'sign' ? refuse('CKR_DEVICE_ERROR', 0, 'broken') : 'usual')
  t.like(await settled(signWith(application, handle)), { left: { _tag: 'CKR_DEVICE_ERROR', message: 'broken' } })
  await settled(client.close())
})

test('a lost request is resent with the same request id', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  let lost = 0
  for (const hsm of hsms) {
    hsm.script = (name) => {
      if (name !== 'sign' || lost >= 1) return 'usual'
      lost += 1
      return undefined
    }
  }
  const { value, millis } = await soon(signWith(application, handle))
  t.true(E.isRight(value))
  t.true(millis >= 350 && millis <= 500, `${millis} ms`)
  await settled(client.close())
})

test('a session that the HSM has closed is reopened, and the call succeeds', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.script = () => 'usual'
  ;(hsms[0]!.sessions as Map<number, unknown>).clear()
  for (let i = 0; i < 6; i += 1) t.true(E.isRight(await settled(signWith(application, handle))))
  await clock.advance(100)
  t.is(hsms[0]!.counts('login'), 2)
  await settled(client.close())
})

test('calls of a closed application fail immediately', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  for (const hsm of hsms) hsm.cut = true
  const call = soon(signWith(application, handle))
  await settled(application.close())
  t.like((await call).value, { left: { _tag: 'CKR_SESSION_CLOSED' } })
  t.like(await settled(makeKey(application)), { left: { _tag: 'CKR_SESSION_CLOSED' } })
  await settled(client.close())
})

test('no signature fails when all HSMs are replaced in quick succession', async (t) => {
  const { client, clock, application, handle, hsms, addHsm, memberAt, signed, settled } = await clusterWithKey()
  const record = hsms[0]!.keys.get(handle)!
  let members = hsms.map(({ member }) => member)
  let serving = [...hsms]
  const install = (version: number): void => {
    const membership = signed(version, members)
    for (const hsm of serving) Object.assign(hsm, { membership, membershipVersion: version })
  }
  const failures: unknown[] = []
  const sign = async (times: number): Promise<void> => {
    for (let i = 0; i < times; i += 1) {
      const pending = signWith(application, handle)
      await clock.advance(10)
      const result = await settled(pending)
      if (E.isLeft(result)) failures.push(result.left.message)
    }
  }
  for (let i = 0; i < 3; i += 1) {
    const [old, ...others] = serving
    members = others.map(({ member }) => member)
    serving = others
    install(2 + 2 * i)
    await sign(15)
    old!.cut = true
    const member = memberAt(3 + i)
    members = [...members, member]
    const added = addHsm(member, signed(3 + 2 * i, members))
    added.keys.set(handle, record)
    serving = [...serving, added]
    install(3 + 2 * i)
    await sign(30)
  }
  t.deepEqual(failures, [])
  await settled(client.close())
})
