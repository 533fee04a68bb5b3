import { ABSENT_MILLIS } from '../limits.ts'
import type { Cluster, Link } from '../state.ts'

/**
 * True if the HSM counts as reachable. After a short silence, requests go to other HSMs, but this HSM still counts for key availability.
 */
export const isReachable = ({ silence }: Link): boolean => silence < ABSENT_MILLIS

export const anyAlive = ({ links }: Cluster): boolean => links.some(({ alive }) => alive)

/** True if an HSM responds, but refuses the client's certificate. */
export const isRefused = ({ links }: Cluster): boolean => links.some(({ refusal }) => refusal !== undefined)

/**
 * True if the HSM has not responded but may still connect: shortly after a start, after it has joined, or after a total network failure.
 */
export const mayConnect = ({ awakeSince, now }: Cluster, link: Link): boolean =>
  !isReachable(link) &&
  link.refusal === undefined &&
  !(link.attempted && now - Math.max(awakeSince, link.joinedAt) >= ABSENT_MILLIS)

/** True if every silent HSM has had enough time to connect. */
export const isReachSettled = (cluster: Cluster): boolean =>
  cluster.links.length > 0 && !cluster.links.some((link) => mayConnect(cluster, link))
