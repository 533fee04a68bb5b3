/**
 * Computes the CRC of concatenated blocks from the CRC of each block: zlib's `crc32_combine`, for any polynomial. Node does not expose
 * zlib's function.
 */

/** The width in bits, and the reflected polynomial. */
export type CrcForm = Readonly<{ bits: number; polynomial: bigint }>

export const CRC_FORMS = {
  CRC32: { bits: 32, polynomial: 0xedb88320n },
  CRC32C: { bits: 32, polynomial: 0x82f63b78n },
  CRC64NVME: { bits: 64, polynomial: 0x9a6c9329ac4bc9b5n },
} as const satisfies Readonly<Record<string, CrcForm>>

/** The product of two polynomials modulo the CRC's polynomial. The highest bit is x⁰. */
const instance = ({ bits, polynomial }: CrcForm, a: bigint, b: bigint): bigint => {
  let sum = 0n
  let shifted = b
  for (let bit = 1n << BigInt(bits - 1); bit > 0n; bit >>= 1n) {
    if ((a & bit) !== 0n) sum ^= shifted
    shifted = (shifted & 1n) === 0n ? shifted >> 1n : (shifted >> 1n) ^ polynomial
  }
  return sum
}

/** x to the power of 8 · `bytes`, which is the effect of appending that many zero bytes. */
const shiftBy = (form: CrcForm, bytes: number): bigint => {
  const one = 1n << BigInt(form.bits - 1)
  let [power, result] = [one >> 8n, one]
  for (let left = BigInt(bytes); left > 0n; left >>= 1n) {
    if ((left & 1n) === 1n) result = instance(form, power, result)
    power = instance(form, power, power)
  }
  return result
}

/** `size`: the length in bytes of the second block. */
export const combineCrc = (form: CrcForm, first: bigint, second: bigint, size: number): bigint =>
  instance(form, shiftBy(form, size), first) ^ second
