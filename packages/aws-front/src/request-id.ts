import type { Random } from '@hsmlab/ports'

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))
/** The indexes of the bytes that follow a dash. */
const DASHES = new Set([4, 6, 8, 10])

/** A UUID, version 4 (RFC 9562). */
export const requestId = (random: Random): string => {
  const bytes = random.bytes(16)
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80
  let id = ''
  for (let i = 0; i < 16; i += 1) id += (DASHES.has(i) ? '-' : '') + (HEX[bytes[i] ?? 0] ?? '')
  return id
}
