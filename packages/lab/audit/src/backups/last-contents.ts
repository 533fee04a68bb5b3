import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { controllerFold } from '@hsmlab/controller'
import type { ClusterId } from '@hsmlab/domain'
import { servingHsmIds } from '@hsmlab/domain/cluster'
import { copyHsmState, type HsmState } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { hasContents } from '../diff/cluster-items.ts'
import type { Item } from '../diff/item.ts'
import type { Logs } from '../logs/log-source.ts'
import { withLogs } from '../open/with-logs.ts'
import { foldLog, hsmFold } from '../replay/fold.ts'
import { contentItems } from './backup-contents.ts'

const unreadable = (log: string) => E.left({ code: 'LogUnavailable', message: `The log of ${log} cannot be read.` })

/** The merged content that the HSMs of a cluster had at their end. It covers each HSM that has served since `cloneId` was created. */
export const lastContentsIn = async (
  { sources }: Logs,
  clusterId: ClusterId,
  cloneId: ClusterId,
): AsyncResult<ReadonlyArray<Item>> => {
  const hsmIds = new Set<string>()
  const evolve: typeof controllerFold.evolve = (before, fact) => {
    const plane = controllerFold.evolve(before, fact)
    const cluster = plane.clusters[cloneId] && plane.clusters[clusterId]
    for (const hsmId of cluster === undefined ? [] : servingHsmIds(cluster)) hsmIds.add(hsmId)
    return plane
  }
  const controller = sources.find(({ log }) => log === 'controller')
  if (controller === undefined || E.isLeft(await foldLog({ ...controllerFold, evolve }, controller)))
    return unreadable('the controller')
  const states: HsmState[] = []
  const keep: typeof hsmFold.evolve = (state, fact) => {
    if (fact.event.type === 'HsmZeroized') states.push(copyHsmState(state))
    return hsmFold.evolve(state, fact)
  }
  for (const hsmId of hsmIds) {
    const source = sources.find(({ log }) => log === hsmId)
    const folded = source && (await foldLog({ ...hsmFold, evolve: keep }, source))
    if (folded === undefined || E.isLeft(folded)) return unreadable(hsmId)
    states.push(folded.right.state)
  }
  return E.right(hsmIds.size === 0 ? [] : contentItems(states.filter(hasContents)))
}

/** Like `lastContentsIn`, for an instance. The result is empty if the cluster had no HSM. */
export const lastContents = (instance: InstanceAddress, clusterId: ClusterId, cloneId: ClusterId) =>
  withLogs(instance, (logs) => lastContentsIn(logs, clusterId, cloneId))
