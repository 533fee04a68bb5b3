import type { CryptoEngine } from '@hsmlab/crypto'
import { type Clock, sleep } from '@hsmlab/ports'

/**
 * A crypto processor that delays each operation by `millis`, and does one at a time. Synchronous operations of the port (EC
 * keys, digests) are not delayed.
 */
export const slowEngine = (engine: CryptoEngine, millis: () => number, clock: Clock): CryptoEngine => {
  let busy: Promise<void> = Promise.resolve()

  const inTurn = async <A>(run: () => A | Promise<A>): Promise<A> => {
    busy = busy.then(() => sleep(clock, millis()))
    await busy
    return run()
  }

  const late = <A>(run: () => A | Promise<A>): A | Promise<A> => (millis() === 0 ? run() : inTurn(run))

  return {
    ...engine,
    sign: (key, mechanism, message) => late(() => engine.sign(key, mechanism, message)),
    verify: (key, mechanism, message, signature) => late(() => engine.verify(key, mechanism, message, signature)),
    encrypt: (key, mechanism, plaintext) => late(() => engine.encrypt(key, mechanism, plaintext)),
    decrypt: (key, mechanism, ciphertext) => late(() => engine.decrypt(key, mechanism, ciphertext)),
    generateRsa: async (bits, exponent) => late(() => engine.generateRsa(bits, exponent)),
  }
}
