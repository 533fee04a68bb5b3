import { CK_SP800_108_DKM_LENGTH_METHOD, CKD, CKM, type CounterKdfField, type MechanismParameter } from '@hsmlab/pkcs11'
import type { KeyMaterial } from '../engine.ts'
import { materialOf, wrappedForm } from '../key-forms.ts'
import type { EngineUnderTest } from './engine.ts'
import {
  codeOf,
  ecPair,
  ed25519Pair,
  gcm,
  iv,
  mechanism,
  mlDsaPair,
  OAEP_SHA256,
  rightOf,
  rsaPair,
  secretKey,
} from './test-keys.ts'
import type { Test } from './test-face.ts'

const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(7)
const EMPTY = new Uint8Array(0)
const GOOD_IV: MechanismParameter = { _tag: 'iv', iv: new Uint8Array(8).fill(0xa6) }

/** Tests which wrap and derive inputs an engine accepts, and the error codes for the others. */
export const keyRules = (test: Test, { engine, rsaKey }: EngineUnderTest): void => {
  const { name } = engine
  const aes = rightOf(engine.open(secretKey('CKK_AES', 32)))
  const generic = rightOf(engine.open(secretKey('CKK_GENERIC_SECRET', 32)))
  const ec = ecPair(engine, 'secp256r1')
  const rsa = rsaPair(engine, rsaKey)

  test(`${name}: AES key wraps accept no IV, or the default IV of RFC 3394 where it applies`, async (t) => {
    const wrapped = async (...type: Parameters<typeof mechanism>) =>
      codeOf(engine.wrap(aes, mechanism(...type), bytes(16)))
    for (const type of ['CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD', 'CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD'] as const) {
      t.is(await wrapped(type), 'CKR_OK')
      t.is(await wrapped(type, GOOD_IV), 'CKR_OK')
      t.is(await wrapped(type, iv(8)), 'CKR_MECHANISM_PARAM_INVALID')
    }
    t.is(await wrapped('CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD', GOOD_IV), 'CKR_MECHANISM_PARAM_INVALID')
  })

  test(`${name}: an AES key wrap accepts only lengths that its padding allows`, async (t) => {
    const cases = [
      ['CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD', [8, 20], [16, 24, 800], [16, 25]],
      ['CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD', [7], [8, 9, 16, 1217], [16, 25]],
      ['CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD', [0], [1, 7, 8, 9, 1217], [8, 17]],
    ] as const
    for (const [type, refused, taken, noWraps] of cases) {
      for (const length of refused) {
        t.is(await codeOf(engine.wrap(aes, mechanism(type), bytes(length))), 'CKR_KEY_SIZE_RANGE', `${type} ${length}`)
      }
      for (const length of taken) {
        const wrapped = rightOf(await engine.wrap(aes, mechanism(type), bytes(length)))
        t.deepEqual([...rightOf(await engine.unwrap(aes, mechanism(type), wrapped))], [...bytes(length)])
      }
      for (const length of noWraps) {
        t.is(await codeOf(engine.unwrap(aes, mechanism(type), bytes(length))), 'CKR_WRAPPED_KEY_LEN_RANGE')
      }
    }
  })

  test(`${name}: the vendor's padded wrap applies PKCS#5 padding before RFC 3394`, async (t) => {
    const [noPad, pkcs5] = [
      mechanism('CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD'),
      mechanism('CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD'),
    ]
    const padded = Uint8Array.of(...bytes(16), ...new Uint8Array(8).fill(8))
    const wrapped = rightOf(await engine.wrap(aes, noPad, padded))
    t.deepEqual([...rightOf(await engine.wrap(aes, pkcs5, bytes(16)))], [...wrapped])
    const badPadding = rightOf(await engine.wrap(aes, noPad, Uint8Array.of(...bytes(16), ...new Uint8Array(8).fill(9))))
    t.is(await codeOf(engine.unwrap(aes, pkcs5, badPadding)), 'CKR_WRAPPED_KEY_INVALID')
  })

  test(`${name}: the vendor's AES-GCM generates the IV and prepends it`, async (t) => {
    const own = mechanism('CKM_CLOUDHSM_AES_GCM', gcm(128, 0))
    t.is(
      await codeOf(engine.encrypt(aes, mechanism('CKM_CLOUDHSM_AES_GCM', gcm(128)), bytes(9))),
      'CKR_MECHANISM_PARAM_INVALID',
    )
    const [one, other] = [
      rightOf(await engine.encrypt(aes, own, bytes(9))),
      rightOf(await engine.encrypt(aes, own, bytes(9))),
    ]
    t.is(one.length, 12 + 9 + 16)
    t.notDeepEqual([...one.subarray(0, 12)], [...other.subarray(0, 12)])
    const parameter = { ...gcm(128, 0), iv: one.subarray(0, 12) } as MechanismParameter
    const usual = mechanism('CKM_AES_GCM', parameter)
    t.deepEqual([...rightOf(await engine.decrypt(aes, usual, one.subarray(12)))], [...bytes(9)])
    t.is(await codeOf(engine.decrypt(aes, own, bytes(11))), 'CKR_ENCRYPTED_DATA_LEN_RANGE')
  })

  test(`${name}: all invalid RSA-AES wrapped keys give the same error`, async (t) => {
    const of = (aesKeyBits: number) =>
      mechanism('CKM_RSA_AES_KEY_WRAP', { ...OAEP_SHA256, _tag: 'rsa-aes-wrap', aesKeyBits })
    const wrapped = rightOf(await engine.wrap(rsa.publicKey, of(256), bytes(100)))
    t.is(wrapped.length, 256 + 8 + 104)
    for (const at of [0, 200, 255, 256, 300]) {
      const altered = Uint8Array.from(wrapped)
      altered[at] = (altered[at] ?? 0) ^ 1
      t.is(await codeOf(engine.unwrap(rsa.privateKey, of(256), altered)), 'CKR_WRAPPED_KEY_INVALID', `byte ${at}`)
    }
    t.is(await codeOf(engine.unwrap(rsa.privateKey, of(128), wrapped)), 'CKR_WRAPPED_KEY_INVALID')
    t.is(await codeOf(engine.unwrap(rsa.privateKey, of(256), wrapped.subarray(0, 264))), 'CKR_WRAPPED_KEY_LEN_RANGE')
    t.is(await codeOf(engine.wrap(rsa.publicKey, of(512), bytes(100))), 'CKR_MECHANISM_PARAM_INVALID')
  })

  test(`${name}: a key is unchanged after wrapping and unwrapping`, async (t) => {
    const { scalar } = engine.generateEc('secp384r1')
    const materials: ReadonlyArray<readonly [KeyMaterial, Parameters<typeof materialOf>[0]]> = [
      [secretKey('CKK_DES3', 24), { keyClass: 'CKO_SECRET_KEY', keyType: 'CKK_DES3' }],
      [
        { _tag: 'rsa-private', pkcs8: rsaKey.pkcs8 },
        { keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_RSA' },
      ],
      [
        { _tag: 'ec-private', curve: 'secp384r1', scalar },
        { keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_EC' },
      ],
      [
        { _tag: 'ed25519-private', seed: bytes(32) },
        { keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_EC' },
      ],
    ]
    const type = mechanism('CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD')
    for (const [material, form] of materials) {
      const wrapped = rightOf(await engine.wrap(aes, type, wrappedForm(material) ?? EMPTY))
      t.deepEqual(materialOf(form, rightOf(await engine.unwrap(aes, type, wrapped))), material, material._tag)
    }
  })

  test(`${name}: ECDH requires a point on the key's curve and a supported KDF`, async (t) => {
    const { point } = engine.generateEc('secp256r1')
    const off = Uint8Array.from(point)
    off[64] = (off[64] ?? 0) ^ 1
    const derived = async (kdf: number, publicData: Uint8Array, sharedData: Uint8Array = EMPTY) => {
      const parameter = { _tag: 'ecdh', kdf, sharedData, publicData } as const
      return codeOf(engine.derive(ec.privateKey, mechanism('CKM_ECDH1_DERIVE', parameter), 32))
    }
    t.is(await derived(CKD.CKD_CLOUDHSM_X963_SHA512_KDF, point), 'CKR_OK')
    t.is(await derived(CKD.CKD_SHA256_KDF, Uint8Array.of(4, 65, ...point)), 'CKR_OK')
    t.is(await derived(CKD.CKD_SHA256_KDF, off), 'CKR_PUBLIC_KEY_INVALID')
    t.is(await derived(CKD.CKD_SHA256_KDF, engine.generateEc('secp256k1').point), 'CKR_PUBLIC_KEY_INVALID')
    t.is(await derived(CKD.CKD_SHA256_KDF, EMPTY), 'CKR_PUBLIC_KEY_INVALID')
    t.is(await derived(CKD.CKD_CPDIVERSIFY_KDF, point), 'CKR_MECHANISM_PARAM_INVALID')
    t.is(await derived(CKD.CKD_NULL, point, bytes(1)), 'CKR_MECHANISM_PARAM_INVALID')
  })

  test(`${name}: the counter KDF requires exactly one counter, and field lengths that CloudHSM supports`, async (t) => {
    const counter = (widthBits: number): CounterKdfField => ({ _tag: 'counter', widthBits, littleEndian: false })
    const length = (widthBits: number, method: number): CounterKdfField => ({
      _tag: 'dkm-length',
      method,
      widthBits,
      littleEndian: false,
    })
    const { CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS: keys, CK_SP800_108_DKM_LENGTH_SUM_OF_SEGMENTS: segments } =
      CK_SP800_108_DKM_LENGTH_METHOD
    const derived = async (fields: ReadonlyArray<CounterKdfField>, prf: number = CKM.CKM_SHA256_HMAC, key = aes) => {
      const type = mechanism('CKM_SP800_108_COUNTER_KDF', { _tag: 'counter-kdf', prf, fields })
      return codeOf(engine.derive(key, type, 32))
    }
    t.is(await derived([counter(16), length(16, keys)]), 'CKR_OK')
    t.is(await derived([length(64, keys), { _tag: 'bytes', value: bytes(3) }, counter(32)]), 'CKR_OK')
    for (const fields of [
      [],
      [counter(32), counter(32)],
      [counter(24)],
      [counter(32), length(24, keys)],
      [counter(32), length(8, keys)],
      [counter(32), length(32, segments)],
    ]) {
      t.is(await derived(fields), 'CKR_MECHANISM_PARAM_INVALID', JSON.stringify(fields))
    }
    t.is(await derived([counter(32)], CKM.CKM_SHA256), 'CKR_MECHANISM_PARAM_INVALID')
    t.is(await derived([counter(32)], CKM.CKM_AES_CMAC), 'CKR_OK')
    t.is(await derived([counter(32)], CKM.CKM_AES_CMAC, generic), 'CKR_KEY_TYPE_INCONSISTENT')
  })

  test(`${name}: Ed25519ph takes a digest and no context, and ML-DSA takes a µ`, async (t) => {
    const ed25519 = ed25519Pair(engine)
    const signed = async (parameter: MechanismParameter, length: number) =>
      codeOf(engine.sign(ed25519.privateKey, mechanism('CKM_CLOUDHSM_EDDSA', parameter), bytes(length)))
    t.is(await signed({ _tag: 'none' }, 16_000), 'CKR_OK')
    t.is(await signed({ _tag: 'none' }, 16_001), 'CKR_DATA_LEN_RANGE')
    t.is(await signed({ _tag: 'eddsa', prehash: true, context: EMPTY }, 64), 'CKR_OK')
    t.is(await signed({ _tag: 'eddsa', prehash: true, context: EMPTY }, 63), 'CKR_DATA_LEN_RANGE')
    t.is(await signed({ _tag: 'eddsa', prehash: true, context: bytes(1) }, 64), 'CKR_MECHANISM_PARAM_INVALID')
    t.is(await signed({ _tag: 'eddsa', prehash: false, context: EMPTY }, 64), 'CKR_MECHANISM_PARAM_INVALID')
    const mlDsa = mlDsaPair(engine, 'ML-DSA-44')
    const mu = mechanism('CKM_CLOUDHSM_EXT_MU_ML_DSA')
    t.is(await codeOf(engine.sign(mlDsa.privateKey, mu, bytes(63))), 'CKR_DATA_LEN_RANGE')
    t.is(await codeOf(engine.verify(mlDsa.publicKey, mu, bytes(64), bytes(2419))), 'CKR_SIGNATURE_LEN_RANGE')
  })
}
