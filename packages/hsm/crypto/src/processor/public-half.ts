import { rsaParts } from '../der/rsa-keys.ts'
import type { KeyMaterial, PublicMaterial } from '../engine.ts'
import type { CryptoBackend } from './backend.ts'

/** See `CryptoEngine.publicHalf`. */
export const publicHalf = (backend: CryptoBackend, material: KeyMaterial): PublicMaterial | undefined => {
  switch (material._tag) {
    case 'secret':
      return undefined
    case 'ec-public':
    case 'rsa-public':
    case 'ed25519-public':
    case 'ml-dsa-public':
      return material
    case 'ec-private': {
      const { curve, scalar } = material
      return { _tag: 'ec-public', curve, point: backend.ecPoint(curve, scalar) }
    }
    case 'rsa-private': {
      const parts = rsaParts(material.pkcs8)
      if (parts === undefined) return undefined
      const [modulus, publicExponent] = [parts.modulus.slice(), parts.publicExponent.slice()]
      return { _tag: 'rsa-public', modulus, publicExponent }
    }
    case 'ed25519-private':
      return { _tag: 'ed25519-public', publicKey: backend.ed25519.publicKey(material.seed) }
    case 'ml-dsa-private': {
      const { parameterSet, seed } = material
      return { _tag: 'ml-dsa-public', parameterSet, publicKey: backend.mlDsa.publicKeyOf(parameterSet, seed) }
    }
  }
}
