import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import {
  decodeBeat,
  decodeCryptoRequest,
  decodePasswordRequest,
  decodeRandomRequest,
  encodeBeat,
  encodeCryptoRequest,
  encodeLoginReply,
  encodePasswordRequest,
  encodeRandomRequest,
} from '../../src/index.ts'
import { decodeLoginReply } from '../../src/session/binary-operations.ts'
import { bytes, mechanism, u32 } from './mechanism.ts'

const cryptoRequest = fc.record({
  handle: fc.maxSafeNat(),
  mechanism,
  input: bytes,
  signature: bytes,
})

testProp('a crypto request round-trips with every kind of parameter', [cryptoRequest], (t, request) => {
  t.deepEqual(decodeCryptoRequest(encodeCryptoRequest(request)), request)
})

testProp(
  'a crypto request that is truncated or has trailing bytes is rejected',
  [cryptoRequest, fc.nat()],
  (t, request, cut) => {
    const encoded = encodeCryptoRequest(request)
    t.is(decodeCryptoRequest(encoded.subarray(0, cut % encoded.length)), undefined)
    t.is(decodeCryptoRequest(Uint8Array.of(...encoded, 0)), undefined)
  },
)

test('a request with an unknown kind of parameter is rejected', (t) => {
  const encoded = encodeCryptoRequest({
    handle: 1,
    mechanism: { type: 0x1041, parameter: { _tag: 'none' } },
    input: new Uint8Array(0),
    signature: new Uint8Array(0),
  })
  t.is(decodeCryptoRequest(encoded.with(12, 6)), undefined)
})

const passwordRequest = fc.record({
  commandId: fc.string({ unit: 'grapheme' }),
  role: fc.constantFrom('admin', 'crypto-user'),
  username: fc.string({ unit: 'grapheme' }),
  password: bytes,
})

testProp('a password request round-trips', [passwordRequest], (t, request) => {
  t.deepEqual(decodePasswordRequest(encodePasswordRequest(request)), request)
})

test('wiping a decoded password also wipes it in its frame', (t) => {
  const frame = encodePasswordRequest({
    commandId: 'c',
    role: 'crypto-user',
    username: 'user1',
    password: Uint8Array.of(1, 2, 3),
  })
  decodePasswordRequest(frame)?.password.fill(0)
  t.deepEqual([...frame.subarray(-3)], [0, 0, 0])
})

test('the login reply carries the role of the login', (t) => {
  for (const role of ['admin', 'crypto-user', 'unactivated-admin'] as const) {
    t.is(decodeLoginReply(encodeLoginReply(role)), role)
  }
  for (const body of [[], [3], [255], [0, 0]]) t.is(decodeLoginReply(Uint8Array.from(body)), undefined)
})

testProp(
  'a heartbeat round-trips',
  [u32, fc.maxSafeNat(), fc.boolean(), u32],
  (t, membershipVersion, position, serving, outstanding) => {
    const beat = { membershipVersion, position, serving, outstanding }
    t.deepEqual(decodeBeat(encodeBeat(beat)), beat)
  },
)

testProp('a request for random bytes round-trips', [u32], (t, count) => {
  t.is(decodeRandomRequest(encodeRandomRequest(count)), count)
})

testProp('decoding random bytes never throws', [fc.uint8Array({ maxLength: 100 })], (t, body) => {
  t.notThrows(() => [
    decodeCryptoRequest(body),
    decodePasswordRequest(body),
    decodeLoginReply(body),
    decodeBeat(body),
    decodeRandomRequest(body),
  ])
})
