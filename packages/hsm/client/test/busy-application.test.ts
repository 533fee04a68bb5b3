import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CALLS_OF_LOOP } from '../src/limits.ts'
import { clusterWithKey, signWith } from './scripted/with-key.ts'

/** A cluster in one process, whose application has made enough calls to count as a busy loop. */
const busyCluster = async (hsms = 3) => {
  const cluster = await clusterWithKey({ hsms })
  const signAtOnce = (length: number) =>
    Promise.all(Array.from({ length }, () => signWith(cluster.application, cluster.handle)))
  await cluster.settled(signAtOnce(CALLS_OF_LOOP))
  return { ...cluster, signAtOnce }
}

// Filling frames in turn would send the remainder of every batch to the same HSM.
for (const [count, calls] of [
  [3, 8],
  [3, 17],
  [2, 9],
] as const) {
  test(`${count} HSMs get equal shares of a busy application's batches of ${calls} calls`, async (t) => {
    const { client, hsms, settled, signAtOnce } = await busyCluster(count)
    const before = hsms.map((hsm) => hsm.counts('sign'))
    for (let batch = 0; batch < 24; batch += 1) await settled(signAtOnce(calls))
    const shares = hsms.map((hsm, i) => hsm.counts('sign') - before[i]!)
    t.true(Math.min(...shares) > 0.8 * Math.max(...shares), shares.join(', '))
    await settled(client.close())
  })
}

test("a hold catches one of a busy application's calls, which fails over when its HSM is cut off", async (t) => {
  const { client, clock, hold, hsms, soon, settled, signAtOnce } = await busyCluster()
  hold.set([hsms[1]!.member.hsmId])
  const calls = signAtOnce(8)
  await clock.advance(0)
  t.true(hold.isHolding())
  hsms[1]!.cut = true
  const { value, millis } = await soon(calls)
  t.true(value.every(E.isRight))
  t.true(millis >= 100 && millis <= 200, `${millis} ms`)
  await settled(client.close())
})
