import type { CurveName, HashName, MlDsaParameterSet } from '@hsmlab/crypto'
import type { MlKemParameterSet } from '@hsmlab/crypto/ml-kem'

export type KeyUsage =
  'ENCRYPT_DECRYPT' | 'SIGN_VERIFY' | 'GENERATE_VERIFY_MAC' | 'KEY_AGREEMENT' | 'ENCAPSULATE_DECAPSULATE'

/** The type of a key, and the parameters of its algorithms. `orderBytes` is the length of r and of s in a signature. */
export type SpecFacts =
  | Readonly<{ kind: 'symmetric' }>
  | Readonly<{ kind: 'rsa'; bits: number }>
  | Readonly<{ kind: 'ec'; curve: CurveName; hash: HashName; orderBytes: number; agrees: boolean }>
  | Readonly<{ kind: 'ed25519' }>
  | Readonly<{ kind: 'hmac'; hash: HashName; bytes: number }>
  | Readonly<{ kind: 'ml-dsa'; parameterSet: MlDsaParameterSet }>
  | Readonly<{ kind: 'ml-kem'; parameterSet: MlKemParameterSet }>

/** See "Key spec reference", AWS KMS Developer Guide. SM2 exists only in China Regions, and is not supported. */
export const KEY_SPECS = {
  SYMMETRIC_DEFAULT: { kind: 'symmetric' },
  RSA_2048: { kind: 'rsa', bits: 2048 },
  RSA_3072: { kind: 'rsa', bits: 3072 },
  RSA_4096: { kind: 'rsa', bits: 4096 },
  ECC_NIST_P256: { kind: 'ec', curve: 'secp256r1', hash: 'SHA-256', orderBytes: 32, agrees: true },
  ECC_NIST_P384: { kind: 'ec', curve: 'secp384r1', hash: 'SHA-384', orderBytes: 48, agrees: true },
  ECC_NIST_P521: { kind: 'ec', curve: 'secp521r1', hash: 'SHA-512', orderBytes: 66, agrees: true },
  ECC_SECG_P256K1: { kind: 'ec', curve: 'secp256k1', hash: 'SHA-256', orderBytes: 32, agrees: false },
  ECC_NIST_EDWARDS25519: { kind: 'ed25519' },
  HMAC_224: { kind: 'hmac', hash: 'SHA-224', bytes: 28 },
  HMAC_256: { kind: 'hmac', hash: 'SHA-256', bytes: 32 },
  HMAC_384: { kind: 'hmac', hash: 'SHA-384', bytes: 48 },
  HMAC_512: { kind: 'hmac', hash: 'SHA-512', bytes: 64 },
  ML_DSA_44: { kind: 'ml-dsa', parameterSet: 'ML-DSA-44' },
  ML_DSA_65: { kind: 'ml-dsa', parameterSet: 'ML-DSA-65' },
  ML_DSA_87: { kind: 'ml-dsa', parameterSet: 'ML-DSA-87' },
  ML_KEM_512: { kind: 'ml-kem', parameterSet: 'ML-KEM-512' },
  ML_KEM_768: { kind: 'ml-kem', parameterSet: 'ML-KEM-768' },
  ML_KEM_1024: { kind: 'ml-kem', parameterSet: 'ML-KEM-1024' },
} as const satisfies Readonly<Record<string, SpecFacts>>

export type KeySpec = keyof typeof KEY_SPECS

export const factsOf = (spec: KeySpec): SpecFacts => KEY_SPECS[spec]
export const isKeySpec = (name: string): name is KeySpec => Object.hasOwn(KEY_SPECS, name)

/** The deprecated member CustomerMasterKeySpec does not have the newer specs. */
export const olderSpecOf = (spec: KeySpec): KeySpec | undefined =>
  ['ed25519', 'ml-dsa', 'ml-kem'].includes(factsOf(spec).kind) ? undefined : spec

/** The first usage is the default. */
export const usagesOf = (spec: KeySpec): ReadonlyArray<KeyUsage> => {
  const facts = factsOf(spec)
  switch (facts.kind) {
    case 'symmetric':
      return ['ENCRYPT_DECRYPT']
    case 'rsa':
      return ['ENCRYPT_DECRYPT', 'SIGN_VERIFY']
    case 'ec':
      return facts.agrees ? ['SIGN_VERIFY', 'KEY_AGREEMENT'] : ['SIGN_VERIFY']
    case 'ed25519':
    case 'ml-dsa':
      return ['SIGN_VERIFY']
    case 'hmac':
      return ['GENERATE_VERIFY_MAC']
    case 'ml-kem':
      return ['ENCAPSULATE_DECAPSULATE']
  }
}

const RSA_SIGNING = ['PKCS1_V1_5', 'PSS'].flatMap((padding) =>
  ['256', '384', '512'].map((bits) => `RSASSA_${padding}_SHA_${bits}`),
)

const signingAlgorithmsOf = (facts: SpecFacts): ReadonlyArray<string> => {
  switch (facts.kind) {
    case 'rsa':
      return RSA_SIGNING
    case 'ec':
      return [`ECDSA_${facts.hash.replace('-', '_')}`]
    case 'ed25519':
      return ['ED25519_SHA_512', 'ED25519_PH_SHA_512']
    case 'ml-dsa':
      return ['ML_DSA_SHAKE_256']
    case 'symmetric':
    case 'hmac':
    case 'ml-kem':
      return []
  }
}

export type Algorithms = Readonly<{
  EncryptionAlgorithms?: ReadonlyArray<'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256'>
  SigningAlgorithms?: ReadonlyArray<string>
  MacAlgorithms?: ReadonlyArray<'HMAC_SHA_224' | 'HMAC_SHA_256' | 'HMAC_SHA_384' | 'HMAC_SHA_512'>
  KeyAgreementAlgorithms?: ReadonlyArray<'ECDH'>
  EncapsulationAlgorithms?: ReadonlyArray<'ML_KEM'>
}>

/** The algorithms that a key supports, under the member names of DescribeKey. */
export const algorithmsOf = (spec: KeySpec, usage: KeyUsage): Algorithms => {
  const facts = factsOf(spec)
  switch (usage) {
    case 'ENCRYPT_DECRYPT':
      return {
        EncryptionAlgorithms: facts.kind === 'rsa' ? ['RSAES_OAEP_SHA_1', 'RSAES_OAEP_SHA_256'] : ['SYMMETRIC_DEFAULT'],
      }
    case 'SIGN_VERIFY':
      return { SigningAlgorithms: signingAlgorithmsOf(facts) }
    case 'GENERATE_VERIFY_MAC':
      return { MacAlgorithms: [spec.replace('HMAC_', 'HMAC_SHA_') as 'HMAC_SHA_256'] }
    case 'KEY_AGREEMENT':
      return { KeyAgreementAlgorithms: ['ECDH'] }
    case 'ENCAPSULATE_DECAPSULATE':
      return { EncapsulationAlgorithms: ['ML_KEM'] }
  }
}
