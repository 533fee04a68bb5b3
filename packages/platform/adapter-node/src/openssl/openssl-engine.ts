import { availableParallelism } from 'node:os'
import { createSecretKey } from 'node:crypto'
import { type CryptoEngine, cryptoEngine, type MacKey } from '@hsmlab/crypto'
import { systemRandom } from '../random.ts'
import { opensslAesKey, opensslBlockCipher } from './aes-key.ts'
import { opensslMlDsa } from './ml-dsa-keys.ts'
import { workerPool } from './worker-pool.ts'
import { opensslEc } from './ec-keys.ts'
import { opensslHash, opensslHmac } from './hash.ts'
import { opensslPrimitives } from './primitives.ts'
import { opensslRsa } from './rsa-keys.ts'

const WORKERS_MAX = 4

export type OpensslEngine = CryptoEngine &
  Readonly<{
    /** Stops the engine's threads. Pending operations fail with CKR_DEVICE_ERROR. */
    close: () => Promise<void>
  }>

export type OpensslEngineOptions = Readonly<{
  /** The number of threads for concurrent operations of over 100 µs. Default: one per processor, at most 4. */
  workers?: number
}>

const openMac = (value: Uint8Array): MacKey => {
  const key = createSecretKey(value)
  return {
    mac: (hash, message) => opensslHmac(hash, key, message),
    close: () => {},
  }
}

/** The production crypto engine, which uses OpenSSL through node:crypto. One engine serves a whole process. */
export const opensslEngine = ({ workers }: OpensslEngineOptions = {}): OpensslEngine => {
  const threads = workerPool(workers ?? Math.min(availableParallelism(), WORKERS_MAX))
  const engine = cryptoEngine({
    ...opensslPrimitives(),
    ...opensslEc(threads),
    ...opensslRsa(threads),
    // node:crypto lacks Ed25519ph, so noble computes it.
    ed25519ph: {
      sign: (seed, digest) => threads.run({ _tag: 'ed25519ph-sign', seed, digest }),
      verify: (publicKey, digest, signature) => threads.run({ _tag: 'ed25519ph-verify', publicKey, digest, signature }),
    },
    mlDsa: opensslMlDsa(threads),
    name: 'openssl',
    randomBytes: systemRandom.bytes,
    hash: opensslHash,
    openAes: opensslAesKey,
    openDes3: (value) => opensslBlockCipher('des-ede3', createSecretKey(value)),
    openMac,
  })
  return { ...engine, close: threads.close }
}
