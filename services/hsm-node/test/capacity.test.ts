import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import { ecParams } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import { CKM, CKP, NO_PARAMETER } from '@hsmlab/pkcs11'
import { sleep } from '@hsmlab/ports'
import { virtualClock } from '@hsmlab/ports/memory'
import type { Application } from '@hsmlab/client'
import { CAPACITIES, processor } from '../src/device/capacity.ts'
import { rawChannel } from './raw-channel.ts'
import { realCluster } from './real-cluster.ts'

const CAPACITY = CAPACITIES['hsm2m.medium']!
const BUSY = {
  _tag: 'CKR_FUNCTION_FAILED',
  hsmReturn: 187,
  message:
    'This operation is already in progress. Internal error code: 0x000000BB. The HSM throttled the call: Received error response code from Server. Response Code: 187',
  reasonCode: 'throttled',
  component: 'hsm',
  cure: 'Repeat the call after a pause, make fewer calls, or add HSMs.',
} as const

test('a processor runs its tasks one at a time, each for its cost', async (t) => {
  const clock = virtualClock()
  const work = processor(clock, 2)
  const done: number[] = []
  const note = (): void => void done.push(clock.monotonicMillis())
  void work(10, note)
  void work(5, note)
  await clock.advance(20)
  void work(10, note)
  await clock.advance(20)
  t.deepEqual(done, [10, 15, 30])
})

test('a full queue refuses tasks, and accepts them again when it has room', async (t) => {
  const clock = virtualClock()
  const work = processor(clock, 2)
  const taken = (): boolean => work(10, () => undefined) !== undefined
  t.deepEqual([taken(), taken(), taken(), taken()], [true, true, true, false])
  await clock.advance(10)
  t.deepEqual([taken(), taken()], [true, false])
})

const makeKey = async (application: Application): Promise<KeyHandle> => {
  const created = await application.generateKeyPair(
    { CKA_TOKEN: true, CKA_VERIFY: true, CKA_EC_PARAMS: toBase64(ecParams('secp256r1')) },
    { CKA_TOKEN: true, CKA_SIGN: true },
    { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
  )
  if (E.isLeft(created)) throw new Error(created.left.message)
  return created.right.privateKey.handle
}

const ECDSA = { type: CKM.CKM_ECDSA, parameter: NO_PARAMETER }

/** Runs `workers` in parallel, each of which signs `each` times in sequence. */
const load = async (cluster: Awaited<ReturnType<typeof realCluster>>, workers: number, each: number) => {
  const application = await cluster.loggedIn()
  const handle = await cluster.settled(makeKey(application))
  const failures: unknown[] = []
  const worker = async (): Promise<void> => {
    for (let i = 0; i < each; i += 1) {
      const answer = await application.sign(handle, ECDSA, new Uint8Array(32))
      if (E.isLeft(answer)) failures.push(answer.left)
    }
  }
  const { millis } = await cluster.soon(Promise.all(Array.from({ length: workers }, worker)))
  return { millis, failures }
}

const wasThrottled = (cluster: Awaited<ReturnType<typeof realCluster>>): boolean =>
  cluster.logged().includes('Received error response code from Server. Response Code: 187')

test('three HSMs sign three times as fast as one, and queue excess requests', async (t) => {
  const cluster = await realCluster(1, undefined, { capacity: { ...CAPACITY, p256Sign: 20, queueMax: 4 } })
  const { millis, failures } = await load(cluster, 12, 5)
  t.deepEqual(failures, [])
  t.true(millis >= 950 && millis <= 1100, `60 signatures in ${millis} ms`)
  t.false(wasThrottled(cluster))
  await cluster.close()
})

test('an HSM computes 40 ML-DSA signatures a second', async (t) => {
  const cluster = await realCluster(1, undefined, { capacity: CAPACITY })
  const application = await cluster.loggedIn()
  // A session key exists on only one HSM, which therefore computes all signatures.
  const pair = await cluster.settled(
    application.generateKeyPair(
      { CKA_CLOUDHSM_PARAMETER_SET: CKP.CKP_CLOUDHSM_ML_DSA_44 },
      { CKA_SIGN: true },
      { mechanism: CKM.CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN, tag: 0 },
    ),
  )
  if (E.isLeft(pair)) return t.fail(pair.left.message)
  const mechanism = { type: CKM.CKM_CLOUDHSM_ML_DSA, parameter: NO_PARAMETER }
  const sign = async () =>
    t.true(E.isRight(await application.sign(pair.right.privateKey.handle, mechanism, new Uint8Array(32))))
  const { millis } = await cluster.soon(Promise.all([sign(), sign(), sign(), sign()]))
  t.true(millis >= 100 && millis < 125, `4 signatures in ${millis} ms`)
  await cluster.close()
})

test('requests beyond the queue limit are throttled, and fail after four throttled attempts', async (t) => {
  const cluster = await realCluster(1, undefined, { capacity: { ...CAPACITY, p256Sign: 2, queueMax: 1 } })
  const { failures } = await load(cluster, 20, 1)
  t.true(failures.length > 0 && failures.length < 20, `${failures.length} of 20`)
  for (const failure of failures) t.deepEqual(failure, BUSY)
  t.true(wasThrottled(cluster))
  await cluster.close()
})

test('certificates have their own limits of one write and ten reads a second', async (t) => {
  const cluster = await realCluster(1, undefined, { capacity: CAPACITY })
  const application = await cluster.loggedIn()
  const text = (value: string) => toBase64(utf8Bytes(value))
  const store = (name: string) =>
    application.createCertificate({ CKA_SUBJECT: text(`CN=${name}`), CKA_VALUE: text(`DER of ${name}`) })
  const first = await cluster.soon(store('first'))
  const second = await cluster.soon(store('second'))
  t.true(E.isRight(first.value) && E.isRight(second.value))
  t.true(first.millis + second.millis >= 2000, `2 certificates in ${first.millis + second.millis} ms`)
  if (E.isLeft(first.value)) return
  const { handle } = first.value.right
  const reads = await cluster.soon(Promise.all(Array.from({ length: 15 }, () => application.getKey(handle))))
  t.true(reads.value.every(E.isRight))
  t.true(reads.millis >= 500, `15 reads of three HSMs in ${reads.millis} ms`)
  await cluster.close()
})

test('without a capacity, no request is throttled', async (t) => {
  const cluster = await realCluster()
  const { millis, failures } = await load(cluster, 20, 1)
  t.deepEqual(failures, [])
  t.true(millis < 100)
  t.false(wasThrottled(cluster))
  await cluster.close()
})

test('the fault throttle fails key generation and random numbers until it ends, but no login or read', async (t) => {
  const { throttle, loggedIn, settled, clock, close } = await realCluster()
  const handle = await settled(makeKey(await loggedIn()))
  throttle.set(Infinity)
  const application = await loggedIn()
  t.true(E.isRight(await settled(application.getKey(handle))))
  await t.throwsAsync(settled(makeKey(application)), { message: BUSY.message })
  await clock.advance(1000)
  t.deepEqual(await settled(application.random(8)), E.left(BUSY))
  throttle.set(0)
  t.true(E.isRight(await settled(application.random(8))))
  await close()
})

test('a limited throttle begins at the first call, and ends after enough pauses or twelve calls', async (t) => {
  const { throttle, loggedIn, settled, soon, clock, close } = await realCluster()
  const application = await loggedIn()
  const handle = await settled(makeKey(application))
  const failures = async (pauseMillis: number): Promise<number> => {
    for (let count = 0; ; count += 1) {
      if (E.isRight(await application.sign(handle, ECDSA, new Uint8Array(32)))) return count
      await sleep(clock, pauseMillis)
    }
  }
  for (const [pausesOfThreads, expected] of [
    [[0], [12]],
    [[50], [3]],
    [[150], [1]],
    [
      [50, 0],
      [3, 0],
    ],
  ] as const) {
    throttle.set(150)
    await clock.advance(500)
    const { value } = await soon(Promise.all(pausesOfThreads.map(failures)), 3000)
    t.deepEqual(value, [...expected])
    t.is(await settled(failures(0)), 0)
    throttle.set(0)
  }
  await close()
})

test('a slow login does not count as a pause of a throttled program', async (t) => {
  const { throttle, loggedIn, settled, close } = await realCluster(1, undefined, {
    capacity: { ...CAPACITY, passwords: 5 },
  })
  const application = await loggedIn()
  throttle.set(150)
  t.deepEqual(await settled(application.random(8)), E.left(BUSY))
  t.true(E.isRight(await settled(application.logout())))
  t.true(E.isRight(await settled(application.login('crypto-user', 'user1', utf8Bytes('password1')))))
  t.deepEqual(await settled(application.random(8)), E.left(BUSY))
  await close()
})

test('an operation takes the time of its key type, which grows with the third power of the key size', async (t) => {
  const capacity = { ...CAPACITY, rsa2048Pairs: 2, p256Pairs: 5, rsa2048Sign: 10, p256Sign: 20, rsa2048Verify: 25 }
  const cluster = await realCluster(1, undefined, { capacity })
  const raw = await rawChannel(cluster, 0)
  const session = await raw.loggedIn()
  const p384 = raw.pairRequest()
  const onP384 = { ...p384, publicTemplate: { ...p384.publicTemplate, CKA_EC_PARAMS: toBase64(ecParams('secp384r1')) } }
  const millis: number[] = []
  const timed = async <A>(request: Promise<A>): Promise<A> => {
    const { value, millis: elapsed } = await cluster.soon(request)
    millis.push(elapsed)
    return value
  }
  const rsa = (await timed(raw.json('generateKeyPair', session, raw.rsaRequest()))).reply!
  const ec = (await timed(raw.json('generateKeyPair', session, onP384))).reply!
  const request = {
    mechanism: { type: CKM.CKM_SHA256_RSA_PKCS, parameter: NO_PARAMETER },
    input: Uint8Array.of(1),
    signature: new Uint8Array(256),
  }
  await timed(raw.json('sign', session, { ...request, handle: rsa.privateKey.handle }))
  await timed(raw.json('verify', session, { ...request, handle: rsa.publicKey.handle }))
  await timed(raw.sign(session, ec.privateKey.handle))
  // The test's clock moves in steps of 5 ms.
  t.deepEqual(millis, [500, 675, 100, 40, 170])
  await cluster.close()
})
