import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { AvailabilityZone } from '@hsmlab/domain'
import { subject } from '@hsmlab/ports'
import { encodeLogRequest, OPERATION, subjects } from '@hsmlab/protocol'
import { type RealCluster, realCluster } from './real-cluster.ts'
import { freshId, rawChannel } from './raw-channel.ts'

/** Intercepts every request on the bus. If `see` returns a promise, that promise replaces the reply. */
const tapRequests = (
  { bus }: RealCluster,
  see: (to: string, message: Uint8Array) => Promise<never> | undefined,
): void => {
  const { request } = bus
  Object.assign(bus, {
    request: (...args: Parameters<typeof request>) => {
      const instead = see(args[0], args[1])
      return instead ?? request(...args)
    },
  })
}

const timeOut = Promise.resolve(E.left({ _tag: 'RequestTimedOut' })) as Promise<never>

/** Creates a key that only the first HSM has. */
const makeAlone = async (cluster: RealCluster): Promise<void> => {
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  await cluster.settled(raw.json('generateKey', session, raw.aesRequest()))
  raw.close()
}

test('an HSM that starts before its peers gets their keys as soon as they start', async (t) => {
  const cluster = await realCluster(1, undefined, { syncPeriodMillis: 60_000 })
  const { hsms, clock } = cluster
  await makeAlone(cluster)
  for (const hsm of hsms) await cluster.settled(hsm.stop())
  await cluster.settled(cluster.open(1))
  await clock.advance(100)
  t.like(hsms[1]!.describe(), { condition: 'serving', keys: 0 })
  await cluster.settled(cluster.open(0))
  await clock.advance(10)
  t.is(hsms[1]!.describe().keys, 1)
  await cluster.close()
})

test('a leaving HSM hands its keys over to the reachable peers without waiting for a lost zone', async (t) => {
  const cluster = await realCluster()
  const { hsms, cut, soon } = cluster
  await cluster.clock.advance(1000)
  cut.add(2)
  await makeAlone(cluster)
  const { value, millis } = await soon(hsms[0]!.handOver())
  t.true(E.isRight(value))
  t.true(millis < 5000, `${millis}`)
  t.is(hsms[1]!.describe().keys, 1)
  t.is(hsms[0]!.describe().condition, 'draining')
  cut.delete(2)
  await cluster.clock.advance(5000)
  t.is(hsms[2]!.describe().keys, 1)
  await cluster.close()
})

test('a removed HSM serves no requests, and a member takes over the keys that only it has', async (t) => {
  const cluster = await realCluster()
  const { hsms, hsmIds, cut, clock, settled } = cluster
  const raw = await rawChannel(cluster, 2)
  const session = await raw.loggedIn()
  await clock.advance(1000)
  cut.add(0).add(1)
  const { privateKey } = await raw.makePair(session, true)
  cut.clear()
  cut.add(2)
  const without = cluster.membershipOf(3, [0, 1])
  for (const zone of [0, 1]) await settled(hsms[zone]!.installMembership(...without))
  await clock.advance(5000)
  const from = { hsmId: hsmIds[2]!, availabilityZone: 'us-east-1c' as AvailabilityZone }
  t.like(await settled(hsms[0]!.takeIn(from)), { left: { code: 'unready' } })
  t.is(hsms[0]!.describe().keys, 0)

  cut.clear()
  await settled(hsms[2]!.installMembership(...without))
  const unanswered = raw.sign(session, privateKey.handle)
  t.is(hsms[2]!.describe().condition, 'restored')
  t.true(E.isRight(await settled(hsms[0]!.takeIn(from))))
  t.is(hsms[0]!.describe().keys, 2)
  await clock.advance(3000)
  t.is(hsms[1]!.describe().keys, 2, 'and from there to all')
  t.is(await Promise.race([unanswered, Promise.resolve('nobody')]), 'nobody')
  await cluster.close()
})

test('a handover fails while no peer is reachable, and succeeds later', async (t) => {
  const cluster = await realCluster()
  cluster.cut.add(1).add(2)
  const { value } = await cluster.soon(cluster.hsms[0]!.handOver())
  t.like(value, { left: { code: 'unready' } })
  cluster.cut.clear()
  const later = await cluster.soon(cluster.hsms[0]!.handOver())
  t.true(E.isRight(later.value))
  await cluster.close()
})

test('a joining HSM does not serve until it has fully synchronized with each reachable peer', async (t) => {
  const cluster = await realCluster()
  const { hsms, members, open, settled, clock } = cluster
  await settled(hsms[2]!.crash())
  await makeAlone(cluster)
  await settled(hsms[1]!.crash())
  let questions = 0
  let isFlapping = true
  tapRequests(cluster, (to) => {
    if (to !== subjects.peer(members[0]!)) return undefined
    questions += 1
    return isFlapping && questions % 2 === 0 ? timeOut : undefined
  })
  await settled(open(2))
  await clock.advance(3000)
  t.is(hsms[2]!.describe().condition, 'joining')
  isFlapping = false
  await clock.advance(3000)
  t.is(hsms[2]!.describe().condition, 'serving')
  t.is(hsms[2]!.describe().keys, 1)
  await settled(open(1))
  await clock.advance(3000)
  await cluster.close()
})

test('two HSMs that join at once both serve', async (t) => {
  const cluster = await realCluster()
  const { hsms, open, settled, clock } = cluster
  await settled(Promise.all([hsms[1]!.crash(), hsms[2]!.crash()]))
  await makeAlone(cluster)
  await settled(Promise.all([open(1), open(2)]))
  await clock.advance(3000)
  t.deepEqual(
    hsms.map((hsm) => hsm.describe().condition),
    ['serving', 'serving', 'serving'],
  )
  t.is(new Set(hsms.map((hsm) => hsm.describe().digest)).size, 1)
  await cluster.close()
})

test('a flood of handover requests triggers only a few sync rounds', async (t) => {
  const cluster = await realCluster()
  const { bus, hsmIds, members, clock } = cluster
  let questions = 0
  tapRequests(cluster, (to) => {
    if (to === subjects.peer(members[0]!)) questions += 1
    return undefined
  })
  const shout = Uint8Array.of(...new Uint8Array(16), ...utf8Bytes(hsmIds[0]!))
  for (let i = 0; i < 100; i += 1) void bus.request(subject(subjects.handOver(members[1]!)), shout, 1000)
  await clock.advance(100)
  t.true(questions > 0 && questions <= 4, `${questions}`)
  await cluster.close()
})

test("a replayed or altered head neither changes a peer's known position nor is reported as a rollback", async (t) => {
  const cluster = await realCluster()
  const { bus, hsms, hsmIds, members, clock, settled, logged } = cluster
  const peer = hsmIds[1]!
  const older = await settled(
    bus.request(
      subject(subjects.logRecords(members[1]!)),
      encodeLogRequest({ from: 0, nonce: new Uint8Array(16) }),
      1000,
    ),
  )
  if (E.isLeft(older)) return t.fail('the peer tells nothing')
  await clock.advance(3000)
  const known = hsms[0]!.describe().lag[peer] ?? 0
  t.true(known > 0)
  const admin = await cluster.loggedIn()
  await settled(admin.logout())
  await clock.advance(3000)
  t.true((hsms[0]!.describe().lag[peer] ?? 0) > known)
  const before = hsms[0]!.describe().lag[peer]
  let answer = older.right
  tapRequests(cluster, (to) =>
    to === subjects.logRecords(members[1]!) ? (Promise.resolve(E.right(answer)) as Promise<never>) : undefined,
  )
  answer = Uint8Array.from(older.right, (byte, i) => (i === 15 ? byte ^ 0x40 : byte))
  await clock.advance(3000)
  t.is(hsms[0]!.describe().lag[peer], before)
  t.false(logged().some((line) => line.includes('another history')))
  answer = older.right
  await clock.advance(3000)
  t.is(hsms[0]!.describe().lag[peer], before)
  t.false(logged().some((line) => line.includes('another history')))
  await cluster.close()
})

test('an altered key record is refused', async (t) => {
  const cluster = await realCluster()
  await makeAlone(cluster)
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const found = await cluster.settled(raw.json('findKeys', session, { filter: {}, after: 0, limit: 1 }))
  const { handle } = found.reply!.keys[0]!
  const { record } = (await cluster.settled(raw.json('extractKey', session, { handle }))).reply!
  const other = await rawChannel(cluster, 1)
  const there = await other.loggedIn()
  for (const altered of [
    { ...record, owner: 'user2' as typeof record.owner },
    { ...record, generation: 2 },
    { ...record, fixed: { ...record.fixed, CKA_SENSITIVE: false } },
    { ...record, mutable: { ...record.mutable, CKA_DECRYPT: !record.mutable.CKA_DECRYPT } },
    { ...record, maskingKeyId: '00' },
  ]) {
    const refused = await cluster.settled(other.json('insertKey', there, { commandId: freshId(), record: altered }))
    t.is(refused.ckr, 'CKR_FUNCTION_FAILED')
  }
  // In JSON, 1e999 parses as Infinity.
  const endless = JSON.stringify({ commandId: freshId(), record }).replace('"generation":1', '"generation":1e999')
  t.not((await cluster.settled(other.post(OPERATION.insertKey, there, utf8Bytes(endless)))).ckr, 0)
  t.is(cluster.hsms[1]?.describe().keys ?? 1, 0)
  await cluster.close()
})

test('a joining HSM does not take an unreadable reply of a peer for a finished comparison', async (t) => {
  const cluster = await realCluster()
  const { hsms, clock, settled, members } = cluster
  await settled(hsms[1]!.stop())
  let isGarbled = true
  const garbage = Promise.resolve(E.right(Uint8Array.of(1))) as Promise<never>
  tapRequests(cluster, (to) => (isGarbled && to === subjects.peer(members[0]!) ? garbage : undefined))
  await settled(cluster.open(1))
  await clock.advance(1000)
  t.is(hsms[1]!.describe().condition, 'joining')
  isGarbled = false
  await clock.advance(1000)
  t.is(hsms[1]!.describe().condition, 'serving')
  await cluster.close()
})
