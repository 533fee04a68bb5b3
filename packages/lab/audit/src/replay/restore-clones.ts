/**
 * `hsmlab backup restore` works through a clone of the backup. The clone of `--key`, and that of a `--replace` that was undone, is deleted
 * again. The logs keep it, but the views leave out its creation, its content and its removal. They still show what somebody did in it.
 */

import * as E from 'fp-ts/lib/Either.js'
import {
  allClusters,
  type Cluster,
  type ControlPlane,
  decodeControlFact,
  emptyControlPlane,
  evolveControl,
  isClone,
  PROGRESS_TAGS,
} from '@hsmlab/domain/cluster'
import type { Logs } from '../logs/log-source.ts'
import { readDecoded } from '../logs/scan-log.ts'

/** A replacement that has passed its point of no return does not count, because programs may have used it. */
export const isRemovedClone = (cluster: Cluster): boolean =>
  cluster.phase === 'DELETED' &&
  cluster.source !== undefined &&
  isClone(cluster) &&
  cluster.tags.every(({ key }) => key !== PROGRESS_TAGS.final)

export const shownClusters = (plane: ControlPlane): ReadonlyArray<Cluster> =>
  allClusters(plane).filter((cluster) => !isRemovedClone(cluster))

/** The removed clones, by their own ids and by those of their HSMs. */
export type RemovedClones = ReadonlyMap<string, Cluster>

export const removedClonesOf = (plane: ControlPlane): RemovedClones =>
  new Map(
    allClusters(plane)
      .filter(isRemovedClone)
      .flatMap((clone) => [clone.clusterId, ...Object.keys(clone.gone)].map((id) => [id, clone] as const)),
  )

/** Reads the controller's log up to `endMicros` on the Region's clock. */
export const removedClonesIn = async ({ sources }: Logs, endMicros = Infinity): Promise<RemovedClones> => {
  const controller = sources.find(({ log }) => log === 'controller')
  let plane = emptyControlPlane
  // After a failure, later clones are shown like other clusters.
  if (controller !== undefined)
    void (await readDecoded(controller, decodeControlFact, (_position, fact) => {
      if (E.isLeft(fact) || fact.right.at > endMicros) return false
      plane = evolveControl(plane, fact.right)
      return true
    }))
  return removedClonesOf(plane)
}
