import * as E from 'fp-ts/lib/Either.js'
import { CLOUDHSM_NAMESPACE, type Gauge, MONITORING_SESSIONS } from '@hsmlab/aws-cloudwatch'
import { coalesced } from '@hsmlab/base'
import { CLOUDWATCH_NAMES } from '@hsmlab/controller'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { type Clock, inTime, type Strictness } from '@hsmlab/ports'
import type { ControllerSide } from '../controller-side.ts'

const TIMEOUT_MILLIS = 1000

/** The metrics of `AWS/CloudHSM`, from the controller's view of the HSMs. While the controller is unreachable they have no data points. */
export const hsmGauges = (
  clock: Clock,
  controller: ControllerSide,
  strictness: Strictness,
): (() => Promise<ReadonlyArray<Gauge>>) => {
  const owners = new Map<string, AccountRegion>()
  const countedReplacements = new Set<string>()
  const read = async (): Promise<ReadonlyArray<Gauge>> => {
    const values = (await controller.metrics()).flatMap(({ name: exported, samples }) => {
      const name = CLOUDWATCH_NAMES.get(exported)
      if (name === undefined) return []
      const added = name === 'HsmSessionCount' && strictness.enforces('idle-sessions') ? MONITORING_SESSIONS : 0
      return samples.map(({ labels, value }) => ({
        name,
        value: value + added,
        clusterId: labels['cluster_id'] ?? '',
        hsmId: labels['hsm_id'] ?? '',
        isReplaced: 'replaced' in labels,
      }))
    })
    if (values.some(({ clusterId }) => !owners.has(clusterId))) {
      // If the controller is unreachable, clusters with an unknown owner get no data point until the next reading.
      const seen = await controller.view()
      for (const { clusterId, account, region } of E.isLeft(seen) ? [] : seen.right.clusters)
        owners.set(clusterId, { account, region })
    }
    return values.flatMap(({ name, value, clusterId, hsmId, isReplaced }): ReadonlyArray<Gauge> => {
      const owner = owners.get(clusterId)
      if (owner === undefined || countedReplacements.has(hsmId)) return []
      if (isReplaced) countedReplacements.add(hsmId)
      const ofRegion = { ...owner, namespace: CLOUDHSM_NAMESPACE, name, dimensions: [], unit: 'None' }
      const ofCluster = { ...ofRegion, dimensions: [{ Name: 'ClusterId', Value: clusterId }] }
      const ofHsm = { ...ofRegion, dimensions: [...ofCluster.dimensions, { Name: 'HsmId', Value: hsmId }] }
      const byRegion = { ...ofRegion, dimensions: [{ Name: 'Region', Value: owner.region }] }
      const kind = isReplaced ? 'once' : name === 'HsmUnhealthy' ? 'peak' : undefined
      return [{ of: [ofHsm, ofCluster, ofRegion, byRegion], value, kind }]
    })
  }
  const readInTurn = coalesced(read)
  return async () => (await inTime(clock, TIMEOUT_MILLIS, readInTurn())) ?? []
}
