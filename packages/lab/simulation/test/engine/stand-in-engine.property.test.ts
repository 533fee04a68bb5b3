import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { seededRandom } from '@hsmlab/ports/memory'
import { standInEngines } from '../../src/engine/stand-in-engine.ts'

const engine = standInEngines(() => undefined)(seededRandom('stand-in'))
const bytes = fc.uint8Array({ maxLength: 70 })
const key = fc.uint8Array({ minLength: 32, maxLength: 32 })
const nonce = fc.uint8Array({ minLength: 12, maxLength: 12 })

const withFlippedBit = (original: Uint8Array, at: number): Uint8Array => {
  const altered = original.slice()
  const index = at % altered.length
  altered[index] = (altered[index] ?? 0) ^ (1 << (at % 8))
  return altered
}

testProp(
  'a ciphertext decrypts, and any flipped bit is detected',
  [key, nonce, bytes, bytes, fc.nat()],
  (t, ...drawn) => {
    const [secret, iv, associated, plaintext, at] = drawn
    const aead = engine.aesGcm(secret)
    const sealed = aead.seal(iv, associated, plaintext)
    t.deepEqual(aead.open(iv, associated, sealed), plaintext)
    t.is(aead.open(iv, associated, withFlippedBit(sealed, at)), undefined)
    t.is(aead.open(withFlippedBit(iv, at), associated, sealed), undefined)
    t.is(engine.aesGcm(withFlippedBit(secret, at)).open(iv, associated, sealed), undefined)
  },
)

testProp(
  'a wrapped key unwraps completely or not at all',
  [key, fc.uint8Array({ minLength: 1, maxLength: 70 }), fc.nat()],
  (t, wrapping, value, at) => {
    const wrapped = engine.aesKeyWrapPadded(wrapping, value)
    t.is(wrapped.length, 8 * Math.ceil(value.length / 8) + 8)
    t.deepEqual(engine.aesKeyUnwrapPadded(wrapping, wrapped), value)
    t.is(engine.aesKeyUnwrapPadded(withFlippedBit(wrapping, at), wrapped), undefined)
  },
)

test('both sides agree on a key, and a third party gets another one', (t) => {
  const [a, b, c] = [engine.x25519.generate(), engine.x25519.generate(), engine.x25519.generate()]
  const agreed = engine.x25519.sharedSecret(a.privateKey, b.publicKey)
  t.deepEqual(engine.x25519.sharedSecret(b.privateKey, a.publicKey), agreed)
  t.notDeepEqual(engine.x25519.sharedSecret(c.privateKey, a.publicKey), agreed)
  t.is(engine.x25519.sharedSecret(a.privateKey, new Uint8Array(32)), undefined)
})

testProp('a signature is valid for one key and one message only', [bytes, fc.nat()], (t, message, at) => {
  const { privateKey, publicKey } = engine.ed25519.generate()
  const signature = engine.ed25519.sign(privateKey, message)
  t.true(engine.ed25519.verify(publicKey, message, signature))
  t.false(engine.ed25519.verify(publicKey, Uint8Array.of(...message, 0), signature))
  t.false(engine.ed25519.verify(publicKey, message, withFlippedBit(signature, at)))
  t.false(engine.ed25519.verify(engine.ed25519.generate().publicKey, message, signature))
})

test('an EC key signs, and its public key verifies', async (t) => {
  const curve = 'secp256r1'
  const { scalar, point } = engine.generateEc(curve)
  const secret = engine.open({ _tag: 'ec-private', curve, scalar })
  const open = engine.open({ _tag: 'ec-public', curve, point })
  const ecdsa = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }
  const message = Uint8Array.of(1, 2, 3)
  const signature = E.isRight(secret) ? await engine.sign(secret.right, ecdsa, message) : secret
  if (E.isLeft(open) || E.isLeft(signature)) return t.fail()
  t.true(E.isRight(await engine.verify(open.right, ecdsa, message, signature.right)))
  t.true(E.isLeft(await engine.verify(open.right, ecdsa, Uint8Array.of(1, 2), signature.right)))
})

test('reusing a nonce for a different plaintext is detected, but reusing it for the same plaintext is allowed', (t) => {
  const reused: string[] = []
  const watched = standInEngines((what) => void reused.push(what))(seededRandom('watched'))
  const aead = watched.aesGcm(new Uint8Array(32))
  for (const byte of [1, 1]) aead.seal(new Uint8Array(12), new Uint8Array(0), Uint8Array.of(byte))
  t.deepEqual(reused, [])
  aead.seal(new Uint8Array(12), new Uint8Array(0), Uint8Array.of(2))
  t.is(reused.length, 1)
})
