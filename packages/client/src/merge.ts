/** Pure functions that merge the views of several HSMs. They need no connection. */
export { agreed, mergeUsers } from './application/merge-users.ts'

export type { ClusterUser } from './api.ts'
