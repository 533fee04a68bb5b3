import test from 'ava'
import { CKF, CKM } from '@hsmlab/pkcs11'
import {
  checkMechanism,
  allowsKeySize,
  mechanismFacts,
  mechanismInfo,
  MECHANISMS,
  mechanismTypes,
  prehashed,
  weakHashUnderCurve,
} from '../src/index.ts'

test('the table has no duplicate mechanism', (t) => {
  t.is(new Set(MECHANISMS.map(({ type }) => type)).size, MECHANISMS.length)
  t.is(MECHANISMS.length, 59)
})

test('the info for P-256 signing has the curve flags, the key sizes and the hardware flag', (t) => {
  t.deepEqual(mechanismInfo(CKM.CKM_ECDSA), {
    minKeySize: 224,
    maxKeySize: 521,
    flags: CKF.CKF_HW | CKF.CKF_SIGN | CKF.CKF_VERIFY | CKF.CKF_EC_F_P | CKF.CKF_EC_NAMEDCURVE | CKF.CKF_EC_UNCOMPRESS,
  })
})

test('AES sizes are in bytes, RSA sizes in bits', (t) => {
  t.deepEqual(mechanismInfo(CKM.CKM_AES_KEY_GEN), {
    minKeySize: 16,
    maxKeySize: 32,
    flags: CKF.CKF_HW | CKF.CKF_GENERATE,
  })
  t.deepEqual(mechanismInfo(CKM.CKM_RSA_PKCS_KEY_PAIR_GEN), {
    minKeySize: 2048,
    maxKeySize: 4096,
    flags: CKF.CKF_HW | CKF.CKF_GENERATE_KEY_PAIR,
  })
})

test('digests need no key and no hardware', (t) => {
  t.deepEqual(mechanismInfo(CKM.CKM_SHA256), { minKeySize: 0, maxKeySize: 0, flags: CKF.CKF_DIGEST })
})

test('in FIPS mode CKM_RSA_PKCS can sign but not encrypt', (t) => {
  t.like(checkMechanism(CKM.CKM_RSA_PKCS, 'FIPS', 'CKK_RSA', 'decrypt'), { _tag: 'CKR_MECHANISM_INVALID' })
  t.is(checkMechanism(CKM.CKM_RSA_PKCS, 'NON_FIPS', 'CKK_RSA', 'decrypt'), undefined)
  t.is(checkMechanism(CKM.CKM_RSA_PKCS, 'FIPS', 'CKK_RSA', 'sign'), undefined)
})

test('an unknown mechanism has no info and is always refused', (t) => {
  t.is(mechanismInfo(CKM.CKM_CAMELLIA_ECB), undefined)
  t.like(checkMechanism(CKM.CKM_CAMELLIA_ECB, 'NON_FIPS', 'CKK_AES', 'decrypt'), { _tag: 'CKR_MECHANISM_INVALID' })
})

test('a key of the wrong type for a mechanism is reported as inconsistent', (t) => {
  t.like(checkMechanism(CKM.CKM_ECDSA, 'FIPS', 'CKK_RSA', 'sign'), { _tag: 'CKR_KEY_TYPE_INCONSISTENT' })
  t.is(checkMechanism(CKM.CKM_SHA256, 'FIPS', undefined, 'digest'), undefined)
})

test('FIPS mode refuses every function of some mechanisms', (t) => {
  const refused = MECHANISMS.filter(
    ({ functions, refusedInFips }) => functions.length > 0 && functions.every((each) => refusedInFips.includes(each)),
  )
  t.deepEqual(
    refused.map(({ name }) => name),
    ['CKM_DES3_KEY_GEN', 'CKM_CLOUDHSM_EDDSA'],
  )
})

test('the standard PKCS#11 AES key wraps are listed but refused', (t) => {
  for (const type of [CKM.CKM_AES_KEY_WRAP, CKM.CKM_AES_KEY_WRAP_PAD]) {
    t.true(mechanismTypes().includes(type))
    t.like(checkMechanism(type, 'NON_FIPS', 'CKK_AES', 'wrap'), { _tag: 'CKR_MECHANISM_INVALID' })
  }
})

test('FIPS mode allows 3DES decryption but not encryption or key generation', (t) => {
  t.like(checkMechanism(CKM.CKM_DES3_KEY_GEN, 'FIPS', 'CKK_DES3', 'generate'), { _tag: 'CKR_FUNCTION_FAILED' })
  for (const type of [CKM.CKM_DES3_ECB, CKM.CKM_DES3_CBC, CKM.CKM_DES3_CBC_PAD]) {
    t.is(checkMechanism(type, 'FIPS', 'CKK_DES3', 'decrypt'), undefined)
    t.like(checkMechanism(type, 'FIPS', 'CKK_DES3', 'encrypt'), { _tag: 'CKR_MECHANISM_INVALID' })
    t.is(checkMechanism(type, 'NON_FIPS', 'CKK_DES3', 'encrypt'), undefined)
  }
})

test('RSA keys come in steps of 256 bits, AES keys in steps of 8 bytes', (t) => {
  const sizes = [1024, 2048, 2176, 2304, 4096, 4352]
  const taken = sizes.filter((size) => allowsKeySize(CKM.CKM_RSA_X9_31_KEY_PAIR_GEN, size))
  t.deepEqual(taken, [2048, 2304, 4096])
  t.deepEqual(
    [8, 16, 20, 24, 32, 40].filter((size) => allowsKeySize(CKM.CKM_AES_KEY_GEN, size)),
    [16, 24, 32],
  )
  t.true(allowsKeySize(CKM.CKM_DES3_KEY_GEN, 24))
  t.false(allowsKeySize(CKM.CKM_DES3_KEY_GEN, 16))
  t.false(allowsKeySize(CKM.CKM_DES2_KEY_GEN, 16))
})

test("data limits match CloudHSM's table", (t) => {
  const limits = ['CKM_SHA_1_HMAC', 'CKM_SHA224_HMAC', 'CKM_SHA512_HMAC', 'CKM_AES_CBC', 'CKM_AES_GCM'] as const
  t.deepEqual(
    limits.map((name) => mechanismFacts(CKM[name])?.limitBytes),
    [16_288, 16_256, 16_224, 16_272, 16_224],
  )
  t.is(mechanismFacts(CKM.CKM_ECDSA_SHA256)?.limitBytes, undefined)
})

test('only AES-GCM, key wraps and the mechanisms for precomputed digests are single-part', (t) => {
  const single = MECHANISMS.filter(({ parts }) => parts === 'single').map(({ name }) => name)
  t.deepEqual(single, [
    'CKM_RSA_PKCS',
    'CKM_RSA_PKCS_PSS',
    'CKM_RSA_PKCS_OAEP',
    'CKM_RSA_AES_KEY_WRAP',
    'CKM_ECDSA',
    'CKM_CLOUDHSM_ML_DSA',
    'CKM_CLOUDHSM_EXT_MU_ML_DSA',
    'CKM_AES_GCM',
    'CKM_CLOUDHSM_AES_GCM',
    'CKM_AES_KEY_WRAP',
    'CKM_AES_KEY_WRAP_PAD',
    'CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD',
    'CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD',
    'CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD',
  ])
})

test('a hash weaker than the curve is reported with both strengths', (t) => {
  t.deepEqual(weakHashUnderCurve(CKM.CKM_ECDSA_SHA1, 'secp256r1'), { digestBits: 80, keyBits: 128 })
  t.deepEqual(weakHashUnderCurve(CKM.CKM_ECDSA_SHA256, 'secp384r1'), { digestBits: 128, keyBits: 192 })
  t.is(weakHashUnderCurve(CKM.CKM_ECDSA_SHA384, 'secp384r1'), undefined)
  t.is(weakHashUnderCurve(CKM.CKM_ECDSA, 'secp521r1'), undefined)
  t.is(weakHashUnderCurve(CKM.CKM_SHA1_RSA_PKCS, 'secp256r1'), undefined)
})

test('a hash-and-sign mechanism splits into its hash and the mechanism for precomputed digests', (t) => {
  t.deepEqual(prehashed(CKM.CKM_ECDSA_SHA384), { hash: 'SHA-384', type: CKM.CKM_ECDSA })
  t.deepEqual(prehashed(CKM.CKM_SHA1_RSA_PKCS), { hash: 'SHA-1', type: CKM.CKM_RSA_PKCS })
  t.deepEqual(prehashed(CKM.CKM_SHA224_RSA_PKCS_PSS), { hash: 'SHA-224', type: CKM.CKM_RSA_PKCS_PSS })
  for (const type of [CKM.CKM_ECDSA, CKM.CKM_SHA256_HMAC, CKM.CKM_SHA256, CKM.CKM_AES_CBC]) {
    t.is(prehashed(type), undefined)
  }
})

test("the counter KDF is listed only under CloudHSM's number, and accepted under both", (t) => {
  const unlisted = MECHANISMS.map(({ type }) => type).filter((type) => !mechanismTypes().includes(type))
  t.deepEqual(unlisted, [0x3ac])
  for (const type of [0x3ac, 0x80000001]) t.is(checkMechanism(type, 'FIPS', 'CKK_AES', 'derive'), undefined)
})
