import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'
import type { CryptoBackend, MlDsaParameterSet } from '@hsmlab/crypto'
import { mlDsaKeysOf } from '@hsmlab/crypto/noble/signatures'
import { lazy } from './lazy.ts'
import type { WorkerPool } from './worker-pool.ts'

const KEY_TYPES = { 'ML-DSA-44': 'ml-dsa-44', 'ML-DSA-65': 'ml-dsa-65', 'ML-DSA-87': 'ml-dsa-87' } as const

const privateKeyOf = (parameterSet: MlDsaParameterSet, seed: Uint8Array): KeyObject =>
  createPrivateKey({ key: seed, format: 'raw-seed', asymmetricKeyType: KEY_TYPES[parameterSet] })

/** OpenSSL signs and verifies messages. node:crypto does not take a precomputed µ, so noble computes that variant. */
export const opensslMlDsa = (pool: WorkerPool): CryptoBackend['mlDsa'] => ({
  publicKeyOf: (parameterSet, seed) =>
    Uint8Array.from(createPublicKey(privateKeyOf(parameterSet, seed)).export({ format: 'raw-public' })),
  openPrivate: (parameterSet, seed) => {
    const key = privateKeyOf(parameterSet, seed)
    let secretKey: Uint8Array | undefined
    return {
      sign: (kind, input) => {
        if (kind === 'message') return pool.run({ _tag: 'ml-dsa-sign', key, message: input })
        secretKey ??= mlDsaKeysOf(parameterSet, Uint8Array.from(key.export({ format: 'raw-seed' }))).secretKey
        return pool.run({ _tag: 'ml-dsa-sign-mu', parameterSet, secretKey, mu: input })
      },
      close: () => void secretKey?.fill(0),
    }
  },
  openPublic: (parameterSet, publicKey) => {
    const asymmetricKeyType = KEY_TYPES[parameterSet]
    const key = lazy(() => createPublicKey({ key: publicKey, format: 'raw-public', asymmetricKeyType }))
    return {
      verify: (kind, input, signature) =>
        pool.run(
          kind === 'message'
            ? { _tag: 'ml-dsa-verify', key: key(), message: input, signature }
            : { _tag: 'ml-dsa-verify-mu', parameterSet, publicKey, mu: input, signature },
        ),
    }
  },
})
