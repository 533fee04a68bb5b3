# The members of IAM. See ../member-lists.ts.
implemented:
  AddRoleToInstanceProfileRequest: InstanceProfileName RoleName
  AddUserToGroupRequest: GroupName UserName
  AttachGroupPolicyRequest: GroupName PolicyArn
  AttachRolePolicyRequest: RoleName PolicyArn
  AttachUserPolicyRequest: UserName PolicyArn
  CreateAccessKeyRequest: UserName
  CreateGroupRequest: Path GroupName
  CreateInstanceProfileRequest: InstanceProfileName Path Tags
  CreatePolicyRequest: PolicyName Path PolicyDocument Description Tags
  CreatePolicyVersionRequest: PolicyArn PolicyDocument SetAsDefault
  CreateRoleRequest: Path RoleName AssumeRolePolicyDocument Description MaxSessionDuration PermissionsBoundary Tags
  CreateServiceLinkedRoleRequest: AWSServiceName Description CustomSuffix
  CreateUserRequest: Path UserName PermissionsBoundary Tags
  DeleteAccessKeyRequest: UserName AccessKeyId
  DeleteGroupPolicyRequest: GroupName PolicyName
  DeleteGroupRequest: GroupName
  DeleteInstanceProfileRequest: InstanceProfileName
  DeleteLoginProfileRequest: UserName
  DeletePolicyRequest: PolicyArn
  DeletePolicyVersionRequest: PolicyArn VersionId
  DeleteRolePermissionsBoundaryRequest: RoleName
  DeleteRolePolicyRequest: RoleName PolicyName
  DeleteRoleRequest: RoleName
  DeleteServiceLinkedRoleRequest: RoleName
  DeleteUserPermissionsBoundaryRequest: UserName
  DeleteUserPolicyRequest: UserName PolicyName
  DeleteUserRequest: UserName
  DetachGroupPolicyRequest: GroupName PolicyArn
  DetachRolePolicyRequest: RoleName PolicyArn
  DetachUserPolicyRequest: UserName PolicyArn
  EntityType: User Role Group LocalManagedPolicy AWSManagedPolicy
  GetAccessKeyLastUsedRequest: AccessKeyId
  GetGroupPolicyRequest: GroupName PolicyName
  GetGroupRequest: GroupName Marker MaxItems
  GetInstanceProfileRequest: InstanceProfileName
  GetLoginProfileRequest: UserName
  GetPolicyRequest: PolicyArn
  GetPolicyVersionRequest: PolicyArn VersionId
  GetRolePolicyRequest: RoleName PolicyName
  GetRoleRequest: RoleName
  GetServiceLinkedRoleDeletionStatusRequest: DeletionTaskId
  GetUserPolicyRequest: UserName PolicyName
  GetUserRequest: UserName
  ListAccessKeysRequest: UserName Marker MaxItems
  ListAccountAliasesRequest: Marker MaxItems
  ListAttachedGroupPoliciesRequest: GroupName PathPrefix Marker MaxItems
  ListAttachedRolePoliciesRequest: RoleName PathPrefix Marker MaxItems
  ListAttachedUserPoliciesRequest: UserName PathPrefix Marker MaxItems
  ListEntitiesForPolicyRequest: PolicyArn EntityFilter PathPrefix PolicyUsageFilter Marker MaxItems
  ListGroupPoliciesRequest: GroupName Marker MaxItems
  ListGroupsForUserRequest: UserName Marker MaxItems
  ListGroupsRequest: PathPrefix Marker MaxItems
  ListInstanceProfileTagsRequest: InstanceProfileName Marker MaxItems
  ListInstanceProfilesForRoleRequest: RoleName Marker MaxItems
  ListInstanceProfilesRequest: PathPrefix Marker MaxItems
  ListMFADevicesRequest: UserName Marker MaxItems
  ListPoliciesRequest: Scope OnlyAttached PathPrefix PolicyUsageFilter Marker MaxItems
  ListPolicyTagsRequest: PolicyArn Marker MaxItems
  ListPolicyVersionsRequest: PolicyArn Marker MaxItems
  ListRolePoliciesRequest: RoleName Marker MaxItems
  ListRoleTagsRequest: RoleName Marker MaxItems
  ListRolesRequest: PathPrefix Marker MaxItems
  ListSSHPublicKeysRequest: UserName Marker MaxItems
  ListServiceSpecificCredentialsRequest: UserName Marker MaxItems
  ListSigningCertificatesRequest: UserName Marker MaxItems
  ListUserPoliciesRequest: UserName Marker MaxItems
  ListUserTagsRequest: UserName Marker MaxItems
  ListUsersRequest: PathPrefix Marker MaxItems
  ListVirtualMFADevicesRequest: Marker MaxItems
  PolicyUsageType: PermissionsPolicy PermissionsBoundary
  PutGroupPolicyRequest: GroupName PolicyName PolicyDocument
  PutRolePermissionsBoundaryRequest: RoleName PermissionsBoundary
  PutRolePolicyRequest: RoleName PolicyName PolicyDocument
  PutUserPermissionsBoundaryRequest: UserName PermissionsBoundary
  PutUserPolicyRequest: UserName PolicyName PolicyDocument
  RemoveRoleFromInstanceProfileRequest: InstanceProfileName RoleName
  RemoveUserFromGroupRequest: GroupName UserName
  SetDefaultPolicyVersionRequest: PolicyArn VersionId
  Tag: Key Value
  TagInstanceProfileRequest: InstanceProfileName Tags
  TagPolicyRequest: PolicyArn Tags
  TagRoleRequest: RoleName Tags
  TagUserRequest: UserName Tags
  UntagInstanceProfileRequest: InstanceProfileName TagKeys
  UntagPolicyRequest: PolicyArn TagKeys
  UntagRoleRequest: RoleName TagKeys
  UntagUserRequest: UserName TagKeys
  UpdateAccessKeyRequest: UserName AccessKeyId Status
  UpdateAssumeRolePolicyRequest: RoleName PolicyDocument
  UpdateGroupRequest: GroupName NewPath NewGroupName
  UpdateRoleDescriptionRequest: RoleName Description
  UpdateRoleRequest: RoleName Description MaxSessionDuration
  UpdateUserRequest: UserName NewPath NewUserName
  policyScopeType: All AWS Local
  statusType: Active Inactive Expired
noEffect:
  hsmlab has no console sign-in:
    CreateRoleRequest: MaxSigninSessionDuration
    UpdateRoleRequest: MaxSigninSessionDuration ResetMaxSigninSessionDuration
  These lists are always empty:
    ListServiceSpecificCredentialsRequest: ServiceName AllUsers
    ListVirtualMFADevicesRequest: AssignmentStatus
alwaysReturned:
  Policy: PolicyName PolicyId Arn Path DefaultVersionId AttachmentCount IsAttachable CreateDate UpdateDate
