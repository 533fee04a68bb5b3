import { fc } from '@fast-check/ava'
import {
  bytesToNumber,
  CURVE_NAMES,
  CURVES,
  HASH_NAMES,
  HASHES,
  type KeyMaterial,
  type MechanismFacts,
  ML_DSA_PARAMETER_SETS,
  numberToBytes,
} from '@hsmlab/crypto'
import { nobleEngine, RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { CKD, CKM, type CounterKdfField, CKZ, type MechanismParameter, NO_PARAMETER } from '@hsmlab/pkcs11'
import { systemRandom } from '../../src/index.ts'

/** Covers all lengths evenly, because fast-check's default size stops near 10. */
export const bytes = (maxLength: number, minLength = 0) => fc.uint8Array({ minLength, maxLength, size: 'max' })

const points = nobleEngine({ random: systemRandom })

const secret = (keyType: 'CKK_AES' | 'CKK_DES3' | 'CKK_GENERIC_SECRET', value: fc.Arbitrary<Uint8Array>) =>
  value.map((drawn): KeyMaterial => ({ _tag: 'secret', keyType, value: drawn }))

const ecPrivate = fc.constantFrom(...CURVE_NAMES).chain((curve) => {
  const { bytes: width, n } = CURVES[curve]
  return bytes(width + 8, width + 8).map((drawn): KeyMaterial => {
    const scalar = numberToBytes((bytesToNumber(drawn) % (n - 1n)) + 1n, width)
    return { _tag: 'ec-private', curve, scalar }
  })
})

const seed = bytes(32, 32)

const AES = secret(
  'CKK_AES',
  fc.constantFrom(16, 24, 32).chain((length) => bytes(length, length)),
)
const GENERIC = secret('CKK_GENERIC_SECRET', bytes(300, 1))

/** A secret key, or the private half of a pair, for the mechanism. */
export const materialFor = ({ algorithm, keyTypes }: MechanismFacts): fc.Arbitrary<KeyMaterial> => {
  if (algorithm === 'eddsa') return seed.map((drawn) => ({ _tag: 'ed25519-private', seed: drawn }))
  if (algorithm === 'counter-kdf') return fc.oneof(AES, GENERIC)
  switch (keyTypes[0]) {
    case 'CKK_AES':
      return AES
    case 'CKK_DES3':
      return secret('CKK_DES3', bytes(24, 24))
    case 'CKK_EC':
      return ecPrivate
    case 'CKK_RSA':
      return fc.constantFrom(...RSA_FIXTURES).map(({ pkcs8 }) => ({ _tag: 'rsa-private', pkcs8 }))
    case 'CKK_CLOUDHSM_ML_DSA':
      return fc
        .tuple(fc.constantFrom(...ML_DSA_PARAMETER_SETS), seed)
        .map(([parameterSet, drawn]) => ({ _tag: 'ml-dsa-private', parameterSet, seed: drawn }))
    default:
      return GENERIC
  }
}

const hash = fc.constantFrom(...HASH_NAMES).map((name) => HASHES[name])

const oaep = fc.tuple(hash, bytes(20)).map(([{ mechanism, mgf }, sourceData]) => ({
  hash: mechanism,
  mgf,
  source: CKZ.CKZ_DATA_SPECIFIED,
  sourceData,
}))

const field: fc.Arbitrary<CounterKdfField> = fc.oneof(
  bytes(20).map((value) => ({ _tag: 'bytes', value }) as const),
  fc.record({
    _tag: fc.constant('dkm-length' as const),
    method: fc.constantFrom(1, 1, 1, 2),
    widthBits: fc.constantFrom(8, 16, 32, 64, 24),
    littleEndian: fc.boolean(),
  }),
)
const counter: fc.Arbitrary<CounterKdfField> = fc.record({
  _tag: fc.constant('counter' as const),
  widthBits: fc.constantFrom(16, 32, 8),
  littleEndian: fc.boolean(),
})

const peer = fc
  .constantFrom(...CURVE_NAMES)
  .map((curve) => points.generateEc(curve).point)
  .filter((point) => point.length > 0)

/** Mostly valid parameters, and occasionally invalid ones. */
export const parameterFor = (facts: MechanismFacts): fc.Arbitrary<MechanismParameter> => {
  const block = facts.keyTypes.includes('CKK_DES3') ? 8 : 16
  const good = (): fc.Arbitrary<MechanismParameter> => {
    switch (facts.parameter) {
      case 'none':
        return fc.constant(NO_PARAMETER)
      case 'iv':
        return facts.parameterOptional
          ? fc.constant({ _tag: 'iv', iv: new Uint8Array(8).fill(0xa6) })
          : fc
              .constantFrom(block, block, block, 15)
              .chain((length) => bytes(length, length).map((iv) => ({ _tag: 'iv', iv })))
      case 'ctr':
        return fc.record({
          _tag: fc.constant('ctr' as const),
          counterBits: fc.integer({ min: 1, max: 128 }),
          counterBlock: bytes(16, 16),
        })
      case 'gcm':
        return fc.record({
          _tag: fc.constant('gcm' as const),
          iv: facts.algorithm === 'aes-gcm-with-iv' ? fc.constant(new Uint8Array(0)) : bytes(20, 7),
          aad: bytes(40),
          tagBits: fc.constantFrom(32, 64, 96, 104, 112, 120, 128, 90),
        })
      case 'oaep':
        return oaep.map((fields) => ({ _tag: 'oaep', ...fields }))
      case 'rsa-aes-wrap':
        return fc
          .tuple(oaep, fc.constantFrom(128, 192, 256, 100))
          .map(([fields, aesKeyBits]) => ({ _tag: 'rsa-aes-wrap', ...fields, aesKeyBits }))
      case 'pss':
        return fc
          .tuple(
            facts.hash === undefined ? hash : fc.constant(HASHES[facts.hash]),
            hash,
            fc.integer({ min: 0, max: 230 }),
          )
          .map(([{ mechanism }, { mgf }, saltLength]) => ({ _tag: 'pss', hash: mechanism, mgf, saltLength }))
      case 'eddsa':
        return fc.constant({ _tag: 'eddsa', prehash: true, context: new Uint8Array(0) })
      case 'ecdh':
        return fc.record({
          _tag: fc.constant('ecdh' as const),
          kdf: fc.constantFrom(...Object.values(CKD)),
          sharedData: fc.oneof(fc.constant(new Uint8Array(0)), bytes(40)),
          publicData: peer,
        })
      case 'counter-kdf':
        return fc
          .tuple(fc.array(field, { maxLength: 3 }), counter, fc.array(field, { maxLength: 3 }))
          .chain(([before, one, after]) =>
            fc
              .constantFrom(
                CKM.CKM_AES_CMAC,
                CKM.CKM_SHA_1_HMAC,
                CKM.CKM_SHA256_HMAC,
                CKM.CKM_SHA512_HMAC,
                CKM.CKM_SHA256,
              )
              .map((prf) => ({ _tag: 'counter-kdf', prf, fields: [...before, one, ...after] })),
          )
    }
  }
  return facts.parameterOptional ? fc.oneof(fc.constant(NO_PARAMETER), good()) : good()
}
