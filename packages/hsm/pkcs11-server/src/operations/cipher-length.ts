import { HASHES, hashOfMechanism } from '@hsmlab/crypto'
import { blockMode } from './block-modes.ts'
import type { Direction } from './cipher.ts'
import type { KeyOperation } from './sign.ts'

const PKCS1_OVERHEAD = 11
/** CKM_CLOUDHSM_AES_GCM puts the IV before the ciphertext. */
const IV_BYTES = 12

/** The output length of a single-part operation, either exact or as an upper bound. */
export type OutputLength = Readonly<{ exact: boolean; bytes: number }>

const exactly = (bytes: number): OutputLength => ({ exact: true, bytes: Math.max(0, bytes) })
const atMost = (bytes: number): OutputLength => ({ exact: false, bytes: Math.max(0, bytes) })

const rsaPlaintext = ({ key, mechanism, facts }: KeyOperation): OutputLength => {
  const { bytes } = key.shape
  if (facts.algorithm === 'rsa-raw') return exactly(bytes)
  const hash = mechanism.parameter._tag === 'oaep' ? hashOfMechanism(mechanism.parameter.hash) : undefined
  return atMost(bytes - (hash === undefined ? PKCS1_OVERHEAD : 2 * HASHES[hash].bytes + 2))
}

export const outputLength = (operation: KeyOperation, direction: Direction, inputLength: number): OutputLength => {
  const { facts, key, mechanism } = operation
  const isEncryption = direction === 'encrypt'
  const mode = blockMode(facts.algorithm)
  if (mode !== undefined) {
    if (!mode.isPadded) return exactly(inputLength)
    const { blockBytes } = mode
    return isEncryption ? exactly(inputLength - (inputLength % blockBytes) + blockBytes) : atMost(inputLength - 1)
  }
  if (mechanism.parameter._tag === 'gcm') {
    const added = mechanism.parameter.tagBits / 8 + (facts.algorithm === 'aes-gcm-with-iv' ? IV_BYTES : 0)
    return exactly(inputLength + (isEncryption ? added : -added))
  }
  return isEncryption ? exactly(key.shape.bytes) : rsaPlaintext(operation)
}
