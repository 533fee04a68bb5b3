import { createECDH, createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import {
  andThen,
  bytesToNumber,
  type CryptoBackend,
  type CryptoResult,
  type CurveName,
  CURVES,
  type EcKeyPair,
  ecSec1,
  ecSpki,
  type MaybePromise,
  numberToBytes,
} from '@hsmlab/crypto'
import { plain } from './bytes.ts'
import { ecdsaSignDigest } from './ecdsa-sign.ts'
import { lazy } from './lazy.ts'
import { isQuick, type NonceStock, nonceStock } from './nonce-stock.ts'
import type { WorkerPool } from './worker-pool.ts'
import { OPENSSL_HASH } from './hash.ts'
import { type HeavyJob, runHeavyJob } from './heavy-job.ts'

/** Runs P-256 jobs on this thread, and passes jobs for other curves to the pool. */
const runner = (curve: CurveName, pool: WorkerPool) => (job: HeavyJob) => {
  if (!isQuick(curve)) return pool.run(job)
  pool.noteShort()
  return runHeavyJob(job)
}

const opensslEcPrivateKey = (pool: WorkerPool): CryptoBackend['openEcPrivate'] => {
  const stocks: Partial<Record<CurveName, NonceStock>> = {}
  return (curve, scalar) => {
    const run = runner(curve, pool)
    const takeNonce = (stocks[curve] ??= nonceStock(curve, pool))
    const privateKey = bytesToNumber(scalar)
    const sec1 = Buffer.from(ecSec1(curve, scalar))
    const key = lazy((): KeyObject => createPrivateKey({ key: sec1, format: 'der', type: 'sec1' }))
    const signDigest = (digest: Uint8Array): MaybePromise<CryptoResult> =>
      andThen(takeNonce(), (nonce) => {
        if (E.isLeft(nonce)) return nonce
        const signature = ecdsaSignDigest(curve, privateKey, digest, nonce.right)
        return signature === undefined ? signDigest(digest) : E.right(signature)
      })
    return {
      signDigest,
      agree: (point) => run({ _tag: 'ecdh', key: key(), curve, point }),
      close: () => void sec1.fill(0),
    }
  }
}

const opensslEcPublicKey =
  (pool: WorkerPool): CryptoBackend['openEcPublic'] =>
  (curve, publicPoint) => {
    const run = runner(curve, pool)
    const point = Uint8Array.from(publicPoint)
    const key = lazy(() => createPublicKey({ key: Buffer.from(ecSpki(curve, point)), format: 'der', type: 'spki' }))
    return {
      verifyDigest: (digest, signature) => run({ _tag: 'ecdsa-verify-digest', curve, point, digest, signature }),
      verifyMessage: (hash, message, signature) =>
        run({ _tag: 'ecdsa-verify', key: key(), hash: OPENSSL_HASH[hash], message, signature }),
    }
  }

const generateEc = (curve: CurveName): EcKeyPair => {
  const { bytes, opensslName } = CURVES[curve]
  const ecdh = createECDH(opensslName)
  const point = plain(ecdh.generateKeys())
  return { scalar: numberToBytes(bytesToNumber(ecdh.getPrivateKey()), bytes), point }
}

const ecPoint: CryptoBackend['ecPoint'] = (curve, scalar) => {
  const ecdh = createECDH(CURVES[curve].opensslName)
  ecdh.setPrivateKey(scalar)
  return plain(ecdh.getPublicKey())
}

type EcBackend = Pick<CryptoBackend, 'generateEc' | 'openEcPrivate' | 'openEcPublic' | 'ecPoint'>

export const opensslEc = (pool: WorkerPool): EcBackend => ({
  generateEc,
  ecPoint,
  openEcPrivate: opensslEcPrivateKey(pool),
  openEcPublic: opensslEcPublicKey(pool),
})
