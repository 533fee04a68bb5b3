import { createHash } from 'node:crypto'
import type { MessageType, SigningAlgorithmSpec } from '@aws-sdk/client-kms'
import { ed25519ph } from '@noble/curves/ed25519.js'
import test from 'ava'
import { bytes, openLab, P256, Plaintext } from './aws-suite/check.ts'

/** "Sign", AWS KMS API Reference. noble's `ed25519ph` takes the whole message, and hashes it once. */

const SigningAlgorithm = 'ED25519_PH_SHA_512'
const DIGEST = createHash('sha512').update(Plaintext).digest()
const ED25519 = { ...P256, KeySpec: 'ECC_NIST_EDWARDS25519' } as const

for (const [MessageType, Message, signed, other] of [
  ['RAW', Plaintext, Plaintext, DIGEST],
  ['PRE_HASH', DIGEST, Plaintext, DIGEST],
  ['DIGEST', DIGEST, DIGEST, Plaintext],
] as const) {
  test(`Ed25519ph with ${MessageType} signs ${signed === DIGEST ? 'the digest as a message' : 'the message'}`, async (t) => {
    const { kms, key } = await openLab(t)
    const input = { KeyId: await key(ED25519), SigningAlgorithm, MessageType, Message } as const
    const publicKey = bytes((await kms.getPublicKey(input)).PublicKey).subarray(-32)
    const { Signature } = await kms.sign(input)
    t.true(ed25519ph.verify(bytes(Signature), signed, publicKey))
    t.false(ed25519ph.verify(bytes(Signature), other, publicKey))
    t.true((await kms.verify({ ...input, Signature })).SignatureValid)
  })
}

test('PRE_HASH needs Ed25519ph, and a digest of Ed25519ph needs 64 bytes', async (t) => {
  const { kms, key } = await openLab(t)
  const KeyId = await key(ED25519)
  const sign = (algorithm: SigningAlgorithmSpec, MessageType: MessageType, Message: Uint8Array) =>
    kms.sign({ KeyId, SigningAlgorithm: algorithm, MessageType, Message })
  await t.throwsAsync(sign('ED25519_SHA_512', 'PRE_HASH', DIGEST), { message: /PRE_HASH is incompatible/ })
  for (const type of ['PRE_HASH', 'DIGEST'] as const)
    await t.throwsAsync(sign(SigningAlgorithm, type, DIGEST.subarray(1)), { message: /invalid length/ })
})
