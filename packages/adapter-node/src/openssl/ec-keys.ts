import { createECDH, createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'
import {
  bytesToNumber,
  type CryptoBackend,
  type CurveName,
  CURVES,
  type EcKeyPair,
  ecSec1,
  ecSpki,
  numberToBytes,
} from '@hsmlab/crypto'
import { plain } from './bytes.ts'
import type { WorkerPool } from './worker-pool.ts'
import { OPENSSL_HASH } from './hash.ts'
import { type HeavyJob, runHeavyJob } from './heavy-job.ts'

/** OpenSSL has hand-written assembly for P-256 alone; the others take 0.3 to 2 ms. */
const isQuick = (curve: CurveName): boolean => curve === 'secp256r1'

/** Runs P-256 jobs on this thread, and passes jobs for other curves to the pool. */
const runner = (curve: CurveName, pool: WorkerPool) => (job: HeavyJob) => {
  if (!isQuick(curve)) return pool.run(job)
  pool.noteShort()
  return runHeavyJob(job)
}

/** Computes a value on first use. */
const lazy = <A>(make: () => A): (() => A) => {
  let created: { value: A } | undefined
  return () => (created ??= { value: make() }).value
}

const opensslEcPrivateKey =
  (pool: WorkerPool): CryptoBackend['openEcPrivate'] =>
  (curve, scalar) => {
    const run = runner(curve, pool)
    const privateKey = bytesToNumber(scalar)
    const sec1 = Buffer.from(ecSec1(curve, scalar))
    const key = lazy((): KeyObject => createPrivateKey({ key: sec1, format: 'der', type: 'sec1' }))
    return {
      signDigest: (digest) => run({ _tag: 'ecdsa-sign-digest', curve, privateKey, digest }),
      signMessage: (hash, message) => run({ _tag: 'ecdsa-sign', key: key(), hash: OPENSSL_HASH[hash], message }),
      agree: (point) => run({ _tag: 'ecdh', key: key(), curve, point }),
      close: () => void sec1.fill(0),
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
