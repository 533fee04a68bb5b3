import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import { CKM, CKZ, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CryptoEngine, KeyMaterial } from '../../engine.ts'
import { HASHES, type HashName } from '../../hashes.ts'
import { bytes, type Check, mechanismWithHash, hashOf, opened, type Verdict, verifies } from './check.ts'
import type { WycheproofTest } from './file.ts'

const decrypts = async (
  engine: CryptoEngine,
  material: KeyMaterial,
  mechanism: Mechanism,
  { msg, ct, result }: WycheproofTest,
): Promise<Verdict> => {
  const key = opened(engine, material)
  if (key === undefined) return undefined
  const plaintext = await engine.decrypt(key, mechanism, bytes(ct))
  if (E.isRight(plaintext)) return result !== 'valid' || equalBytes(plaintext.right, bytes(msg))
  return plaintext.left._tag === 'CKR_MECHANISM_PARAM_INVALID' ? undefined : false
}

/** Checks decryption and, for a valid test, that the plaintext also encrypts to the ciphertext. */
const bothWays = async (
  engine: CryptoEngine,
  material: KeyMaterial,
  mechanism: Mechanism,
  test: WycheproofTest,
): Promise<Verdict> => {
  const isOpened = await decrypts(engine, material, mechanism, test)
  const key = opened(engine, material)
  if (key === undefined || isOpened !== true || test.result !== 'valid') return isOpened
  const sealed = await engine.encrypt(key, mechanism, bytes(test.msg))
  return E.isRight(sealed) && equalBytes(sealed.right, bytes(test.ct))
}

export const rsaPkcs1: Check = (engine, { privateKeyPkcs8 }, test) => {
  const material = { _tag: 'rsa-private', pkcs8: bytes(privateKeyPkcs8) } as const
  return decrypts(engine, material, { type: CKM.CKM_RSA_PKCS, parameter: NO_PARAMETER }, test)
}

export const rsaOaep: Check = async (engine, { sha, mgfSha, privateKeyPkcs8 }, test) => {
  const hash = hashOf(sha)
  const mgf = hashOf(mgfSha)
  if (hash === undefined || mgf === undefined) return undefined
  const parameter = {
    _tag: 'oaep',
    hash: HASHES[hash].mechanism,
    mgf: HASHES[mgf].mgf,
    source: CKZ.CKZ_DATA_SPECIFIED,
    sourceData: bytes(test.label),
  } as const
  const material = { _tag: 'rsa-private', pkcs8: bytes(privateKeyPkcs8) } as const
  return decrypts(engine, material, { type: CKM.CKM_RSA_PKCS_OAEP, parameter }, test)
}

const aes = (value: string | undefined): KeyMaterial => ({ _tag: 'secret', keyType: 'CKK_AES', value: bytes(value) })

export const aesGcm: Check = (engine, { tagSize }, test) => {
  const parameter = { _tag: 'gcm', iv: bytes(test.iv), aad: bytes(test.aad), tagBits: tagSize ?? 0 } as const
  const ct = `${test.ct ?? ''}${test.tag ?? ''}`
  return bothWays(engine, aes(test.key), { type: CKM.CKM_AES_GCM, parameter }, { ...test, ct })
}

export const aesCbc: Check = (engine, _group, test) => {
  const parameter = { _tag: 'iv', iv: bytes(test.iv) } as const
  return bothWays(engine, aes(test.key), { type: CKM.CKM_AES_CBC_PAD, parameter }, test)
}

/** Wycheproof also has truncated MACs, which CKM_…_HMAC and CKM_AES_CMAC never produce. */
export const hmac =
  (hash: HashName): Check =>
  async (engine, { tagSize }, { key, msg, tag }) => {
    if (tagSize !== HASHES[hash].bytes * 8) return undefined
    const material = { _tag: 'secret', keyType: 'CKK_GENERIC_SECRET', value: bytes(key) } as const
    return verifies(engine, material, mechanismWithHash('hmac', hash), bytes(msg), bytes(tag))
  }

export const aesCmac: Check = async (engine, { tagSize }, { key, msg, tag }) => {
  if (tagSize !== 128) return undefined
  const mechanism = { type: CKM.CKM_AES_CMAC, parameter: NO_PARAMETER }
  return verifies(engine, aes(key), mechanism, bytes(msg), bytes(tag))
}

/** Checks the mechanism and, for 256-bit keys, also the primitive that backups use. */
const keyWrap =
  (type: number): Check =>
  async (engine, { keySize }, { key: value, msg, ct }) => {
    const key = opened(engine, aes(value))
    if (key === undefined) return undefined
    const mechanism = { type, parameter: NO_PARAMETER }
    const unwrapped = await engine.unwrap(key, mechanism, bytes(ct))
    const isPrimitive = keySize === 256 && type === CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD
    if (isPrimitive && (engine.aesKeyUnwrapPadded(bytes(value), bytes(ct)) !== undefined) !== E.isRight(unwrapped)) {
      throw new Error('mechanism and primitive disagree')
    }
    if (E.isLeft(unwrapped) || !equalBytes(unwrapped.right, bytes(msg))) return false
    const wrapped = await engine.wrap(key, mechanism, bytes(msg))
    return E.isRight(wrapped) && equalBytes(wrapped.right, bytes(ct))
  }

export const aesWrap = keyWrap(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD)
export const aesWrapPadded = keyWrap(CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD)
