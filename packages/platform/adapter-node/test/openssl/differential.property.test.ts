import { createECDH } from 'node:crypto'
import test from 'ava'
import { fc, testProp } from '@fast-check/ava'
import { CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import {
  bytesToNumber,
  CURVES,
  type CryptoEngine,
  type CryptoResult,
  type KeyMaterial,
  modularInverse,
  numberToBytes,
  type OpenKey,
} from '@hsmlab/crypto'
import { nobleEngine } from '@hsmlab/crypto/noble'
import { opensslEngine, systemRandom } from '../../src/index.ts'
import { bytes } from './mechanism-arbitraries.ts'

const openssl = opensslEngine()
const noble = nobleEngine({ random: systemRandom })
test.after.always(() => openssl.close())

const mechanism = (type: number): Mechanism => ({ type, parameter: NO_PARAMETER })

const opened = (engine: CryptoEngine, material: KeyMaterial): OpenKey => {
  const key = engine.open(material)
  if (key._tag === 'Left') throw new Error(key.left._tag)
  return key.right
}
/** The result bytes or the error code, in a comparable form. */
const outcome = async (result: CryptoResult | Promise<CryptoResult>): Promise<string> => {
  const settled = await result
  return settled._tag === 'Left' ? settled.left._tag : Buffer.from(settled.right).toString('hex')
}

const hashes = ['CKM_SHA_1', 'CKM_SHA224', 'CKM_SHA256', 'CKM_SHA384', 'CKM_SHA512'] as const
testProp('both engines compute the same hashes', [fc.constantFrom(...hashes), bytes(300)], async (t, name, message) => {
  const type = mechanism(CKM[name])
  t.is(await outcome(openssl.digest(type, message)), await outcome(noble.digest(type, message)))
})

testProp(
  'both engines agree on P-256 signatures of any digest, including small and large numbers',
  [bytes(64, 1), fc.constantFrom(0n, 1n, 2n, -1n, -2n), fc.constantFrom(1n, 2n, 3n, -1n), fc.boolean()],
  async (t, digest, r, s, isZeroDigest) => {
    const n = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n
    const fixed = (value: bigint) => (value < 0n ? n + value : value).toString(16).padStart(64, '0')
    const signature = Buffer.from(fixed(r) + fixed(s), 'hex')
    const { point } = openssl.generateEc('secp256r1')
    const message = isZeroDigest ? new Uint8Array(32) : digest
    const verdicts = [openssl, noble].map((engine) =>
      engine.verify(
        opened(engine, { _tag: 'ec-public', curve: 'secp256r1', point }),
        mechanism(CKM.CKM_ECDSA),
        message,
        signature,
      ),
    )
    t.is(await outcome(verdicts[0]!), await outcome(verdicts[1]!))
  },
  { numRuns: 40 },
)

test('a signature whose two summands are the same point, or opposite ones, is verified correctly', async (t) => {
  // With d = 1 the key is G itself. Then e = r makes (e/r)·G the same point, and e = n − r the opposite one.
  const { n, bytes: width } = CURVES.secp256r1
  const k = 12345n
  const ecdh = createECDH('prime256v1')
  ecdh.setPrivateKey(numberToBytes(1n, width))
  const point = ecdh.getPublicKey()
  ecdh.setPrivateKey(numberToBytes(k, width))
  const r = bytesToNumber(ecdh.getPublicKey().subarray(1, 33)) % n
  const s = (modularInverse(k, n) * 2n * r) % n
  const signature = Buffer.concat([numberToBytes(r, width), numberToBytes(s, width)])
  for (const engine of [openssl, noble]) {
    const publicKey = opened(engine, { _tag: 'ec-public', curve: 'secp256r1', point })
    const verified = (e: bigint) =>
      outcome(engine.verify(publicKey, mechanism(CKM.CKM_ECDSA), numberToBytes(e, width), signature))
    t.is(await verified(r), '')
    t.is(await verified(n - r), 'CKR_SIGNATURE_INVALID')
  }
})

testProp(
  'the primitives of both engines agree',
  [bytes(32, 32), bytes(60), bytes(200, 1)],
  async (t, key, salt, message) => {
    t.deepEqual(openssl.sha256(message), noble.sha256(message))
    t.deepEqual(openssl.hmacSha256(key, message), noble.hmacSha256(key, message))
    t.deepEqual(openssl.hkdfSha256(message, salt, key, 77), noble.hkdfSha256(message, salt, key, 77))
    t.deepEqual(await openssl.pbkdf2Sha256(message, salt, 3, 40), await noble.pbkdf2Sha256(message, salt, 3, 40))
    t.deepEqual(openssl.aesKeyWrapPadded(key, message), noble.aesKeyWrapPadded(key, message))
    const nonce = key.subarray(0, 12)
    t.deepEqual(openssl.aesGcm(key).seal(nonce, salt, message), noble.aesGcm(key).seal(nonce, salt, message))
    t.deepEqual(openssl.aesGcm(key).open(nonce, salt, message), noble.aesGcm(key).open(nonce, salt, message))
    const pair = noble.x25519.generate()
    t.deepEqual(openssl.x25519.sharedSecret(key, pair.publicKey), noble.x25519.sharedSecret(key, pair.publicKey))
    t.deepEqual(openssl.ed25519.sign(key, message), noble.ed25519.sign(key, message))
  },
)
