import test from 'ava'
import { encodeKeyMaterial } from '../src/index.ts'

test('key material is encoded exactly as in released versions', (t) => {
  const hex = (...args: Parameters<typeof encodeKeyMaterial>): string => encodeKeyMaterial(...args).toHex()
  const two = Uint8Array.of(1, 2)
  t.is(hex({ _tag: 'secret', keyType: 'CKK_AES', value: two }), '00000000020102')
  t.is(hex({ _tag: 'secret', keyType: 'CKK_GENERIC_SECRET', value: two }), '01000000020102')
  t.is(hex({ _tag: 'ec-private', curve: 'secp384r1', scalar: two }), '020000000706052b81040022000000020102')
  t.is(hex({ _tag: 'ec-public', curve: 'secp256k1', point: two }), '030000000706052b8104000a000000020102')
  t.is(hex({ _tag: 'rsa-private', pkcs8: two }), '04000000020102')
  t.is(hex({ _tag: 'rsa-public', modulus: two, publicExponent: two }), '05000000020102000000020102')
  t.is(hex({ _tag: 'secret', keyType: 'CKK_DES3', value: two }), '06000000020102')
  t.is(hex({ _tag: 'ed25519-private', seed: two }), '07000000020102')
  t.is(hex({ _tag: 'ed25519-public', publicKey: two }), '08000000020102')
  const parameterSet = 'ML-DSA-65'
  t.is(hex({ _tag: 'ml-dsa-private', parameterSet, seed: two }), '090000000b0609608648016503040312000000020102')
  t.is(hex({ _tag: 'ml-dsa-public', parameterSet, publicKey: two }), '0a0000000b0609608648016503040312000000020102')
})
