import { constants, createHash, generateKeyPairSync, privateEncrypt } from 'node:crypto'
import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import { digestInfo } from '@hsmlab/crypto'
import type { Username } from '@hsmlab/domain'

/** A user with an RSA key outside the HSM, implemented with Node's crypto. */
export type Signer = Readonly<{ username: Username; publicKey: Base64; sign: (digest: Uint8Array) => Base64 }>

export const signerNamed = (username: string): Signer => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  return {
    username: username as Username,
    publicKey: toBase64(publicKey.export({ type: 'spki', format: 'der' })),
    // Equivalent to `openssl pkeyutl -sign -pkeyopt digest:sha256`.
    sign: (digest) =>
      toBase64(
        privateEncrypt({ key: privateKey, padding: constants.RSA_PKCS1_PADDING }, digestInfo('SHA-256', digest)),
      ),
  }
}

export const sha256 = (data: Base64): Uint8Array => createHash('sha256').update(fromBase64(data)).digest()

/** The signatures that approvers add to a token file. */
export const signatures = (approvalData: Base64, ...signers: ReadonlyArray<Signer>) =>
  signers.map(({ username, sign }) => ({ username, signature: sign(sha256(approvalData)) }))
