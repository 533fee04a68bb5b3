# The members of RAM. See ../member-lists.ts.
implemented:
  AssociateResourceShareRequest: resourceShareArn resourceArns principals
  CreateResourceShareRequest: name resourceArns principals tags
  DeleteResourceShareRequest: resourceShareArn
  DisassociateResourceShareRequest: resourceShareArn resourceArns principals
  GetResourceShareAssociationsRequest: associationType resourceShareArns resourceArn principal associationStatus nextToken
  GetResourceSharesRequest: resourceShareArns resourceShareStatus resourceOwner name tagFilters nextToken
  ListResourcesRequest: resourceOwner principal resourceType resourceArns resourceShareArns nextToken resourceRegionScope
  PromoteResourceShareCreatedFromPolicyRequest: resourceShareArn
  ResourceOwner: SELF OTHER-ACCOUNTS
  ResourceRegionScopeFilter: ALL REGIONAL GLOBAL
  ResourceShareAssociationStatus: ASSOCIATING ASSOCIATED FAILED DISASSOCIATING DISASSOCIATED SUSPENDED SUSPENDING RESTORING
  ResourceShareAssociationType: PRINCIPAL RESOURCE SOURCE
  ResourceShareStatus: PENDING ACTIVE FAILED DELETING DELETED
  Tag: key value
  TagFilter: tagKey tagValues
noEffect:
  Lists have one page:
    GetResourceShareAssociationsRequest: maxResults
    GetResourceSharesRequest: maxResults
    ListResourcesRequest: maxResults
  hsmlab has no organizations, so any account can be a principal:
    CreateResourceShareRequest: allowExternalPrincipals resourceShareConfiguration
  A share has the default permission of its resource type:
    CreateResourceShareRequest: permissionArns permissionTemplateParameters
    GetResourceSharesRequest: permissionArn permissionVersion
  A repeated request has the same result anyway:
    AssociateResourceShareRequest: clientToken
    DeleteResourceShareRequest: clientToken
    DisassociateResourceShareRequest: clientToken
  SDKs send a token by default, but a repeated request creates a second share:
    CreateResourceShareRequest: clientToken
alwaysReturned:
  ResourceShare: resourceShareArn name owningAccountId allowExternalPrincipals status creationTime lastUpdatedTime
