# The members of Amazon Redshift. See ../member-lists.ts.
implemented:
  CopyClusterSnapshotMessage: SourceSnapshotIdentifier TargetSnapshotIdentifier ManualSnapshotRetentionPeriod
  CreateClusterMessage:
    DBName ClusterIdentifier ClusterType NodeType MasterUsername MasterUserPassword ClusterSubnetGroupName
    ClusterParameterGroupName AutomatedSnapshotRetentionPeriod ManualSnapshotRetentionPeriod Port ClusterVersion NumberOfNodes Encrypted
    Tags KmsKeyId IamRoles DefaultIamRoleArn
  CreateClusterSnapshotMessage: SnapshotIdentifier ClusterIdentifier ManualSnapshotRetentionPeriod Tags
  CreateClusterSubnetGroupMessage: ClusterSubnetGroupName Description SubnetIds Tags
  CreateTagsMessage: ResourceName Tags
  DeleteClusterMessage: ClusterIdentifier SkipFinalClusterSnapshot FinalClusterSnapshotIdentifier FinalClusterSnapshotRetentionPeriod
  DeleteClusterSnapshotMessage: SnapshotIdentifier
  DeleteClusterSubnetGroupMessage: ClusterSubnetGroupName
  DeleteHsmClientCertificateMessage: HsmClientCertificateIdentifier
  DeleteHsmConfigurationMessage: HsmConfigurationIdentifier
  DeleteTagsMessage: ResourceName TagKeys
  DescribeClusterSnapshotsMessage:
    ClusterIdentifier SnapshotIdentifier SnapshotArn SnapshotType StartTime EndTime MaxRecords Marker
    OwnerAccount TagKeys TagValues ClusterExists
  DescribeClusterSubnetGroupsMessage: ClusterSubnetGroupName MaxRecords Marker TagKeys TagValues
  DescribeClustersMessage: ClusterIdentifier MaxRecords Marker TagKeys TagValues
  DescribeHsmClientCertificatesMessage: HsmClientCertificateIdentifier
  DescribeHsmConfigurationsMessage: HsmConfigurationIdentifier
  DescribeLoggingStatusMessage: ClusterIdentifier
  DescribeTagsMessage: ResourceName ResourceType MaxRecords Marker TagKeys TagValues
  ModifyClusterMessage:
    ClusterIdentifier ClusterType NodeType NumberOfNodes MasterUserPassword ClusterParameterGroupName
    AutomatedSnapshotRetentionPeriod ManualSnapshotRetentionPeriod ClusterVersion NewClusterIdentifier Encrypted KmsKeyId Port
  ModifyClusterSubnetGroupMessage: ClusterSubnetGroupName Description SubnetIds
  PauseClusterMessage: ClusterIdentifier
  RebootClusterMessage: ClusterIdentifier
  RestoreFromClusterSnapshotMessage:
    ClusterIdentifier SnapshotIdentifier SnapshotArn Port ClusterSubnetGroupName OwnerAccount
    ClusterParameterGroupName AutomatedSnapshotRetentionPeriod ManualSnapshotRetentionPeriod KmsKeyId NodeType IamRoles NumberOfNodes
    DefaultIamRoleArn Encrypted
  ResumeClusterMessage: ClusterIdentifier
  RotateEncryptionKeyMessage: ClusterIdentifier
  Tag: Key Value
refusedByOperation:
  CreateClusterMessage: ClusterSecurityGroups HsmClientCertificateIdentifier HsmConfigurationIdentifier ElasticIp
    SnapshotScheduleIdentifier LoadSampleData ManageMasterPassword RedshiftIdcApplicationArn
  CreateHsmClientCertificateMessage: HsmClientCertificateIdentifier Tags
  CreateHsmConfigurationMessage:
    HsmConfigurationIdentifier Description HsmIpAddress HsmPartitionName HsmPartitionPassword
    HsmServerPublicCertificate Tags
  DescribeClusterSnapshotsMessage: SortingEntities
  ModifyClusterMessage: ClusterSecurityGroups HsmClientCertificateIdentifier HsmConfigurationIdentifier ElasticIp ManageMasterPassword
  RestoreFromClusterSnapshotMessage:
    HsmClientCertificateIdentifier HsmConfigurationIdentifier ElasticIp ClusterSecurityGroups
    SnapshotScheduleIdentifier ManageMasterPassword RedshiftIdcApplicationArn
noEffect:
  These settings are only stored and returned:
    CreateClusterMessage:
      VpcSecurityGroupIds AvailabilityZone PreferredMaintenanceWindow AllowVersionUpgrade PubliclyAccessible
      EnhancedVpcRouting MaintenanceTrackName AvailabilityZoneRelocation IpAddressType MultiAZ
    ModifyClusterMessage:
      VpcSecurityGroupIds PreferredMaintenanceWindow AllowVersionUpgrade PubliclyAccessible EnhancedVpcRouting
      MaintenanceTrackName AvailabilityZoneRelocation AvailabilityZone IpAddressType MultiAZ
    RestoreFromClusterSnapshotMessage: AvailabilityZone AllowVersionUpgrade PubliclyAccessible VpcSecurityGroupIds
      PreferredMaintenanceWindow EnhancedVpcRouting MaintenanceTrackName AvailabilityZoneRelocation IpAddressType MultiAZ
  AWS has retired or reserved these:
    CreateClusterMessage: AdditionalInfo AquaConfigurationStatus
    RestoreFromClusterSnapshotMessage: AdditionalInfo AquaConfigurationStatus
  This applies only to a feature that is refused:
    CreateClusterMessage: MasterPasswordSecretKmsKeyId
    ModifyClusterMessage: MasterPasswordSecretKmsKeyId
    RestoreFromClusterSnapshotMessage: MasterPasswordSecretKmsKeyId
  A cluster is one local server, without a bill or a Glue catalog:
    CreateClusterMessage: CatalogName ExtraComputeForAutomaticOptimization
    ModifyClusterMessage: ExtraComputeForAutomaticOptimization
    RestoreFromClusterSnapshotMessage: ReservedNodeId TargetReservedNodeOfferingId CatalogName
  The name of a snapshot identifies it:
    CopyClusterSnapshotMessage: SourceSnapshotClusterIdentifier
    DeleteClusterSnapshotMessage: SnapshotClusterIdentifier
    RestoreFromClusterSnapshotMessage: SnapshotClusterIdentifier
  These lists are always empty:
    DescribeHsmClientCertificatesMessage: MaxRecords Marker TagKeys TagValues
    DescribeHsmConfigurationsMessage: MaxRecords Marker TagKeys TagValues
alwaysReturned:
  Cluster: ClusterIdentifier NodeType ClusterStatus ClusterAvailabilityStatus MasterUsername ClusterCreateTime
    AutomatedSnapshotRetentionPeriod ManualSnapshotRetentionPeriod ClusterSecurityGroups VpcSecurityGroups ClusterParameterGroups
    ClusterSubnetGroupName AvailabilityZone PreferredMaintenanceWindow PendingModifiedValues ClusterVersion AllowVersionUpgrade
    NumberOfNodes PubliclyAccessible Encrypted Tags EnhancedVpcRouting IamRoles MaintenanceTrackName DeferredMaintenanceWindows
