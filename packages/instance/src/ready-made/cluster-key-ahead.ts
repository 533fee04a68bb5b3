import type { CryptoEngine, RsaKeyPair } from '@hsmlab/crypto'

const RSA_BITS = 2048
const F4 = Uint8Array.of(1, 0, 1)

const isAhead = (modulusBits: number, publicExponent: Uint8Array): boolean =>
  modulusBits === RSA_BITS && publicExponent.length === F4.length && publicExponent.every((byte, i) => byte === F4[i])

/**
 * Wraps the engine so that it starts generating the cluster's RSA key immediately, on another thread. The prime search takes much of a
 * first start, and the first HSM needs the key only at the end.
 */
export const withClusterKeyAhead = <Engine extends CryptoEngine>(engine: Engine): Engine => {
  let ahead: Promise<RsaKeyPair> | undefined = engine.generateRsa(RSA_BITS, F4)
  // The caller gets the failure, if the key is needed at all.
  ahead.catch(() => undefined)
  return {
    ...engine,
    generateRsa: (modulusBits, publicExponent) => {
      const begun = isAhead(modulusBits, publicExponent) ? ahead : undefined
      if (begun === undefined) return engine.generateRsa(modulusBits, publicExponent)
      ahead = undefined
      return begun
    },
  }
}
