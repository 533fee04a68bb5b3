import test from 'ava'
import { nodeChecksums } from '../../src/index.ts'

/** Checksums of the ASCII text `123456789`: the check values in the catalogue of parametrised CRC algorithms, and common test vectors. */
const KNOWN = {
  CRC32: 'cbf43926',
  CRC32C: 'e3069283',
  CRC64NVME: 'ae8b14860a799888',
  MD5: '25f9e794323b453885f5181f1b624d0b',
  SHA1: 'f7c3bc1d808e04732adf679965ccc34ca7ae3441',
  SHA256: '15e2b0d3c33891ebb0f1ef609ec419420c20e320ce94c65fbc8c3312448eb225',
  XXHASH64: '8cb841db40e6ae83',
} as const

test('checksums match the published vectors for whole and chunked input, in sequence and concurrently', async (t) => {
  const start = nodeChecksums()
  for (const [kind, expected] of Object.entries(KNOWN)) {
    for (let round = 0; round < 2; round += 1) {
      const [whole, parts] = [await start(kind as keyof typeof KNOWN), await start(kind as keyof typeof KNOWN)]
      parts.update(Buffer.from('1234'))
      whole.update(Buffer.from('123456789'))
      parts.update(Buffer.from('56789'))
      t.is(Buffer.from(whole.digest()).toString('hex'), expected, kind)
      t.is(Buffer.from(parts.digest()).toString('hex'), expected, kind)
    }
  }
})
