# The members of Amazon RDS. See ../member-lists.ts.
implemented:
  AddTagsToResourceMessage: ResourceName Tags
  CopyDBSnapshotMessage: SourceDBSnapshotIdentifier TargetDBSnapshotIdentifier KmsKeyId Tags CopyTags
  CreateDBInstanceMessage:
    DBName DBInstanceIdentifier AllocatedStorage DBInstanceClass Engine MasterUsername MasterUserPassword
    DBSubnetGroupName DBParameterGroupName BackupRetentionPeriod Port EngineVersion OptionGroupName Tags StorageEncrypted KmsKeyId
    CopyTagsToSnapshot MonitoringRoleArn DomainIAMRoleName DeletionProtection MasterUserAuthenticationType
  CreateDBSnapshotMessage: DBSnapshotIdentifier DBInstanceIdentifier Tags
  CreateDBSubnetGroupMessage: DBSubnetGroupName DBSubnetGroupDescription SubnetIds Tags
  DeleteDBInstanceMessage: DBInstanceIdentifier SkipFinalSnapshot FinalDBSnapshotIdentifier
  DeleteDBSnapshotMessage: DBSnapshotIdentifier
  DeleteDBSubnetGroupMessage: DBSubnetGroupName
  DescribeDBEngineVersionsMessage: Engine EngineVersion DBParameterGroupFamily DefaultOnly
  DescribeDBInstancesMessage: DBInstanceIdentifier Filters MaxRecords Marker
  DescribeDBSnapshotAttributesMessage: DBSnapshotIdentifier
  DescribeDBSnapshotsMessage: DBInstanceIdentifier DBSnapshotIdentifier SnapshotType Filters MaxRecords Marker DbiResourceId
  DescribeDBSubnetGroupsMessage: DBSubnetGroupName MaxRecords Marker
  DescribeOrderableDBInstanceOptionsMessage: Engine EngineVersion DBInstanceClass
  Filter: Name Values
  ListTagsForResourceMessage: ResourceName
  ModifyDBInstanceMessage:
    DBInstanceIdentifier AllocatedStorage DBInstanceClass DBSubnetGroupName MasterUserPassword DBParameterGroupName
    BackupRetentionPeriod EngineVersion OptionGroupName NewDBInstanceIdentifier CopyTagsToSnapshot DBPortNumber MonitoringRoleArn
    DomainIAMRoleName DeletionProtection Engine MasterUserAuthenticationType
  ModifyDBSnapshotMessage: DBSnapshotIdentifier
  ModifyDBSubnetGroupMessage: DBSubnetGroupName DBSubnetGroupDescription SubnetIds
  RebootDBInstanceMessage: DBInstanceIdentifier
  RemoveTagsFromResourceMessage: ResourceName TagKeys
  RestoreDBInstanceFromDBSnapshotMessage:
    DBInstanceIdentifier DBSnapshotIdentifier DBInstanceClass Port DBSubnetGroupName Engine
    OptionGroupName Tags CopyTagsToSnapshot DomainIAMRoleName DBParameterGroupName DeletionProtection AllocatedStorage
    BackupRetentionPeriod
  StartDBInstanceMessage: DBInstanceIdentifier
  StopDBInstanceMessage: DBInstanceIdentifier DBSnapshotIdentifier
  Tag: Key Value
refusedByOperation:
  CreateDBInstanceMessage:
    DBClusterIdentifier TdeCredentialArn TdeCredentialPassword Domain DomainFqdn EnableIAMDatabaseAuthentication
    CustomIamInstanceProfile ManageMasterUserPassword
  ModifyDBInstanceMessage: TdeCredentialArn TdeCredentialPassword Domain DomainFqdn EnableIAMDatabaseAuthentication
    ManageMasterUserPassword
  RestoreDBInstanceFromDBSnapshotMessage:
    DBName TdeCredentialArn TdeCredentialPassword Domain DomainFqdn EnableIAMDatabaseAuthentication
    CustomIamInstanceProfile ManageMasterUserPassword
noEffect:
  These settings are only stored and returned:
    CreateDBInstanceMessage:
      VpcSecurityGroupIds AvailabilityZone PreferredMaintenanceWindow PreferredBackupWindow MultiAZ
      AutoMinorVersionUpgrade LicenseModel Iops StorageThroughput PubliclyAccessible StorageType MonitoringInterval
      EnablePerformanceInsights EnableCloudwatchLogsExports MaxAllocatedStorage NetworkType CACertificateIdentifier DedicatedLogVolume
      EngineLifecycleSupport
    ModifyDBInstanceMessage:
      VpcSecurityGroupIds PreferredBackupWindow PreferredMaintenanceWindow MultiAZ AutoMinorVersionUpgrade
      LicenseModel Iops StorageThroughput StorageType CACertificateIdentifier MonitoringInterval PubliclyAccessible
      EnablePerformanceInsights MaxAllocatedStorage NetworkType DedicatedLogVolume EngineLifecycleSupport
    RestoreDBInstanceFromDBSnapshotMessage:
      AvailabilityZone MultiAZ PubliclyAccessible AutoMinorVersionUpgrade LicenseModel Iops
      StorageThroughput StorageType VpcSecurityGroupIds EnableCloudwatchLogsExports NetworkType PreferredBackupWindow DedicatedLogVolume
      CACertificateIdentifier EngineLifecycleSupport
  These apply only to a feature that is refused:
    CreateDBInstanceMessage: DomainOu DomainAuthSecretArn DomainDnsIps MasterUserSecretKmsKeyId
    ModifyDBInstanceMessage: DomainOu DomainAuthSecretArn DomainDnsIps DisableDomain MasterUserSecretKmsKeyId
    RestoreDBInstanceFromDBSnapshotMessage: DomainOu DomainAuthSecretArn DomainDnsIps MasterUserSecretKmsKeyId
  These apply only to other engines, RDS Custom, Outposts or EC2-Classic:
    CopyDBSnapshotMessage: TargetCustomAvailabilityZone SnapshotTarget SnapshotAvailabilityZone
    CreateDBInstanceMessage:
      DBSecurityGroups CharacterSetName NcharCharacterSetName PromotionTier Timezone ProcessorFeatures
      EnableCustomerOwnedIp BackupTarget DBSystemId MultiTenant
    DescribeDBEngineVersionsMessage: ListSupportedCharacterSets ListSupportedTimezones
    ModifyDBInstanceMessage:
      DBSecurityGroups PromotionTier ProcessorFeatures UseDefaultProcessorFeatures ReplicaMode AutomationMode
      ResumeFullAutomationModeMinutes EnableCustomerOwnedIp MultiTenant
    RestoreDBInstanceFromDBSnapshotMessage: ProcessorFeatures UseDefaultProcessorFeatures EnableCustomerOwnedIp BackupTarget
  hsmlab collects no metrics or logs of a database:
    CreateDBInstanceMessage: DatabaseInsightsMode PerformanceInsightsKMSKeyId PerformanceInsightsRetentionPeriod
    ModifyDBInstanceMessage: DatabaseInsightsMode PerformanceInsightsKMSKeyId PerformanceInsightsRetentionPeriod
      CloudwatchLogsExportConfiguration
  A database is one local server, whose changes apply at once:
    CreateDBInstanceMessage: DBCapacityReservationIdentifier
    ModifyDBInstanceMessage: ApplyImmediately CertificateRotationRestart DBCapacityReservationIdentifier
    RebootDBInstanceMessage: ForceFailover
    RestoreDBInstanceFromDBSnapshotMessage: DBCapacityReservationIdentifier
    StartDBInstanceMessage: DBCapacityReservationIdentifier
    StopDBInstanceMessage: DetachFromDBCapacityReservation
  There is one version for each major version, with the default option group:
    CopyDBSnapshotMessage: OptionGroupName CopyOptionGroup
    DescribeDBEngineVersionsMessage: IncludeAll
    ModifyDBInstanceMessage: AllowMajorVersionUpgrade
    ModifyDBSnapshotMessage: EngineVersion OptionGroupName
  There are no automated, shared or public snapshots:
    DeleteDBInstanceMessage: DeleteAutomatedBackups
    DescribeDBSnapshotsMessage: IncludeShared IncludePublic
    ModifyDBInstanceMessage: AwsBackupRecoveryPointArn
  SDKs add these for copies between Regions, which all share one endpoint here:
    CopyDBSnapshotMessage: PreSignedUrl SourceRegion
  AWS documents these filters as not supported:
    DescribeDBSubnetGroupsMessage: Filters
    DescribeOrderableDBInstanceOptionsMessage: Filters
    ListTagsForResourceMessage: Filters
  All options have the same license and network:
    DescribeOrderableDBInstanceOptionsMessage: LicenseModel AvailabilityZoneGroup Vpc
  The list has one page:
    DescribeDBEngineVersionsMessage: MaxRecords Marker
    DescribeOrderableDBInstanceOptionsMessage: MaxRecords Marker
  This value asks for the only behaviour that hsmlab has:
    MasterUserAuthenticationType: password
alwaysReturned:
  DBInstance:
    DBInstanceIdentifier DBInstanceClass Engine DBInstanceStatus MasterUsername AllocatedStorage PreferredBackupWindow
    BackupRetentionPeriod DBSecurityGroups VpcSecurityGroups DBParameterGroups PreferredMaintenanceWindow PendingModifiedValues MultiAZ
    EngineVersion AutoMinorVersionUpgrade ReadReplicaDBInstanceIdentifiers LicenseModel OptionGroupMemberships PubliclyAccessible
    StorageType DbInstancePort StorageEncrypted DbiResourceId CACertificateIdentifier DomainMemberships CopyTagsToSnapshot
    MonitoringInterval DBInstanceArn IAMDatabaseAuthenticationEnabled PerformanceInsightsEnabled DeletionProtection AssociatedRoles
