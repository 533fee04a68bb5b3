import * as E from 'fp-ts/lib/Either.js'
import { decodeControlFact } from '@hsmlab/domain/cluster'
import { type Logs, removedClonesIn } from '@hsmlab/audit/replay'

/** The cluster of each HSM that ever existed, by HSM id, without the removed clones of restores. */
export const hsmClustersIn = async (logs: Logs): Promise<ReadonlyMap<string, string>> => {
  const clusters = new Map<string, string>()
  const controller = logs.sources.find(({ log }) => log === 'controller')
  // A cached log cannot fail to be read.
  void (await controller?.read(undefined, (_position, payload) => {
    const fact = decodeControlFact(payload)
    if (E.isLeft(fact)) return false
    const { event } = fact.right
    if ('hsmId' in event && 'clusterId' in event) clusters.set(event.hsmId, event.clusterId)
    return true
  }))
  for (const id of (await removedClonesIn(logs)).keys()) clusters.delete(id)
  return clusters
}
