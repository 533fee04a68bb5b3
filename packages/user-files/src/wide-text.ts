/** Encodings that use more than one byte for ASCII characters. */
export type WideForm = 'UTF-16LE' | 'UTF-16BE' | 'UTF-32'

/**
 * Detects the encoding from the byte order mark, or from the positions of zero bytes, since these files start with two ASCII characters
 * (RFC 4627 §3). Windows PowerShell's `>` and Notepad's "Unicode" write UTF-16LE with a byte order mark.
 */
export const wideFormOf = (bytes: Uint8Array): WideForm | undefined => {
  const [a, b, c, d] = bytes
  const mark = a === 0xff && b === 0xfe ? 'UTF-16LE' : a === 0xfe && b === 0xff ? 'UTF-16BE' : undefined
  if ((mark === 'UTF-16LE' && c === 0 && d === 0) || (a === 0 && b === 0 && c === 0xfe && d === 0xff)) return 'UTF-32'
  if (mark !== undefined) return mark
  if (bytes.length < 4) return undefined
  const zeros = [a, b, c, d].map((byte) => (byte === 0 ? '0' : 'x')).join('')
  if (zeros === 'x000' || zeros === '000x') return 'UTF-32'
  return zeros === 'x0x0' ? 'UTF-16LE' : zeros === '0x0x' ? 'UTF-16BE' : undefined
}

/** Every JavaScript engine accepts this many arguments in one call. */
const UNITS_AT_ONCE = 8192

/** Returns `undefined` if the text contains an incomplete character. */
export const utf16Text = (bytes: Uint8Array, form: 'UTF-16LE' | 'UTF-16BE'): string | undefined => {
  if (bytes.length % 2 !== 0) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const parts: string[] = []
  for (let from = 0; from < bytes.length; from += 2 * UNITS_AT_ONCE) {
    const units: number[] = []
    const end = Math.min(bytes.length, from + 2 * UNITS_AT_ONCE)
    for (let at = from; at < end; at += 2) units.push(view.getUint16(at, form === 'UTF-16LE'))
    parts.push(String.fromCharCode(...units))
  }
  const text = parts.join('')
  // With the `u` flag, a surrogate pair is one character, so only lone surrogates match.
  return /[\ud800-\udfff]/u.test(text) ? undefined : text
}
