import { fc, testProp } from '@fast-check/ava'
import { base64, commandId, username } from '@hsmlab/domain/arbitrary'
import {
  type CreateKeyRequest,
  encodeCreateKeyRequest,
  encodeRevealKeyRequest,
  encodeWrapKeyRequest,
} from '../../src/index.ts'
import { decodeCreateKeyRequest, decodeRevealKeyRequest, decodeWrapKeyRequest } from '../../src/session/key-requests.ts'
import { bytes, mechanism } from './mechanism.ts'

const template = fc.record(
  { CKA_VALUE_LEN: fc.nat(), CKA_LABEL: base64(9), CKA_TOKEN: fc.boolean() },
  { requiredKeys: [] },
)

const createKeyRequest = fc.record({
  by: fc.constantFrom('unwrap', 'derive', 'import', 'copy'),
  commandId,
  tag: fc.nat(),
  sharedWith: fc.array(username, { maxLength: 3 }),
  template,
  handle: fc.maxSafeNat(),
  mechanism,
  value: bytes,
}) as fc.Arbitrary<CreateKeyRequest>

const wrapKeyRequest = fc.record({ handle: fc.maxSafeNat(), wrappingHandle: fc.maxSafeNat(), mechanism })

testProp('a createKey request round-trips', [createKeyRequest], (t, request) => {
  const decoded = decodeCreateKeyRequest(encodeCreateKeyRequest(request))
  t.deepEqual(decoded, request)
})

testProp(
  'wiping the value of a decoded createKey request also wipes it in its frame',
  [createKeyRequest],
  (t, request) => {
    const frame = encodeCreateKeyRequest(request)
    decodeCreateKeyRequest(frame)?.value.fill(0)
    const end = frame.subarray(frame.length - request.value.length)
    t.true(end.every((byte) => byte === 0))
  },
)

testProp('a wrapKey request round-trips', [wrapKeyRequest], (t, request) => {
  t.deepEqual(decodeWrapKeyRequest(encodeWrapKeyRequest(request)), request)
})

testProp('a revealKey request round-trips', [fc.maxSafeNat()], (t, handle) => {
  t.is(decodeRevealKeyRequest(encodeRevealKeyRequest(handle)), handle)
})

testProp(
  'a truncated request is rejected, and decoding random bytes never throws',
  [createKeyRequest, fc.nat(), bytes],
  (t, request, cut, noise) => {
    const encoded = encodeCreateKeyRequest(request)
    t.is(decodeCreateKeyRequest(encoded.subarray(0, cut % encoded.length)), undefined)
    t.notThrows(() => [decodeCreateKeyRequest(noise), decodeWrapKeyRequest(noise), decodeRevealKeyRequest(noise)])
  },
)
