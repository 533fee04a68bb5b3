# The members of AWS STS. See ../member-lists.ts.
implemented:
  AssumeRoleRequest:
    RoleArn RoleSessionName PolicyArns Policy DurationSeconds Tags TransitiveTagKeys ExternalId SerialNumber TokenCode
    SourceIdentity MinimumSessionTokenSize
  AssumeRoleWithWebIdentityRequest: RoleArn RoleSessionName WebIdentityToken PolicyArns Policy DurationSeconds MinimumSessionTokenSize
  DecodeAuthorizationMessageRequest: EncodedMessage
  GetAccessKeyInfoRequest: AccessKeyId
  GetFederationTokenRequest: Name Policy PolicyArns DurationSeconds Tags MinimumSessionTokenSize
  GetSessionTokenRequest: DurationSeconds SerialNumber TokenCode MinimumSessionTokenSize
  PolicyDescriptorType: arn
  Tag: Key Value
alwaysReturned:
  AssumeRoleResponse: Credentials AssumedRoleUser
  GetCallerIdentityResponse: UserId Account Arn
  GetFederationTokenResponse: Credentials FederatedUser
