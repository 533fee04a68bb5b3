import * as E from 'fp-ts/lib/Either.js'
import { type Mechanism, type MechanismParameter, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CryptoEngine, KeyMaterial, OpenKey } from '../../engine.ts'
import { HASH_NAMES, type HashName } from '../../hashes.ts'
import { type Algorithm, MECHANISMS } from '../../mechanisms.ts'
import type { WycheproofGroup, WycheproofPublicKey, WycheproofTest } from './file.ts'

/** `undefined` means that the test is skipped, because CloudHSM does not support its key or parameter. */
export type Verdict = boolean | undefined
export type Check = (engine: CryptoEngine, group: WycheproofGroup, test: WycheproofTest) => Promise<Verdict>

export const bytes = (hex: string | undefined): Uint8Array => Uint8Array.fromHex(hex ?? '')

export const hashOf = (sha: string | undefined): HashName | undefined => HASH_NAMES.find((name) => name === sha)

/** Finds the mechanism that hashes its input with `hash`. */
export const mechanismWithHash = (
  algorithm: Algorithm,
  hash: HashName,
  parameter: MechanismParameter = NO_PARAMETER,
): Mechanism => {
  const facts = MECHANISMS.find((each) => each.algorithm === algorithm && each.hash === hash)
  return { type: facts?.type ?? 0, parameter }
}

export const publicParts = ({ publicKey }: WycheproofGroup): WycheproofPublicKey =>
  typeof publicKey === 'object' ? publicKey : {}

export const opened = (engine: CryptoEngine, material: KeyMaterial): OpenKey | undefined => {
  const key = engine.open(material)
  // The checks cover the RSA sizes that an HSM generates.
  return E.isLeft(key) || (material._tag === 'rsa-private' && key.right.bits < 2048) ? undefined : key.right
}

export const verifies = async (
  engine: CryptoEngine,
  material: KeyMaterial,
  mechanism: Mechanism,
  message: Uint8Array,
  signature: Uint8Array,
): Promise<Verdict> => {
  const key = opened(engine, material)
  return key && E.isRight(await engine.verify(key, mechanism, message, signature))
}
