import test from 'ava'
import { canonicalJson, toBase64, utf8Bytes } from '@hsmlab/base'
import { quickEngine } from '@hsmlab/crypto/testing'
import { sleep, subject } from '@hsmlab/ports'
import { memoryBus, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { type Membership, type SignedMembership, subjects, trustAnchorStatement } from '@hsmlab/protocol'
import { followClusters } from '../src/follow-clusters.ts'

const engine = quickEngine({ random: seededRandom(7) })
const { privateKey, publicKey } = engine.ed25519.generate()
const sign = (bytes: Uint8Array) => toBase64(engine.ed25519.sign(privateKey, bytes))
const [A, B] = ['cluster-aaaaaaaaaaa', 'cluster-bbbbbbbbbbb']

const signed = (clusterId: string, version: number): SignedMembership => {
  const document = canonicalJson({ clusterId, version, mode: 'FIPS', hsmType: 'hsm2m.medium', members: [] })
  return { document, signature: sign(utf8Bytes(document)) }
}

const setUp = async (...memberships: ReadonlyArray<SignedMembership>) => {
  const clock = virtualClock()
  const env = { clock, engine, bus: memoryBus({ clock }), lastKnown: new Map<string, string>() }
  const controller = { memberships, position: 1, delayMillis: 0 }
  const trustAnchors = [{ clusterId: A, certificate: 'CA', signature: sign(trustAnchorStatement(A, 'CA')) }]
  env.bus.serve(subject(subjects.memberships), async () => {
    const response = utf8Bytes(JSON.stringify({ ...controller, trustAnchors }))
    await sleep(clock, controller.delayMillis)
    return response
  })
  let follower = followClusters(env, publicKey)
  await clock.advance(10)
  return {
    ...env,
    controller,
    follower: () => follower,
    fromHsm: (membership: SignedMembership) =>
      follower.learn(JSON.parse(membership.document) as Membership, membership),
    versions: () => [...(follower.list()?.clusters ?? [])].map(([id, { membership }]) => [id, membership.version]),
    restartWithHangingController: () => {
      controller.delayMillis = 60_000
      follower.close()
      follower = followClusters(env, publicKey)
    },
  }
}

test('a restart finds a cluster that nobody has asked for, with its CA, but not a deleted cluster', async (t) => {
  const { clock, controller, follower, fromHsm, versions, restartWithHangingController } = await setUp(signed(B, 1))
  controller.memberships = [signed(A, 1)]
  await clock.advance(500)
  fromHsm(signed(B, 2))
  restartWithHangingController()
  t.deepEqual(versions(), [[A, 1]])
  t.is(follower().list()?.clusters.get(A)?.trustAnchor?.certificate, 'CA')
})

test("only the controller's first response after a start can lower a membership's version", async (t) => {
  const { clock, controller, fromHsm, versions, restartWithHangingController } = await setUp(signed(A, 1))
  fromHsm(signed(A, 3))
  fromHsm(signed(A, 2))
  await clock.advance(500)
  restartWithHangingController()
  t.deepEqual(versions(), [[A, 3]])
  controller.delayMillis = 0
  await clock.advance(2000)
  t.deepEqual(versions(), [[A, 1]])
})

test('a late response does not bring back a deleted cluster', async (t) => {
  const { clock, controller, follower, versions } = await setUp(signed(A, 1))
  controller.delayMillis = 50
  void follower().refresh()
  await clock.advance(1)
  Object.assign(controller, { memberships: [], position: 2, delayMillis: 0 })
  void follower().refresh()
  await clock.advance(60)
  t.deepEqual(versions(), [])
})

test('a response that was altered on its way erases no stored cluster', async (t) => {
  const { clock, controller, versions, restartWithHangingController } = await setUp(signed(A, 1))
  controller.memberships = [{ ...signed(A, 1), document: signed(A, 2).document }]
  await clock.advance(500)
  restartWithHangingController()
  t.deepEqual(versions(), [[A, 1]])
})

test('stored memberships and CAs need the signature of the controller', async (t) => {
  const { lastKnown, follower, versions, restartWithHangingController } = await setUp(signed(A, 1), signed(B, 777))
  lastKnown.set('clusters', lastKnown.get('clusters')!.replace(':777', ':778').replace('"CA"', '"other CA"'))
  restartWithHangingController()
  t.deepEqual(versions(), [[A, 1]])
  t.is(follower().list()?.clusters.get(A)?.trustAnchor, undefined)
  lastKnown.set('clusters', '{')
  restartWithHangingController()
  t.is(follower().list(), undefined)
})

test('a refresh waits only briefly for a controller that has missed a request', async (t) => {
  const { clock, follower, restartWithHangingController } = await setUp(signed(A, 1))
  restartWithHangingController()
  await clock.advance(1100)
  const begin = clock.monotonicMillis()
  const end = follower().refresh().then(clock.monotonicMillis)
  await clock.advance(2000)
  t.true((await end) - begin <= 50)
})
