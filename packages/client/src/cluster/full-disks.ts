import type { Cluster } from '../state.ts'
import { askMemberships } from './bootstrap.ts'

/** The pause between two questions, in milliseconds. */
const PAUSE_MILLIS = 200

/**
 * An HSM with a full disk stops, so it cannot say why. While one is silent, the client asks the controller. Only a client
 * whose refusals are shown to people does that.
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
