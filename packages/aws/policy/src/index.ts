export { arnOf, iamRegionOf, parseAccountArn, parseArn, partitionOf, withoutPartition } from './arn.ts'
export { keysIn, keysWithoutValue } from './condition-keys.ts'
export {
  applies,
  decide,
  denialText,
  type Grant,
  namesAction,
  type Policies,
  type PolicyRequest,
  type PolicySource,
} from './decide.ts'
export { type PolicyUse, readIamPolicy } from './read-iam-policy.ts'
export { type ConditionKey, KEYS_WITH_VALUE, KEYS_WITHOUT_VALUE } from './key-table.ts'
export { matches } from './pattern.ts'
export { type Policy, PolicyCodec } from './policy.ts'
export { normalName, type Principal } from './principal.ts'
export { isPublicPolicy } from './public-policy.ts'
export { readDocument } from './read-document.ts'
export { byDefault, type ConditionValues, requestContext, tagValues } from './request-context.ts'
export { KeyPolicyCodec, type ResourcePolicy, ResourcePolicyCodec, TrustPolicyCodec } from './resource-policy.ts'
export { publicAddresses } from './public-addresses.ts'
export { type AccessSearch, type Choice, type Sampler, searchAccess } from './search-access.ts'
export { denialReason } from './denial-reason.ts'
