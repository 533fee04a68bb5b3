import { createPublicKey, ECDH, type KeyObject } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { type CurveName, CURVES, ecSpki } from '@hsmlab/crypto'
import type { KeyTemplate } from '@hsmlab/domain/hsm'

/** The values of `--key-type-class` for public keys, with the key types of Node's OpenSSL. */
export const PUBLIC_KEY_KINDS = {
  'ec-public': { keyType: 'CKK_EC', types: ['ec', 'ed25519'] },
  'rsa-public': { keyType: 'CKK_RSA', types: ['rsa'] },
} as const satisfies Readonly<
  Record<string, Readonly<{ keyType: KeyTemplate['CKA_KEY_TYPE']; types: ReadonlyArray<string> }>>
>
export type PublicKeyKind = keyof typeof PUBLIC_KEY_KINDS

const curveNames = Object.keys(CURVES) as ReadonlyArray<CurveName>

/** The SubjectPublicKeyInfo. A compressed point is expanded, because HSMs refuse it. */
const spkiOf = (key: KeyObject): Uint8Array => {
  const spki = key.export({ type: 'spki', format: 'der' })
  const curve = curveNames.find((name) => CURVES[name].opensslName === key.asymmetricKeyDetails?.namedCurve)
  if (curve === undefined) return spki
  const { bytes, opensslName } = CURVES[curve]
  // The point comes last: one byte, then one or two coordinates.
  if (spki.length > 2 * bytes) return spki
  const whole = ECDH.convertKey(spki.subarray(-1 - bytes), opensslName, undefined, undefined, 'uncompressed')
  return ecSpki(curve, Buffer.from(whole))
}

/** The SubjectPublicKeyInfo of a public key in PEM. */
export const publicKeyOf = (pem: string, kind: PublicKeyKind): E.Either<string, Uint8Array> => {
  try {
    const key = createPublicKey(pem)
    const isOfKind = PUBLIC_KEY_KINDS[kind].types.some((type) => type === key.asymmetricKeyType)
    return isOfKind
      ? E.right(spkiOf(key))
      : E.left(`The key in the PEM file has another type than --key-type-class: ${key.asymmetricKeyType}`)
  } catch {
    return E.left('The public key in the file is incomplete or damaged')
  }
}
