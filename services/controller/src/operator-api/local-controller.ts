import * as E from 'fp-ts/lib/Either.js'
import type { CryptoEngine } from '@hsmlab/crypto'
import { allClusters, canonicalControlPlane, type Cluster, hsmsOf, isClone, stateOf } from '@hsmlab/domain/cluster'
import { readStore } from '@hsmlab/event-store'
import {
  type ClusterSummary,
  CONTROLLER_METHODS,
  type ControllerHandle,
  failingApi,
  LOG_EVENT_LIMITS,
  logHandlers,
  type LogOwner,
  type LogProblem,
} from '@hsmlab/operator-api'
import { backupTooLargeText, DELETED_KEYS_HINT } from '@hsmlab/protocol'
import type { Controller } from '../controller.ts'
import { dueWorkHandlers } from './due-work-handlers.ts'
import { replacementHandlers } from './replacement-handlers.ts'

const summaryOf =
  ({ showsTransitions }: Controller) =>
  (cluster: Cluster): ClusterSummary => ({
    clusterId: cluster.clusterId,
    state: stateOf(cluster, showsTransitions),
    hsmType: cluster.hsmType,
    mode: cluster.mode,
    ...(isClone(cluster) && cluster.source && { restoringBackupId: cluster.source.backupId }),
    availabilityZones: cluster.subnets.map(({ availabilityZone }) => availabilityZone),
    hsms: hsmsOf(cluster).map(({ hsmId, state, stateMessage, place }) => ({
      hsmId,
      state,
      ...(stateMessage !== undefined && { stateMessage }),
      availabilityZone: place.availabilityZone,
      eniIp: place.eniIp,
    })),
  })

/** The log of a controller in this process. */
export const controllerLog = (controller: Controller): LogOwner => ({
  logs: async () => [{ log: 'controller', length: controller.store.durableHead().revision }],
  readLog: (log, from, to, visit) => readStore(log, controller.store, from, to, visit, LOG_EVENT_LIMITS),
  liveState: async () => {
    const { plane, position } = controller.state()
    return E.right({ length: position, state: canonicalControlPlane(plane) })
  },
})

/** The API of a controller in this process. `loseFeed` rejects if the feed cannot be deleted. */
export const localController = (
  controller: Controller,
  engine: Pick<CryptoEngine, 'startHash'>,
  loseFeed: () => Promise<void>,
): ControllerHandle => ({
  ...logHandlers(controllerLog(controller), engine),
  ...dueWorkHandlers(controller.dueWork),
  ...replacementHandlers(controller),
  verifyBackups: controller.verifyBackups,
  backUp: async ({ clusterId }) => {
    const taken = await controller.backUp(clusterId)
    if (E.isRight(taken)) return E.right({ backupId: taken.right })
    if (taken.left === 'disk-full') {
      const message = `No backup of ${clusterId} can be stored, because the disk is full. Make room on it, and try again. See: hsmlab status`
      return E.left({ code: 'BackupFailed', message })
    }
    const full = Object.values(controller.state().plane.clusters[clusterId]?.hsms ?? {})
      .map(({ hsmId }) => controller.sighting(hsmId)?.description)
      .find((description) => description?.isBackupTooLarge)
    const message =
      full?.deletedKeys === undefined
        ? `No HSM of ${clusterId} has delivered a backup in time. See: hsmlab status`
        : `${backupTooLargeText(full.deletedKeys)} ${DELETED_KEYS_HINT}`
    return E.left({ code: 'BackupFailed', message })
  },
  backupSettings: async () => {
    const { limits, backupDayMillis: dayMillis } = controller.settings
    return E.right({ clustersMax: limits.clustersPerRegion, hsmsMax: limits.hsmsPerRegion, dayMillis })
  },
  hurry: async ({ clusterId }) => {
    controller.hurry(clusterId)
    return E.right({})
  },
  clusters: async () => {
    const { plane, position } = controller.state()
    const clusters = allClusters(plane).filter(({ phase }) => phase !== 'DELETED')
    return E.right({
      position,
      clusters: clusters.map(controller.viewOf).map(summaryOf(controller)),
      problems: controller.problems(),
    })
  },
  customerCa: async ({ clusterId }) => {
    const certificate = allClusters(controller.state().plane).find((each) => each.clusterId === clusterId)?.trustAnchor
    return E.right(certificate === undefined ? {} : { certificate })
  },
  pollHsms: async () => {
    await controller.refreshAll()
    return E.right({})
  },
  loseFeed: async () => {
    try {
      await loseFeed()
      return E.right({})
    } catch (cause) {
      return E.left({ code: 'FeedNotLost', message: `The feed could not be deleted: ${String(cause)}.` })
    }
  },
})

/** The API of a controller that could not start, because its log is damaged. */
export const stoppedController = (problem: LogProblem): ControllerHandle => ({
  ...failingApi(CONTROLLER_METHODS, { code: 'LogDamaged', message: problem.message }),
  clusters: async () => E.right({ position: 0, clusters: [], problems: [problem] }),
  logs: async () => E.right({ logs: [{ log: problem.log, length: 0 }] }),
})
