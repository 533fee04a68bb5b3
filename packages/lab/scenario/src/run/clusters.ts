import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { defaultVpc, homeZonesOf } from '@hsmlab/domain/cluster'
import { type AwsApiClient, type DescribedCluster, restoreBackup } from '@hsmlab/instance'
import { READY_MADE } from '@hsmlab/instance/facts'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'

type Clusters = Pick<
  RunningInstance,
  'cluster' | 'createCluster' | 'createHsm' | 'deleteHsm' | 'deleteCluster' | 'restoreCluster'
>

type Backup = Readonly<{ BackupId: string; CreateTimestamp: number }>

const TIMEOUT_MILLIS = 60_000
const POLL_MILLIS = 100

const refused = (message: string): E.Either<Problem, never> => E.left({ code: 'AwsRefused', message })

/** The scenario actions on clusters, implemented with the AWS API. */
export const awsClusters = (
  api: AwsApiClient,
  address: InstanceAddress,
  region: string,
  status: RunningInstance['status'],
): Clusters => {
  const { subnets } = defaultVpc({ account: READY_MADE.account, region }, homeZonesOf(region))
  const subnetIds = subnets.map(({ subnetId }) => subnetId)

  /** A refusal begins with AWS's error code, by which a step decides whether to retry. */
  const ask = async (operation: string, input: object): AsyncResult<Readonly<Record<string, unknown>>> => {
    const answer = await api.ask('cloudhsm', operation, input)
    return E.isLeft(answer) ? refused(`${answer.left.code}: ${operation}: ${answer.left.message}`) : answer
  }

  /** The cluster that clients use. */
  const first = async (): AsyncResult<DescribedCluster> => {
    const described = await ask('DescribeClusters', {})
    if (E.isLeft(described)) return described
    const clusters = described.right['Clusters'] as ReadonlyArray<DescribedCluster>
    const living = clusters.filter(({ State }) => !State.startsWith('DELETE'))
    const used = living.length > 1 ? await status() : undefined
    if (used !== undefined && E.isLeft(used)) return used
    const cluster = living.find(({ ClusterId }) => ClusterId === used?.right.clusters[0]?.clusterId) ?? living[0]
    return cluster === undefined ? refused('There is no cluster') : E.right(cluster)
  }

  /** Resolves when the first cluster satisfies `wanted`. */
  const until = async (what: string, wanted: (cluster: DescribedCluster) => boolean): AsyncResult<DescribedCluster> => {
    const end = performance.now() + TIMEOUT_MILLIS
    while (performance.now() < end) {
      const cluster = await first()
      if (E.isRight(cluster) && wanted(cluster.right)) return cluster
      await after(POLL_MILLIS)
    }
    return refused(`${what} took too long`)
  }

  const onFirst = async (operation: string, input: object): AsyncResult<unknown> => {
    const cluster = await first()
    return E.isLeft(cluster) ? cluster : ask(operation, { ClusterId: cluster.right.ClusterId, ...input })
  }

  const newestBackup = async (before: Date): AsyncResult<Backup> => {
    const listed = await ask('DescribeBackups', { Filters: { states: ['READY'] } })
    if (E.isLeft(listed)) return listed
    const backups = listed.right['Backups'] as ReadonlyArray<Backup>
    const backup = backups.find(({ CreateTimestamp }) => CreateTimestamp * 1000 < before.getTime())
    return backup === undefined ? refused(`There is no backup from before ${before.toISOString()}`) : E.right(backup)
  }

  return {
    cluster: async () => {
      const cluster = await first()
      if (E.isLeft(cluster)) return cluster
      const { ClusterId: clusterId } = cluster.right
      const ca = await withControl(address, ({ call }) => call('customerCa', { clusterId }))
      if (E.isLeft(ca)) return ca
      const trustAnchor = ca.right.certificate
      return trustAnchor === undefined
        ? refused(`The CA certificate of ${clusterId} is not there yet`)
        : E.right({ clusterId, trustAnchor })
    },
    createCluster: () =>
      ask('CreateCluster', { HsmType: READY_MADE.hsmType, Mode: READY_MADE.mode, SubnetIds: subnetIds }),
    createHsm: (AvailabilityZone) => onFirst('CreateHsm', { AvailabilityZone }),
    deleteHsm: (HsmId) => onFirst('DeleteHsm', { HsmId }),
    deleteCluster: async () => {
      const cluster = await first()
      if (E.isLeft(cluster)) return cluster
      const { ClusterId, Hsms } = cluster.right
      for (const { HsmId } of Hsms.filter(({ State }) => State !== 'DELETE_IN_PROGRESS')) {
        const deleted = await ask('DeleteHsm', { ClusterId, HsmId })
        if (E.isLeft(deleted)) return deleted
      }
      const emptied = await until('the deletion of the HSMs', (now) => now.Hsms.length === 0)
      return E.isLeft(emptied) ? emptied : ask('DeleteCluster', { ClusterId })
    },
    restoreCluster: async (before) => {
      const backup = await newestBackup(before)
      if (E.isLeft(backup)) return backup
      return restoreBackup({ instance: address, backup: backup.right.BackupId, environment: process.env })
    },
  }
}
