import type { KeyMaterial } from '@hsmlab/crypto'
import { ML_KEM_SEED_BYTES } from '@hsmlab/crypto/ml-kem'
import type { HasCryptoEngine, HasRandom } from '@hsmlab/ports'
import { factsOf, type KeySpec } from '../state/specs.ts'

const F4 = Uint8Array.of(1, 0, 1)
const SYMMETRIC_BYTES = 32

const secret = (value: Uint8Array): KeyMaterial => ({ _tag: 'secret', keyType: 'CKK_GENERIC_SECRET', value })

/** Generates key material for this spec. An RSA key takes up to a second. */
export const drawMaterial = async (
  { engine, random }: HasCryptoEngine & HasRandom,
  spec: KeySpec,
): Promise<KeyMaterial> => {
  const facts = factsOf(spec)
  switch (facts.kind) {
    case 'symmetric':
      return { _tag: 'secret', keyType: 'CKK_AES', value: random.bytes(SYMMETRIC_BYTES) }
    case 'rsa':
      return { _tag: 'rsa-private', pkcs8: (await engine.generateRsa(facts.bits, F4)).pkcs8 }
    case 'ec':
      return { _tag: 'ec-private', curve: facts.curve, scalar: engine.generateEc(facts.curve).scalar }
    case 'ed25519':
      return { _tag: 'ed25519-private', seed: engine.ed25519.generate().privateKey }
    case 'hmac':
      return secret(random.bytes(facts.bytes))
    case 'ml-dsa':
      return {
        _tag: 'ml-dsa-private',
        parameterSet: facts.parameterSet,
        seed: engine.generateMlDsa(facts.parameterSet).seed,
      }
    case 'ml-kem':
      return secret(random.bytes(ML_KEM_SEED_BYTES))
  }
}
