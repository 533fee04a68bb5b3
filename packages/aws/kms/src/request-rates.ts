import type { Name } from './rows.ts'

/** Default quotas per account and Region, in requests per second ("Request quotas", AWS KMS Developer Guide). */
export const OPERATION_RATES = {
  CancelKeyDeletion: 5,
  ConnectCustomKeyStore: 5,
  CreateAlias: 5,
  CreateCustomKeyStore: 5,
  CreateGrant: 50,
  CreateKey: 5,
  DeleteAlias: 15,
  DeleteCustomKeyStore: 5,
  DeleteImportedKeyMaterial: 15,
  DescribeCustomKeyStores: 5,
  DescribeKey: 2000,
  DisableKey: 5,
  DisableKeyRotation: 5,
  DisconnectCustomKeyStore: 5,
  EnableKey: 5,
  EnableKeyRotation: 15,
  GetKeyLastUsage: 5,
  GetKeyPolicy: 1000,
  GetKeyRotationStatus: 1000,
  GetParametersForImport: 1,
  GetPublicKey: 2000,
  ImportKeyMaterial: 15,
  ListAliases: 500,
  ListGrants: 100,
  ListKeyPolicies: 100,
  ListKeyRotations: 100,
  ListKeys: 500,
  ListResourceTags: 2000,
  ListRetirableGrants: 100,
  PutKeyPolicy: 15,
  ReplicateKey: 5,
  RetireGrant: 50,
  RevokeGrant: 50,
  RotateKeyOnDemand: 5,
  ScheduleKeyDeletion: 15,
  TagResource: 10,
  UntagResource: 5,
  UpdateAlias: 5,
  UpdateCustomKeyStore: 5,
  UpdateKeyDescription: 5,
  UpdatePrimaryRegion: 5,
} as const satisfies Partial<Record<Name, number>>

/** Shared by all keys of a key store. */
export const STORE_RATE = 1800
/** Shared by all keys of one family: RSA, elliptic curves or ML-DSA. */
export const ASYMMETRIC_RATE = 1000

/** Shared by the cryptographic operations with symmetric and HMAC keys. */
export const symmetricRate = (region: string): number => {
  if (['us-east-1', 'us-west-2', 'eu-west-1'].includes(region)) return 100_000
  const doubled = ['us-east-2', 'ap-southeast-1', 'ap-southeast-2', 'ap-northeast-1', 'eu-central-1', 'eu-west-2']
  return doubled.includes(region) ? 20_000 : 10_000
}

/** Shared by GenerateDataKeyPair and GenerateDataKeyPairWithoutPlaintext, for each spec. */
export const dataKeyPairRate = (spec: string): number => ({ RSA_2048: 20, RSA_3072: 4, RSA_4096: 1 })[spec] ?? 100
