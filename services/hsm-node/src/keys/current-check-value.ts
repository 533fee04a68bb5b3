import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import { checkValue, type CryptoEngine, curveOfEcParams, ecPointOf, ed25519OfSpki } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import type { FixedAttributes, KeyRecord } from '@hsmlab/domain/hsm'
import { wipe } from './key-material.ts'
import type { MaskingKey } from './masking-key.ts'

/**
 * Releases up to 0.4.0 stored a check value for key pairs that is not AWS's. A record cannot be corrected: its fixed attributes are sealed
 * with the key, and identify it among its replicas in logs, backups and clones. So HSMs compute a pair's check value when they show it.
 */

type Needs = Readonly<{
  log: Readonly<{ state: Readonly<{ keys: Readonly<{ get: (handle: KeyHandle) => KeyRecord | undefined }> }> }>
  maskingKey: () => MaskingKey | undefined
  engine: CryptoEngine
}>
type Key = Readonly<{ handle?: KeyHandle; fixed: FixedAttributes }>
type PublicKey = Parameters<typeof checkValue>[0]

const computed = new WeakMap<FixedAttributes, Base64>()

/** Both keys of an RSA, EC or Ed25519 pair have the public key among their attributes. */
const publicKeyIn = (fixed: FixedAttributes): PublicKey | undefined => {
  const { CKA_MODULUS, CKA_PUBLIC_EXPONENT, CKA_EC_PARAMS, CKA_EC_POINT } = fixed
  if (CKA_MODULUS !== undefined && CKA_PUBLIC_EXPONENT !== undefined) {
    return { _tag: 'rsa-public', modulus: fromBase64(CKA_MODULUS), publicExponent: fromBase64(CKA_PUBLIC_EXPONENT) }
  }
  if (CKA_EC_PARAMS === undefined || CKA_EC_POINT === undefined) return undefined
  const [curve, encoded] = [curveOfEcParams(fromBase64(CKA_EC_PARAMS)), fromBase64(CKA_EC_POINT)]
  if (curve === undefined) {
    const publicKey = ed25519OfSpki(encoded)
    return publicKey && { _tag: 'ed25519-public', publicKey }
  }
  const point = ecPointOf(encoded)
  return point && { _tag: 'ec-public', curve, point }
}

/** Deriving an ML-DSA public key takes milliseconds, so this prefers the pair's public key, whose handle is one lower. */
const unsealedPublicKey = (core: Needs, record: KeyRecord): PublicKey | undefined => {
  const before = core.log.state.keys.get((record.handle - 1) as KeyHandle)
  const isSamePair =
    before?.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY' && before.fixed.CKA_CHECK_VALUE === record.fixed.CKA_CHECK_VALUE
  const material = core.maskingKey()?.unmask(isSamePair ? before : record)
  if (material === undefined) return undefined
  const publicKey = core.engine.publicHalf(material)
  wipe(material)
  return publicKey
}

/** CKA_CHECK_VALUE as clients see it. Secret keys and session keys have the right value in their attributes. */
const currentCheckValue = (core: Needs, { handle, fixed }: Key): Base64 | undefined => {
  if (fixed.CKA_CLASS === 'CKO_SECRET_KEY' || !fixed.CKA_TOKEN) return fixed.CKA_CHECK_VALUE
  const known = computed.get(fixed)
  if (known !== undefined) return known
  const record = handle === undefined ? undefined : core.log.state.keys.get(handle)
  const publicKey = publicKeyIn(fixed) ?? (record && unsealedPublicKey(core, record))
  const bytes = publicKey && checkValue(publicKey)
  if (bytes === undefined) return fixed.CKA_CHECK_VALUE
  const value = toBase64(bytes)
  computed.set(fixed, value)
  return value
}

/** The key with the check value that clients see. The result is only for reading attributes, because it no longer matches its seal. */
export const withCurrentCheckValue = <K extends Key>(core: Needs, key: K): K => {
  const CKA_CHECK_VALUE = currentCheckValue(core, key)
  const isStored = CKA_CHECK_VALUE === undefined || CKA_CHECK_VALUE === key.fixed.CKA_CHECK_VALUE
  return isStored ? key : { ...key, fixed: { ...key.fixed, CKA_CHECK_VALUE } }
}
