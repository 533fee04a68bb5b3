import * as E from 'fp-ts/lib/Either.js'
import type { CryptoEngine } from '@hsmlab/crypto'

const altered = (bytes: Uint8Array): Uint8Array => bytes.map((byte, i) => (i === 0 ? byte ^ 1 : byte))

/** A crypto processor with wrong digests while `lies` is true. Its self-test notices them; logs use other digests. */
export const lyingEngine = (engine: CryptoEngine, lies: () => boolean): CryptoEngine => ({
  ...engine,
  digest: (mechanism, message) => {
    const digest = engine.digest(mechanism, message)
    return lies() ? E.map(altered)(digest) : digest
  },
})
