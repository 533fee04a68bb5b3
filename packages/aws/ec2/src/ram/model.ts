/** Made by `scripts/aws/make-aws-model ram` from @aws-sdk/client-ram 3.1188.0 and botocore 1.43.107 (see NOTICE). */
import type { Micros, ServiceModel } from '@hsmlab/aws-front'

export const MODEL = JSON.parse(String.raw`{
  "title": "RAM",
  "signingName": "ram",
  "apiVersion": "2018-01-04",
  "endpointPrefix": "ram",
  "jsonVersion": "1.1",
  "protocol": "rest-json",
  "serviceId": "RAM",
  "namespace": "com.amazonaws.ram",
  "operations": {
    "AssociateResourceShare": {"method": "POST", "path": "/associateresourceshare", "input": "AssociateResourceShareRequest", "output": "AssociateResourceShareResponse", "errors": ["IdempotentParameterMismatchException", "UnknownResourceException", "InvalidStateTransitionException", "ResourceShareLimitExceededException", "MalformedArnException", "InvalidStateTransitionException", "InvalidClientTokenException", "InvalidParameterException", "OperationNotPermittedException", "ServerInternalException", "ServiceUnavailableException", "UnknownResourceException", "ThrottlingException"]},
    "CreateResourceShare": {"method": "POST", "path": "/createresourceshare", "input": "CreateResourceShareRequest", "output": "CreateResourceShareResponse", "errors": ["IdempotentParameterMismatchException", "InvalidStateTransitionException", "UnknownResourceException", "MalformedArnException", "InvalidClientTokenException", "InvalidParameterException", "OperationNotPermittedException", "ResourceShareLimitExceededException", "TagPolicyViolationException", "TagLimitExceededException", "ServerInternalException", "ServiceUnavailableException", "ThrottlingException"]},
    "DeleteResourceShare": {"method": "DELETE", "path": "/deleteresourceshare", "input": "DeleteResourceShareRequest", "output": "DeleteResourceShareResponse", "errors": ["OperationNotPermittedException", "IdempotentParameterMismatchException", "InvalidStateTransitionException", "UnknownResourceException", "MalformedArnException", "InvalidClientTokenException", "InvalidParameterException", "ServerInternalException", "ServiceUnavailableException", "ThrottlingException"]},
    "DisassociateResourceShare": {"method": "POST", "path": "/disassociateresourceshare", "input": "DisassociateResourceShareRequest", "output": "DisassociateResourceShareResponse", "errors": ["IdempotentParameterMismatchException", "ResourceShareLimitExceededException", "MalformedArnException", "InvalidStateTransitionException", "InvalidClientTokenException", "InvalidParameterException", "OperationNotPermittedException", "ServerInternalException", "ServiceUnavailableException", "UnknownResourceException", "ThrottlingException"]},
    "GetResourceShareAssociations": {"method": "POST", "path": "/getresourceshareassociations", "input": "GetResourceShareAssociationsRequest", "output": "GetResourceShareAssociationsResponse", "errors": ["UnknownResourceException", "MalformedArnException", "InvalidNextTokenException", "InvalidParameterException", "OperationNotPermittedException", "ServerInternalException", "ServiceUnavailableException"]},
    "GetResourceShares": {"method": "POST", "path": "/getresourceshares", "input": "GetResourceSharesRequest", "output": "GetResourceSharesResponse", "errors": ["UnknownResourceException", "MalformedArnException", "InvalidNextTokenException", "InvalidParameterException", "ServerInternalException", "ServiceUnavailableException"]},
    "ListResources": {"method": "POST", "path": "/listresources", "input": "ListResourcesRequest", "output": "ListResourcesResponse", "errors": ["InvalidResourceTypeException", "UnknownResourceException", "MalformedArnException", "InvalidNextTokenException", "InvalidParameterException", "ServerInternalException", "ServiceUnavailableException"]},
    "PromoteResourceShareCreatedFromPolicy": {"method": "POST", "path": "/promoteresourcesharecreatedfrompolicy", "input": "PromoteResourceShareCreatedFromPolicyRequest", "output": "PromoteResourceShareCreatedFromPolicyResponse", "errors": ["MalformedArnException", "ResourceShareLimitExceededException", "OperationNotPermittedException", "InvalidParameterException", "MissingRequiredParameterException", "ServerInternalException", "ServiceUnavailableException", "UnknownResourceException", "InvalidStateTransitionException", "UnmatchedPolicyPermissionException"]}
  },
  "shapes": {
    "AssociateResourceShareRequest": {"type": "structure", "required": ["resourceShareArn"], "members": {"resourceShareArn": {"shape": "String"}, "resourceArns": {"shape": "ResourceArnList"}, "principals": {"shape": "PrincipalArnOrIdList"}, "clientToken": {"shape": "String"}, "sources": {"shape": "SourceArnOrAccountList"}}},
    "AssociateResourceShareResponse": {"type": "structure", "members": {"resourceShareAssociations": {"shape": "ResourceShareAssociationList"}, "clientToken": {"shape": "String"}}},
    "Boolean": {"type": "boolean"},
    "CreateResourceShareRequest": {"type": "structure", "required": ["name"], "members": {"name": {"shape": "String"}, "resourceArns": {"shape": "ResourceArnList"}, "principals": {"shape": "PrincipalArnOrIdList"}, "tags": {"shape": "TagList"}, "allowExternalPrincipals": {"shape": "Boolean"}, "clientToken": {"shape": "String"}, "permissionArns": {"shape": "PermissionArnList"}, "sources": {"shape": "SourceArnOrAccountList"}, "resourceShareConfiguration": {"shape": "ResourceShareConfiguration"}, "permissionTemplateParameters": {"shape": "PermissionArnAndTemplateParametersList"}}},
    "CreateResourceShareResponse": {"type": "structure", "members": {"resourceShare": {"shape": "ResourceShare"}, "clientToken": {"shape": "String"}}},
    "DateTime": {"type": "timestamp"},
    "DeleteResourceShareRequest": {"type": "structure", "required": ["resourceShareArn"], "members": {"resourceShareArn": {"shape": "String", "locationName": "resourceShareArn", "location": "querystring"}, "clientToken": {"shape": "String", "locationName": "clientToken", "location": "querystring"}}},
    "DeleteResourceShareResponse": {"type": "structure", "members": {"returnValue": {"shape": "Boolean"}, "clientToken": {"shape": "String"}}},
    "DisassociateResourceShareRequest": {"type": "structure", "required": ["resourceShareArn"], "members": {"resourceShareArn": {"shape": "String"}, "resourceArns": {"shape": "ResourceArnList"}, "principals": {"shape": "PrincipalArnOrIdList"}, "clientToken": {"shape": "String"}, "sources": {"shape": "SourceArnOrAccountList"}}},
    "DisassociateResourceShareResponse": {"type": "structure", "members": {"resourceShareAssociations": {"shape": "ResourceShareAssociationList"}, "clientToken": {"shape": "String"}}},
    "GetResourceShareAssociationsRequest": {"type": "structure", "required": ["associationType"], "members": {"associationType": {"shape": "ResourceShareAssociationType"}, "resourceShareArns": {"shape": "ResourceShareArnList"}, "resourceArn": {"shape": "String"}, "principal": {"shape": "String"}, "associationStatus": {"shape": "ResourceShareAssociationStatus"}, "nextToken": {"shape": "String"}, "maxResults": {"shape": "MaxResults"}}},
    "GetResourceShareAssociationsResponse": {"type": "structure", "members": {"resourceShareAssociations": {"shape": "ResourceShareAssociationList"}, "nextToken": {"shape": "String"}}},
    "GetResourceSharesRequest": {"type": "structure", "required": ["resourceOwner"], "members": {"resourceShareArns": {"shape": "ResourceShareArnList"}, "resourceShareStatus": {"shape": "ResourceShareStatus"}, "resourceOwner": {"shape": "ResourceOwner"}, "name": {"shape": "String"}, "tagFilters": {"shape": "TagFilters"}, "nextToken": {"shape": "String"}, "maxResults": {"shape": "MaxResults"}, "permissionArn": {"shape": "String"}, "permissionVersion": {"shape": "Integer"}}},
    "GetResourceSharesResponse": {"type": "structure", "members": {"resourceShares": {"shape": "ResourceShareList"}, "nextToken": {"shape": "String"}}},
    "IdempotentParameterMismatchException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "Integer": {"type": "integer"},
    "InvalidClientTokenException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "InvalidNextTokenException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "InvalidParameterException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "InvalidResourceTypeException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "InvalidStateTransitionException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "ListResourcesRequest": {"type": "structure", "required": ["resourceOwner"], "members": {"resourceOwner": {"shape": "ResourceOwner"}, "principal": {"shape": "String"}, "resourceType": {"shape": "String"}, "resourceArns": {"shape": "ResourceArnList"}, "resourceShareArns": {"shape": "ResourceShareArnList"}, "nextToken": {"shape": "String"}, "maxResults": {"shape": "MaxResults"}, "resourceRegionScope": {"shape": "ResourceRegionScopeFilter"}}},
    "ListResourcesResponse": {"type": "structure", "members": {"resources": {"shape": "ResourceList"}, "nextToken": {"shape": "String"}}},
    "MalformedArnException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "MaxResults": {"type": "integer", "min": 1, "max": 500},
    "MissingRequiredParameterException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "OperationNotPermittedException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "PermissionArnAndTemplateParameters": {"type": "structure", "members": {"permissionArn": {"shape": "String"}, "permissionTemplateParameters": {"shape": "PermissionTemplateParameterInputList"}}},
    "PermissionArnAndTemplateParametersList": {"type": "list", "member": {"shape": "PermissionArnAndTemplateParameters", "locationName": "item"}},
    "PermissionArnList": {"type": "list", "member": {"shape": "String"}},
    "PermissionTemplateParameterInput": {"type": "structure", "members": {"name": {"shape": "SdkString"}, "values": {"shape": "PermissionTemplateParameterValueList"}}},
    "PermissionTemplateParameterInputList": {"type": "list", "member": {"shape": "PermissionTemplateParameterInput", "locationName": "item"}},
    "PermissionTemplateParameterValueList": {"type": "list", "member": {"shape": "SdkString", "locationName": "item"}},
    "PrincipalArnOrIdList": {"type": "list", "member": {"shape": "String"}},
    "PromoteResourceShareCreatedFromPolicyRequest": {"type": "structure", "required": ["resourceShareArn"], "members": {"resourceShareArn": {"shape": "String", "locationName": "resourceShareArn", "location": "querystring"}}},
    "PromoteResourceShareCreatedFromPolicyResponse": {"type": "structure", "members": {"returnValue": {"shape": "Boolean"}}},
    "Resource": {"type": "structure", "members": {"arn": {"shape": "String"}, "type": {"shape": "String"}, "resourceShareArn": {"shape": "String"}, "resourceGroupArn": {"shape": "String"}, "status": {"shape": "ResourceStatus"}, "statusMessage": {"shape": "String"}, "creationTime": {"shape": "DateTime"}, "lastUpdatedTime": {"shape": "DateTime"}, "resourceRegionScope": {"shape": "ResourceRegionScope"}}},
    "ResourceArnList": {"type": "list", "member": {"shape": "String"}},
    "ResourceList": {"type": "list", "member": {"shape": "Resource"}},
    "ResourceOwner": {"type": "string", "enum": ["SELF", "OTHER-ACCOUNTS"]},
    "ResourceRegionScope": {"type": "string", "enum": ["REGIONAL", "GLOBAL"]},
    "ResourceRegionScopeFilter": {"type": "string", "enum": ["ALL", "REGIONAL", "GLOBAL"]},
    "ResourceShare": {"type": "structure", "members": {"resourceShareArn": {"shape": "String"}, "name": {"shape": "String"}, "owningAccountId": {"shape": "String"}, "allowExternalPrincipals": {"shape": "Boolean"}, "status": {"shape": "ResourceShareStatus"}, "statusMessage": {"shape": "String"}, "tags": {"shape": "TagList"}, "creationTime": {"shape": "DateTime"}, "lastUpdatedTime": {"shape": "DateTime"}, "featureSet": {"shape": "ResourceShareFeatureSet"}, "resourceShareConfiguration": {"shape": "ResourceShareConfiguration"}}},
    "ResourceShareArnList": {"type": "list", "member": {"shape": "String"}},
    "ResourceShareAssociation": {"type": "structure", "members": {"resourceShareArn": {"shape": "String"}, "resourceShareName": {"shape": "String"}, "associatedEntity": {"shape": "String"}, "associationType": {"shape": "ResourceShareAssociationType"}, "status": {"shape": "ResourceShareAssociationStatus"}, "statusMessage": {"shape": "String"}, "creationTime": {"shape": "DateTime"}, "lastUpdatedTime": {"shape": "DateTime"}, "external": {"shape": "Boolean"}}},
    "ResourceShareAssociationList": {"type": "list", "member": {"shape": "ResourceShareAssociation"}},
    "ResourceShareAssociationStatus": {"type": "string", "enum": ["ASSOCIATING", "ASSOCIATED", "FAILED", "DISASSOCIATING", "DISASSOCIATED", "SUSPENDED", "SUSPENDING", "RESTORING"]},
    "ResourceShareAssociationType": {"type": "string", "enum": ["PRINCIPAL", "RESOURCE", "SOURCE"]},
    "ResourceShareConfiguration": {"type": "structure", "members": {"retainSharingOnAccountLeaveOrganization": {"shape": "Boolean"}}},
    "ResourceShareFeatureSet": {"type": "string", "enum": ["CREATED_FROM_POLICY", "PROMOTING_TO_STANDARD", "STANDARD"]},
    "ResourceShareLimitExceededException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "ResourceShareList": {"type": "list", "member": {"shape": "ResourceShare"}},
    "ResourceShareStatus": {"type": "string", "enum": ["PENDING", "ACTIVE", "FAILED", "DELETING", "DELETED"]},
    "ResourceStatus": {"type": "string", "enum": ["AVAILABLE", "ZONAL_RESOURCE_INACCESSIBLE", "LIMIT_EXCEEDED", "UNAVAILABLE", "PENDING"]},
    "SdkString": {"type": "string"},
    "ServerInternalException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 500}},
    "ServiceUnavailableException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 503}},
    "SourceArnOrAccountList": {"type": "list", "member": {"shape": "String"}},
    "String": {"type": "string"},
    "Tag": {"type": "structure", "members": {"key": {"shape": "TagKey"}, "value": {"shape": "TagValue"}}},
    "TagFilter": {"type": "structure", "members": {"tagKey": {"shape": "TagKey"}, "tagValues": {"shape": "TagValueList"}}},
    "TagFilters": {"type": "list", "member": {"shape": "TagFilter"}},
    "TagKey": {"type": "string"},
    "TagLimitExceededException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "TagList": {"type": "list", "member": {"shape": "Tag"}},
    "TagPolicyViolationException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "TagValue": {"type": "string"},
    "TagValueList": {"type": "list", "member": {"shape": "TagValue"}},
    "ThrottlingException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 429}},
    "UnknownResourceException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}},
    "UnmatchedPolicyPermissionException": {"type": "structure", "required": ["message"], "exception": true, "members": {"message": {"shape": "String"}}, "error": {"httpStatusCode": 400}}
  }
}`) as ServiceModel<keyof Operations>

export type Operations = {
  AssociateResourceShare: { input: AssociateResourceShareRequest; output: AssociateResourceShareResponse }
  CreateResourceShare: { input: CreateResourceShareRequest; output: CreateResourceShareResponse }
  DeleteResourceShare: { input: DeleteResourceShareRequest; output: DeleteResourceShareResponse }
  DisassociateResourceShare: { input: DisassociateResourceShareRequest; output: DisassociateResourceShareResponse }
  GetResourceShareAssociations: { input: GetResourceShareAssociationsRequest; output: GetResourceShareAssociationsResponse }
  GetResourceShares: { input: GetResourceSharesRequest; output: GetResourceSharesResponse }
  ListResources: { input: ListResourcesRequest; output: ListResourcesResponse }
  PromoteResourceShareCreatedFromPolicy: { input: PromoteResourceShareCreatedFromPolicyRequest; output: PromoteResourceShareCreatedFromPolicyResponse }
}

export type AssociateResourceShareRequest = Readonly<{ resourceShareArn: string; resourceArns?: ReadonlyArray<string> | undefined; principals?: ReadonlyArray<string> | undefined; clientToken?: string | undefined; sources?: ReadonlyArray<string> | undefined }>
export type AssociateResourceShareResponse = Readonly<{ resourceShareAssociations?: ReadonlyArray<ResourceShareAssociation> | undefined; clientToken?: string | undefined }>
export type CreateResourceShareRequest = Readonly<{ name: string; resourceArns?: ReadonlyArray<string> | undefined; principals?: ReadonlyArray<string> | undefined; tags?: ReadonlyArray<Tag> | undefined; allowExternalPrincipals?: boolean | undefined; clientToken?: string | undefined; permissionArns?: ReadonlyArray<string> | undefined; sources?: ReadonlyArray<string> | undefined; resourceShareConfiguration?: ResourceShareConfiguration | undefined; permissionTemplateParameters?: ReadonlyArray<PermissionArnAndTemplateParameters> | undefined }>
export type CreateResourceShareResponse = Readonly<{ resourceShare?: ResourceShare | undefined; clientToken?: string | undefined }>
export type DeleteResourceShareRequest = Readonly<{ resourceShareArn: string; clientToken?: string | undefined }>
export type DeleteResourceShareResponse = Readonly<{ returnValue?: boolean | undefined; clientToken?: string | undefined }>
export type DisassociateResourceShareRequest = Readonly<{ resourceShareArn: string; resourceArns?: ReadonlyArray<string> | undefined; principals?: ReadonlyArray<string> | undefined; clientToken?: string | undefined; sources?: ReadonlyArray<string> | undefined }>
export type DisassociateResourceShareResponse = Readonly<{ resourceShareAssociations?: ReadonlyArray<ResourceShareAssociation> | undefined; clientToken?: string | undefined }>
export type GetResourceShareAssociationsRequest = Readonly<{ associationType: 'PRINCIPAL' | 'RESOURCE' | 'SOURCE'; resourceShareArns?: ReadonlyArray<string> | undefined; resourceArn?: string | undefined; principal?: string | undefined; associationStatus?: 'ASSOCIATING' | 'ASSOCIATED' | 'FAILED' | 'DISASSOCIATING' | 'DISASSOCIATED' | 'SUSPENDED' | 'SUSPENDING' | 'RESTORING' | undefined; nextToken?: string | undefined; maxResults?: number | undefined }>
export type GetResourceShareAssociationsResponse = Readonly<{ resourceShareAssociations?: ReadonlyArray<ResourceShareAssociation> | undefined; nextToken?: string | undefined }>
export type GetResourceSharesRequest = Readonly<{ resourceShareArns?: ReadonlyArray<string> | undefined; resourceShareStatus?: 'PENDING' | 'ACTIVE' | 'FAILED' | 'DELETING' | 'DELETED' | undefined; resourceOwner: 'SELF' | 'OTHER-ACCOUNTS'; name?: string | undefined; tagFilters?: ReadonlyArray<TagFilter> | undefined; nextToken?: string | undefined; maxResults?: number | undefined; permissionArn?: string | undefined; permissionVersion?: number | undefined }>
export type GetResourceSharesResponse = Readonly<{ resourceShares?: ReadonlyArray<ResourceShare> | undefined; nextToken?: string | undefined }>
export type ListResourcesRequest = Readonly<{ resourceOwner: 'SELF' | 'OTHER-ACCOUNTS'; principal?: string | undefined; resourceType?: string | undefined; resourceArns?: ReadonlyArray<string> | undefined; resourceShareArns?: ReadonlyArray<string> | undefined; nextToken?: string | undefined; maxResults?: number | undefined; resourceRegionScope?: 'ALL' | 'REGIONAL' | 'GLOBAL' | undefined }>
export type ListResourcesResponse = Readonly<{ resources?: ReadonlyArray<Resource> | undefined; nextToken?: string | undefined }>
export type PermissionArnAndTemplateParameters = Readonly<{ permissionArn?: string | undefined; permissionTemplateParameters?: ReadonlyArray<PermissionTemplateParameterInput> | undefined }>
export type PermissionTemplateParameterInput = Readonly<{ name?: string | undefined; values?: ReadonlyArray<string> | undefined }>
export type PromoteResourceShareCreatedFromPolicyRequest = Readonly<{ resourceShareArn: string }>
export type PromoteResourceShareCreatedFromPolicyResponse = Readonly<{ returnValue?: boolean | undefined }>
export type Resource = Readonly<{ arn?: string | undefined; type?: string | undefined; resourceShareArn?: string | undefined; resourceGroupArn?: string | undefined; status?: 'AVAILABLE' | 'ZONAL_RESOURCE_INACCESSIBLE' | 'LIMIT_EXCEEDED' | 'UNAVAILABLE' | 'PENDING' | undefined; statusMessage?: string | undefined; creationTime?: Micros | undefined; lastUpdatedTime?: Micros | undefined; resourceRegionScope?: 'REGIONAL' | 'GLOBAL' | undefined }>
export type ResourceShare = Readonly<{ resourceShareArn?: string | undefined; name?: string | undefined; owningAccountId?: string | undefined; allowExternalPrincipals?: boolean | undefined; status?: 'PENDING' | 'ACTIVE' | 'FAILED' | 'DELETING' | 'DELETED' | undefined; statusMessage?: string | undefined; tags?: ReadonlyArray<Tag> | undefined; creationTime?: Micros | undefined; lastUpdatedTime?: Micros | undefined; featureSet?: 'CREATED_FROM_POLICY' | 'PROMOTING_TO_STANDARD' | 'STANDARD' | undefined; resourceShareConfiguration?: ResourceShareConfiguration | undefined }>
export type ResourceShareAssociation = Readonly<{ resourceShareArn?: string | undefined; resourceShareName?: string | undefined; associatedEntity?: string | undefined; associationType?: 'PRINCIPAL' | 'RESOURCE' | 'SOURCE' | undefined; status?: 'ASSOCIATING' | 'ASSOCIATED' | 'FAILED' | 'DISASSOCIATING' | 'DISASSOCIATED' | 'SUSPENDED' | 'SUSPENDING' | 'RESTORING' | undefined; statusMessage?: string | undefined; creationTime?: Micros | undefined; lastUpdatedTime?: Micros | undefined; external?: boolean | undefined }>
export type ResourceShareConfiguration = Readonly<{ retainSharingOnAccountLeaveOrganization?: boolean | undefined }>
export type Tag = Readonly<{ key?: string | undefined; value?: string | undefined }>
export type TagFilter = Readonly<{ tagKey?: string | undefined; tagValues?: ReadonlyArray<string> | undefined }>
