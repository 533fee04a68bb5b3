import test from 'ava'
import { faultKind } from '@hsmlab/operator-api'
import { until } from '../support/until.ts'
import { FAULT_CASES, HARMLESS, livedIn, runFaultCase } from './fault-cases.ts'

for (const each of FAULT_CASES)
  test.serial(`${each.fault} names what is lost when ${each.title}`, (t) => runFaultCase(t, each))

test.serial('the other faults of an HSM leave its only copies intact', async (t) => {
  const lab = await livedIn(t, 1)
  await lab.create('only')
  for (const name of HARMLESS) {
    t.is(await lab.chaos(`${name} ${faultKind(name).target === 'hsm' ? lab.id(0) : lab.zone(0)}`), '')
    if (['disk-full', 'disk-error', 'repeating-random'].includes(name))
      await lab.instance.cloudhsmCli({ role: 'crypto-user', pin: 'user1:password1' }, 'key', 'list')
    await lab.chaos('heal')
    const [hsm] = await until(lab.hsmsNow, (hsms) => hsms.every(({ state }) => state === 'ACTIVE'))
    t.deepEqual([hsm?.hsmId, await lab.missing()], [lab.id(0), []], name)
  }
})

test.serial('a fault in a clone names only what that cluster loses', async (t) => {
  const { instance, create, succeeds, hsm, chaos, zone, missing, clusterIds } = await livedIn(t, 1)
  const [original = ''] = await clusterIds()
  await instance.configure('configure-cli', '--cluster-id', original)
  await create('saved')
  const SourceBackupId = await succeeds('create')
  await create('only')
  const [{ HsmType, Mode, SubnetMapping = {} } = {}] = (await hsm.describeClusters({})).Clusters ?? []
  const { Cluster } = await hsm.createCluster({
    HsmType,
    Mode,
    SubnetIds: Object.values(SubnetMapping),
    SourceBackupId,
  })
  const clone = async () => (await instance.status()).clusters.find(({ clusterId }) => clusterId === Cluster?.ClusterId)
  await until(clone, (now) => now?.state === 'ACTIVE')
  const { Hsm } = await hsm.createHsm({ ClusterId: Cluster?.ClusterId, AvailabilityZone: zone(0) })
  await until(clone, (now) => now?.hsms[0]?.state === 'ACTIVE')
  t.is(await chaos(`lose-storage ${Hsm?.HsmId}`), '')
  const after = await until(
    clone,
    (now) => now?.hsms.every(({ hsmId, state }) => hsmId !== Hsm?.HsmId && state === 'ACTIVE') === true,
  )
  t.deepEqual([after?.hsms[0]?.keys, await missing()], [1, []])
})
