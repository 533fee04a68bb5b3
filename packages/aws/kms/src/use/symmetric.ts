import * as E from 'fp-ts/lib/Either.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { type Outcome, type Refusal, refuseBecause } from '@hsmlab/aws-front'
import { type Ciphertext, type CiphertextHead, headBytesOf } from '../crypto/ciphertext.ts'
import { contextBytes, type EncryptionContext } from '../crypto/encryption-context.ts'
import type { Kms } from '../kms.ts'
import { currentMaterial } from '../keys/key-state.ts'
import { incorrectKey, invalidCiphertext, invalidState } from '../refusals.ts'
import type { KmsKey } from '../state/state.ts'

const NONCE_BYTES = 12
/** A key in a key store has a single material that never changes, so it needs no id. */
const NO_MATERIAL_ID = '0'.repeat(64)

/** `materialId` is missing for keys in key stores. */
export type EncryptionResult = Readonly<{ blob: Uint8Array; materialId: string | undefined }>
export type DecryptionResult = Readonly<{ plaintext: Uint8Array; materialId: string | undefined }>

/** The header and the encryption context are authenticated together with the ciphertext. */
const associatedData = (headBytes: Uint8Array, context: EncryptionContext | undefined): Uint8Array =>
  concatBytes(headBytes, contextBytes(context))

export const refuseEmptyValue = (context: EncryptionContext | undefined): Refusal | undefined =>
  context !== undefined && Object.values(context).includes('')
    ? refuseBecause('ValidationException', 'Invalid EncryptionContext', 'A value of the encryption context is empty.')
    : undefined

/** Encrypts under a symmetric key: in this process, or in the HSMs of the key's store. */
export const seal = async (
  kms: Kms,
  key: KmsKey,
  context: EncryptionContext | undefined,
  plaintext: Uint8Array,
): Promise<Outcome<EncryptionResult>> => {
  const refused = refuseEmptyValue(context)
  if (refused !== undefined) return refused
  const { account, keyId, backing } = key
  if (backing !== undefined) {
    const headBytes = headBytesOf({ account, keyId, materialId: NO_MATERIAL_ID })
    const sealed = await kms.stores.seal(key, associatedData(headBytes, context), plaintext)
    return E.map((bytes: Uint8Array) => ({ blob: concatBytes(headBytes, bytes), materialId: undefined }))(sealed)
  }
  const current = currentMaterial(key)
  const opened = kms.materials.open(key, current)
  if (current === undefined || opened === undefined) return invalidState(key.arn, 'pending import')
  const { materialId } = current
  const headBytes = headBytesOf({ account, keyId, materialId })
  const nonce = kms.env.random.bytes(NONCE_BYTES)
  const sealed = opened.aes().seal(nonce, associatedData(headBytes, context), plaintext)
  return E.right({ blob: concatBytes(headBytes, nonce, sealed), materialId })
}

/** Whether this key, or a related multi-Region key, created the ciphertext. */
export const isOf = ({ account, keyId }: KmsKey, head: CiphertextHead): boolean =>
  account === head.account && keyId === head.keyId

/** Decrypts a ciphertext that `seal` created under this key or a related multi-Region key. */
export const open = async (
  kms: Kms,
  key: KmsKey,
  context: EncryptionContext | undefined,
  { head, headBytes, sealed }: Ciphertext,
): Promise<Outcome<DecryptionResult>> => {
  if (!isOf(key, head)) return incorrectKey
  const data = associatedData(headBytes, context)
  if (key.backing !== undefined) {
    const plaintext = await kms.stores.open(key, data, sealed)
    return E.map((bytes: Uint8Array) => ({ plaintext: bytes, materialId: undefined }))(plaintext)
  }
  const { materialId } = head
  const material = key.materials.find((each) => each.materialId === materialId)
  if (material === undefined) return invalidCiphertext
  const opened = kms.materials.open(key, material)
  if (opened === undefined) return invalidState(key.arn, 'pending import')
  const plaintext = opened.aes().open(sealed.subarray(0, NONCE_BYTES), data, sealed.subarray(NONCE_BYTES))
  return plaintext === undefined ? invalidCiphertext : E.right({ plaintext, materialId })
}
