import { createCipheriv, createHash, generateKeyPairSync } from 'node:crypto'
import test from 'ava'
import { checkValue } from '../src/index.ts'

/** FIPS 197-style known answer: AES-128 and AES-256 of a zero block under a zero key (NIST AESAVS, VarKey family). */
test('the check value of an AES key is the start of an encrypted zero block', (t) => {
  const of = (length: number) => checkValue({ _tag: 'secret', keyType: 'CKK_AES', value: new Uint8Array(length) })
  t.is(of(16)!.toHex(), '66e94b')
  t.is(of(32)!.toHex(), 'dc95c0')
})

test('the check value of a 3DES key is the start of an encrypted zero block', (t) => {
  const value = Uint8Array.from({ length: 24 }, (_, i) => 7 * i)
  const cipher = createCipheriv('des-ede3-ecb', value, null)
  t.is(
    checkValue({ _tag: 'secret', keyType: 'CKK_DES3', value })!.toHex(),
    cipher.update(new Uint8Array(8), undefined, 'hex').slice(0, 6),
  )
})

/** Key pairs that the AWS CloudHSM User Guide prints, by their check values. The RSA keys have the exponent 65537. */
const PRINTED_P224 = {
  d7c1a7:
    '047096513df542250a6b228fd9cb67fd0c903abc93488467681974d6f371083fce1d79da8ad1e9ede745fb9f38ac8622a1b3ebe9270556000c',
  edef86:
    '0487af31882189ec29eddf17a48e8b9cebb075b7b5afc5522fe9c83a029a450cc68592889a1ebf45f32240da5140d58729ffd7b2d44262ddb8',
  '2a737d':
    '0442d53274a6c0ec1a23c165dcb9ccdd72c64e98ae1a9594bb5284e752c746280667e11f1e983493c1c605e0a8071ede47ca280f94c6b2aa33',
}
const PRINTED_RSA = {
  '498e1f':
    'dfca0669dc8288ed3bad99509bd21c7e6192661407021b3f4cdf4a593d939dd24f4d641af8e4e73b04c847731c6dbdff3385818e08dd6efcbedd6e5b130344968ce89a065e7d1a46ced96b46b909db2ab6be871ee700fd0a448b6e975bb64cae77c49008749212463e37a577baa57ce3e574cb057e9db131e119badf50c938f26e8a5975c61a8ba7ffe7a1115abcebb7d20bd6df1948ae336ae23b52d73b7f3b6acc2543edb6358e08d326d280ce489571f4d34e316a2ea1904d513ca12fa04075fc09ad005c81b7345d7804ff24c45117f0a1020dca7794df037a10aadec8653473b2088711f7b7d8b58431654e14e31af0e00511da641058fb7475ffdbe60f',
  '01fe6e':
    'b1d27e857a876f4e9fd5de748a763c539b359f937eb4b4260e30d1435485a732c878cdad9c72538e2215351b1d41358c9bf80b599c73a80fdb457aa7b20cd61e486c326e2cfd5e124a7f6a996437437812b542e3caf85928aa866f0298580f7967ee6aa01440297d7308fdd9b76b70d1b67f12634df6e6296d6c116d5744c6d60d14d3bf3cb978fe6b75ac67b7089bafd50d8687213b31abc7dc1bad422780d29c851d5102b56f932551eaf52a9591fd8c43d81ecc133022653225bd129f8491101725e9ea33e1ded83fb57af35f847e532eb30cd7e726f23910d2671c6364092e834697ec3cef72cc23615a1ba7c5e100156ae0acac3160f0ca9725d38318b7',
  '99fe93':
    '8e9c172c37aa22ed1ce25f7c3a7c936dadc532201400128b044ebb4b963e4930ab910df5a2896eaeb8853cfea0e341227654a8337a7864cc8a87d136f006cfba9e68d0b329746c1ad60941668b18699fc8169ff1ec363d0d18292845b2454d6a0b8c5d111b79c047619d460cdfbe59debbacb66b7abeaf3f3d35dd2b9cfa6b6b7b1258b6866cb4085ac749e9d8552b3a4509e1b86c828cc794e22767b4f6b5bc6ff5c96f4b7e60eab305d669cfa2197e85379cb35c659bb58fcd246d48d9f6a7f36063b42da025459275aa8e3abedad775387086bd6c198ded868403f4b87ffda5a2d455acaa6cbd00003c31d8d2f51d10cd272b31cf0c4037791f48ad51fb35',
  ae8ff0:
    'a8855cba933cec0c21a4df0450ec31675c024f3e65b2b215a53d2bda6dcd191f75729150b59b4d86df58254c8f518f7d000cc04d8e958e7502c7c33098e28da4d94378ef34fb57d1cc7e042d9119bd79be0df728421a980a397095157da24cf3cc2b6dab12225d33fdca11f0c6ed1a5127f12488cda9a556814b39b06cd8373ff5d371db2212887853621b8510faa7b0779fbdec447e1f1d19f343acb02b22526487a31f6c704f8f003cb4f7013136f90cc17c2c20e414dc1fc7bcfb392d59c767900319679fc3307388633485657ce2e1a3deab0f985b0747ef4ed339de78147d1985d14fdd8634219321e49e3f5715e79c298f18658504bab04086bfbdcd3b',
  '29bbd1':
    '8b3a7c20618e8be08220ed8ab2c8550b65fc1aad8d4cf04fbf2be685f97eeb78fcbbad9b02cd91a3b15e990c2a7c7cdeff0b730576c6c5630a8509a778a96acbc7c36931e9a86e8956fbd07f0863404ce06c8bd68256784be9f5b258a35e229ce7f630228b9323b4e1f14a0384ead90bdf07dc762f710fc5663887d0787ad98d64bbe303134f545acb2ab194fee6edaecd4dd5cf31ff7f7491e37d7a850ab23247414b42d9abdd5de89b78fd464560df29a90607e9d462f21b22365da419021fb9f28ea7e6fdb1f40bf83aaf1636fba5e475ad19889cfe3f28186a969b4826c39466c0855c974d1fb723d111e4a32ab6e32b3129bc95c9206fced160015d8b2f',
}

test('the key pairs in the User Guide have the check values that it prints', (t) => {
  for (const [printed, point] of Object.entries(PRINTED_P224)) {
    t.is(checkValue({ _tag: 'ec-public', curve: 'secp224r1', point: Uint8Array.fromHex(point) })!.toHex(), printed)
  }
  const publicKey = Uint8Array.fromHex('c31f8a3695f571dda1658bc98e0591ab088c1a657b3199dd50c3956046ebbe75')
  t.is(checkValue({ _tag: 'ed25519-public', publicKey })!.toHex(), '4cb1b1')
  const publicExponent = Uint8Array.of(1, 0, 1)
  for (const [printed, modulus] of Object.entries(PRINTED_RSA)) {
    t.is(checkValue({ _tag: 'rsa-public', modulus: Uint8Array.fromHex(modulus), publicExponent })!.toHex(), printed)
  }
})

test('the check value of an Ed25519 key is the start of SHA-1 of its SubjectPublicKeyInfo', (t) => {
  const spki = generateKeyPairSync('ed25519').publicKey.export({ type: 'spki', format: 'der' })
  t.is(
    checkValue({ _tag: 'ed25519-public', publicKey: spki.subarray(-32) })!.toHex(),
    createHash('sha1').update(spki).digest('hex').slice(0, 6),
  )
})

test('a generic secret has no check value', (t) => {
  t.is(checkValue({ _tag: 'secret', keyType: 'CKK_GENERIC_SECRET', value: new Uint8Array(16) }), undefined)
})
