import test from 'ava'
import { opensslDiskCipher } from '../../src/index.ts'

const { encrypt, decrypt } = opensslDiskCipher()
const bytes = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex, 'hex'))

// IEEE 1619, annex B, vector 10: XTS-AES-256 with a data unit of 512 bytes.
const key = bytes(
  '27182818284590452353602874713526624977572470936999595749669676273141592653589793238462643383279502884197169399375105820974944592',
)
const plaintext = Uint8Array.from({ length: 512 }, (_, i) => i % 256)
const START = '1c3b3a102f770386e4836c99e370cf9bea00803f5e482357a4ae12d414a3e63b'

test("the encryption of a data unit matches the standard's vector", (t) => {
  const ciphertext = encrypt(key, 0xff, plaintext)
  t.is(Buffer.from(ciphertext.subarray(0, 32)).toString('hex'), START)
  t.deepEqual(decrypt(key, 0xff, ciphertext), plaintext)
})

test('the same bytes encrypt differently at another disk position', (t) => {
  t.notDeepEqual(encrypt(key, 1, plaintext), encrypt(key, 2, plaintext))
})
