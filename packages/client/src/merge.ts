/** Pure functions that merge the views of several HSMs. They need no connection. */
export { consensusOf, mergeUsers } from './application/merge-users.ts'

export type { ClusterUser } from './api.ts'
