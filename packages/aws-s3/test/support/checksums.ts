import { createHash } from 'node:crypto'
import type { StartChecksum } from '@hsmlab/ports'

/** The width in bytes, and the reflected polynomial. */
const CRCS: Readonly<Record<string, readonly [number, bigint]>> = {
  CRC32: [4, 0xedb88320n],
  CRC32C: [4, 0x82f63b78n],
  CRC64NVME: [8, 0x9a6c9329ac4bc9b5n],
}

const crcOf = (bytes: Uint8Array, [width, polynomial]: readonly [number, bigint]): Uint8Array => {
  const ones = (1n << BigInt(8 * width)) - 1n
  let crc = ones
  for (const byte of bytes) {
    crc ^= BigInt(byte)
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >> 1n) ^ ((crc & 1n) * polynomial)
  }
  return Buffer.from((crc ^ ones).toString(16).padStart(2 * width, '0'), 'hex')
}

/** Correct but slow checksums: the CRCs are computed bit by bit. */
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
