import type { CryptoEngine, Primitives } from '@hsmlab/crypto'
import { nobleEngine, RSA_FIXTURES } from '@hsmlab/crypto/noble'
import type { Random } from '@hsmlab/ports'

/** RFC 7748 §4.1: a private key times this point is its public key. */
const X25519_BASE_POINT = Uint8Array.of(9, ...new Uint8Array(31))

/** The unmodified noble engine. Tests compare the faster engine with it. */
export const pureEngine = (random: Random): CryptoEngine => nobleEngine({ random, rsaKeys: RSA_FIXTURES })

/**
 * The noble engine, with faster `primitives` for the deterministic operations: hashes, AEAD, X25519 and Ed25519. Randomized operations
 * (keys, nonces, salts, hedged ECDSA) still use noble and draw from `random`. Both engines therefore give the same history, but this engine
 * is much faster.
 */
export const simulationEngine =
  ({ sha256, hmacSha256, hkdfSha256, aesGcm, x25519, ed25519, ...rest }: Primitives) =>
  (random: Random): CryptoEngine => {
    const pure = pureEngine(random)
    return {
      ...pure,
      sha256,
      hmacSha256,
      hkdfSha256,
      aesGcm,
      aesKeyWrapPadded: rest.aesKeyWrapPadded,
      aesKeyUnwrapPadded: rest.aesKeyUnwrapPadded,
      x25519: {
        generate: () => {
          const privateKey = random.bytes(32)
          return { privateKey, publicKey: x25519.sharedSecret(privateKey, X25519_BASE_POINT) ?? X25519_BASE_POINT }
        },
        sharedSecret: x25519.sharedSecret,
      },
      ed25519: { ...ed25519, generate: pure.ed25519.generate },
    }
  }
