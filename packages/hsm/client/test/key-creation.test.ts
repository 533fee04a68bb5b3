import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CKM } from '@hsmlab/pkcs11'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { makeKey, signWith } from './scripted/with-key.ts'

const AVAILABILITY = (handle: string) =>
  `Key ${handle} does not meet the availability requirements - The key must be available on at least 2 HSMs before being used.`

test('a token key is on all HSMs before it is acknowledged', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  const key = await cluster.settled(makeKey(application))
  if (E.isLeft(key)) return t.fail(key.left.message)
  for (const hsm of cluster.hsms) t.true(hsm.keys.has(key.right.handle))
  t.is(
    cluster.hsms.reduce((sum, hsm) => sum + hsm.counts('generateKey'), 0),
    1,
  )
  t.is(
    cluster.hsms.reduce((sum, hsm) => sum + hsm.counts('insertKey'), 0),
    2,
  )
  await cluster.settled(cluster.client.close())
})

test('both keys of a pair are replicated', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  const options = { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 }
  const pair = await cluster.settled(application.generateKeyPair({ CKA_TOKEN: true }, { CKA_TOKEN: true }, options))
  if (E.isLeft(pair)) return t.fail(pair.left.message)
  for (const hsm of cluster.hsms) {
    t.true(hsm.keys.has(pair.right.publicKey.handle))
    t.true(hsm.keys.has(pair.right.privateKey.handle))
  }
  await cluster.settled(cluster.client.close())
})

test('a key is replicated to HSMs in other AZs first', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  const { hsms, clock, signed, memberAt, addHsm, settled } = cluster
  const near = { ...memberAt(1), availabilityZone: memberAt(0).availabilityZone }
  const next = signed(2, [memberAt(0), near, memberAt(2)])
  hsms[0]!.membership = next
  hsms[0]!.membershipVersion = 2
  const [second, third] = [addHsm(near, next), addHsm(memberAt(2), next)]
  await clock.advance(500)
  const application = await cluster.loggedIn()
  await clock.advance(500)
  const inserted: string[] = []
  for (const hsm of [hsms[0]!, second, third]) {
    hsm.script = (name) => {
      if (name === 'insertKey') inserted.push(hsm.member.availabilityZone)
      return 'usual'
    }
  }
  for (let i = 0; i < 3; i += 1) await settled(makeKey(application))
  t.is(inserted.length, 6)
  // If the two targets differ in AZ, the replica for the other AZ is sent first.
  const near2 = near.availabilityZone
  const pairs = [0, 2, 4].map((i) => inserted.slice(i, i + 2))
  t.false(pairs.some(([first, last]) => first === near2 && last !== near2))
  await settled(cluster.client.close())
})

test('a creation whose reply is lost is retried with the same command id, and creates one key', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  const ids: string[] = []
  let lost = 0
  for (const hsm of cluster.hsms) {
    hsm.script = (name, { body }) => {
      if (name !== 'generateKey') return 'usual'
      ids.push((JSON.parse(Buffer.from(body).toString()) as { commandId: string }).commandId)
      return lost++ < 2 ? undefined : 'usual'
    }
  }
  t.true(E.isRight(await cluster.settled(makeKey(application))))
  t.is(ids.length, 3)
  t.is(new Set(ids).size, 1)
  await cluster.settled(cluster.client.close())
})

test('a creation is retried with the same command id if the HSM restarts during it', async (t) => {
  const cluster = scriptedCluster()
  const { hsms, settled } = cluster
  const application = await cluster.loggedIn()
  const ids: string[] = []
  for (const hsm of hsms) {
    hsm.script = (name, { body }) => {
      if (name !== 'generateKey') return 'usual'
      ids.push((JSON.parse(Buffer.from(body).toString()) as { commandId: string }).commandId)
      if (ids.length > 1) return 'usual'
      hsm.restart()
      return undefined
    }
  }
  const key = await settled(makeKey(application))
  t.true(E.isRight(key))
  t.is(new Set(ids).size, 1)
  t.is(hsms.filter((hsm) => hsm.counts('generateKey') > 0).length, 1)
  await settled(cluster.client.close())
})

test('a responsive HSM may take 30 s to generate a key', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  const doneAt = cluster.clock.monotonicMillis() + 30_000
  for (const hsm of cluster.hsms) {
    hsm.script = (name) => (name === 'generateKey' && cluster.clock.monotonicMillis() < doneAt ? undefined : 'usual')
  }
  t.true(E.isRight(await cluster.settled(makeKey(application))))
  t.true(cluster.clock.monotonicMillis() >= doneAt)
  await cluster.settled(cluster.client.close())
})

test('if an HSM dies while creating a key, the outcome is unknown and no other HSM creates it', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  for (const hsm of cluster.hsms) {
    hsm.script = (name) => {
      if (name !== 'generateKey') return 'usual'
      hsm.cut = true
      return undefined
    }
  }
  const { value, millis } = await cluster.soon(makeKey(application))
  t.like(value, { left: { _tag: 'CKR_FUNCTION_FAILED' } })
  t.true(E.isLeft(value) && value.left.message.includes('outcome is unknown'))
  t.true(millis <= 10_000, `${millis} ms`)
  t.is(cluster.hsms.filter((hsm) => hsm.counts('generateKey') > 0).length, 1)
  await cluster.settled(cluster.client.close())
})

test('with one AZ down, the two other AZs acknowledge a new key', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  cluster.hsms[0]!.cut = true
  await cluster.clock.advance(1500)
  const { value, millis } = await cluster.soon(makeKey(application))
  t.true(E.isRight(value))
  t.true(millis <= 50, `${millis} ms`)
  await cluster.settled(cluster.client.close())
})

test('an AZ that fails during replication delays the response only briefly', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  for (const hsm of cluster.hsms.slice(2)) {
    hsm.script = (name) => {
      if (name !== 'insertKey') return 'usual'
      hsm.cut = true
      return undefined
    }
  }
  // The third HSM creates every third key itself, so pick a key that another HSM creates.
  const first = await cluster.soon(makeKey(application))
  const { value, millis } = cluster.hsms[2]!.cut ? first : await cluster.soon(makeKey(application))
  t.true(E.isRight(value))
  t.true(millis <= 300, `${millis} ms`)
  await cluster.settled(cluster.client.close())
})

test('after a total network failure, a creation waits for HSMs that reconnect slightly later', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  for (const hsm of cluster.hsms) hsm.cut = true
  await cluster.clock.advance(3000)
  const making = cluster.soon(makeKey(application))
  for (const hsm of cluster.hsms) {
    await cluster.clock.advance(200)
    hsm.cut = false
  }
  const { value } = await making
  if (E.isLeft(value)) return t.fail(value.left.message)
  for (const hsm of cluster.hsms) t.true(hsm.keys.has(value.right.handle))
  await cluster.settled(cluster.client.close())
})

test("a key that cannot be replicated is deleted again, and AWS's message is logged", async (t) => {
  const cluster = scriptedCluster({ hsms: 2 })
  const application = await cluster.loggedIn()
  cluster.hsms[1]!.script = (name) => (name === 'insertKey' ? refuse('CKR_FUNCTION_FAILED') : 'usual')
  cluster.hsms[0]!.script = (name) => (name === 'insertKey' ? refuse('CKR_FUNCTION_FAILED') : 'usual')
  const key = await cluster.settled(makeKey(application))
  t.like(key, {
    left: {
      _tag: 'CKR_FUNCTION_FAILED',
      message: 'The key could not be replicated to another HSM, and was deleted again.',
    },
  })
  t.deepEqual([cluster.hsms[0]!.keys.size, cluster.hsms[1]!.keys.size], [0, 0])
  const created = [...cluster.hsms[0]!.tombstones.keys()]
  t.is(created.length, 1)
  const hex = `0x${created[0]!.toString(16).padStart(16, '0')}`
  t.true(cluster.logger.lines.some(({ message }) => message === AVAILABILITY(hex)))
  await cluster.settled(cluster.client.close())
})

test('the error names a key that can be neither replicated nor deleted', async (t) => {
  const cluster = scriptedCluster({ hsms: 2 })
  const application = await cluster.loggedIn()
  for (const hsm of cluster.hsms) {
    hsm.script = (name) => (['insertKey', 'destroyKey'].includes(name) ? refuse('CKR_FUNCTION_FAILED') : 'usual')
  }
  const options = { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 }
  const pair = await cluster.settled(application.generateKeyPair({ CKA_TOKEN: true }, { CKA_TOKEN: true }, options))
  const left = [...cluster.hsms[0]!.keys.keys(), ...cluster.hsms[1]!.keys.keys()]
  t.is(left.length, 2)
  for (const handle of left) {
    t.true(E.isLeft(pair) && pair.left.message.includes(`0x${handle.toString(16).padStart(16, '0')}`))
  }
  await cluster.settled(cluster.client.close())
})

test('no key is created while too few HSMs are reachable', async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  for (const hsm of cluster.hsms.slice(1)) hsm.cut = true
  await cluster.clock.advance(1500)
  const key = await cluster.settled(makeKey(application))
  t.true(E.isLeft(key) && key.left.message.includes('at least 2 HSMs, and 1 of 3 can be used now'))
  t.is(cluster.hsms[0]!.counts('generateKey'), 0)
  await cluster.settled(cluster.client.close())
})

test('one HSM suffices with the availability check off', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  const strict = await cluster.loggedIn(true)
  t.like(await cluster.settled(makeKey(strict)), { left: { _tag: 'CKR_FUNCTION_FAILED' } })
  const waived = await cluster.loggedIn(false)
  const key = await cluster.settled(makeKey(waived))
  if (E.isLeft(key)) return t.fail(key.left.message)
  t.true(E.isRight(await cluster.settled(signWith(waived, key.right.handle))))
  await cluster.settled(cluster.client.close())
})

test("a refused creation returns the HSM's error code", async (t) => {
  const cluster = scriptedCluster()
  const application = await cluster.loggedIn()
  for (const hsm of cluster.hsms) {
    hsm.script = (name) => (name === 'generateKey' ? refuse('CKR_TEMPLATE_INCONSISTENT', 0, 'no') : 'usual')
  }
  t.deepEqual(await cluster.settled(makeKey(application)), {
    _tag: 'Left',
    left: { _tag: 'CKR_TEMPLATE_INCONSISTENT', hsmReturn: 0, message: 'no' },
  })
  await cluster.settled(cluster.client.close())
})
