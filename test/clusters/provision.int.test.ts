import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { CloudHSMV2Client, type Cluster, paginateDescribeClusters } from '@aws-sdk/client-cloudhsm-v2'
import {
  activeHsms,
  createCluster,
  createHsm,
  EC,
  initializeArguments,
  makeCa,
  onBench,
  RSA,
  signCsr,
  writeCertificates,
} from '../support/bench.ts'
import { until } from '../support/until.ts'
import { ADMIN, dataOf, startInstance } from '../support/instance.ts'

test.serial(
  'a cluster can be created, verified, grown to three HSMs and deleted with the AWS CLI and openssl',
  onBench(async (t, bench) => {
    const { aws, answered, openssl, describe, file, data, cloudhsmCli } = bench
    const clusterId = await createCluster(bench)
    const fresh = await describe(clusterId)
    t.deepEqual(fresh.Certificates, {})
    t.regex(fresh.SecurityGroup ?? '', /^sg-[0-9a-f]{17}$/)
    t.deepEqual(Object.keys(fresh.SubnetMapping ?? {}), ['us-east-1a', 'us-east-1b', 'us-east-1c'])

    const { Hsm: first } = await createHsm(bench, clusterId, 'us-east-1a')
    t.regex(first.EniId, /^eni-[0-9a-f]{17}$/)
    const uninitialized = await until(
      () => describe(clusterId),
      (cluster) => activeHsms(cluster) === 1,
    )
    const second = await aws('create-hsm', '--cluster-id', clusterId, '--availability-zone', 'us-east-1b')
    t.not(second.status, 0)
    t.true(
      second.stderr.includes(
        `(CloudHsmInvalidRequestException) when calling the CreateHsm operation: Cluster '${clusterId}' already contains an HSM but has not yet been fully activated`,
      ),
      second.stderr,
    )

    // Checks both chains and the CSR's key, as in "Verify the identity and authenticity of your cluster's HSM".
    await writeCertificates(bench, uninitialized)
    const hardware = join(data, 'hardware')
    for (const [root, name] of [
      ['AWS_CloudHSM_Root-G1.crt', 'aws-hardware.crt'],
      ['liquid_security_certificate.crt', 'manufacturer-hardware.crt'],
    ] as const) {
      const verify = ['verify', '-CAfile', join(hardware, root), '-untrusted', name, 'hsm.crt']
      t.is(await openssl(...verify), 'hsm.crt: OK\n')
    }
    const crossed = [
      'verify',
      '-CAfile',
      join(hardware, 'AWS_CloudHSM_Root-G1.crt'),
      '-untrusted',
      'manufacturer-hardware.crt',
      'hsm.crt',
    ]
    await t.throwsAsync(openssl(...crossed))
    t.is(
      await openssl('req', '-in', 'cluster.csr', '-noout', '-pubkey'),
      await openssl('x509', '-in', 'hsm.crt', '-noout', '-pubkey'),
    )
    t.regex(await openssl('req', '-in', 'cluster.csr', '-noout', '-verify'), /verify OK/)

    await makeCa(bench, 'customerCA', RSA)
    await signCsr(bench, 'cluster.csr', 'customerCA', 'cluster.crt')
    await answered(...initializeArguments(clusterId, 'cluster.crt', 'customerCA.crt'))
    const initialized = await until(
      () => describe(clusterId),
      ({ State }) => State === 'INITIALIZED',
    )
    t.deepEqual(initialized.Certificates, { ClusterCertificate: await readFile(file('cluster.crt'), 'utf8') })

    const before = dataOf<Users>(await cloudhsmCli(undefined, 'user', 'list'))
    t.deepEqual(before.users.map(roleOf), ['admin: unactivated-admin', 'app_user: internal(APPLIANCE_USER)'])
    const activated = await cloudhsmCli(undefined, 'cluster', 'activate', '--password', 'password1')
    t.is(dataOf(activated), 'Cluster activation successful')
    await until(
      () => describe(clusterId),
      ({ State }) => State === 'ACTIVE',
    )
    const again = await cloudhsmCli(undefined, 'cluster', 'activate', '--password', 'password3')
    t.not(again.status, 0, 'it is activated once')

    await cloudhsmCli(
      ADMIN,
      'user',
      'create',
      '--username',
      'alice',
      '--role',
      'crypto-user',
      '--password',
      'password2',
    )
    for (const zone of ['us-east-1b', 'us-east-1c']) await createHsm(bench, clusterId, zone)
    const grown = await until(
      () => describe(clusterId),
      (cluster) => activeHsms(cluster) === 3 && cluster.State === 'ACTIVE',
    )
    // The other HSMs received the first HSM's content through a backup.
    const { users } = dataOf<Users>(await cloudhsmCli(undefined, 'user', 'list'))
    t.deepEqual(users.map(roleOf), ['admin: admin', 'alice: crypto-user', 'app_user: internal(APPLIANCE_USER)'])
    t.true(users.every((user) => user['cluster-coverage'] === 'full'))

    const full = await aws('delete-cluster', '--cluster-id', clusterId)
    t.regex(full.stderr, /\(CloudHsmInvalidRequestException\)/)
    t.deepEqual(await answered('delete-hsm', '--cluster-id', clusterId, '--eni-ip', first.EniIp), {
      HsmId: first.HsmId,
    })
    const rest = grown.Hsms?.filter(({ HsmId }) => HsmId !== first.HsmId) ?? []
    const [byId, byEni] = rest
    await answered('delete-hsm', '--cluster-id', clusterId, '--hsm-id', byId?.HsmId ?? '')
    await answered('delete-hsm', '--cluster-id', clusterId, '--eni-id', byEni?.EniId ?? '')
    const emptied = await until(
      () => describe(clusterId),
      ({ Hsms }) => Hsms?.length === 0,
    )
    t.is(emptied.State, 'ACTIVE')
    await answered('delete-cluster', '--cluster-id', clusterId)
    await until(
      () => describe(clusterId),
      ({ State }) => State === 'DELETED',
    )
    const unknown = await aws('delete-cluster', '--cluster-id', 'cluster-aaaaaaaaaaa')
    t.regex(unknown.stderr, /\(CloudHsmResourceNotFoundException\)/)
  }),
)

type Users = Readonly<{
  users: ReadonlyArray<Readonly<{ username: string; role: string; 'cluster-coverage': string }>>
}>
const roleOf = ({ username, role }: Users['users'][number]): string => `${username}: ${role}`

test.serial(
  'invalid cluster certificates are rejected without changing the cluster, and an EC chain is accepted',
  onBench(async (t, bench) => {
    const { aws, answered, openssl, describe, file } = bench
    const clusterId = await createCluster(bench)
    await createHsm(bench, clusterId, 'us-east-1a')
    const cluster = await until(
      () => describe(clusterId),
      (status) => activeHsms(status) === 1,
    )
    await writeCertificates(bench, cluster)
    await makeCa(bench, 'root', EC)
    await makeCa(bench, 'stranger', RSA)
    const otherKey = ['req', '-new', '-newkey', 'rsa:2048', '-nodes', '-keyout', 'other.key', '-subj', '/CN=x']
    await openssl(...otherKey, '-out', 'other.csr')
    await signCsr(bench, 'other.csr', 'root', 'other.crt')
    await signCsr(bench, 'cluster.csr', 'root', 'expired.crt', '-1')
    await signCsr(bench, 'cluster.csr', 'stranger', 'strange.crt')
    const ca = [
      'req',
      '-new',
      '-newkey',
      'ec',
      '-pkeyopt',
      'ec_paramgen_curve:P-384',
      '-nodes',
      '-keyout',
      'issuing.key',
    ]
    await openssl(...ca, '-subj', '/CN=issuing', '-out', 'issuing.csr')
    await writeFile(file('ca.ext'), 'basicConstraints=critical,CA:TRUE\n')
    const issue = [
      '-CA',
      'root.crt',
      '-CAkey',
      'root.key',
      '-CAcreateserial',
      '-extfile',
      'ca.ext',
      '-out',
      'issuing.crt',
    ]
    await openssl('x509', '-req', '-days', '365', '-in', 'issuing.csr', ...issue)
    await signCsr(bench, 'cluster.csr', 'issuing', 'cluster.crt', '365')
    await writeFile(file('garbage.crt'), 'no certificate')
    const bad = [
      ['other.crt', 'root.crt', /its public key is another/],
      ['expired.crt', 'root.crt', /expired/],
      ['strange.crt', 'root.crt', /was not issued by/],
      ['garbage.crt', 'root.crt', /SignedCert is not a PEM/],
      ['strange.crt', 'garbage.crt', /TrustAnchor is not a PEM/],
      ['cluster.crt', 'issuing.crt', /must end with a self-signed certificate/],
      ['cluster.crt', 'root.crt', /was not issued by/],
    ] as const
    for (const [cert, anchor, why] of bad) {
      const refused = await aws(...initializeArguments(clusterId, cert, anchor))
      t.regex(refused.stderr, /\(CloudHsmInvalidRequestException\) when calling the InitializeCluster operation/)
      t.regex(refused.stderr, why, `${cert} under ${anchor}`)
    }
    t.is((await describe(clusterId)).State, 'UNINITIALIZED')

    // The trust anchor is the whole chain of issuers.
    const chain = await Promise.all(['issuing.crt', 'root.crt'].map((name) => readFile(file(name), 'utf8')))
    await writeFile(file('chain.crt'), chain.join(''))
    await answered(...initializeArguments(clusterId, 'cluster.crt', 'chain.crt'))
    await until(
      () => describe(clusterId),
      ({ State }) => State === 'INITIALIZED',
    )
  }),
)

test.serial(
  'the AWS SDK paginates and filters clusters, and recognizes the modelled errors',
  onBench(async (t, bench) => {
    const created = [await createCluster(bench), await createCluster(bench), await createCluster(bench)]
    const client = new CloudHSMV2Client({
      endpoint: bench.ready.endpoint,
      region: 'us-east-1',
      credentials: { accessKeyId: '000000000000', secretAccessKey: 'anything' },
    })
    t.teardown(() => client.destroy())
    const pages: string[][] = []
    for await (const { Clusters } of paginateDescribeClusters({ client, pageSize: 2 }, {})) {
      pages.push((Clusters ?? []).map(({ ClusterId }) => ClusterId ?? ''))
    }
    t.deepEqual(pages, [created.slice(0, 2), created.slice(2)])

    type Described = Readonly<{ Clusters: ReadonlyArray<Cluster> }>
    const filtered = async (filters: string) =>
      (await bench.answered<Described>('describe-clusters', '--filters', filters)).Clusters.map((c) => c.ClusterId)
    t.deepEqual(await filtered(`clusterIds=[${created[0]},${created[2]}],states=UNINITIALIZED`), [
      created[0],
      created[2],
    ])
    t.deepEqual(await filtered('states=ACTIVE'), [])
    t.deepEqual(await filtered('clusterIds=cluster-zzzzzzzzzzz'), [])
  }),
)

const SCOPE = '000000000000/20260101/us-east-1/cloudhsm/aws4_request'
const AUTHORIZATION = `AWS4-HMAC-SHA256 Credential=${SCOPE}, SignedHeaders=host, Signature=${'0'.repeat(64)}`

test.serial('invalid input at the AWS endpoint gets the matching error, and the endpoint keeps serving', async (t) => {
  const { ready, process: running } = await startInstance(t, { permanent: true, args: ['--empty'] })
  const good = {
    'content-type': 'application/x-amz-json-1.1',
    'x-amz-target': 'BaldrApiService.DescribeClusters',
    authorization: AUTHORIZATION,
  }
  const post = async (body: string | Uint8Array, headers: Readonly<Record<string, string>> = good) => {
    const answer = await fetch(ready.endpoint, { method: 'POST', headers, body: Buffer.from(body) })
    const { __type: type = '', Message: message = '' } = (await answer.json()) as Readonly<Record<string, string>>
    return { status: answer.status, type, message }
  }
  for (const body of ['{', '[', '{"Filters":', '\u0000', '{"a":1}}'])
    t.like(await post(body), { status: 400, type: 'SerializationException' }, body)
  t.like(await post(Uint8Array.of(0xff, 0xfe, 0x00)), { status: 400, type: 'SerializationException' })
  const { 'x-amz-target': _target, ...untargeted } = good
  for (const target of [
    '',
    'DescribeClusters',
    'BaldrApiService.',
    'BaldrApiService.Nope',
    'BaldrApiService.__proto__',
    'X'.repeat(5000),
  ]) {
    const headers = target === '' ? untargeted : { ...untargeted, 'x-amz-target': target }
    t.like(await post('{}', headers), { status: 400, type: 'UnknownOperationException' }, target.slice(0, 40))
  }
  const invalid = { status: 400, type: 'CloudHsmInvalidRequestException' }
  const as = (operation: string) => ({ ...good, 'x-amz-target': `BaldrApiService.${operation}` })
  t.like(await post(JSON.stringify({ ClusterId: `cluster-${'a'.repeat(10_000)}` }), as('DeleteCluster')), invalid)
  t.like(await post(JSON.stringify({ ClusterId: { $ne: '' } }), as('DeleteCluster')), { status: 400 })
  t.like(await post(JSON.stringify({ NextToken: 'x'.repeat(257) })), invalid)
  t.like(await post(JSON.stringify({ NextToken: 'bm90aGluZw==' })), invalid)
  t.like(await post(JSON.stringify({ MaxResults: 26 })), invalid)
  t.like(
    await post(
      JSON.stringify({ ClusterId: 'cluster-aaaaaaaaaaa', SignedCert: 'A'.repeat(20_001), TrustAnchor: 'A' }),
      as('InitializeCluster'),
    ),
    invalid,
  )
  t.like(await post('{}', as('CreateCluster')), invalid)
  t.is(
    (await fetch(ready.endpoint, { method: 'POST', headers: good, body: 'x'.repeat(5_000_000) }).catch(() => undefined))
      ?.ok ?? false,
    false,
  )
  t.is((await fetch(ready.endpoint, { method: 'DELETE' })).status, 405)
  t.like(await post('{}'), { status: 200, type: '' })
  t.is(running.exitCode, null)
})
