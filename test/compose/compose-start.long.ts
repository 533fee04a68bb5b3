import test, { type ExecutionContext } from 'ava'
import { historyOf } from '../support/audit/key-history.ts'
import { agreement } from '../support/cluster.ts'
import { type Composition, PROJECT, startComposition } from '../support/compose/composition.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { signsAndVerifies } from './signs-and-verifies.ts'

/** The short Docker Compose test, which `.ci/run` runs. */

const awsSeesTheCluster = async (t: ExecutionContext, { env, folder, ready }: Composition): Promise<void> => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const args = ['--endpoint-url', ready.endpoint, '--output', 'json', 'cloudhsmv2', 'describe-clusters']
  const result = await run(aws, args, { env, cwd: folder })
  t.is(result.status, 0, result.text)
  const { Clusters } = JSON.parse(result.stdout.toString()) as Readonly<{
    Clusters: ReadonlyArray<Readonly<{ ClusterId: string; State: string; Hsms: ReadonlyArray<unknown> }>>
  }>
  t.like(Clusters[0], { ClusterId: ready.clusters[0]?.clusterId, State: 'ACTIVE' })
  t.is(Clusters[0]?.Hsms.length, 3)
}

/** The operator's container serves the console, and prints an address that works in the host's browser. */
const consoleAnswers = async (t: ExecutionContext, { compose, hsmlab, env }: Composition): Promise<void> => {
  const { stdout } = await compose('exec', '-T', 'operator', 'hsmlab', 'open', '--print')
  const url = stdout.toString().trim()
  t.is(url, (await hsmlab('open', '--print')).stdout.toString().trim())
  t.regex(await (await fetch(url)).text(), /<title>hsmlab/)
  t.is(env['HSMLAB_API_URL'], new URL(url).origin)
}

/** Containers run as an unprivileged user, and can write only to the folders that they need. */
const containersAreConfined = async (t: ExecutionContext, { docker }: Composition): Promise<void> => {
  const format = '{{.Name}} {{.Config.User}} {{.HostConfig.ReadonlyRootfs}} {{.HostConfig.CapDrop}}'
  const names = (await docker('ps', '--quiet')).stdout.toString().trim().split('\n')
  t.is(names.length, 11)
  const inspected = (await docker('inspect', '--format', format, ...names)).stdout.toString().trim().split('\n')
  for (const line of inspected) t.regex(line, /^\S+ 1000:1000 true \[ALL\]$/)
}

const statusFindsKilledContainer = async (t: ExecutionContext, { compose, status }: Composition): Promise<void> => {
  await compose('kill', 'controller')
  const { text } = await compose('exec', '-T', 'operator', 'hsmlab', 'status')
  t.regex(text, /^Outage: controller is down\.$/m)
  t.true(text.includes(`docker compose -p ${PROJECT} up -d --no-deps --no-recreate controller`), text)
  await compose('restart', 'controller')
  await until(status, ({ diagnosis }) => diagnosis?.causes.length === 0)
}

test('docker compose starts a cluster that serves the AWS CLI and the console, and survives the loss of a zone', async (t) => {
  // The other Compose tests use the default Region, and a client subnet in it.
  const instance = await startComposition(t, { HSMLAB_REGION: 'ap-northeast-1', HSMLAB_CLIENT_SUBNET: '' })
  if (instance === undefined) return
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  t.is(instance.ready.clusters[0]?.availabilityZones.join(), 'ap-northeast-1a,ap-northeast-1c,ap-northeast-1d')
  await containersAreConfined(t, instance)
  await awsSeesTheCluster(t, instance)
  await consoleAnswers(t, instance)
  await programs.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'pair', '--id', '01', '--private')
  await agreement(instance, 3)
  await signsAndVerifies(t, instance, programs)
  await statusFindsKilledContainer(t, instance)
  await instance.killZone('us-east-1a')
  await signsAndVerifies(t, instance, programs)
  t.like((await historyOf(instance, 'pair')).totals, [{ by: 'user1', what: 'sign', count: 2 }])
  t.regex((await instance.hsmlab('events', '--key', 'pair')).text, /KeyPairGenerated[^]*KeyInserted/)
  await instance.compose('down', '--timeout', '10')
  const replayed = await instance.hsmlab('replay', '--verify')
  t.is(replayed.status, 0, replayed.text)
})
