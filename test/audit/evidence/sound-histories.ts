import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import type { ExecutionContext } from 'ava'
import { awsOn } from '../../hosts/folder-hosts.ts'
import { agreement, hsmsOf, succeeds } from '../../support/cluster.ts'
import type { Home } from '../../support/instance.ts'
import { until } from '../../support/until.ts'
import { accusesNothing, exportKey } from './readers.ts'

export const ZONE = 'us-east-1b'

/** Calls of the CloudHSM API that wait for their effect. They use the first cluster by default. */
export const clusterApi = async (t: ExecutionContext, home: Home) => {
  const aws = new CloudHSMV2(await awsOn(home))
  t.teardown(() => aws.destroy())
  const first: string = (await home.status()).clusters[0]!.clusterId
  const describe = async (id = first) => (await aws.describeClusters({ Filters: { clusterIds: [id] } })).Clusters?.[0]
  const untilHsm = (id: string, state: string | undefined, ClusterId = first) =>
    until(
      () => describe(ClusterId),
      (cluster) => cluster?.Hsms?.find(({ HsmId }) => HsmId === id)?.State === state,
    )
  const requestHsm = async (ClusterId = first) =>
    (await aws.createHsm({ ClusterId, AvailabilityZone: ZONE })).Hsm!.HsmId!
  return {
    aws,
    describe,
    untilHsm,
    requestHsm,
    createHsm: async (ClusterId = first) => {
      const id = await requestHsm(ClusterId)
      await untilHsm(id, 'ACTIVE', ClusterId)
      return id
    },
    deleteHsm: async (HsmId: string, ClusterId = first) => {
      await aws.deleteHsm({ ClusterId, HsmId })
      await untilHsm(HsmId, undefined, ClusterId)
    },
    /** The newest backup comes first. */
    backupIds: async (states = ['READY']) =>
      ((await aws.describeBackups({ Filters: { states } })).Backups ?? []).map(({ BackupId }) => BackupId!),
  }
}

type History = (t: ExecutionContext, home: Home) => Promise<void>

const replaceBy =
  (fault: string): History =>
  async (t, home) => {
    const exporter = await exportKey(t, home)
    await succeeds(t, home, 'chaos', fault, exporter, '--yes')
    await until(
      () => hsmsOf(home),
      (hsms) => hsms.every(({ hsmId }) => hsmId !== exporter),
    )
    await agreement(home, 3)
  }

const expireBackups: History = async (t, home) => {
  const { aws, backupIds, describe } = await clusterApi(t, home)
  const before = await backupIds()
  await aws.modifyCluster({
    ClusterId: (await describe())?.ClusterId,
    BackupRetentionPolicy: { Type: 'DAYS', Value: '7' },
  })
  for (let week = 0; week < 2; week++) await succeeds(t, home, 'clock', 'forward', '8d', '--yes')
  await until(
    () => backupIds(['READY', 'PENDING_DELETION']),
    (now) => before.some((id) => !now.includes(id)),
  )
}

/** Histories that destroy no evidence. Each leaves a cluster of three HSMs, so that the next one can follow. */
export const QUICK_HISTORIES: Readonly<Record<string, History>> = {
  'a replaced HSM': replaceBy('replace-hsm'),
  'a zeroized HSM': replaceBy('tamper'),
  'a clone, and the deletion of its HSM and its cluster': async (t, home) => {
    const { aws, describe, backupIds, createHsm, deleteHsm } = await clusterApi(t, home)
    const { HsmType, Mode, SubnetMapping = {} } = (await describe()) ?? {}
    const [SourceBackupId] = await backupIds()
    const { Cluster } = await aws.createCluster({
      HsmType,
      Mode,
      SourceBackupId,
      SubnetIds: Object.values(SubnetMapping),
    })
    const ClusterId = Cluster!.ClusterId!
    await until(
      () => describe(ClusterId),
      (clone) => clone?.State === 'ACTIVE',
    )
    const hsmId = await createHsm(ClusterId)
    await accusesNothing(t, home)
    await deleteHsm(hsmId, ClusterId)
    await aws.deleteCluster({ ClusterId })
    await until(
      () => describe(ClusterId),
      (clone) => (clone?.State ?? 'DELETED') === 'DELETED',
    )
  },
  'copied, deleted and expired backups': async (t, home) => {
    const { aws, backupIds } = await clusterApi(t, home)
    const [BackupId] = await backupIds()
    await aws.copyBackupToRegion({ BackupId, DestinationRegion: 'eu-west-1' })
    await aws.deleteBackup({ BackupId })
    await accusesNothing(t, home)
    await expireBackups(t, home)
  },
}

export const SLOW_HISTORIES: Readonly<Record<string, History>> = {
  'an HSM that was requested and deleted in a dead zone': async (t, home) => {
    const { aws, describe, requestHsm, untilHsm } = await clusterApi(t, home)
    await succeeds(t, home, 'chaos', 'kill-az', ZONE)
    const HsmId = await requestHsm()
    await aws.deleteHsm({ ClusterId: (await describe())?.ClusterId, HsmId })
    await succeeds(t, home, 'chaos', 'heal')
    await untilHsm(HsmId, undefined)
    await agreement(home, 3)
  },
  'an HSM that was deleted while it had no power': async (t, home) => {
    const exporter = await exportKey(t, home)
    const { createHsm, deleteHsm } = await clusterApi(t, home)
    await succeeds(t, home, 'chaos', 'kill-hsm', exporter)
    await deleteHsm(exporter)
    await succeeds(t, home, 'chaos', 'heal')
    await createHsm()
  },
  'HSMs and backups that come and go during the verification': async (t, home) => {
    const { aws, backupIds, createHsm, deleteHsm } = await clusterApi(t, home)
    const progress = { isDone: false }
    const change = async (): Promise<void> => {
      for (let round = 0; round < 4; round++) {
        await deleteHsm(await createHsm())
        await aws.deleteBackup({ BackupId: (await backupIds())[0] })
        await expireBackups(t, home)
      }
    }
    const verify = async (): Promise<void> => {
      while (!progress.isDone) await accusesNothing(t, home)
    }
    await Promise.all([change().finally(() => (progress.isDone = true)), verify()])
  },
}
