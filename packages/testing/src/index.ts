import type { Base64 } from '@hsmlab/base'

export { CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
export type { ChaosResult, ClientConfig, DueWork, FaultRequest, StartOptions, TestCluster } from './test-cluster.ts'
export type {
  DigestSigningAlgorithm,
  EncryptionAlgorithm,
  KeyPairType,
  SecretKeyType,
  SigningAlgorithm,
  UnwrappedKeyType,
  WrappingAlgorithm,
  KeyOptions,
  KeyUsage,
} from '@hsmlab/node-client'
export { HsmError, type HsmErrorCode } from '@hsmlab/node-client'
export type { HsmClient, HsmKey, Login } from './hsm-client.ts'
export { startCluster } from './start-cluster.ts'
export { type IsolatedTests, isolateTests, type TestRunner } from './isolate-tests.ts'

/** `CKA_EC_PARAMS` of P-256: the name of the curve in DER, base64. */
export const P256 = 'BggqhkjOPQMBBw==' as Base64
