import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { text as readAll } from 'node:stream/consumers'
import test, { type ExecutionContext } from 'ava'
import { withAwsCli } from '../aws-api/with-aws-cli.ts'
import { makeClone } from '../clusters/clones-setup.ts'
import { makeKey, succeeds } from '../support/cluster.ts'
import { ADMIN, makeHome, startInstance, USER1 } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { makeNonFipsCluster } from '../support/non-fips-cluster.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'

type ClusterList = Readonly<{
  Clusters: ReadonlyArray<Readonly<{ ClusterId: string; Hsms: ReadonlyArray<Readonly<{ EniIp: string }>> }>>
}>
/** The argument of CloudHsmClusters.java, and the line that it must print. */
type Case = readonly [provider: string, line: RegExp]

const shared = shareInstance(test)

const javaArguments = (t: ExecutionContext, name: string): ReadonlyArray<string> => [
  // These programs end before the optimizing compiler pays off.
  '-XX:TieredStopAtLevel=1',
  '-cp',
  toolOf(t, 'cloudhsm-jce.jar'),
  join(root, 'test/jce', `${name}.java`),
]
const LOGIN = { PATH: process.env['PATH'], HSM_USER: 'user1', HSM_PASSWORD: 'password1' }

/** With `isolated`, Java runs without a network, so that a defect cannot dial an HSM's address. hsmlab's socket is still reachable. */
const checkProviders = async (
  t: ExecutionContext,
  { cwd, env = {}, isolated }: Readonly<{ cwd: string; env?: NodeJS.ProcessEnv; isolated: boolean }>,
  cases: ReadonlyArray<Case>,
): Promise<void> => {
  const [java, options] = [toolOf(t, 'java'), { cwd, env: { ...LOGIN, ...env } }]
  const args = [...javaArguments(t, 'CloudHsmClusters'), ...cases.map(([provider]) => provider)]
  const { status, stdout, text } = await (isolated
    ? run(toolOf(t, 'unshare'), ['--map-root-user', '--net', java, ...args], options)
    : run(java, args, options))
  t.is(status, 0, text)
  const lines = stdout.toString().split('\n')
  for (const [i, [provider, line]] of cases.entries()) t.regex(lines[i] ?? '', line, provider)
}

test.serial('each Java provider reaches the cluster that its configuration names, or is refused', async (t) => {
  const listener = ownAddress()
  const instance = withAwsCli(t, await startInstance(t, { args: ['--listen', listener] }))
  if (instance === undefined || !hasTools(t, 'cloudhsm-jce.jar', 'openssl', 'unshare')) return
  const { folder: cwd, data, file } = instance
  await makeKey(t, instance, 'original')
  const [original, clone] = await makeClone(instance)
  await instance.configure('configure-cli', 'remove-cluster', '--cluster-id', clone)
  const { cli, openssl } = await makeNonFipsCluster(t, instance)
  await cli('key generate-symmetric aes --label third --key-length-bytes 32')
  const { Clusters } = await instance.aws<ClusterList>('describe-clusters')
  const addressOf = (isIt: (id: string) => boolean) => Clusters.find(({ ClusterId }) => isIt(ClusterId))?.Hsms[0]?.EniIp
  const [ofOriginal, ofClone] = [original, clone].map((wanted) => addressOf((id) => id === wanted))
  const ofThird = addressOf((id) => id !== original && id !== clone)
  const ca = join(data, 'customerCA.crt')

  await checkProviders(t, { cwd, isolated: false }, [
    [`${original},${listener},${ca}`, /^\[original]$/],
    [`${clone},${listener},${ca}`, /^\[]$/],
    [`any,${listener},ca.crt`, /^\[third]$/],
    [`any,${listener},${ca}`, /fits several clusters .*withClusterUniqueIdentifier/],
  ])
  const local = { cwd, env: { HSMLAB_DATA: data }, isolated: true }
  await checkProviders(t, local, [
    [`any,${ofOriginal},${ca}`, /^\[original]$/],
    [`any,${ofClone},${ca}`, /^\[]$/],
    [`any,${ofThird},ca.crt`, /^\[third]$/],
    [`any,${ofThird},${ca}`, /CA file did not sign/],
    [`${original},${ofClone},${ca}`, /has the id of .* and the HSM addresses of/],
    [`cluster-aaaaaaaaaaa,10.0.1.250,${ca}`, /There is no cluster cluster-aaaaaaaaaaa/],
    // hsmlab does not know this address, so it may be a listener on another host.
    [`any,192.0.2.7,${ca}`, /^192\.0\.2\.7 port 2223: Network is unreachable/],
  ])

  await openssl('req -newkey rsa:2048 -nodes -keyout client.key -subj /CN=client -out client.csr')
  await writeFile(file('client.ext'), 'extendedKeyUsage=clientAuth\nkeyUsage=digitalSignature\n')
  await openssl('x509 -req -in client.csr -CA ca.crt -CAkey ca.key -extfile client.ext -out client.crt')
  await cli(`cluster mtls register-trust-anchor --path ${file('ca.crt')}`, ADMIN)
  const files = ['--client-cert-hsm-tls-file', file('client.crt'), '--client-key-hsm-tls-file', file('client.key')]
  await instance.configure('configure-cli', ...files)
  await cli('cluster mtls set-enforcement --level cluster', ADMIN)
  await checkProviders(t, local, [
    [`any,${ofThird},ca.crt,client.crt,client.key`, /^\[third]$/],
    [`any,${ofThird},ca.crt`, /wants a client certificate/],
  ])
})

test.serial('the jar never dials the address of a simulated HSM', async (t) => {
  if (!hasTools(t, 'cloudhsm-jce.jar', 'unshare')) return
  const { data } = await shared()
  const { folder: cwd, file } = await makeHome(t)
  const ca = join(data, 'customerCA.crt')
  const cluster = { hsm_ca_file: ca, servers: [{ hostname: '10.0.1.10' }] }
  await writeFile(file('jce.cfg'), JSON.stringify({ clusters: [{ cluster }] }))
  const refused = /simulated HSM, which is never dialled\. Set HSMLAB_DATA/
  await checkProviders(t, { cwd, env: { CLOUDHSM_CONFIG_FILENAME: file('jce.cfg') }, isolated: true }, [
    ['file', refused],
    [`any,10.0.1.10,${ca}`, refused],
    [`any,::ffff:10.0.2.10,${ca}`, refused],
  ])
  await checkProviders(t, { cwd, env: { HSMLAB_DATA: file('stopped') }, isolated: true }, [
    [`any,172.31.0.10,${ca}`, /^no hsmlab answers .* they are not dialled/],
  ])
})

test.serial('with one HSM left, a Java program uses the key that it has kept, and cannot look it up', async (t) => {
  if (requireTool(t, 'cloudhsm-jce.jar') === undefined) return
  const instance = await shared()
  const generate = 'key generate-symmetric aes --label kept --key-length-bytes 32 --attributes encrypt=true'
  t.is((await instance.cloudhsmCli(USER1, ...generate.split(' '))).status, 0)
  const env = { ...LOGIN, HSMLAB_DATA: instance.data }
  const java = launch(toolOf(t, 'java'), [...javaArguments(t, 'CloudHsmKeptKey'), 'kept'], {
    cwd: instance.folder,
    env,
  })
  t.teardown(() => killGroup(java))
  await once(java.stdout, 'readable')
  for (const zone of ['us-east-1a', 'us-east-1b']) await succeeds(t, instance, 'chaos', 'kill-az', zone)
  java.stdin.end()
  const [output, errors] = await Promise.all([readAll(java.stdout), readAll(java.stderr)])
  t.regex(output, /^found\n.*Cannot perform the requested key operation .*\nencrypted 16 bytes\n$/, errors)
})
