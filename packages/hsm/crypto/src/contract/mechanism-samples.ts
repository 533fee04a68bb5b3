import { CK_SP800_108_DKM_LENGTH_METHOD, CKD, CKM, type MechanismParameter, NO_PARAMETER } from '@hsmlab/pkcs11'
import { CURVE_NAMES } from '../der/ec-params.ts'
import { ML_DSA_PARAMETER_SETS } from '../der/ml-dsa-oids.ts'
import type { CryptoEngine, RsaKeyPair } from '../engine.ts'
import { HASHES } from '../hashes.ts'
import type { MechanismFacts } from '../mechanisms.ts'
import {
  ctr,
  ecPair,
  ed25519Pair,
  gcm,
  iv,
  mlDsaPair,
  OAEP_SHA256,
  type OpenPair,
  PSS_SHA256,
  rightOf,
  rsaPair,
  secretKey,
} from './test-keys.ts'

/** The generator of P-256, used as a well-known peer point. */
const PEER = Uint8Array.fromHex(
  '046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c2964fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5',
)

/** A valid parameter for a mechanism, or none if the parameter is optional. */
export const parameterFor = (facts: MechanismFacts): MechanismParameter => {
  const { algorithm, hash, parameterOptional } = facts
  if (parameterOptional) return NO_PARAMETER
  switch (facts.parameter) {
    case 'none':
    case 'eddsa':
      return NO_PARAMETER
    case 'iv':
      return iv(facts.keyTypes.includes('CKK_DES3') ? 8 : 16)
    case 'ctr':
      return ctr(32, 250)
    case 'gcm':
      return gcm(128, algorithm === 'aes-gcm-with-iv' ? 0 : 12)
    case 'oaep':
      return OAEP_SHA256
    case 'rsa-aes-wrap':
      return { ...OAEP_SHA256, _tag: 'rsa-aes-wrap', aesKeyBits: 256 }
    case 'pss':
      return hash === undefined
        ? PSS_SHA256
        : { _tag: 'pss', hash: HASHES[hash].mechanism, mgf: HASHES[hash].mgf, saltLength: HASHES[hash].bytes }
    case 'ecdh':
      return { _tag: 'ecdh', kdf: CKD.CKD_CLOUDHSM_X963_SHA256_KDF, sharedData: Uint8Array.of(1), publicData: PEER }
    case 'counter-kdf':
      return {
        _tag: 'counter-kdf',
        prf: CKM.CKM_SHA256_HMAC,
        fields: [
          { _tag: 'counter', widthBits: 32, littleEndian: false },
          { _tag: 'bytes', value: Uint8Array.of(1, 2, 3) },
          {
            _tag: 'dkm-length',
            method: CK_SP800_108_DKM_LENGTH_METHOD.CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS,
            widthBits: 32,
            littleEndian: false,
          },
        ],
      }
  }
}

/** The length of an ML-DSA µ, which is also short enough for RSA and the key wraps. */
const MESSAGE = Uint8Array.from({ length: 64 }, (_, i) => i)
/** An integer below every modulus of 2048 bits. */
const BLOCK = Uint8Array.from({ length: 256 }, (_, i) => i)

/** Valid input for a mechanism to sign, encrypt or wrap. */
export const inputFor = ({ algorithm, hash }: MechanismFacts): Uint8Array => {
  if (algorithm === 'rsa-raw') return BLOCK
  return algorithm === 'rsa-pss' && hash === undefined ? MESSAGE.subarray(0, 32) : MESSAGE
}

/** Test keys for a mechanism: one pair for each curve or parameter set. A secret key serves as both halves. */
export const mechanismKeys = (
  engine: CryptoEngine,
  rsaKey: RsaKeyPair,
): ((facts: MechanismFacts) => ReadonlyArray<OpenPair>) => {
  const secret = (...[keyType, length]: Parameters<typeof secretKey>): OpenPair => {
    const key = rightOf(engine.open(secretKey(keyType, length)))
    return { privateKey: key, publicKey: key }
  }
  const keys = {
    rsa: [rsaPair(engine, rsaKey)],
    ec: CURVE_NAMES.map((curve) => ecPair(engine, curve)),
    p256: [ecPair(engine, 'secp256r1'), ecPair(engine, 'secp256r1')],
    ed25519: [ed25519Pair(engine)],
    mlDsa: ML_DSA_PARAMETER_SETS.map((parameterSet) => mlDsaPair(engine, parameterSet)),
    aes: [secret('CKK_AES', 16), secret('CKK_AES', 24), secret('CKK_AES', 32)],
    des3: [secret('CKK_DES3', 24)],
    generic: [secret('CKK_GENERIC_SECRET', 48), secret('CKK_GENERIC_SECRET', 200)],
  }
  return ({ algorithm, keyTypes }) => {
    const [keyType] = keyTypes
    if (algorithm === 'eddsa') return keys.ed25519
    if (algorithm === 'ecdh') return keys.p256
    if (keyType === undefined) return []
    switch (keyType) {
      case 'CKK_RSA':
        return keys.rsa
      case 'CKK_EC':
        return keys.ec
      case 'CKK_CLOUDHSM_ML_DSA':
        return keys.mlDsa
      case 'CKK_AES':
        return keys.aes
      case 'CKK_DES3':
        return keys.des3
      case 'CKK_GENERIC_SECRET':
        return keys.generic
    }
  }
}
