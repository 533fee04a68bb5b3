/** Copies bytes, because the client returns views into its receive buffer and sends the caller's bytes asynchronously. */
export const ownBytes = (bytes: Uint8Array): Uint8Array => {
  const copy = new Uint8Array(bytes.length)
  copy.set(bytes)
  return copy
}
