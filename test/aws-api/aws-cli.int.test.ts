import test from 'ava'
import { requireTool } from '../support/tools.ts'
import { makeCa, refusal, signRequest, startWithClients } from './with-clients.ts'

type CreatedCluster = Readonly<{ Cluster: Readonly<{ ClusterId: string; State: string; SecurityGroup: string }> }>
type CreatedHsm = Readonly<{ Hsm: Readonly<{ HsmId: string; EniIp: string; State: string }> }>

test('the AWS CLI and openssl create and activate a cluster, scale it to three HSMs, and remove them', async (t) => {
  const command = requireTool(t, 'aws')
  const openssl = requireTool(t, 'openssl')
  if (command === undefined || openssl === undefined) return
  const instance = await startWithClients(t)
  const aws = instance.aws(command)

  const create = ['create-cluster', '--hsm-type', 'hsm2m.medium', '--subnet-ids', ...instance.subnetIds]
  t.regex(await refusal(aws, ...create), /\(CloudHsmInvalidRequestException\).*Mode is required/)
  const { Cluster } = (await aws(...create, '--mode', 'FIPS')) as CreatedCluster
  t.is(Cluster.State, 'CREATE_IN_PROGRESS')
  t.regex(Cluster.SecurityGroup, /^sg-[0-9a-f]{17}$/)
  const clusterId = Cluster.ClusterId
  const ofCluster = ['--cluster-id', clusterId]
  await instance.until(clusterId, ({ State }) => State === 'UNINITIALIZED')

  const inZone = (zone: string) => ['create-hsm', ...ofCluster, '--availability-zone', zone]
  const { Hsm: first } = (await aws(...inZone('us-east-1a'))) as CreatedHsm
  t.is(first.State, 'CREATE_IN_PROGRESS')
  const { Certificates } = await instance.until(clusterId, ({ Hsms }) => Hsms?.[0]?.State === 'ACTIVE')
  t.true(
    (await refusal(aws, ...inZone('us-east-1b'))).endsWith(
      `Cluster '${clusterId}' already contains an HSM but has not yet been fully activated`,
    ),
  )

  // Check the HSM's identity as described in "Verify the identity and authenticity of your cluster's HSM".
  instance.write('cluster.csr', Certificates?.ClusterCsr ?? '')
  instance.write('hsm.crt', Certificates?.HsmCertificate ?? '')
  t.is(
    await instance.openssl(t, 'req', '-in', 'cluster.csr', '-noout', '-pubkey'),
    await instance.openssl(t, 'x509', '-in', 'hsm.crt', '-noout', '-pubkey'),
  )
  t.regex(
    await instance.openssl(t, 'req', '-in', 'cluster.csr', '-noout', '-subject'),
    /C = US, ST = CA, O = Cavium, OU = N3FIPS, L = SanJose, CN = "HSM:\S+:PARTN:\d+, for FIPS mode"/,
  )

  // Certificates that do not match.
  await makeCa(t, instance, 'customerCA')
  await makeCa(t, instance, 'stranger')
  await instance.openssl(
    t,
    'req',
    '-new',
    '-newkey',
    'rsa:2048',
    '-nodes',
    '-keyout',
    'x.key',
    '-out',
    'other.csr',
    '-subj',
    '/CN=x',
  )
  await signRequest(t, instance, 'cluster', 'customerCA', 'good')
  await signRequest(t, instance, 'other', 'customerCA', 'otherKey')
  await signRequest(t, instance, 'cluster', 'customerCA', 'expired', '-1')
  const initialize = (cert: string, ca: string) => {
    const certificates = ['--signed-cert', `file://${cert}.crt`, '--trust-anchor', `file://${ca}.crt`]
    return ['initialize-cluster', ...ofCluster, ...certificates]
  }
  t.regex(await refusal(aws, ...initialize('otherKey', 'customerCA')), /was not issued for the cluster CSR/)
  t.regex(await refusal(aws, ...initialize('expired', 'customerCA')), /expired on \d{4}-\d\d-\d\d/)
  t.regex(
    await refusal(aws, ...initialize('good', 'stranger')),
    /was not issued by the next certificate of TrustAnchor/,
  )
  t.is((await instance.describe(clusterId)).State, 'UNINITIALIZED')

  t.deepEqual(await aws(...initialize('good', 'customerCA')), {
    State: 'INITIALIZE_IN_PROGRESS',
    StateMessage: 'Cluster is initializing. State will change to INITIALIZED upon completion.',
  })
  const initialized = await instance.until(clusterId, ({ State }) => State === 'INITIALIZED')
  t.deepEqual(initialized.Certificates, { ClusterCertificate: instance.read('good.crt') })

  // Activation happens on the data plane, and the control plane detects it.
  await instance.cloudhsmCli('cluster', 'activate', '--password', 'password1')
  await instance.until(clusterId, ({ State }) => State === 'ACTIVE')

  for (const zone of ['us-east-1b', 'us-east-1c']) await aws(...inZone(zone))
  const grown = await instance.until(
    clusterId,
    ({ State, Hsms }) => State === 'ACTIVE' && Hsms?.filter((hsm) => hsm.State === 'ACTIVE').length === 3,
  )
  t.deepEqual(
    grown.Hsms?.map(({ EniIp }) => EniIp),
    ['10.0.1.10', '10.0.2.10', '10.0.3.10'],
  )

  t.regex(await refusal(aws, 'delete-cluster', ...ofCluster), /contains 3 HSM\(s\)/)
  t.deepEqual(await aws('delete-hsm', ...ofCluster, '--eni-ip', first.EniIp), { HsmId: first.HsmId })
  await instance.until(clusterId, ({ Hsms }) => Hsms?.length === 2)
  for (const { HsmId } of (await instance.describe(clusterId)).Hsms ?? []) {
    await aws('delete-hsm', ...ofCluster, '--hsm-id', HsmId ?? '')
  }
  const emptied = await instance.until(clusterId, ({ Hsms }) => Hsms?.length === 0)
  t.is(emptied.State, 'ACTIVE')
  await aws('delete-cluster', ...ofCluster)
  await instance.until(clusterId, ({ State }) => State === 'DELETED')
})
