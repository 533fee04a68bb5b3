import { ecb } from '@noble/ciphers/aes.js'
import { sha1 } from '@noble/hashes/legacy.js'
import { des3 } from './des/des3.ts'
import type { KeyMaterial, PublicMaterial } from './engine.ts'
import { publicForm } from './key-forms.ts'

const CHECK_VALUE_BYTES = 3

const encryptedZeros = ({ keyType, value }: Extract<KeyMaterial, { _tag: 'secret' }>): Uint8Array | undefined => {
  switch (keyType) {
    case 'CKK_AES':
      return ecb(value, { disablePadding: true }).encrypt(new Uint8Array(16))
    case 'CKK_DES3':
      return des3(value).encrypt(new Uint8Array(8))
    case 'CKK_GENERIC_SECRET':
      return undefined
  }
}

/**
 * The three bytes of CKA_CHECK_VALUE (*Check value*, CloudHSM user guide). For an AES or 3DES key they come from the encryption of a zero
 * block. Both halves of a key pair use the SHA-1 of the DER SubjectPublicKeyInfo, like the pairs that the guide prints, so pass the public
 * half. Returns `undefined` for generic secrets, for which CloudHSM documents no check value.
 */
export const checkValue = (
  material: Extract<KeyMaterial, { _tag: 'secret' }> | PublicMaterial,
): Uint8Array | undefined => {
  if (material._tag === 'secret') return encryptedZeros(material)?.subarray(0, CHECK_VALUE_BYTES)
  const spki = publicForm(material)
  return spki && sha1(spki).subarray(0, CHECK_VALUE_BYTES)
}

/** CKA_CHECK_VALUE of a certificate (PKCS#11 v2.40 §4.6.3, "Certificate storage attributes"). */
export const certificateCheckValue = (certificate: Uint8Array): Uint8Array =>
  sha1(certificate).subarray(0, CHECK_VALUE_BYTES)
