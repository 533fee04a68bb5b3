import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'

/** `0x` and two digits for each byte. `0x` alone means no bytes. */
export const hexText = (bytes: Base64): string => `0x${fromBase64(bytes).toHex()}`

/**
 * Reads `0x…` as bytes. Colons and spaces between bytes are allowed, because OpenSSL prints them. `undefined`: the text
 * is not hexadecimal.
 */
export const hexBytes = (text: string): Base64 | undefined =>
  /^0x(?:[0-9a-f]{2}(?:[: ]?[0-9a-f]{2})*)?$/i.test(text.trim())
    ? toBase64(Uint8Array.fromHex(text.trim().slice(2).replaceAll(/[: ]/g, '')))
    : undefined

/** Reads a decimal number of any size as big-endian bytes without leading zeros. `undefined`: the text is not a decimal number. */
export const numberBytes = (text: string): Base64 | undefined => {
  if (!/^\d+$/.test(text)) return undefined
  const hex = BigInt(text).toString(16)
  return hexBytes(`0x${hex.length % 2 === 0 ? '' : '0'}${hex}`)
}
