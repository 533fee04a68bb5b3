// Every JavaScript host has these pure classes, but the `es2025` type library, which keeps host APIs out of pure packages, lacks them.
declare const TextEncoder: new () => {
  encode: (text: string) => Uint8Array
  encodeInto: (text: string, bytes: Uint8Array) => { read: number }
}
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode: (bytes: Uint8Array) => string }

const encoder = new TextEncoder()
// Without `ignoreBOM`, a leading U+FEFF would be dropped, and the bytes would not survive a round trip.
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

export const utf8Bytes = (text: string): Uint8Array => encoder.encode(text)

/** Saves an allocation. Returns false if the text does not fit. */
export const utf8Into = (text: string, bytes: Uint8Array): boolean =>
  encoder.encodeInto(text, bytes).read === text.length

/** `undefined` for bytes that are not UTF-8. */
export const utf8Text = (bytes: Uint8Array): string | undefined => {
  try {
    return decoder.decode(bytes)
  } catch {
    return undefined
  }
}
