import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import {
  backupArn,
  type BackupReference,
  type Cluster,
  type ClusterCommand,
  type ClusterRejection,
  type ControlPlane,
  findBackup,
  hasContent,
  type HsmReference,
  hsmsOf,
  restorableFrom,
  rollbackBackup,
  type AccountRegion,
} from '@hsmlab/domain/cluster'
import type { ClusterId, HsmId } from '@hsmlab/domain'
import type { StoredBackup } from './backups.ts'
import type { Controller } from './controller.ts'
import type { ControllerEnv } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import type { HsmNodes } from './hsm-nodes.ts'
import type { ControllerNetworks } from './networks.ts'
import { drawClusterId, drawEniId, drawHsmId, drawLane, drawSecurityGroup } from './draw-ids.ts'
import type { ControllerRefusal, ControllerUnavailable } from './refusal.ts'
import type { Sightings } from './sightings.ts'
import type { Vault } from './vault.ts'

/** API Reference: BackupRetentionPolicy. */
const RETENTION_DAYS_DEFAULT = 90
/** The number of attempts to generate unused ids. Collisions are rare: ids have 55 bits, and lanes have 24. */
const DRAWS_MAX = 8

const isDrawnBefore = (refusal: ClusterRejection | ControllerUnavailable): boolean =>
  refusal._tag === 'IdTaken' || refusal._tag === 'LaneTaken'

const clusterIn = (plane: ControlPlane, clusterId: ClusterId): Cluster => {
  const cluster = plane.clusters[clusterId]
  invariant(cluster !== undefined, 'the log has a cluster for every command that it accepted')
  return cluster
}

const hsmMatching = ({ hsms }: Cluster, { by, value }: HsmReference): HsmId | undefined => {
  const matching = Object.values(hsms).find(({ hsmId, place }) => {
    if (by === 'HsmId') return hsmId === value
    return by === 'EniId' ? place.eniId === value : place.eniIp === value
  })
  return matching?.hsmId
}

type Requests = Pick<
  Controller,
  'createCluster' | 'createHsm' | 'initializeCluster' | 'deleteHsm' | 'retireHsm' | 'deleteCluster' | 'changeHsmType'
>

/** Turns API requests into commands: generates ids, verifies certificates and adds the time. */
export const controllerRequests = (
  { clock, random, certificates }: Pick<ControllerEnv, 'clock' | 'random' | 'certificates'>,
  log: ControllerLog,
  vault: Vault,
  { vpcOf, sharedThroughRam }: Pick<ControllerNetworks, 'vpcOf' | 'sharedThroughRam'>,
  { of: sight }: Pick<Sightings, 'of'>,
  hsmNodes: Pick<HsmNodes, 'canHave' | 'have'>,
): Requests => {
  /**
   * Refuses a command whose backup cannot be read from the vault. The check is skipped if the decider refuses the command anyway, so that
   * the customer gets the decider's reason.
   */
  const proveBackup = async (
    command: ClusterCommand,
    backupFor: () => StoredBackup | undefined,
  ): Promise<E.Either<ControllerRefusal, void>> => {
    const backup = E.isRight(log.probe(command)) ? backupFor() : undefined
    const read = backup === undefined ? E.right(undefined) : await vault.get(backup)
    if (E.isRight(read)) return E.right(undefined)
    return E.left(read.left._tag === 'BackupDamaged' ? read.left : { _tag: 'ControllerUnavailable' })
  }

  /** The backup for the first HSM of a cluster without content. */
  const beginningOf = (clusterId: ClusterId): StoredBackup | undefined => {
    const cluster = clusterIn(log.speculative(), clusterId)
    return hsmsOf(cluster).some(hasContent) ? undefined : restorableFrom(cluster)
  }

  /** The backup for a cluster's return to its old HSM type. It must be readable before the first HSM is replaced. */
  const rollbackBackupOf = (clusterId: ClusterId, hsmType: string): StoredBackup | undefined => {
    const cluster = clusterIn(log.speculative(), clusterId)
    const isRollback = cluster.typeChange?.from === hsmType && hsmsOf(cluster).length > 0
    return isRollback ? rollbackBackup(cluster) : undefined
  }

  const sourceOf = ({ account }: AccountRegion, source: BackupReference | undefined) => {
    if (source === undefined) return undefined
    const { backupId, owner } = source
    const isSharedThroughRam = owner !== undefined && sharedThroughRam(backupArn({ ...owner, backupId }), account)
    return { ...source, isSharedThroughRam }
  }

  /** Submits a command with random ids, and retries with new ones if an id or lane is already in use. */
  const submitDrawn = async (draw: () => ClusterCommand) => {
    let submitted = await log.submit(draw())
    for (let i = 1; i < DRAWS_MAX && E.isLeft(submitted) && isDrawnBefore(submitted.left); i++) {
      submitted = await log.submit(draw())
    }
    return submitted
  }

  return {
    createCluster: async (accountRegion, request) => {
      const vpc = vpcOf(accountRegion, request.subnetIds)
      if (E.isLeft(vpc)) return vpc
      const zones = vpc.right.subnets.filter(({ subnetId }) => request.subnetIds.includes(subnetId))
      const [first] = zones
      if (first !== undefined && !zones.some(({ availabilityZone }) => hsmNodes.canHave(availabilityZone))) {
        return E.left({ _tag: 'ZoneWithoutHsmNode', availabilityZone: first.availabilityZone })
      }
      let clusterId: ClusterId | undefined
      const source = sourceOf(accountRegion, request.source)
      const draw = (): ClusterCommand => ({
        type: 'CreateCluster',
        at: log.now(),
        ...accountRegion,
        clusterId: (clusterId = drawClusterId(random)),
        hsmType: request.hsmType,
        mode: request.mode,
        networkType: request.networkType ?? 'IPV4',
        subnetIds: request.subnetIds,
        backupRetentionDays: request.backupRetentionDays ?? RETENTION_DAYS_DEFAULT,
        tags: request.tags ?? [],
        securityGroup: drawSecurityGroup(random),
        vpc: vpc.right,
        source,
      })
      if (source !== undefined) {
        const proven = await proveBackup(draw(), () => findBackup(log.speculative(), source.backupId))
        if (E.isLeft(proven)) return proven
      }
      const submitted = await submitDrawn(draw)
      invariant(clusterId !== undefined, 'an id was drawn')
      return E.isLeft(submitted) ? submitted : E.right(clusterIn(submitted.right, clusterId))
    },
    createHsm: async (accountRegion, { clusterId, availabilityZone, ipAddress }) => {
      let hsmId: HsmId | undefined
      const draw = (): ClusterCommand => ({
        type: 'CreateHsm',
        at: log.now(),
        ...accountRegion,
        clusterId,
        hsmId: (hsmId = drawHsmId(random)),
        eniId: drawEniId(random),
        lane: drawLane(random),
        availabilityZone,
        ipAddress,
      })
      const command = draw()
      const proven = await proveBackup(command, () => beginningOf(clusterId))
      if (E.isLeft(proven)) return proven
      const probed = log.probe(command)
      if (E.isLeft(probed) && !isDrawnBefore(probed.left)) return probed
      const ready = await hsmNodes.have(availabilityZone)
      if (E.isLeft(ready)) return ready
      const submitted = await submitDrawn(draw)
      invariant(hsmId !== undefined, 'an id was drawn')
      return E.isLeft(submitted) ? submitted : E.right({ cluster: clusterIn(submitted.right, clusterId), hsmId })
    },
    initializeCluster: async (
      accountRegion,
      { clusterId, signedCert, trustAnchor },
    ): Promise<E.Either<ControllerRefusal, Cluster>> => {
      const at = log.now()
      const command = {
        type: 'InitializeCluster',
        at,
        ...accountRegion,
        clusterId,
        certificate: signedCert,
        trustAnchor,
      } as const
      const probed = log.probe(command)
      if (E.isLeft(probed)) return probed
      const csr = clusterIn(log.speculative(), clusterId).identity?.certificates.clusterCsr ?? ''
      const verified = certificates.verifyClusterCertificate(signedCert, trustAnchor, csr, clock.wallMicros())
      if (E.isLeft(verified)) return verified
      const submitted = await log.submit(command)
      return E.isLeft(submitted) ? submitted : E.right(clusterIn(submitted.right, clusterId))
    },
    deleteHsm: async (accountRegion, { clusterId, which }) => {
      const submitted = await log.submit({
        type: 'DeleteHsm',
        at: log.now(),
        ...accountRegion,
        clusterId,
        which,
      })
      if (E.isLeft(submitted)) return submitted
      const hsmId = hsmMatching(clusterIn(submitted.right, clusterId), which)
      invariant(hsmId !== undefined, 'an HSM stays on the log while it is being deleted')
      return E.right({ hsmId })
    },
    retireHsm: async (clusterId, hsmId) => {
      const submitted = await submitDrawn(() => ({
        type: 'RetireHsm',
        at: log.now(),
        clusterId,
        hsmId,
        replacementId: drawHsmId(random),
        eniId: drawEniId(random),
        lane: drawLane(random),
      }))
      return E.isLeft(submitted) ? submitted : E.right(clusterIn(submitted.right, clusterId))
    },
    deleteCluster: async (accountRegion, { clusterId }) => {
      const submitted = await log.submit({
        type: 'DeleteCluster',
        at: log.now(),
        ...accountRegion,
        clusterId,
      })
      return E.isLeft(submitted) ? submitted : E.right(clusterIn(submitted.right, clusterId))
    },
    changeHsmType: async (accountRegion, { clusterId, hsmType }) => {
      const hsms = Object.values(log.speculative().clusters[clusterId]?.hsms ?? {})
      const isInUse = hsms.some(({ hsmId }) => (sight(hsmId).description?.served ?? 0) > 0)
      const at = log.now()
      const command = { type: 'ChangeHsmType', at, ...accountRegion, clusterId, hsmType, isInUse } as const
      const proven = await proveBackup(command, () => rollbackBackupOf(clusterId, hsmType))
      if (E.isLeft(proven)) return proven
      const submitted = await log.submit(command)
      return E.isLeft(submitted) ? submitted : E.right(clusterIn(submitted.right, clusterId))
    },
  }
}
