/** Made by `scripts/aws/make-aws-model kms` from @aws-sdk/client-kms 3.1197.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "KMS",
  "signingName": "kms",
  "apiVersion": "2014-11-01",
  "endpointPrefix": "kms",
  "jsonVersion": "1.1",
  "protocol": "json",
  "serviceId": "KMS",
  "targetPrefix": "TrentService",
  "namespace": "com.amazonaws.kms",
  "operations": {
    "CancelKeyDeletion": {"method": "POST", "path": "/", "input": "CancelKeyDeletionRequest", "output": "CancelKeyDeletionResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException"]},
    "ConnectCustomKeyStore": {"method": "POST", "path": "/", "input": "ConnectCustomKeyStoreRequest", "output": "ConnectCustomKeyStoreResponse", "errors": ["CloudHsmClusterNotActiveException", "CustomKeyStoreInvalidStateException", "CustomKeyStoreNotFoundException", "KMSInternalException", "CloudHsmClusterInvalidConfigurationException"]},
    "CreateAlias": {"method": "POST", "path": "/", "input": "CreateAliasRequest", "errors": ["DependencyTimeoutException", "AlreadyExistsException", "NotFoundException", "InvalidAliasNameException", "KMSInternalException", "LimitExceededException", "KMSInvalidStateException"]},
    "CreateCustomKeyStore": {"method": "POST", "path": "/", "input": "CreateCustomKeyStoreRequest", "output": "CreateCustomKeyStoreResponse", "errors": ["CloudHsmClusterInUseException", "CustomKeyStoreNameInUseException", "CloudHsmClusterNotFoundException", "KMSInternalException", "CloudHsmClusterNotActiveException", "IncorrectTrustAnchorException", "CloudHsmClusterInvalidConfigurationException", "LimitExceededException", "XksProxyUriInUseException", "XksProxyUriEndpointInUseException", "XksProxyUriUnreachableException", "XksProxyIncorrectAuthenticationCredentialException", "XksProxyVpcEndpointServiceInUseException", "XksProxyVpcEndpointServiceNotFoundException", "XksProxyVpcEndpointServiceInvalidConfigurationException", "XksProxyInvalidResponseException", "XksProxyInvalidConfigurationException"]},
    "CreateGrant": {"method": "POST", "path": "/", "input": "CreateGrantRequest", "output": "CreateGrantResponse", "errors": ["NotFoundException", "DisabledException", "DependencyTimeoutException", "InvalidArnException", "KMSInternalException", "InvalidGrantTokenException", "LimitExceededException", "KMSInvalidStateException", "DryRunOperationException"]},
    "CreateKey": {"method": "POST", "path": "/", "input": "CreateKeyRequest", "output": "CreateKeyResponse", "errors": ["MalformedPolicyDocumentException", "DependencyTimeoutException", "InvalidArnException", "UnsupportedOperationException", "KMSInternalException", "LimitExceededException", "TagException", "CustomKeyStoreNotFoundException", "CustomKeyStoreInvalidStateException", "CloudHsmClusterInvalidConfigurationException", "XksKeyInvalidConfigurationException", "XksKeyAlreadyInUseException", "XksKeyNotFoundException"]},
    "Decapsulate": {"method": "POST", "path": "/", "input": "DecapsulateRequest", "output": "DecapsulateResponse", "errors": ["DependencyTimeoutException", "DisabledException", "DryRunOperationException", "InvalidCiphertextException", "InvalidGrantTokenException", "InvalidKeyUsageException", "KeyUnavailableException", "KMSInternalException", "KMSInvalidStateException", "NotFoundException"]},
    "Decrypt": {"method": "POST", "path": "/", "input": "DecryptRequest", "output": "DecryptResponse", "errors": ["NotFoundException", "DisabledException", "InvalidCiphertextException", "KeyUnavailableException", "IncorrectKeyException", "InvalidKeyUsageException", "DependencyTimeoutException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "DeleteAlias": {"method": "POST", "path": "/", "input": "DeleteAliasRequest", "errors": ["DependencyTimeoutException", "NotFoundException", "KMSInternalException", "KMSInvalidStateException"]},
    "DeleteCustomKeyStore": {"method": "POST", "path": "/", "input": "DeleteCustomKeyStoreRequest", "output": "DeleteCustomKeyStoreResponse", "errors": ["CustomKeyStoreHasCMKsException", "CustomKeyStoreInvalidStateException", "CustomKeyStoreNotFoundException", "KMSInternalException"]},
    "DeleteImportedKeyMaterial": {"method": "POST", "path": "/", "input": "DeleteImportedKeyMaterialRequest", "output": "DeleteImportedKeyMaterialResponse", "errors": ["InvalidArnException", "UnsupportedOperationException", "DependencyTimeoutException", "NotFoundException", "KMSInternalException", "KMSInvalidStateException"]},
    "DeriveSharedSecret": {"method": "POST", "path": "/", "input": "DeriveSharedSecretRequest", "output": "DeriveSharedSecretResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidGrantTokenException", "InvalidKeyUsageException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "DescribeCustomKeyStores": {"method": "POST", "path": "/", "input": "DescribeCustomKeyStoresRequest", "output": "DescribeCustomKeyStoresResponse", "errors": ["CustomKeyStoreNotFoundException", "InvalidMarkerException", "KMSInternalException"]},
    "DescribeKey": {"method": "POST", "path": "/", "input": "DescribeKeyRequest", "output": "DescribeKeyResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException"]},
    "DisableKey": {"method": "POST", "path": "/", "input": "DisableKeyRequest", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException"]},
    "DisableKeyRotation": {"method": "POST", "path": "/", "input": "DisableKeyRotationRequest", "errors": ["NotFoundException", "DisabledException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException"]},
    "DisconnectCustomKeyStore": {"method": "POST", "path": "/", "input": "DisconnectCustomKeyStoreRequest", "output": "DisconnectCustomKeyStoreResponse", "errors": ["CustomKeyStoreInvalidStateException", "CustomKeyStoreNotFoundException", "KMSInternalException"]},
    "EnableKey": {"method": "POST", "path": "/", "input": "EnableKeyRequest", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "LimitExceededException", "KMSInvalidStateException"]},
    "EnableKeyRotation": {"method": "POST", "path": "/", "input": "EnableKeyRotationRequest", "errors": ["NotFoundException", "DisabledException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException"]},
    "Encapsulate": {"method": "POST", "path": "/", "input": "EncapsulateRequest", "output": "EncapsulateResponse", "errors": ["DependencyTimeoutException", "DisabledException", "DryRunOperationException", "InvalidGrantTokenException", "InvalidKeyUsageException", "KeyUnavailableException", "KMSInternalException", "KMSInvalidStateException", "NotFoundException"]},
    "Encrypt": {"method": "POST", "path": "/", "input": "EncryptRequest", "output": "EncryptResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "GenerateDataKey": {"method": "POST", "path": "/", "input": "GenerateDataKeyRequest", "output": "GenerateDataKeyResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "GenerateDataKeyPair": {"method": "POST", "path": "/", "input": "GenerateDataKeyPairRequest", "output": "GenerateDataKeyPairResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException", "DryRunOperationException"]},
    "GenerateDataKeyPairWithoutPlaintext": {"method": "POST", "path": "/", "input": "GenerateDataKeyPairWithoutPlaintextRequest", "output": "GenerateDataKeyPairWithoutPlaintextResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException", "DryRunOperationException"]},
    "GenerateDataKeyWithoutPlaintext": {"method": "POST", "path": "/", "input": "GenerateDataKeyWithoutPlaintextRequest", "output": "GenerateDataKeyWithoutPlaintextResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "GenerateMac": {"method": "POST", "path": "/", "input": "GenerateMacRequest", "output": "GenerateMacResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "GenerateRandom": {"method": "POST", "path": "/", "input": "GenerateRandomRequest", "output": "GenerateRandomResponse", "errors": ["DependencyTimeoutException", "KMSInternalException", "UnsupportedOperationException", "CustomKeyStoreNotFoundException", "CustomKeyStoreInvalidStateException"]},
    "GetKeyLastUsage": {"method": "POST", "path": "/", "input": "GetKeyLastUsageRequest", "output": "GetKeyLastUsageResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException"]},
    "GetKeyPolicy": {"method": "POST", "path": "/", "input": "GetKeyPolicyRequest", "output": "GetKeyPolicyResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException"]},
    "GetKeyRotationStatus": {"method": "POST", "path": "/", "input": "GetKeyRotationStatusRequest", "output": "GetKeyRotationStatusResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException"]},
    "GetParametersForImport": {"method": "POST", "path": "/", "input": "GetParametersForImportRequest", "output": "GetParametersForImportResponse", "errors": ["InvalidArnException", "UnsupportedOperationException", "DependencyTimeoutException", "NotFoundException", "KMSInternalException", "KMSInvalidStateException"]},
    "GetPublicKey": {"method": "POST", "path": "/", "input": "GetPublicKeyRequest", "output": "GetPublicKeyResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "UnsupportedOperationException", "InvalidArnException", "InvalidGrantTokenException", "InvalidKeyUsageException", "KMSInternalException", "KMSInvalidStateException"]},
    "ImportKeyMaterial": {"method": "POST", "path": "/", "input": "ImportKeyMaterialRequest", "output": "ImportKeyMaterialResponse", "errors": ["InvalidArnException", "UnsupportedOperationException", "DependencyTimeoutException", "NotFoundException", "KMSInternalException", "KMSInvalidStateException", "InvalidCiphertextException", "IncorrectKeyMaterialException", "ExpiredImportTokenException", "InvalidImportTokenException"]},
    "ListAliases": {"method": "POST", "path": "/", "input": "ListAliasesRequest", "output": "ListAliasesResponse", "errors": ["DependencyTimeoutException", "InvalidMarkerException", "KMSInternalException", "InvalidArnException", "NotFoundException"]},
    "ListGrants": {"method": "POST", "path": "/", "input": "ListGrantsRequest", "output": "ListGrantsResponse", "errors": ["NotFoundException", "DependencyTimeoutException", "InvalidMarkerException", "InvalidGrantIdException", "InvalidArnException", "KMSInternalException", "KMSInvalidStateException"]},
    "ListKeyPolicies": {"method": "POST", "path": "/", "input": "ListKeyPoliciesRequest", "output": "ListKeyPoliciesResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException"]},
    "ListKeyRotations": {"method": "POST", "path": "/", "input": "ListKeyRotationsRequest", "output": "ListKeyRotationsResponse", "errors": ["NotFoundException", "InvalidArnException", "InvalidMarkerException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException"]},
    "ListKeys": {"method": "POST", "path": "/", "input": "ListKeysRequest", "output": "ListKeysResponse", "errors": ["DependencyTimeoutException", "KMSInternalException", "InvalidMarkerException"]},
    "ListResourceTags": {"method": "POST", "path": "/", "input": "ListResourceTagsRequest", "output": "ListResourceTagsResponse", "errors": ["KMSInternalException", "NotFoundException", "InvalidArnException", "InvalidMarkerException"]},
    "ListRetirableGrants": {"method": "POST", "path": "/", "input": "ListRetirableGrantsRequest", "output": "ListGrantsResponse", "errors": ["DependencyTimeoutException", "InvalidMarkerException", "InvalidArnException", "NotFoundException", "KMSInternalException"]},
    "PutKeyPolicy": {"method": "POST", "path": "/", "input": "PutKeyPolicyRequest", "errors": ["NotFoundException", "InvalidArnException", "MalformedPolicyDocumentException", "DependencyTimeoutException", "UnsupportedOperationException", "KMSInternalException", "LimitExceededException", "KMSInvalidStateException"]},
    "ReEncrypt": {"method": "POST", "path": "/", "input": "ReEncryptRequest", "output": "ReEncryptResponse", "errors": ["NotFoundException", "DisabledException", "InvalidCiphertextException", "KeyUnavailableException", "IncorrectKeyException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "ReplicateKey": {"method": "POST", "path": "/", "input": "ReplicateKeyRequest", "output": "ReplicateKeyResponse", "errors": ["AlreadyExistsException", "DisabledException", "InvalidArnException", "KMSInvalidStateException", "KMSInternalException", "LimitExceededException", "MalformedPolicyDocumentException", "NotFoundException", "TagException", "UnsupportedOperationException"]},
    "RetireGrant": {"method": "POST", "path": "/", "input": "RetireGrantRequest", "errors": ["InvalidArnException", "InvalidGrantTokenException", "InvalidGrantIdException", "NotFoundException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "RevokeGrant": {"method": "POST", "path": "/", "input": "RevokeGrantRequest", "errors": ["NotFoundException", "DependencyTimeoutException", "InvalidArnException", "InvalidGrantIdException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "RotateKeyOnDemand": {"method": "POST", "path": "/", "input": "RotateKeyOnDemandRequest", "output": "RotateKeyOnDemandResponse", "errors": ["NotFoundException", "DisabledException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException", "UnsupportedOperationException", "LimitExceededException", "ConflictException"]},
    "ScheduleKeyDeletion": {"method": "POST", "path": "/", "input": "ScheduleKeyDeletionRequest", "output": "ScheduleKeyDeletionResponse", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException"]},
    "Sign": {"method": "POST", "path": "/", "input": "SignRequest", "output": "SignResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "DryRunOperationException"]},
    "TagResource": {"method": "POST", "path": "/", "input": "TagResourceRequest", "errors": ["KMSInternalException", "NotFoundException", "InvalidArnException", "KMSInvalidStateException", "LimitExceededException", "TagException"]},
    "UntagResource": {"method": "POST", "path": "/", "input": "UntagResourceRequest", "errors": ["KMSInternalException", "NotFoundException", "InvalidArnException", "KMSInvalidStateException", "TagException"]},
    "UpdateAlias": {"method": "POST", "path": "/", "input": "UpdateAliasRequest", "errors": ["DependencyTimeoutException", "NotFoundException", "KMSInternalException", "LimitExceededException", "KMSInvalidStateException"]},
    "UpdateCustomKeyStore": {"method": "POST", "path": "/", "input": "UpdateCustomKeyStoreRequest", "output": "UpdateCustomKeyStoreResponse", "errors": ["CustomKeyStoreNotFoundException", "CustomKeyStoreNameInUseException", "CloudHsmClusterNotFoundException", "CloudHsmClusterNotRelatedException", "CustomKeyStoreInvalidStateException", "KMSInternalException", "CloudHsmClusterNotActiveException", "CloudHsmClusterInvalidConfigurationException", "XksProxyUriInUseException", "XksProxyUriEndpointInUseException", "XksProxyUriUnreachableException", "XksProxyIncorrectAuthenticationCredentialException", "XksProxyVpcEndpointServiceInUseException", "XksProxyVpcEndpointServiceNotFoundException", "XksProxyVpcEndpointServiceInvalidConfigurationException", "XksProxyInvalidResponseException", "XksProxyInvalidConfigurationException"]},
    "UpdateKeyDescription": {"method": "POST", "path": "/", "input": "UpdateKeyDescriptionRequest", "errors": ["NotFoundException", "InvalidArnException", "DependencyTimeoutException", "KMSInternalException", "KMSInvalidStateException"]},
    "UpdatePrimaryRegion": {"method": "POST", "path": "/", "input": "UpdatePrimaryRegionRequest", "errors": ["DisabledException", "InvalidArnException", "KMSInvalidStateException", "KMSInternalException", "NotFoundException", "UnsupportedOperationException"]},
    "Verify": {"method": "POST", "path": "/", "input": "VerifyRequest", "output": "VerifyResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "DependencyTimeoutException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidStateException", "KMSInvalidSignatureException", "DryRunOperationException"]},
    "VerifyMac": {"method": "POST", "path": "/", "input": "VerifyMacRequest", "output": "VerifyMacResponse", "errors": ["NotFoundException", "DisabledException", "KeyUnavailableException", "InvalidKeyUsageException", "InvalidGrantTokenException", "KMSInternalException", "KMSInvalidMacException", "KMSInvalidStateException", "DryRunOperationException"]}
  },
  "shapes": {
    "AWSAccountIdType": {"type": "string"},
    "AccountIdType": {"type": "string", "min": 12, "max": 12, "pattern": "[0-9]{12}"},
    "AlgorithmSpec": {"type": "string", "enum": ["RSAES_PKCS1_V1_5", "RSAES_OAEP_SHA_1", "RSAES_OAEP_SHA_256", "RSA_AES_KEY_WRAP_SHA_1", "RSA_AES_KEY_WRAP_SHA_256", "SM2PKE"]},
    "AliasList": {"type": "list", "member": {"shape": "AliasListEntry"}},
    "AliasListEntry": {"type": "structure", "members": {"AliasName": {"shape": "AliasNameType"}, "AliasArn": {"shape": "ArnType"}, "TargetKeyId": {"shape": "KeyIdType"}, "CreationDate": {"shape": "DateType"}, "LastUpdatedDate": {"shape": "DateType"}}},
    "AliasNameType": {"type": "string", "min": 1, "max": 256, "pattern": "^[a-zA-Z0-9:/_-]+$"},
    "AlreadyExistsException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "ArnType": {"type": "string", "min": 20, "max": 2048},
    "AttestationDocumentType": {"type": "blob", "min": 1, "max": 262144},
    "BackingKeyIdResponseType": {"type": "string", "min": 0, "max": 64, "pattern": "^[a-f0-9]+$"},
    "BackingKeyIdType": {"type": "string", "min": 64, "max": 64, "pattern": "^[a-f0-9]+$"},
    "BooleanType": {"type": "boolean"},
    "CancelKeyDeletionRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "CancelKeyDeletionResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}}},
    "CiphertextType": {"type": "blob", "min": 1, "max": 6144},
    "CloudHsmClusterIdType": {"type": "string", "min": 19, "max": 24, "pattern": "cluster-[2-7a-zA-Z]{11,16}"},
    "CloudHsmClusterInUseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CloudHsmClusterInvalidConfigurationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CloudHsmClusterNotActiveException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CloudHsmClusterNotFoundException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CloudHsmClusterNotRelatedException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CloudTrailEventIdType": {"type": "string"},
    "ConflictException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "ConnectCustomKeyStoreRequest": {"type": "structure", "required": ["CustomKeyStoreId"], "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}}},
    "ConnectCustomKeyStoreResponse": {"type": "structure", "members": {}},
    "ConnectionErrorCodeType": {"type": "string", "enum": ["INVALID_CREDENTIALS", "CLUSTER_NOT_FOUND", "NETWORK_ERRORS", "INTERNAL_ERROR", "INSUFFICIENT_CLOUDHSM_HSMS", "USER_LOCKED_OUT", "USER_NOT_FOUND", "USER_LOGGED_IN", "SUBNET_NOT_FOUND", "INSUFFICIENT_FREE_ADDRESSES_IN_SUBNET", "XKS_PROXY_ACCESS_DENIED", "XKS_PROXY_NOT_REACHABLE", "XKS_VPC_ENDPOINT_SERVICE_NOT_FOUND", "XKS_PROXY_INVALID_RESPONSE", "XKS_PROXY_INVALID_CONFIGURATION", "XKS_VPC_ENDPOINT_SERVICE_INVALID_CONFIGURATION", "XKS_PROXY_TIMED_OUT", "XKS_PROXY_INVALID_TLS_CONFIGURATION"]},
    "ConnectionStateType": {"type": "string", "enum": ["CONNECTED", "CONNECTING", "FAILED", "DISCONNECTED", "DISCONNECTING"]},
    "CreateAliasRequest": {"type": "structure", "required": ["AliasName", "TargetKeyId"], "members": {"AliasName": {"shape": "AliasNameType"}, "TargetKeyId": {"shape": "KeyIdType"}}},
    "CreateCustomKeyStoreRequest": {"type": "structure", "required": ["CustomKeyStoreName"], "members": {"CustomKeyStoreName": {"shape": "CustomKeyStoreNameType"}, "CloudHsmClusterId": {"shape": "CloudHsmClusterIdType"}, "TrustAnchorCertificate": {"shape": "TrustAnchorCertificateType"}, "KeyStorePassword": {"shape": "KeyStorePasswordType"}, "CustomKeyStoreType": {"shape": "CustomKeyStoreType"}, "XksProxyUriEndpoint": {"shape": "XksProxyUriEndpointType"}, "XksProxyUriPath": {"shape": "XksProxyUriPathType"}, "XksProxyVpcEndpointServiceName": {"shape": "XksProxyVpcEndpointServiceNameType"}, "XksProxyVpcEndpointServiceOwner": {"shape": "AccountIdType"}, "XksProxyAuthenticationCredential": {"shape": "XksProxyAuthenticationCredentialType"}, "XksProxyConnectivity": {"shape": "XksProxyConnectivityType"}}},
    "CreateCustomKeyStoreResponse": {"type": "structure", "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}}},
    "CreateGrantRequest": {"type": "structure", "required": ["KeyId", "Operations"], "members": {"KeyId": {"shape": "KeyIdType"}, "GranteePrincipal": {"shape": "PrincipalIdType"}, "RetiringPrincipal": {"shape": "PrincipalIdType"}, "Operations": {"shape": "GrantOperationList"}, "Constraints": {"shape": "GrantConstraints"}, "GrantTokens": {"shape": "GrantTokenList"}, "Name": {"shape": "GrantNameType"}, "DryRun": {"shape": "NullableBooleanType"}, "GranteeServicePrincipal": {"shape": "ServicePrincipalType"}, "RetiringServicePrincipal": {"shape": "ServicePrincipalType"}}},
    "CreateGrantResponse": {"type": "structure", "members": {"GrantToken": {"shape": "GrantTokenType"}, "GrantId": {"shape": "GrantIdType"}}},
    "CreateKeyRequest": {"type": "structure", "members": {"Policy": {"shape": "PolicyType"}, "Description": {"shape": "DescriptionType"}, "KeyUsage": {"shape": "KeyUsageType"}, "CustomerMasterKeySpec": {"shape": "CustomerMasterKeySpec"}, "KeySpec": {"shape": "KeySpec"}, "Origin": {"shape": "OriginType"}, "CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}, "BypassPolicyLockoutSafetyCheck": {"shape": "BooleanType"}, "Tags": {"shape": "TagList"}, "MultiRegion": {"shape": "NullableBooleanType"}, "XksKeyId": {"shape": "XksKeyIdType"}}},
    "CreateKeyResponse": {"type": "structure", "members": {"KeyMetadata": {"shape": "KeyMetadata"}}},
    "CustomKeyStoreHasCMKsException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CustomKeyStoreIdType": {"type": "string", "min": 1, "max": 64},
    "CustomKeyStoreInvalidStateException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CustomKeyStoreNameInUseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CustomKeyStoreNameType": {"type": "string", "min": 1, "max": 256},
    "CustomKeyStoreNotFoundException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "CustomKeyStoreType": {"type": "string", "enum": ["AWS_CLOUDHSM", "EXTERNAL_KEY_STORE"]},
    "CustomKeyStoresList": {"type": "list", "member": {"shape": "CustomKeyStoresListEntry"}},
    "CustomKeyStoresListEntry": {"type": "structure", "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}, "CustomKeyStoreName": {"shape": "CustomKeyStoreNameType"}, "CloudHsmClusterId": {"shape": "CloudHsmClusterIdType"}, "TrustAnchorCertificate": {"shape": "TrustAnchorCertificateType"}, "ConnectionState": {"shape": "ConnectionStateType"}, "ConnectionErrorCode": {"shape": "ConnectionErrorCodeType"}, "CreationDate": {"shape": "DateType"}, "CustomKeyStoreType": {"shape": "CustomKeyStoreType"}, "XksProxyConfiguration": {"shape": "XksProxyConfigurationType"}}},
    "CustomerMasterKeySpec": {"type": "string", "enum": ["RSA_2048", "RSA_3072", "RSA_4096", "ECC_NIST_P256", "ECC_NIST_P384", "ECC_NIST_P521", "ECC_SECG_P256K1", "SYMMETRIC_DEFAULT", "HMAC_224", "HMAC_256", "HMAC_384", "HMAC_512", "SM2"]},
    "DataKeyPairSpec": {"type": "string", "enum": ["RSA_2048", "RSA_3072", "RSA_4096", "ECC_NIST_P256", "ECC_NIST_P384", "ECC_NIST_P521", "ECC_SECG_P256K1", "SM2", "ECC_NIST_EDWARDS25519", "ML_DSA_44", "ML_DSA_65", "ML_DSA_87", "ML_KEM_1024", "ML_KEM_512", "ML_KEM_768"]},
    "DataKeySpec": {"type": "string", "enum": ["AES_256", "AES_128"]},
    "DateType": {"type": "timestamp"},
    "DecapsulateRequest": {"type": "structure", "required": ["KeyId", "SharedSecretCiphertextBlob", "EncapsulationAlgorithm"], "members": {"KeyId": {"shape": "KeyIdType"}, "SharedSecretCiphertextBlob": {"shape": "SdkBlob"}, "EncapsulationAlgorithm": {"shape": "EncapsulationAlgorithmSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "DecapsulateResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "SharedSecret": {"shape": "PlaintextType"}, "EncapsulationAlgorithm": {"shape": "EncapsulationAlgorithmSpec"}}},
    "DecryptRequest": {"type": "structure", "members": {"CiphertextBlob": {"shape": "CiphertextType"}, "EncryptionContext": {"shape": "EncryptionContextType"}, "GrantTokens": {"shape": "GrantTokenList"}, "KeyId": {"shape": "KeyIdType"}, "EncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "Recipient": {"shape": "RecipientInfo"}, "DryRun": {"shape": "NullableBooleanType"}, "DryRunModifiers": {"shape": "DryRunModifierList"}}},
    "DecryptResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "Plaintext": {"shape": "PlaintextType"}, "EncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "CiphertextForRecipient": {"shape": "CiphertextType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "DeleteAliasRequest": {"type": "structure", "required": ["AliasName"], "members": {"AliasName": {"shape": "AliasNameType"}}},
    "DeleteCustomKeyStoreRequest": {"type": "structure", "required": ["CustomKeyStoreId"], "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}}},
    "DeleteCustomKeyStoreResponse": {"type": "structure", "members": {}},
    "DeleteImportedKeyMaterialRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "DeleteImportedKeyMaterialResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "KeyMaterialId": {"shape": "BackingKeyIdResponseType"}}},
    "DependencyTimeoutException": {"type": "structure", "exception": true, "fault": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "DeriveSharedSecretRequest": {"type": "structure", "required": ["KeyId", "KeyAgreementAlgorithm", "PublicKey"], "members": {"KeyId": {"shape": "KeyIdType"}, "KeyAgreementAlgorithm": {"shape": "KeyAgreementAlgorithmSpec"}, "PublicKey": {"shape": "PublicKeyType"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}, "Recipient": {"shape": "RecipientInfo"}}},
    "DeriveSharedSecretResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "SharedSecret": {"shape": "PlaintextType"}, "CiphertextForRecipient": {"shape": "CiphertextType"}, "KeyAgreementAlgorithm": {"shape": "KeyAgreementAlgorithmSpec"}, "KeyOrigin": {"shape": "OriginType"}}},
    "DescribeCustomKeyStoresRequest": {"type": "structure", "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}, "CustomKeyStoreName": {"shape": "CustomKeyStoreNameType"}, "Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}}},
    "DescribeCustomKeyStoresResponse": {"type": "structure", "members": {"CustomKeyStores": {"shape": "CustomKeyStoresList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "DescribeKeyRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "GrantTokens": {"shape": "GrantTokenList"}}},
    "DescribeKeyResponse": {"type": "structure", "members": {"KeyMetadata": {"shape": "KeyMetadata"}}},
    "DescriptionType": {"type": "string", "min": 0, "max": 8192},
    "DisableKeyRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "DisableKeyRotationRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "DisabledException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "DisconnectCustomKeyStoreRequest": {"type": "structure", "required": ["CustomKeyStoreId"], "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}}},
    "DisconnectCustomKeyStoreResponse": {"type": "structure", "members": {}},
    "DryRunModifierList": {"type": "list", "member": {"shape": "DryRunModifierType"}},
    "DryRunModifierType": {"type": "string", "enum": ["IGNORE_CIPHERTEXT"]},
    "DryRunOperationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "EnableKeyRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "EnableKeyRotationRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "RotationPeriodInDays": {"shape": "RotationPeriodInDaysType"}}},
    "EncapsulateRequest": {"type": "structure", "required": ["KeyId", "EncapsulationAlgorithm"], "members": {"KeyId": {"shape": "KeyIdType"}, "EncapsulationAlgorithm": {"shape": "EncapsulationAlgorithmSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "EncapsulateResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "SharedSecret": {"shape": "PlaintextType"}, "SharedSecretCiphertextBlob": {"shape": "SdkBlob"}, "EncapsulationAlgorithm": {"shape": "EncapsulationAlgorithmSpec"}}},
    "EncapsulationAlgorithmSpec": {"type": "string", "enum": ["ML_KEM"]},
    "EncryptRequest": {"type": "structure", "required": ["KeyId", "Plaintext"], "members": {"KeyId": {"shape": "KeyIdType"}, "Plaintext": {"shape": "PlaintextType"}, "EncryptionContext": {"shape": "EncryptionContextType"}, "GrantTokens": {"shape": "GrantTokenList"}, "EncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "EncryptResponse": {"type": "structure", "members": {"CiphertextBlob": {"shape": "CiphertextType"}, "KeyId": {"shape": "KeyIdType"}, "EncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}}},
    "EncryptionAlgorithmSpec": {"type": "string", "enum": ["SYMMETRIC_DEFAULT", "RSAES_OAEP_SHA_1", "RSAES_OAEP_SHA_256", "SM2PKE"]},
    "EncryptionAlgorithmSpecList": {"type": "list", "member": {"shape": "EncryptionAlgorithmSpec"}},
    "EncryptionContextKey": {"type": "string"},
    "EncryptionContextType": {"type": "map", "key": {"shape": "EncryptionContextKey"}, "value": {"shape": "EncryptionContextValue"}},
    "EncryptionContextValue": {"type": "string"},
    "ErrorMessageType": {"type": "string"},
    "ExpirationModelType": {"type": "string", "enum": ["KEY_MATERIAL_EXPIRES", "KEY_MATERIAL_DOES_NOT_EXPIRE"]},
    "ExpiredImportTokenException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "GenerateDataKeyPairRequest": {"type": "structure", "required": ["KeyId", "KeyPairSpec"], "members": {"EncryptionContext": {"shape": "EncryptionContextType"}, "KeyId": {"shape": "KeyIdType"}, "KeyPairSpec": {"shape": "DataKeyPairSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "Recipient": {"shape": "RecipientInfo"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "GenerateDataKeyPairResponse": {"type": "structure", "members": {"PrivateKeyCiphertextBlob": {"shape": "CiphertextType"}, "PrivateKeyPlaintext": {"shape": "PlaintextType"}, "PublicKey": {"shape": "PublicKeyType"}, "KeyId": {"shape": "KeyIdType"}, "KeyPairSpec": {"shape": "DataKeyPairSpec"}, "CiphertextForRecipient": {"shape": "CiphertextType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "GenerateDataKeyPairWithoutPlaintextRequest": {"type": "structure", "required": ["KeyId", "KeyPairSpec"], "members": {"EncryptionContext": {"shape": "EncryptionContextType"}, "KeyId": {"shape": "KeyIdType"}, "KeyPairSpec": {"shape": "DataKeyPairSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "GenerateDataKeyPairWithoutPlaintextResponse": {"type": "structure", "members": {"PrivateKeyCiphertextBlob": {"shape": "CiphertextType"}, "PublicKey": {"shape": "PublicKeyType"}, "KeyId": {"shape": "KeyIdType"}, "KeyPairSpec": {"shape": "DataKeyPairSpec"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "GenerateDataKeyRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "EncryptionContext": {"shape": "EncryptionContextType"}, "NumberOfBytes": {"shape": "NumberOfBytesType"}, "KeySpec": {"shape": "DataKeySpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "Recipient": {"shape": "RecipientInfo"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "GenerateDataKeyResponse": {"type": "structure", "members": {"CiphertextBlob": {"shape": "CiphertextType"}, "Plaintext": {"shape": "PlaintextType"}, "KeyId": {"shape": "KeyIdType"}, "CiphertextForRecipient": {"shape": "CiphertextType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "GenerateDataKeyWithoutPlaintextRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "EncryptionContext": {"shape": "EncryptionContextType"}, "KeySpec": {"shape": "DataKeySpec"}, "NumberOfBytes": {"shape": "NumberOfBytesType"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "GenerateDataKeyWithoutPlaintextResponse": {"type": "structure", "members": {"CiphertextBlob": {"shape": "CiphertextType"}, "KeyId": {"shape": "KeyIdType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "GenerateMacRequest": {"type": "structure", "required": ["Message", "KeyId", "MacAlgorithm"], "members": {"Message": {"shape": "PlaintextType"}, "KeyId": {"shape": "KeyIdType"}, "MacAlgorithm": {"shape": "MacAlgorithmSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "GenerateMacResponse": {"type": "structure", "members": {"Mac": {"shape": "CiphertextType"}, "MacAlgorithm": {"shape": "MacAlgorithmSpec"}, "KeyId": {"shape": "KeyIdType"}}},
    "GenerateRandomRequest": {"type": "structure", "members": {"NumberOfBytes": {"shape": "NumberOfBytesType"}, "CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}, "Recipient": {"shape": "RecipientInfo"}}},
    "GenerateRandomResponse": {"type": "structure", "members": {"Plaintext": {"shape": "PlaintextType"}, "CiphertextForRecipient": {"shape": "CiphertextType"}}},
    "GetKeyLastUsageRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "GetKeyLastUsageResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "KeyLastUsage": {"shape": "KeyLastUsageData"}, "TrackingStartDate": {"shape": "DateType"}, "KeyCreationDate": {"shape": "DateType"}}},
    "GetKeyPolicyRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "PolicyName": {"shape": "PolicyNameType"}}},
    "GetKeyPolicyResponse": {"type": "structure", "members": {"Policy": {"shape": "PolicyType"}, "PolicyName": {"shape": "PolicyNameType"}}},
    "GetKeyRotationStatusRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "GetKeyRotationStatusResponse": {"type": "structure", "members": {"KeyRotationEnabled": {"shape": "BooleanType"}, "KeyId": {"shape": "KeyIdType"}, "RotationPeriodInDays": {"shape": "RotationPeriodInDaysType"}, "NextRotationDate": {"shape": "DateType"}, "OnDemandRotationStartDate": {"shape": "DateType"}}},
    "GetParametersForImportRequest": {"type": "structure", "required": ["KeyId", "WrappingAlgorithm", "WrappingKeySpec"], "members": {"KeyId": {"shape": "KeyIdType"}, "WrappingAlgorithm": {"shape": "AlgorithmSpec"}, "WrappingKeySpec": {"shape": "WrappingKeySpec"}}},
    "GetParametersForImportResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "ImportToken": {"shape": "CiphertextType"}, "PublicKey": {"shape": "PlaintextType"}, "ParametersValidTo": {"shape": "DateType"}}},
    "GetPublicKeyRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "GrantTokens": {"shape": "GrantTokenList"}}},
    "GetPublicKeyResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "PublicKey": {"shape": "PublicKeyType"}, "CustomerMasterKeySpec": {"shape": "CustomerMasterKeySpec"}, "KeySpec": {"shape": "KeySpec"}, "KeyUsage": {"shape": "KeyUsageType"}, "EncryptionAlgorithms": {"shape": "EncryptionAlgorithmSpecList"}, "SigningAlgorithms": {"shape": "SigningAlgorithmSpecList"}, "KeyAgreementAlgorithms": {"shape": "KeyAgreementAlgorithmSpecList"}, "EncapsulationAlgorithms": {"shape": "SdkEncapsulationAlgorithmSpecList"}}},
    "GrantConstraintSourceArnType": {"type": "string", "min": 20, "max": 512, "pattern": "^arn:aws[a-z0-9-]*:[a-z0-9-]+:[a-z0-9-]*:[0-9]{12}:.+$"},
    "GrantConstraints": {"type": "structure", "members": {"EncryptionContextSubset": {"shape": "EncryptionContextType"}, "EncryptionContextEquals": {"shape": "EncryptionContextType"}, "SourceArn": {"shape": "GrantConstraintSourceArnType"}}},
    "GrantIdType": {"type": "string", "min": 1, "max": 128},
    "GrantList": {"type": "list", "member": {"shape": "GrantListEntry"}},
    "GrantListEntry": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "GrantId": {"shape": "GrantIdType"}, "Name": {"shape": "GrantNameType"}, "CreationDate": {"shape": "DateType"}, "GranteePrincipal": {"shape": "PrincipalIdType"}, "RetiringPrincipal": {"shape": "PrincipalIdType"}, "IssuingAccount": {"shape": "PrincipalIdType"}, "Operations": {"shape": "GrantOperationList"}, "Constraints": {"shape": "GrantConstraints"}, "GranteeServicePrincipal": {"shape": "ServicePrincipalType"}, "RetiringServicePrincipal": {"shape": "ServicePrincipalType"}}},
    "GrantNameType": {"type": "string", "min": 1, "max": 256, "pattern": "^[a-zA-Z0-9:/_-]+$"},
    "GrantOperation": {"type": "string", "enum": ["Decrypt", "Encrypt", "GenerateDataKey", "GenerateDataKeyWithoutPlaintext", "ReEncryptFrom", "ReEncryptTo", "Sign", "Verify", "GetPublicKey", "CreateGrant", "RetireGrant", "DescribeKey", "GenerateDataKeyPair", "GenerateDataKeyPairWithoutPlaintext", "GenerateMac", "VerifyMac", "DeriveSharedSecret", "Decapsulate", "Encapsulate"]},
    "GrantOperationList": {"type": "list", "member": {"shape": "GrantOperation"}},
    "GrantTokenList": {"type": "list", "min": 0, "max": 10, "member": {"shape": "GrantTokenType"}},
    "GrantTokenType": {"type": "string", "min": 1, "max": 8192},
    "ImportKeyMaterialRequest": {"type": "structure", "required": ["KeyId", "ImportToken", "EncryptedKeyMaterial"], "members": {"KeyId": {"shape": "KeyIdType"}, "ImportToken": {"shape": "CiphertextType"}, "EncryptedKeyMaterial": {"shape": "CiphertextType"}, "ValidTo": {"shape": "DateType"}, "ExpirationModel": {"shape": "ExpirationModelType"}, "ImportType": {"shape": "ImportType"}, "KeyMaterialDescription": {"shape": "KeyMaterialDescriptionType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "ImportKeyMaterialResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "ImportState": {"type": "string", "enum": ["IMPORTED", "PENDING_IMPORT"]},
    "ImportType": {"type": "string", "enum": ["NEW_KEY_MATERIAL", "EXISTING_KEY_MATERIAL"]},
    "IncludeKeyMaterial": {"type": "string", "enum": ["ALL_KEY_MATERIAL", "ROTATIONS_ONLY"]},
    "IncorrectKeyException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "IncorrectKeyMaterialException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "IncorrectTrustAnchorException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidAliasNameException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidArnException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidCiphertextException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidGrantIdException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidGrantTokenException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidImportTokenException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidKeyUsageException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "InvalidMarkerException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "KMSInternalException": {"type": "structure", "exception": true, "fault": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "KMSInvalidMacException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "KMSInvalidSignatureException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "KMSInvalidStateException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "KeyAgreementAlgorithmSpec": {"type": "string", "enum": ["ECDH"]},
    "KeyAgreementAlgorithmSpecList": {"type": "list", "member": {"shape": "KeyAgreementAlgorithmSpec"}},
    "KeyEncryptionMechanism": {"type": "string", "enum": ["RSAES_OAEP_SHA_256"]},
    "KeyIdType": {"type": "string", "min": 1, "max": 2048},
    "KeyLastUsageData": {"type": "structure", "members": {"Operation": {"shape": "KeyLastUsageTrackingOperation"}, "Timestamp": {"shape": "DateType"}, "CloudTrailEventId": {"shape": "CloudTrailEventIdType"}, "KmsRequestId": {"shape": "KmsRequestIdType"}}},
    "KeyLastUsageTrackingOperation": {"type": "string", "enum": ["Decrypt", "DeriveSharedSecret", "Encrypt", "GenerateDataKey", "GenerateDataKeyPair", "GenerateDataKeyPairWithoutPlaintext", "GenerateDataKeyWithoutPlaintext", "GenerateMac", "ReEncrypt", "Sign", "Verify", "VerifyMac", "Decapsulate", "Encapsulate"]},
    "KeyList": {"type": "list", "member": {"shape": "KeyListEntry"}},
    "KeyListEntry": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "KeyArn": {"shape": "ArnType"}}},
    "KeyManagerType": {"type": "string", "enum": ["AWS", "CUSTOMER"]},
    "KeyMaterialDescriptionType": {"type": "string", "min": 0, "max": 256, "pattern": "^[a-zA-Z0-9:/_\\s.-]+$"},
    "KeyMaterialState": {"type": "string", "enum": ["NON_CURRENT", "CURRENT", "PENDING_ROTATION", "PENDING_MULTI_REGION_IMPORT_AND_ROTATION"]},
    "KeyMetadata": {"type": "structure", "required": ["KeyId"], "members": {"AWSAccountId": {"shape": "AWSAccountIdType"}, "KeyId": {"shape": "KeyIdType"}, "Arn": {"shape": "ArnType"}, "CreationDate": {"shape": "DateType"}, "Enabled": {"shape": "BooleanType"}, "Description": {"shape": "DescriptionType"}, "KeyUsage": {"shape": "KeyUsageType"}, "KeyState": {"shape": "KeyState"}, "DeletionDate": {"shape": "DateType"}, "ValidTo": {"shape": "DateType"}, "Origin": {"shape": "OriginType"}, "CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}, "CloudHsmClusterId": {"shape": "CloudHsmClusterIdType"}, "ExpirationModel": {"shape": "ExpirationModelType"}, "KeyManager": {"shape": "KeyManagerType"}, "CustomerMasterKeySpec": {"shape": "CustomerMasterKeySpec"}, "KeySpec": {"shape": "KeySpec"}, "EncryptionAlgorithms": {"shape": "EncryptionAlgorithmSpecList"}, "SigningAlgorithms": {"shape": "SigningAlgorithmSpecList"}, "KeyAgreementAlgorithms": {"shape": "KeyAgreementAlgorithmSpecList"}, "MultiRegion": {"shape": "NullableBooleanType"}, "MultiRegionConfiguration": {"shape": "MultiRegionConfiguration"}, "PendingDeletionWindowInDays": {"shape": "PendingWindowInDaysType"}, "MacAlgorithms": {"shape": "MacAlgorithmSpecList"}, "XksKeyConfiguration": {"shape": "XksKeyConfigurationType"}, "CurrentKeyMaterialId": {"shape": "BackingKeyIdType"}, "EncapsulationAlgorithms": {"shape": "SdkEncapsulationAlgorithmSpecList"}}},
    "KeySpec": {"type": "string", "enum": ["RSA_2048", "RSA_3072", "RSA_4096", "ECC_NIST_P256", "ECC_NIST_P384", "ECC_NIST_P521", "ECC_SECG_P256K1", "SYMMETRIC_DEFAULT", "HMAC_224", "HMAC_256", "HMAC_384", "HMAC_512", "SM2", "ML_DSA_44", "ML_DSA_65", "ML_DSA_87", "ECC_NIST_EDWARDS25519", "ML_KEM_1024", "ML_KEM_512", "ML_KEM_768"]},
    "KeyState": {"type": "string", "enum": ["Creating", "Enabled", "Disabled", "PendingDeletion", "PendingImport", "PendingReplicaDeletion", "Unavailable", "Updating"]},
    "KeyStorePasswordType": {"type": "string", "min": 7, "max": 32, "sensitive": true},
    "KeyUnavailableException": {"type": "structure", "exception": true, "fault": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "KeyUsageType": {"type": "string", "enum": ["SIGN_VERIFY", "ENCRYPT_DECRYPT", "GENERATE_VERIFY_MAC", "KEY_AGREEMENT", "ENCAPSULATE_DECAPSULATE"]},
    "KmsRequestIdType": {"type": "string"},
    "LimitExceededException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "LimitType": {"type": "integer", "min": 1, "max": 1000},
    "ListAliasesRequest": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}}},
    "ListAliasesResponse": {"type": "structure", "members": {"Aliases": {"shape": "AliasList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "ListGrantsRequest": {"type": "structure", "required": ["KeyId"], "members": {"Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}, "KeyId": {"shape": "KeyIdType"}, "GrantId": {"shape": "GrantIdType"}, "GranteePrincipal": {"shape": "PrincipalIdType"}, "GranteeServicePrincipal": {"shape": "ServicePrincipalType"}}},
    "ListGrantsResponse": {"type": "structure", "members": {"Grants": {"shape": "GrantList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "ListKeyPoliciesRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}}},
    "ListKeyPoliciesResponse": {"type": "structure", "members": {"PolicyNames": {"shape": "PolicyNameList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "ListKeyRotationsRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "IncludeKeyMaterial": {"shape": "IncludeKeyMaterial"}, "Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}}},
    "ListKeyRotationsResponse": {"type": "structure", "members": {"Rotations": {"shape": "RotationsList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "ListKeysRequest": {"type": "structure", "members": {"Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}, "ResourceOwners": {"shape": "SdkResourceOwnerTypeList"}}},
    "ListKeysResponse": {"type": "structure", "members": {"Keys": {"shape": "KeyList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "ListResourceTagsRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}}},
    "ListResourceTagsResponse": {"type": "structure", "members": {"Tags": {"shape": "TagList"}, "NextMarker": {"shape": "MarkerType"}, "Truncated": {"shape": "BooleanType"}}},
    "ListRetirableGrantsRequest": {"type": "structure", "members": {"Limit": {"shape": "LimitType"}, "Marker": {"shape": "MarkerType"}, "RetiringPrincipal": {"shape": "PrincipalIdType"}, "RetiringServicePrincipal": {"shape": "ServicePrincipalType"}}},
    "MacAlgorithmSpec": {"type": "string", "enum": ["HMAC_SHA_224", "HMAC_SHA_256", "HMAC_SHA_384", "HMAC_SHA_512"]},
    "MacAlgorithmSpecList": {"type": "list", "member": {"shape": "MacAlgorithmSpec"}},
    "MalformedPolicyDocumentException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "MarkerType": {"type": "string", "min": 1, "max": 1024, "pattern": "[\\u0020-\\u00FF]*"},
    "MessageType": {"type": "string", "enum": ["RAW", "DIGEST", "EXTERNAL_MU", "PRE_HASH"]},
    "MultiRegionConfiguration": {"type": "structure", "members": {"MultiRegionKeyType": {"shape": "MultiRegionKeyType"}, "PrimaryKey": {"shape": "MultiRegionKey"}, "ReplicaKeys": {"shape": "MultiRegionKeyList"}}},
    "MultiRegionKey": {"type": "structure", "members": {"Arn": {"shape": "ArnType"}, "Region": {"shape": "RegionType"}}},
    "MultiRegionKeyList": {"type": "list", "member": {"shape": "MultiRegionKey"}},
    "MultiRegionKeyType": {"type": "string", "enum": ["PRIMARY", "REPLICA"]},
    "NotFoundException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "NullableBooleanType": {"type": "boolean"},
    "NumberOfBytesType": {"type": "integer", "min": 1, "max": 1024},
    "OriginType": {"type": "string", "enum": ["AWS_KMS", "EXTERNAL", "AWS_CLOUDHSM", "EXTERNAL_KEY_STORE"]},
    "PendingWindowInDaysType": {"type": "integer", "min": 1, "max": 365},
    "PlaintextType": {"type": "blob", "min": 1, "max": 4096, "sensitive": true},
    "PolicyNameList": {"type": "list", "member": {"shape": "PolicyNameType"}},
    "PolicyNameType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\w]+"},
    "PolicyType": {"type": "string", "min": 1, "max": 131072, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+"},
    "PrincipalIdType": {"type": "string", "min": 1, "max": 256, "pattern": "^[\\w+=,.@:/-]+$"},
    "PublicKeyType": {"type": "blob", "min": 1, "max": 8192},
    "PutKeyPolicyRequest": {"type": "structure", "required": ["KeyId", "Policy"], "members": {"KeyId": {"shape": "KeyIdType"}, "PolicyName": {"shape": "PolicyNameType"}, "Policy": {"shape": "PolicyType"}, "BypassPolicyLockoutSafetyCheck": {"shape": "BooleanType"}}},
    "ReEncryptRequest": {"type": "structure", "required": ["DestinationKeyId"], "members": {"CiphertextBlob": {"shape": "CiphertextType"}, "SourceEncryptionContext": {"shape": "EncryptionContextType"}, "SourceKeyId": {"shape": "KeyIdType"}, "DestinationKeyId": {"shape": "KeyIdType"}, "DestinationEncryptionContext": {"shape": "EncryptionContextType"}, "SourceEncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "DestinationEncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}, "DryRunModifiers": {"shape": "DryRunModifierList"}}},
    "ReEncryptResponse": {"type": "structure", "members": {"CiphertextBlob": {"shape": "CiphertextType"}, "SourceKeyId": {"shape": "KeyIdType"}, "KeyId": {"shape": "KeyIdType"}, "SourceEncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "DestinationEncryptionAlgorithm": {"shape": "EncryptionAlgorithmSpec"}, "SourceKeyMaterialId": {"shape": "BackingKeyIdType"}, "DestinationKeyMaterialId": {"shape": "BackingKeyIdType"}}},
    "RecipientInfo": {"type": "structure", "members": {"KeyEncryptionAlgorithm": {"shape": "KeyEncryptionMechanism"}, "AttestationDocument": {"shape": "AttestationDocumentType"}}},
    "RegionType": {"type": "string", "min": 1, "max": 32, "pattern": "^([a-z]+-){2,3}\\d+$"},
    "ReplicateKeyRequest": {"type": "structure", "required": ["KeyId", "ReplicaRegion"], "members": {"KeyId": {"shape": "KeyIdType"}, "ReplicaRegion": {"shape": "RegionType"}, "Policy": {"shape": "PolicyType"}, "BypassPolicyLockoutSafetyCheck": {"shape": "BooleanType"}, "Description": {"shape": "DescriptionType"}, "Tags": {"shape": "TagList"}}},
    "ReplicateKeyResponse": {"type": "structure", "members": {"ReplicaKeyMetadata": {"shape": "KeyMetadata"}, "ReplicaPolicy": {"shape": "PolicyType"}, "ReplicaTags": {"shape": "TagList"}}},
    "ResourceOwnerType": {"type": "string", "enum": ["OTHER_ACCOUNTS_VIA_RAM", "SELF"]},
    "RetireGrantRequest": {"type": "structure", "members": {"GrantToken": {"shape": "GrantTokenType"}, "KeyId": {"shape": "KeyIdType"}, "GrantId": {"shape": "GrantIdType"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "RevokeGrantRequest": {"type": "structure", "required": ["KeyId", "GrantId"], "members": {"KeyId": {"shape": "KeyIdType"}, "GrantId": {"shape": "GrantIdType"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "RotateKeyOnDemandRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}}},
    "RotateKeyOnDemandResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}}},
    "RotationPeriodInDaysType": {"type": "integer", "min": 90, "max": 2560},
    "RotationType": {"type": "string", "enum": ["AUTOMATIC", "ON_DEMAND"]},
    "RotationsList": {"type": "list", "member": {"shape": "RotationsListEntry"}},
    "RotationsListEntry": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "KeyMaterialId": {"shape": "BackingKeyIdType"}, "KeyMaterialDescription": {"shape": "KeyMaterialDescriptionType"}, "ImportState": {"shape": "ImportState"}, "KeyMaterialState": {"shape": "KeyMaterialState"}, "ExpirationModel": {"shape": "ExpirationModelType"}, "ValidTo": {"shape": "DateType"}, "RotationDate": {"shape": "DateType"}, "RotationType": {"shape": "RotationType"}}},
    "ScheduleKeyDeletionRequest": {"type": "structure", "required": ["KeyId"], "members": {"KeyId": {"shape": "KeyIdType"}, "PendingWindowInDays": {"shape": "PendingWindowInDaysType"}}},
    "ScheduleKeyDeletionResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "DeletionDate": {"shape": "DateType"}, "KeyState": {"shape": "KeyState"}, "PendingWindowInDays": {"shape": "PendingWindowInDaysType"}}},
    "SdkBlob": {"type": "blob"},
    "SdkEncapsulationAlgorithmSpecList": {"type": "list", "member": {"shape": "EncapsulationAlgorithmSpec"}},
    "SdkResourceOwnerTypeList": {"type": "list", "member": {"shape": "ResourceOwnerType"}},
    "ServicePrincipalType": {"type": "string", "min": 1, "max": 128, "pattern": "^([A-Za-z0-9\\-]+)\\.([A-Za-z0-9\\-]+)(\\.[A-Za-z0-9\\-]+)+$"},
    "SignRequest": {"type": "structure", "required": ["KeyId", "Message", "SigningAlgorithm"], "members": {"KeyId": {"shape": "KeyIdType"}, "Message": {"shape": "PlaintextType"}, "MessageType": {"shape": "MessageType"}, "GrantTokens": {"shape": "GrantTokenList"}, "SigningAlgorithm": {"shape": "SigningAlgorithmSpec"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "SignResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "Signature": {"shape": "CiphertextType"}, "SigningAlgorithm": {"shape": "SigningAlgorithmSpec"}}},
    "SigningAlgorithmSpec": {"type": "string", "enum": ["RSASSA_PSS_SHA_256", "RSASSA_PSS_SHA_384", "RSASSA_PSS_SHA_512", "RSASSA_PKCS1_V1_5_SHA_256", "RSASSA_PKCS1_V1_5_SHA_384", "RSASSA_PKCS1_V1_5_SHA_512", "ECDSA_SHA_256", "ECDSA_SHA_384", "ECDSA_SHA_512", "SM2DSA", "ML_DSA_SHAKE_256", "ED25519_SHA_512", "ED25519_PH_SHA_512"]},
    "SigningAlgorithmSpecList": {"type": "list", "member": {"shape": "SigningAlgorithmSpec"}},
    "Tag": {"type": "structure", "required": ["TagKey", "TagValue"], "members": {"TagKey": {"shape": "TagKeyType"}, "TagValue": {"shape": "TagValueType"}}},
    "TagException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "TagKeyList": {"type": "list", "member": {"shape": "TagKeyType"}},
    "TagKeyType": {"type": "string", "min": 1, "max": 128},
    "TagList": {"type": "list", "member": {"shape": "Tag"}},
    "TagResourceRequest": {"type": "structure", "required": ["KeyId", "Tags"], "members": {"KeyId": {"shape": "KeyIdType"}, "Tags": {"shape": "TagList"}}},
    "TagValueType": {"type": "string", "min": 0, "max": 256},
    "TrustAnchorCertificateType": {"type": "string", "min": 1, "max": 5000},
    "UnsupportedOperationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "UntagResourceRequest": {"type": "structure", "required": ["KeyId", "TagKeys"], "members": {"KeyId": {"shape": "KeyIdType"}, "TagKeys": {"shape": "TagKeyList"}}},
    "UpdateAliasRequest": {"type": "structure", "required": ["AliasName", "TargetKeyId"], "members": {"AliasName": {"shape": "AliasNameType"}, "TargetKeyId": {"shape": "KeyIdType"}}},
    "UpdateCustomKeyStoreRequest": {"type": "structure", "required": ["CustomKeyStoreId"], "members": {"CustomKeyStoreId": {"shape": "CustomKeyStoreIdType"}, "NewCustomKeyStoreName": {"shape": "CustomKeyStoreNameType"}, "KeyStorePassword": {"shape": "KeyStorePasswordType"}, "CloudHsmClusterId": {"shape": "CloudHsmClusterIdType"}, "XksProxyUriEndpoint": {"shape": "XksProxyUriEndpointType"}, "XksProxyUriPath": {"shape": "XksProxyUriPathType"}, "XksProxyVpcEndpointServiceName": {"shape": "XksProxyVpcEndpointServiceNameType"}, "XksProxyVpcEndpointServiceOwner": {"shape": "AccountIdType"}, "XksProxyAuthenticationCredential": {"shape": "XksProxyAuthenticationCredentialType"}, "XksProxyConnectivity": {"shape": "XksProxyConnectivityType"}}},
    "UpdateCustomKeyStoreResponse": {"type": "structure", "members": {}},
    "UpdateKeyDescriptionRequest": {"type": "structure", "required": ["KeyId", "Description"], "members": {"KeyId": {"shape": "KeyIdType"}, "Description": {"shape": "DescriptionType"}}},
    "UpdatePrimaryRegionRequest": {"type": "structure", "required": ["KeyId", "PrimaryRegion"], "members": {"KeyId": {"shape": "KeyIdType"}, "PrimaryRegion": {"shape": "RegionType"}}},
    "VerifyMacRequest": {"type": "structure", "required": ["Message", "KeyId", "MacAlgorithm", "Mac"], "members": {"Message": {"shape": "PlaintextType"}, "KeyId": {"shape": "KeyIdType"}, "MacAlgorithm": {"shape": "MacAlgorithmSpec"}, "Mac": {"shape": "CiphertextType"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "VerifyMacResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "MacValid": {"shape": "BooleanType"}, "MacAlgorithm": {"shape": "MacAlgorithmSpec"}}},
    "VerifyRequest": {"type": "structure", "required": ["KeyId", "Message", "Signature", "SigningAlgorithm"], "members": {"KeyId": {"shape": "KeyIdType"}, "Message": {"shape": "PlaintextType"}, "MessageType": {"shape": "MessageType"}, "Signature": {"shape": "CiphertextType"}, "SigningAlgorithm": {"shape": "SigningAlgorithmSpec"}, "GrantTokens": {"shape": "GrantTokenList"}, "DryRun": {"shape": "NullableBooleanType"}}},
    "VerifyResponse": {"type": "structure", "members": {"KeyId": {"shape": "KeyIdType"}, "SignatureValid": {"shape": "BooleanType"}, "SigningAlgorithm": {"shape": "SigningAlgorithmSpec"}}},
    "WrappingKeySpec": {"type": "string", "enum": ["RSA_2048", "RSA_3072", "RSA_4096", "SM2"]},
    "XksKeyAlreadyInUseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksKeyConfigurationType": {"type": "structure", "members": {"Id": {"shape": "XksKeyIdType"}}},
    "XksKeyIdType": {"type": "string", "min": 1, "max": 128, "pattern": "^[a-zA-Z0-9-_.]+$"},
    "XksKeyInvalidConfigurationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksKeyNotFoundException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyAuthenticationAccessKeyIdType": {"type": "string", "min": 20, "max": 30, "pattern": "^[A-Z2-7]+$", "sensitive": true},
    "XksProxyAuthenticationCredentialType": {"type": "structure", "required": ["AccessKeyId", "RawSecretAccessKey"], "members": {"AccessKeyId": {"shape": "XksProxyAuthenticationAccessKeyIdType"}, "RawSecretAccessKey": {"shape": "XksProxyAuthenticationRawSecretAccessKeyType"}}},
    "XksProxyAuthenticationRawSecretAccessKeyType": {"type": "string", "min": 43, "max": 64, "pattern": "^[a-zA-Z0-9\\/+=]+$", "sensitive": true},
    "XksProxyConfigurationType": {"type": "structure", "members": {"Connectivity": {"shape": "XksProxyConnectivityType"}, "AccessKeyId": {"shape": "XksProxyAuthenticationAccessKeyIdType"}, "UriEndpoint": {"shape": "XksProxyUriEndpointType"}, "UriPath": {"shape": "XksProxyUriPathType"}, "VpcEndpointServiceName": {"shape": "XksProxyVpcEndpointServiceNameType"}, "VpcEndpointServiceOwner": {"shape": "AccountIdType"}}},
    "XksProxyConnectivityType": {"type": "string", "enum": ["PUBLIC_ENDPOINT", "VPC_ENDPOINT_SERVICE"]},
    "XksProxyIncorrectAuthenticationCredentialException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyInvalidConfigurationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyInvalidResponseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyUriEndpointInUseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyUriEndpointType": {"type": "string", "min": 10, "max": 128, "pattern": "^https://[a-zA-Z0-9.-]+$"},
    "XksProxyUriInUseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyUriPathType": {"type": "string", "min": 10, "max": 128, "pattern": "^(/[a-zA-Z0-9\\/_-]+/kms/xks/v\\d{1,2})$|^(/kms/xks/v\\d{1,2})$"},
    "XksProxyUriUnreachableException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyVpcEndpointServiceInUseException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyVpcEndpointServiceInvalidConfigurationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}},
    "XksProxyVpcEndpointServiceNameType": {"type": "string", "min": 20, "max": 64, "pattern": "^(com|eu)\\.amazonaws\\.vpce\\.([a-z]+-){2,3}\\d+\\.vpce-svc-[0-9a-z]+$"},
    "XksProxyVpcEndpointServiceNotFoundException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ErrorMessageType"}}}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  CancelKeyDeletion: { input: CancelKeyDeletionRequest; output: CancelKeyDeletionResponse }
  ConnectCustomKeyStore: { input: ConnectCustomKeyStoreRequest; output: ConnectCustomKeyStoreResponse }
  CreateAlias: { input: CreateAliasRequest; output: Record<string, unknown> }
  CreateCustomKeyStore: { input: CreateCustomKeyStoreRequest; output: CreateCustomKeyStoreResponse }
  CreateGrant: { input: CreateGrantRequest; output: CreateGrantResponse }
  CreateKey: { input: CreateKeyRequest; output: CreateKeyResponse }
  Decapsulate: { input: DecapsulateRequest; output: DecapsulateResponse }
  Decrypt: { input: DecryptRequest; output: DecryptResponse }
  DeleteAlias: { input: DeleteAliasRequest; output: Record<string, unknown> }
  DeleteCustomKeyStore: { input: DeleteCustomKeyStoreRequest; output: DeleteCustomKeyStoreResponse }
  DeleteImportedKeyMaterial: { input: DeleteImportedKeyMaterialRequest; output: DeleteImportedKeyMaterialResponse }
  DeriveSharedSecret: { input: DeriveSharedSecretRequest; output: DeriveSharedSecretResponse }
  DescribeCustomKeyStores: { input: DescribeCustomKeyStoresRequest; output: DescribeCustomKeyStoresResponse }
  DescribeKey: { input: DescribeKeyRequest; output: DescribeKeyResponse }
  DisableKey: { input: DisableKeyRequest; output: Record<string, unknown> }
  DisableKeyRotation: { input: DisableKeyRotationRequest; output: Record<string, unknown> }
  DisconnectCustomKeyStore: { input: DisconnectCustomKeyStoreRequest; output: DisconnectCustomKeyStoreResponse }
  EnableKey: { input: EnableKeyRequest; output: Record<string, unknown> }
  EnableKeyRotation: { input: EnableKeyRotationRequest; output: Record<string, unknown> }
  Encapsulate: { input: EncapsulateRequest; output: EncapsulateResponse }
  Encrypt: { input: EncryptRequest; output: EncryptResponse }
  GenerateDataKey: { input: GenerateDataKeyRequest; output: GenerateDataKeyResponse }
  GenerateDataKeyPair: { input: GenerateDataKeyPairRequest; output: GenerateDataKeyPairResponse }
  GenerateDataKeyPairWithoutPlaintext: { input: GenerateDataKeyPairWithoutPlaintextRequest; output: GenerateDataKeyPairWithoutPlaintextResponse }
  GenerateDataKeyWithoutPlaintext: { input: GenerateDataKeyWithoutPlaintextRequest; output: GenerateDataKeyWithoutPlaintextResponse }
  GenerateMac: { input: GenerateMacRequest; output: GenerateMacResponse }
  GenerateRandom: { input: GenerateRandomRequest; output: GenerateRandomResponse }
  GetKeyLastUsage: { input: GetKeyLastUsageRequest; output: GetKeyLastUsageResponse }
  GetKeyPolicy: { input: GetKeyPolicyRequest; output: GetKeyPolicyResponse }
  GetKeyRotationStatus: { input: GetKeyRotationStatusRequest; output: GetKeyRotationStatusResponse }
  GetParametersForImport: { input: GetParametersForImportRequest; output: GetParametersForImportResponse }
  GetPublicKey: { input: GetPublicKeyRequest; output: GetPublicKeyResponse }
  ImportKeyMaterial: { input: ImportKeyMaterialRequest; output: ImportKeyMaterialResponse }
  ListAliases: { input: ListAliasesRequest; output: ListAliasesResponse }
  ListGrants: { input: ListGrantsRequest; output: ListGrantsResponse }
  ListKeyPolicies: { input: ListKeyPoliciesRequest; output: ListKeyPoliciesResponse }
  ListKeyRotations: { input: ListKeyRotationsRequest; output: ListKeyRotationsResponse }
  ListKeys: { input: ListKeysRequest; output: ListKeysResponse }
  ListResourceTags: { input: ListResourceTagsRequest; output: ListResourceTagsResponse }
  ListRetirableGrants: { input: ListRetirableGrantsRequest; output: ListGrantsResponse }
  PutKeyPolicy: { input: PutKeyPolicyRequest; output: Record<string, unknown> }
  ReEncrypt: { input: ReEncryptRequest; output: ReEncryptResponse }
  ReplicateKey: { input: ReplicateKeyRequest; output: ReplicateKeyResponse }
  RetireGrant: { input: RetireGrantRequest; output: Record<string, unknown> }
  RevokeGrant: { input: RevokeGrantRequest; output: Record<string, unknown> }
  RotateKeyOnDemand: { input: RotateKeyOnDemandRequest; output: RotateKeyOnDemandResponse }
  ScheduleKeyDeletion: { input: ScheduleKeyDeletionRequest; output: ScheduleKeyDeletionResponse }
  Sign: { input: SignRequest; output: SignResponse }
  TagResource: { input: TagResourceRequest; output: Record<string, unknown> }
  UntagResource: { input: UntagResourceRequest; output: Record<string, unknown> }
  UpdateAlias: { input: UpdateAliasRequest; output: Record<string, unknown> }
  UpdateCustomKeyStore: { input: UpdateCustomKeyStoreRequest; output: UpdateCustomKeyStoreResponse }
  UpdateKeyDescription: { input: UpdateKeyDescriptionRequest; output: Record<string, unknown> }
  UpdatePrimaryRegion: { input: UpdatePrimaryRegionRequest; output: Record<string, unknown> }
  Verify: { input: VerifyRequest; output: VerifyResponse }
  VerifyMac: { input: VerifyMacRequest; output: VerifyMacResponse }
}

export type AliasListEntry = Readonly<{ AliasName?: string | undefined; AliasArn?: string | undefined; TargetKeyId?: string | undefined; CreationDate?: Micros | undefined; LastUpdatedDate?: Micros | undefined }>
export type CancelKeyDeletionRequest = Readonly<{ KeyId: string }>
export type CancelKeyDeletionResponse = Readonly<{ KeyId?: string | undefined }>
export type ConnectCustomKeyStoreRequest = Readonly<{ CustomKeyStoreId: string }>
export type ConnectCustomKeyStoreResponse = Readonly<Record<string, unknown>>
export type CreateAliasRequest = Readonly<{ AliasName: string; TargetKeyId: string }>
export type CreateCustomKeyStoreRequest = Readonly<{ CustomKeyStoreName: string; CloudHsmClusterId?: string | undefined; TrustAnchorCertificate?: string | undefined; KeyStorePassword?: string | undefined; CustomKeyStoreType?: 'AWS_CLOUDHSM' | 'EXTERNAL_KEY_STORE' | undefined; XksProxyUriEndpoint?: string | undefined; XksProxyUriPath?: string | undefined; XksProxyVpcEndpointServiceName?: string | undefined; XksProxyVpcEndpointServiceOwner?: string | undefined; XksProxyAuthenticationCredential?: XksProxyAuthenticationCredentialType | undefined; XksProxyConnectivity?: 'PUBLIC_ENDPOINT' | 'VPC_ENDPOINT_SERVICE' | undefined }>
export type CreateCustomKeyStoreResponse = Readonly<{ CustomKeyStoreId?: string | undefined }>
export type CreateGrantRequest = Readonly<{ KeyId: string; GranteePrincipal?: string | undefined; RetiringPrincipal?: string | undefined; Operations: ReadonlyArray<string>; Constraints?: GrantConstraints | undefined; GrantTokens?: ReadonlyArray<string> | undefined; Name?: string | undefined; DryRun?: boolean | undefined; GranteeServicePrincipal?: string | undefined; RetiringServicePrincipal?: string | undefined }>
export type CreateGrantResponse = Readonly<{ GrantToken?: string | undefined; GrantId?: string | undefined }>
export type CreateKeyRequest = Readonly<{ Policy?: string | undefined; Description?: string | undefined; KeyUsage?: 'SIGN_VERIFY' | 'ENCRYPT_DECRYPT' | 'GENERATE_VERIFY_MAC' | 'KEY_AGREEMENT' | 'ENCAPSULATE_DECAPSULATE' | undefined; CustomerMasterKeySpec?: string | undefined; KeySpec?: string | undefined; Origin?: 'AWS_KMS' | 'EXTERNAL' | 'AWS_CLOUDHSM' | 'EXTERNAL_KEY_STORE' | undefined; CustomKeyStoreId?: string | undefined; BypassPolicyLockoutSafetyCheck?: boolean | undefined; Tags?: ReadonlyArray<Tag> | undefined; MultiRegion?: boolean | undefined; XksKeyId?: string | undefined }>
export type CreateKeyResponse = Readonly<{ KeyMetadata?: KeyMetadata | undefined }>
export type CustomKeyStoresListEntry = Readonly<{ CustomKeyStoreId?: string | undefined; CustomKeyStoreName?: string | undefined; CloudHsmClusterId?: string | undefined; TrustAnchorCertificate?: string | undefined; ConnectionState?: 'CONNECTED' | 'CONNECTING' | 'FAILED' | 'DISCONNECTED' | 'DISCONNECTING' | undefined; ConnectionErrorCode?: string | undefined; CreationDate?: Micros | undefined; CustomKeyStoreType?: 'AWS_CLOUDHSM' | 'EXTERNAL_KEY_STORE' | undefined; XksProxyConfiguration?: XksProxyConfigurationType | undefined }>
export type DecapsulateRequest = Readonly<{ KeyId: string; SharedSecretCiphertextBlob: Uint8Array; EncapsulationAlgorithm: 'ML_KEM'; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type DecapsulateResponse = Readonly<{ KeyId?: string | undefined; SharedSecret?: Uint8Array | undefined; EncapsulationAlgorithm?: 'ML_KEM' | undefined }>
export type DecryptRequest = Readonly<{ CiphertextBlob?: Uint8Array | undefined; EncryptionContext?: Readonly<Record<string, string>> | undefined; GrantTokens?: ReadonlyArray<string> | undefined; KeyId?: string | undefined; EncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; Recipient?: RecipientInfo | undefined; DryRun?: boolean | undefined; DryRunModifiers?: ReadonlyArray<'IGNORE_CIPHERTEXT'> | undefined }>
export type DecryptResponse = Readonly<{ KeyId?: string | undefined; Plaintext?: Uint8Array | undefined; EncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; CiphertextForRecipient?: Uint8Array | undefined; KeyMaterialId?: string | undefined }>
export type DeleteAliasRequest = Readonly<{ AliasName: string }>
export type DeleteCustomKeyStoreRequest = Readonly<{ CustomKeyStoreId: string }>
export type DeleteCustomKeyStoreResponse = Readonly<Record<string, unknown>>
export type DeleteImportedKeyMaterialRequest = Readonly<{ KeyId: string; KeyMaterialId?: string | undefined }>
export type DeleteImportedKeyMaterialResponse = Readonly<{ KeyId?: string | undefined; KeyMaterialId?: string | undefined }>
export type DeriveSharedSecretRequest = Readonly<{ KeyId: string; KeyAgreementAlgorithm: 'ECDH'; PublicKey: Uint8Array; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined; Recipient?: RecipientInfo | undefined }>
export type DeriveSharedSecretResponse = Readonly<{ KeyId?: string | undefined; SharedSecret?: Uint8Array | undefined; CiphertextForRecipient?: Uint8Array | undefined; KeyAgreementAlgorithm?: 'ECDH' | undefined; KeyOrigin?: 'AWS_KMS' | 'EXTERNAL' | 'AWS_CLOUDHSM' | 'EXTERNAL_KEY_STORE' | undefined }>
export type DescribeCustomKeyStoresRequest = Readonly<{ CustomKeyStoreId?: string | undefined; CustomKeyStoreName?: string | undefined; Limit?: number | undefined; Marker?: string | undefined }>
export type DescribeCustomKeyStoresResponse = Readonly<{ CustomKeyStores?: ReadonlyArray<CustomKeyStoresListEntry> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type DescribeKeyRequest = Readonly<{ KeyId: string; GrantTokens?: ReadonlyArray<string> | undefined }>
export type DescribeKeyResponse = Readonly<{ KeyMetadata?: KeyMetadata | undefined }>
export type DisableKeyRequest = Readonly<{ KeyId: string }>
export type DisableKeyRotationRequest = Readonly<{ KeyId: string }>
export type DisconnectCustomKeyStoreRequest = Readonly<{ CustomKeyStoreId: string }>
export type DisconnectCustomKeyStoreResponse = Readonly<Record<string, unknown>>
export type EnableKeyRequest = Readonly<{ KeyId: string }>
export type EnableKeyRotationRequest = Readonly<{ KeyId: string; RotationPeriodInDays?: number | undefined }>
export type EncapsulateRequest = Readonly<{ KeyId: string; EncapsulationAlgorithm: 'ML_KEM'; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type EncapsulateResponse = Readonly<{ KeyId?: string | undefined; SharedSecret?: Uint8Array | undefined; SharedSecretCiphertextBlob?: Uint8Array | undefined; EncapsulationAlgorithm?: 'ML_KEM' | undefined }>
export type EncryptRequest = Readonly<{ KeyId: string; Plaintext: Uint8Array; EncryptionContext?: Readonly<Record<string, string>> | undefined; GrantTokens?: ReadonlyArray<string> | undefined; EncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; DryRun?: boolean | undefined }>
export type EncryptResponse = Readonly<{ CiphertextBlob?: Uint8Array | undefined; KeyId?: string | undefined; EncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined }>
export type GenerateDataKeyPairRequest = Readonly<{ EncryptionContext?: Readonly<Record<string, string>> | undefined; KeyId: string; KeyPairSpec: string; GrantTokens?: ReadonlyArray<string> | undefined; Recipient?: RecipientInfo | undefined; DryRun?: boolean | undefined }>
export type GenerateDataKeyPairResponse = Readonly<{ PrivateKeyCiphertextBlob?: Uint8Array | undefined; PrivateKeyPlaintext?: Uint8Array | undefined; PublicKey?: Uint8Array | undefined; KeyId?: string | undefined; KeyPairSpec?: string | undefined; CiphertextForRecipient?: Uint8Array | undefined; KeyMaterialId?: string | undefined }>
export type GenerateDataKeyPairWithoutPlaintextRequest = Readonly<{ EncryptionContext?: Readonly<Record<string, string>> | undefined; KeyId: string; KeyPairSpec: string; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type GenerateDataKeyPairWithoutPlaintextResponse = Readonly<{ PrivateKeyCiphertextBlob?: Uint8Array | undefined; PublicKey?: Uint8Array | undefined; KeyId?: string | undefined; KeyPairSpec?: string | undefined; KeyMaterialId?: string | undefined }>
export type GenerateDataKeyRequest = Readonly<{ KeyId: string; EncryptionContext?: Readonly<Record<string, string>> | undefined; NumberOfBytes?: number | undefined; KeySpec?: 'AES_256' | 'AES_128' | undefined; GrantTokens?: ReadonlyArray<string> | undefined; Recipient?: RecipientInfo | undefined; DryRun?: boolean | undefined }>
export type GenerateDataKeyResponse = Readonly<{ CiphertextBlob?: Uint8Array | undefined; Plaintext?: Uint8Array | undefined; KeyId?: string | undefined; CiphertextForRecipient?: Uint8Array | undefined; KeyMaterialId?: string | undefined }>
export type GenerateDataKeyWithoutPlaintextRequest = Readonly<{ KeyId: string; EncryptionContext?: Readonly<Record<string, string>> | undefined; KeySpec?: 'AES_256' | 'AES_128' | undefined; NumberOfBytes?: number | undefined; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type GenerateDataKeyWithoutPlaintextResponse = Readonly<{ CiphertextBlob?: Uint8Array | undefined; KeyId?: string | undefined; KeyMaterialId?: string | undefined }>
export type GenerateMacRequest = Readonly<{ Message: Uint8Array; KeyId: string; MacAlgorithm: 'HMAC_SHA_224' | 'HMAC_SHA_256' | 'HMAC_SHA_384' | 'HMAC_SHA_512'; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type GenerateMacResponse = Readonly<{ Mac?: Uint8Array | undefined; MacAlgorithm?: 'HMAC_SHA_224' | 'HMAC_SHA_256' | 'HMAC_SHA_384' | 'HMAC_SHA_512' | undefined; KeyId?: string | undefined }>
export type GenerateRandomRequest = Readonly<{ NumberOfBytes?: number | undefined; CustomKeyStoreId?: string | undefined; Recipient?: RecipientInfo | undefined }>
export type GenerateRandomResponse = Readonly<{ Plaintext?: Uint8Array | undefined; CiphertextForRecipient?: Uint8Array | undefined }>
export type GetKeyLastUsageRequest = Readonly<{ KeyId: string }>
export type GetKeyLastUsageResponse = Readonly<{ KeyId?: string | undefined; KeyLastUsage?: KeyLastUsageData | undefined; TrackingStartDate?: Micros | undefined; KeyCreationDate?: Micros | undefined }>
export type GetKeyPolicyRequest = Readonly<{ KeyId: string; PolicyName?: string | undefined }>
export type GetKeyPolicyResponse = Readonly<{ Policy?: string | undefined; PolicyName?: string | undefined }>
export type GetKeyRotationStatusRequest = Readonly<{ KeyId: string }>
export type GetKeyRotationStatusResponse = Readonly<{ KeyRotationEnabled?: boolean | undefined; KeyId?: string | undefined; RotationPeriodInDays?: number | undefined; NextRotationDate?: Micros | undefined; OnDemandRotationStartDate?: Micros | undefined }>
export type GetParametersForImportRequest = Readonly<{ KeyId: string; WrappingAlgorithm: 'RSAES_PKCS1_V1_5' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'RSA_AES_KEY_WRAP_SHA_1' | 'RSA_AES_KEY_WRAP_SHA_256' | 'SM2PKE'; WrappingKeySpec: 'RSA_2048' | 'RSA_3072' | 'RSA_4096' | 'SM2' }>
export type GetParametersForImportResponse = Readonly<{ KeyId?: string | undefined; ImportToken?: Uint8Array | undefined; PublicKey?: Uint8Array | undefined; ParametersValidTo?: Micros | undefined }>
export type GetPublicKeyRequest = Readonly<{ KeyId: string; GrantTokens?: ReadonlyArray<string> | undefined }>
export type GetPublicKeyResponse = Readonly<{ KeyId?: string | undefined; PublicKey?: Uint8Array | undefined; CustomerMasterKeySpec?: string | undefined; KeySpec?: string | undefined; KeyUsage?: 'SIGN_VERIFY' | 'ENCRYPT_DECRYPT' | 'GENERATE_VERIFY_MAC' | 'KEY_AGREEMENT' | 'ENCAPSULATE_DECAPSULATE' | undefined; EncryptionAlgorithms?: ReadonlyArray<'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE'> | undefined; SigningAlgorithms?: ReadonlyArray<string> | undefined; KeyAgreementAlgorithms?: ReadonlyArray<'ECDH'> | undefined; EncapsulationAlgorithms?: ReadonlyArray<'ML_KEM'> | undefined }>
export type GrantConstraints = Readonly<{ EncryptionContextSubset?: Readonly<Record<string, string>> | undefined; EncryptionContextEquals?: Readonly<Record<string, string>> | undefined; SourceArn?: string | undefined }>
export type GrantListEntry = Readonly<{ KeyId?: string | undefined; GrantId?: string | undefined; Name?: string | undefined; CreationDate?: Micros | undefined; GranteePrincipal?: string | undefined; RetiringPrincipal?: string | undefined; IssuingAccount?: string | undefined; Operations?: ReadonlyArray<string> | undefined; Constraints?: GrantConstraints | undefined; GranteeServicePrincipal?: string | undefined; RetiringServicePrincipal?: string | undefined }>
export type ImportKeyMaterialRequest = Readonly<{ KeyId: string; ImportToken: Uint8Array; EncryptedKeyMaterial: Uint8Array; ValidTo?: Micros | undefined; ExpirationModel?: 'KEY_MATERIAL_EXPIRES' | 'KEY_MATERIAL_DOES_NOT_EXPIRE' | undefined; ImportType?: 'NEW_KEY_MATERIAL' | 'EXISTING_KEY_MATERIAL' | undefined; KeyMaterialDescription?: string | undefined; KeyMaterialId?: string | undefined }>
export type ImportKeyMaterialResponse = Readonly<{ KeyId?: string | undefined; KeyMaterialId?: string | undefined }>
export type KeyLastUsageData = Readonly<{ Operation?: string | undefined; Timestamp?: Micros | undefined; CloudTrailEventId?: string | undefined; KmsRequestId?: string | undefined }>
export type KeyListEntry = Readonly<{ KeyId?: string | undefined; KeyArn?: string | undefined }>
export type KeyMetadata = Readonly<{ AWSAccountId?: string | undefined; KeyId: string; Arn?: string | undefined; CreationDate?: Micros | undefined; Enabled?: boolean | undefined; Description?: string | undefined; KeyUsage?: 'SIGN_VERIFY' | 'ENCRYPT_DECRYPT' | 'GENERATE_VERIFY_MAC' | 'KEY_AGREEMENT' | 'ENCAPSULATE_DECAPSULATE' | undefined; KeyState?: 'Creating' | 'Enabled' | 'Disabled' | 'PendingDeletion' | 'PendingImport' | 'PendingReplicaDeletion' | 'Unavailable' | 'Updating' | undefined; DeletionDate?: Micros | undefined; ValidTo?: Micros | undefined; Origin?: 'AWS_KMS' | 'EXTERNAL' | 'AWS_CLOUDHSM' | 'EXTERNAL_KEY_STORE' | undefined; CustomKeyStoreId?: string | undefined; CloudHsmClusterId?: string | undefined; ExpirationModel?: 'KEY_MATERIAL_EXPIRES' | 'KEY_MATERIAL_DOES_NOT_EXPIRE' | undefined; KeyManager?: 'AWS' | 'CUSTOMER' | undefined; CustomerMasterKeySpec?: string | undefined; KeySpec?: string | undefined; EncryptionAlgorithms?: ReadonlyArray<'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE'> | undefined; SigningAlgorithms?: ReadonlyArray<string> | undefined; KeyAgreementAlgorithms?: ReadonlyArray<'ECDH'> | undefined; MultiRegion?: boolean | undefined; MultiRegionConfiguration?: MultiRegionConfiguration | undefined; PendingDeletionWindowInDays?: number | undefined; MacAlgorithms?: ReadonlyArray<'HMAC_SHA_224' | 'HMAC_SHA_256' | 'HMAC_SHA_384' | 'HMAC_SHA_512'> | undefined; XksKeyConfiguration?: XksKeyConfigurationType | undefined; CurrentKeyMaterialId?: string | undefined; EncapsulationAlgorithms?: ReadonlyArray<'ML_KEM'> | undefined }>
export type ListAliasesRequest = Readonly<{ KeyId?: string | undefined; Limit?: number | undefined; Marker?: string | undefined }>
export type ListAliasesResponse = Readonly<{ Aliases?: ReadonlyArray<AliasListEntry> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type ListGrantsRequest = Readonly<{ Limit?: number | undefined; Marker?: string | undefined; KeyId: string; GrantId?: string | undefined; GranteePrincipal?: string | undefined; GranteeServicePrincipal?: string | undefined }>
export type ListGrantsResponse = Readonly<{ Grants?: ReadonlyArray<GrantListEntry> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type ListKeyPoliciesRequest = Readonly<{ KeyId: string; Limit?: number | undefined; Marker?: string | undefined }>
export type ListKeyPoliciesResponse = Readonly<{ PolicyNames?: ReadonlyArray<string> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type ListKeyRotationsRequest = Readonly<{ KeyId: string; IncludeKeyMaterial?: 'ALL_KEY_MATERIAL' | 'ROTATIONS_ONLY' | undefined; Limit?: number | undefined; Marker?: string | undefined }>
export type ListKeyRotationsResponse = Readonly<{ Rotations?: ReadonlyArray<RotationsListEntry> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type ListKeysRequest = Readonly<{ Limit?: number | undefined; Marker?: string | undefined; ResourceOwners?: ReadonlyArray<'OTHER_ACCOUNTS_VIA_RAM' | 'SELF'> | undefined }>
export type ListKeysResponse = Readonly<{ Keys?: ReadonlyArray<KeyListEntry> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type ListResourceTagsRequest = Readonly<{ KeyId: string; Limit?: number | undefined; Marker?: string | undefined }>
export type ListResourceTagsResponse = Readonly<{ Tags?: ReadonlyArray<Tag> | undefined; NextMarker?: string | undefined; Truncated?: boolean | undefined }>
export type ListRetirableGrantsRequest = Readonly<{ Limit?: number | undefined; Marker?: string | undefined; RetiringPrincipal?: string | undefined; RetiringServicePrincipal?: string | undefined }>
export type MultiRegionConfiguration = Readonly<{ MultiRegionKeyType?: 'PRIMARY' | 'REPLICA' | undefined; PrimaryKey?: MultiRegionKey | undefined; ReplicaKeys?: ReadonlyArray<MultiRegionKey> | undefined }>
export type MultiRegionKey = Readonly<{ Arn?: string | undefined; Region?: string | undefined }>
export type PutKeyPolicyRequest = Readonly<{ KeyId: string; PolicyName?: string | undefined; Policy: string; BypassPolicyLockoutSafetyCheck?: boolean | undefined }>
export type ReEncryptRequest = Readonly<{ CiphertextBlob?: Uint8Array | undefined; SourceEncryptionContext?: Readonly<Record<string, string>> | undefined; SourceKeyId?: string | undefined; DestinationKeyId: string; DestinationEncryptionContext?: Readonly<Record<string, string>> | undefined; SourceEncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; DestinationEncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined; DryRunModifiers?: ReadonlyArray<'IGNORE_CIPHERTEXT'> | undefined }>
export type ReEncryptResponse = Readonly<{ CiphertextBlob?: Uint8Array | undefined; SourceKeyId?: string | undefined; KeyId?: string | undefined; SourceEncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; DestinationEncryptionAlgorithm?: 'SYMMETRIC_DEFAULT' | 'RSAES_OAEP_SHA_1' | 'RSAES_OAEP_SHA_256' | 'SM2PKE' | undefined; SourceKeyMaterialId?: string | undefined; DestinationKeyMaterialId?: string | undefined }>
export type RecipientInfo = Readonly<{ KeyEncryptionAlgorithm?: 'RSAES_OAEP_SHA_256' | undefined; AttestationDocument?: Uint8Array | undefined }>
export type ReplicateKeyRequest = Readonly<{ KeyId: string; ReplicaRegion: string; Policy?: string | undefined; BypassPolicyLockoutSafetyCheck?: boolean | undefined; Description?: string | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
export type ReplicateKeyResponse = Readonly<{ ReplicaKeyMetadata?: KeyMetadata | undefined; ReplicaPolicy?: string | undefined; ReplicaTags?: ReadonlyArray<Tag> | undefined }>
export type RetireGrantRequest = Readonly<{ GrantToken?: string | undefined; KeyId?: string | undefined; GrantId?: string | undefined; DryRun?: boolean | undefined }>
export type RevokeGrantRequest = Readonly<{ KeyId: string; GrantId: string; DryRun?: boolean | undefined }>
export type RotateKeyOnDemandRequest = Readonly<{ KeyId: string }>
export type RotateKeyOnDemandResponse = Readonly<{ KeyId?: string | undefined }>
export type RotationsListEntry = Readonly<{ KeyId?: string | undefined; KeyMaterialId?: string | undefined; KeyMaterialDescription?: string | undefined; ImportState?: 'IMPORTED' | 'PENDING_IMPORT' | undefined; KeyMaterialState?: 'NON_CURRENT' | 'CURRENT' | 'PENDING_ROTATION' | 'PENDING_MULTI_REGION_IMPORT_AND_ROTATION' | undefined; ExpirationModel?: 'KEY_MATERIAL_EXPIRES' | 'KEY_MATERIAL_DOES_NOT_EXPIRE' | undefined; ValidTo?: Micros | undefined; RotationDate?: Micros | undefined; RotationType?: 'AUTOMATIC' | 'ON_DEMAND' | undefined }>
export type ScheduleKeyDeletionRequest = Readonly<{ KeyId: string; PendingWindowInDays?: number | undefined }>
export type ScheduleKeyDeletionResponse = Readonly<{ KeyId?: string | undefined; DeletionDate?: Micros | undefined; KeyState?: 'Creating' | 'Enabled' | 'Disabled' | 'PendingDeletion' | 'PendingImport' | 'PendingReplicaDeletion' | 'Unavailable' | 'Updating' | undefined; PendingWindowInDays?: number | undefined }>
export type SignRequest = Readonly<{ KeyId: string; Message: Uint8Array; MessageType?: 'RAW' | 'DIGEST' | 'EXTERNAL_MU' | 'PRE_HASH' | undefined; GrantTokens?: ReadonlyArray<string> | undefined; SigningAlgorithm: string; DryRun?: boolean | undefined }>
export type SignResponse = Readonly<{ KeyId?: string | undefined; Signature?: Uint8Array | undefined; SigningAlgorithm?: string | undefined }>
export type Tag = Readonly<{ TagKey: string; TagValue: string }>
export type TagResourceRequest = Readonly<{ KeyId: string; Tags: ReadonlyArray<Tag> }>
export type UntagResourceRequest = Readonly<{ KeyId: string; TagKeys: ReadonlyArray<string> }>
export type UpdateAliasRequest = Readonly<{ AliasName: string; TargetKeyId: string }>
export type UpdateCustomKeyStoreRequest = Readonly<{ CustomKeyStoreId: string; NewCustomKeyStoreName?: string | undefined; KeyStorePassword?: string | undefined; CloudHsmClusterId?: string | undefined; XksProxyUriEndpoint?: string | undefined; XksProxyUriPath?: string | undefined; XksProxyVpcEndpointServiceName?: string | undefined; XksProxyVpcEndpointServiceOwner?: string | undefined; XksProxyAuthenticationCredential?: XksProxyAuthenticationCredentialType | undefined; XksProxyConnectivity?: 'PUBLIC_ENDPOINT' | 'VPC_ENDPOINT_SERVICE' | undefined }>
export type UpdateCustomKeyStoreResponse = Readonly<Record<string, unknown>>
export type UpdateKeyDescriptionRequest = Readonly<{ KeyId: string; Description: string }>
export type UpdatePrimaryRegionRequest = Readonly<{ KeyId: string; PrimaryRegion: string }>
export type VerifyMacRequest = Readonly<{ Message: Uint8Array; KeyId: string; MacAlgorithm: 'HMAC_SHA_224' | 'HMAC_SHA_256' | 'HMAC_SHA_384' | 'HMAC_SHA_512'; Mac: Uint8Array; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type VerifyMacResponse = Readonly<{ KeyId?: string | undefined; MacValid?: boolean | undefined; MacAlgorithm?: 'HMAC_SHA_224' | 'HMAC_SHA_256' | 'HMAC_SHA_384' | 'HMAC_SHA_512' | undefined }>
export type VerifyRequest = Readonly<{ KeyId: string; Message: Uint8Array; MessageType?: 'RAW' | 'DIGEST' | 'EXTERNAL_MU' | 'PRE_HASH' | undefined; Signature: Uint8Array; SigningAlgorithm: string; GrantTokens?: ReadonlyArray<string> | undefined; DryRun?: boolean | undefined }>
export type VerifyResponse = Readonly<{ KeyId?: string | undefined; SignatureValid?: boolean | undefined; SigningAlgorithm?: string | undefined }>
export type XksKeyConfigurationType = Readonly<{ Id?: string | undefined }>
export type XksProxyAuthenticationCredentialType = Readonly<{ AccessKeyId: string; RawSecretAccessKey: string }>
export type XksProxyConfigurationType = Readonly<{ Connectivity?: 'PUBLIC_ENDPOINT' | 'VPC_ENDPOINT_SERVICE' | undefined; AccessKeyId?: string | undefined; UriEndpoint?: string | undefined; UriPath?: string | undefined; VpcEndpointServiceName?: string | undefined; VpcEndpointServiceOwner?: string | undefined }>
