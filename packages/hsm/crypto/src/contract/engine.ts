import type { CryptoEngine, RsaKeyPair } from '../engine.ts'
import { engineRules } from './engine-rules.ts'
import { keyRules } from './key-rules.ts'
import { publishedKeyVectors } from './published-key-vectors.ts'
import { publishedVectors } from './published-vectors.ts'
import { roundTrips } from './round-trips.ts'
import type { Test } from './test-face.ts'

export type EngineUnderTest = Readonly<{
  engine: CryptoEngine
  /** A 2048-bit key. */
  rsaKey: RsaKeyPair
}>

/** The contract of every crypto engine: published vectors, identical rejections, and round trips. */
export const engineContract = (test: Test, under: EngineUnderTest): void => {
  publishedVectors(test, under.engine)
  publishedKeyVectors(test, under.engine)
  engineRules(test, under)
  keyRules(test, under)
  roundTrips(test, under)
}
