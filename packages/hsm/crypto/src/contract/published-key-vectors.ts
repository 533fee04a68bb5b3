import { CKD, CKM, type CkmName, type CounterKdfField, type MechanismParameter, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CryptoEngine, KeyMaterial, SecretKeyType } from '../engine.ts'
import { codeOf, mechanism, rightOf } from './test-keys.ts'
import type { Test } from './test-face.ts'

const hex = (text: string): Uint8Array => Uint8Array.fromHex(text.replaceAll(/\s/g, ''))
const secret = (keyType: SecretKeyType, value: string): KeyMaterial => ({ _tag: 'secret', keyType, value: hex(value) })

type KeyWrap = Readonly<{ title: string; name: CkmName; key: string; payload: string; wrapped: string }>

const KEY_WRAPS: ReadonlyArray<KeyWrap> = [
  {
    title: 'RFC 3394 §4.1',
    name: 'CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD',
    key: '000102030405060708090a0b0c0d0e0f',
    payload: '00112233445566778899aabbccddeeff',
    wrapped: '1fa68b0a8112b447aef34bd8fb5a7b829d3e862371d2cfe5',
  },
  {
    title: 'RFC 3394 §4.6',
    name: 'CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD',
    key: '000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f',
    payload: '00112233445566778899aabbccddeeff000102030405060708090a0b0c0d0e0f',
    wrapped: '28c9f404c4b810f4cbccb35cfb87f8263f5786e2d80ed326cbc7f0e71a99f43bfb988b9b7a02dd21',
  },
  {
    title: 'RFC 5649 §6, 20 bytes',
    name: 'CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD',
    key: '5840df6e29b02af1ab493b705bf16ea1ae8338f4dcc176a8',
    payload: 'c37b7e6492584340bed12207808941155068f738',
    wrapped: '138bdeaa9b8fa7fc61f97742e72248ee5ae6ae5360d1ae6a5f54f373fa543b6a',
  },
  {
    title: 'RFC 5649 §6, 7 bytes',
    name: 'CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD',
    key: '5840df6e29b02af1ab493b705bf16ea1ae8338f4dcc176a8',
    payload: '466f7250617369',
    wrapped: 'afbeb0f07dfbf5419200f2ccb50bb24f',
  },
]

/** RFC 4493 §4: the first bytes of this message, and their MACs. */
const CMAC_KEY = '2b7e151628aed2a6abf7158809cf4f3c'
const CMAC_MESSAGE =
  '6bc1bee22e409f96e93d7e117393172aae2d8a571e03ac9c9eb76fac45af8e5130c81c46a35ce411e5fbc1191a0a52eff69f2445df4f9b17ad2b417be66c3710'
const CMACS = [
  [0, 'bb1d6929e95937287fa37d129b756746'],
  [16, '070a16b46b4d4144f79bdd9dd04a287c'],
  [40, 'dfa66747de9ae63030ca32611497c827'],
  [64, '51f0bebf7e3b9d92fc49741779363cfe'],
] as const

const counter = (widthBits: number): CounterKdfField => ({ _tag: 'counter', widthBits, littleEndian: false })

type Derivation = Readonly<{
  title: string
  prf: number
  counterBits: number
  key: KeyMaterial
  fixedInput: string
  derived: string
}>

/** NIST CAVP, SP 800-108 KDF in counter mode, [CTRLOCATION=BEFORE_FIXED]. */
const DERIVATIONS: ReadonlyArray<Derivation> = [
  {
    title: 'CMAC_AES128, 16 bits',
    prf: CKM.CKM_AES_CMAC,
    counterBits: 16,
    key: secret('CKK_AES', '30ec5f6fa1def33cff008178c4454211'),
    fixedInput:
      'c95e7b1d4f2570259abfc05bb00730f0284c3bb9a61d07259848a1cb57c81d8a6c3382c500bf801dfc8f70726b082cf4c3fa34386c1e7bf0e5471438',
    derived: '00018fff9574994f5c4457f461c7a67e',
  },
  {
    title: 'CMAC_AES128, 32 bits, two blocks',
    prf: CKM.CKM_AES_CMAC,
    counterBits: 32,
    key: secret('CKK_AES', '695f1b1a16c949cea51cdf2554ec9d42'),
    fixedInput:
      '4fce5942832a390aa1cbe8a0bf9d202cb799e986c9d6b51f45e4d597a6b57f06a4ebfec6467335d116b7f5f9c5b954062f661820f5db2a5bbb3e0625',
    derived: 'd34b601ec18c34dfa0f9e0b7523e218bdddb9befe8d08b6c0202d75ace0dba89',
  },
  {
    title: 'HMAC_SHA256, 32 bits',
    prf: CKM.CKM_SHA256_HMAC,
    counterBits: 32,
    key: secret('CKK_GENERIC_SECRET', 'dd1d91b7d90b2bd3138533ce92b272fbf8a369316aefe242e659cc0ae238afe0'),
    fixedInput:
      '01322b96b30acd197979444e468e1c5c6859bf1b1cf951b7e725303e237e46b864a145fab25e517b08f8683d0315bb2911d80a0e8aba17f3b413faac',
    derived: '10621342bfb0fd40046c0e29f2cfdbf0',
  },
]

/** RFC 5903 §8.1: one side's private key, the other's point, the x coordinate that they share. */
const ECDH = {
  scalar: 'c88f01f510d9ac3f70a292daa2316de544e9aab8afe84049c62a9c57862d1433',
  point:
    '04d12dfb5289c8d4f81208b70270398c342296970a0bccb74c736fc7554494bf6356fbf3ca366cc23e8157854c13c58d6aac23f046ada30f8353e74f33039872ab',
  secret: 'd6840f6b42f6edafd13116e0e12565202fef8e9ece7dce03812464d04b9442de',
}

/** RFC 8032 §7.3: Ed25519ph of `abc`, whose SHA-512 digest an engine gets. */
const ED25519PH = {
  seed: '833fe62409237b9d62ec77587520911e9a759cec1d19755b7da901b96dca3d42',
  publicKey: 'ec172b93ad5e563bf4932c70e1245034c35467ef2efd4d64ebf819683467e2bf',
  signature:
    '98a70222f0b8121aa9d30f813d683f809e462b469c7ff87639499bb94e6dae4131f85042463c2a355a2003d062adf5aaa10b8c61e636062aaad11c2a26083406',
}

/** Published test vectors for key wrapping, key derivation and MACs, for any engine. */
export const publishedKeyVectors = (test: Test, engine: CryptoEngine): void => {
  const { name } = engine
  const open = (material: KeyMaterial) => rightOf(engine.open(material))

  for (const vector of KEY_WRAPS) {
    test(`${name}: a key is wrapped as in ${vector.title}`, async (t) => {
      const key = open(secret('CKK_AES', vector.key))
      const type = mechanism(vector.name)
      t.is(rightOf(await engine.wrap(key, type, hex(vector.payload))).toHex(), vector.wrapped)
      t.is(rightOf(await engine.unwrap(key, type, hex(vector.wrapped))).toHex(), vector.payload)
    })
  }

  test(`${name}: AES-CMAC matches RFC 4493`, async (t) => {
    const key = open(secret('CKK_AES', CMAC_KEY))
    for (const [length, mac] of CMACS) {
      const message = hex(CMAC_MESSAGE).subarray(0, length)
      t.is(rightOf(await engine.sign(key, mechanism('CKM_AES_CMAC'), message)).toHex(), mac)
    }
  })

  test(`${name}: triple DES matches SP 800-67 appendix B.1`, async (t) => {
    const key = open(secret('CKK_DES3', '0123456789abcdef23456789abcdef01456789abcdef0123'))
    const plaintext = hex('5468652071756663 6b2062726f776e20 666f78206a756d70')
    const ciphertext = rightOf(await engine.encrypt(key, mechanism('CKM_DES3_ECB'), plaintext))
    t.is(ciphertext.toHex(), 'a826fd8ce53b855fcce21c8112256fe668d5c05dd9b6b900')
  })

  for (const { title, prf, counterBits, key, fixedInput, derived } of DERIVATIONS) {
    test(`${name}: the counter KDF matches NIST's vectors: ${title}`, async (t) => {
      const fields: ReadonlyArray<CounterKdfField> = [counter(counterBits), { _tag: 'bytes', value: hex(fixedInput) }]
      const parameter: MechanismParameter = { _tag: 'counter-kdf', prf, fields }
      const type = mechanism('CKM_CLOUDHSM_SP800_108_COUNTER_KDF', parameter)
      t.is(rightOf(await engine.derive(open(key), type, derived.length / 2)).toHex(), derived)
    })
  }

  test(`${name}: ECDH gives the secret of RFC 5903 §8.1, and a shorter key drops the leading bytes`, async (t) => {
    const key = open({ _tag: 'ec-private', curve: 'secp256r1', scalar: hex(ECDH.scalar) })
    const bare = {
      _tag: 'ecdh',
      kdf: CKD.CKD_NULL,
      sharedData: new Uint8Array(0),
      publicData: hex(ECDH.point),
    } as const
    const derive = async (length: number) => engine.derive(key, mechanism('CKM_ECDH1_DERIVE', bare), length)
    t.is(rightOf(await derive(32)).toHex(), ECDH.secret)
    t.is(rightOf(await derive(16)).toHex(), ECDH.secret.slice(32))
    t.is(await codeOf(derive(33)), 'CKR_KEY_SIZE_RANGE')
  })

  test(`${name}: Ed25519ph matches RFC 8032 §7.3`, async (t) => {
    const parameter: MechanismParameter = { _tag: 'eddsa', prehash: true, context: new Uint8Array(0) }
    const type = mechanism('CKM_CLOUDHSM_EDDSA', parameter)
    const message = Uint8Array.of(0x61, 0x62, 0x63)
    const digest = rightOf(engine.digest({ type: CKM.CKM_SHA512, parameter: NO_PARAMETER }, message))
    const key = open({ _tag: 'ed25519-private', seed: hex(ED25519PH.seed) })
    const signature = rightOf(await engine.sign(key, type, digest))
    t.is(signature.toHex(), ED25519PH.signature)
    const half = engine.publicHalf({ _tag: 'ed25519-private', seed: hex(ED25519PH.seed) })
    t.is(half?._tag === 'ed25519-public' && half.publicKey.toHex(), ED25519PH.publicKey)
  })
}
