import { framed, unframed } from './bytes.ts'
import { curveOfEcParams, ecParams } from './der/ec-params.ts'
import { mlDsaOid, mlDsaParameterSetOf } from './der/ml-dsa-oids.ts'
import type { KeyMaterial } from './engine.ts'

/** The kinds of key material, ordered by their number on disk. These numbers must never change. */
const KINDS = [
  'aes',
  'generic-secret',
  'ec-private',
  'ec-public',
  'rsa-private',
  'rsa-public',
  'des3',
  'ed25519-private',
  'ed25519-public',
  'ml-dsa-private',
  'ml-dsa-public',
] as const
type Kind = (typeof KINDS)[number]

const KIND_OF_SECRET = { CKK_AES: 'aes', CKK_DES3: 'des3', CKK_GENERIC_SECRET: 'generic-secret' } as const
const SECRET_OF_KIND = { aes: 'CKK_AES', des3: 'CKK_DES3', 'generic-secret': 'CKK_GENERIC_SECRET' } as const

const fieldsOf = (material: KeyMaterial): readonly [Kind, ...ReadonlyArray<Uint8Array>] => {
  switch (material._tag) {
    case 'secret':
      return [KIND_OF_SECRET[material.keyType], material.value]
    case 'ec-private':
      return [material._tag, ecParams(material.curve), material.scalar]
    case 'ec-public':
      return [material._tag, ecParams(material.curve), material.point]
    case 'rsa-private':
      return [material._tag, material.pkcs8]
    case 'rsa-public':
      return [material._tag, material.modulus, material.publicExponent]
    case 'ed25519-private':
      return [material._tag, material.seed]
    case 'ed25519-public':
      return [material._tag, material.publicKey]
    case 'ml-dsa-private':
      return [material._tag, mlDsaOid(material.parameterSet), material.seed]
    case 'ml-dsa-public':
      return [material._tag, mlDsaOid(material.parameterSet), material.publicKey]
  }
}

/** One kind byte, then the framed fields. A curve is encoded as its CKA_EC_PARAMS, and a parameter set as its DER OID. */
export const encodeKeyMaterial = (material: KeyMaterial): Uint8Array => {
  const [kind, ...fields] = fieldsOf(material)
  const body = framed(fields)
  const bytes = new Uint8Array(1 + body.length)
  bytes[0] = KINDS.indexOf(kind)
  bytes.set(body, 1)
  return bytes
}

const ecMaterial = (
  kind: 'ec-private' | 'ec-public',
  parameters: Uint8Array,
  value: Uint8Array,
): KeyMaterial | undefined => {
  const curve = curveOfEcParams(parameters)
  if (curve === undefined) return undefined
  return kind === 'ec-private' ? { _tag: kind, curve, scalar: value } : { _tag: kind, curve, point: value }
}

const mlDsaMaterial = (
  kind: 'ml-dsa-private' | 'ml-dsa-public',
  oid: Uint8Array,
  value: Uint8Array,
): KeyMaterial | undefined => {
  const parameterSet = mlDsaParameterSetOf(oid)
  if (parameterSet === undefined) return undefined
  return kind === 'ml-dsa-private'
    ? { _tag: kind, parameterSet, seed: value }
    : { _tag: kind, parameterSet, publicKey: value }
}

/** Decodes the output of `encodeKeyMaterial` into newly allocated bytes. Returns `undefined` for any other input. */
export const decodeKeyMaterial = (bytes: Uint8Array): KeyMaterial | undefined => {
  const kind = KINDS[bytes[0] ?? KINDS.length]
  const [first, second, third] = (unframed(bytes.subarray(1)) ?? []).map((field) => Uint8Array.from(field))
  if (kind === undefined || first === undefined || third !== undefined) return undefined
  switch (kind) {
    case 'aes':
    case 'des3':
    case 'generic-secret':
      return second === undefined ? { _tag: 'secret', keyType: SECRET_OF_KIND[kind], value: first } : undefined
    case 'rsa-private':
      return second === undefined ? { _tag: kind, pkcs8: first } : undefined
    case 'rsa-public':
      return second && { _tag: kind, modulus: first, publicExponent: second }
    case 'ec-private':
    case 'ec-public':
      return second && ecMaterial(kind, first, second)
    case 'ed25519-private':
      return second === undefined ? { _tag: kind, seed: first } : undefined
    case 'ed25519-public':
      return second === undefined ? { _tag: kind, publicKey: first } : undefined
    case 'ml-dsa-private':
    case 'ml-dsa-public':
      return second && mlDsaMaterial(kind, first, second)
  }
}
