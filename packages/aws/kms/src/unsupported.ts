import type { UnsupportedMembers } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'

const EXTERNAL_STORES = 'external key stores'
const SERVICE_GRANTS = 'grants for service principals'
const SM2 = 'keys of the spec SM2, which AWS offers in China Regions only'
const ML_KEM_PAIRS = 'data key pairs for ML-KEM'
const ML_DSA_PAIRS = 'data key pairs for ML-DSA'

const RECIPIENT = { Recipient: 'attestation documents of Nitro enclaves' }

const XKS_PROXY = {
  XksProxyUriEndpoint: EXTERNAL_STORES,
  XksProxyUriPath: EXTERNAL_STORES,
  XksProxyVpcEndpointServiceName: EXTERNAL_STORES,
  XksProxyVpcEndpointServiceOwner: EXTERNAL_STORES,
  XksProxyAuthenticationCredential: EXTERNAL_STORES,
  XksProxyConnectivity: EXTERNAL_STORES,
}

const KEY_PAIR_SPECS = {
  'KeyPairSpec=SM2': SM2,
  'KeyPairSpec=ML_KEM_512': ML_KEM_PAIRS,
  'KeyPairSpec=ML_KEM_768': ML_KEM_PAIRS,
  'KeyPairSpec=ML_KEM_1024': ML_KEM_PAIRS,
  'KeyPairSpec=ML_DSA_44': ML_DSA_PAIRS,
  'KeyPairSpec=ML_DSA_65': ML_DSA_PAIRS,
  'KeyPairSpec=ML_DSA_87': ML_DSA_PAIRS,
}

/** The request members of KMS that hsmlab refuses by name. Every operation can return ValidationException. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'ValidationException',
  members: {
    CreateCustomKeyStore: { 'CustomKeyStoreType=EXTERNAL_KEY_STORE': EXTERNAL_STORES, ...XKS_PROXY },
    CreateGrant: {
      GranteeServicePrincipal: SERVICE_GRANTS,
      RetiringServicePrincipal: SERVICE_GRANTS,
      'Constraints.SourceArn': 'grants that are limited to a source resource',
    },
    CreateKey: {
      'Origin=EXTERNAL_KEY_STORE': EXTERNAL_STORES,
      XksKeyId: EXTERNAL_STORES,
      'KeySpec=SM2': SM2,
      'CustomerMasterKeySpec=SM2': SM2,
    },
    Decrypt: RECIPIENT,
    DeriveSharedSecret: RECIPIENT,
    GenerateDataKey: RECIPIENT,
    GenerateDataKeyPair: { ...RECIPIENT, ...KEY_PAIR_SPECS },
    GenerateDataKeyPairWithoutPlaintext: KEY_PAIR_SPECS,
    GenerateRandom: RECIPIENT,
    GetParametersForImport: { 'WrappingAlgorithm=SM2PKE': SM2, 'WrappingKeySpec=SM2': SM2 },
    ListGrants: { GranteeServicePrincipal: SERVICE_GRANTS },
    ListKeyPolicies: { Marker: 'a second page of key policies, because a key has only one policy' },
    ListKeys: { 'ResourceOwners=OTHER_ACCOUNTS_VIA_RAM': 'keys that are shared through AWS RAM' },
    ListRetirableGrants: { RetiringServicePrincipal: SERVICE_GRANTS },
    UpdateCustomKeyStore: XKS_PROXY,
  },
}
