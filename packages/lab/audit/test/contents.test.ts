import { createHash } from 'node:crypto'
import test from 'ava'
import { ciphertextKeyIds } from '../src/resources/contents.ts'

const KEY_ID = '11111111-2222-4333-8444-000000000001'

const noise = (seed: string, length: number): Buffer =>
  createHash('shake256', { outputLength: length }).update(seed).digest()

/** The layout of docs/audit/formats.md, for the account 123456789012. */
const CIPHERTEXT = Buffer.concat([
  Buffer.from(`0100001cbe991a14${KEY_ID.replaceAll('-', '')}`, 'hex'),
  noise('sealed', 92),
])

const ENCODINGS: Readonly<Record<string, (bytes: Buffer) => string | Buffer>> = {
  'raw bytes': (bytes) => bytes,
  'Base64 in JSON': (bytes) => JSON.stringify({ key: bytes.toString('base64') }),
  'Base64 with escaped slashes': (bytes) => bytes.toString('base64').replaceAll('/', '\\/'),
  'Base64 in lines': (bytes) => `-----BEGIN KEY-----\r\n${bytes.toString('base64').replaceAll(/.{64}/g, '$&\r\n')}`,
  'URL-safe Base64 after a prefix': (bytes) => `kms-v1-${bytes.toString('base64url')}`,
  'hexadecimal digits': (bytes) => `key=0x${bytes.toString('hex').toUpperCase()}`,
}

for (const [name, encode] of Object.entries(ENCODINGS)) {
  test(`a ciphertext is found once in ${name}, at any offset of a message`, (t) => {
    for (const offset of [0, 1, 2, 3, 50]) {
      const message = Buffer.concat([noise(name, offset), CIPHERTEXT, noise('rest', 40)])
      t.deepEqual(ciphertextKeyIds(Buffer.from(encode(message))), [KEY_ID])
    }
  })
}

test('text, zeros and a truncated header contain no ciphertext', (t) => {
  const ones = Buffer.from('01000000'.repeat(50_000), 'hex')
  for (const bytes of [Buffer.from('a'.repeat(200_000)), Buffer.alloc(1000), ones, CIPHERTEXT.subarray(0, 60)])
    t.deepEqual(ciphertextKeyIds(bytes).slice(0, 1), [])
})
