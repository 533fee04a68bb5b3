import type { CryptoBackend } from '@hsmlab/crypto'
import { mlDsaKeysOf } from '@hsmlab/crypto/noble/signatures'
import { systemRandom } from '../random.ts'
import type { WorkerPool } from './worker-pool.ts'

const ENTROPY_BYTES = 32

/** The algorithms that this OpenSSL lacks (Ed25519ph needs 3.2, ML-DSA needs 3.5). noble computes them on the pool's threads. */
export const borrowedSignatures = (pool: WorkerPool): Pick<CryptoBackend, 'ed25519ph' | 'mlDsa'> => ({
  ed25519ph: {
    sign: (seed, digest) => pool.run({ _tag: 'ed25519ph-sign', seed, digest }),
    verify: (publicKey, digest, signature) => pool.run({ _tag: 'ed25519ph-verify', publicKey, digest, signature }),
  },
  mlDsa: {
    keysOf: mlDsaKeysOf,
    sign: (parameterSet, secretKey, kind, input) => {
      const entropy = systemRandom.bytes(ENTROPY_BYTES)
      return pool.run({ _tag: 'ml-dsa-sign', parameterSet, secretKey, kind, input, entropy })
    },
    verify: (parameterSet, publicKey, kind, input, signature) =>
      pool.run({ _tag: 'ml-dsa-verify', parameterSet, publicKey, kind, input, signature }),
  },
})
