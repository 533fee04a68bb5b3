import type { Cluster } from '../state.ts'
import { askMemberships } from './bootstrap.ts'

/** The interval between two queries to the controller, in milliseconds. */
const PAUSE_MILLIS = 200

/**
 * An HSM with a full disk stops, so it cannot report the cause itself. While an HSM is unresponsive, the client polls the controller for
 * full disks. Only clients whose errors users see do this.
 */
export const lookForFullDisks = (cluster: Cluster): void => {
  const { env, now, fullDisks, links } = cluster
  if (env.callTracker === undefined || now < fullDisks.askAt) return
  if (links.every(({ alive }) => alive)) fullDisks.hsmIds = []
  else void ask(cluster)
}

const ask = async (cluster: Cluster): Promise<void> => {
  const { fullDisks } = cluster
  fullDisks.askAt = Infinity
  fullDisks.hsmIds = (await askMemberships(cluster))?.fullDisks ?? []
  fullDisks.askAt = cluster.now + PAUSE_MILLIS
}
