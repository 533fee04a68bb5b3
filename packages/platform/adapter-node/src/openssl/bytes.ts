/** Views a Buffer as a plain Uint8Array, so that the adapter's results compare and print like other byte arrays. */
export const plain = (buffer: Uint8Array): Uint8Array =>
  new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength)

/** Concatenates into newly allocated memory. `Buffer.concat` would use the shared pool. */
export const joined = (one: Uint8Array, other: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(one.length + other.length)
  bytes.set(one)
  bytes.set(other, one.length)
  return bytes
}
