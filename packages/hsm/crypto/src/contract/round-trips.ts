import type { MechanismParameter } from '@hsmlab/pkcs11'
import { HASHES, hashOfMgf } from '../hashes.ts'
import { MECHANISMS } from '../mechanisms.ts'
import type { EngineUnderTest } from './engine.ts'
import { inputFor, mechanismKeys, parameterFor } from './mechanism-samples.ts'
import { codeOf, PSS_SHA256, rightOf, rsaPair } from './test-keys.ts'
import type { Test } from './test-face.ts'

const MESSAGE = Uint8Array.from({ length: 32 }, (_, i) => i)

const flipped = (bytes: Uint8Array): Uint8Array => {
  const other = Uint8Array.from(bytes)
  other[10] = (other[10] ?? 0) ^ 4
  return other
}

/** An engine verifies its own signatures and decrypts its own ciphertexts, and rejects altered ones. */
export const roundTrips = (test: Test, { engine, rsaKey }: EngineUnderTest): void => {
  const keysFor = mechanismKeys(engine, rsaKey)
  const rsa = rsaPair(engine, rsaKey)

  for (const facts of MECHANISMS) {
    const mechanism = { type: facts.type, parameter: parameterFor(facts) }
    const input = inputFor(facts)
    if (facts.functions.includes('sign')) {
      test(`${engine.name}: ${facts.name} verifies its own signature and rejects altered input`, async (t) => {
        for (const { privateKey, publicKey } of keysFor(facts)) {
          const signature = rightOf(await engine.sign(privateKey, mechanism, input))
          t.is(await codeOf(engine.verify(publicKey, mechanism, input, signature)), 'CKR_OK')
          t.is(await codeOf(engine.verify(publicKey, mechanism, flipped(input), signature)), 'CKR_SIGNATURE_INVALID')
          t.is(await codeOf(engine.verify(publicKey, mechanism, input, flipped(signature))), 'CKR_SIGNATURE_INVALID')
        }
      })
    }
    if (facts.functions.includes('encrypt')) {
      test(`${engine.name}: ${facts.name} decrypts its own ciphertext`, async (t) => {
        for (const { privateKey, publicKey } of keysFor(facts)) {
          const ciphertext = rightOf(await engine.encrypt(publicKey, mechanism, input))
          t.deepEqual([...rightOf(await engine.decrypt(privateKey, mechanism, ciphertext))], [...input])
        }
      })
    }
    if (facts.functions.includes('wrap')) {
      test(`${engine.name}: ${facts.name} unwraps its own wrapped key and rejects altered input`, async (t) => {
        for (const { privateKey, publicKey } of keysFor(facts)) {
          const wrapped = rightOf(await engine.wrap(publicKey, mechanism, input))
          t.deepEqual([...rightOf(await engine.unwrap(privateKey, mechanism, wrapped))], [...input])
          t.is(await codeOf(engine.unwrap(privateKey, mechanism, flipped(wrapped))), 'CKR_WRAPPED_KEY_INVALID')
        }
      })
    }
    if (facts.functions.includes('derive')) {
      test(`${engine.name}: ${facts.name} derives deterministically, depends on the base key, and checks the length`, async (t) => {
        const [one, other] = keysFor(facts)
        if (one === undefined || other === undefined) throw new Error('two base keys are needed')
        const derived = rightOf(await engine.derive(one.privateKey, mechanism, 100))
        t.is(derived.length, 100)
        t.deepEqual([...rightOf(await engine.derive(one.privateKey, mechanism, 100))], [...derived])
        t.notDeepEqual([...rightOf(await engine.derive(other.privateKey, mechanism, 100))], [...derived])
        t.is(await codeOf(engine.derive(one.privateKey, mechanism, 0)), 'CKR_KEY_SIZE_RANGE')
        t.is(await codeOf(engine.derive(one.privateKey, mechanism, 801)), 'CKR_KEY_SIZE_RANGE')
      })
    }
  }

  test(`${engine.name}: MGF1 may use a different hash than the digest`, async (t) => {
    const facts = MECHANISMS.find(({ name }) => name === 'CKM_RSA_PKCS_PSS')
    const parameter = { ...PSS_SHA256, mgf: HASHES['SHA-1'].mgf } as MechanismParameter
    t.is(hashOfMgf(HASHES['SHA-1'].mgf), 'SHA-1')
    const mechanism = { type: facts?.type ?? 0, parameter }
    const signature = rightOf(await engine.sign(rsa.privateKey, mechanism, MESSAGE))
    t.is(await codeOf(engine.verify(rsa.publicKey, mechanism, MESSAGE, signature)), 'CKR_OK')
    const other = { ...mechanism, parameter: PSS_SHA256 }
    t.is(await codeOf(engine.verify(rsa.publicKey, other, MESSAGE, signature)), 'CKR_SIGNATURE_INVALID')
  })

  test(`${engine.name}: key wrap round-trips payloads of any length`, async (t) => {
    const key = new Uint8Array(32).fill(8)
    for (const length of [1, 7, 8, 9, 32, 1217]) {
      const plaintext = new Uint8Array(length).fill(3)
      const wrapped = engine.aesKeyWrapPadded(key, plaintext)
      t.is(engine.aesKeyUnwrapPadded(key, wrapped)?.join(), plaintext.join())
      t.is(engine.aesKeyUnwrapPadded(key, flipped(wrapped)), undefined)
      t.is(engine.aesKeyUnwrapPadded(key, wrapped.subarray(1)), undefined)
    }
  })

  test(`${engine.name}: the two halves of a generated X25519 or Ed25519 key pair match`, async (t) => {
    const [one, other] = [engine.x25519.generate(), engine.x25519.generate()]
    const shared = engine.x25519.sharedSecret(one.privateKey, other.publicKey)
    t.is(shared?.join(), engine.x25519.sharedSecret(other.privateKey, one.publicKey)?.join())
    t.is(shared?.join(), engine.x25519.sharedSecret(Uint8Array.from(one.privateKey), other.publicKey)?.join())
    const { privateKey, publicKey } = engine.ed25519.generate()
    t.true(engine.ed25519.verify(publicKey, MESSAGE, engine.ed25519.sign(privateKey, MESSAGE)))
  })

  test(`${engine.name}: AES-GCM decrypts its own ciphertext with the same nonce and associated data`, async (t) => {
    const aead = engine.aesGcm(new Uint8Array(32).fill(1))
    const nonce = new Uint8Array(12).fill(2)
    const sealed = aead.seal(nonce, MESSAGE, MESSAGE)
    t.is(aead.open(nonce, MESSAGE, sealed)?.join(), MESSAGE.join())
    const pieces = aead.sealInPieces?.(nonce, MESSAGE, MESSAGE) ?? [sealed]
    t.is(pieces.map((piece) => piece.join()).join(), sealed.join())
    t.is(aead.open(flipped(nonce), MESSAGE, sealed), undefined)
    t.is(aead.open(nonce, flipped(MESSAGE), sealed), undefined)
    t.is(aead.open(nonce, MESSAGE, flipped(sealed)), undefined)
    t.is(aead.open(nonce, MESSAGE, sealed.subarray(0, 15)), undefined)
  })
}
