import { crc32 } from 'node:zlib'
import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { combineCrc, CRC_FORMS } from '../../src/checksums/combine.ts'

/**
 * The CRCs of the ASCII text `123456789`, from the catalogue of parametrised CRC algorithms (CRC-32/ISO-HDLC, CRC-32/ISCSI, CRC-64/NVME).
 */
const CHECK = { CRC32: 0xcbf43926n, CRC32C: 0xe3069283n, CRC64NVME: 0xae8b14860a799888n }

const crcOf = ({ bits, polynomial }: (typeof CRC_FORMS)[keyof typeof CRC_FORMS], bytes: Uint8Array): bigint => {
  const ones = (1n << BigInt(bits)) - 1n
  let crc = ones
  for (const byte of bytes) {
    crc ^= BigInt(byte)
    for (let bit = 0; bit < 8; bit += 1) crc = (crc & 1n) === 1n ? (crc >> 1n) ^ polynomial : crc >> 1n
  }
  return crc ^ ones
}

test('combining the CRCs of two blocks gives the CRC of their concatenation, for each polynomial', (t) => {
  const whole = Buffer.from('123456789')
  for (const [name, form] of Object.entries(CRC_FORMS)) {
    for (const at of [0, 1, 5, 9]) {
      const [first, second] = [whole.subarray(0, at), whole.subarray(at)]
      const combined = combineCrc(form, crcOf(form, first), crcOf(form, second), second.length)
      t.is(combined, CHECK[name as keyof typeof CHECK], `${name} ${at}`)
    }
  }
})

testProp(
  "a combined CRC32 matches zlib's for blocks of any length",
  [fc.uint8Array({ maxLength: 300 }), fc.uint8Array({ maxLength: 5000 })],
  (t, first, second) => {
    const combined = combineCrc(CRC_FORMS.CRC32, BigInt(crc32(first)), BigInt(crc32(second)), second.length)
    t.is(combined, BigInt(crc32(Buffer.concat([first, second]))))
  },
)
