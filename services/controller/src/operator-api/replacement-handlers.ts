import * as E from 'fp-ts/lib/Either.js'
import type { HsmId } from '@hsmlab/domain'
import { allClusters, successorOf } from '@hsmlab/domain/cluster'
import type { ControllerHandle } from '@hsmlab/operator-api'
import type { Controller } from '../controller.ts'
import type { ControllerRefusal } from '../refusal.ts'

const notReplaced = (hsmId: HsmId, why: string) =>
  E.left({ code: 'HsmNotReplaced', message: `${hsmId} cannot be replaced: ${why}` })

const reasonOf = (refusal: ControllerRefusal): string => {
  if (refusal._tag === 'ClusterStateForbids')
    return `its cluster is ${refusal.state}. Wait until the cluster is ACTIVE.`
  if (refusal._tag === 'HsmStateForbids') return `it is ${refusal.state}. Choose an ACTIVE HSM from hsmlab status.`
  if (refusal._tag === 'SubnetFull') return `${refusal.subnetId} has no free address. Delete an HSM in that subnet.`
  return `the controller refused with ${refusal._tag}. hsmlab status shows the HSMs and any problems.`
}

/** The controller's side of the fault `replace-hsm`. */
export const replacementHandlers = (
  controller: Controller,
): Pick<ControllerHandle, 'replaceHsm' | 'hsmReplacement'> => {
  const clusterOf = (hsmId: HsmId) =>
    allClusters(controller.state().plane).find(({ hsms, gone }) => hsmId in hsms || hsmId in gone)

  const hsmReplacement: ControllerHandle['hsmReplacement'] = async ({ hsmId }) => {
    const cluster = clusterOf(hsmId)
    const successor = cluster && successorOf(cluster, hsmId)
    if (cluster === undefined || successor === undefined) return notReplaced(hsmId, 'the new HSM was deleted.')
    const { availabilityZone, eniIp } = successor.place
    const isComplete = !(hsmId in cluster.hsms) && successor.state !== 'CREATE_IN_PROGRESS'
    const stage = isComplete ? 'complete' : controller.isDelayed(successor) ? 'delayed' : 'running'
    return E.right({ successor: { hsmId: successor.hsmId, availabilityZone, eniIp }, stage })
  }

  return {
    hsmReplacement,
    replaceHsm: async ({ hsmId }) => {
      const cluster = clusterOf(hsmId)
      if (cluster === undefined) return notReplaced(hsmId, 'no cluster has it. hsmlab status lists the HSMs.')
      const started = await controller.retireHsm(cluster.clusterId, hsmId)
      return E.isLeft(started) ? notReplaced(hsmId, reasonOf(started.left)) : hsmReplacement({ hsmId })
    },
  }
}
