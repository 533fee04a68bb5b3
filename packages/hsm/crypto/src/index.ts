export { openBackup, persistentBackupKey, sealBackup } from './backup-key.ts'
export { bytesToNumber, numberToBytes } from './bytes.ts'
export { certificateCheckValue, checkValue } from './check-value.ts'

export { type Curve, CURVES } from './curves.ts'
export { ecPkcs8, ecSec1, ecSpki } from './der/ec-keys.ts'
export { ecdsaSignatureOf, ecdsaSigValue } from './der/ecdsa-signature.ts'
export { CURVE_NAMES, curveOfEcParams, ecParams } from './der/ec-params.ts'
export { ecPointAttribute, ecPointOf, isPointOn } from './der/ec-point.ts'
export { ed25519OfSpki, ed25519Params, ed25519Spki, isEd25519Params } from './der/ed25519-keys.ts'
export { ecReferenceKey, type KeyReference, referenceInfo, rsaReferenceKey } from './der/key-reference.ts'

export { ML_DSA_PARAMETER_SETS } from './der/ml-dsa-oids.ts'
export { readPrivateKeyInfo } from './der/key-info.ts'
export { rsaParts, rsaPkcs8, rsaPublicKey, rsaPublicParts, rsaSpki } from './der/rsa-keys.ts'
export type {
  AesGcm,
  CryptoEngine,
  CryptoResult,
  CurveName,
  EcKeyPair,
  Ed25519KeyPair,
  KeyMaterial,
  MlDsaParameterSet,
  OpenKey,
  Primitives,
  RsaKeyPair,
  RunningHash,
  X25519KeyPair,
} from './engine.ts'
export { HASH_NAMES, HASHES, hashOfMechanism, hashOfMgf, type HashName } from './hashes.ts'
export { decodeKeyMaterial, encodeKeyMaterial } from './key-codec.ts'
export { curveFault, keyFault, RSA_PRIVATE_BITS_MIN, rsaSizeFault } from './key-fault.ts'
export { type KeyForm, materialOf, publicForm, wrappedForm } from './key-forms.ts'
export { openMaskedObject, sealMaskedObject } from './masked-object.ts'
export {
  checkMechanism,
  allowsKeySize,
  type ClusterMode,
  mechanismInfo,
  type MechanismInfo,
  mechanismTypes,
  NON_FIPS_HINT,
  prehashed,
  unknownMechanism,
  weakDigestUnderCurve,
  type WeakHash,
  weakHashUnderCurve,
} from './mechanism-rules.ts'
export {
  type Algorithm,
  type KeyTypeName,
  type MechanismFacts,
  mechanismFacts,
  type MechanismFunction,
  MECHANISMS,
  takesParameter,
} from './mechanisms.ts'
export { modularInverse, modularPower } from './modular.ts'
export { type Channel, channel, type ChannelEnv, FRAME_OVERHEAD_BYTES } from './noise/channel.ts'
export type { Checksum } from './noise/clear-cipher.ts'
export { handshake } from './noise/handshake.ts'
export {
  isPassword,
  noOnesVerifier,
  PASSWORD_ITERATIONS_DEFAULT,
  PASSWORD_SALT_BYTES,
  passwordVerifier,
  type PasswordVerifier,
} from './password.ts'
export {
  type AesKey,
  andThen,
  type BlockCipherKey,
  type CryptoBackend,
  type Direction,
  type MacKey,
  type MaybePromise,
} from './processor/backend.ts'
export { cryptoEngine } from './processor/crypto-engine.ts'
export {
  ABOVE_MODULUS,
  badParameter,
  lengthRange,
  SIGNATURE_INVALID,
  signatureLengthRange,
  verdict,
} from './processor/results.ts'
export { roomFor, scratchRoom } from './room.ts'
export { digestInfo } from './rsa/digest-info.ts'
export { fitsExponent, rsaKeyFromPrimes } from './rsa/key-from-primes.ts'
export { commonNameOf } from './der/common-name.ts'
