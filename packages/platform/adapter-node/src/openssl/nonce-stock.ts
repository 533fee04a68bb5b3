import * as E from 'fp-ts/lib/Either.js'
import type { CryptoResult, CurveName, MaybePromise } from '@hsmlab/crypto'
import type { Rejection } from '@hsmlab/pkcs11'
import { decodeNonces, ecdsaNonces, type Nonce } from './ecdsa-nonces.ts'
import type { WorkerPool } from './worker-pool.ts'

type Taken = E.Either<Rejection, Nonce>

/** Hands out each nonce once. It fails only if the pool does. */
export type NonceStock = () => MaybePromise<Taken>

/** OpenSSL has hand-written assembly for P-256 alone. There k·G takes about 15 µs, and on the other curves 0.3 to 3 ms. */
export const isQuick = (curve: CurveName): boolean => curve === 'secp256r1'

/** `batch`: the nonces of one job, a few milliseconds of work. `busyAfter`: fewer signatures do not justify starting threads. */
const QUICK = { batch: 128, busyAfter: 1000 }
const SLOW = { batch: 4, busyAfter: 50 }
const BATCHES_AHEAD = 4
/** The nonces of P-256 that this thread computes when it has none. They share one inversion. */
const OWN_BATCH = 8

/** The nonces of one curve. Once the curve is in steady use, the pool's threads compute them ahead of the signatures. */
export const nonceStock = (curve: CurveName, pool: Pick<WorkerPool, 'run' | 'noteShort'>): NonceStock => {
  const { batch, busyAfter } = isQuick(curve) ? QUICK : SLOW
  const ready: Array<Nonce> = []
  const waiting: Array<(taken: Taken) => void> = []
  let ordered = 0
  let uses = 0

  const receive = (count: number, result: CryptoResult): void => {
    ordered -= count
    if (E.isLeft(result)) {
      for (const settle of waiting.splice(ordered)) settle(result)
      return
    }
    for (const nonce of decodeNonces(curve, result.right)) {
      const settle = waiting.shift()
      if (settle === undefined) ready.push(nonce)
      else settle(E.right(nonce))
    }
    result.right.fill(0)
  }

  const order = (count: number): void => {
    ordered += count
    void pool.run({ _tag: 'ecdsa-nonces', curve, count }).then((result) => receive(count, result))
  }

  return () => {
    uses += 1
    const isBusy = uses > busyAfter
    if (isBusy || isQuick(curve)) pool.noteShort()
    if (isBusy && ready.length + ordered - waiting.length < BATCHES_AHEAD * batch) order(batch)
    if (ready.length === 0 && isQuick(curve)) ready.push(...ecdsaNonces(curve, OWN_BATCH))
    const nonce = ready.pop()
    if (nonce !== undefined) return E.right(nonce)
    if (ordered <= waiting.length) order(1)
    return new Promise((resolve) => void waiting.push(resolve))
  }
}
