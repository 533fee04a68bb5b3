/** Made by `scripts/aws/make-aws-model sts` from @aws-sdk/client-sts 3.1203.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "AWS STS",
  "signingName": "sts",
  "apiVersion": "2011-06-15",
  "endpointPrefix": "sts",
  "protocol": "query",
  "serviceId": "STS",
  "xmlNamespace": "https://sts.amazonaws.com/doc/2011-06-15/",
  "namespace": "com.amazonaws.sts",
  "operations": {
    "AssumeRole": {"method": "POST", "path": "/", "input": "AssumeRoleRequest", "output": "AssumeRoleResponse", "resultWrapper": "AssumeRoleResult", "errors": ["MalformedPolicyDocumentException", "PackedPolicyTooLargeException", "RegionDisabledException", "ExpiredTokenException", "InvalidContextAssertionException"]},
    "AssumeRoleWithSAML": {"method": "POST", "path": "/", "input": "AssumeRoleWithSAMLRequest", "output": "AssumeRoleWithSAMLResponse", "resultWrapper": "AssumeRoleWithSAMLResult", "errors": ["MalformedPolicyDocumentException", "PackedPolicyTooLargeException", "IDPRejectedClaimException", "InvalidIdentityTokenException", "ExpiredTokenException", "RegionDisabledException"], "isUnsigned": true},
    "AssumeRoleWithWebIdentity": {"method": "POST", "path": "/", "input": "AssumeRoleWithWebIdentityRequest", "output": "AssumeRoleWithWebIdentityResponse", "resultWrapper": "AssumeRoleWithWebIdentityResult", "errors": ["MalformedPolicyDocumentException", "PackedPolicyTooLargeException", "IDPRejectedClaimException", "IDPCommunicationErrorException", "InvalidIdentityTokenException", "ExpiredTokenException", "RegionDisabledException"], "isUnsigned": true},
    "AssumeRoot": {"method": "POST", "path": "/", "input": "AssumeRootRequest", "output": "AssumeRootResponse", "resultWrapper": "AssumeRootResult", "errors": ["RegionDisabledException", "ExpiredTokenException"]},
    "DecodeAuthorizationMessage": {"method": "POST", "path": "/", "input": "DecodeAuthorizationMessageRequest", "output": "DecodeAuthorizationMessageResponse", "resultWrapper": "DecodeAuthorizationMessageResult", "errors": ["InvalidAuthorizationMessageException"]},
    "GetAccessKeyInfo": {"method": "POST", "path": "/", "input": "GetAccessKeyInfoRequest", "output": "GetAccessKeyInfoResponse", "resultWrapper": "GetAccessKeyInfoResult"},
    "GetCallerIdentity": {"method": "POST", "path": "/", "input": "GetCallerIdentityRequest", "output": "GetCallerIdentityResponse", "resultWrapper": "GetCallerIdentityResult"},
    "GetCertificate": {"method": "POST", "path": "/", "input": "GetCertificateRequest", "output": "GetCertificateResponse", "resultWrapper": "GetCertificateResult", "errors": ["MalformedCertificateSigningRequestException", "RegionalSignerUnavailableException", "SignerNotConfiguredException"]},
    "GetDelegatedAccessToken": {"method": "POST", "path": "/", "input": "GetDelegatedAccessTokenRequest", "output": "GetDelegatedAccessTokenResponse", "resultWrapper": "GetDelegatedAccessTokenResult", "errors": ["ExpiredTradeInTokenException", "RegionDisabledException", "PackedPolicyTooLargeException"]},
    "GetFederationToken": {"method": "POST", "path": "/", "input": "GetFederationTokenRequest", "output": "GetFederationTokenResponse", "resultWrapper": "GetFederationTokenResult", "errors": ["MalformedPolicyDocumentException", "PackedPolicyTooLargeException", "RegionDisabledException"]},
    "GetScopedCredentials": {"method": "POST", "path": "/", "input": "GetScopedCredentialsRequest", "output": "GetScopedCredentialsResponse", "resultWrapper": "GetScopedCredentialsResult", "errors": ["InsufficientSessionLifetimeException", "InvalidSubjectCredentialsException", "MalformedPolicyDocumentException", "PackedPolicyTooLargeException"]},
    "GetSessionToken": {"method": "POST", "path": "/", "input": "GetSessionTokenRequest", "output": "GetSessionTokenResponse", "resultWrapper": "GetSessionTokenResult", "errors": ["RegionDisabledException"]},
    "GetTrustBundles": {"method": "POST", "path": "/", "input": "GetTrustBundlesRequest", "output": "GetTrustBundlesResponse", "resultWrapper": "GetTrustBundlesResult", "errors": ["ResourceNotFoundException"]},
    "GetWebIdentityToken": {"method": "POST", "path": "/", "input": "GetWebIdentityTokenRequest", "output": "GetWebIdentityTokenResponse", "resultWrapper": "GetWebIdentityTokenResult", "errors": ["SessionDurationEscalationException", "OutboundWebIdentityFederationDisabledException", "JWTPayloadSizeExceededException", "RegionalSignerUnavailableException", "SignerNotConfiguredException"]},
    "IssueWorkloadIdentityContext": {"method": "POST", "path": "/", "input": "IssueWorkloadIdentityContextRequest", "output": "IssueWorkloadIdentityContextResponse", "resultWrapper": "IssueWorkloadIdentityContextResult", "errors": ["InvalidAttestationDocumentException", "InvalidWorkloadIdentityConfigurationException"]}
  },
  "shapes": {
    "AssumeRoleRequest": {"type": "structure", "required": ["RoleArn", "RoleSessionName"], "members": {"RoleArn": {"shape": "arnType"}, "RoleSessionName": {"shape": "roleSessionNameType"}, "PolicyArns": {"shape": "policyDescriptorListType"}, "Policy": {"shape": "unrestrictedSessionPolicyDocumentType"}, "DurationSeconds": {"shape": "roleDurationSecondsType"}, "Tags": {"shape": "tagListType"}, "TransitiveTagKeys": {"shape": "tagKeyListType"}, "ExternalId": {"shape": "externalIdType"}, "SerialNumber": {"shape": "serialNumberType"}, "TokenCode": {"shape": "tokenCodeType"}, "SourceIdentity": {"shape": "sourceIdentityType"}, "ProvidedContexts": {"shape": "ProvidedContextsListType"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}}},
    "AssumeRoleResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "AssumedRoleUser": {"shape": "AssumedRoleUser"}, "PackedPolicySize": {"shape": "nonNegativeIntegerType"}, "SourceIdentity": {"shape": "sourceIdentityType"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}}},
    "AssumeRoleWithSAMLRequest": {"type": "structure", "required": ["RoleArn", "PrincipalArn", "SAMLAssertion"], "members": {"RoleArn": {"shape": "arnType"}, "PrincipalArn": {"shape": "arnType"}, "SAMLAssertion": {"shape": "SAMLAssertionType"}, "PolicyArns": {"shape": "policyDescriptorListType"}, "Policy": {"shape": "sessionPolicyDocumentType"}, "DurationSeconds": {"shape": "roleDurationSecondsType"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}}},
    "AssumeRoleWithSAMLResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "AssumedRoleUser": {"shape": "AssumedRoleUser"}, "PackedPolicySize": {"shape": "nonNegativeIntegerType"}, "Subject": {"shape": "Subject"}, "SubjectType": {"shape": "SubjectType"}, "Issuer": {"shape": "Issuer"}, "Audience": {"shape": "Audience"}, "NameQualifier": {"shape": "NameQualifier"}, "SourceIdentity": {"shape": "sourceIdentityType"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}, "TrustedIdentityPropagationContext": {"shape": "TrustedIdentityPropagationContext"}}},
    "AssumeRoleWithWebIdentityRequest": {"type": "structure", "required": ["RoleArn", "WebIdentityToken"], "members": {"RoleArn": {"shape": "arnType"}, "RoleSessionName": {"shape": "roleSessionNameType"}, "WebIdentityToken": {"shape": "clientTokenType"}, "ProviderId": {"shape": "urlType"}, "PolicyArns": {"shape": "policyDescriptorListType"}, "Policy": {"shape": "sessionPolicyDocumentType"}, "DurationSeconds": {"shape": "roleDurationSecondsType"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}}},
    "AssumeRoleWithWebIdentityResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "SubjectFromWebIdentityToken": {"shape": "webIdentitySubjectType"}, "AssumedRoleUser": {"shape": "AssumedRoleUser"}, "PackedPolicySize": {"shape": "nonNegativeIntegerType"}, "Provider": {"shape": "Issuer"}, "Audience": {"shape": "Audience"}, "SourceIdentity": {"shape": "sourceIdentityType"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}, "TrustedIdentityPropagationContext": {"shape": "TrustedIdentityPropagationContext"}}},
    "AssumeRootRequest": {"type": "structure", "required": ["TargetPrincipal", "TaskPolicyArn"], "members": {"TargetPrincipal": {"shape": "TargetPrincipalType"}, "TaskPolicyArn": {"shape": "PolicyDescriptorType"}, "DurationSeconds": {"shape": "RootDurationSecondsType"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}}},
    "AssumeRootResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "SourceIdentity": {"shape": "sourceIdentityType"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}}},
    "AssumedRoleUser": {"type": "structure", "required": ["AssumedRoleId", "Arn"], "members": {"AssumedRoleId": {"shape": "assumedRoleIdType"}, "Arn": {"shape": "arnType"}}},
    "Audience": {"type": "string"},
    "Credentials": {"type": "structure", "required": ["AccessKeyId", "SecretAccessKey", "SessionToken", "Expiration"], "members": {"AccessKeyId": {"shape": "accessKeyIdType"}, "SecretAccessKey": {"shape": "accessKeySecretType"}, "SessionToken": {"shape": "tokenType"}, "Expiration": {"shape": "dateType"}}},
    "DecodeAuthorizationMessageRequest": {"type": "structure", "required": ["EncodedMessage"], "members": {"EncodedMessage": {"shape": "encodedMessageType"}}},
    "DecodeAuthorizationMessageResponse": {"type": "structure", "members": {"DecodedMessage": {"shape": "decodedMessageType"}}},
    "ExpiredTokenException": {"type": "structure", "exception": true, "members": {"message": {"shape": "expiredIdentityTokenMessage"}}, "error": {"code": "ExpiredTokenException", "httpStatusCode": 400}},
    "ExpiredTradeInTokenException": {"type": "structure", "exception": true, "members": {"message": {"shape": "expiredTradeInTokenExceptionMessage"}}, "error": {"code": "ExpiredTradeInTokenException", "httpStatusCode": 400}},
    "FederatedUser": {"type": "structure", "required": ["FederatedUserId", "Arn"], "members": {"FederatedUserId": {"shape": "federatedIdType"}, "Arn": {"shape": "arnType"}}},
    "GetAccessKeyInfoRequest": {"type": "structure", "required": ["AccessKeyId"], "members": {"AccessKeyId": {"shape": "accessKeyIdType"}}},
    "GetAccessKeyInfoResponse": {"type": "structure", "members": {"Account": {"shape": "accountType"}}},
    "GetCallerIdentityRequest": {"type": "structure", "members": {}},
    "GetCallerIdentityResponse": {"type": "structure", "members": {"UserId": {"shape": "userIdType"}, "Account": {"shape": "accountType"}, "Arn": {"shape": "arnType"}}},
    "GetCertificateRequest": {"type": "structure", "required": ["CertificateSigningRequest"], "members": {"CertificateSigningRequest": {"shape": "SdkString"}, "MaxDurationSeconds": {"shape": "SdkInteger"}}},
    "GetCertificateResponse": {"type": "structure", "members": {"Certificate": {"shape": "SdkString"}, "CertificateChain": {"shape": "SdkString"}, "NotBefore": {"shape": "SdkTimestamp"}, "NotAfter": {"shape": "SdkTimestamp"}, "Subject": {"shape": "Subject"}}},
    "GetDelegatedAccessTokenRequest": {"type": "structure", "required": ["TradeInToken"], "members": {"TradeInToken": {"shape": "tradeInTokenType"}}},
    "GetDelegatedAccessTokenResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "PackedPolicySize": {"shape": "nonNegativeIntegerType"}, "AssumedPrincipal": {"shape": "arnType"}}},
    "GetFederationTokenRequest": {"type": "structure", "required": ["Name"], "members": {"Name": {"shape": "userNameType"}, "Policy": {"shape": "sessionPolicyDocumentType"}, "PolicyArns": {"shape": "policyDescriptorListType"}, "DurationSeconds": {"shape": "durationSecondsType"}, "Tags": {"shape": "tagListType"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}}},
    "GetFederationTokenResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "FederatedUser": {"shape": "FederatedUser"}, "PackedPolicySize": {"shape": "nonNegativeIntegerType"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}}},
    "GetScopedCredentialsRequest": {"type": "structure", "members": {"Policy": {"shape": "SdkString"}, "DurationSeconds": {"shape": "SdkInteger"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}, "ScopedSessionDescription": {"shape": "SdkString"}}},
    "GetScopedCredentialsResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "SessionInfo": {"shape": "ScopedSession"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}, "ScopedPoliciesCount": {"shape": "SdkInteger"}, "SourceIdentity": {"shape": "sourceIdentityType"}}},
    "GetSessionTokenRequest": {"type": "structure", "members": {"DurationSeconds": {"shape": "durationSecondsType"}, "SerialNumber": {"shape": "serialNumberType"}, "TokenCode": {"shape": "tokenCodeType"}, "MinimumSessionTokenSize": {"shape": "minimumSessionTokenSizeType"}}},
    "GetSessionTokenResponse": {"type": "structure", "members": {"Credentials": {"shape": "Credentials"}, "SessionTokenUtilization": {"shape": "sessionTokenUtilizationType"}, "SessionTokenSize": {"shape": "sessionTokenSizeType"}}},
    "GetTrustBundlesRequest": {"type": "structure", "required": ["ProviderArn"], "members": {"ProviderArn": {"shape": "arnType"}}},
    "GetTrustBundlesResponse": {"type": "structure", "members": {"TrustBundles": {"shape": "trustBundleListType"}}},
    "GetWebIdentityTokenRequest": {"type": "structure", "required": ["Audience", "SigningAlgorithm"], "members": {"Audience": {"shape": "webIdentityTokenAudienceListType"}, "DurationSeconds": {"shape": "webIdentityTokenDurationSecondsType"}, "SigningAlgorithm": {"shape": "jwtAlgorithmType"}, "Tags": {"shape": "tagListType"}, "Scope": {"shape": "SdkString"}, "SubjectMode": {"shape": "WebIdentityTokenSubjectModeType"}, "TokenType": {"shape": "WebIdentityTokenTypeType"}}},
    "GetWebIdentityTokenResponse": {"type": "structure", "members": {"WebIdentityToken": {"shape": "webIdentityTokenType"}, "Expiration": {"shape": "dateType"}}},
    "IDPCommunicationErrorException": {"type": "structure", "exception": true, "members": {"message": {"shape": "idpCommunicationErrorMessage"}}, "error": {"code": "IDPCommunicationError", "httpStatusCode": 400}},
    "IDPRejectedClaimException": {"type": "structure", "exception": true, "members": {"message": {"shape": "idpRejectedClaimMessage"}}, "error": {"code": "IDPRejectedClaim", "httpStatusCode": 403}},
    "InsufficientSessionLifetimeException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}, "error": {"code": "InsufficientSessionLifetime", "httpStatusCode": 400}},
    "InvalidAttestationDocumentException": {"type": "structure", "required": ["message", "reason"], "exception": true, "members": {"message": {"shape": "SdkString", "locationName": "Message"}, "reason": {"shape": "SdkString"}}, "error": {"code": "InvalidAttestationDocument", "httpStatusCode": 400}},
    "InvalidAuthorizationMessageException": {"type": "structure", "exception": true, "members": {"message": {"shape": "invalidAuthorizationMessage"}}, "error": {"code": "InvalidAuthorizationMessageException", "httpStatusCode": 400}},
    "InvalidContextAssertionException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}, "error": {"code": "InvalidContextAssertion", "httpStatusCode": 400}},
    "InvalidIdentityTokenException": {"type": "structure", "exception": true, "members": {"message": {"shape": "invalidIdentityTokenMessage"}}, "error": {"code": "InvalidIdentityToken", "httpStatusCode": 400}},
    "InvalidSubjectCredentialsException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}, "error": {"code": "InvalidSubjectCredentials", "httpStatusCode": 400}},
    "InvalidWorkloadIdentityConfigurationException": {"type": "structure", "required": ["message", "reason"], "exception": true, "members": {"message": {"shape": "SdkString", "locationName": "Message"}, "reason": {"shape": "SdkString"}}, "error": {"code": "InvalidWorkloadIdentityConfiguration", "httpStatusCode": 400}},
    "IssueWorkloadIdentityContextRequest": {"type": "structure", "required": ["AttestationDocument"], "members": {"AttestationDocument": {"shape": "SdkString"}, "WorkloadIdentityTemplateArn": {"shape": "SdkString"}, "TargetRoleArn": {"shape": "SdkString"}, "DurationSeconds": {"shape": "SdkInteger"}, "SessionDurationSeconds": {"shape": "SdkInteger"}}},
    "IssueWorkloadIdentityContextResponse": {"type": "structure", "required": ["ProvidedContext", "Subject"], "members": {"ProvidedContext": {"shape": "ProvidedContext"}, "Subject": {"shape": "Subject"}, "Audience": {"shape": "SdkString"}, "Expiration": {"shape": "dateType"}, "SessionExpiration": {"shape": "SdkTimestamp"}}},
    "Issuer": {"type": "string"},
    "JWTPayloadSizeExceededException": {"type": "structure", "exception": true, "members": {"message": {"shape": "jwtPayloadSizeExceededException"}}, "error": {"code": "JWTPayloadSizeExceededException", "httpStatusCode": 400}},
    "MalformedCertificateSigningRequestException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}, "error": {"code": "MalformedCertificateSigningRequestException", "httpStatusCode": 400}},
    "MalformedPolicyDocumentException": {"type": "structure", "exception": true, "members": {"message": {"shape": "malformedPolicyDocumentMessage"}}, "error": {"code": "MalformedPolicyDocument", "httpStatusCode": 400}},
    "NameQualifier": {"type": "string"},
    "OriginIdentity": {"type": "structure", "members": {"Subject": {"shape": "Subject"}, "SubjectType": {"shape": "SubjectType"}, "Issuer": {"shape": "Issuer"}, "FederatedProviderArn": {"shape": "SdkString"}}},
    "OutboundWebIdentityFederationDisabledException": {"type": "structure", "exception": true, "members": {"message": {"shape": "outboundWebIdentityFederationDisabledException"}}, "error": {"code": "OutboundWebIdentityFederationDisabledException", "httpStatusCode": 403}},
    "PackedPolicyTooLargeException": {"type": "structure", "exception": true, "members": {"message": {"shape": "packedPolicyTooLargeMessage"}}, "error": {"code": "PackedPolicyTooLarge", "httpStatusCode": 400}},
    "PolicyDescriptorType": {"type": "structure", "members": {"arn": {"shape": "arnType"}}},
    "ProvidedContext": {"type": "structure", "members": {"ProviderArn": {"shape": "arnType"}, "ContextAssertion": {"shape": "contextAssertionType"}}},
    "ProvidedContextsListType": {"type": "list", "min": 1, "max": 5, "member": {"shape": "ProvidedContext"}},
    "RegionDisabledException": {"type": "structure", "exception": true, "members": {"message": {"shape": "regionDisabledMessage"}}, "error": {"code": "RegionDisabledException", "httpStatusCode": 403}},
    "RegionalSignerUnavailableException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}, "error": {"code": "RegionalSignerUnavailableException", "httpStatusCode": 404}},
    "ResourceNotFoundException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}, "ResourceId": {"shape": "SdkString"}, "ResourceType": {"shape": "SdkString"}}, "error": {"code": "ResourceNotFoundException", "httpStatusCode": 404}},
    "RootDurationSecondsType": {"type": "integer", "min": 0, "max": 900},
    "SAMLAssertionType": {"type": "string", "min": 4, "max": 100000, "sensitive": true},
    "ScopedSession": {"type": "structure", "required": ["ScopedSessionId", "Arn"], "members": {"ScopedSessionId": {"shape": "SdkString"}, "Arn": {"shape": "arnType"}}},
    "SdkInteger": {"type": "integer"},
    "SdkSensitiveString": {"type": "string", "sensitive": true},
    "SdkString": {"type": "string"},
    "SdkTimestamp": {"type": "timestamp"},
    "SessionDurationEscalationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "sessionDurationEscalationException"}}, "error": {"code": "SessionDurationEscalationException", "httpStatusCode": 403}},
    "SignerNotConfiguredException": {"type": "structure", "exception": true, "members": {"message": {"shape": "SdkString"}}, "error": {"code": "SignerNotConfiguredException", "httpStatusCode": 404}},
    "Subject": {"type": "string"},
    "SubjectType": {"type": "string"},
    "Tag": {"type": "structure", "required": ["Key", "Value"], "members": {"Key": {"shape": "tagKeyType"}, "Value": {"shape": "tagValueType"}}},
    "TargetPrincipalType": {"type": "string", "min": 12, "max": 2048},
    "TransactionContext": {"type": "structure", "members": {"IdentityProvider": {"shape": "transactionContextIdentityProviderMapType"}}},
    "TrustBundleEntry": {"type": "structure", "required": ["TrustDomain", "Bundle"], "members": {"TrustDomain": {"shape": "SdkString"}, "Bundle": {"shape": "SdkString"}}},
    "TrustedIdentityPropagationContext": {"type": "structure", "sensitive": true, "members": {"OriginIdentity": {"shape": "OriginIdentity"}, "TransactionContext": {"shape": "TransactionContext"}}},
    "WebIdentityTokenSubjectModeType": {"type": "string", "enum": ["AWSIdentity", "OriginIdentity"]},
    "WebIdentityTokenTypeType": {"type": "string", "enum": ["AWSIdentity", "JWT_SVID"]},
    "accessKeyIdType": {"type": "string", "min": 16, "max": 128, "pattern": "[\\w]*"},
    "accessKeySecretType": {"type": "string", "sensitive": true},
    "accountType": {"type": "string"},
    "arnType": {"type": "string", "min": 20, "max": 2048, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u007E\\u0085\\u00A0-\\uD7FF\\uE000-\\uFFFD\\u10000-\\u10FFFF]+"},
    "assumedRoleIdType": {"type": "string", "min": 2, "max": 193, "pattern": "[\\w+=,.@:-]*"},
    "clientTokenType": {"type": "string", "min": 4, "max": 20000, "sensitive": true},
    "contextAssertionType": {"type": "string", "min": 4, "max": 2048},
    "dateType": {"type": "timestamp"},
    "decodedMessageType": {"type": "string"},
    "durationSecondsType": {"type": "integer", "min": 900, "max": 129600},
    "encodedMessageType": {"type": "string", "min": 1, "max": 10240},
    "expiredIdentityTokenMessage": {"type": "string"},
    "expiredTradeInTokenExceptionMessage": {"type": "string"},
    "externalIdType": {"type": "string", "min": 2, "max": 1224, "pattern": "[\\w+=,.@:\\/-]*"},
    "federatedIdType": {"type": "string", "min": 2, "max": 193, "pattern": "[\\w+=,.@\\:-]*"},
    "idpCommunicationErrorMessage": {"type": "string"},
    "idpRejectedClaimMessage": {"type": "string"},
    "invalidAuthorizationMessage": {"type": "string"},
    "invalidIdentityTokenMessage": {"type": "string"},
    "jwtAlgorithmType": {"type": "string", "min": 5, "max": 5},
    "jwtPayloadSizeExceededException": {"type": "string"},
    "malformedPolicyDocumentMessage": {"type": "string"},
    "minimumSessionTokenSizeType": {"type": "integer", "min": 0, "max": 4096},
    "nonNegativeIntegerType": {"type": "integer", "min": 0},
    "outboundWebIdentityFederationDisabledException": {"type": "string"},
    "packedPolicyTooLargeMessage": {"type": "string"},
    "policyDescriptorListType": {"type": "list", "member": {"shape": "PolicyDescriptorType"}},
    "regionDisabledMessage": {"type": "string"},
    "roleDurationSecondsType": {"type": "integer", "min": 900, "max": 43200},
    "roleSessionNameType": {"type": "string", "min": 2, "max": 64, "pattern": "[\\w+=,.@-]*"},
    "serialNumberType": {"type": "string", "min": 9, "max": 256, "pattern": "[\\w+=/:,.@-]*"},
    "sessionDurationEscalationException": {"type": "string"},
    "sessionPolicyDocumentType": {"type": "string", "min": 1, "max": 2048, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+"},
    "sessionTokenSizeType": {"type": "integer", "min": 0},
    "sessionTokenUtilizationType": {"type": "integer", "min": 0},
    "sourceIdentityType": {"type": "string", "min": 2, "max": 64, "pattern": "[\\w+=,.@-]*"},
    "tagKeyListType": {"type": "list", "max": 50, "member": {"shape": "tagKeyType"}},
    "tagKeyType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]+"},
    "tagListType": {"type": "list", "max": 50, "member": {"shape": "Tag"}},
    "tagValueType": {"type": "string", "min": 0, "max": 256, "pattern": "[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*"},
    "tokenCodeType": {"type": "string", "min": 6, "max": 6, "pattern": "[\\d]*"},
    "tokenType": {"type": "string"},
    "tradeInTokenType": {"type": "string", "sensitive": true},
    "transactionContextIdentityProviderMapType": {"type": "map", "key": {"shape": "SdkString"}, "value": {"shape": "SdkSensitiveString"}},
    "trustBundleListType": {"type": "list", "member": {"shape": "TrustBundleEntry"}},
    "unrestrictedSessionPolicyDocumentType": {"type": "string", "min": 1, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+"},
    "urlType": {"type": "string", "min": 4, "max": 2048},
    "userIdType": {"type": "string"},
    "userNameType": {"type": "string", "min": 2, "max": 32, "pattern": "[\\w+=,.@-]*"},
    "webIdentitySubjectType": {"type": "string", "min": 6, "max": 255},
    "webIdentityTokenAudienceListType": {"type": "list", "min": 1, "max": 10, "member": {"shape": "webIdentityTokenAudienceStringType"}},
    "webIdentityTokenAudienceStringType": {"type": "string", "min": 1, "max": 1000},
    "webIdentityTokenDurationSecondsType": {"type": "integer", "min": 60, "max": 3600},
    "webIdentityTokenType": {"type": "string", "sensitive": true}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  AssumeRole: { input: AssumeRoleRequest; output: AssumeRoleResponse }
  AssumeRoleWithSAML: { input: AssumeRoleWithSAMLRequest; output: AssumeRoleWithSAMLResponse }
  AssumeRoleWithWebIdentity: { input: AssumeRoleWithWebIdentityRequest; output: AssumeRoleWithWebIdentityResponse }
  AssumeRoot: { input: AssumeRootRequest; output: AssumeRootResponse }
  DecodeAuthorizationMessage: { input: DecodeAuthorizationMessageRequest; output: DecodeAuthorizationMessageResponse }
  GetAccessKeyInfo: { input: GetAccessKeyInfoRequest; output: GetAccessKeyInfoResponse }
  GetCallerIdentity: { input: GetCallerIdentityRequest; output: GetCallerIdentityResponse }
  GetCertificate: { input: GetCertificateRequest; output: GetCertificateResponse }
  GetDelegatedAccessToken: { input: GetDelegatedAccessTokenRequest; output: GetDelegatedAccessTokenResponse }
  GetFederationToken: { input: GetFederationTokenRequest; output: GetFederationTokenResponse }
  GetScopedCredentials: { input: GetScopedCredentialsRequest; output: GetScopedCredentialsResponse }
  GetSessionToken: { input: GetSessionTokenRequest; output: GetSessionTokenResponse }
  GetTrustBundles: { input: GetTrustBundlesRequest; output: GetTrustBundlesResponse }
  GetWebIdentityToken: { input: GetWebIdentityTokenRequest; output: GetWebIdentityTokenResponse }
  IssueWorkloadIdentityContext: { input: IssueWorkloadIdentityContextRequest; output: IssueWorkloadIdentityContextResponse }
}

export type AssumeRoleRequest = Readonly<{ RoleArn: string; RoleSessionName: string; PolicyArns?: ReadonlyArray<PolicyDescriptorType> | undefined; Policy?: string | undefined; DurationSeconds?: number | undefined; Tags?: ReadonlyArray<Tag> | undefined; TransitiveTagKeys?: ReadonlyArray<string> | undefined; ExternalId?: string | undefined; SerialNumber?: string | undefined; TokenCode?: string | undefined; SourceIdentity?: string | undefined; ProvidedContexts?: ReadonlyArray<ProvidedContext> | undefined; MinimumSessionTokenSize?: number | undefined }>
export type AssumeRoleResponse = Readonly<{ Credentials?: Credentials | undefined; AssumedRoleUser?: AssumedRoleUser | undefined; PackedPolicySize?: number | undefined; SourceIdentity?: string | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined }>
export type AssumeRoleWithSAMLRequest = Readonly<{ RoleArn: string; PrincipalArn: string; SAMLAssertion: string; PolicyArns?: ReadonlyArray<PolicyDescriptorType> | undefined; Policy?: string | undefined; DurationSeconds?: number | undefined; MinimumSessionTokenSize?: number | undefined }>
export type AssumeRoleWithSAMLResponse = Readonly<{ Credentials?: Credentials | undefined; AssumedRoleUser?: AssumedRoleUser | undefined; PackedPolicySize?: number | undefined; Subject?: string | undefined; SubjectType?: string | undefined; Issuer?: string | undefined; Audience?: string | undefined; NameQualifier?: string | undefined; SourceIdentity?: string | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined; TrustedIdentityPropagationContext?: TrustedIdentityPropagationContext | undefined }>
export type AssumeRoleWithWebIdentityRequest = Readonly<{ RoleArn: string; RoleSessionName?: string | undefined; WebIdentityToken: string; ProviderId?: string | undefined; PolicyArns?: ReadonlyArray<PolicyDescriptorType> | undefined; Policy?: string | undefined; DurationSeconds?: number | undefined; MinimumSessionTokenSize?: number | undefined }>
export type AssumeRoleWithWebIdentityResponse = Readonly<{ Credentials?: Credentials | undefined; SubjectFromWebIdentityToken?: string | undefined; AssumedRoleUser?: AssumedRoleUser | undefined; PackedPolicySize?: number | undefined; Provider?: string | undefined; Audience?: string | undefined; SourceIdentity?: string | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined; TrustedIdentityPropagationContext?: TrustedIdentityPropagationContext | undefined }>
export type AssumeRootRequest = Readonly<{ TargetPrincipal: string; TaskPolicyArn: PolicyDescriptorType; DurationSeconds?: number | undefined; MinimumSessionTokenSize?: number | undefined }>
export type AssumeRootResponse = Readonly<{ Credentials?: Credentials | undefined; SourceIdentity?: string | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined }>
export type AssumedRoleUser = Readonly<{ AssumedRoleId: string; Arn: string }>
export type Credentials = Readonly<{ AccessKeyId: string; SecretAccessKey: string; SessionToken: string; Expiration: Micros }>
export type DecodeAuthorizationMessageRequest = Readonly<{ EncodedMessage: string }>
export type DecodeAuthorizationMessageResponse = Readonly<{ DecodedMessage?: string | undefined }>
export type FederatedUser = Readonly<{ FederatedUserId: string; Arn: string }>
export type GetAccessKeyInfoRequest = Readonly<{ AccessKeyId: string }>
export type GetAccessKeyInfoResponse = Readonly<{ Account?: string | undefined }>
export type GetCallerIdentityRequest = Readonly<Record<string, unknown>>
export type GetCallerIdentityResponse = Readonly<{ UserId?: string | undefined; Account?: string | undefined; Arn?: string | undefined }>
export type GetCertificateRequest = Readonly<{ CertificateSigningRequest: string; MaxDurationSeconds?: number | undefined }>
export type GetCertificateResponse = Readonly<{ Certificate?: string | undefined; CertificateChain?: string | undefined; NotBefore?: Micros | undefined; NotAfter?: Micros | undefined; Subject?: string | undefined }>
export type GetDelegatedAccessTokenRequest = Readonly<{ TradeInToken: string }>
export type GetDelegatedAccessTokenResponse = Readonly<{ Credentials?: Credentials | undefined; PackedPolicySize?: number | undefined; AssumedPrincipal?: string | undefined }>
export type GetFederationTokenRequest = Readonly<{ Name: string; Policy?: string | undefined; PolicyArns?: ReadonlyArray<PolicyDescriptorType> | undefined; DurationSeconds?: number | undefined; Tags?: ReadonlyArray<Tag> | undefined; MinimumSessionTokenSize?: number | undefined }>
export type GetFederationTokenResponse = Readonly<{ Credentials?: Credentials | undefined; FederatedUser?: FederatedUser | undefined; PackedPolicySize?: number | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined }>
export type GetScopedCredentialsRequest = Readonly<{ Policy?: string | undefined; DurationSeconds?: number | undefined; MinimumSessionTokenSize?: number | undefined; ScopedSessionDescription?: string | undefined }>
export type GetScopedCredentialsResponse = Readonly<{ Credentials?: Credentials | undefined; SessionInfo?: ScopedSession | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined; ScopedPoliciesCount?: number | undefined; SourceIdentity?: string | undefined }>
export type GetSessionTokenRequest = Readonly<{ DurationSeconds?: number | undefined; SerialNumber?: string | undefined; TokenCode?: string | undefined; MinimumSessionTokenSize?: number | undefined }>
export type GetSessionTokenResponse = Readonly<{ Credentials?: Credentials | undefined; SessionTokenUtilization?: number | undefined; SessionTokenSize?: number | undefined }>
export type GetTrustBundlesRequest = Readonly<{ ProviderArn: string }>
export type GetTrustBundlesResponse = Readonly<{ TrustBundles?: ReadonlyArray<TrustBundleEntry> | undefined }>
export type GetWebIdentityTokenRequest = Readonly<{ Audience: ReadonlyArray<string>; DurationSeconds?: number | undefined; SigningAlgorithm: string; Tags?: ReadonlyArray<Tag> | undefined; Scope?: string | undefined; SubjectMode?: 'AWSIdentity' | 'OriginIdentity' | undefined; TokenType?: 'AWSIdentity' | 'JWT_SVID' | undefined }>
export type GetWebIdentityTokenResponse = Readonly<{ WebIdentityToken?: string | undefined; Expiration?: Micros | undefined }>
export type IssueWorkloadIdentityContextRequest = Readonly<{ AttestationDocument: string; WorkloadIdentityTemplateArn?: string | undefined; TargetRoleArn?: string | undefined; DurationSeconds?: number | undefined; SessionDurationSeconds?: number | undefined }>
export type IssueWorkloadIdentityContextResponse = Readonly<{ ProvidedContext: ProvidedContext; Subject: string; Audience?: string | undefined; Expiration?: Micros | undefined; SessionExpiration?: Micros | undefined }>
export type OriginIdentity = Readonly<{ Subject?: string | undefined; SubjectType?: string | undefined; Issuer?: string | undefined; FederatedProviderArn?: string | undefined }>
export type PolicyDescriptorType = Readonly<{ arn?: string | undefined }>
export type ProvidedContext = Readonly<{ ProviderArn?: string | undefined; ContextAssertion?: string | undefined }>
export type ScopedSession = Readonly<{ ScopedSessionId: string; Arn: string }>
export type Tag = Readonly<{ Key: string; Value: string }>
export type TransactionContext = Readonly<{ IdentityProvider?: Readonly<Record<string, string>> | undefined }>
export type TrustBundleEntry = Readonly<{ TrustDomain: string; Bundle: string }>
export type TrustedIdentityPropagationContext = Readonly<{ OriginIdentity?: OriginIdentity | undefined; TransactionContext?: TransactionContext | undefined }>
