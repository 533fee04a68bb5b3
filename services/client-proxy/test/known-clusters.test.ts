import test from 'ava'
import { canonicalJson, toBase64, utf8Bytes } from '@hsmlab/base'
import { followClusters } from '@hsmlab/client'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import { subject } from '@hsmlab/ports'
import { memoryBus, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { subjects, trustAnchorStatement } from '@hsmlab/protocol'
import { rememberClusters } from '../src/known-clusters.ts'

const random = seededRandom(7)
const engine = quickEngine({ random, rsaKeys: RSA_FIXTURES })
const controller = engine.ed25519.generate()
const stranger = engine.ed25519.generate()

const signed = (clusterId: string, { privateKey } = controller) => {
  const document = canonicalJson({ clusterId, version: 1, mode: 'FIPS', hsmType: 'hsm2m.medium', members: [] })
  return { document, signature: toBase64(engine.ed25519.sign(privateKey, utf8Bytes(document))) }
}

const house = () => {
  const clock = virtualClock()
  const bus = memoryBus({ clock })
  const answerWith = (
    memberships: ReadonlyArray<ReturnType<typeof signed>>,
    trustAnchors: ReadonlyArray<Record<string, string>> = [],
  ) => bus.serve(subject(subjects.memberships), async () => utf8Bytes(canonicalJson({ memberships, trustAnchors })))
  const known = rememberClusters(
    clock,
    followClusters({ bus, clock, engine, lastKnown: new Map<string, string>() }, controller.publicKey),
  )
  const knownClusters = () => known().then(({ hasAnswered, ids }) => (hasAnswered ? ids : undefined))
  return { clock, answerWith, knownClusters, customerCa: async (id: string) => (await known()).customerCas.get(id) }
}

test('only clusters signed by the controller are accepted', async (t) => {
  const { clock, answerWith, knownClusters } = house()
  answerWith([signed('cluster-aaaaaaaaaaa'), signed('cluster-bbbbbbbbbbb', stranger)])
  const asked = knownClusters()
  await clock.advance(1000)
  t.deepEqual(await asked, ['cluster-aaaaaaaaaaa'])
})

test('the last known clusters stay valid while the controller is down', async (t) => {
  const { clock, answerWith, knownClusters } = house()
  const end = answerWith([signed('cluster-aaaaaaaaaaa')])
  const before = knownClusters()
  await clock.advance(1000)
  t.deepEqual(await before, ['cluster-aaaaaaaaaaa'])
  end()
  const meanwhile = knownClusters()
  await clock.advance(0)
  t.deepEqual(await meanwhile, ['cluster-aaaaaaaaaaa'])
  answerWith([])
  const after = knownClusters()
  await clock.advance(1000)
  t.deepEqual(await after, [], 'the latest response replaces the cached list')
})

test("the wait for the controller's first response has a timeout", async (t) => {
  const { clock, answerWith, knownClusters } = house()
  const first = knownClusters()
  await clock.advance(11_000)
  t.is(await first, undefined)
  const second = knownClusters()
  await clock.advance(3000)
  answerWith([signed('cluster-aaaaaaaaaaa')])
  await clock.advance(3000)
  t.deepEqual(await second, ['cluster-aaaaaaaaaaa'])
})

test("a CA needs the controller's signature for its cluster, and stays valid while the controller is down", async (t) => {
  const { clock, answerWith, customerCa } = house()
  const [a, b, c] = ['cluster-aaaaaaaaaaa', 'cluster-bbbbbbbbbbb', 'cluster-ccccccccccc'] as const
  const anchor = (clusterId: string, signedFor: string, { privateKey } = controller) => {
    const signature = toBase64(engine.ed25519.sign(privateKey, trustAnchorStatement(signedFor, 'CA')))
    return { clusterId, certificate: 'CA', signature }
  }
  const end = answerWith([signed(a), signed(b), signed(c)], [anchor(a, a), anchor(b, b, stranger), anchor(c, a)])
  const asked = Promise.all([a, b, c].map(customerCa))
  await clock.advance(1000)
  t.deepEqual(await asked, ['CA', undefined, undefined])
  end()
  const meanwhile = customerCa(a)
  await clock.advance(0)
  t.is(await meanwhile, 'CA')
})
