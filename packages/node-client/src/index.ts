export type {
  DigestSigningAlgorithm,
  EncryptionAlgorithm,
  KeyPairType,
  SecretKeyType,
  SigningAlgorithm,
  UnwrappedKeyType,
  WrappingAlgorithm,
} from './algorithms.ts'
export { HsmError, type HsmErrorCode } from './hsm-error.ts'
export type { FoundKey, HsmKey, KeyOptions, KeyUsage } from './keys.ts'
export { connect } from './connect.ts'
export type { Client } from './log-in.ts'
export type { ConnectOptions } from './options.ts'
