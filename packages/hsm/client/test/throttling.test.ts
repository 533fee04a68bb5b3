import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { refuse, type ScriptedHsm } from './scripted/scripted-api.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

const THROTTLED = refuse('CKR_FUNCTION_FAILED', 187)

/** Throttles the first `times` requests called `name`, across all HSMs. */
const throttle = (hsms: ReadonlyArray<ScriptedHsm>, name: string, times: number): (() => number) => {
  let requestCount = 0
  for (const hsm of hsms) {
    hsm.script = (each) => {
      if (each !== name) return 'usual'
      requestCount += 1
      return requestCount <= times ? THROTTLED : 'usual'
    }
  }
  return () => requestCount
}

test('a throttled signature is retried up to three times, with growing delays', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey()
  throttle(hsms, 'sign', 3)
  const { value, millis } = await soon(signWith(application, handle))
  t.true(E.isRight(value))
  t.true(millis >= 650 && millis <= 900, `${millis} ms`)
  await settled(client.close())
})

test('a signature that is throttled four times fails as on CloudHSM', async (t) => {
  const { client, application, handle, hsms, logger, settled } = await clusterWithKey()
  const asked = throttle(hsms, 'sign', Infinity)
  t.deepEqual(await settled(signWith(application, handle)), {
    _tag: 'Left',
    left: {
      _tag: 'CKR_FUNCTION_FAILED',
      hsmReturn: 187,
      message:
        'This operation is already in progress. Internal error code: 0x000000BB. The HSM throttled the call: Received error response code from Server. Response Code: 187',
      reasonCode: 'throttled',
      component: 'hsm',
      cure: 'Repeat the call after a pause, make fewer calls, or add HSMs.',
    },
  })
  t.is(asked(), 4)
  t.true(logger.lines.some(({ message }) => message === 'Received error response code from Server. Response Code: 187'))
  await settled(client.close())
})

test('with retries off a throttled signature fails at once', async (t) => {
  const { client, application, handle, hsms, soon, settled } = await clusterWithKey({
    settings: { retryMode: 'off' },
  })
  const asked = throttle(hsms, 'sign', Infinity)
  const { value, millis } = await soon(signWith(application, handle))
  t.like(value, { left: { hsmReturn: 187 } })
  t.is(asked(), 1)
  t.true(millis <= 10)
  await settled(client.close())
})

test('a throttled creation is retried after a delay, and creates one key', async (t) => {
  const { client, application, hsms, soon, settled } = await clusterWithKey()
  throttle(hsms, 'generateKey', 2)
  const before = hsms[0]!.keys.size
  const { value, millis } = await soon(makeKey(application))
  t.true(E.isRight(value))
  t.true(millis >= 300 && millis <= 400, `${millis} ms`)
  t.is(hsms[0]!.keys.size, before + 1)
  await settled(client.close())
})

test('a throttled login waits, and is tried again with the same password', async (t) => {
  const { client, hsms, settled } = scriptedCluster()
  const asked = throttle(hsms, 'login', 4)
  const application = client.openApplication('test', { keyAvailabilityCheck: true })
  const loggedIn = await settled(application.login('crypto-user', 'user1', utf8Bytes('password1')))
  t.true(E.isRight(loggedIn))
  t.is(asked(), 7)
  await settled(client.close())
})

test('a logout during a throttled login does not cause a retry with the wiped password', async (t) => {
  const { client, clock, hsms, settled } = scriptedCluster()
  throttle(hsms, 'login', 3)
  const application = client.openApplication('test', { keyAvailabilityCheck: true })
  const login = application.login('crypto-user', 'user1', utf8Bytes('password1'))
  await clock.advance(50)
  await settled(application.close())
  await settled(login)
  await clock.advance(2000)
  t.deepEqual(
    hsms.map(({ users }) => users.get('user1')?.failures),
    [0, 0, 0],
  )
  await settled(client.close())
})
