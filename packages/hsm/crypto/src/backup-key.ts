import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { counterKdf } from './counter-kdf.ts'
import type { Primitives } from './engine.ts'

/** The two roots of every backup: the HSM manufacturer's key (MKBK) and the service's (AKBK), 32 bytes each. */
export type BackupRootKeys = Readonly<{ manufacturerKey: Uint8Array; serviceKey: Uint8Array }>

/** A backup's content, encrypted with the ephemeral backup key (EBK), and the EBK wrapped with the persistent backup key (PBK). */
export type SealedBackup = Readonly<{ wrappedKey: Uint8Array; ciphertext: Uint8Array }>

/** A large backup is encrypted in parts, all under the same EBK. */
export type BackupPart = Readonly<{ index: number; isLast: boolean }>

const LABEL = utf8ToBytes('hsmlab persistent backup key v1')
const KEY_BYTES = 32
const NONCE_BYTES = 12
const ONLY_PART: BackupPart = { index: 0, isLast: true }

/**
 * Each EBK encrypts only one backup, so a counter is a safe nonce. The counter and the flag reveal parts that were reordered or cut off.
 * The nonce of a backup with one part is zero, as in the versions that had no parts.
 */
const nonceOf = ({ index, isLast }: BackupPart): Uint8Array => {
  const nonce = new Uint8Array(NONCE_BYTES)
  new DataView(nonce.buffer).setUint32(0, index)
  nonce[NONCE_BYTES - 1] = isLast ? 0 : 1
  return nonce
}

/**
 * The persistent backup key: SP 800-108 counter KDF from MKBK and AKBK together, for one `context` such as the backup's
 * lineage (*AWS CloudHSM cluster backups*, security of backups). 32 bytes.
 */
export const persistentBackupKey = (
  primitives: Primitives,
  { manufacturerKey, serviceKey }: BackupRootKeys,
  context: Uint8Array,
): Uint8Array => counterKdf(primitives, concatBytes(manufacturerKey, serviceKey), LABEL, context, KEY_BYTES)

/**
 * Encrypts a backup as CloudHSM does: all content under `ephemeralKey` (32 random bytes, for this backup only) by
 * AES-256-GCM, that key wrapped by SP 800-38F KWP under the persistent one. `associatedData` names the backup.
 */
export const sealBackup = (
  primitives: Primitives,
  persistentKey: Uint8Array,
  ephemeralKey: Uint8Array,
  associatedData: Uint8Array,
  content: Uint8Array,
  part = ONLY_PART,
): SealedBackup => ({
  wrappedKey: primitives.aesKeyWrapPadded(persistentKey, ephemeralKey),
  ciphertext: primitives.aesGcm(ephemeralKey).seal(nonceOf(part), associatedData, content),
})

/** Decrypts a backup. Returns `undefined` if it was altered, belongs to another backup ID, or was sealed under other root keys. */
export const openBackup = (
  primitives: Primitives,
  persistentKey: Uint8Array,
  associatedData: Uint8Array,
  { wrappedKey, ciphertext }: SealedBackup,
  part = ONLY_PART,
): Uint8Array | undefined => {
  const ephemeralKey = primitives.aesKeyUnwrapPadded(persistentKey, wrappedKey)
  if (ephemeralKey?.length !== KEY_BYTES) return undefined
  const content = primitives.aesGcm(ephemeralKey).open(nonceOf(part), associatedData, ciphertext)
  ephemeralKey.fill(0)
  return content
}
