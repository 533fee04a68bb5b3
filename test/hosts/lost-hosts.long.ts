import { existsSync, readFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import {
  CloudHSMV2Client,
  DescribeClustersCommand,
  ListTagsCommand,
  TagResourceCommand,
} from '@aws-sdk/client-cloudhsm-v2'
import test, { type ExecutionContext } from 'ava'
import type { HsmStatus } from '@hsmlab/operator-api'
import { agreement, hsmsOf, makeKey, replaceHsm, succeeds } from '../support/cluster.ts'
import { overNats, startOverNats } from '../support/nats.ts'
import { auditIsComplete, labelsOf } from '../support/nats-services.ts'
import { type Home, up } from '../support/instance.ts'
import { until } from '../support/until.ts'
import {
  allConnected,
  awsOn,
  backUp,
  copyOf,
  createKmsKey,
  hasKmsKeys,
  join,
  lose,
  lossIsNamed,
  move,
  otherHost,
  expectRefusal,
} from './folder-hosts.ts'

/** The rows of the table of lost hosts in docs/operate/hosts.md. */

const cloudHsmOn = async (t: ExecutionContext, host: Home): Promise<CloudHSMV2Client> => {
  const client = new CloudHSMV2Client(await awsOn(host))
  t.teardown(() => client.destroy())
  return client
}

const logOf = ({ file }: Home): string => readFileSync(file('data/hsmlab.log'), 'utf8')

const pidOf = ({ file }: Home): number =>
  (JSON.parse(readFileSync(file('data/instance.json'), 'utf8')) as { pid: number }).pid

/** The pid of the service, which is a child of `hsmlab join`. */
const servicePidOf = (host: Home): number =>
  Number.parseInt(readFileSync(`/proc/${pidOf(host)}/task/${pidOf(host)}/children`, 'utf8'), 10)

const isAlive = (pid: number): boolean => {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
  } catch {
    return false
  }
}

const untilExited = (...pids: ReadonlyArray<number>) =>
  until(
    async () => pids.filter(isAlive),
    (alive) => alive.length === 0,
  )

test.serial('a zone recovers with and without a backup, and a forgotten zone exits when it reconnects', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const zone = await move(t, instance, 'us-east-1b')
  const backup = await backUp(t, zone)
  await agreement(instance, 3)
  await makeKey(t, instance, 'later')
  await agreement(instance, 3)
  await lose(t, zone)
  await expectRefusal(t, backup, 'StaleFolder', 'join')
  await join(t, backup, '--restore')
  await agreement(instance, 3)
  await lossIsNamed(t, instance, /hsm-node-us-east-1b was restored.*\n.*of hsm\/us-east-1b\/hsm-/)

  const before = (await hsmsOf(instance)).map(({ hsmId }) => hsmId)
  const pids = [pidOf(backup), servicePidOf(backup)] as const
  process.kill(pids[1], 'SIGSTOP')
  await succeeds(t, instance, 'forget', 'us-east-1b')
  process.kill(pids[1], 'SIGCONT')
  await untilExited(...pids)
  t.regex(logOf(backup), /was forgotten/)
  await until(
    () => hsmsOf(instance),
    (hsms) => hsms.some(({ hsmId }) => !before.includes(hsmId)),
  )
  await agreement(instance, 3)
  t.deepEqual(await labelsOf(instance), ['later'])
})

test.serial('a proxy recovers from a backup, and is replaced if there is no backup', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const proxy = await move(t, instance, 'proxy')
  await makeKey(t, proxy, 'key')
  const backup = await backUp(t, proxy)
  const pids = [pidOf(proxy), servicePidOf(proxy)]
  for (const pid of pids) process.kill(pid, 'SIGKILL')
  await untilExited(...pids)
  await expectRefusal(t, backup, 'StaleFolder', 'join')
  await join(t, backup, '--restore')
  t.deepEqual(await labelsOf(backup), ['key'])
  await lossIsNamed(t, instance, /client-proxy-2 was restored/)
  await lose(t, backup)
  await succeeds(t, instance, 'forget', 'proxy-2')
  t.deepEqual(await labelsOf(await move(t, instance, 'proxy')), ['key'])
})

test.serial('the audit sink is rebuilt from the HSMs without a backup, and catches up after a restore', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const records = async (): Promise<number> =>
    (await instance.asked<{ hsms: Array<{ records: number }> }>('audit', 'verify')).hsms.reduce(
      (sum, hsm) => sum + hsm.records,
      0,
    )
  const lost = await move(t, instance, 'audit')
  await auditIsComplete(t, instance)
  const before = await records()
  await lose(t, lost)
  await makeKey(t, instance, 'meanwhile')
  await succeeds(t, instance, 'forget', 'audit')
  await auditIsComplete(t, instance)
  t.true((await records()) > before)
  for (const args of [['status'], ['audit', 'verify']]) {
    const { text } = await instance.hsmlab(...args)
    t.regex(text, /The host of audit-sink was given up/)
    t.notRegex(text, /is kept in/)
  }

  const sink = await move(t, instance, 'audit')
  const backup = await backUp(t, sink)
  const atBackup = await records()
  await makeKey(t, instance, 'later')
  const atLoss = await until(records, (count) => count > atBackup)
  await lose(t, sink)
  await expectRefusal(t, backup, 'StaleFolder', 'join')
  await join(t, backup, '--restore')
  await until(records, (count) => count >= atLoss)
  await lossIsNamed(t, instance, /audit-sink was restored/)
})

test.serial('a new audit sink is not reported as complete if an HSM had already left its cluster', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  await replaceHsm(t, instance, (await hsmsOf(instance))[0])
  await lose(t, await move(t, instance, 'audit'))
  await succeeds(t, instance, 'forget', 'audit')
  await lossIsNamed(t, instance, /Records of HSMs that no longer exist are lost/)
})

test.serial('the region starts empty without a backup, and the cluster keeps its keys', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  await makeKey(t, instance, 'key')
  const region = await move(t, instance, 'region')
  const lost = await createKmsKey(instance)
  await lose(t, region)
  await expectRefusal(t, instance, 'NotPossibleHere', 'forget', 'region')
  await succeeds(t, instance, 'forget', 'region', '--discard-data')
  t.deepEqual(await hasKmsKeys(instance, lost, await createKmsKey(instance)), [false, true])
  t.deepEqual(await labelsOf(instance), ['key'])
  const named = /host of region was given up.*\n.*records? of kms/
  await lossIsNamed(t, instance, named)
  // The record stays when hsmlab is stopped, and when it runs in one process.
  await instance.stop()
  t.regex((await instance.hsmlab('audit', 'verify')).text, named)
  await up(t, instance)
  await lossIsNamed(t, instance, named)
})

test.serial('the controller recovers from a backup, and starts empty if there is no backup', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const aws = await cloudHsmOn(t, instance)
  const ResourceId = instance.ready.clusters[0]?.clusterId
  const kmsKey = await createKmsKey(instance)
  const controller = await move(t, instance, 'controller')
  const backup = await backUp(t, controller)
  await aws.send(new TagResourceCommand({ ResourceId, TagList: [{ Key: 'later', Value: 'yes' }] }))
  await replaceHsm(t, instance, (await hsmsOf(instance))[0])
  await makeKey(t, instance, 'key')
  await lose(t, controller)
  await expectRefusal(t, backup, 'StaleFolder', 'join')
  await join(t, backup, '--restore')
  t.false((await aws.send(new ListTagsCommand({ ResourceId }))).TagList?.some(({ Key }) => Key === 'later'))
  await lossIsNamed(t, instance, /controller was restored/)
  // The backup still lists the HSM that was deleted, and not its successor.
  const isDegraded = ({ state }: HsmStatus): boolean => state === 'DEGRADED'
  const hsms = await until(
    () => hsmsOf(instance),
    (all) => all.some(isDegraded),
  )
  await replaceHsm(t, instance, hsms.find(isDegraded))
  await makeKey(t, instance, 'restored')
  await agreement(instance, 3)
  t.deepEqual((await labelsOf(instance)).toSorted(), ['key', 'restored'])

  await lose(t, backup)
  await succeeds(t, instance, 'forget', 'controller', '--discard-data')
  t.deepEqual((await aws.send(new DescribeClustersCommand({}))).Clusters, [])
  t.deepEqual(await hasKmsKeys(instance, kmsKey), [true])
  await lossIsNamed(t, instance, /host of controller was given up/)
  await instance.stop()
  await up(t, instance, ...overNats(instance.server))
  await makeKey(t, instance, 'new')
  await agreement(instance, 3)
  t.deepEqual(await labelsOf(instance), ['new'])
})

test.serial(
  'an operator restored from an older backup readmits the services that joined later, and reports its data loss',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    const zone = await move(t, instance, 'us-east-1b')
    await instance.stop()
    const backup = await copyOf(t, instance)
    const running = await up(t, instance, ...overNats(instance.server))
    await makeKey(t, instance, 'later')
    const [region, proxy] = [await move(t, instance, 'region'), await move(t, instance, 'proxy')]
    const kmsKey = await createKmsKey(instance)
    await agreement(instance, 3)
    const pids = [zone, region, proxy].map(servicePidOf)
    await running.kill()
    await rm(instance.data, { recursive: true })

    await up(t, backup, ...overNats(instance.server))
    await until(
      backup.status,
      ({ services = [] }) => services.filter((each) => each.isElsewhere && each.isConnected).length === 3,
    )
    t.deepEqual(await hasKmsKeys(backup, kmsKey), [true])
    await agreement(backup, 3)
    t.deepEqual(await labelsOf(proxy), ['later'])
    t.deepEqual([zone, region, proxy].map(servicePidOf), pids)
    await lossIsNamed(t, backup, /data folder of operator was restored.*\n.*of hsm\/us-east-1a/)
    const { hostLosses = [] } = await backup.status()
    t.deepEqual(hostLosses.map(({ service, kind }) => `${service} ${kind}`).toSorted(), [
      'operator restored',
      'region superseded',
    ])
    t.true(existsSync(`${hostLosses.find(({ keptIn }) => keptIn !== undefined)?.keptIn}/kms/head`))
  },
)

test.serial(
  'without a backup of the operator, joined services keep serving beside a new hsmlab on its port',
  async (t) => {
    const instance = await startOverNats(t, '--empty')
    if (instance === undefined) return
    const region = await move(t, instance, 'region')
    const key = await createKmsKey(region)
    const { port } = JSON.parse(readFileSync(instance.file('data/keys/operator.json'), 'utf8')) as { port: number }
    await instance.kill()
    const second = await startOverNats(t, '--empty', '--join-at', `127.0.0.1:${port}`)
    t.not(second, undefined)
    await until(
      async () => readFileSync(region.file('data/log/region.log'), 'utf8'),
      (log) => log.includes('is not the operator of this instance'),
    )
    t.deepEqual(await hasKmsKeys(region, key), [true])
  },
)

test.serial(
  'operator restarts stop no joined service, also with IAM, and no folder is refused after kill -9',
  async (t) => {
    const settings = await otherHost(t)
    const accessKeys = [{ accessKeyId: 'AKIAIOSFODNN7EXAMPLE', secretAccessKey: 'secret' }]
    await writeFile(
      settings.file('iam.json'),
      JSON.stringify({ accounts: { '111122223333': { root: { accessKeys } } } }),
    )
    const args = ['--empty', '--iam', settings.file('iam.json')]
    const instance = await startOverNats(t, ...args)
    if (instance === undefined) return
    const hosts: Home[] = []
    for (const service of ['region', 'controller', 'audit', 'us-east-1a', 'proxy'])
      hosts.push(await move(t, instance, service))
    const pids = hosts.map(servicePidOf)
    await instance.kill()
    await (await up(t, instance, ...overNats(instance.server), ...args)).stop()
    await up(t, instance, ...overNats(instance.server), ...args)
    await allConnected(instance)
    t.deepEqual(hosts.map(servicePidOf), pids)

    for (const pid of pids) process.kill(pid, 'SIGKILL')
    await until(
      async () => hosts.map(logOf),
      (logs) => logs.every((log) => log.includes('died')),
    )
    t.is((await allConnected(instance)).hostLosses, undefined)
  },
)
