import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { binMillis, type HsmTraffic, latencyBin } from '@hsmlab/operator-api'
import { refuse } from './scripted/scripted-api.ts'
import { clusterWithKey, signWith } from './scripted/with-key.ts'

const answered = ({ latencies }: HsmTraffic): number => latencies.reduce((sum, count) => sum + count, 0)

test('replies and their latency are counted per HSM', async (t) => {
  const { client, application, handle, hsms, clock, settled } = await clusterWithKey()
  const before = client.connections().map(({ traffic }) => traffic)
  const calls = Promise.all(Array.from({ length: 9 }, () => signWith(application, handle)))
  await settled(calls)
  for (const [i, { traffic }] of client.connections().entries()) t.is(answered(traffic) - answered(before[i]!), 3)

  hsms[1]!.cut = true
  await clock.advance(100)
  const late = Promise.all(Array.from({ length: 3 }, () => signWith(application, handle)))
  await clock.advance(20)
  hsms[1]!.cut = false
  await settled(late)
  const longest = client.connections().map(({ traffic }) => traffic.latencies.length - 1)
  t.true(longest[1]! >= latencyBin(20), `${binMillis(longest[1]!)} ms`)
  t.true(longest[0]! < latencyBin(20))
  await settled(client.close())
})

test('device errors and missing replies count as HSM failures, but refusals do not', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const failed = () => client.connections().map(({ traffic }) => traffic.failed)
  hsms[0]!.script = (name) => (name === 'sign' ? refuse('CKR_DEVICE_ERROR') : 'usual')
  for (let i = 0; i < 3; i += 1) t.true(E.isRight(await settled(signWith(application, handle))))
  t.true(failed()[0]! >= 1)
  t.is(failed()[1]! + failed()[2]!, 0)

  hsms[0]!.script = () => 'usual'
  hsms[2]!.cut = true
  await settled(Promise.all(Array.from({ length: 3 }, () => signWith(application, handle))))
  t.is(failed()[2]!, 1)

  const before = failed()[1]!
  hsms[1]!.script = (name) => (name === 'sign' ? refuse('CKR_DATA_LEN_RANGE') : 'usual')
  for (let i = 0; i < 3; i += 1) await settled(signWith(application, handle))
  t.is(failed()[1]!, before)
  await settled(client.close())
})

test('programs are listed with their user and call counts, even after they exit', async (t) => {
  const { client, application, handle, settled } = await clusterWithKey()
  const [before] = client.applications()
  for (let i = 0; i < 3; i += 1) await settled(signWith(application, handle))
  await settled(signWith(application, (handle + 1) as typeof handle))
  const [after] = client.applications()
  t.like(after, { username: 'user1', done: before!.done + 3, failed: before!.failed + 1 })
  await settled(application.close())
  t.is(after!.count, 1)
  t.deepEqual(client.applications(), [{ ...after, count: 0 }])
  await settled(client.close())
})
