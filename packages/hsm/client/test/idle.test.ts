import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { clusterWithKey, signWith } from './scripted/with-key.ts'

/** Creates a client whose only application was closed five seconds ago. */
const idleClient = async () => {
  const cluster = await clusterWithKey()
  await cluster.settled(cluster.application.close())
  await cluster.clock.advance(5000)
  const beatsIn = async (millis: number): Promise<ReadonlyArray<number>> => {
    const before = cluster.hsms.map(({ sent }) => sent.length)
    await cluster.clock.advance(millis)
    return cluster.hsms.map(({ sent }, i) => sent.length - (before[i] ?? 0))
  }
  const connected = () => cluster.client.connections().map((connection) => connection.connected)
  return { ...cluster, beatsIn, connected }
}

test('a client without applications exchanges one heartbeat a second, and stays connected', async (t) => {
  const { client, beatsIn, connected, settled } = await idleClient()
  t.deepEqual(await beatsIn(10_250), [10, 10, 10])
  t.deepEqual(connected(), [true, true, true])
  await settled(client.close())
})

test('heartbeats keep their normal rate while an application is open, even without calls', async (t) => {
  const { client, clock, loggedIn, beatsIn, settled } = await idleClient()
  await loggedIn(true)
  await clock.advance(5000)
  t.deepEqual(await beatsIn(1000), [20, 20, 20])
  await settled(client.close())
})

test('an idle client notices a lost HSM within 1.2 s, and its return', async (t) => {
  const { client, clock, hsms, connected, settled } = await idleClient()
  hsms[0]!.cut = true
  await clock.advance(1200)
  t.deepEqual(connected(), [false, true, true])
  hsms[0]!.cut = false
  await clock.advance(1000)
  t.deepEqual(connected(), [true, true, true])
  await settled(client.close())
})

test('failover still takes at most 200 ms after an idle period', async (t) => {
  const { client, loggedIn, handle, hsms, soon, settled } = await idleClient()
  const application = await loggedIn(true)
  await settled(signWith(application, handle))
  hsms[0]!.cut = true
  const calls = await Promise.all(Array.from({ length: 9 }, () => soon(signWith(application, handle))))
  t.true(calls.every(({ value, millis }) => E.isRight(value) && millis <= 200))
  await settled(client.close())
})

test('an HSM lost during an idle period is detected within 200 ms after an application opens', async (t) => {
  const { client, clock, loggedIn, handle, hsms, connected, settled } = await idleClient()
  hsms[0]!.cut = true
  const login = loggedIn(true)
  await clock.advance(200)
  t.deepEqual(connected(), [false, true, true])
  t.true(E.isRight(await settled(signWith(await login, handle))))
  await settled(client.close())
})
