/** Big-endian unsigned integers. They are read eight bytes at a time, because every signature uses these functions. */

const view = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)

/** Shared 8-byte scratch buffer. Creating a DataView of a new small array would move that array out of V8's heap, which takes 1 µs. */
const word = new Uint8Array(8)
const wordView = new DataView(word.buffer)

/** Decodes `bytes` as a non-negative integer. */
export const bytesToNumber = (bytes: Uint8Array): bigint => {
  const head = bytes.length % 8
  let value = 0n
  for (let at = head === 0 ? 0 : head - 8; at < bytes.length; at += 8) {
    for (let i = 0; i < 8; i++) word[i] = at + i < 0 ? 0 : (bytes[at + i] ?? 0)
    value = (value << 64n) | wordView.getBigUint64(0)
  }
  return value
}

/** The lowest `length` bytes of `value`. */
export const numberToBytes = (value: bigint, length: number): Uint8Array => {
  const bytes = new Uint8Array(length)
  for (let at = length - 8, rest = value; at > -8; at -= 8, rest >>= 64n) {
    wordView.setBigUint64(0, rest)
    for (let i = Math.max(0, -at); i < 8; i++) bytes[at + i] = word[i] ?? 0
  }
  return bytes
}

/** How many bits `value` has, without leading zeros. */
export const bitLength = (value: bigint): number => (value === 0n ? 0 : value.toString(2).length)

/** `bytes` without leading zero bytes; at least one byte stays. */
export const withoutLeadingZeros = (bytes: Uint8Array): Uint8Array => {
  let start = 0
  while (start < bytes.length - 1 && bytes[start] === 0) start++
  return bytes.subarray(start)
}

export const xorBytes = (one: Uint8Array, other: Uint8Array): Uint8Array => one.map((byte, i) => byte ^ (other[i] ?? 0))

/** `value` as 4 bytes. */
export const uint32 = (value: number): Uint8Array => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value)

/** `value` as 8 bytes; a safe integer. */
export const uint64Bytes = (value: number): Uint8Array => {
  const bytes = new Uint8Array(8)
  const data = view(bytes)
  data.setUint32(0, Math.floor(value / 2 ** 32))
  data.setUint32(4, value >>> 0)
  return bytes
}

/** Concatenates fields, each prefixed with its 4-byte length, so that different lists never have the same encoding. */
export const framed = (fields: ReadonlyArray<Uint8Array>): Uint8Array => {
  const bytes = new Uint8Array(fields.reduce((sum, field) => sum + 4 + field.length, 0))
  let at = 0
  for (const field of fields) {
    view(bytes).setUint32(at, field.length)
    bytes.set(field, at + 4)
    at += 4 + field.length
  }
  return bytes
}

/** The fields of `framed`; `undefined` when the bytes are not exactly such a list. */
export const unframed = (bytes: Uint8Array): ReadonlyArray<Uint8Array> | undefined => {
  const fields: Array<Uint8Array> = []
  for (let at = 0; at < bytes.length;) {
    if (at + 4 > bytes.length) return undefined
    const length = view(bytes).getUint32(at)
    if (length > bytes.length - at - 4) return undefined
    fields.push(bytes.subarray(at + 4, at + 4 + length))
    at += 4 + length
  }
  return fields
}
