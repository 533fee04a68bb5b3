import * as E from 'fp-ts/lib/Either.js'
import type { Call, Outcome } from '@hsmlab/aws-front'
import { readCiphertext } from '../crypto/ciphertext.ts'
import type { EncryptionContext } from '../crypto/encryption-context.ts'
import { oaepBytesMax, rsaDecrypt, type RsaEncryption, rsaEncrypt } from '../crypto/rsa-encryption.ts'
import { keyArn } from '../keys/find-key.ts'
import { currentMaterial } from '../keys/key-state.ts'
import type { Kms } from '../kms.ts'
import { invalid, invalidCiphertext, invalidState } from '../refusals.ts'
import { type Input, wrongAlgorithm } from '../rows.ts'
import { algorithmsOf } from '../state/specs.ts'
import type { KmsKey, KmsState } from '../state/state.ts'
import { open, type DecryptionResult, refuseEmptyValue, seal, type EncryptionResult } from './symmetric.ts'

export type EncryptionAlgorithm = NonNullable<Input<'Encrypt'>['EncryptionAlgorithm']>
export const SYMMETRIC = 'SYMMETRIC_DEFAULT'

const fits = (key: KmsKey, algorithm: EncryptionAlgorithm): boolean =>
  algorithmsOf(key.spec, key.usage).EncryptionAlgorithms?.some((name) => name === algorithm) === true

/** Encrypts with one of the key's algorithms. RSA ciphertexts have no header and no encryption context. */
export const encryptWith = async (
  kms: Kms,
  key: KmsKey,
  algorithm: EncryptionAlgorithm,
  context: EncryptionContext | undefined,
  plaintext: Uint8Array,
): Promise<Outcome<EncryptionResult>> => {
  if (!fits(key, algorithm)) return wrongAlgorithm(algorithm, key)
  if (algorithm === SYMMETRIC) return seal(kms, key, context, plaintext)
  const opened = kms.materials.open(key, currentMaterial(key))
  if (opened === undefined) return invalidState(key.arn, 'pending import')
  const most = oaepBytesMax(key.spec, algorithm as RsaEncryption)
  if (plaintext.length > most)
    return invalid(`Algorithm ${algorithm} and key spec ${key.spec} cannot encrypt data larger than ${most} bytes.`)
  const encrypted = await rsaEncrypt(kms.env.engine, opened, algorithm as RsaEncryption, plaintext)
  return E.isLeft(encrypted)
    ? invalid(`The plaintext cannot be encrypted (${encrypted.left._tag}).`)
    : E.right({ blob: encrypted.right, materialId: undefined })
}

export const decryptWith = async (
  kms: Kms,
  key: KmsKey,
  algorithm: EncryptionAlgorithm,
  context: EncryptionContext | undefined,
  blob: Uint8Array,
): Promise<Outcome<DecryptionResult>> => {
  // AWS reads a symmetric ciphertext before it compares the algorithm with the key spec.
  if (!fits(key, algorithm)) return algorithm === SYMMETRIC ? invalidCiphertext : wrongAlgorithm(algorithm, key)
  if (algorithm === SYMMETRIC) {
    const ciphertext = readCiphertext(blob)
    const opened = ciphertext === undefined ? invalidCiphertext : await open(kms, key, context, ciphertext)
    // Earlier releases encrypted with empty values, and those ciphertexts must still decrypt.
    return E.isLeft(opened) && opened.left.code === 'InvalidCiphertextException'
      ? (refuseEmptyValue(context) ?? opened)
      : opened
  }
  const opened = kms.materials.open(key, currentMaterial(key))
  if (opened === undefined) return invalidState(key.arn, 'pending import')
  const plaintext = await rsaDecrypt(kms.env.engine, opened, algorithm as RsaEncryption, blob)
  return E.isLeft(plaintext) ? invalidCiphertext : E.right({ plaintext: plaintext.right, materialId: undefined })
}

/**
 * The key identifier of the request, or else that of the ciphertext. A bare key id that matches the ciphertext also works across accounts.
 */
export const keyIdFor = (
  { keys }: KmsState,
  { caller: { accountRegion } }: Call,
  keyId: string | undefined,
  blob: Uint8Array | undefined,
): Outcome<string> => {
  if (keyId !== undefined && (keyId.includes('/') || keys.has(keyArn(accountRegion, keyId)))) return E.right(keyId)
  const head = blob && readCiphertext(blob)?.head
  if (keyId !== undefined && keyId !== head?.keyId) return E.right(keyId)
  if (head === undefined) return invalidCiphertext
  return E.right(keyArn({ ...accountRegion, account: head.account }, head.keyId))
}
