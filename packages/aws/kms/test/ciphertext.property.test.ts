import { fc, testProp } from '@fast-check/ava'
import { concatBytes } from '@noble/hashes/utils.js'
import { headBytesOf, readCiphertext } from '../src/crypto/ciphertext.ts'
import { contextBytes } from '../src/crypto/encryption-context.ts'

const hex = (digits: number): fc.Arbitrary<string> =>
  fc
    .array(fc.constantFrom(...'0123456789abcdef'), { minLength: digits, maxLength: digits })
    .map((each) => each.join(''))
const uuid = hex(32).map((digits) => digits.replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, '$1-$2-$3-$4-$5'))
const head = fc.record({
  account: fc.integer({ min: 0, max: 999_999_999_999 }).map((number) => String(number).padStart(12, '0')),
  keyId: fc.oneof(
    uuid,
    hex(32).map((digits) => `mrk-${digits}`),
  ),
  materialId: hex(64),
})
const bytes = fc.uint8Array({ minLength: 28, maxLength: 200 })

testProp('the header of a ciphertext identifies its key and key material', [head, bytes], (t, wanted, sealed) => {
  const found = readCiphertext(concatBytes(headBytesOf(wanted), sealed))
  t.deepEqual(found?.head, wanted)
  t.deepEqual(found && Uint8Array.from(found.sealed), sealed)
})

testProp('parsing arbitrary bytes as a ciphertext never throws', [fc.uint8Array({ maxLength: 100 })], (t, blob) => {
  const found = readCiphertext(blob)
  t.true(found === undefined || blob[0] === 1)
})

const context = fc.dictionary(
  fc.string({ unit: 'binary', maxLength: 5 }),
  fc.string({ unit: 'binary', maxLength: 5 }),
  { maxKeys: 5 },
)

testProp('different encryption contexts have different encodings', [context, context], (t, one, other) => {
  const sorted = (all: Readonly<Record<string, string>>): string =>
    JSON.stringify(Object.entries(all).toSorted(([a], [b]) => (a < b ? -1 : 1)))
  const isSame = Buffer.from(contextBytes(one)).equals(Buffer.from(contextBytes(other)))
  t.is(isSame, sorted(one) === sorted(other))
})

testProp('the encoding of an encryption context ignores the order of its pairs', [context], (t, pairs) => {
  t.deepEqual(contextBytes(Object.fromEntries(Object.entries(pairs).toReversed())), contextBytes(pairs))
})
