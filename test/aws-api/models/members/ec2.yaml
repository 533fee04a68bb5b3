# The members of Amazon EC2. See ../member-lists.ts.
implemented:
  AcceptVpcPeeringConnectionRequest: DryRun VpcPeeringConnectionId
  AccountAttributeName: supported-platforms default-vpc
  AllocateAddressRequest: Domain TagSpecifications DryRun
  AssociateAddressRequest: AllocationId InstanceId PublicIp DryRun NetworkInterfaceId AllowReassociation
  AssociateIamInstanceProfileRequest: IamInstanceProfile InstanceId
  AssociateRouteTableRequest: DryRun SubnetId RouteTableId
  AttachInternetGatewayRequest: DryRun InternetGatewayId VpcId
  AttachVolumeRequest: Device InstanceId VolumeId DryRun
  AttributeBooleanValue: Value
  AttributeValue: Value
  AuthorizeSecurityGroupEgressRequest: TagSpecifications DryRun GroupId IpProtocol FromPort ToPort CidrIp IpPermissions
  AuthorizeSecurityGroupIngressRequest: CidrIp FromPort GroupId GroupName IpPermissions IpProtocol ToPort TagSpecifications DryRun
  BlockDeviceMapping: Ebs DeviceName
  ConnectivityType: private public
  CopySnapshotRequest: Description Encrypted KmsKeyId SourceRegion SourceSnapshotId TagSpecifications DryRun
  CreateInternetGatewayRequest: TagSpecifications DryRun
  CreateKeyPairRequest: KeyName KeyType TagSpecifications KeyFormat DryRun
  CreateNatGatewayRequest: AvailabilityMode AllocationId ClientToken DryRun SubnetId TagSpecifications ConnectivityType PrivateIpAddress
  CreateNetworkAclEntryRequest: DryRun NetworkAclId RuleNumber Protocol RuleAction Egress CidrBlock Ipv6CidrBlock IcmpTypeCode PortRange
  CreateNetworkAclRequest: TagSpecifications ClientToken DryRun VpcId
  CreateNetworkInterfaceRequest: TagSpecifications ClientToken SubnetId Description PrivateIpAddress Groups PrivateIpAddresses DryRun
  CreateRouteRequest: DryRun RouteTableId DestinationCidrBlock GatewayId VpcPeeringConnectionId NatGatewayId
  CreateRouteTableRequest: TagSpecifications ClientToken DryRun VpcId
  CreateSecurityGroupRequest: Description GroupName VpcId TagSpecifications DryRun
  CreateSnapshotRequest: Description VolumeId TagSpecifications Location DryRun
  CreateSubnetRequest: TagSpecifications AvailabilityZone AvailabilityZoneId CidrBlock VpcId DryRun
  CreateTagsRequest: DryRun Resources Tags
  CreateVolumeRequest:
    AvailabilityZone AvailabilityZoneId Encrypted Iops KmsKeyId Size SnapshotId VolumeType TagSpecifications
    MultiAttachEnabled Throughput ClientToken DryRun TrimOnAttach
  CreateVpcPeeringConnectionRequest: PeerRegion TagSpecifications DryRun VpcId PeerVpcId PeerOwnerId
  CreateVpcRequest: CidrBlock TagSpecifications DryRun InstanceTenancy
  CreditSpecificationRequest: CpuCredits
  DeleteInternetGatewayRequest: DryRun InternetGatewayId
  DeleteKeyPairRequest: KeyName KeyPairId DryRun
  DeleteNatGatewayRequest: DryRun NatGatewayId
  DeleteNetworkAclEntryRequest: DryRun NetworkAclId RuleNumber Egress
  DeleteNetworkAclRequest: DryRun NetworkAclId
  DeleteNetworkInterfaceRequest: DryRun NetworkInterfaceId
  DeleteRouteRequest: DryRun RouteTableId DestinationCidrBlock
  DeleteRouteTableRequest: DryRun RouteTableId
  DeleteSecurityGroupRequest: GroupId GroupName DryRun
  DeleteSnapshotRequest: SnapshotId DryRun
  DeleteSubnetRequest: SubnetId DryRun
  DeleteTagsRequest: DryRun Resources Tags
  DeleteVolumeRequest: VolumeId DryRun
  DeleteVpcPeeringConnectionRequest: DryRun VpcPeeringConnectionId
  DeleteVpcRequest: VpcId DryRun
  DescribeAccountAttributesRequest: DryRun AttributeNames
  DescribeAddressesAttributeRequest: AllocationIds NextToken MaxResults DryRun
  DescribeAddressesRequest: PublicIps DryRun Filters AllocationIds
  DescribeAvailabilityZonesRequest: ZoneNames ZoneIds DryRun Filters
  DescribeCarrierGatewaysRequest: CarrierGatewayIds MaxResults NextToken DryRun
  DescribeCustomerGatewaysRequest: CustomerGatewayIds DryRun
  DescribeDhcpOptionsRequest: DhcpOptionsIds NextToken MaxResults DryRun
  DescribeEgressOnlyInternetGatewaysRequest: DryRun EgressOnlyInternetGatewayIds MaxResults NextToken
  DescribeFlowLogsRequest: DryRun FlowLogIds MaxResults NextToken
  DescribeHostsRequest: HostIds NextToken MaxResults
  DescribeIamInstanceProfileAssociationsRequest: AssociationIds Filters MaxResults NextToken
  DescribeImagesRequest: ExecutableUsers ImageIds Owners MaxResults NextToken DryRun Filters
  DescribeInstanceAttributeRequest: DryRun InstanceId Attribute
  DescribeInstanceCreditSpecificationsRequest: DryRun InstanceIds
  DescribeInstanceStatusRequest: InstanceIds MaxResults NextToken DryRun Filters IncludeAllInstances
  DescribeInstanceTypesRequest: DryRun InstanceTypes
  DescribeInstancesRequest: InstanceIds DryRun Filters NextToken MaxResults
  DescribeInternetGatewaysRequest: NextToken MaxResults DryRun InternetGatewayIds Filters
  DescribeKeyPairsRequest: KeyNames KeyPairIds IncludePublicKey DryRun Filters
  DescribeLaunchTemplatesRequest: DryRun LaunchTemplateIds NextToken MaxResults
  DescribeManagedPrefixListsRequest: DryRun MaxResults NextToken PrefixListIds
  DescribeNatGatewaysRequest: DryRun Filter MaxResults NatGatewayIds NextToken
  DescribeNetworkAclsRequest: NextToken MaxResults DryRun NetworkAclIds Filters
  DescribeNetworkInterfacesRequest: NextToken MaxResults DryRun NetworkInterfaceIds Filters
  DescribePlacementGroupsRequest: DryRun GroupNames
  DescribePrefixListsRequest: DryRun MaxResults NextToken PrefixListIds
  DescribeRegionsRequest: RegionNames DryRun Filters
  DescribeReservedInstancesRequest: ReservedInstancesIds DryRun
  DescribeRouteTablesRequest: NextToken MaxResults DryRun RouteTableIds Filters
  DescribeSecurityGroupRulesRequest: Filters SecurityGroupRuleIds DryRun NextToken MaxResults
  DescribeSecurityGroupsRequest: GroupIds GroupNames NextToken MaxResults DryRun Filters
  DescribeSnapshotAttributeRequest: Attribute SnapshotId DryRun
  DescribeSnapshotsRequest: MaxResults NextToken OwnerIds RestorableByUserIds SnapshotIds DryRun Filters
  DescribeSpotInstanceRequestsRequest: NextToken MaxResults DryRun SpotInstanceRequestIds
  DescribeSubnetsRequest: Filters SubnetIds NextToken MaxResults DryRun
  DescribeTagsRequest: DryRun Filters MaxResults NextToken
  DescribeTransitGatewayAttachmentsRequest: TransitGatewayAttachmentIds MaxResults NextToken DryRun
  DescribeTransitGatewayVpcAttachmentsRequest: TransitGatewayAttachmentIds MaxResults NextToken DryRun
  DescribeTransitGatewaysRequest: TransitGatewayIds MaxResults NextToken DryRun
  DescribeVolumeAttributeRequest: Attribute VolumeId DryRun
  DescribeVolumeStatusRequest: MaxResults NextToken VolumeIds DryRun Filters
  DescribeVolumesModificationsRequest: DryRun VolumeIds Filters NextToken MaxResults
  DescribeVolumesRequest: VolumeIds DryRun Filters NextToken MaxResults
  DescribeVpcAttributeRequest: Attribute VpcId DryRun
  DescribeVpcEndpointsRequest: DryRun VpcEndpointIds MaxResults NextToken
  DescribeVpcPeeringConnectionsRequest: NextToken MaxResults DryRun VpcPeeringConnectionIds Filters
  DescribeVpcsRequest: Filters VpcIds NextToken MaxResults DryRun
  DescribeVpnConnectionsRequest: VpnConnectionIds DryRun
  DescribeVpnGatewaysRequest: VpnGatewayIds DryRun
  DetachInternetGatewayRequest: DryRun InternetGatewayId VpcId
  DetachNetworkInterfaceRequest: DryRun AttachmentId
  DetachVolumeRequest: Device InstanceId VolumeId DryRun
  DisableEbsEncryptionByDefaultRequest: DryRun
  DisassociateAddressRequest: AssociationId DryRun
  DisassociateIamInstanceProfileRequest: AssociationId
  DisassociateRouteTableRequest: DryRun AssociationId
  DomainType: vpc
  EbsBlockDevice: DeleteOnTermination Iops SnapshotId VolumeSize VolumeType KmsKeyId Throughput Encrypted
  EbsInstanceBlockDeviceSpecification: DeleteOnTermination
  EnableEbsEncryptionByDefaultRequest: DryRun
  Filter: Name Values
  GetEbsDefaultKmsKeyIdRequest: DryRun
  GetEbsEncryptionByDefaultRequest: DryRun
  HostnameType: ip-name resource-name
  HttpTokensState: optional required
  IamInstanceProfileSpecification: Arn Name
  IcmpTypeCode: Code Type
  ImportKeyPairRequest: TagSpecifications DryRun KeyName PublicKeyMaterial
  InstanceAttributeName:
    instanceType userData disableApiTermination instanceInitiatedShutdownBehavior rootDeviceName blockDeviceMapping
    productCodes sourceDestCheck groupSet ebsOptimized enaSupport disableApiStop
  InstanceAutoRecoveryState: disabled default
  InstanceBlockDeviceMappingSpecification: DeviceName Ebs
  InstanceCreditSpecificationRequest: InstanceId CpuCredits
  InstanceMetadataEndpointState: disabled enabled
  InstanceMetadataOptionsRequest: HttpTokens HttpPutResponseHopLimit HttpEndpoint HttpProtocolIpv6 InstanceMetadataTags
  InstanceMetadataProtocolState: disabled enabled
  InstanceMetadataTagsState: disabled enabled
  InstanceNetworkInterfaceSpecification:
    AssociatePublicIpAddress DeviceIndex Groups NetworkInterfaceId PrivateIpAddress PrivateIpAddresses
    SubnetId
  InstanceType: '*'
  IpPermission: IpProtocol FromPort ToPort UserIdGroupPairs IpRanges Ipv6Ranges
  IpRange: Description CidrIp
  Ipv6Range: Description CidrIpv6
  KeyFormat: pem
  KeyType: rsa ed25519
  ModifyEbsDefaultKmsKeyIdRequest: KmsKeyId DryRun
  ModifyInstanceAttributeRequest: SourceDestCheck DisableApiStop DryRun InstanceId Attribute Value BlockDeviceMappings
    DisableApiTermination InstanceType UserData InstanceInitiatedShutdownBehavior Groups EbsOptimized
  ModifyInstanceCapacityReservationAttributesRequest: InstanceId DryRun
  ModifyInstanceCpuOptionsRequest: InstanceId CoreCount ThreadsPerCore DryRun
  ModifyInstanceCreditSpecificationRequest: DryRun InstanceCreditSpecifications
  ModifyInstanceMaintenanceOptionsRequest: InstanceId AutoRecovery DryRun
  ModifyInstanceMetadataOptionsRequest:
    InstanceId HttpTokens HttpPutResponseHopLimit HttpEndpoint DryRun HttpProtocolIpv6
    InstanceMetadataTags
  ModifyNetworkInterfaceAttributeRequest: DryRun NetworkInterfaceId SourceDestCheck Groups
  ModifyPrivateDnsNameOptionsRequest: DryRun InstanceId PrivateDnsHostnameType EnableResourceNameDnsARecord EnableResourceNameDnsAAAARecord
  ModifySecurityGroupRulesRequest: GroupId SecurityGroupRules DryRun
  ModifySubnetAttributeRequest:
    AssignIpv6AddressOnCreation MapPublicIpOnLaunch SubnetId EnableDns64 PrivateDnsHostnameTypeOnLaunch
    EnableResourceNameDnsARecordOnLaunch EnableResourceNameDnsAAAARecordOnLaunch
  ModifyVolumeRequest: DryRun VolumeId Size VolumeType Iops Throughput MultiAttachEnabled TrimOnAttach
  ModifyVpcAttributeRequest: EnableDnsHostnames EnableDnsSupport VpcId EnableNetworkAddressUsageMetrics
  ModifyVpcTenancyRequest: VpcId InstanceTenancy DryRun
  MonitorInstancesRequest: InstanceIds DryRun
  Placement: AvailabilityZoneId AvailabilityZone
  PortRange: From To
  PrivateDnsNameOptionsRequest: HostnameType EnableResourceNameDnsARecord EnableResourceNameDnsAAAARecord
  PrivateIpAddressSpecification: Primary PrivateIpAddress
  ReleaseAddressRequest: AllocationId DryRun
  ReplaceIamInstanceProfileAssociationRequest: IamInstanceProfile AssociationId
  ReplaceNetworkAclAssociationRequest: DryRun AssociationId NetworkAclId
  ReplaceNetworkAclEntryRequest: DryRun NetworkAclId RuleNumber Protocol RuleAction Egress CidrBlock Ipv6CidrBlock IcmpTypeCode PortRange
  ReplaceRouteRequest: DryRun RouteTableId DestinationCidrBlock GatewayId VpcPeeringConnectionId NatGatewayId
  ReplaceRouteTableAssociationRequest: DryRun AssociationId RouteTableId
  ResetEbsDefaultKmsKeyIdRequest: DryRun
  ResourceType: '*'
  RevokeSecurityGroupEgressRequest: SecurityGroupRuleIds DryRun GroupId IpProtocol FromPort ToPort CidrIp IpPermissions
  RevokeSecurityGroupIngressRequest: CidrIp FromPort GroupId GroupName IpPermissions IpProtocol ToPort SecurityGroupRuleIds DryRun
  RuleAction: allow deny
  RunInstancesMonitoringEnabled: Enabled
  RunInstancesRequest:
    BlockDeviceMappings ImageId InstanceType KeyName MaxCount MinCount Monitoring Placement SecurityGroupIds
    SecurityGroups SubnetId UserData TagSpecifications CreditSpecification MetadataOptions PrivateDnsNameOptions DisableApiStop DryRun
    DisableApiTermination InstanceInitiatedShutdownBehavior PrivateIpAddress ClientToken NetworkInterfaces IamInstanceProfile EbsOptimized
  SecureBlobAttributeValue: Value
  SecurityGroupRuleDescription: SecurityGroupRuleId Description
  SecurityGroupRuleRequest: IpProtocol FromPort ToPort CidrIpv4 CidrIpv6 ReferencedGroupId Description
  SecurityGroupRuleUpdate: SecurityGroupRuleId SecurityGroupRule
  ShutdownBehavior: stop terminate
  SnapshotAttributeName: productCodes createVolumePermission
  StartInstancesRequest: InstanceIds DryRun
  StopInstancesRequest: InstanceIds DryRun
  Tag: Key Value
  TagSpecification: ResourceType Tags
  Tenancy: default dedicated host
  TerminateInstancesRequest: InstanceIds DryRun
  UnmonitorInstancesRequest: InstanceIds DryRun
  UpdateSecurityGroupRuleDescriptionsEgressRequest: DryRun GroupId GroupName IpPermissions SecurityGroupRuleDescriptions
  UpdateSecurityGroupRuleDescriptionsIngressRequest: DryRun GroupId GroupName IpPermissions SecurityGroupRuleDescriptions
  UserIdGroupPair: Description GroupName GroupId
  VolumeAttributeName: autoEnableIO productCodes
  VolumeType: standard io1 io2 gp2 sc1 st1 gp3
  VpcAttributeName: enableDnsSupport enableDnsHostnames enableNetworkAddressUsageMetrics
  VpcTenancy: default
refusedByOperation:
  AssociateRouteTableRequest: GatewayId
  CopySnapshotRequest: DestinationOutpostArn DestinationAvailabilityZone
  CreateRouteRequest:
    DestinationPrefixListId VpcEndpointId TransitGatewayId LocalGatewayId CarrierGatewayId CoreNetworkArn
    DestinationIpv6CidrBlock EgressOnlyInternetGatewayId InstanceId NetworkInterfaceId
  CreateSubnetRequest: Ipv6CidrBlock OutpostArn Ipv6Native Ipv4IpamPoolId Ipv6IpamPoolId
  CreateVolumeRequest: OutpostArn
  CreateVpcRequest: Ipv6Pool Ipv6CidrBlock Ipv4IpamPoolId Ipv6IpamPoolId AmazonProvidedIpv6CidrBlock
  DomainType: standard
  InstanceNetworkInterfaceSpecification: Ipv6AddressCount Ipv6Addresses
  IpPermission: PrefixListIds
  KeyFormat: ppk
  ModifyInstanceAttributeRequest: EnclaveOptions Kernel Ramdisk SriovNetSupport EnaSupport
  ModifyNetworkInterfaceAttributeRequest:
    EnaSrdSpecification EnablePrimaryIpv6 ConnectionTrackingSpecification AssociatePublicIpAddress
    AssociatedSubnetIds Description Attachment
  ReplaceRouteRequest:
    DestinationPrefixListId VpcEndpointId TransitGatewayId LocalGatewayId CarrierGatewayId CoreNetworkArn
    DestinationIpv6CidrBlock EgressOnlyInternetGatewayId InstanceId NetworkInterfaceId
  RunInstancesRequest: Ipv6AddressCount Ipv6Addresses LaunchTemplate
  VolumeType: gp3a io2a
noEffect:
  These lists are always empty:
    DescribeCarrierGatewaysRequest: Filters
    DescribeCustomerGatewaysRequest: Filters
    DescribeDhcpOptionsRequest: Filters
    DescribeEgressOnlyInternetGatewaysRequest: Filters
    DescribeFlowLogsRequest: Filter
    DescribeHostsRequest: Filter
    DescribeLaunchTemplatesRequest: LaunchTemplateNames Filters IncludeManagedResources
    DescribeManagedPrefixListsRequest: Filters
    DescribePlacementGroupsRequest: GroupIds Filters
    DescribePrefixListsRequest: Filters
    DescribeReservedInstancesRequest: OfferingClass Filters OfferingType
    DescribeSpotInstanceRequestsRequest: Filters
    DescribeTransitGatewayAttachmentsRequest: Filters
    DescribeTransitGatewayVpcAttachmentsRequest: Filters
    DescribeTransitGatewaysRequest: Filters
    DescribeVpcEndpointsRequest: Filters
    DescribeVpnConnectionsRequest: Filters
    DescribeVpnGatewaysRequest: Filters
  No resource is hidden, deprecated or disabled:
    DescribeAvailabilityZonesRequest: AllAvailabilityZones
    DescribeImagesRequest: IncludeDeprecated IncludeDisabled
    DescribeInstanceStatusRequest: IncludeManagedResources
    DescribeInstanceTypesRequest: IncludeUnsupportedInRegion
    DescribeInstancesRequest: IncludeManagedResources
    DescribeNetworkInterfacesRequest: IncludeManagedResources
    DescribeRegionsRequest: AllRegions
    DescribeVolumeStatusRequest: IncludeManagedResources
    DescribeVolumesModificationsRequest: IncludeManagedResources
    DescribeVolumesRequest: IncludeManagedResources
  The list has one page:
    DescribeInstanceCreditSpecificationsRequest: MaxResults NextToken
    DescribeInstanceTypesRequest: MaxResults NextToken
  An instance is a record without a machine or a bill:
    AttachVolumeRequest: EbsCardIndex
    BlockDeviceMapping: NoDevice VirtualName
    DetachNetworkInterfaceRequest: Force
    DetachVolumeRequest: Force
    EbsBlockDevice: EbsCardIndex
    InstanceAttributeName: kernel ramdisk sriovNetSupport enclaveOptions
    InstanceBlockDeviceMappingSpecification: VirtualName NoDevice
    MonitorInstancesRequest: MetricCategoryIds
    RunInstancesMonitoringEnabled: MetricCategoryIds
    RunInstancesRequest: KernelId RamdiskId ElasticGpuSpecification ElasticInferenceAccelerators InstanceMarketOptions
      LicenseSpecifications NetworkPerformanceOptions
    StopInstancesRequest: Hibernate SkipOsShutdown Force
    TerminateInstancesRequest: Force SkipOsShutdown
    UnmonitorInstancesRequest: MetricCategoryIds
  These options of a machine are only stored and returned:
    ModifyInstanceCapacityReservationAttributesRequest: CapacityReservationSpecification
    ModifyInstanceCpuOptionsRequest: NestedVirtualization
    ModifyInstanceMaintenanceOptionsRequest: RebootMigration
    Placement: Affinity GroupName PartitionNumber HostId Tenancy SpreadDomain HostResourceGroupArn GroupId
    RunInstancesRequest: CpuOptions CapacityReservationSpecification HibernationOptions EnclaveOptions MaintenanceOptions
  Network interfaces carry no traffic, and VPCs have no DNS:
    CreateNetworkInterfaceRequest: ConnectionTrackingSpecification
    CreateVpcPeeringConnectionRequest: RequesterPeeringConnectionOptions
    InstanceNetworkInterfaceSpecification: InterfaceType NetworkCardIndex EnaSrdSpecification ConnectionTrackingSpecification EnaQueueCount
  The interface of an instance has fixed settings and one address:
    AssociateAddressRequest: PrivateIpAddress
    InstanceNetworkInterfaceSpecification: DeleteOnTermination Description
  All public addresses come from one test range:
    AllocateAddressRequest: PublicIpv4Pool NetworkBorderGroup
    ReleaseAddressRequest: NetworkBorderGroup
  Another member identifies the resource:
    CreateNatGatewayRequest: VpcId
    DisassociateAddressRequest: PublicIp
    EbsBlockDevice: AvailabilityZone AvailabilityZoneId
    EbsInstanceBlockDeviceSpecification: VolumeId
    ReleaseAddressRequest: PublicIp
    UserIdGroupPair: UserId VpcId VpcPeeringConnectionId PeeringStatus
  SDKs add these for copies between Regions, which all share one endpoint here:
    CopySnapshotRequest: DestinationRegion PresignedUrl
  Copies and volumes are complete at once:
    CopySnapshotRequest: CompletionDurationMinutes
    CreateVolumeRequest: VolumeInitializationRate
    EbsBlockDevice: VolumeInitializationRate
  A repeated request has the same result anyway:
    ModifyInstanceCreditSpecificationRequest: ClientToken
  Only one attribute exists:
    DescribeAddressesAttributeRequest: Attribute
  AWS reserves these for its own use:
    CreateNetworkInterfaceRequest: Operator
    CreateVolumeRequest: Operator
    RunInstancesRequest: Operator AdditionalInfo
    StartInstancesRequest: AdditionalInfo
  These values ask for the only behaviour that hsmlab has:
    AvailabilityMode: zonal
    SnapshotLocationEnum: regional
    TrimOnAttach: disabled
alwaysReturned:
  AllocateAddressResult: AllocationId PublicIpv4Pool NetworkBorderGroup Domain PublicIp
  AvailabilityZone: OptInStatus Messages RegionName ZoneName ZoneId GroupName NetworkBorderGroup State
  Image:
    PlatformDetails BlockDeviceMappings EnaSupport Hypervisor Name RootDeviceName RootDeviceType SriovNetSupport VirtualizationType
    ImageId ImageLocation State OwnerId CreationDate Public Architecture ImageType UsageOperation
  Instance:
    Architecture BlockDeviceMappings ClientToken EbsOptimized Hypervisor NetworkInterfaces RootDeviceName RootDeviceType
    SecurityGroups SourceDestCheck Tags VirtualizationType CpuOptions CapacityReservationSpecification MetadataOptions InstanceId ImageId
    State PrivateDnsName PublicDnsName StateTransitionReason AmiLaunchIndex InstanceType LaunchTime Placement Monitoring ProductCodes
  InstanceNetworkInterface:
    Attachment Description Groups Ipv6Addresses MacAddress NetworkInterfaceId OwnerId PrivateDnsName
    PrivateIpAddress PrivateIpAddresses SourceDestCheck Status SubnetId VpcId InterfaceType
  InternetGateway: Attachments InternetGatewayId OwnerId Tags
  KeyPairInfo: KeyPairId KeyType Tags CreateTime KeyName KeyFingerprint
  NetworkAcl: Associations Entries IsDefault NetworkAclId Tags VpcId
  NetworkAclEntry: Egress Protocol RuleAction RuleNumber
  NetworkInterface:
    AvailabilityZone Description Groups MacAddress NetworkInterfaceId OwnerId PrivateIpAddress PrivateIpAddresses
    RequesterManaged SourceDestCheck Status SubnetId TagSet VpcId Ipv6Addresses
  Region: RegionName Endpoint
  Reservation: ReservationId OwnerId Instances
  RouteTable: Associations PropagatingVgws RouteTableId Routes Tags VpcId
  SecurityGroupRule: SecurityGroupRuleId GroupId GroupOwnerId IsEgress IpProtocol FromPort ToPort
  Snapshot: Tags SnapshotId VolumeId State StartTime Progress OwnerId Description VolumeSize Encrypted
  Subnet:
    AvailabilityZoneId OwnerId AssignIpv6AddressOnCreation Ipv6CidrBlockAssociationSet Tags SubnetArn SubnetId State VpcId
    AvailableIpAddressCount AvailabilityZone DefaultForAz MapPublicIpOnLaunch
  Volume: Tags VolumeType VolumeId Size SnapshotId AvailabilityZone State CreateTime Encrypted
  VolumeAttachment: VolumeId InstanceId Device State AttachTime
  Vpc: OwnerId InstanceTenancy CidrBlockAssociationSet IsDefault VpcId State CidrBlock DhcpOptionsId
