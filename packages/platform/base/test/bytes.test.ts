import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, equalBytes, fromBase64, toBase64, utf8Bytes } from '../src/index.ts'

/** RFC 4648 §10. */
const VECTORS = [
  ['', ''],
  ['f', 'Zg=='],
  ['fo', 'Zm8='],
  ['foo', 'Zm9v'],
  ['foob', 'Zm9vYg=='],
  ['fooba', 'Zm9vYmE='],
  ['foobar', 'Zm9vYmFy'],
] as const

test('encoding matches the RFC 4648 test vectors', (t) => {
  for (const [text, expected] of VECTORS) t.is<string, string>(toBase64(utf8Bytes(text)), expected)
})

test('decoding matches the RFC 4648 test vectors', (t) => {
  for (const [text, encoded] of VECTORS) t.deepEqual(fromBase64(encoded as never), utf8Bytes(text))
})

testProp('every byte string survives a round trip', [fc.uint8Array({ maxLength: 600, size: 'max' })], (t, whole) => {
  const bytes = whole.subarray(1, -1)
  const text = toBase64(bytes)
  t.is<string, string>(text, Buffer.from(bytes).toString('base64'))
  t.true(Base64Codec.is(text))
  t.deepEqual(fromBase64(text), bytes)
})

testProp('every accepted text is the canonical encoding of its bytes', [fc.base64String()], (t, text) => {
  const decoded = Base64Codec.decode(text)
  t.true(E.isLeft(decoded) || toBase64(fromBase64(decoded.right)) === text)
})

testProp('texts that are not canonical base64 are refused', [fc.string()], (t, text) => {
  const decoded = Base64Codec.decode(text)
  t.true(E.isLeft(decoded) || toBase64(fromBase64(decoded.right)) === text)
})

test('missing or misplaced padding, and nonzero padding bits, are refused', (t) => {
  for (const text of [
    'Zg',
    'Zg=',
    'Zg===',
    '=',
    '====',
    'Z===',
    'Zg==Zg==',
    'Zh==',
    'Zm9=',
    'Zm 9v',
    'Zm9v\n',
    'Zm9v    ',
    'Zm-_',
    'Zm9Ŷ',
  ]) {
    t.false(Base64Codec.is(text))
    for (const groups of [100, 2000]) t.false(Base64Codec.is('Zm9v'.repeat(groups) + text))
    t.true(E.isLeft(Base64Codec.decode(text)))
  }
})

test('bytes are equal only if their lengths and all their values are', (t) => {
  t.true(equalBytes(Uint8Array.of(1, 2), Uint8Array.of(1, 2)))
  t.false(equalBytes(Uint8Array.of(1, 2), Uint8Array.of(1, 3)))
  t.false(equalBytes(Uint8Array.of(1), Uint8Array.of(1, 0)))
})

test('a value that is not a string is refused', (t) => {
  for (const value of [undefined, null, 0, [], {}, new Uint8Array(3)]) t.true(E.isLeft(Base64Codec.decode(value)))
})
