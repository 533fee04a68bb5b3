# The members of CloudHSM V2. See ../member-lists.ts.
implemented:
  BackupRetentionPolicy: Type Value
  BackupRetentionType: DAYS
  ClusterMode: FIPS NON_FIPS
  CopyBackupToRegionRequest: DestinationRegion BackupId TagList
  CreateClusterRequest: BackupRetentionPolicy HsmType SourceBackupId SubnetIds NetworkType TagList Mode
  CreateHsmRequest: ClusterId AvailabilityZone IpAddress
  DeleteBackupRequest: BackupId
  DeleteClusterRequest: ClusterId
  DeleteHsmRequest: ClusterId HsmId EniId EniIp
  DeleteResourcePolicyRequest: ResourceArn
  DescribeBackupsRequest: NextToken MaxResults Filters Shared SortAscending
  DescribeClustersRequest: Filters NextToken MaxResults
  GetResourcePolicyRequest: ResourceArn
  InitializeClusterRequest: ClusterId SignedCert TrustAnchor
  ListTagsRequest: ResourceId NextToken MaxResults
  ModifyBackupAttributesRequest: BackupId NeverExpires
  ModifyClusterRequest: HsmType BackupRetentionPolicy ClusterId
  NetworkType: IPV4 DUALSTACK
  PutResourcePolicyRequest: ResourceArn Policy
  RestoreBackupRequest: BackupId
  Tag: Key Value
  TagResourceRequest: ResourceId TagList
  UntagResourceRequest: ResourceId TagKeyList
