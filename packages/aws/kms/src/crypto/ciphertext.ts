/** The unencrypted header of a ciphertext. */
export type CiphertextHead = Readonly<{
  account: string
  keyId: string
  /** Identifies the key material, in 64 hexadecimal digits. All zeros for a key in a key store. */
  materialId: string
}>

export type Ciphertext = Readonly<{ head: CiphertextHead; headBytes: Uint8Array; sealed: Uint8Array }>

/**
 * Layout of version 1: the byte 1, the type of the key id (0: a UUID, 1: `mrk-`), the account (6 bytes), the key id (16 bytes) and the
 * material id (32 bytes). The nonce, ciphertext and tag of AES-256-GCM follow. See docs/audit/formats.md.
 */
const VERSION = 1
const MULTI_REGION = 'mrk-'
const AT = { kind: 1, account: 2, keyId: 8, materialId: 24, sealed: 56 }
const ACCOUNT_DIGITS = 12
/** The size of the nonce and the tag. */
const SEALED_BYTES_MIN = 28

const accountBytes = (account: string): Uint8Array =>
  Uint8Array.fromHex(Number(account).toString(16).padStart(ACCOUNT_DIGITS, '0'))

const uuidOf = (hex: string): string =>
  [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-')

/** Encodes the header, which is authenticated together with the ciphertext. */
export const headBytesOf = ({ account, keyId, materialId }: CiphertextHead): Uint8Array => {
  const bytes = new Uint8Array(AT.sealed)
  const isMultiRegion = keyId.startsWith(MULTI_REGION)
  bytes[0] = VERSION
  bytes[AT.kind] = isMultiRegion ? 1 : 0
  bytes.set(accountBytes(account), AT.account)
  bytes.set(Uint8Array.fromHex(isMultiRegion ? keyId.slice(MULTI_REGION.length) : keyId.replaceAll('-', '')), AT.keyId)
  bytes.set(Uint8Array.fromHex(materialId), AT.materialId)
  return bytes
}

/** Returns `undefined` if the bytes are not a KMS ciphertext. */
export const readCiphertext = (blob: Uint8Array): Ciphertext | undefined => {
  const [version, kind = 2] = blob
  if (version !== VERSION || kind > 1 || blob.length < AT.sealed + SEALED_BYTES_MIN) return undefined
  const account = String(Number.parseInt(blob.subarray(AT.account, AT.keyId).toHex(), 16))
  const id = blob.subarray(AT.keyId, AT.materialId).toHex()
  return {
    head: {
      account: account.padStart(ACCOUNT_DIGITS, '0'),
      keyId: kind === 1 ? `${MULTI_REGION}${id}` : uuidOf(id),
      materialId: blob.subarray(AT.materialId, AT.sealed).toHex(),
    },
    headBytes: blob.subarray(0, AT.sealed),
    sealed: blob.subarray(AT.sealed),
  }
}
