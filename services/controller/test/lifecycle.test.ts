import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, utf8Bytes } from '@hsmlab/base'
import { stateOf } from '@hsmlab/domain/cluster'
import { subject } from '@hsmlab/ports'
import { ClusterMemberships, subjects } from '@hsmlab/protocol'
import { DEFAULT_CONTROLLER_SETTINGS } from '../src/controller-env.ts'
import { LAB_REGION } from './lab/controller-lab.ts'
import { activeCluster, createCluster, createHsm, initialize, right, virtualLab, zoneA, zoneB, zoneC } from './lab.ts'

test('a delayed HSM reports the reason, and is created later', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  lab.hsmNode(zoneB).refuse('provisionHsm', { code: 'unready', message: 'No device is free.' }, Infinity)
  right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB }))
  const coming = () => {
    const cluster = lab
      .controller()
      .clusters(LAB_REGION)
      .find((each) => each.clusterId === clusterId)
    return Object.values(cluster?.hsms ?? {}).find(({ place }) => place.availabilityZone === zoneB)
  }
  await lab.until(() => coming()?.stateMessage !== undefined)
  t.like(coming(), { state: 'CREATE_IN_PROGRESS', stateMessage: 'No device is free.' })
  lab.hsmNode(zoneB).refuse('provisionHsm', { code: 'unready', message: '' }, 0)
  await lab.until(() => coming()?.state === 'ACTIVE')
  t.is(coming()?.stateMessage, undefined)
  await lab.close()
})

test('a cluster becomes UNINITIALIZED, and its first HSM shows its certificates', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  const hsmId = await createHsm(lab, clusterId)
  const cluster = lab.cluster(clusterId)
  t.is(stateOf(cluster), 'UNINITIALIZED')
  t.is(cluster.identity?.certificates.clusterCsr, 'csr')
  t.is(cluster.hsms[hsmId]?.serialNumber, `SN-${hsmId}`)
  t.is(lab.hsmNode(zoneA).hsms.get(hsmId)?.lane, cluster.hsms[hsmId]?.lane)
  await lab.close()
})

test('a verified certificate reaches the HSM, which then gets its membership', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  const hsmId = await createHsm(lab, clusterId)
  await initialize(lab, clusterId)
  t.is(lab.hsmNode(zoneA).hsms.get(hsmId)?.certificate, 'cert')
  const { commands } = lab.hsmNode(zoneA)
  t.true(commands.lastIndexOf('installMembership') > commands.indexOf('installClusterCertificate'))
  await lab.close()
})

test('an invalid certificate changes nothing', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  await createHsm(lab, clusterId)
  const { position } = lab.controller().state()
  const request = { clusterId, signedCert: 'another', trustAnchor: 'ca' }
  const refused = await lab.controller().initializeCluster(LAB_REGION, request)
  t.deepEqual(refused, E.left({ _tag: 'CertificateKeyMismatch' as const }))
  t.is(lab.controller().state().position, position)
  await lab.close()
})

test('if the HSM refuses the certificate, the cluster is UNINITIALIZED again and shows the reason', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  await createHsm(lab, clusterId)
  lab.hsmNode(zoneA).refuse('installClusterCertificate', { code: 'wrongCondition', message: 'Not my key.' }, 1)
  const request = { clusterId, signedCert: 'cert', trustAnchor: 'ca' }
  right(await lab.controller().initializeCluster(LAB_REGION, request))
  await lab.until(() => lab.cluster(clusterId).stateMessage === 'Not my key.')
  t.is(lab.cluster(clusterId).phase, 'UNINITIALIZED')
  t.is(lab.cluster(clusterId).identity?.certificates.clusterCsr, 'csr')
  await initialize(lab, clusterId)
  await lab.close()
})

test('the HSM reports its activation, and a backup is made', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  t.is(stateOf(lab.cluster(clusterId)), 'ACTIVE')
  t.is(lab.cluster(clusterId).backups[0]?.hsmId, first)
  await lab.close()
})

test('the controller notices an activation without a notification too', async (t) => {
  const lab = await virtualLab()
  const clusterId = await createCluster(lab)
  const hsmId = await createHsm(lab, clusterId)
  await initialize(lab, clusterId)
  const hsm = lab.hsmNode(zoneA).hsms.get(hsmId)
  if (hsm !== undefined) hsm.activated = true
  await lab.until(() => lab.cluster(clusterId).phase === 'ACTIVE')
  t.pass()
  await lab.close()
})

test('an additional HSM is restored from a fresh backup, and all HSMs get the new membership', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  const source = lab.hsmNode(zoneA).hsms.get(first)
  if (source !== undefined) source.content = 'keys that were made meanwhile'
  const second = await createHsm(lab, clusterId, zoneB)
  const third = await createHsm(lab, clusterId, zoneC)
  t.is(lab.hsmNode(zoneB).hsms.get(second)?.content, 'restored: keys that were made meanwhile')
  t.is(lab.cluster(clusterId).backups.length, 3)
  await lab.until(() => lab.hsmNode(zoneA).hsms.get(first)?.membershipVersion === 3)
  const document = JSON.parse(lab.hsmNode(zoneA).hsms.get(first)?.membership ?? '{}') as {
    members: { hsmId: string }[]
  }
  t.deepEqual(
    document.members.map(({ hsmId }) => hsmId),
    [first, second, third],
  )
  await lab.close()
})

test('while an HSM is created the cluster is UPDATE_IN_PROGRESS', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const created = right(await lab.controller().createHsm(LAB_REGION, { clusterId, availabilityZone: zoneB }))
  t.is(stateOf(created.cluster), 'UPDATE_IN_PROGRESS')
  t.is(created.cluster.hsms[created.hsmId]?.state, 'CREATE_IN_PROGRESS')
  await lab.close()
})

test('an HSM that is deleted hands over and is backed up before it is decommissioned', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const second = await createHsm(lab, clusterId, zoneB)
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'HsmId', value: second } }))
  await lab.until(() => lab.cluster(clusterId).gone[second]?.decommissioned === true)
  const after = lab.hsmNode(zoneB).commands.slice(lab.hsmNode(zoneB).commands.indexOf('handOverHsm'))
  t.deepEqual(
    after.filter((name) => name !== 'installMembership'),
    ['handOverHsm', 'takeBackup', 'decommissionHsm'],
  )
  t.is(lab.cluster(clusterId).backups.at(-1)?.hsmId, second)
  t.false(lab.hsmNode(zoneB).hsms.has(second))
  await lab.close()
})

test('a new HSM of a cluster without HSMs gets the newest backup, and another address', async (t) => {
  const lab = await virtualLab()
  const { clusterId, first } = await activeCluster(lab)
  const { eniIp } = lab.cluster(clusterId).hsms[first]?.place ?? {}
  right(await lab.controller().deleteHsm(LAB_REGION, { clusterId, which: { by: 'EniIp', value: String(eniIp) } }))
  await lab.until(() => Object.keys(lab.cluster(clusterId).hsms).length === 0)
  t.is(stateOf(lab.cluster(clusterId)), 'ACTIVE')
  const again = await createHsm(lab, clusterId, zoneC)
  t.is(lab.hsmNode(zoneC).hsms.get(again)?.content, `restored: made by ${first}`)
  t.not(lab.cluster(clusterId).hsms[again]?.place.eniIp, eniIp)
  await lab.close()
})

test('a cluster without HSMs can be deleted, and stays listed for a while', async (t) => {
  const lab = await virtualLab({ settings: { deletedShownMillis: 60_000 } })
  const clusterId = await createCluster(lab)
  right(await lab.controller().deleteCluster(LAB_REGION, { clusterId }))
  await lab.until(() => lab.cluster(clusterId).phase === 'DELETED')
  t.is(lab.controller().clusters(LAB_REGION).length, 1)
  await lab.clock.advance(61_000)
  t.is(lab.controller().clusters(LAB_REGION).length, 0)
  await lab.close()
})

test('transitions take the configured time', async (t) => {
  const lab = await virtualLab({
    settings: {
      delays: { ...DEFAULT_CONTROLLER_SETTINGS.delays, createCluster: 60_000 },
    },
  })
  const started = lab.clock.monotonicMillis()
  await createCluster(lab)
  const took = lab.clock.monotonicMillis() - started
  t.true(took >= 60_000 && took < 61_000)
  await lab.close()
})

test('every client can ask for the signed memberships', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const answer = right(await lab.bus.request(subject(subjects.memberships), new Uint8Array(0), 1000))
  const { memberships } = right(ClusterMemberships.decode(JSON.parse(Buffer.from(answer).toString())))
  const [membership] = memberships
  const { publicKey } = lab.identity.signingKey
  const signature = fromBase64(membership?.signature ?? ('' as never))
  t.true(lab.env.engine.ed25519.verify(publicKey, utf8Bytes(membership?.document ?? ''), signature))
  t.is((JSON.parse(membership?.document ?? '{}') as { clusterId: string }).clusterId, clusterId)
  await lab.close()
})

test('clusters are isolated by account and Region', async (t) => {
  const lab = await virtualLab()
  const { clusterId } = await activeCluster(lab)
  const stranger = { account: '111111111111', region: 'us-east-1' }
  t.deepEqual(lab.controller().clusters(stranger), [])
  t.deepEqual(
    await lab.controller().deleteCluster(stranger, { clusterId }),
    E.left({ _tag: 'ClusterNotFound' as const, clusterId }),
  )
  await lab.close()
})
