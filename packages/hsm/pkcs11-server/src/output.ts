/**
 * The result of a call with an output buffer: the bytes, or the needed length if the buffer was missing or too short.
 * After a length the operation stays active (PKCS#11 v2.40 §5.2).
 */
export type Output = Uint8Array | number

/** The result of C_Encrypt or C_WrapKey when the HSM generated the IV. The IV is written to `pIv` in the program's CK_GCM_PARAMS. */
export type SealedUnderNewIv = Readonly<{ bytes: Uint8Array; iv: Uint8Array }>
/** The variant with an IV occurs only for a mechanism with `returnsParameter`. */
export type EncryptOutput = Output | SealedUnderNewIv

/** The size of the caller's output buffer, or `undefined` if the caller passed no buffer to query the length. */
export type Room = number | undefined

export const EMPTY: Uint8Array = new Uint8Array(0)

/** The bytes if they fit, otherwise their length. */
export const fit = (bytes: Uint8Array, room: Room): Output =>
  room === undefined || bytes.length > room ? bytes.length : bytes
