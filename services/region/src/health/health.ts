import type { KnownCluster, LogProblem } from '@hsmlab/operator-api'

/** The inputs of `/health` besides the clusters. */
export type HealthOptions = Readonly<{
  /** hsmlab was started without a cluster (`up --empty`), so it is ready as soon as it responds. */
  isEmpty?: boolean | undefined
  /** The Region of the example on the page at `/`. */
  homeRegion?: string | undefined
  /** Whether clusters are still being created or connected. */
  isStarting?: (() => boolean) | undefined
}>

/** `stopped`: the ids of the AWS services whose log is damaged. */
export type LogHealth = Readonly<{ problems: ReadonlyArray<LogProblem>; stopped: ReadonlyArray<string> }>

/** `missing` explains why keys cannot be created yet. It is `undefined` when hsmlab is ready. */
export type Health = Readonly<{ missing: string | undefined; clusters: ReadonlyArray<KnownCluster> }>

/** A token key must exist on two HSMs before it can be used ("Key synchronization and durability settings"). */
const SERVING_MIN = 2

const IN_USE = new Set(['ACTIVE', 'DEGRADED', 'UPDATE_IN_PROGRESS', 'MODIFY_IN_PROGRESS', 'ROLLBACK_IN_PROGRESS'])

const missingOf = ({ clusterId, state, hsmsServing }: KnownCluster, wasReady: boolean): string | undefined => {
  // A user who is created while the first HSMs are being added would be permanently missing on some of them.
  if (!IN_USE.has(state) || (!wasReady && state === 'UPDATE_IN_PROGRESS')) {
    return `Cluster ${clusterId} is ${state}, not ACTIVE.`
  }
  if (hsmsServing >= SERVING_MIN) return undefined
  return `Cluster ${clusterId} has ${hsmsServing} HSM(s) that serve clients. To create keys, ${SERVING_MIN} are needed.`
}

/** Once the cluster has been ready (`wasReady`), adding HSMs does not change its readiness. */
export const healthOf = (
  known: ReadonlyArray<KnownCluster>,
  { isEmpty, isStarting }: HealthOptions = {},
  wasReady = false,
): Health => {
  const clusters = known.filter(({ state }) => state !== 'DELETED')
  if (isEmpty === true) return { missing: undefined, clusters }
  const missing = clusters.map((cluster) => missingOf(cluster, wasReady))
  if (isStarting?.() === true) return { missing: missing.find(Boolean) ?? 'hsmlab is starting.', clusters }
  return { missing: missing.includes(undefined) ? undefined : (missing[0] ?? 'There is no cluster.'), clusters }
}
