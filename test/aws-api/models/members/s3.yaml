# The members of Amazon S3. See ../member-lists.ts.
implemented:
  AbortIncompleteMultipartUpload: DaysAfterInitiation
  AbortMultipartUploadRequest: Bucket Key UploadId ExpectedBucketOwner
  AccessControlPolicy: Grants
  BlockedEncryptionTypes: EncryptionType
  BucketCannedACL: private
  BucketLifecycleConfiguration: Rules
  BucketLocationConstraint: '*'
  BucketVersioningStatus: Enabled Suspended
  CORSConfiguration: CORSRules
  CORSRule: ID AllowedHeaders AllowedMethods AllowedOrigins ExposeHeaders MaxAgeSeconds
  ChecksumAlgorithm: CRC32 CRC32C SHA1 SHA256 CRC64NVME SHA512 MD5 XXHASH64 XXHASH3 XXHASH128
  ChecksumMode: ENABLED
  ChecksumType: COMPOSITE FULL_OBJECT
  CompleteMultipartUploadRequest:
    Bucket Key MultipartUpload UploadId ChecksumCRC32 ChecksumCRC32C ChecksumCRC64NVME ChecksumSHA1
    ChecksumSHA256 ChecksumSHA512 ChecksumMD5 ChecksumXXHASH64 ChecksumXXHASH3 ChecksumXXHASH128 ChecksumType MpuObjectSize
    ExpectedBucketOwner IfMatch IfNoneMatch
  CompletedMultipartUpload: Parts
  CompletedPart:
    ETag ChecksumCRC32 ChecksumCRC32C ChecksumCRC64NVME ChecksumSHA1 ChecksumSHA256 ChecksumSHA512 ChecksumMD5
    ChecksumXXHASH64 ChecksumXXHASH3 ChecksumXXHASH128 PartNumber
  CopyObjectRequest:
    ACL Bucket CacheControl ChecksumAlgorithm ContentDisposition ContentEncoding ContentLanguage ContentType CopySource
    CopySourceIfMatch CopySourceIfModifiedSince CopySourceIfNoneMatch CopySourceIfUnmodifiedSince Expires IfMatch IfNoneMatch Key Metadata
    MetadataDirective TaggingDirective ServerSideEncryption StorageClass WebsiteRedirectLocation SSECustomerAlgorithm SSECustomerKey
    SSECustomerKeyMD5 SSEKMSKeyId SSEKMSEncryptionContext BucketKeyEnabled CopySourceSSECustomerAlgorithm CopySourceSSECustomerKey
    CopySourceSSECustomerKeyMD5 Tagging ObjectLockMode ObjectLockRetainUntilDate ObjectLockLegalHoldStatus ExpectedBucketOwner
    ExpectedSourceBucketOwner
  CreateBucketConfiguration: LocationConstraint Tags
  CreateBucketRequest: ACL Bucket CreateBucketConfiguration ObjectLockEnabledForBucket ObjectOwnership BucketNamespace
  CreateMultipartUploadRequest:
    ACL Bucket CacheControl ContentDisposition ContentEncoding ContentLanguage ContentType Expires Key Metadata
    ServerSideEncryption StorageClass WebsiteRedirectLocation SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5 SSEKMSKeyId
    SSEKMSEncryptionContext BucketKeyEnabled Tagging ObjectLockMode ObjectLockRetainUntilDate ObjectLockLegalHoldStatus ExpectedBucketOwner
    ChecksumAlgorithm ChecksumType
  DefaultRetention: Mode Days Years
  Delete: Objects Quiet
  DeleteBucketCorsRequest: Bucket ExpectedBucketOwner
  DeleteBucketEncryptionRequest: Bucket ExpectedBucketOwner
  DeleteBucketLifecycleRequest: Bucket ExpectedBucketOwner
  DeleteBucketOwnershipControlsRequest: Bucket ExpectedBucketOwner
  DeleteBucketPolicyRequest: Bucket ExpectedBucketOwner
  DeleteBucketRequest: Bucket ExpectedBucketOwner
  DeleteBucketTaggingRequest: Bucket ExpectedBucketOwner
  DeleteObjectRequest: Bucket Key VersionId BypassGovernanceRetention ExpectedBucketOwner IfMatch
  DeleteObjectTaggingRequest: Bucket Key VersionId ExpectedBucketOwner
  DeleteObjectsRequest: Bucket Delete BypassGovernanceRetention ExpectedBucketOwner
  DeletePublicAccessBlockRequest: Bucket ExpectedBucketOwner
  EncodingType: url
  EncryptionType: NONE SSE-C
  ExpirationStatus: Enabled Disabled
  GetBucketAccelerateConfigurationRequest: Bucket ExpectedBucketOwner
  GetBucketAclRequest: Bucket ExpectedBucketOwner
  GetBucketCorsRequest: Bucket ExpectedBucketOwner
  GetBucketEncryptionRequest: Bucket ExpectedBucketOwner
  GetBucketLifecycleConfigurationRequest: Bucket ExpectedBucketOwner
  GetBucketLocationRequest: Bucket ExpectedBucketOwner
  GetBucketLoggingRequest: Bucket ExpectedBucketOwner
  GetBucketNotificationConfigurationRequest: Bucket ExpectedBucketOwner
  GetBucketOwnershipControlsRequest: Bucket ExpectedBucketOwner
  GetBucketPolicyRequest: Bucket ExpectedBucketOwner
  GetBucketPolicyStatusRequest: Bucket ExpectedBucketOwner
  GetBucketReplicationRequest: Bucket ExpectedBucketOwner
  GetBucketRequestPaymentRequest: Bucket ExpectedBucketOwner
  GetBucketTaggingRequest: Bucket ExpectedBucketOwner
  GetBucketVersioningRequest: Bucket ExpectedBucketOwner
  GetBucketWebsiteRequest: Bucket ExpectedBucketOwner
  GetObjectAclRequest: Bucket Key VersionId ExpectedBucketOwner
  GetObjectAttributesRequest:
    Bucket Key VersionId MaxParts PartNumberMarker SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5
    ExpectedBucketOwner ObjectAttributes
  GetObjectLegalHoldRequest: Bucket Key VersionId ExpectedBucketOwner
  GetObjectLockConfigurationRequest: Bucket ExpectedBucketOwner
  GetObjectRequest:
    Bucket IfMatch IfModifiedSince IfNoneMatch IfUnmodifiedSince Key Range ResponseCacheControl ResponseContentDisposition
    ResponseContentEncoding ResponseContentLanguage ResponseContentType ResponseExpires VersionId SSECustomerAlgorithm SSECustomerKey
    SSECustomerKeyMD5 PartNumber ExpectedBucketOwner ChecksumMode
  GetObjectRetentionRequest: Bucket Key VersionId ExpectedBucketOwner
  GetObjectTaggingRequest: Bucket Key VersionId ExpectedBucketOwner
  GetPublicAccessBlockRequest: Bucket ExpectedBucketOwner
  Grant: Grantee Permission
  Grantee: ID
  HeadBucketRequest: Bucket ExpectedBucketOwner
  HeadObjectRequest:
    Bucket IfMatch IfModifiedSince IfNoneMatch IfUnmodifiedSince Key Range ResponseCacheControl ResponseContentDisposition
    ResponseContentEncoding ResponseContentLanguage ResponseContentType ResponseExpires VersionId SSECustomerAlgorithm SSECustomerKey
    SSECustomerKeyMD5 PartNumber ExpectedBucketOwner ChecksumMode
  LifecycleExpiration: Date Days ExpiredObjectDeleteMarker
  LifecycleRule: Expiration ID Prefix Filter Status NoncurrentVersionExpiration AbortIncompleteMultipartUpload
  LifecycleRuleAndOperator: Prefix Tags ObjectSizeGreaterThan ObjectSizeLessThan
  LifecycleRuleFilter: Prefix Tag ObjectSizeGreaterThan ObjectSizeLessThan And
  ListBucketsRequest: MaxBuckets ContinuationToken Prefix BucketRegion
  ListMultipartUploadsRequest: Bucket Delimiter EncodingType KeyMarker MaxUploads Prefix UploadIdMarker ExpectedBucketOwner
  ListObjectVersionsRequest: Bucket Delimiter EncodingType KeyMarker MaxKeys Prefix VersionIdMarker ExpectedBucketOwner
  ListObjectsRequest: Bucket Delimiter EncodingType Marker MaxKeys Prefix ExpectedBucketOwner
  ListObjectsV2Request: Bucket Delimiter EncodingType MaxKeys Prefix ContinuationToken FetchOwner StartAfter ExpectedBucketOwner
  ListPartsRequest: Bucket Key MaxParts PartNumberMarker UploadId ExpectedBucketOwner
  MFADelete: Disabled
  MetadataDirective: COPY REPLACE
  NoncurrentVersionExpiration: NoncurrentDays NewerNoncurrentVersions
  ObjectAttributes: ETag Checksum ObjectParts StorageClass ObjectSize
  ObjectCannedACL: private bucket-owner-full-control
  ObjectIdentifier: Key VersionId ETag
  ObjectLockConfiguration: ObjectLockEnabled Rule
  ObjectLockEnabled: Enabled
  ObjectLockLegalHold: Status
  ObjectLockLegalHoldStatus: ON OFF
  ObjectLockMode: GOVERNANCE COMPLIANCE
  ObjectLockRetention: Mode RetainUntilDate
  ObjectLockRetentionMode: GOVERNANCE COMPLIANCE
  ObjectLockRule: DefaultRetention
  ObjectOwnership: BucketOwnerPreferred ObjectWriter BucketOwnerEnforced
  OwnershipControls: Rules
  OwnershipControlsRule: ObjectOwnership
  Permission: FULL_CONTROL
  PublicAccessBlockConfiguration: BlockPublicAcls IgnorePublicAcls BlockPublicPolicy RestrictPublicBuckets
  PutBucketAclRequest: ACL AccessControlPolicy Bucket ExpectedBucketOwner
  PutBucketCorsRequest: Bucket CORSConfiguration ExpectedBucketOwner
  PutBucketEncryptionRequest: Bucket ServerSideEncryptionConfiguration ExpectedBucketOwner
  PutBucketLifecycleConfigurationRequest: Bucket LifecycleConfiguration ExpectedBucketOwner
  PutBucketOwnershipControlsRequest: Bucket ExpectedBucketOwner OwnershipControls
  PutBucketPolicyRequest: Bucket Policy ExpectedBucketOwner
  PutBucketTaggingRequest: Bucket Tagging ExpectedBucketOwner
  PutBucketVersioningRequest: Bucket VersioningConfiguration ExpectedBucketOwner
  PutObjectAclRequest: ACL AccessControlPolicy Bucket Key VersionId ExpectedBucketOwner
  PutObjectLegalHoldRequest: Bucket Key LegalHold VersionId ExpectedBucketOwner
  PutObjectLockConfigurationRequest: Bucket ObjectLockConfiguration ExpectedBucketOwner
  PutObjectRequest:
    ACL Body Bucket CacheControl ContentDisposition ContentEncoding ContentLanguage ContentLength ContentMD5 ContentType
    ChecksumAlgorithm ChecksumCRC32 ChecksumCRC32C ChecksumCRC64NVME ChecksumSHA1 ChecksumSHA256 ChecksumSHA512 ChecksumMD5
    ChecksumXXHASH64 ChecksumXXHASH3 ChecksumXXHASH128 Expires IfMatch IfNoneMatch Key Metadata ServerSideEncryption StorageClass
    WebsiteRedirectLocation SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5 SSEKMSKeyId SSEKMSEncryptionContext BucketKeyEnabled
    Tagging ObjectLockMode ObjectLockRetainUntilDate ObjectLockLegalHoldStatus ExpectedBucketOwner
  PutObjectRetentionRequest: Bucket Key Retention VersionId BypassGovernanceRetention ExpectedBucketOwner
  PutObjectTaggingRequest: Bucket Key VersionId Tagging ExpectedBucketOwner
  PutPublicAccessBlockRequest: Bucket PublicAccessBlockConfiguration ExpectedBucketOwner
  ServerSideEncryption: AES256 aws:kms aws:kms:dsse
  ServerSideEncryptionByDefault: SSEAlgorithm KMSMasterKeyID
  ServerSideEncryptionConfiguration: Rules
  ServerSideEncryptionRule: ApplyServerSideEncryptionByDefault BucketKeyEnabled BlockedEncryptionTypes
  StorageClass: STANDARD REDUCED_REDUNDANCY STANDARD_IA ONEZONE_IA INTELLIGENT_TIERING GLACIER DEEP_ARCHIVE GLACIER_IR
  Tag: Key Value
  Tagging: TagSet
  TaggingDirective: COPY REPLACE
  UploadPartCopyRequest:
    Bucket CopySource CopySourceIfMatch CopySourceIfModifiedSince CopySourceIfNoneMatch CopySourceIfUnmodifiedSince
    CopySourceRange Key PartNumber UploadId SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5 CopySourceSSECustomerAlgorithm
    CopySourceSSECustomerKey CopySourceSSECustomerKeyMD5 ExpectedBucketOwner ExpectedSourceBucketOwner
  UploadPartRequest:
    Body Bucket ContentLength ContentMD5 ChecksumAlgorithm ChecksumCRC32 ChecksumCRC32C ChecksumCRC64NVME ChecksumSHA1
    ChecksumSHA256 ChecksumSHA512 ChecksumMD5 ChecksumXXHASH64 ChecksumXXHASH3 ChecksumXXHASH128 Key PartNumber UploadId
    SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5 ExpectedBucketOwner
  VersioningConfiguration: MFADelete Status
refusedByOperation:
  BucketCannedACL: public-read public-read-write authenticated-read
  CopyObjectRequest: GrantFullControl GrantRead GrantReadACP GrantWriteACP
  CreateBucketRequest: GrantFullControl GrantRead GrantReadACP GrantWrite GrantWriteACP
  CreateMultipartUploadRequest: GrantFullControl GrantRead GrantReadACP GrantWriteACP
  DeleteObjectRequest: IfMatchLastModifiedTime IfMatchSize
  MFADelete: Enabled
  ObjectCannedACL: public-read public-read-write authenticated-read aws-exec-read bucket-owner-read
  ObjectIdentifier: LastModifiedTime Size
  Permission: WRITE WRITE_ACP READ READ_ACP
  PutBucketAclRequest: GrantFullControl GrantRead GrantReadACP GrantWrite GrantWriteACP
  PutObjectAclRequest: GrantFullControl GrantRead GrantReadACP GrantWrite GrantWriteACP
  PutObjectRequest: GrantFullControl GrantRead GrantReadACP GrantWriteACP
  StorageClass: OUTPOSTS SNOW EXPRESS_ONEZONE FSX_OPENZFS FSX_ONTAP AWS_BACKUP_WARM AWS_BACKUP_LOW_COST_WARM
noEffect:
  No bucket has Requester Pays:
    AbortMultipartUploadRequest: RequestPayer
    CompleteMultipartUploadRequest: RequestPayer
    CopyObjectRequest: RequestPayer
    CreateMultipartUploadRequest: RequestPayer
    DeleteObjectRequest: RequestPayer
    DeleteObjectsRequest: RequestPayer
    GetBucketAccelerateConfigurationRequest: RequestPayer
    GetObjectAclRequest: RequestPayer
    GetObjectAttributesRequest: RequestPayer
    GetObjectLegalHoldRequest: RequestPayer
    GetObjectRequest: RequestPayer
    GetObjectRetentionRequest: RequestPayer
    GetObjectTaggingRequest: RequestPayer
    HeadObjectRequest: RequestPayer
    ListMultipartUploadsRequest: RequestPayer
    ListObjectVersionsRequest: RequestPayer
    ListObjectsRequest: RequestPayer
    ListObjectsV2Request: RequestPayer
    ListPartsRequest: RequestPayer
    PutObjectAclRequest: RequestPayer
    PutObjectLegalHoldRequest: RequestPayer
    PutObjectLockConfigurationRequest: RequestPayer
    PutObjectRequest: RequestPayer
    PutObjectRetentionRequest: RequestPayer
    PutObjectTaggingRequest: RequestPayer
    UploadPartCopyRequest: RequestPayer
    UploadPartRequest: RequestPayer
  No bucket has MFA delete:
    DeleteObjectRequest: MFA
    DeleteObjectsRequest: MFA
    PutBucketVersioningRequest: MFA
  The checksum of an XML or JSON document is accepted without being compared:
    DeleteObjectsRequest: ChecksumAlgorithm
    PutBucketAclRequest: ContentMD5 ChecksumAlgorithm
    PutBucketCorsRequest: ContentMD5 ChecksumAlgorithm
    PutBucketEncryptionRequest: ContentMD5 ChecksumAlgorithm
    PutBucketLifecycleConfigurationRequest: ChecksumAlgorithm
    PutBucketOwnershipControlsRequest: ContentMD5 ChecksumAlgorithm
    PutBucketPolicyRequest: ContentMD5 ChecksumAlgorithm
    PutBucketTaggingRequest: ContentMD5 ChecksumAlgorithm
    PutBucketVersioningRequest: ContentMD5 ChecksumAlgorithm
    PutObjectAclRequest: ContentMD5 ChecksumAlgorithm
    PutObjectLegalHoldRequest: ContentMD5 ChecksumAlgorithm
    PutObjectLockConfigurationRequest: ContentMD5 ChecksumAlgorithm
    PutObjectRetentionRequest: ContentMD5 ChecksumAlgorithm
    PutObjectTaggingRequest: ContentMD5 ChecksumAlgorithm
    PutPublicAccessBlockRequest: ContentMD5 ChecksumAlgorithm
  These operations read no encrypted bytes:
    CompleteMultipartUploadRequest: SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5
    ListPartsRequest: SSECustomerAlgorithm SSECustomerKey SSECustomerKeyMD5
  Objects have no annotations, and are never restored:
    CopyObjectRequest: AnnotationDirective
    ListObjectVersionsRequest: OptionalObjectAttributes
    ListObjectsRequest: OptionalObjectAttributes
    ListObjectsV2Request: OptionalObjectAttributes
  The only grantee is the owner, who is identified by ID:
    AccessControlPolicy: Owner
    Grantee: DisplayName EmailAddress Type URI
  AWS no longer needs these confirmations:
    PutBucketPolicyRequest: ConfirmRemoveSelfBucketAccess
    PutObjectLockConfigurationRequest: Token
  Transitions are validated and stored, but move no objects:
    LifecycleRule: Transitions NoncurrentVersionTransitions
    PutBucketLifecycleConfigurationRequest: TransitionDefaultMinimumObjectSize
  This value asks for the only behaviour that hsmlab has:
    BucketNamespace: global
alwaysReturned:
  CompleteMultipartUploadOutput: Location Bucket Key ETag
  CreateMultipartUploadOutput: Bucket Key UploadId
  HeadObjectOutput: AcceptRanges LastModified ContentLength ETag ContentType
  ObjectVersion: ETag Size StorageClass Key VersionId IsLatest LastModified Owner
