# The members of KMS. See ../member-lists.ts.
implemented:
  AlgorithmSpec: RSAES_PKCS1_V1_5 RSAES_OAEP_SHA_1 RSAES_OAEP_SHA_256 RSA_AES_KEY_WRAP_SHA_1 RSA_AES_KEY_WRAP_SHA_256
  CancelKeyDeletionRequest: KeyId
  ConnectCustomKeyStoreRequest: CustomKeyStoreId
  CreateAliasRequest: AliasName TargetKeyId
  CreateCustomKeyStoreRequest: CustomKeyStoreName CloudHsmClusterId TrustAnchorCertificate KeyStorePassword CustomKeyStoreType
  CreateGrantRequest: KeyId GranteePrincipal RetiringPrincipal Operations Constraints GrantTokens Name DryRun
  CreateKeyRequest:
    Policy Description KeyUsage CustomerMasterKeySpec KeySpec Origin CustomKeyStoreId BypassPolicyLockoutSafetyCheck Tags
    MultiRegion
  CustomKeyStoreType: AWS_CLOUDHSM
  CustomerMasterKeySpec:
    RSA_2048 RSA_3072 RSA_4096 ECC_NIST_P256 ECC_NIST_P384 ECC_NIST_P521 ECC_SECG_P256K1 SYMMETRIC_DEFAULT HMAC_224
    HMAC_256 HMAC_384 HMAC_512
  DataKeyPairSpec: RSA_2048 RSA_3072 RSA_4096 ECC_NIST_P256 ECC_NIST_P384 ECC_NIST_P521 ECC_SECG_P256K1 ECC_NIST_EDWARDS25519
  DataKeySpec: AES_256 AES_128
  DecapsulateRequest: KeyId SharedSecretCiphertextBlob EncapsulationAlgorithm GrantTokens DryRun
  DecryptRequest: CiphertextBlob EncryptionContext GrantTokens KeyId EncryptionAlgorithm DryRun DryRunModifiers
  DeleteAliasRequest: AliasName
  DeleteCustomKeyStoreRequest: CustomKeyStoreId
  DeleteImportedKeyMaterialRequest: KeyId KeyMaterialId
  DeriveSharedSecretRequest: KeyId KeyAgreementAlgorithm PublicKey GrantTokens DryRun
  DescribeCustomKeyStoresRequest: CustomKeyStoreId CustomKeyStoreName Limit Marker
  DescribeKeyRequest: KeyId GrantTokens
  DisableKeyRequest: KeyId
  DisableKeyRotationRequest: KeyId
  DisconnectCustomKeyStoreRequest: CustomKeyStoreId
  DryRunModifierType: IGNORE_CIPHERTEXT
  EnableKeyRequest: KeyId
  EnableKeyRotationRequest: KeyId RotationPeriodInDays
  EncapsulateRequest: KeyId EncapsulationAlgorithm GrantTokens DryRun
  EncapsulationAlgorithmSpec: ML_KEM
  EncryptRequest: KeyId Plaintext EncryptionContext GrantTokens EncryptionAlgorithm DryRun
  EncryptionAlgorithmSpec: SYMMETRIC_DEFAULT RSAES_OAEP_SHA_1 RSAES_OAEP_SHA_256 SM2PKE
  ExpirationModelType: KEY_MATERIAL_EXPIRES KEY_MATERIAL_DOES_NOT_EXPIRE
  GenerateDataKeyPairRequest: EncryptionContext KeyId KeyPairSpec GrantTokens DryRun
  GenerateDataKeyPairWithoutPlaintextRequest: EncryptionContext KeyId KeyPairSpec GrantTokens DryRun
  GenerateDataKeyRequest: KeyId EncryptionContext NumberOfBytes KeySpec GrantTokens DryRun
  GenerateDataKeyWithoutPlaintextRequest: KeyId EncryptionContext KeySpec NumberOfBytes GrantTokens DryRun
  GenerateMacRequest: Message KeyId MacAlgorithm GrantTokens DryRun
  GenerateRandomRequest: NumberOfBytes CustomKeyStoreId
  GetKeyLastUsageRequest: KeyId
  GetKeyPolicyRequest: KeyId PolicyName
  GetKeyRotationStatusRequest: KeyId
  GetParametersForImportRequest: KeyId WrappingAlgorithm WrappingKeySpec
  GetPublicKeyRequest: KeyId GrantTokens
  GrantConstraints: EncryptionContextSubset EncryptionContextEquals
  GrantOperation:
    Decrypt Encrypt GenerateDataKey GenerateDataKeyWithoutPlaintext ReEncryptFrom ReEncryptTo Sign Verify GetPublicKey
    CreateGrant RetireGrant DescribeKey GenerateDataKeyPair GenerateDataKeyPairWithoutPlaintext GenerateMac VerifyMac DeriveSharedSecret
    Decapsulate Encapsulate
  ImportKeyMaterialRequest: KeyId ImportToken EncryptedKeyMaterial ValidTo ExpirationModel ImportType KeyMaterialDescription KeyMaterialId
  ImportType: NEW_KEY_MATERIAL EXISTING_KEY_MATERIAL
  IncludeKeyMaterial: ALL_KEY_MATERIAL ROTATIONS_ONLY
  KeyAgreementAlgorithmSpec: ECDH
  KeySpec:
    RSA_2048 RSA_3072 RSA_4096 ECC_NIST_P256 ECC_NIST_P384 ECC_NIST_P521 ECC_SECG_P256K1 SYMMETRIC_DEFAULT HMAC_224 HMAC_256
    HMAC_384 HMAC_512 ML_DSA_44 ML_DSA_65 ML_DSA_87 ECC_NIST_EDWARDS25519 ML_KEM_1024 ML_KEM_512 ML_KEM_768
  KeyUsageType: SIGN_VERIFY ENCRYPT_DECRYPT GENERATE_VERIFY_MAC KEY_AGREEMENT ENCAPSULATE_DECAPSULATE
  ListAliasesRequest: KeyId Limit Marker
  ListGrantsRequest: Limit Marker KeyId GrantId GranteePrincipal
  ListKeyPoliciesRequest: KeyId Limit
  ListKeyRotationsRequest: KeyId IncludeKeyMaterial Limit Marker
  ListKeysRequest: Limit Marker ResourceOwners
  ListResourceTagsRequest: KeyId Limit Marker
  ListRetirableGrantsRequest: Limit Marker RetiringPrincipal
  MacAlgorithmSpec: HMAC_SHA_224 HMAC_SHA_256 HMAC_SHA_384 HMAC_SHA_512
  MessageType: RAW DIGEST EXTERNAL_MU PRE_HASH
  OriginType: AWS_KMS EXTERNAL AWS_CLOUDHSM
  PutKeyPolicyRequest: KeyId PolicyName Policy BypassPolicyLockoutSafetyCheck
  ReEncryptRequest: CiphertextBlob SourceEncryptionContext SourceKeyId DestinationKeyId DestinationEncryptionContext
    SourceEncryptionAlgorithm DestinationEncryptionAlgorithm GrantTokens DryRun DryRunModifiers
  ReplicateKeyRequest: KeyId ReplicaRegion Policy BypassPolicyLockoutSafetyCheck Description Tags
  ResourceOwnerType: SELF
  RetireGrantRequest: GrantToken KeyId GrantId DryRun
  RevokeGrantRequest: KeyId GrantId DryRun
  RotateKeyOnDemandRequest: KeyId
  ScheduleKeyDeletionRequest: KeyId PendingWindowInDays
  SignRequest: KeyId Message MessageType GrantTokens SigningAlgorithm DryRun
  SigningAlgorithmSpec:
    RSASSA_PSS_SHA_256 RSASSA_PSS_SHA_384 RSASSA_PSS_SHA_512 RSASSA_PKCS1_V1_5_SHA_256 RSASSA_PKCS1_V1_5_SHA_384
    RSASSA_PKCS1_V1_5_SHA_512 ECDSA_SHA_256 ECDSA_SHA_384 ECDSA_SHA_512 SM2DSA ML_DSA_SHAKE_256 ED25519_SHA_512 ED25519_PH_SHA_512
  Tag: TagKey TagValue
  TagResourceRequest: KeyId Tags
  UntagResourceRequest: KeyId TagKeys
  UpdateAliasRequest: AliasName TargetKeyId
  UpdateCustomKeyStoreRequest: CustomKeyStoreId NewCustomKeyStoreName KeyStorePassword CloudHsmClusterId
  UpdateKeyDescriptionRequest: KeyId Description
  UpdatePrimaryRegionRequest: KeyId PrimaryRegion
  VerifyMacRequest: Message KeyId MacAlgorithm Mac GrantTokens DryRun
  VerifyRequest: KeyId Message MessageType Signature SigningAlgorithm GrantTokens DryRun
  WrappingKeySpec: RSA_2048 RSA_3072 RSA_4096
alwaysReturned:
  CreateGrantResponse: GrantToken GrantId
  DeriveSharedSecretResponse: KeyId SharedSecret KeyAgreementAlgorithm KeyOrigin
  GenerateMacResponse: Mac MacAlgorithm KeyId
  GetParametersForImportResponse: KeyId ImportToken PublicKey ParametersValidTo
  GetPublicKeyResponse: KeyId PublicKey CustomerMasterKeySpec KeyUsage
  KeyListEntry: KeyId KeyArn
  KeyMetadata: AWSAccountId Arn CreationDate Enabled Description KeyUsage KeyState Origin KeyManager MultiRegion
  MultiRegionConfiguration: MultiRegionKeyType PrimaryKey ReplicaKeys
  SignResponse: KeyId Signature SigningAlgorithm
  VerifyResponse: KeyId SignatureValid SigningAlgorithm
