import type { Ask, Call } from '@hsmlab/aws-front'
import type { Tag } from '@hsmlab/domain/cluster'
import { partitionOf } from '@hsmlab/policy'
import { bypassValues, callerValues, type KeyProperties, keyValues } from './key-values.ts'

/** The permissions needed to create a key or replica. They are evaluated in the new key's Region. */
export const asksToCreate = (
  call: Call,
  key: KeyProperties,
  tags: ReadonlyArray<Tag>,
  bypasses: boolean | undefined,
): ReadonlyArray<Ask> => {
  const context = {
    ...callerValues(call),
    ...keyValues(key),
    ...bypassValues(bypasses),
    'aws:RequestedRegion': key.region,
  }
  const create = { action: 'kms:CreateKey', resource: '*', requestTags: tags, resourceTags: tags, context }
  return tags.length === 0 ? [create] : [create, { ...create, action: 'kms:TagResource' }]
}

export const askAboutStores = (operation: string, call: Call): Ask => ({
  action: `kms:${operation}`,
  resource: '*',
  context: callerValues(call),
})

const SERVICE_ROLES = {
  'cks.kms.amazonaws.com': 'AWSServiceRoleForKeyManagementServiceCustomKeyStores',
  'mrk.kms.amazonaws.com': 'AWSServiceRoleForKeyManagementServiceMultiRegionKeys',
}

/** KMS creates a service-linked role for key stores, and one for multi-Region keys. */
export const askForServiceRole = ({ caller }: Call, service: keyof typeof SERVICE_ROLES): Ask => {
  const { account, region } = caller.accountRegion
  return {
    action: 'iam:CreateServiceLinkedRole',
    resource: `arn:${partitionOf(region)}:iam::${account}:role/aws-service-role/${service}/${SERVICE_ROLES[service]}`,
    calledVia: 'kms.amazonaws.com',
    context: { 'iam:AWSServiceName': service },
  }
}
