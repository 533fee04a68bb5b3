import * as E from 'fp-ts/lib/Either.js'
import { fromBase64 } from '@hsmlab/base'
import {
  curveOfEcParams,
  ecPointOf,
  ecReferenceKey,
  ecSpki,
  type KeyReference,
  referenceInfo,
  rsaReferenceKey,
  rsaSpki,
} from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import type { ObjectAttributes } from '@hsmlab/domain/hsm'
import type { CommandContext } from '../command.ts'
import { pemText } from '../key/pem-text.ts'
import type { LocalKeyView } from '../key/view.ts'
import { ask } from './ask.ts'
import { findKeys } from './select-key.ts'

export const REFERENCE_ENCODINGS = ['reference-pem', 'cloudhsm-reference-pem', 'ksp-key-reference'] as const
type ReferenceEncoding = (typeof REFERENCE_ENCODINGS)[number]

export const isReferenceEncoding = (encoding: string): encoding is ReferenceEncoding =>
  REFERENCE_ENCODINGS.some((name) => name === encoding)

/** The public part of a private key. `ordinary` is a reference key in the traditional PEM format, which every OpenSSL can read. */
type PublicPart = Readonly<{ spki: Uint8Array; ordinary?: string }>

/** RSA and EC private keys carry their public part. */
const publicPartOf = (
  { CKA_MODULUS, CKA_PUBLIC_EXPONENT, CKA_EC_PARAMS, CKA_EC_POINT }: ObjectAttributes,
  reference: KeyReference,
): PublicPart | undefined => {
  if (CKA_MODULUS !== undefined && CKA_PUBLIC_EXPONENT !== undefined) {
    const [modulus, exponent] = [fromBase64(CKA_MODULUS), fromBase64(CKA_PUBLIC_EXPONENT)]
    const ordinary = pemText('RSA PRIVATE KEY', rsaReferenceKey(modulus, exponent, reference))
    return { spki: rsaSpki(modulus, exponent), ordinary }
  }
  if (CKA_EC_PARAMS === undefined || CKA_EC_POINT === undefined) return undefined
  const [curve, point] = [curveOfEcParams(fromBase64(CKA_EC_PARAMS)), ecPointOf(fromBase64(CKA_EC_POINT))]
  // For an Ed25519 key, CKA_EC_POINT is the whole SubjectPublicKeyInfo.
  if (curve === undefined || point === undefined) return { spki: fromBase64(CKA_EC_POINT) }
  return { spki: ecSpki(curve, point), ordinary: pemText('EC PRIVATE KEY', ecReferenceKey(curve, point, reference)) }
}

/** ML-DSA private keys do not contain their public part, so this reads the public key, whose handle is one lower. */
const publicHalfOf = async (
  context: CommandContext,
  { handle, attributes: { CKA_KEY_TYPE } }: LocalKeyView['key'],
): Promise<E.Either<string, PublicPart>> => {
  const attributes = { CKA_CLASS: 'CKO_PUBLIC_KEY', ...(CKA_KEY_TYPE === undefined ? {} : { CKA_KEY_TYPE }) } as const
  const found = await findKeys(context, { handle: (handle - 1) as KeyHandle, attributes }, 0, 1)
  if (E.isLeft(found)) return found
  const [half] = found.right.keys
  if (half === undefined) return E.left('The public key of this pair is missing, and the file needs it')
  const value = await ask(context, 'revealKey', { handle: half.key.handle })
  return E.isLeft(value) ? value : E.right({ spki: fromBase64(value.right.value) })
}

/**
 * The content of a file that refers to a private key. OpenSSL with hsmlab's provider uses the first PEM block. Without the provider,
 * OpenSSL skips that block and reads the second as an ordinary key, which the engine recognises.
 */
export const referenceText = async (
  context: CommandContext,
  encoding: ReferenceEncoding,
  key: LocalKeyView['key'],
): Promise<E.Either<string, string>> => {
  const { handle, attributes } = key
  if (attributes.CKA_CLASS !== 'CKO_PRIVATE_KEY') return E.left(`Encoding ${encoding} works only with private keys`)
  const { CKA_CHECK_VALUE } = attributes
  const checkValue = CKA_CHECK_VALUE === undefined ? undefined : fromBase64(CKA_CHECK_VALUE)
  const reference = { handle, checkValue }
  const own = publicPartOf(attributes, reference)
  if (encoding === 'reference-pem' && own?.ordinary === undefined) {
    return E.left('Encoding reference-pem works only with RSA and EC keys. Use cloudhsm-reference-pem for this key')
  }
  const found = own === undefined ? await publicHalfOf(context, key) : E.right(own)
  if (E.isLeft(found)) return found
  const { spki, ordinary = '' } = found.right
  const block = pemText('HSMLAB KEY REFERENCE', referenceInfo(spki, reference))
  return E.right(encoding === 'reference-pem' ? block + ordinary : block)
}
