import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CURVE_NAMES, type CurveName, CURVES, modularInverse, numberToBytes } from '@hsmlab/crypto'
import { refuse } from '@hsmlab/pkcs11'
import { decodeNonces, ecdsaNonces, encodeNonces, type Nonce, randomScalars } from '../../src/openssl/ecdsa-nonces.ts'
import { type HeavyJob, runHeavyJob } from '../../src/openssl/heavy-job.ts'
import { type NonceStock, nonceStock } from '../../src/openssl/nonce-stock.ts'

const kOf = (curve: CurveName, { blind, inverse }: Nonce): bigint =>
  modularInverse((blind * inverse) % CURVES[curve].n, CURVES[curve].n)

/** The bits that are set too often or too seldom. The limit is 7 standard deviations, which fair bits pass in all but 1 of 10⁸ runs. */
const biasedBits = (numbers: ReadonlyArray<bigint>, bits: number): ReadonlyArray<number> => {
  const texts = numbers.map((number) => number.toString(2).padStart(bits, '0'))
  return Array.from({ length: bits }, (_, bit) => bit).filter((bit) => {
    const ones = texts.reduce((sum, text) => sum + (text[bit] === '1' ? 1 : 0), 0)
    return Math.abs(ones - numbers.length / 2) > 3.5 * Math.sqrt(numbers.length)
  })
}

for (const curve of CURVE_NAMES) {
  const { bits, bytes, n } = CURVES[curve]

  test(`${curve}: random scalars are distinct, in range, and have no biased bit`, (t) => {
    const scalars = randomScalars(CURVES[curve], 4000)
    t.is(new Set(scalars).size, 4000)
    t.true(scalars.every((scalar) => scalar > 0n && scalar < n))
    t.deepEqual(biasedBits(scalars, bits), [])
  })

  test(`${curve}: a number out of range is drawn again, and not reduced`, (t) => {
    const drawn = [0n, 1n, n, n + 5n, n - 1n, 2n ** BigInt(bits) - 1n, 7n]
    const fill = (random: Uint8Array): void => {
      for (let at = 0; at < random.length; at += bytes) random.set(numberToBytes(drawn.shift() ?? 9n, bytes), at)
    }
    t.deepEqual(randomScalars(CURVES[curve], 3, fill), [1n, n - 1n, 7n])
  })

  test(`${curve}: the nonces of a batch differ in every part, and cross threads unchanged`, (t) => {
    const nonces = ecdsaNonces(curve, 12)
    t.is(new Set(nonces.flatMap((nonce) => [nonce.r, nonce.blind, nonce.inverse, kOf(curve, nonce)])).size, 48)
    t.deepEqual(decodeNonces(curve, encodeNonces(curve, nonces)), nonces)
  })
}

/** A pool that answers in a later turn, and lists the sizes of its jobs. */
const listingPool = (run = runHeavyJob) => {
  const counts: number[] = []
  const pool = {
    noteShort: () => undefined,
    run: async (job: HeavyJob) => {
      if (job._tag === 'ecdsa-nonces') counts.push(job.count)
      await setImmediate()
      return run(job)
    },
  }
  return { pool, counts }
}

const takeInBursts = async (stock: NonceStock, count: number): Promise<ReadonlyArray<Nonce>> => {
  const taken: Nonce[] = []
  for (let turn = 0; taken.length < count; turn += 1) {
    const burst = await Promise.all(Array.from({ length: 1 + (turn % 23) }, async () => stock()))
    taken.push(...burst.flatMap((each) => (E.isRight(each) ? [each.right] : [])))
    await setImmediate()
  }
  return taken
}

test('the k of P-256 is unique and unbiased, before and after the pool supplies it', async (t) => {
  const { pool, counts } = listingPool()
  const stock = nonceStock('secp256r1', pool)
  const first = await takeInBursts(stock, 900)
  t.deepEqual(counts, [], 'few signatures start no thread')
  const ks = [...first, ...(await takeInBursts(stock, 3000))].map((nonce) => kOf('secp256r1', nonce))
  const supplied = counts.reduce((sum, count) => sum + count, 0)
  t.true(supplied > 2500 && supplied < 3800, `${supplied}`)
  t.is(new Set(ks).size, ks.length)
  t.deepEqual(biasedBits(ks, 256), [])
})

test('a slow curve computes single nonces at first, then batches, and hands out each once', async (t) => {
  const { pool, counts } = listingPool()
  const taken = await takeInBursts(nonceStock('secp224r1', pool), 200)
  t.is(new Set(taken.map(({ r }) => r)).size, taken.length)
  t.deepEqual([counts.slice(0, 50), counts.at(-1)], [Array<number>(50).fill(1), 4])
  t.true(counts.reduce((sum, count) => sum + count, 0) <= taken.length + 20)
})

test('a failed job fails the signature that waits for it, and no other', async (t) => {
  const stopped = refuse('CKR_DEVICE_ERROR', 'Stopped.')
  let jobs = 0
  const stock = nonceStock('secp224r1', listingPool((job) => ((jobs += 1) === 1 ? stopped : runHeavyJob(job))).pool)
  const taken = await Promise.all([1, 2, 3].map(async () => stock()))
  t.deepEqual(taken.filter(E.isLeft), [stopped])
  t.true(E.isRight(await stock()))
})
