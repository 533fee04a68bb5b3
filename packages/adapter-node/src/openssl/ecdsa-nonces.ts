import { createECDH, randomFillSync } from 'node:crypto'
import { bytesToNumber, type CurveName, CURVES, modularInverse } from '@hsmlab/crypto'

/**
 * The precomputed values of a signature, which depend on neither key nor digest. A nonce must be used only once, because reuse reveals the
 * private key.
 */
export type Nonce = Readonly<{
  /** The x coordinate of k·G, modulo n. */
  r: bigint
  /** A random blinding factor b that hides k and the private key from timing side channels. */
  blind: bigint
  /** (k·b)⁻¹ modulo n. */
  inverse: bigint
}>

/**
 * `batch` is the number of nonces that share one modular inversion (Montgomery's trick). `stock` is the number of nonces to precompute.
 * Only P-256 is fast enough for precomputing: there the inversion alone would be half the cost of a signature, and a nonce is ready before
 * the client sends its next request.
 */
const PLANS: Readonly<Record<CurveName, Readonly<{ batch: number; stock: number }>>> = {
  secp224r1: { batch: 1, stock: 0 },
  secp256r1: { batch: 16, stock: 32 },
  secp384r1: { batch: 1, stock: 0 },
  secp521r1: { batch: 1, stock: 0 },
  secp256k1: { batch: 1, stock: 0 },
}

/** Precomputing more than one nonce per event loop turn lets the stock grow while signatures consume it. */
const DRAFTS_PER_TURN = 2

/** Blinding factors are generated in batches, because each call to OpenSSL takes a third of the time of k·G. */
const BLINDS_PER_CALL = 32

const blindsBelow = (n: bigint, bytes: number): (() => bigint) => {
  const pool = new Uint8Array(BLINDS_PER_CALL * bytes)
  let at = pool.length
  return () => {
    if (at === pool.length) {
      randomFillSync(pool)
      at = 0
    }
    at += bytes
    return bytesToNumber(pool.subarray(at - bytes, at)) % n
  }
}

type Draft = Readonly<{ r: bigint; blind: bigint; product: bigint }>

/**
 * Generates nonces for one curve, like OpenSSL's ECDSA_sign_setup. OpenSSL computes k and k·G, and this code computes the inverse. The
 * stock is refilled after the current turn's replies are sent, so an isolated signature does not wait for k·G.
 */
export const ecdsaNonces = (curve: CurveName): (() => Nonce) => {
  const { bytes, n, opensslName } = CURVES[curve]
  const { batch, stock } = PLANS[curve]
  const ecdh = createECDH(opensslName)
  const nextBlind = blindsBelow(n, bytes)
  const drafts: Array<Draft> = []
  const ready: Array<Nonce> = []
  let isScheduled = false

  const draft = (): Draft => {
    const point = ecdh.generateKeys()
    const r = bytesToNumber(point.subarray(1, 1 + bytes)) % n
    const blind = nextBlind()
    if (r === 0n || blind === 0n) return draft()
    return { r, blind, product: (bytesToNumber(ecdh.getPrivateKey()) * blind) % n }
  }

  const finish = (): void => {
    const before: Array<bigint> = []
    let product = 1n
    for (const each of drafts) {
      before.push(product)
      product = (product * each.product) % n
    }
    let rest = modularInverse(product, n)
    for (let each = drafts.pop(); each !== undefined; each = drafts.pop()) {
      ready.push({ r: each.r, blind: each.blind, inverse: (rest * (before.pop() ?? 1n)) % n })
      rest = (rest * each.product) % n
    }
  }

  const isShort = (): boolean => ready.length + drafts.length < stock

  const stockUp = (): void => {
    isScheduled = false
    for (let i = 0; i < DRAFTS_PER_TURN && isShort(); i++) drafts.push(draft())
    if (drafts.length >= batch) finish()
  }

  return () => {
    if (ready.length === 0) {
      while (drafts.length < batch) drafts.push(draft())
      finish()
    }
    const nonce = ready.pop()
    if (nonce === undefined) throw new Error('invariant broken: finished drafts are nonces')
    if (!isScheduled && isShort()) {
      isScheduled = true
      setImmediate(stockUp)
    }
    return nonce
  }
}
