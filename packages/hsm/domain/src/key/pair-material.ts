import type { CryptoEngine, KeyMaterial } from '@hsmlab/crypto'
import type { KeyPairParameters } from './pair-parameters.ts'

type Pair = Readonly<{ publicMaterial: KeyMaterial; privateMaterial: KeyMaterial }>

/** Generates a key pair. Rejects if the engine does not support the parameters, as with noble for most RSA keys. */
export const pairMaterial = async (engine: CryptoEngine, parameters: KeyPairParameters): Promise<Pair> => {
  switch (parameters._tag) {
    case 'ec': {
      const { curve } = parameters
      const { scalar, point } = engine.generateEc(curve)
      return {
        publicMaterial: { _tag: 'ec-public', curve, point },
        privateMaterial: { _tag: 'ec-private', curve, scalar },
      }
    }
    case 'ed25519': {
      const { privateKey, publicKey } = engine.ed25519.generate()
      return {
        publicMaterial: { _tag: 'ed25519-public', publicKey },
        privateMaterial: { _tag: 'ed25519-private', seed: privateKey },
      }
    }
    case 'ml-dsa': {
      const { parameterSet } = parameters
      const { seed, publicKey } = engine.generateMlDsa(parameterSet)
      return {
        publicMaterial: { _tag: 'ml-dsa-public', parameterSet, publicKey },
        privateMaterial: { _tag: 'ml-dsa-private', parameterSet, seed },
      }
    }
    case 'rsa': {
      const { pkcs8, modulus, publicExponent } = await engine.generateRsa(
        parameters.modulusBits,
        parameters.publicExponent,
      )
      return {
        publicMaterial: { _tag: 'rsa-public', modulus, publicExponent },
        privateMaterial: { _tag: 'rsa-private', pkcs8 },
      }
    }
  }
}
