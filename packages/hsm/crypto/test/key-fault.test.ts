import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import test from 'ava'
import { keyFault, type KeyForm } from '../src/index.ts'

const spki = (key: KeyObject): Uint8Array => new Uint8Array(key.export({ type: 'spki', format: 'der' }))
const pkcs8 = (key: KeyObject): Uint8Array => new Uint8Array(key.export({ type: 'pkcs8', format: 'der' }))
const form = (keyClass: KeyForm['keyClass'], keyType: KeyForm['keyType']): KeyForm => ({ keyClass, keyType })
const PUBLIC_EC = form('CKO_PUBLIC_KEY', 'CKK_EC')

const small = generateKeyPairSync('rsa', { modulusLength: 1024 })
const odd = generateKeyPairSync('rsa', { modulusLength: 2056 })
const brainpool = generateKeyPairSync('ec', { namedCurve: 'brainpoolP256r1' })
const binary = generateKeyPairSync('ec', { namedCurve: 'sect283k1' })
const p256 = spki(generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey)
const x25519 = generateKeyPairSync('x25519')
const moved = Uint8Array.from(p256, (byte, i) => (i === p256.length - 1 ? byte ^ 1 : byte))

for (const [what, { keyClass, keyType }, bytes, advertised] of [
  [
    'a small RSA key',
    form('CKO_PUBLIC_KEY', 'CKK_RSA'),
    spki(small.publicKey),
    /modulus of 1024 bits; .* 2048 to 4096/,
  ],
  ['its private half', form('CKO_PRIVATE_KEY', 'CKK_RSA'), pkcs8(small.privateKey), /modulus of 1024 bits/],
  ['an RSA key of an odd size', form('CKO_PUBLIC_KEY', 'CKK_RSA'), spki(odd.publicKey), /2056 bits.* steps of 256/],
  ['another curve', PUBLIC_EC, spki(brainpool.publicKey), /on the curve brainpoolP256r1; an HSM knows .*secp256r1/],
  ['its private key', form('CKO_PRIVATE_KEY', 'CKK_EC'), pkcs8(brainpool.privateKey), /on the curve brainpoolP256r1/],
  ['a curve without a name here', PUBLIC_EC, spki(binary.publicKey), /on the curve 1\.3\.132\.0\.16; /],
  ['a point beside the curve', PUBLIC_EC, moved, /is not on the curve secp256r1/],
  ['another type', PUBLIC_EC, spki(small.publicKey), /of type RSA, and a key on an elliptic curve is wanted/],
  ['a key for agreement', PUBLIC_EC, spki(x25519.publicKey), /of type X25519/],
  ['no key at all', PUBLIC_EC, new Uint8Array(40), /not a public key in the form of a SubjectPublicKeyInfo/],
  [
    'a long AES key',
    form('CKO_SECRET_KEY', 'CKK_AES'),
    new Uint8Array(33),
    /16, 24 or 32 bytes, and this value has 33/,
  ],
  ['a short 3DES key', form('CKO_SECRET_KEY', 'CKK_DES3'), new Uint8Array(16), /24 bytes, and this value has 16/],
] as const) {
  test(`the error explains the problem with ${what}`, (t) => {
    t.regex(keyFault({ keyClass, keyType }, bytes), advertised)
  })
}
