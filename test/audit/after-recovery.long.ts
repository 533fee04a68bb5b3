/** Runs the cases of request-cases.ts, and then moves the state to other HSMs. The audit must be that of a calm run. */
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import test from 'ava'
import { hsmsOf } from '../support/cluster.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'
import { auditRounds, inject, sdkOptions } from './under-faults/rounds.ts'

const startRound = auditRounds(sharedOwner(test))

test.serial('a reset, the replacement of each HSM and a clone change no verdict of the audit', async (t) => {
  const round = await startRound(t)
  if (round === undefined) return
  const { instance, run, check } = round
  await run()
  await check()
  for (const { hsmId } of await hsmsOf(instance)) {
    await inject(instance, 'replace-hsm')
    t.false((await hsmsOf(instance)).some((hsm) => hsm.hsmId === hsmId))
    await check()
  }

  const aws = new CloudHSMV2(sdkOptions(instance))
  t.teardown(() => aws.destroy())
  const { HsmType, Mode, SubnetMapping = {} } = (await aws.describeClusters()).Clusters?.[0] ?? {}
  const SourceBackupId = (await aws.describeBackups({ Filters: { states: ['READY'] } })).Backups?.[0]?.BackupId
  const { ClusterId = '' } =
    (await aws.createCluster({ HsmType, Mode, SourceBackupId, SubnetIds: Object.values(SubnetMapping) })).Cluster ?? {}
  const clone = async () => (await aws.describeClusters({ Filters: { clusterIds: [ClusterId] } })).Clusters?.[0]
  await until(clone, (cluster) => cluster?.State === 'ACTIVE')
  const { Hsm } = await aws.createHsm({ ClusterId, AvailabilityZone: Object.keys(SubnetMapping)[0] })
  await until(clone, (cluster) => cluster?.Hsms?.[0]?.State === 'ACTIVE')
  const caused = /invents \S*: change (?:restored|(?:Create|Delete)(?:Cluster|Hsm)) /
  await check({ caused })
  await aws.deleteHsm({ ClusterId, HsmId: Hsm?.HsmId })
  await until(clone, (cluster) => cluster?.Hsms?.length === 0)
  await aws.deleteCluster({ ClusterId })
  await check({ caused })
})

test.serial('a restore of a cluster that has no HSM left changes no verdict of the audit', async (t) => {
  const round = await startRound(t)
  if (round === undefined) return
  const { instance, run, check } = round
  await run()
  const aws = new CloudHSMV2(sdkOptions(instance))
  t.teardown(() => aws.destroy())
  const [ClusterId, hsms] = [instance.clusterId, await hsmsOf(instance)]
  const untilActive = (count: number) =>
    until(
      () => hsmsOf(instance),
      (now) => now.length === count && now.every(({ state }) => state === 'ACTIVE'),
    )
  for (const { hsmId } of hsms) await aws.deleteHsm({ ClusterId, HsmId: hsmId })
  await untilActive(0)
  for (const { availabilityZone } of hsms) await aws.createHsm({ ClusterId, AvailabilityZone: availabilityZone })
  await untilActive(hsms.length)
  await check({ caused: /invents .*(?:change|before) (?:CreateHsm|DeleteHsm|erased|restored)\b/ })
})

test.serial('an HSM that loses its last record keeps its earlier actions in the audit', async (t) => {
  const round = await startRound(t)
  if (round === undefined) return
  await round.run()
  // This session becomes the end of each log.
  t.like(await round.instance.cloudhsmCli(undefined, 'cluster', 'hsm-info'), { status: 0 })
  await inject(round.instance, 'roll-back')
  await round.check({ caused: /^findings lacks (?:\w+ )?unused-key/ })
})
