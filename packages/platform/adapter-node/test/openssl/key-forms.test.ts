import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import test from 'ava'
import { CURVE_NAMES, CURVES, type KeyForm, type KeyMaterial, materialOf, wrappedForm } from '@hsmlab/crypto'
import { opensslEngine } from '../../src/index.ts'

const engine = opensslEngine()
test.after.always(() => engine.close())

const pkcs8Of = (key: KeyObject): Uint8Array => Uint8Array.from(key.export({ format: 'der', type: 'pkcs8' }))
const spkiOf = (key: KeyObject): Uint8Array => Uint8Array.from(key.export({ format: 'der', type: 'spki' }))

const pairs: ReadonlyArray<
  readonly [string, KeyForm['keyType'], Readonly<{ privateKey: KeyObject; publicKey: KeyObject }>]
> = [
  ['RSA', 'CKK_RSA', generateKeyPairSync('rsa', { modulusLength: 2048 })],
  ['Ed25519', 'CKK_EC', generateKeyPairSync('ed25519')],
  ...CURVE_NAMES.map((curve) => {
    const pair = generateKeyPairSync('ec', { namedCurve: CURVES[curve].opensslName })
    return [curve, 'CKK_EC', pair] as const
  }),
]

/** OpenSSL's PKCS#8 of EC keys holds the public key too; CloudHSM's callers wrap such files. */
for (const [name, keyType, { privateKey, publicKey }] of pairs) {
  test(`${name}: we import OpenSSL's keys, and OpenSSL reads ours`, (t) => {
    const material = materialOf({ keyClass: 'CKO_PRIVATE_KEY', keyType }, pkcs8Of(privateKey))
    const expected: KeyMaterial | undefined = materialOf({ keyClass: 'CKO_PUBLIC_KEY', keyType }, spkiOf(publicKey))
    if (material === undefined || expected === undefined) throw new Error('no key was found')
    t.deepEqual(engine.publicHalf(material), expected)
    const written = createPrivateKey({ key: Buffer.from(wrappedForm(material) ?? []), format: 'der', type: 'pkcs8' })
    t.deepEqual(spkiOf(createPublicKey(written)), spkiOf(publicKey))
  })
}

test('bytes that are not a key of the requested kind are rejected', (t) => {
  const [, , { privateKey, publicKey }] = pairs[0]!
  const rsa = pkcs8Of(privateKey)
  t.is(materialOf({ keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_EC' }, rsa), undefined)
  t.is(materialOf({ keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_RSA' }, rsa.subarray(1)), undefined)
  t.is(materialOf({ keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_AES' }, rsa), undefined)
  t.is(materialOf({ keyClass: 'CKO_SECRET_KEY', keyType: 'CKK_RSA' }, rsa), undefined)
  t.is(materialOf({ keyClass: 'CKO_PUBLIC_KEY', keyType: 'CKK_RSA' }, rsa), undefined)
  t.is(materialOf({ keyClass: 'CKO_PUBLIC_KEY', keyType: 'CKK_EC' }, spkiOf(publicKey)), undefined)
})
