import type { CryptoResult } from '@hsmlab/crypto'
import { CKG, CKM, CKZ, type Mechanism } from '@hsmlab/pkcs11'
import type { CryptoEngine } from '@hsmlab/ports'
import type { OpenedMaterial } from '../material/materials.ts'
import { factsOf, type KeySpec } from '../state/specs.ts'

export type RsaEncryption = 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256'

const hashesOf = (isSha1: boolean) => ({
  hash: isSha1 ? CKM.CKM_SHA_1 : CKM.CKM_SHA256,
  mgf: isSha1 ? CKG.CKG_MGF1_SHA1 : CKG.CKG_MGF1_SHA256,
  source: CKZ.CKZ_DATA_SPECIFIED,
  sourceData: new Uint8Array(0),
})

/** OAEP with an empty label. The mask generation function uses the same hash. */
export const oaep = (isSha1: boolean): Mechanism => ({
  type: CKM.CKM_RSA_PKCS_OAEP,
  parameter: { _tag: 'oaep', ...hashesOf(isSha1) },
})

/** An OAEP-encrypted AES key, followed by the key that it wraps (PKCS#11 v3.1 §6.1.21). */
export const rsaAesWrap = (isSha1: boolean): Mechanism => ({
  type: CKM.CKM_RSA_AES_KEY_WRAP,
  parameter: { _tag: 'rsa-aes-wrap', aesKeyBits: 256, ...hashesOf(isSha1) },
})

/** The longest plaintext that OAEP can encrypt (RFC 8017 §7.1.1). */
export const oaepBytesMax = (spec: KeySpec, algorithm: RsaEncryption): number => {
  const facts = factsOf(spec)
  const hashBytes = algorithm === 'RSAES_OAEP_SHA_1' ? 20 : 32
  return facts.kind === 'rsa' ? facts.bits / 8 - 2 * hashBytes - 2 : 0
}

export const rsaEncrypt = async (
  engine: CryptoEngine,
  opened: OpenedMaterial,
  algorithm: RsaEncryption,
  plaintext: Uint8Array,
): Promise<CryptoResult> => engine.encrypt(opened.publicKey(), oaep(algorithm === 'RSAES_OAEP_SHA_1'), plaintext)

export const rsaDecrypt = async (
  engine: CryptoEngine,
  opened: OpenedMaterial,
  algorithm: RsaEncryption,
  ciphertext: Uint8Array,
): Promise<CryptoResult> => engine.decrypt(opened.secretKey(), oaep(algorithm === 'RSAES_OAEP_SHA_1'), ciphertext)
