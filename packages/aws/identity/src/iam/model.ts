/** Made by `scripts/aws/make-aws-model iam` from @aws-sdk/client-iam 3.1196.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "IAM",
  "signingName": "iam",
  "apiVersion": "2010-05-08",
  "endpointPrefix": "iam",
  "protocol": "query",
  "serviceId": "IAM",
  "xmlNamespace": "https://iam.amazonaws.com/doc/2010-05-08/",
  "namespace": "com.amazonaws.iam",
  "operations": {
    "AddRoleToInstanceProfile": {"method": "POST", "path": "/", "input": "AddRoleToInstanceProfileRequest", "errors": ["NoSuchEntityException", "EntityAlreadyExistsException", "LimitExceededException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "AddUserToGroup": {"method": "POST", "path": "/", "input": "AddUserToGroupRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "AttachGroupPolicy": {"method": "POST", "path": "/", "input": "AttachGroupPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "PolicyNotAttachableException", "ServiceFailureException"]},
    "AttachRolePolicy": {"method": "POST", "path": "/", "input": "AttachRolePolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "UnmodifiableEntityException", "PolicyNotAttachableException", "ServiceFailureException"]},
    "AttachUserPolicy": {"method": "POST", "path": "/", "input": "AttachUserPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "PolicyNotAttachableException", "ServiceFailureException"]},
    "CreateAccessKey": {"method": "POST", "path": "/", "input": "CreateAccessKeyRequest", "output": "CreateAccessKeyResponse", "resultWrapper": "CreateAccessKeyResult", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "CreateGroup": {"method": "POST", "path": "/", "input": "CreateGroupRequest", "output": "CreateGroupResponse", "resultWrapper": "CreateGroupResult", "errors": ["LimitExceededException", "EntityAlreadyExistsException", "NoSuchEntityException", "ServiceFailureException"]},
    "CreateInstanceProfile": {"method": "POST", "path": "/", "input": "CreateInstanceProfileRequest", "output": "CreateInstanceProfileResponse", "resultWrapper": "CreateInstanceProfileResult", "errors": ["EntityAlreadyExistsException", "InvalidInputException", "LimitExceededException", "ConcurrentModificationException", "ServiceFailureException"]},
    "CreatePolicy": {"method": "POST", "path": "/", "input": "CreatePolicyRequest", "output": "CreatePolicyResponse", "resultWrapper": "CreatePolicyResult", "errors": ["InvalidInputException", "LimitExceededException", "EntityAlreadyExistsException", "MalformedPolicyDocumentException", "ConcurrentModificationException", "ServiceFailureException"]},
    "CreatePolicyVersion": {"method": "POST", "path": "/", "input": "CreatePolicyVersionRequest", "output": "CreatePolicyVersionResponse", "resultWrapper": "CreatePolicyVersionResult", "errors": ["NoSuchEntityException", "MalformedPolicyDocumentException", "InvalidInputException", "LimitExceededException", "ServiceFailureException"]},
    "CreateRole": {"method": "POST", "path": "/", "input": "CreateRoleRequest", "output": "CreateRoleResponse", "resultWrapper": "CreateRoleResult", "errors": ["LimitExceededException", "InvalidInputException", "EntityAlreadyExistsException", "MalformedPolicyDocumentException", "ConcurrentModificationException", "ServiceFailureException"]},
    "CreateServiceLinkedRole": {"method": "POST", "path": "/", "input": "CreateServiceLinkedRoleRequest", "output": "CreateServiceLinkedRoleResponse", "resultWrapper": "CreateServiceLinkedRoleResult", "errors": ["InvalidInputException", "LimitExceededException", "NoSuchEntityException", "ServiceFailureException"]},
    "CreateUser": {"method": "POST", "path": "/", "input": "CreateUserRequest", "output": "CreateUserResponse", "resultWrapper": "CreateUserResult", "errors": ["LimitExceededException", "EntityAlreadyExistsException", "NoSuchEntityException", "InvalidInputException", "ConcurrentModificationException", "ServiceFailureException"]},
    "DeleteAccessKey": {"method": "POST", "path": "/", "input": "DeleteAccessKeyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "DeleteGroup": {"method": "POST", "path": "/", "input": "DeleteGroupRequest", "errors": ["NoSuchEntityException", "DeleteConflictException", "LimitExceededException", "ServiceFailureException"]},
    "DeleteGroupPolicy": {"method": "POST", "path": "/", "input": "DeleteGroupPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "DeleteInstanceProfile": {"method": "POST", "path": "/", "input": "DeleteInstanceProfileRequest", "errors": ["NoSuchEntityException", "DeleteConflictException", "LimitExceededException", "ServiceFailureException"]},
    "DeleteLoginProfile": {"method": "POST", "path": "/", "input": "DeleteLoginProfileRequest", "errors": ["EntityTemporarilyUnmodifiableException", "NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "DeletePolicy": {"method": "POST", "path": "/", "input": "DeletePolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "DeleteConflictException", "ServiceFailureException"]},
    "DeletePolicyVersion": {"method": "POST", "path": "/", "input": "DeletePolicyVersionRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "DeleteConflictException", "ServiceFailureException"]},
    "DeleteRole": {"method": "POST", "path": "/", "input": "DeleteRoleRequest", "errors": ["NoSuchEntityException", "DeleteConflictException", "LimitExceededException", "UnmodifiableEntityException", "ConcurrentModificationException", "ServiceFailureException"]},
    "DeleteRolePermissionsBoundary": {"method": "POST", "path": "/", "input": "DeleteRolePermissionsBoundaryRequest", "errors": ["NoSuchEntityException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "DeleteRolePolicy": {"method": "POST", "path": "/", "input": "DeleteRolePolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "DeleteServiceLinkedRole": {"method": "POST", "path": "/", "input": "DeleteServiceLinkedRoleRequest", "output": "DeleteServiceLinkedRoleResponse", "resultWrapper": "DeleteServiceLinkedRoleResult", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "DeleteUser": {"method": "POST", "path": "/", "input": "DeleteUserRequest", "errors": ["LimitExceededException", "NoSuchEntityException", "DeleteConflictException", "ConcurrentModificationException", "ServiceFailureException"]},
    "DeleteUserPermissionsBoundary": {"method": "POST", "path": "/", "input": "DeleteUserPermissionsBoundaryRequest", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "DeleteUserPolicy": {"method": "POST", "path": "/", "input": "DeleteUserPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "DetachGroupPolicy": {"method": "POST", "path": "/", "input": "DetachGroupPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "ServiceFailureException"]},
    "DetachRolePolicy": {"method": "POST", "path": "/", "input": "DetachRolePolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "DetachUserPolicy": {"method": "POST", "path": "/", "input": "DetachUserPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "ServiceFailureException"]},
    "GetAccessKeyLastUsed": {"method": "POST", "path": "/", "input": "GetAccessKeyLastUsedRequest", "output": "GetAccessKeyLastUsedResponse", "resultWrapper": "GetAccessKeyLastUsedResult"},
    "GetGroup": {"method": "POST", "path": "/", "input": "GetGroupRequest", "output": "GetGroupResponse", "resultWrapper": "GetGroupResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetGroupPolicy": {"method": "POST", "path": "/", "input": "GetGroupPolicyRequest", "output": "GetGroupPolicyResponse", "resultWrapper": "GetGroupPolicyResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetInstanceProfile": {"method": "POST", "path": "/", "input": "GetInstanceProfileRequest", "output": "GetInstanceProfileResponse", "resultWrapper": "GetInstanceProfileResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetLoginProfile": {"method": "POST", "path": "/", "input": "GetLoginProfileRequest", "output": "GetLoginProfileResponse", "resultWrapper": "GetLoginProfileResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetPolicy": {"method": "POST", "path": "/", "input": "GetPolicyRequest", "output": "GetPolicyResponse", "resultWrapper": "GetPolicyResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "GetPolicyVersion": {"method": "POST", "path": "/", "input": "GetPolicyVersionRequest", "output": "GetPolicyVersionResponse", "resultWrapper": "GetPolicyVersionResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "GetRole": {"method": "POST", "path": "/", "input": "GetRoleRequest", "output": "GetRoleResponse", "resultWrapper": "GetRoleResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetRolePolicy": {"method": "POST", "path": "/", "input": "GetRolePolicyRequest", "output": "GetRolePolicyResponse", "resultWrapper": "GetRolePolicyResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetServiceLinkedRoleDeletionStatus": {"method": "POST", "path": "/", "input": "GetServiceLinkedRoleDeletionStatusRequest", "output": "GetServiceLinkedRoleDeletionStatusResponse", "resultWrapper": "GetServiceLinkedRoleDeletionStatusResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "GetUser": {"method": "POST", "path": "/", "input": "GetUserRequest", "output": "GetUserResponse", "resultWrapper": "GetUserResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "GetUserPolicy": {"method": "POST", "path": "/", "input": "GetUserPolicyRequest", "output": "GetUserPolicyResponse", "resultWrapper": "GetUserPolicyResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListAccessKeys": {"method": "POST", "path": "/", "input": "ListAccessKeysRequest", "output": "ListAccessKeysResponse", "resultWrapper": "ListAccessKeysResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListAccountAliases": {"method": "POST", "path": "/", "input": "ListAccountAliasesRequest", "output": "ListAccountAliasesResponse", "resultWrapper": "ListAccountAliasesResult", "errors": ["ServiceFailureException"]},
    "ListAttachedGroupPolicies": {"method": "POST", "path": "/", "input": "ListAttachedGroupPoliciesRequest", "output": "ListAttachedGroupPoliciesResponse", "resultWrapper": "ListAttachedGroupPoliciesResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "ListAttachedRolePolicies": {"method": "POST", "path": "/", "input": "ListAttachedRolePoliciesRequest", "output": "ListAttachedRolePoliciesResponse", "resultWrapper": "ListAttachedRolePoliciesResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "ListAttachedUserPolicies": {"method": "POST", "path": "/", "input": "ListAttachedUserPoliciesRequest", "output": "ListAttachedUserPoliciesResponse", "resultWrapper": "ListAttachedUserPoliciesResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "ListEntitiesForPolicy": {"method": "POST", "path": "/", "input": "ListEntitiesForPolicyRequest", "output": "ListEntitiesForPolicyResponse", "resultWrapper": "ListEntitiesForPolicyResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "ListGroupPolicies": {"method": "POST", "path": "/", "input": "ListGroupPoliciesRequest", "output": "ListGroupPoliciesResponse", "resultWrapper": "ListGroupPoliciesResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListGroups": {"method": "POST", "path": "/", "input": "ListGroupsRequest", "output": "ListGroupsResponse", "resultWrapper": "ListGroupsResult", "errors": ["ServiceFailureException"]},
    "ListGroupsForUser": {"method": "POST", "path": "/", "input": "ListGroupsForUserRequest", "output": "ListGroupsForUserResponse", "resultWrapper": "ListGroupsForUserResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListInstanceProfileTags": {"method": "POST", "path": "/", "input": "ListInstanceProfileTagsRequest", "output": "ListInstanceProfileTagsResponse", "resultWrapper": "ListInstanceProfileTagsResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListInstanceProfiles": {"method": "POST", "path": "/", "input": "ListInstanceProfilesRequest", "output": "ListInstanceProfilesResponse", "resultWrapper": "ListInstanceProfilesResult", "errors": ["ServiceFailureException"]},
    "ListInstanceProfilesForRole": {"method": "POST", "path": "/", "input": "ListInstanceProfilesForRoleRequest", "output": "ListInstanceProfilesForRoleResponse", "resultWrapper": "ListInstanceProfilesForRoleResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListMFADevices": {"method": "POST", "path": "/", "input": "ListMFADevicesRequest", "output": "ListMFADevicesResponse", "resultWrapper": "ListMFADevicesResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListPolicies": {"method": "POST", "path": "/", "input": "ListPoliciesRequest", "output": "ListPoliciesResponse", "resultWrapper": "ListPoliciesResult", "errors": ["ServiceFailureException"]},
    "ListPolicyTags": {"method": "POST", "path": "/", "input": "ListPolicyTagsRequest", "output": "ListPolicyTagsResponse", "resultWrapper": "ListPolicyTagsResult", "errors": ["NoSuchEntityException", "ServiceFailureException", "InvalidInputException"]},
    "ListPolicyVersions": {"method": "POST", "path": "/", "input": "ListPolicyVersionsRequest", "output": "ListPolicyVersionsResponse", "resultWrapper": "ListPolicyVersionsResult", "errors": ["NoSuchEntityException", "InvalidInputException", "ServiceFailureException"]},
    "ListRolePolicies": {"method": "POST", "path": "/", "input": "ListRolePoliciesRequest", "output": "ListRolePoliciesResponse", "resultWrapper": "ListRolePoliciesResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListRoleTags": {"method": "POST", "path": "/", "input": "ListRoleTagsRequest", "output": "ListRoleTagsResponse", "resultWrapper": "ListRoleTagsResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListRoles": {"method": "POST", "path": "/", "input": "ListRolesRequest", "output": "ListRolesResponse", "resultWrapper": "ListRolesResult", "errors": ["ServiceFailureException"]},
    "ListSSHPublicKeys": {"method": "POST", "path": "/", "input": "ListSSHPublicKeysRequest", "output": "ListSSHPublicKeysResponse", "resultWrapper": "ListSSHPublicKeysResult", "errors": ["NoSuchEntityException"]},
    "ListServiceSpecificCredentials": {"method": "POST", "path": "/", "input": "ListServiceSpecificCredentialsRequest", "output": "ListServiceSpecificCredentialsResponse", "resultWrapper": "ListServiceSpecificCredentialsResult", "errors": ["NoSuchEntityException", "ServiceNotSupportedException"]},
    "ListSigningCertificates": {"method": "POST", "path": "/", "input": "ListSigningCertificatesRequest", "output": "ListSigningCertificatesResponse", "resultWrapper": "ListSigningCertificatesResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListUserPolicies": {"method": "POST", "path": "/", "input": "ListUserPoliciesRequest", "output": "ListUserPoliciesResponse", "resultWrapper": "ListUserPoliciesResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListUserTags": {"method": "POST", "path": "/", "input": "ListUserTagsRequest", "output": "ListUserTagsResponse", "resultWrapper": "ListUserTagsResult", "errors": ["NoSuchEntityException", "ServiceFailureException"]},
    "ListUsers": {"method": "POST", "path": "/", "input": "ListUsersRequest", "output": "ListUsersResponse", "resultWrapper": "ListUsersResult", "errors": ["ServiceFailureException"]},
    "ListVirtualMFADevices": {"method": "POST", "path": "/", "input": "ListVirtualMFADevicesRequest", "output": "ListVirtualMFADevicesResponse", "resultWrapper": "ListVirtualMFADevicesResult"},
    "PutGroupPolicy": {"method": "POST", "path": "/", "input": "PutGroupPolicyRequest", "errors": ["LimitExceededException", "MalformedPolicyDocumentException", "NoSuchEntityException", "ServiceFailureException"]},
    "PutRolePermissionsBoundary": {"method": "POST", "path": "/", "input": "PutRolePermissionsBoundaryRequest", "errors": ["NoSuchEntityException", "InvalidInputException", "UnmodifiableEntityException", "PolicyNotAttachableException", "ServiceFailureException"]},
    "PutRolePolicy": {"method": "POST", "path": "/", "input": "PutRolePolicyRequest", "errors": ["LimitExceededException", "MalformedPolicyDocumentException", "NoSuchEntityException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "PutUserPermissionsBoundary": {"method": "POST", "path": "/", "input": "PutUserPermissionsBoundaryRequest", "errors": ["NoSuchEntityException", "InvalidInputException", "PolicyNotAttachableException", "ServiceFailureException"]},
    "PutUserPolicy": {"method": "POST", "path": "/", "input": "PutUserPolicyRequest", "errors": ["LimitExceededException", "MalformedPolicyDocumentException", "NoSuchEntityException", "ServiceFailureException"]},
    "RemoveRoleFromInstanceProfile": {"method": "POST", "path": "/", "input": "RemoveRoleFromInstanceProfileRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "RemoveUserFromGroup": {"method": "POST", "path": "/", "input": "RemoveUserFromGroupRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException"]},
    "SetDefaultPolicyVersion": {"method": "POST", "path": "/", "input": "SetDefaultPolicyVersionRequest", "errors": ["NoSuchEntityException", "InvalidInputException", "LimitExceededException", "ServiceFailureException"]},
    "TagInstanceProfile": {"method": "POST", "path": "/", "input": "TagInstanceProfileRequest", "errors": ["NoSuchEntityException", "InvalidInputException", "LimitExceededException", "ConcurrentModificationException", "ServiceFailureException"]},
    "TagPolicy": {"method": "POST", "path": "/", "input": "TagPolicyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "ConcurrentModificationException", "ServiceFailureException"]},
    "TagRole": {"method": "POST", "path": "/", "input": "TagRoleRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "ConcurrentModificationException", "ServiceFailureException"]},
    "TagUser": {"method": "POST", "path": "/", "input": "TagUserRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "InvalidInputException", "ConcurrentModificationException", "ServiceFailureException"]},
    "UntagInstanceProfile": {"method": "POST", "path": "/", "input": "UntagInstanceProfileRequest", "errors": ["NoSuchEntityException", "InvalidInputException", "ConcurrentModificationException", "ServiceFailureException"]},
    "UntagPolicy": {"method": "POST", "path": "/", "input": "UntagPolicyRequest", "errors": ["NoSuchEntityException", "InvalidInputException", "ConcurrentModificationException", "ServiceFailureException"]},
    "UntagRole": {"method": "POST", "path": "/", "input": "UntagRoleRequest", "errors": ["NoSuchEntityException", "ConcurrentModificationException", "ServiceFailureException"]},
    "UntagUser": {"method": "POST", "path": "/", "input": "UntagUserRequest", "errors": ["NoSuchEntityException", "ConcurrentModificationException", "ServiceFailureException"]},
    "UpdateAccessKey": {"method": "POST", "path": "/", "input": "UpdateAccessKeyRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "ServiceFailureException", "InvalidInputException"]},
    "UpdateAssumeRolePolicy": {"method": "POST", "path": "/", "input": "UpdateAssumeRolePolicyRequest", "errors": ["NoSuchEntityException", "MalformedPolicyDocumentException", "LimitExceededException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "UpdateGroup": {"method": "POST", "path": "/", "input": "UpdateGroupRequest", "errors": ["NoSuchEntityException", "EntityAlreadyExistsException", "LimitExceededException", "ServiceFailureException"]},
    "UpdateRole": {"method": "POST", "path": "/", "input": "UpdateRoleRequest", "output": "UpdateRoleResponse", "resultWrapper": "UpdateRoleResult", "errors": ["UnmodifiableEntityException", "NoSuchEntityException", "ServiceFailureException", "InvalidInputException"]},
    "UpdateRoleDescription": {"method": "POST", "path": "/", "input": "UpdateRoleDescriptionRequest", "output": "UpdateRoleDescriptionResponse", "resultWrapper": "UpdateRoleDescriptionResult", "errors": ["NoSuchEntityException", "UnmodifiableEntityException", "ServiceFailureException"]},
    "UpdateUser": {"method": "POST", "path": "/", "input": "UpdateUserRequest", "errors": ["NoSuchEntityException", "LimitExceededException", "EntityAlreadyExistsException", "EntityTemporarilyUnmodifiableException", "ConcurrentModificationException", "ServiceFailureException"]}
  },
  "shapes": {
    "AccessKey": {"type": "structure", "required": ["UserName", "AccessKeyId", "Status", "SecretAccessKey"], "members": {"UserName": {"shape": "userNameType"}, "AccessKeyId": {"shape": "accessKeyIdType"}, "Status": {"shape": "statusType"}, "SecretAccessKey": {"shape": "accessKeySecretType"}, "CreateDate": {"shape": "dateType"}}},
    "AccessKeyLastUsed": {"type": "structure", "required": ["ServiceName", "Region"], "members": {"LastUsedDate": {"shape": "dateType"}, "ServiceName": {"shape": "stringType"}, "Region": {"shape": "stringType"}}},
    "AccessKeyMetadata": {"type": "structure", "members": {"UserName": {"shape": "userNameType"}, "AccessKeyId": {"shape": "accessKeyIdType"}, "Status": {"shape": "statusType"}, "CreateDate": {"shape": "dateType"}}},
    "AddRoleToInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName", "RoleName"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}, "RoleName": {"shape": "roleNameType"}}},
    "AddUserToGroupRequest": {"type": "structure", "required": ["GroupName", "UserName"], "members": {"GroupName": {"shape": "groupNameType"}, "UserName": {"shape": "existingUserNameType"}}},
    "ArnListType": {"type": "list", "member": {"shape": "arnType"}},
    "AttachGroupPolicyRequest": {"type": "structure", "required": ["GroupName", "PolicyArn"], "members": {"GroupName": {"shape": "groupNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "AttachRolePolicyRequest": {"type": "structure", "required": ["RoleName", "PolicyArn"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "AttachUserPolicyRequest": {"type": "structure", "required": ["UserName", "PolicyArn"], "members": {"UserName": {"shape": "userNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "AttachedPermissionsBoundary": {"type": "structure", "members": {"PermissionsBoundaryType": {"shape": "PermissionsBoundaryAttachmentType"}, "PermissionsBoundaryArn": {"shape": "arnType"}}},
    "AttachedPolicy": {"type": "structure", "members": {"PolicyName": {"shape": "policyNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "BootstrapDatum": {"type": "blob", "sensitive": true},
    "ConcurrentModificationException": {"type": "structure", "exception": true, "members": {"message": {"shape": "ConcurrentModificationMessage"}}, "error": {"code": "ConcurrentModification", "httpStatusCode": 409}},
    "ConcurrentModificationMessage": {"type": "string"},
    "CreateAccessKeyRequest": {"type": "structure", "members": {"UserName": {"shape": "existingUserNameType"}}},
    "CreateAccessKeyResponse": {"type": "structure", "required": ["AccessKey"], "members": {"AccessKey": {"shape": "AccessKey"}}},
    "CreateGroupRequest": {"type": "structure", "required": ["GroupName"], "members": {"Path": {"shape": "pathType"}, "GroupName": {"shape": "groupNameType"}}},
    "CreateGroupResponse": {"type": "structure", "required": ["Group"], "members": {"Group": {"shape": "Group"}}},
    "CreateInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}, "Path": {"shape": "pathType"}, "Tags": {"shape": "tagListType"}}},
    "CreateInstanceProfileResponse": {"type": "structure", "required": ["InstanceProfile"], "members": {"InstanceProfile": {"shape": "InstanceProfile"}}},
    "CreatePolicyRequest": {"type": "structure", "required": ["PolicyName", "PolicyDocument"], "members": {"PolicyName": {"shape": "policyNameType"}, "Path": {"shape": "policyPathType"}, "PolicyDocument": {"shape": "policyDocumentType"}, "Description": {"shape": "policyDescriptionType"}, "Tags": {"shape": "tagListType"}}},
    "CreatePolicyResponse": {"type": "structure", "members": {"Policy": {"shape": "Policy"}}},
    "CreatePolicyVersionRequest": {"type": "structure", "required": ["PolicyArn", "PolicyDocument"], "members": {"PolicyArn": {"shape": "arnType"}, "PolicyDocument": {"shape": "policyDocumentType"}, "SetAsDefault": {"shape": "booleanType"}}},
    "CreatePolicyVersionResponse": {"type": "structure", "members": {"PolicyVersion": {"shape": "PolicyVersion"}}},
    "CreateRoleRequest": {"type": "structure", "required": ["RoleName", "AssumeRolePolicyDocument"], "members": {"Path": {"shape": "pathType"}, "RoleName": {"shape": "roleNameType"}, "AssumeRolePolicyDocument": {"shape": "policyDocumentType"}, "Description": {"shape": "roleDescriptionType"}, "MaxSessionDuration": {"shape": "roleMaxSessionDurationType"}, "PermissionsBoundary": {"shape": "arnType"}, "Tags": {"shape": "tagListType"}, "MaxSigninSessionDuration": {"shape": "SdkInteger"}}},
    "CreateRoleResponse": {"type": "structure", "required": ["Role"], "members": {"Role": {"shape": "Role"}}},
    "CreateServiceLinkedRoleRequest": {"type": "structure", "required": ["AWSServiceName"], "members": {"AWSServiceName": {"shape": "groupNameType"}, "Description": {"shape": "roleDescriptionType"}, "CustomSuffix": {"shape": "customSuffixType"}}},
    "CreateServiceLinkedRoleResponse": {"type": "structure", "members": {"Role": {"shape": "Role"}}},
    "CreateUserRequest": {"type": "structure", "required": ["UserName"], "members": {"Path": {"shape": "pathType"}, "UserName": {"shape": "userNameType"}, "PermissionsBoundary": {"shape": "arnType"}, "Tags": {"shape": "tagListType"}}},
    "CreateUserResponse": {"type": "structure", "members": {"User": {"shape": "User"}}},
    "DeleteAccessKeyRequest": {"type": "structure", "required": ["AccessKeyId"], "members": {"UserName": {"shape": "existingUserNameType"}, "AccessKeyId": {"shape": "accessKeyIdType"}}},
    "DeleteConflictException": {"type": "structure", "exception": true, "members": {"message": {"shape": "deleteConflictMessage"}}, "error": {"code": "DeleteConflict", "httpStatusCode": 409}},
    "DeleteGroupPolicyRequest": {"type": "structure", "required": ["GroupName", "PolicyName"], "members": {"GroupName": {"shape": "groupNameType"}, "PolicyName": {"shape": "policyNameType"}}},
    "DeleteGroupRequest": {"type": "structure", "required": ["GroupName"], "members": {"GroupName": {"shape": "groupNameType"}}},
    "DeleteInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}}},
    "DeleteLoginProfileRequest": {"type": "structure", "members": {"UserName": {"shape": "userNameType"}}},
    "DeletePolicyRequest": {"type": "structure", "required": ["PolicyArn"], "members": {"PolicyArn": {"shape": "arnType"}}},
    "DeletePolicyVersionRequest": {"type": "structure", "required": ["PolicyArn", "VersionId"], "members": {"PolicyArn": {"shape": "arnType"}, "VersionId": {"shape": "policyVersionIdType"}}},
    "DeleteRolePermissionsBoundaryRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}}},
    "DeleteRolePolicyRequest": {"type": "structure", "required": ["RoleName", "PolicyName"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyName": {"shape": "policyNameType"}}},
    "DeleteRoleRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}}},
    "DeleteServiceLinkedRoleRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}}},
    "DeleteServiceLinkedRoleResponse": {"type": "structure", "required": ["DeletionTaskId"], "members": {"DeletionTaskId": {"shape": "DeletionTaskIdType"}}},
    "DeleteUserPermissionsBoundaryRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "userNameType"}}},
    "DeleteUserPolicyRequest": {"type": "structure", "required": ["UserName", "PolicyName"], "members": {"UserName": {"shape": "existingUserNameType"}, "PolicyName": {"shape": "policyNameType"}}},
    "DeleteUserRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "existingUserNameType"}}},
    "DeletionTaskFailureReasonType": {"type": "structure", "members": {"Reason": {"shape": "ReasonType"}, "RoleUsageList": {"shape": "RoleUsageListType"}}},
    "DeletionTaskIdType": {"type": "string", "min": 1, "max": 1000},
    "DeletionTaskStatusType": {"type": "string", "enum": ["SUCCEEDED", "IN_PROGRESS", "FAILED", "NOT_STARTED"]},
    "DetachGroupPolicyRequest": {"type": "structure", "required": ["GroupName", "PolicyArn"], "members": {"GroupName": {"shape": "groupNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "DetachRolePolicyRequest": {"type": "structure", "required": ["RoleName", "PolicyArn"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "DetachUserPolicyRequest": {"type": "structure", "required": ["UserName", "PolicyArn"], "members": {"UserName": {"shape": "userNameType"}, "PolicyArn": {"shape": "arnType"}}},
    "EntityAlreadyExistsException": {"type": "structure", "exception": true, "members": {"message": {"shape": "entityAlreadyExistsMessage"}}, "error": {"code": "EntityAlreadyExists", "httpStatusCode": 409}},
    "EntityTemporarilyUnmodifiableException": {"type": "structure", "exception": true, "members": {"message": {"shape": "entityTemporarilyUnmodifiableMessage"}}, "error": {"code": "EntityTemporarilyUnmodifiable", "httpStatusCode": 409}},
    "EntityType": {"type": "string", "enum": ["User", "Role", "Group", "LocalManagedPolicy", "AWSManagedPolicy"]},
    "GetAccessKeyLastUsedRequest": {"type": "structure", "required": ["AccessKeyId"], "members": {"AccessKeyId": {"shape": "accessKeyIdType"}}},
    "GetAccessKeyLastUsedResponse": {"type": "structure", "members": {"UserName": {"shape": "existingUserNameType"}, "AccessKeyLastUsed": {"shape": "AccessKeyLastUsed"}}},
    "GetGroupPolicyRequest": {"type": "structure", "required": ["GroupName", "PolicyName"], "members": {"GroupName": {"shape": "groupNameType"}, "PolicyName": {"shape": "policyNameType"}}},
    "GetGroupPolicyResponse": {"type": "structure", "required": ["GroupName", "PolicyName", "PolicyDocument"], "members": {"GroupName": {"shape": "groupNameType"}, "PolicyName": {"shape": "policyNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "GetGroupRequest": {"type": "structure", "required": ["GroupName"], "members": {"GroupName": {"shape": "groupNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "GetGroupResponse": {"type": "structure", "required": ["Group", "Users"], "members": {"Group": {"shape": "Group"}, "Users": {"shape": "userListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "GetInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}}},
    "GetInstanceProfileResponse": {"type": "structure", "required": ["InstanceProfile"], "members": {"InstanceProfile": {"shape": "InstanceProfile"}}},
    "GetLoginProfileRequest": {"type": "structure", "members": {"UserName": {"shape": "userNameType"}}},
    "GetLoginProfileResponse": {"type": "structure", "required": ["LoginProfile"], "members": {"LoginProfile": {"shape": "LoginProfile"}}},
    "GetPolicyRequest": {"type": "structure", "required": ["PolicyArn"], "members": {"PolicyArn": {"shape": "arnType"}}},
    "GetPolicyResponse": {"type": "structure", "members": {"Policy": {"shape": "Policy"}}},
    "GetPolicyVersionRequest": {"type": "structure", "required": ["PolicyArn", "VersionId"], "members": {"PolicyArn": {"shape": "arnType"}, "VersionId": {"shape": "policyVersionIdType"}}},
    "GetPolicyVersionResponse": {"type": "structure", "members": {"PolicyVersion": {"shape": "PolicyVersion"}}},
    "GetRolePolicyRequest": {"type": "structure", "required": ["RoleName", "PolicyName"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyName": {"shape": "policyNameType"}}},
    "GetRolePolicyResponse": {"type": "structure", "required": ["RoleName", "PolicyName", "PolicyDocument"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyName": {"shape": "policyNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "GetRoleRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}}},
    "GetRoleResponse": {"type": "structure", "required": ["Role"], "members": {"Role": {"shape": "Role"}}},
    "GetServiceLinkedRoleDeletionStatusRequest": {"type": "structure", "required": ["DeletionTaskId"], "members": {"DeletionTaskId": {"shape": "DeletionTaskIdType"}}},
    "GetServiceLinkedRoleDeletionStatusResponse": {"type": "structure", "required": ["Status"], "members": {"Status": {"shape": "DeletionTaskStatusType"}, "Reason": {"shape": "DeletionTaskFailureReasonType"}}},
    "GetUserPolicyRequest": {"type": "structure", "required": ["UserName", "PolicyName"], "members": {"UserName": {"shape": "existingUserNameType"}, "PolicyName": {"shape": "policyNameType"}}},
    "GetUserPolicyResponse": {"type": "structure", "required": ["UserName", "PolicyName", "PolicyDocument"], "members": {"UserName": {"shape": "existingUserNameType"}, "PolicyName": {"shape": "policyNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "GetUserRequest": {"type": "structure", "members": {"UserName": {"shape": "existingUserNameType"}}},
    "GetUserResponse": {"type": "structure", "required": ["User"], "members": {"User": {"shape": "User"}}},
    "Group": {"type": "structure", "required": ["Path", "GroupName", "GroupId", "Arn", "CreateDate"], "members": {"Path": {"shape": "pathType"}, "GroupName": {"shape": "groupNameType"}, "GroupId": {"shape": "idType"}, "Arn": {"shape": "arnType"}, "CreateDate": {"shape": "dateType"}}},
    "InstanceProfile": {"type": "structure", "required": ["Path", "InstanceProfileName", "InstanceProfileId", "Arn", "CreateDate", "Roles"], "members": {"Path": {"shape": "pathType"}, "InstanceProfileName": {"shape": "instanceProfileNameType"}, "InstanceProfileId": {"shape": "idType"}, "Arn": {"shape": "arnType"}, "CreateDate": {"shape": "dateType"}, "Roles": {"shape": "roleListType"}, "Tags": {"shape": "tagListType"}}},
    "InvalidInputException": {"type": "structure", "exception": true, "members": {"message": {"shape": "invalidInputMessage"}}, "error": {"code": "InvalidInput", "httpStatusCode": 400}},
    "LimitExceededException": {"type": "structure", "exception": true, "members": {"message": {"shape": "limitExceededMessage"}}, "error": {"code": "LimitExceeded", "httpStatusCode": 409}},
    "ListAccessKeysRequest": {"type": "structure", "members": {"UserName": {"shape": "existingUserNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListAccessKeysResponse": {"type": "structure", "required": ["AccessKeyMetadata"], "members": {"AccessKeyMetadata": {"shape": "accessKeyMetadataListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListAccountAliasesRequest": {"type": "structure", "members": {"Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListAccountAliasesResponse": {"type": "structure", "required": ["AccountAliases"], "members": {"AccountAliases": {"shape": "accountAliasListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListAttachedGroupPoliciesRequest": {"type": "structure", "required": ["GroupName"], "members": {"GroupName": {"shape": "groupNameType"}, "PathPrefix": {"shape": "policyPathType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListAttachedGroupPoliciesResponse": {"type": "structure", "members": {"AttachedPolicies": {"shape": "attachedPoliciesListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListAttachedRolePoliciesRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}, "PathPrefix": {"shape": "policyPathType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListAttachedRolePoliciesResponse": {"type": "structure", "members": {"AttachedPolicies": {"shape": "attachedPoliciesListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListAttachedUserPoliciesRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "userNameType"}, "PathPrefix": {"shape": "policyPathType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListAttachedUserPoliciesResponse": {"type": "structure", "members": {"AttachedPolicies": {"shape": "attachedPoliciesListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListEntitiesForPolicyRequest": {"type": "structure", "required": ["PolicyArn"], "members": {"PolicyArn": {"shape": "arnType"}, "EntityFilter": {"shape": "EntityType"}, "PathPrefix": {"shape": "pathType"}, "PolicyUsageFilter": {"shape": "PolicyUsageType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListEntitiesForPolicyResponse": {"type": "structure", "members": {"PolicyGroups": {"shape": "PolicyGroupListType"}, "PolicyUsers": {"shape": "PolicyUserListType"}, "PolicyRoles": {"shape": "PolicyRoleListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListGroupPoliciesRequest": {"type": "structure", "required": ["GroupName"], "members": {"GroupName": {"shape": "groupNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListGroupPoliciesResponse": {"type": "structure", "required": ["PolicyNames"], "members": {"PolicyNames": {"shape": "policyNameListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListGroupsForUserRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "existingUserNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListGroupsForUserResponse": {"type": "structure", "required": ["Groups"], "members": {"Groups": {"shape": "groupListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListGroupsRequest": {"type": "structure", "members": {"PathPrefix": {"shape": "pathPrefixType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListGroupsResponse": {"type": "structure", "required": ["Groups"], "members": {"Groups": {"shape": "groupListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListInstanceProfileTagsRequest": {"type": "structure", "required": ["InstanceProfileName"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListInstanceProfileTagsResponse": {"type": "structure", "required": ["Tags"], "members": {"Tags": {"shape": "tagListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListInstanceProfilesForRoleRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListInstanceProfilesForRoleResponse": {"type": "structure", "required": ["InstanceProfiles"], "members": {"InstanceProfiles": {"shape": "instanceProfileListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListInstanceProfilesRequest": {"type": "structure", "members": {"PathPrefix": {"shape": "pathPrefixType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListInstanceProfilesResponse": {"type": "structure", "required": ["InstanceProfiles"], "members": {"InstanceProfiles": {"shape": "instanceProfileListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListMFADevicesRequest": {"type": "structure", "members": {"UserName": {"shape": "existingUserNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListMFADevicesResponse": {"type": "structure", "required": ["MFADevices"], "members": {"MFADevices": {"shape": "mfaDeviceListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListPoliciesRequest": {"type": "structure", "members": {"Scope": {"shape": "policyScopeType"}, "OnlyAttached": {"shape": "booleanType"}, "PathPrefix": {"shape": "policyPathType"}, "PolicyUsageFilter": {"shape": "PolicyUsageType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListPoliciesResponse": {"type": "structure", "members": {"Policies": {"shape": "policyListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListPolicyTagsRequest": {"type": "structure", "required": ["PolicyArn"], "members": {"PolicyArn": {"shape": "arnType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListPolicyTagsResponse": {"type": "structure", "required": ["Tags"], "members": {"Tags": {"shape": "tagListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListPolicyVersionsRequest": {"type": "structure", "required": ["PolicyArn"], "members": {"PolicyArn": {"shape": "arnType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListPolicyVersionsResponse": {"type": "structure", "members": {"Versions": {"shape": "policyDocumentVersionListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListRolePoliciesRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListRolePoliciesResponse": {"type": "structure", "required": ["PolicyNames"], "members": {"PolicyNames": {"shape": "policyNameListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListRoleTagsRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListRoleTagsResponse": {"type": "structure", "required": ["Tags"], "members": {"Tags": {"shape": "tagListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListRolesRequest": {"type": "structure", "members": {"PathPrefix": {"shape": "pathPrefixType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListRolesResponse": {"type": "structure", "required": ["Roles"], "members": {"Roles": {"shape": "roleListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListSSHPublicKeysRequest": {"type": "structure", "members": {"UserName": {"shape": "userNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListSSHPublicKeysResponse": {"type": "structure", "members": {"SSHPublicKeys": {"shape": "SSHPublicKeyListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListServiceSpecificCredentialsRequest": {"type": "structure", "members": {"UserName": {"shape": "userNameType"}, "ServiceName": {"shape": "serviceName"}, "AllUsers": {"shape": "allUsers"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListServiceSpecificCredentialsResponse": {"type": "structure", "members": {"ServiceSpecificCredentials": {"shape": "ServiceSpecificCredentialsListType"}, "Marker": {"shape": "responseMarkerType"}, "IsTruncated": {"shape": "booleanType"}}},
    "ListSigningCertificatesRequest": {"type": "structure", "members": {"UserName": {"shape": "existingUserNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListSigningCertificatesResponse": {"type": "structure", "required": ["Certificates"], "members": {"Certificates": {"shape": "certificateListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListUserPoliciesRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "existingUserNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListUserPoliciesResponse": {"type": "structure", "required": ["PolicyNames"], "members": {"PolicyNames": {"shape": "policyNameListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListUserTagsRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "existingUserNameType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListUserTagsResponse": {"type": "structure", "required": ["Tags"], "members": {"Tags": {"shape": "tagListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListUsersRequest": {"type": "structure", "members": {"PathPrefix": {"shape": "pathPrefixType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListUsersResponse": {"type": "structure", "required": ["Users"], "members": {"Users": {"shape": "userListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "ListVirtualMFADevicesRequest": {"type": "structure", "members": {"AssignmentStatus": {"shape": "assignmentStatusType"}, "Marker": {"shape": "markerType"}, "MaxItems": {"shape": "maxItemsType"}}},
    "ListVirtualMFADevicesResponse": {"type": "structure", "required": ["VirtualMFADevices"], "members": {"VirtualMFADevices": {"shape": "virtualMFADeviceListType"}, "IsTruncated": {"shape": "booleanType"}, "Marker": {"shape": "responseMarkerType"}}},
    "LoginProfile": {"type": "structure", "required": ["UserName", "CreateDate"], "members": {"UserName": {"shape": "userNameType"}, "CreateDate": {"shape": "dateType"}, "PasswordResetRequired": {"shape": "booleanType"}, "MaxSigninSessionDuration": {"shape": "SdkInteger"}}},
    "MFADevice": {"type": "structure", "required": ["UserName", "SerialNumber", "EnableDate"], "members": {"UserName": {"shape": "userNameType"}, "SerialNumber": {"shape": "serialNumberType"}, "EnableDate": {"shape": "dateType"}}},
    "MalformedPolicyDocumentException": {"type": "structure", "exception": true, "members": {"message": {"shape": "malformedPolicyDocumentMessage"}}, "error": {"code": "MalformedPolicyDocument", "httpStatusCode": 400}},
    "NoSuchEntityException": {"type": "structure", "exception": true, "members": {"message": {"shape": "noSuchEntityMessage"}}, "error": {"code": "NoSuchEntity", "httpStatusCode": 404}},
    "PermissionsBoundaryAttachmentType": {"type": "string", "enum": ["PermissionsBoundaryPolicy"]},
    "Policy": {"type": "structure", "members": {"PolicyName": {"shape": "policyNameType"}, "PolicyId": {"shape": "idType"}, "Arn": {"shape": "arnType"}, "Path": {"shape": "policyPathType"}, "DefaultVersionId": {"shape": "policyVersionIdType"}, "AttachmentCount": {"shape": "attachmentCountType"}, "PermissionsBoundaryUsageCount": {"shape": "attachmentCountType"}, "IsAttachable": {"shape": "booleanType"}, "Description": {"shape": "policyDescriptionType"}, "CreateDate": {"shape": "dateType"}, "UpdateDate": {"shape": "dateType"}, "Tags": {"shape": "tagListType"}}},
    "PolicyGroup": {"type": "structure", "members": {"GroupName": {"shape": "groupNameType"}, "GroupId": {"shape": "idType"}}},
    "PolicyGroupListType": {"type": "list", "member": {"shape": "PolicyGroup"}},
    "PolicyNotAttachableException": {"type": "structure", "exception": true, "members": {"message": {"shape": "policyNotAttachableMessage"}}, "error": {"code": "PolicyNotAttachable", "httpStatusCode": 400}},
    "PolicyRole": {"type": "structure", "members": {"RoleName": {"shape": "roleNameType"}, "RoleId": {"shape": "idType"}}},
    "PolicyRoleListType": {"type": "list", "member": {"shape": "PolicyRole"}},
    "PolicyUsageType": {"type": "string", "enum": ["PermissionsPolicy", "PermissionsBoundary"]},
    "PolicyUser": {"type": "structure", "members": {"UserName": {"shape": "userNameType"}, "UserId": {"shape": "idType"}}},
    "PolicyUserListType": {"type": "list", "member": {"shape": "PolicyUser"}},
    "PolicyVersion": {"type": "structure", "members": {"Document": {"shape": "policyDocumentType"}, "VersionId": {"shape": "policyVersionIdType"}, "IsDefaultVersion": {"shape": "booleanType"}, "CreateDate": {"shape": "dateType"}}},
    "PutGroupPolicyRequest": {"type": "structure", "required": ["GroupName", "PolicyName", "PolicyDocument"], "members": {"GroupName": {"shape": "groupNameType"}, "PolicyName": {"shape": "policyNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "PutRolePermissionsBoundaryRequest": {"type": "structure", "required": ["RoleName", "PermissionsBoundary"], "members": {"RoleName": {"shape": "roleNameType"}, "PermissionsBoundary": {"shape": "arnType"}}},
    "PutRolePolicyRequest": {"type": "structure", "required": ["RoleName", "PolicyName", "PolicyDocument"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyName": {"shape": "policyNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "PutUserPermissionsBoundaryRequest": {"type": "structure", "required": ["UserName", "PermissionsBoundary"], "members": {"UserName": {"shape": "userNameType"}, "PermissionsBoundary": {"shape": "arnType"}}},
    "PutUserPolicyRequest": {"type": "structure", "required": ["UserName", "PolicyName", "PolicyDocument"], "members": {"UserName": {"shape": "existingUserNameType"}, "PolicyName": {"shape": "policyNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "ReasonType": {"type": "string", "max": 1000},
    "RegionNameType": {"type": "string", "min": 1, "max": 100},
    "RemoveRoleFromInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName", "RoleName"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}, "RoleName": {"shape": "roleNameType"}}},
    "RemoveUserFromGroupRequest": {"type": "structure", "required": ["GroupName", "UserName"], "members": {"GroupName": {"shape": "groupNameType"}, "UserName": {"shape": "existingUserNameType"}}},
    "Role": {"type": "structure", "required": ["Path", "RoleName", "RoleId", "Arn", "CreateDate"], "members": {"Path": {"shape": "pathType"}, "RoleName": {"shape": "roleNameType"}, "RoleId": {"shape": "idType"}, "Arn": {"shape": "arnType"}, "CreateDate": {"shape": "dateType"}, "AssumeRolePolicyDocument": {"shape": "policyDocumentType"}, "Description": {"shape": "roleDescriptionType"}, "MaxSessionDuration": {"shape": "roleMaxSessionDurationType"}, "PermissionsBoundary": {"shape": "AttachedPermissionsBoundary"}, "Tags": {"shape": "tagListType"}, "RoleLastUsed": {"shape": "RoleLastUsed"}, "SourceRoleTemplate": {"shape": "SourceRoleTemplate"}, "MaxSigninSessionDuration": {"shape": "SdkInteger"}}},
    "RoleLastUsed": {"type": "structure", "members": {"LastUsedDate": {"shape": "dateType"}, "Region": {"shape": "stringType"}}},
    "RoleUsageListType": {"type": "list", "member": {"shape": "RoleUsageType"}},
    "RoleUsageType": {"type": "structure", "members": {"Region": {"shape": "RegionNameType"}, "Resources": {"shape": "ArnListType"}}},
    "SSHPublicKeyListType": {"type": "list", "member": {"shape": "SSHPublicKeyMetadata"}},
    "SSHPublicKeyMetadata": {"type": "structure", "required": ["UserName", "SSHPublicKeyId", "Status", "UploadDate"], "members": {"UserName": {"shape": "userNameType"}, "SSHPublicKeyId": {"shape": "publicKeyIdType"}, "Status": {"shape": "statusType"}, "UploadDate": {"shape": "dateType"}}},
    "SdkBoolean": {"type": "boolean"},
    "SdkInteger": {"type": "integer"},
    "ServiceFailureException": {"type": "structure", "exception": true, "members": {"message": {"shape": "serviceFailureExceptionMessage"}}, "error": {"code": "ServiceFailure", "httpStatusCode": 500}},
    "ServiceNotSupportedException": {"type": "structure", "exception": true, "members": {"message": {"shape": "serviceNotSupportedMessage"}}, "error": {"code": "NotSupportedService", "httpStatusCode": 404}},
    "ServiceSpecificCredentialMetadata": {"type": "structure", "required": ["UserName", "Status", "CreateDate", "ServiceSpecificCredentialId", "ServiceName"], "members": {"UserName": {"shape": "userNameType"}, "Status": {"shape": "statusType"}, "ServiceUserName": {"shape": "serviceUserName"}, "ServiceCredentialAlias": {"shape": "serviceCredentialAlias"}, "CreateDate": {"shape": "dateType"}, "ExpirationDate": {"shape": "dateType"}, "ServiceSpecificCredentialId": {"shape": "serviceSpecificCredentialId"}, "ServiceName": {"shape": "serviceName"}}},
    "ServiceSpecificCredentialsListType": {"type": "list", "member": {"shape": "ServiceSpecificCredentialMetadata"}},
    "SetDefaultPolicyVersionRequest": {"type": "structure", "required": ["PolicyArn", "VersionId"], "members": {"PolicyArn": {"shape": "arnType"}, "VersionId": {"shape": "policyVersionIdType"}}},
    "SigningCertificate": {"type": "structure", "required": ["UserName", "CertificateId", "CertificateBody", "Status"], "members": {"UserName": {"shape": "userNameType"}, "CertificateId": {"shape": "certificateIdType"}, "CertificateBody": {"shape": "certificateBodyType"}, "Status": {"shape": "statusType"}, "UploadDate": {"shape": "dateType"}}},
    "SourceRoleTemplate": {"type": "structure", "required": ["TemplateArn", "TemplateMinorVersion"], "members": {"TemplateArn": {"shape": "arnType"}, "TemplateMinorVersion": {"shape": "integerType"}}},
    "Tag": {"type": "structure", "required": ["Key", "Value"], "members": {"Key": {"shape": "tagKeyType"}, "Value": {"shape": "tagValueType"}}},
    "TagInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName", "Tags"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}, "Tags": {"shape": "tagListType"}}},
    "TagPolicyRequest": {"type": "structure", "required": ["PolicyArn", "Tags"], "members": {"PolicyArn": {"shape": "arnType"}, "Tags": {"shape": "tagListType"}}},
    "TagRoleRequest": {"type": "structure", "required": ["RoleName", "Tags"], "members": {"RoleName": {"shape": "roleNameType"}, "Tags": {"shape": "tagListType"}}},
    "TagUserRequest": {"type": "structure", "required": ["UserName", "Tags"], "members": {"UserName": {"shape": "existingUserNameType"}, "Tags": {"shape": "tagListType"}}},
    "UnmodifiableEntityException": {"type": "structure", "exception": true, "members": {"message": {"shape": "unmodifiableEntityMessage"}}, "error": {"code": "UnmodifiableEntity", "httpStatusCode": 400}},
    "UntagInstanceProfileRequest": {"type": "structure", "required": ["InstanceProfileName", "TagKeys"], "members": {"InstanceProfileName": {"shape": "instanceProfileNameType"}, "TagKeys": {"shape": "tagKeyListType"}}},
    "UntagPolicyRequest": {"type": "structure", "required": ["PolicyArn", "TagKeys"], "members": {"PolicyArn": {"shape": "arnType"}, "TagKeys": {"shape": "tagKeyListType"}}},
    "UntagRoleRequest": {"type": "structure", "required": ["RoleName", "TagKeys"], "members": {"RoleName": {"shape": "roleNameType"}, "TagKeys": {"shape": "tagKeyListType"}}},
    "UntagUserRequest": {"type": "structure", "required": ["UserName", "TagKeys"], "members": {"UserName": {"shape": "existingUserNameType"}, "TagKeys": {"shape": "tagKeyListType"}}},
    "UpdateAccessKeyRequest": {"type": "structure", "required": ["AccessKeyId", "Status"], "members": {"UserName": {"shape": "existingUserNameType"}, "AccessKeyId": {"shape": "accessKeyIdType"}, "Status": {"shape": "statusType"}}},
    "UpdateAssumeRolePolicyRequest": {"type": "structure", "required": ["RoleName", "PolicyDocument"], "members": {"RoleName": {"shape": "roleNameType"}, "PolicyDocument": {"shape": "policyDocumentType"}}},
    "UpdateGroupRequest": {"type": "structure", "required": ["GroupName"], "members": {"GroupName": {"shape": "groupNameType"}, "NewPath": {"shape": "pathType"}, "NewGroupName": {"shape": "groupNameType"}}},
    "UpdateRoleDescriptionRequest": {"type": "structure", "required": ["RoleName", "Description"], "members": {"RoleName": {"shape": "roleNameType"}, "Description": {"shape": "roleDescriptionType"}}},
    "UpdateRoleDescriptionResponse": {"type": "structure", "members": {"Role": {"shape": "Role"}}},
    "UpdateRoleRequest": {"type": "structure", "required": ["RoleName"], "members": {"RoleName": {"shape": "roleNameType"}, "Description": {"shape": "roleDescriptionType"}, "MaxSessionDuration": {"shape": "roleMaxSessionDurationType"}, "MaxSigninSessionDuration": {"shape": "SdkInteger"}, "ResetMaxSigninSessionDuration": {"shape": "SdkBoolean"}}},
    "UpdateRoleResponse": {"type": "structure", "members": {}},
    "UpdateUserRequest": {"type": "structure", "required": ["UserName"], "members": {"UserName": {"shape": "existingUserNameType"}, "NewPath": {"shape": "pathType"}, "NewUserName": {"shape": "userNameType"}}},
    "User": {"type": "structure", "required": ["Path", "UserName", "UserId", "Arn", "CreateDate"], "members": {"Path": {"shape": "pathType"}, "UserName": {"shape": "userNameType"}, "UserId": {"shape": "idType"}, "Arn": {"shape": "arnType"}, "CreateDate": {"shape": "dateType"}, "PasswordLastUsed": {"shape": "dateType"}, "PermissionsBoundary": {"shape": "AttachedPermissionsBoundary"}, "Tags": {"shape": "tagListType"}}},
    "VirtualMFADevice": {"type": "structure", "required": ["SerialNumber"], "members": {"SerialNumber": {"shape": "serialNumberType"}, "Base32StringSeed": {"shape": "BootstrapDatum"}, "QRCodePNG": {"shape": "BootstrapDatum"}, "User": {"shape": "User"}, "EnableDate": {"shape": "dateType"}, "Tags": {"shape": "tagListType"}}},
    "accessKeyIdType": {"type": "string", "min": 16, "max": 128, "pattern": "[\\w]+"},
    "accessKeyMetadataListType": {"type": "list", "member": {"shape": "AccessKeyMetadata"}},
    "accessKeySecretType": {"type": "string", "sensitive": true},
    "accountAliasListType": {"type": "list", "member": {"shape": "accountAliasType"}},
    "accountAliasType": {"type": "string", "min": 3, "max": 63, "pattern": "^[a-z0-9]([a-z0-9]|-(?!-)){1,61}[a-z0-9]$"},
    "allUsers": {"type": "boolean"},
    "arnType": {"type": "string", "min": 20, "max": 2048},
    "assignmentStatusType": {"type": "string", "enum": ["Assigned", "Unassigned", "Any"]},
    "attachedPoliciesListType": {"type": "list", "member": {"shape": "AttachedPolicy"}},
    "attachmentCountType": {"type": "integer"},
    "booleanType": {"type": "boolean"},
    "certificateBodyType": {"type": "string", "min": 1, "max": 16384, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+"},
    "certificateIdType": {"type": "string", "min": 24, "max": 128, "pattern": "[\\w]+"},
    "certificateListType": {"type": "list", "member": {"shape": "SigningCertificate"}},
    "customSuffixType": {"type": "string", "min": 1, "max": 64, "pattern": "[\\w+=,.@-]+"},
    "dateType": {"type": "timestamp"},
    "deleteConflictMessage": {"type": "string"},
    "entityAlreadyExistsMessage": {"type": "string"},
    "entityTemporarilyUnmodifiableMessage": {"type": "string"},
    "existingUserNameType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\w+=,.@-]+"},
    "groupListType": {"type": "list", "member": {"shape": "Group"}},
    "groupNameType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\w+=,.@-]+"},
    "idType": {"type": "string", "min": 16, "max": 128, "pattern": "[\\w]+"},
    "instanceProfileListType": {"type": "list", "member": {"shape": "InstanceProfile"}},
    "instanceProfileNameType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\w+=,.@-]+"},
    "integerType": {"type": "integer"},
    "invalidInputMessage": {"type": "string"},
    "limitExceededMessage": {"type": "string"},
    "malformedPolicyDocumentMessage": {"type": "string"},
    "markerType": {"type": "string", "min": 1, "max": 320, "pattern": "[\\u0020-\\u00FF]+"},
    "maxItemsType": {"type": "integer", "min": 1, "max": 1000},
    "mfaDeviceListType": {"type": "list", "member": {"shape": "MFADevice"}},
    "noSuchEntityMessage": {"type": "string"},
    "pathPrefixType": {"type": "string", "min": 1, "max": 512, "pattern": "\\u002F[\\u0021-\\u007F]*"},
    "pathType": {"type": "string", "min": 1, "max": 512, "pattern": "(\\u002F)|(\\u002F[\\u0021-\\u007E]+\\u002F)"},
    "policyDescriptionType": {"type": "string", "max": 1000},
    "policyDocumentType": {"type": "string", "min": 1, "max": 131072, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u00FF]+"},
    "policyDocumentVersionListType": {"type": "list", "member": {"shape": "PolicyVersion"}},
    "policyListType": {"type": "list", "member": {"shape": "Policy"}},
    "policyNameListType": {"type": "list", "member": {"shape": "policyNameType"}},
    "policyNameType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\w+=,.@-]+"},
    "policyNotAttachableMessage": {"type": "string"},
    "policyPathType": {"type": "string", "min": 1, "max": 512, "pattern": "((/[A-Za-z0-9\\.,\\+@=_-]+)*)/"},
    "policyScopeType": {"type": "string", "enum": ["All", "AWS", "Local"]},
    "policyVersionIdType": {"type": "string", "pattern": "v[1-9][0-9]*(\\.[A-Za-z0-9-]*)?"},
    "publicKeyIdType": {"type": "string", "min": 20, "max": 128, "pattern": "[\\w]+"},
    "responseMarkerType": {"type": "string"},
    "roleDescriptionType": {"type": "string", "max": 1000, "pattern": "[\\u0009\\u000A\\u000D\\u0020-\\u007E\\u00A1-\\u00FF]*"},
    "roleListType": {"type": "list", "member": {"shape": "Role"}},
    "roleMaxSessionDurationType": {"type": "integer", "min": 3600, "max": 43200},
    "roleNameType": {"type": "string", "min": 1, "max": 64, "pattern": "[\\w+=,.@-]+"},
    "serialNumberType": {"type": "string", "min": 9, "max": 256, "pattern": "[\\w+=/:,.@-]+"},
    "serviceCredentialAlias": {"type": "string", "min": 0, "max": 200, "pattern": "[\\w+=,.@-]+"},
    "serviceFailureExceptionMessage": {"type": "string"},
    "serviceName": {"type": "string"},
    "serviceNotSupportedMessage": {"type": "string"},
    "serviceSpecificCredentialId": {"type": "string", "min": 20, "max": 128, "pattern": "[\\w]+"},
    "serviceUserName": {"type": "string", "min": 0, "max": 200, "pattern": "[\\w+=,.@-]*"},
    "statusType": {"type": "string", "enum": ["Active", "Inactive", "Expired"]},
    "stringType": {"type": "string"},
    "tagKeyListType": {"type": "list", "max": 50, "member": {"shape": "tagKeyType"}},
    "tagKeyType": {"type": "string", "min": 1, "max": 128, "pattern": "[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]+"},
    "tagListType": {"type": "list", "max": 50, "member": {"shape": "Tag"}},
    "tagValueType": {"type": "string", "min": 0, "max": 256, "pattern": "[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*"},
    "unmodifiableEntityMessage": {"type": "string"},
    "userListType": {"type": "list", "member": {"shape": "User"}},
    "userNameType": {"type": "string", "min": 1, "max": 64, "pattern": "[\\w+=,.@-]+"},
    "virtualMFADeviceListType": {"type": "list", "member": {"shape": "VirtualMFADevice"}}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  AddRoleToInstanceProfile: { input: AddRoleToInstanceProfileRequest; output: Record<string, unknown> }
  AddUserToGroup: { input: AddUserToGroupRequest; output: Record<string, unknown> }
  AttachGroupPolicy: { input: AttachGroupPolicyRequest; output: Record<string, unknown> }
  AttachRolePolicy: { input: AttachRolePolicyRequest; output: Record<string, unknown> }
  AttachUserPolicy: { input: AttachUserPolicyRequest; output: Record<string, unknown> }
  CreateAccessKey: { input: CreateAccessKeyRequest; output: CreateAccessKeyResponse }
  CreateGroup: { input: CreateGroupRequest; output: CreateGroupResponse }
  CreateInstanceProfile: { input: CreateInstanceProfileRequest; output: CreateInstanceProfileResponse }
  CreatePolicy: { input: CreatePolicyRequest; output: CreatePolicyResponse }
  CreatePolicyVersion: { input: CreatePolicyVersionRequest; output: CreatePolicyVersionResponse }
  CreateRole: { input: CreateRoleRequest; output: CreateRoleResponse }
  CreateServiceLinkedRole: { input: CreateServiceLinkedRoleRequest; output: CreateServiceLinkedRoleResponse }
  CreateUser: { input: CreateUserRequest; output: CreateUserResponse }
  DeleteAccessKey: { input: DeleteAccessKeyRequest; output: Record<string, unknown> }
  DeleteGroup: { input: DeleteGroupRequest; output: Record<string, unknown> }
  DeleteGroupPolicy: { input: DeleteGroupPolicyRequest; output: Record<string, unknown> }
  DeleteInstanceProfile: { input: DeleteInstanceProfileRequest; output: Record<string, unknown> }
  DeleteLoginProfile: { input: DeleteLoginProfileRequest; output: Record<string, unknown> }
  DeletePolicy: { input: DeletePolicyRequest; output: Record<string, unknown> }
  DeletePolicyVersion: { input: DeletePolicyVersionRequest; output: Record<string, unknown> }
  DeleteRole: { input: DeleteRoleRequest; output: Record<string, unknown> }
  DeleteRolePermissionsBoundary: { input: DeleteRolePermissionsBoundaryRequest; output: Record<string, unknown> }
  DeleteRolePolicy: { input: DeleteRolePolicyRequest; output: Record<string, unknown> }
  DeleteServiceLinkedRole: { input: DeleteServiceLinkedRoleRequest; output: DeleteServiceLinkedRoleResponse }
  DeleteUser: { input: DeleteUserRequest; output: Record<string, unknown> }
  DeleteUserPermissionsBoundary: { input: DeleteUserPermissionsBoundaryRequest; output: Record<string, unknown> }
  DeleteUserPolicy: { input: DeleteUserPolicyRequest; output: Record<string, unknown> }
  DetachGroupPolicy: { input: DetachGroupPolicyRequest; output: Record<string, unknown> }
  DetachRolePolicy: { input: DetachRolePolicyRequest; output: Record<string, unknown> }
  DetachUserPolicy: { input: DetachUserPolicyRequest; output: Record<string, unknown> }
  GetAccessKeyLastUsed: { input: GetAccessKeyLastUsedRequest; output: GetAccessKeyLastUsedResponse }
  GetGroup: { input: GetGroupRequest; output: GetGroupResponse }
  GetGroupPolicy: { input: GetGroupPolicyRequest; output: GetGroupPolicyResponse }
  GetInstanceProfile: { input: GetInstanceProfileRequest; output: GetInstanceProfileResponse }
  GetLoginProfile: { input: GetLoginProfileRequest; output: GetLoginProfileResponse }
  GetPolicy: { input: GetPolicyRequest; output: GetPolicyResponse }
  GetPolicyVersion: { input: GetPolicyVersionRequest; output: GetPolicyVersionResponse }
  GetRole: { input: GetRoleRequest; output: GetRoleResponse }
  GetRolePolicy: { input: GetRolePolicyRequest; output: GetRolePolicyResponse }
  GetServiceLinkedRoleDeletionStatus: { input: GetServiceLinkedRoleDeletionStatusRequest; output: GetServiceLinkedRoleDeletionStatusResponse }
  GetUser: { input: GetUserRequest; output: GetUserResponse }
  GetUserPolicy: { input: GetUserPolicyRequest; output: GetUserPolicyResponse }
  ListAccessKeys: { input: ListAccessKeysRequest; output: ListAccessKeysResponse }
  ListAccountAliases: { input: ListAccountAliasesRequest; output: ListAccountAliasesResponse }
  ListAttachedGroupPolicies: { input: ListAttachedGroupPoliciesRequest; output: ListAttachedGroupPoliciesResponse }
  ListAttachedRolePolicies: { input: ListAttachedRolePoliciesRequest; output: ListAttachedRolePoliciesResponse }
  ListAttachedUserPolicies: { input: ListAttachedUserPoliciesRequest; output: ListAttachedUserPoliciesResponse }
  ListEntitiesForPolicy: { input: ListEntitiesForPolicyRequest; output: ListEntitiesForPolicyResponse }
  ListGroupPolicies: { input: ListGroupPoliciesRequest; output: ListGroupPoliciesResponse }
  ListGroups: { input: ListGroupsRequest; output: ListGroupsResponse }
  ListGroupsForUser: { input: ListGroupsForUserRequest; output: ListGroupsForUserResponse }
  ListInstanceProfileTags: { input: ListInstanceProfileTagsRequest; output: ListInstanceProfileTagsResponse }
  ListInstanceProfiles: { input: ListInstanceProfilesRequest; output: ListInstanceProfilesResponse }
  ListInstanceProfilesForRole: { input: ListInstanceProfilesForRoleRequest; output: ListInstanceProfilesForRoleResponse }
  ListMFADevices: { input: ListMFADevicesRequest; output: ListMFADevicesResponse }
  ListPolicies: { input: ListPoliciesRequest; output: ListPoliciesResponse }
  ListPolicyTags: { input: ListPolicyTagsRequest; output: ListPolicyTagsResponse }
  ListPolicyVersions: { input: ListPolicyVersionsRequest; output: ListPolicyVersionsResponse }
  ListRolePolicies: { input: ListRolePoliciesRequest; output: ListRolePoliciesResponse }
  ListRoleTags: { input: ListRoleTagsRequest; output: ListRoleTagsResponse }
  ListRoles: { input: ListRolesRequest; output: ListRolesResponse }
  ListSSHPublicKeys: { input: ListSSHPublicKeysRequest; output: ListSSHPublicKeysResponse }
  ListServiceSpecificCredentials: { input: ListServiceSpecificCredentialsRequest; output: ListServiceSpecificCredentialsResponse }
  ListSigningCertificates: { input: ListSigningCertificatesRequest; output: ListSigningCertificatesResponse }
  ListUserPolicies: { input: ListUserPoliciesRequest; output: ListUserPoliciesResponse }
  ListUserTags: { input: ListUserTagsRequest; output: ListUserTagsResponse }
  ListUsers: { input: ListUsersRequest; output: ListUsersResponse }
  ListVirtualMFADevices: { input: ListVirtualMFADevicesRequest; output: ListVirtualMFADevicesResponse }
  PutGroupPolicy: { input: PutGroupPolicyRequest; output: Record<string, unknown> }
  PutRolePermissionsBoundary: { input: PutRolePermissionsBoundaryRequest; output: Record<string, unknown> }
  PutRolePolicy: { input: PutRolePolicyRequest; output: Record<string, unknown> }
  PutUserPermissionsBoundary: { input: PutUserPermissionsBoundaryRequest; output: Record<string, unknown> }
  PutUserPolicy: { input: PutUserPolicyRequest; output: Record<string, unknown> }
  RemoveRoleFromInstanceProfile: { input: RemoveRoleFromInstanceProfileRequest; output: Record<string, unknown> }
  RemoveUserFromGroup: { input: RemoveUserFromGroupRequest; output: Record<string, unknown> }
  SetDefaultPolicyVersion: { input: SetDefaultPolicyVersionRequest; output: Record<string, unknown> }
  TagInstanceProfile: { input: TagInstanceProfileRequest; output: Record<string, unknown> }
  TagPolicy: { input: TagPolicyRequest; output: Record<string, unknown> }
  TagRole: { input: TagRoleRequest; output: Record<string, unknown> }
  TagUser: { input: TagUserRequest; output: Record<string, unknown> }
  UntagInstanceProfile: { input: UntagInstanceProfileRequest; output: Record<string, unknown> }
  UntagPolicy: { input: UntagPolicyRequest; output: Record<string, unknown> }
  UntagRole: { input: UntagRoleRequest; output: Record<string, unknown> }
  UntagUser: { input: UntagUserRequest; output: Record<string, unknown> }
  UpdateAccessKey: { input: UpdateAccessKeyRequest; output: Record<string, unknown> }
  UpdateAssumeRolePolicy: { input: UpdateAssumeRolePolicyRequest; output: Record<string, unknown> }
  UpdateGroup: { input: UpdateGroupRequest; output: Record<string, unknown> }
  UpdateRole: { input: UpdateRoleRequest; output: UpdateRoleResponse }
  UpdateRoleDescription: { input: UpdateRoleDescriptionRequest; output: UpdateRoleDescriptionResponse }
  UpdateUser: { input: UpdateUserRequest; output: Record<string, unknown> }
}

export type AccessKey = Readonly<{ UserName: string; AccessKeyId: string; Status: 'Active' | 'Inactive' | 'Expired'; SecretAccessKey: string; CreateDate?: Micros | undefined }>
export type AccessKeyLastUsed = Readonly<{ LastUsedDate?: Micros | undefined; ServiceName: string; Region: string }>
export type AccessKeyMetadata = Readonly<{ UserName?: string | undefined; AccessKeyId?: string | undefined; Status?: 'Active' | 'Inactive' | 'Expired' | undefined; CreateDate?: Micros | undefined }>
export type AddRoleToInstanceProfileRequest = Readonly<{ InstanceProfileName: string; RoleName: string }>
export type AddUserToGroupRequest = Readonly<{ GroupName: string; UserName: string }>
export type AttachGroupPolicyRequest = Readonly<{ GroupName: string; PolicyArn: string }>
export type AttachRolePolicyRequest = Readonly<{ RoleName: string; PolicyArn: string }>
export type AttachUserPolicyRequest = Readonly<{ UserName: string; PolicyArn: string }>
export type AttachedPermissionsBoundary = Readonly<{ PermissionsBoundaryType?: 'PermissionsBoundaryPolicy' | undefined; PermissionsBoundaryArn?: string | undefined }>
export type AttachedPolicy = Readonly<{ PolicyName?: string | undefined; PolicyArn?: string | undefined }>
export type CreateAccessKeyRequest = Readonly<{ UserName?: string | undefined }>
export type CreateAccessKeyResponse = Readonly<{ AccessKey: AccessKey }>
export type CreateGroupRequest = Readonly<{ Path?: string | undefined; GroupName: string }>
export type CreateGroupResponse = Readonly<{ Group: Group }>
export type CreateInstanceProfileRequest = Readonly<{ InstanceProfileName: string; Path?: string | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
export type CreateInstanceProfileResponse = Readonly<{ InstanceProfile: InstanceProfile }>
export type CreatePolicyRequest = Readonly<{ PolicyName: string; Path?: string | undefined; PolicyDocument: string; Description?: string | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
export type CreatePolicyResponse = Readonly<{ Policy?: Policy | undefined }>
export type CreatePolicyVersionRequest = Readonly<{ PolicyArn: string; PolicyDocument: string; SetAsDefault?: boolean | undefined }>
export type CreatePolicyVersionResponse = Readonly<{ PolicyVersion?: PolicyVersion | undefined }>
export type CreateRoleRequest = Readonly<{ Path?: string | undefined; RoleName: string; AssumeRolePolicyDocument: string; Description?: string | undefined; MaxSessionDuration?: number | undefined; PermissionsBoundary?: string | undefined; Tags?: ReadonlyArray<Tag> | undefined; MaxSigninSessionDuration?: number | undefined }>
export type CreateRoleResponse = Readonly<{ Role: Role }>
export type CreateServiceLinkedRoleRequest = Readonly<{ AWSServiceName: string; Description?: string | undefined; CustomSuffix?: string | undefined }>
export type CreateServiceLinkedRoleResponse = Readonly<{ Role?: Role | undefined }>
export type CreateUserRequest = Readonly<{ Path?: string | undefined; UserName: string; PermissionsBoundary?: string | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
export type CreateUserResponse = Readonly<{ User?: User | undefined }>
export type DeleteAccessKeyRequest = Readonly<{ UserName?: string | undefined; AccessKeyId: string }>
export type DeleteGroupPolicyRequest = Readonly<{ GroupName: string; PolicyName: string }>
export type DeleteGroupRequest = Readonly<{ GroupName: string }>
export type DeleteInstanceProfileRequest = Readonly<{ InstanceProfileName: string }>
export type DeleteLoginProfileRequest = Readonly<{ UserName?: string | undefined }>
export type DeletePolicyRequest = Readonly<{ PolicyArn: string }>
export type DeletePolicyVersionRequest = Readonly<{ PolicyArn: string; VersionId: string }>
export type DeleteRolePermissionsBoundaryRequest = Readonly<{ RoleName: string }>
export type DeleteRolePolicyRequest = Readonly<{ RoleName: string; PolicyName: string }>
export type DeleteRoleRequest = Readonly<{ RoleName: string }>
export type DeleteServiceLinkedRoleRequest = Readonly<{ RoleName: string }>
export type DeleteServiceLinkedRoleResponse = Readonly<{ DeletionTaskId: string }>
export type DeleteUserPermissionsBoundaryRequest = Readonly<{ UserName: string }>
export type DeleteUserPolicyRequest = Readonly<{ UserName: string; PolicyName: string }>
export type DeleteUserRequest = Readonly<{ UserName: string }>
export type DeletionTaskFailureReasonType = Readonly<{ Reason?: string | undefined; RoleUsageList?: ReadonlyArray<RoleUsageType> | undefined }>
export type DetachGroupPolicyRequest = Readonly<{ GroupName: string; PolicyArn: string }>
export type DetachRolePolicyRequest = Readonly<{ RoleName: string; PolicyArn: string }>
export type DetachUserPolicyRequest = Readonly<{ UserName: string; PolicyArn: string }>
export type GetAccessKeyLastUsedRequest = Readonly<{ AccessKeyId: string }>
export type GetAccessKeyLastUsedResponse = Readonly<{ UserName?: string | undefined; AccessKeyLastUsed?: AccessKeyLastUsed | undefined }>
export type GetGroupPolicyRequest = Readonly<{ GroupName: string; PolicyName: string }>
export type GetGroupPolicyResponse = Readonly<{ GroupName: string; PolicyName: string; PolicyDocument: string }>
export type GetGroupRequest = Readonly<{ GroupName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type GetGroupResponse = Readonly<{ Group: Group; Users: ReadonlyArray<User>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type GetInstanceProfileRequest = Readonly<{ InstanceProfileName: string }>
export type GetInstanceProfileResponse = Readonly<{ InstanceProfile: InstanceProfile }>
export type GetLoginProfileRequest = Readonly<{ UserName?: string | undefined }>
export type GetLoginProfileResponse = Readonly<{ LoginProfile: LoginProfile }>
export type GetPolicyRequest = Readonly<{ PolicyArn: string }>
export type GetPolicyResponse = Readonly<{ Policy?: Policy | undefined }>
export type GetPolicyVersionRequest = Readonly<{ PolicyArn: string; VersionId: string }>
export type GetPolicyVersionResponse = Readonly<{ PolicyVersion?: PolicyVersion | undefined }>
export type GetRolePolicyRequest = Readonly<{ RoleName: string; PolicyName: string }>
export type GetRolePolicyResponse = Readonly<{ RoleName: string; PolicyName: string; PolicyDocument: string }>
export type GetRoleRequest = Readonly<{ RoleName: string }>
export type GetRoleResponse = Readonly<{ Role: Role }>
export type GetServiceLinkedRoleDeletionStatusRequest = Readonly<{ DeletionTaskId: string }>
export type GetServiceLinkedRoleDeletionStatusResponse = Readonly<{ Status: 'SUCCEEDED' | 'IN_PROGRESS' | 'FAILED' | 'NOT_STARTED'; Reason?: DeletionTaskFailureReasonType | undefined }>
export type GetUserPolicyRequest = Readonly<{ UserName: string; PolicyName: string }>
export type GetUserPolicyResponse = Readonly<{ UserName: string; PolicyName: string; PolicyDocument: string }>
export type GetUserRequest = Readonly<{ UserName?: string | undefined }>
export type GetUserResponse = Readonly<{ User: User }>
export type Group = Readonly<{ Path: string; GroupName: string; GroupId: string; Arn: string; CreateDate: Micros }>
export type InstanceProfile = Readonly<{ Path: string; InstanceProfileName: string; InstanceProfileId: string; Arn: string; CreateDate: Micros; Roles: ReadonlyArray<Role>; Tags?: ReadonlyArray<Tag> | undefined }>
export type ListAccessKeysRequest = Readonly<{ UserName?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListAccessKeysResponse = Readonly<{ AccessKeyMetadata: ReadonlyArray<AccessKeyMetadata>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListAccountAliasesRequest = Readonly<{ Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListAccountAliasesResponse = Readonly<{ AccountAliases: ReadonlyArray<string>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListAttachedGroupPoliciesRequest = Readonly<{ GroupName: string; PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListAttachedGroupPoliciesResponse = Readonly<{ AttachedPolicies?: ReadonlyArray<AttachedPolicy> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListAttachedRolePoliciesRequest = Readonly<{ RoleName: string; PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListAttachedRolePoliciesResponse = Readonly<{ AttachedPolicies?: ReadonlyArray<AttachedPolicy> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListAttachedUserPoliciesRequest = Readonly<{ UserName: string; PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListAttachedUserPoliciesResponse = Readonly<{ AttachedPolicies?: ReadonlyArray<AttachedPolicy> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListEntitiesForPolicyRequest = Readonly<{ PolicyArn: string; EntityFilter?: 'User' | 'Role' | 'Group' | 'LocalManagedPolicy' | 'AWSManagedPolicy' | undefined; PathPrefix?: string | undefined; PolicyUsageFilter?: 'PermissionsPolicy' | 'PermissionsBoundary' | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListEntitiesForPolicyResponse = Readonly<{ PolicyGroups?: ReadonlyArray<PolicyGroup> | undefined; PolicyUsers?: ReadonlyArray<PolicyUser> | undefined; PolicyRoles?: ReadonlyArray<PolicyRole> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListGroupPoliciesRequest = Readonly<{ GroupName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListGroupPoliciesResponse = Readonly<{ PolicyNames: ReadonlyArray<string>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListGroupsForUserRequest = Readonly<{ UserName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListGroupsForUserResponse = Readonly<{ Groups: ReadonlyArray<Group>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListGroupsRequest = Readonly<{ PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListGroupsResponse = Readonly<{ Groups: ReadonlyArray<Group>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListInstanceProfileTagsRequest = Readonly<{ InstanceProfileName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListInstanceProfileTagsResponse = Readonly<{ Tags: ReadonlyArray<Tag>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListInstanceProfilesForRoleRequest = Readonly<{ RoleName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListInstanceProfilesForRoleResponse = Readonly<{ InstanceProfiles: ReadonlyArray<InstanceProfile>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListInstanceProfilesRequest = Readonly<{ PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListInstanceProfilesResponse = Readonly<{ InstanceProfiles: ReadonlyArray<InstanceProfile>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListMFADevicesRequest = Readonly<{ UserName?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListMFADevicesResponse = Readonly<{ MFADevices: ReadonlyArray<MFADevice>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListPoliciesRequest = Readonly<{ Scope?: 'All' | 'AWS' | 'Local' | undefined; OnlyAttached?: boolean | undefined; PathPrefix?: string | undefined; PolicyUsageFilter?: 'PermissionsPolicy' | 'PermissionsBoundary' | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListPoliciesResponse = Readonly<{ Policies?: ReadonlyArray<Policy> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListPolicyTagsRequest = Readonly<{ PolicyArn: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListPolicyTagsResponse = Readonly<{ Tags: ReadonlyArray<Tag>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListPolicyVersionsRequest = Readonly<{ PolicyArn: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListPolicyVersionsResponse = Readonly<{ Versions?: ReadonlyArray<PolicyVersion> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListRolePoliciesRequest = Readonly<{ RoleName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListRolePoliciesResponse = Readonly<{ PolicyNames: ReadonlyArray<string>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListRoleTagsRequest = Readonly<{ RoleName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListRoleTagsResponse = Readonly<{ Tags: ReadonlyArray<Tag>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListRolesRequest = Readonly<{ PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListRolesResponse = Readonly<{ Roles: ReadonlyArray<Role>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListSSHPublicKeysRequest = Readonly<{ UserName?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListSSHPublicKeysResponse = Readonly<{ SSHPublicKeys?: ReadonlyArray<SSHPublicKeyMetadata> | undefined; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListServiceSpecificCredentialsRequest = Readonly<{ UserName?: string | undefined; ServiceName?: string | undefined; AllUsers?: boolean | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListServiceSpecificCredentialsResponse = Readonly<{ ServiceSpecificCredentials?: ReadonlyArray<ServiceSpecificCredentialMetadata> | undefined; Marker?: string | undefined; IsTruncated?: boolean | undefined }>
export type ListSigningCertificatesRequest = Readonly<{ UserName?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListSigningCertificatesResponse = Readonly<{ Certificates: ReadonlyArray<SigningCertificate>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListUserPoliciesRequest = Readonly<{ UserName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListUserPoliciesResponse = Readonly<{ PolicyNames: ReadonlyArray<string>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListUserTagsRequest = Readonly<{ UserName: string; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListUserTagsResponse = Readonly<{ Tags: ReadonlyArray<Tag>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListUsersRequest = Readonly<{ PathPrefix?: string | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListUsersResponse = Readonly<{ Users: ReadonlyArray<User>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type ListVirtualMFADevicesRequest = Readonly<{ AssignmentStatus?: 'Assigned' | 'Unassigned' | 'Any' | undefined; Marker?: string | undefined; MaxItems?: number | undefined }>
export type ListVirtualMFADevicesResponse = Readonly<{ VirtualMFADevices: ReadonlyArray<VirtualMFADevice>; IsTruncated?: boolean | undefined; Marker?: string | undefined }>
export type LoginProfile = Readonly<{ UserName: string; CreateDate: Micros; PasswordResetRequired?: boolean | undefined; MaxSigninSessionDuration?: number | undefined }>
export type MFADevice = Readonly<{ UserName: string; SerialNumber: string; EnableDate: Micros }>
export type Policy = Readonly<{ PolicyName?: string | undefined; PolicyId?: string | undefined; Arn?: string | undefined; Path?: string | undefined; DefaultVersionId?: string | undefined; AttachmentCount?: number | undefined; PermissionsBoundaryUsageCount?: number | undefined; IsAttachable?: boolean | undefined; Description?: string | undefined; CreateDate?: Micros | undefined; UpdateDate?: Micros | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
export type PolicyGroup = Readonly<{ GroupName?: string | undefined; GroupId?: string | undefined }>
export type PolicyRole = Readonly<{ RoleName?: string | undefined; RoleId?: string | undefined }>
export type PolicyUser = Readonly<{ UserName?: string | undefined; UserId?: string | undefined }>
export type PolicyVersion = Readonly<{ Document?: string | undefined; VersionId?: string | undefined; IsDefaultVersion?: boolean | undefined; CreateDate?: Micros | undefined }>
export type PutGroupPolicyRequest = Readonly<{ GroupName: string; PolicyName: string; PolicyDocument: string }>
export type PutRolePermissionsBoundaryRequest = Readonly<{ RoleName: string; PermissionsBoundary: string }>
export type PutRolePolicyRequest = Readonly<{ RoleName: string; PolicyName: string; PolicyDocument: string }>
export type PutUserPermissionsBoundaryRequest = Readonly<{ UserName: string; PermissionsBoundary: string }>
export type PutUserPolicyRequest = Readonly<{ UserName: string; PolicyName: string; PolicyDocument: string }>
export type RemoveRoleFromInstanceProfileRequest = Readonly<{ InstanceProfileName: string; RoleName: string }>
export type RemoveUserFromGroupRequest = Readonly<{ GroupName: string; UserName: string }>
export type Role = Readonly<{ Path: string; RoleName: string; RoleId: string; Arn: string; CreateDate: Micros; AssumeRolePolicyDocument?: string | undefined; Description?: string | undefined; MaxSessionDuration?: number | undefined; PermissionsBoundary?: AttachedPermissionsBoundary | undefined; Tags?: ReadonlyArray<Tag> | undefined; RoleLastUsed?: RoleLastUsed | undefined; SourceRoleTemplate?: SourceRoleTemplate | undefined; MaxSigninSessionDuration?: number | undefined }>
export type RoleLastUsed = Readonly<{ LastUsedDate?: Micros | undefined; Region?: string | undefined }>
export type RoleUsageType = Readonly<{ Region?: string | undefined; Resources?: ReadonlyArray<string> | undefined }>
export type SSHPublicKeyMetadata = Readonly<{ UserName: string; SSHPublicKeyId: string; Status: 'Active' | 'Inactive' | 'Expired'; UploadDate: Micros }>
export type ServiceSpecificCredentialMetadata = Readonly<{ UserName: string; Status: 'Active' | 'Inactive' | 'Expired'; ServiceUserName?: string | undefined; ServiceCredentialAlias?: string | undefined; CreateDate: Micros; ExpirationDate?: Micros | undefined; ServiceSpecificCredentialId: string; ServiceName: string }>
export type SetDefaultPolicyVersionRequest = Readonly<{ PolicyArn: string; VersionId: string }>
export type SigningCertificate = Readonly<{ UserName: string; CertificateId: string; CertificateBody: string; Status: 'Active' | 'Inactive' | 'Expired'; UploadDate?: Micros | undefined }>
export type SourceRoleTemplate = Readonly<{ TemplateArn: string; TemplateMinorVersion: number }>
export type Tag = Readonly<{ Key: string; Value: string }>
export type TagInstanceProfileRequest = Readonly<{ InstanceProfileName: string; Tags: ReadonlyArray<Tag> }>
export type TagPolicyRequest = Readonly<{ PolicyArn: string; Tags: ReadonlyArray<Tag> }>
export type TagRoleRequest = Readonly<{ RoleName: string; Tags: ReadonlyArray<Tag> }>
export type TagUserRequest = Readonly<{ UserName: string; Tags: ReadonlyArray<Tag> }>
export type UntagInstanceProfileRequest = Readonly<{ InstanceProfileName: string; TagKeys: ReadonlyArray<string> }>
export type UntagPolicyRequest = Readonly<{ PolicyArn: string; TagKeys: ReadonlyArray<string> }>
export type UntagRoleRequest = Readonly<{ RoleName: string; TagKeys: ReadonlyArray<string> }>
export type UntagUserRequest = Readonly<{ UserName: string; TagKeys: ReadonlyArray<string> }>
export type UpdateAccessKeyRequest = Readonly<{ UserName?: string | undefined; AccessKeyId: string; Status: 'Active' | 'Inactive' | 'Expired' }>
export type UpdateAssumeRolePolicyRequest = Readonly<{ RoleName: string; PolicyDocument: string }>
export type UpdateGroupRequest = Readonly<{ GroupName: string; NewPath?: string | undefined; NewGroupName?: string | undefined }>
export type UpdateRoleDescriptionRequest = Readonly<{ RoleName: string; Description: string }>
export type UpdateRoleDescriptionResponse = Readonly<{ Role?: Role | undefined }>
export type UpdateRoleRequest = Readonly<{ RoleName: string; Description?: string | undefined; MaxSessionDuration?: number | undefined; MaxSigninSessionDuration?: number | undefined; ResetMaxSigninSessionDuration?: boolean | undefined }>
export type UpdateRoleResponse = Readonly<Record<string, unknown>>
export type UpdateUserRequest = Readonly<{ UserName: string; NewPath?: string | undefined; NewUserName?: string | undefined }>
export type User = Readonly<{ Path: string; UserName: string; UserId: string; Arn: string; CreateDate: Micros; PasswordLastUsed?: Micros | undefined; PermissionsBoundary?: AttachedPermissionsBoundary | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
export type VirtualMFADevice = Readonly<{ SerialNumber: string; Base32StringSeed?: Uint8Array | undefined; QRCodePNG?: Uint8Array | undefined; User?: User | undefined; EnableDate?: Micros | undefined; Tags?: ReadonlyArray<Tag> | undefined }>
