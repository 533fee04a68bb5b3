import * as E from 'fp-ts/lib/Either.js'
import { allClusters, canonicalControlPlane, type Cluster, hsmsOf, stateOf } from '@hsmlab/domain/cluster'
import type { Controller } from '@hsmlab/controller'
import type { LogProblem, ShownCluster } from '@hsmlab/protocol/local'
import type { ControllerHandle } from './parts.ts'
import { readStore } from './read-store.ts'

const shown =
  ({ showsTransitions }: Controller) =>
  (cluster: Cluster): ShownCluster => ({
    clusterId: cluster.clusterId,
    state: stateOf(cluster, showsTransitions),
    hsmType: cluster.hsmType,
    mode: cluster.mode,
    availabilityZones: cluster.subnets.map(({ availabilityZone }) => availabilityZone),
    hsms: hsmsOf(cluster).map(({ hsmId, state, stateMessage, place }) => ({
      hsmId,
      state,
      ...(stateMessage !== undefined && { stateMessage }),
      availabilityZone: place.availabilityZone,
      eniIp: place.eniIp,
    })),
  })

/** The controller of this process. `loseFeed` rejects if the feed cannot be deleted. */
export const localController = (controller: Controller, loseFeed: () => Promise<void>): ControllerHandle => ({
  clusters: async () => {
    const { plane, position } = controller.state()
    const clusters = allClusters(plane).filter(({ phase }) => phase !== 'DELETED')
    return {
      position,
      clusters: clusters.map(controller.shown).map(shown(controller)),
      problems: controller.problems(),
    }
  },
  customerCa: async (clusterId) => {
    const certificate = allClusters(controller.state().plane).find((each) => each.clusterId === clusterId)?.trustAnchor
    return E.right(certificate === undefined ? {} : { certificate })
  },
  logs: async () => [{ log: 'controller', length: controller.store.durableHead().revision }],
  readLog: (_log, from, to, visit) => readStore(controller.store, from, to, visit),
  liveState: async () => {
    const { plane, position } = controller.state()
    return E.right({ length: position, state: canonicalControlPlane(plane) })
  },
  loseFeed: async () => {
    try {
      return E.right(await loseFeed())
    } catch (cause) {
      return E.left({ code: 'FeedNotLost', message: `The feed could not be deleted: ${String(cause)}.` })
    }
  },
})

/** A controller that could not start, because its log is damaged. */
export const stoppedController = (problem: LogProblem): ControllerHandle => {
  const refuse = async () => E.left({ code: 'LogDamaged', message: problem.message })
  return {
    clusters: async () => ({ position: 0, clusters: [], problems: [problem] }),
    logs: async () => [{ log: problem.log, length: 0 }],
    readLog: refuse,
    liveState: refuse,
    customerCa: refuse,
    loseFeed: refuse,
  }
}
