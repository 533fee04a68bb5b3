import { createECDH, hash } from 'node:crypto'
import test from 'ava'
import { CURVE_NAMES, CURVES, numberToBytes } from '@hsmlab/crypto'
import { ecdsaNonces } from '../../src/openssl/ecdsa-nonces.ts'
import { digestNumber, ecdsaSignDigest } from '../../src/openssl/ecdsa-sign.ts'
import { ecdsaVerifyDigest } from '../../src/openssl/ecdsa-verify.ts'

const PRIVATE_KEY = 77n

for (const curve of CURVE_NAMES) {
  const { bits, bytes, n, opensslName } = CURVES[curve]
  const ecdh = createECDH(opensslName)
  ecdh.setPrivateKey(numberToBytes(PRIVATE_KEY, bytes))
  const digestOf = (number: bigint): Uint8Array => numberToBytes((number % n) << BigInt(bytes * 8 - bits), bytes)
  const standIn = digestNumber(hash('sha256', Uint8Array.of(0), 'buffer'), bits)

  for (const [shift, factor] of Object.entries({ nothing: 0n, itself: PRIVATE_KEY, 'its negative': n - PRIVATE_KEY })) {
    test(`${curve}: a digest is verified if its first stand-in shifts the key by ${shift}`, (t) => {
      const nonce = ecdsaNonces(curve, 1)[0] ?? t.fail()
      const digest = digestOf(standIn + factor * nonce.r)
      const signatureBy = (key: bigint) => ecdsaSignDigest(curve, key, digest, nonce) ?? t.fail()
      t.true(ecdsaVerifyDigest(curve, ecdh.getPublicKey(), digest, signatureBy(PRIVATE_KEY)))
      t.false(ecdsaVerifyDigest(curve, ecdh.getPublicKey(), digest, signatureBy(PRIVATE_KEY + 1n)))
    })
  }
}
