import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { makeKey, signWith } from './scripted/with-key.ts'

/** Creates a key during the fault. `failures` counts the failures among a number of signatures. */
const withLateKey = async (hsms: number, keyAvailabilityCheck: boolean) => {
  const cluster = scriptedCluster({ hsms })
  const application = await cluster.loggedIn(keyAvailabilityCheck)
  cluster.syncDelay.set(1000)
  const key = await cluster.settled(makeKey(application))
  if (E.isLeft(key)) throw new Error(key.left.message)
  const sign = (signer = application) => cluster.settled(signWith(signer, key.right.handle))
  const failures = async (count: number): Promise<number> => {
    let failed = 0
    for (let i = 0; i < count; i += 1) if (E.isLeft(await sign())) failed += 1
    return failed
  }
  return { ...cluster, application, sign, failures }
}

for (const [hsms, check] of [
  [3, true],
  [2, false],
] as const) {
  test(`a late key fails at its first use, and then on one of ${hsms} HSMs, with the check ${check ? 'on' : 'off'}`, async (t) => {
    const { client, clock, application, sign, failures, loggedIn, settled } = await withLateKey(hsms, check)
    const first = await sign()
    t.like(first, { left: { _tag: 'CKR_FUNCTION_FAILED' } })
    t.regex(E.isLeft(first) ? first.left.message : '', /has not reached hsm-\w+, which got the call.*key-sync-delay/)
    t.is(await failures(6), 6 / hsms)
    t.like(await settled(application.findKeys({})), { right: [{ coverage: 'inconsistent', holders: hsms - 1 }] })
    t.true(E.isLeft(await sign(await loggedIn(check))), 'the key is late for other programs too')
    await clock.advance(1000)
    t.is(await failures(6), 0)
    await settled(client.close())
  })
}

test('no key is late with two HSMs and the availability check', async (t) => {
  const { client, failures, settled } = await withLateKey(2, true)
  t.is(await failures(4), 0)
  await settled(client.close())
})

test('no key is late after the fault has ended', async (t) => {
  const { client, syncDelay, failures, settled } = await withLateKey(3, true)
  syncDelay.set(0)
  t.is(await failures(6), 0)
  await settled(client.close())
})
