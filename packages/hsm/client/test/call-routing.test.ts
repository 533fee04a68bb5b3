import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { SESSION_KEY_TIMEOUT_MILLIS } from '../src/limits.ts'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { keyRecord, MECHANISM, outcome, placeKey, requestsOf, right, script } from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

test('new session keys wait for a briefly silent host, and move after a long silence or if it stops serving', async (t) => {
  const { hsms, application, settled, clock } = await clusterWithKey({ hsms: 2 })
  const hostOfNewKey = async (): Promise<number> => {
    const { handle } = right(await settled(makeKey(application, false, 1)))
    return hsms.findIndex(({ sessions }) => [...sessions.values()].some(({ keys }) => keys.has(handle)))
  }
  const first = await hostOfNewKey()
  const [host, other] = [hsms[first]!, hsms[1 - first]!]
  host.muted = true
  await clock.advance(250)
  clock.after(100, () => void (host.muted = false))
  t.is(await hostOfNewKey(), first)
  host.serving = false
  await clock.advance(100)
  t.is(await hostOfNewKey(), 1 - first)
  host.serving = true
  other.cut = true
  await clock.advance(SESSION_KEY_TIMEOUT_MILLIS)
  t.is(await hostOfNewKey(), first)
})

test('a look-up waits for a briefly silent HSM even if another one has never responded', async (t) => {
  const { hsms, loggedIn, settled, clock } = scriptedCluster({ prepare: (all) => void (all[2]!.cut = true) })
  const application = await loggedIn(false)
  hsms[1]!.muted = true
  await clock.advance(250)
  clock.after(100, () => void (hsms[1]!.muted = false))
  t.is(outcome(await settled(signWith(application, placeKey([hsms[1]!], 1)))), 'OK')
})

test('a device error does not move the call of a session key', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 2 })
  const { handle } = right(await settled(makeKey(application, false, 1)))
  script(hsms, 'sign', () => refuse('CKR_DEVICE_ERROR'))
  t.regex(outcome(await settled(signWith(application, handle))), /^CKR_DEVICE_ERROR/)
  t.is(requestsOf(hsms, 'sign').length, 1)
})

test('a call that the last known holder refuses as it leaves moves to an HSM that got the key since', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster()
  const application = await loggedIn(false)
  const handle = placeKey(hsms.slice(0, 1), 1)
  t.is(outcome(await settled(signWith(application, handle))), 'OK')
  script(hsms.slice(0, 1), 'sign', () => refuse('CKR_DEVICE_ERROR'))
  t.regex(outcome(await settled(signWith(application, handle))), /^CKR_DEVICE_ERROR/)
  placeKey(hsms, 1)
  t.is(outcome(await settled(signWith(application, handle))), 'OK')
})

test('closing an application fails its waiting calls, but not those of another application', async (t) => {
  const { hsms, application, loggedIn, settled, clock } = await clusterWithKey({ hsms: 2 })
  const other = await loggedIn()
  script(hsms, 'random', (count) => (count === 1 ? undefined : refuse('CKR_FUNCTION_FAILED', 187)))
  const calls = [application, other].flatMap(({ random }) => [random(1), random(2)])
  await clock.advance(10)
  await settled(application.close())
  script(hsms, 'random', () => 'usual')
  t.deepEqual((await settled(Promise.all(calls))).map(E.isRight), [false, false, true, true])
})

test('requests that exceed a frame, and random bytes of the wrong length, are refused', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey({ hsms: 2 })
  const long = new Uint8Array(2 << 20)
  t.regex(outcome(await settled(application.encrypt(handle, MECHANISM, long))), /^CKR_DATA_LEN_RANGE/)
  t.regex(outcome(await settled(application.createKey({}, long, { tag: 0 }))), /^CKR_DATA_LEN_RANGE/)
  script(hsms, 'random', (count) => ({ reply: new Uint8Array(count - 1) }))
  t.regex(outcome(await settled(application.random(16))), /^CKR_DEVICE_ERROR/)
})

test('a program can use a key that it has deleted and then replicated back to two of three HSMs', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey()
  right(await settled(application.destroyKey(handle)))
  script(hsms, 'adoptKey', () => ({ reply: { record: keyRecord(placeKey(hsms.slice(0, 2), handle)) } }))
  script(hsms.slice(2), 'insertKey', () => refuse('CKR_DEVICE_MEMORY'))
  t.regex(outcome(await settled(application.adoptKey(keyRecord(handle)))), /failed on 1 of 3/)
  for (const result of await settled(Promise.all(hsms.map(() => signWith(application, handle)))))
    t.is(outcome(result), 'OK')
  t.is(hsms[2]!.counts('sign'), 0)
})
