import { createHash } from 'node:crypto'
import type { StartChecksum } from '@hsmlab/ports'

/** The width in bytes, and the reflected polynomial. */
const CRCS: Readonly<Record<string, readonly [number, bigint]>> = {
  CRC32: [4, 0xedb88320n],
  CRC32C: [4, 0x82f63b78n],
  CRC64NVME: [8, 0x9a6c9329ac4bc9b5n],
}

const remainderOf = (byte: number, polynomial: bigint): bigint => {
  let remainder = BigInt(byte)
  for (let bit = 0; bit < 8; bit += 1) remainder = (remainder >> 1n) ^ ((remainder & 1n) * polynomial)
  return remainder
}

const crcOf = (bytes: Uint8Array, [width, polynomial]: readonly [number, bigint]): Uint8Array => {
  const ones = (1n << BigInt(8 * width)) - 1n
  const remainders: bigint[] = []
  let crc = ones
  for (const byte of bytes) {
    const index = Number(crc & 0xffn) ^ byte
    crc = (crc >> 8n) ^ (remainders[index] ??= remainderOf(index, polynomial))
  }
  return Buffer.from((crc ^ ones).toString(16).padStart(2 * width, '0'), 'hex')
}

/** Correct but slow checksums: the CRCs are computed byte by byte, with `bigint`. */
export const startChecksum: StartChecksum = (kind) => {
  const chunks: Uint8Array[] = []
  return {
    update: (chunk) => void chunks.push(Buffer.from(chunk)),
    digest: () => {
      const [bytes, crc] = [Buffer.concat(chunks), CRCS[kind]]
      return new Uint8Array(crc === undefined ? createHash(kind).update(bytes).digest() : crcOf(bytes, crc))
    },
    drop: () => undefined,
  }
}
