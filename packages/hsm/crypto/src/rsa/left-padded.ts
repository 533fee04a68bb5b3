/** Left-pads `bytes` with zeros to the width of the modulus (RFC 8017 §4.1). */
export const leftPadded = (bytes: Uint8Array, modulusBytes: number): Uint8Array => {
  const block = new Uint8Array(modulusBytes)
  block.set(bytes, modulusBytes - bytes.length)
  return block
}
