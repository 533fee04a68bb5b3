import * as E from 'fp-ts/lib/Either.js'
import { type ControlPlane, type Hsm, hsmsOf } from './cluster.ts'
import { decideCreateCluster } from './decide-create-cluster.ts'
import { decideCreateHsm, decideRetireHsm } from './decide-create-hsm.ts'
import { decideChangeHsmType } from './decide-type-change.ts'
import { type Decision, facts, findCluster, forbids, type Limits } from './decision.ts'
import type * as M from './messages.ts'
import { isChangingForward } from './type-change.ts'

type RequestOf<Type extends M.ClusterRequest['type']> = Extract<M.ClusterRequest, { type: Type }>

/** The handler has already verified the certificates. This checks only that the cluster is ready for them. */
const initialize = (command: RequestOf<'InitializeCluster'>, plane: ControlPlane): Decision => {
  const { at, clusterId, certificate, trustAnchor } = command
  const found = findCluster(plane, command)
  if (E.isLeft(found)) return found
  const { phase, identity, hsms } = found.right
  if (phase !== 'UNINITIALIZED') return forbids(found.right, 'InitializeCluster')
  const isUp = identity !== undefined && hsms[identity.hsmId]?.state === 'ACTIVE'
  if (!isUp) return E.left({ _tag: 'ClusterHasNoHsm', clusterId })
  return facts(at, { type: 'ClusterInitializationStarted', clusterId, certificate, trustAnchor })
}

const matches = (which: M.HsmReference, { hsmId, place }: Hsm): boolean => {
  switch (which.by) {
    case 'HsmId':
      return hsmId === which.value
    case 'EniId':
      return place.eniId === which.value
    case 'EniIp':
      return place.eniIp === which.value
  }
}

/**
 * Deletion is refused for an HSM that is already being deleted, during the initialization, and during a type change. It is allowed during a
 * rollback, so that a cluster whose rollback is blocked can still be deleted.
 */
const deleteHsm = (command: RequestOf<'DeleteHsm'>, plane: ControlPlane): Decision => {
  const { at, clusterId, which } = command
  const found = findCluster(plane, command)
  if (E.isLeft(found)) return found
  const hsm = hsmsOf(found.right).find((candidate) => matches(which, candidate))
  if (hsm === undefined) return E.left({ _tag: 'HsmNotFound', clusterId, which })
  if (hsm.state === 'DELETE_IN_PROGRESS') {
    return E.left({ _tag: 'HsmStateForbids', hsmId: hsm.hsmId, state: hsm.state })
  }
  const mustStay = found.right.phase === 'INITIALIZE_IN_PROGRESS' || isChangingForward(found.right)
  if (mustStay) return forbids(found.right, 'DeleteHsm')
  return facts(at, { type: 'HsmDeletionStarted', clusterId, hsmId: hsm.hsmId })
}

const deleteCluster = (command: RequestOf<'DeleteCluster'>, plane: ControlPlane): Decision => {
  const { at, clusterId } = command
  const found = findCluster(plane, command)
  if (E.isLeft(found)) return found
  const count = hsmsOf(found.right).length
  if (count > 0) return E.left({ _tag: 'ClusterHasHsms', clusterId, count })
  const { phase } = found.right
  if (phase === 'DELETE_IN_PROGRESS' || phase === 'CREATE_IN_PROGRESS') return forbids(found.right, 'DeleteCluster')
  return facts(at, { type: 'ClusterDeletionStarted', clusterId })
}

export const decideRequest = (command: M.ClusterRequest, plane: ControlPlane, limits: Limits): Decision => {
  switch (command.type) {
    case 'CreateCluster':
      return decideCreateCluster(command, plane, limits)
    case 'CreateHsm':
      return decideCreateHsm(command, plane, limits)
    case 'InitializeCluster':
      return initialize(command, plane)
    case 'DeleteHsm':
      return deleteHsm(command, plane)
    case 'RetireHsm':
      return decideRetireHsm(command, plane)
    case 'DeleteCluster':
      return deleteCluster(command, plane)
    case 'ChangeHsmType':
      return decideChangeHsmType(command, plane)
  }
}
