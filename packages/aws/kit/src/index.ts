export { canonicalText, sortedEntries } from './canonical.ts'
export { type Client, type KmsClient, kmsClient, present, typedClient } from './client.ts'
export { type DecisionResult, decisions, type ServiceLog, serviceOn } from './frame/decisions.ts'
export {
  type Dependant,
  derivedKey,
  type Ending,
  foldOf,
  type HasCallService,
  logMacKey,
  type Opening,
  type RunningService,
  type ServiceDefinition,
  type ServiceEnv,
} from './frame/definition.ts'
export type { DueRunner, DueTasks } from './frame/due-work.ts'
export { type OpenService, openService, openServiceLog, openServiceOn, stoppable } from './frame/open-service.ts'
export { groupOf, type Index, type IndexEntry, itemsIn, putIndexed, scopeOf } from './indexes.ts'
export {
  filteredListing,
  type Listing,
  listingOf,
  mergedListing,
  numberKey,
  type Page,
  pageOf,
  smallListing,
  takePage,
} from './paging.ts'
export { type SortedMap, sortedMap } from './sorted-map.ts'
export {
  type AwsTag,
  creationAsks,
  exceedsTagLimit,
  fromAwsTags,
  isReservedTagKey,
  TAG_KEY_LENGTH_MAX,
  TAG_VALUE_LENGTH_MAX,
  tagFaults,
  toAwsTags,
} from './tags.ts'
export { decodeToken, encodeToken } from './tokens.ts'
