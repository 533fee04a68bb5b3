import { CKM, type Mechanism } from '@hsmlab/pkcs11'
import { EMPTY, type Output, type Room, type EncryptOutput } from '../output.ts'

const IV_BYTES = 12

/**
 * Implements CloudHSM's CKM_AES_GCM, where the HSM generates the IV and returns it in the program's parameter. The HSM runs
 * CKM_CLOUDHSM_AES_GCM, which puts the IV before the ciphertext.
 */
export const underNewIv = ({ type, parameter }: Mechanism): Mechanism =>
  parameter._tag === 'gcm'
    ? { type: CKM.CKM_CLOUDHSM_AES_GCM, parameter: { ...parameter, iv: EMPTY } }
    : { type, parameter }

/** The room for the HSM's result, which has the IV before the ciphertext. */
export const roomWithIv = (room: number): number => room + IV_BYTES

/** Returns the IV and the ciphertext, or only the ciphertext's length if it does not fit into the caller's buffer. */
export const splitNewIv = (sealed: Uint8Array, room: Room): EncryptOutput => {
  const length: Output = sealed.length - IV_BYTES
  if (room === undefined || room < length) return length
  return { iv: sealed.subarray(0, IV_BYTES), bytes: sealed.subarray(IV_BYTES) }
}
