import { cp, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { ExecutionContext, TestFn } from 'ava'
import { opensslEngine } from '@hsmlab/adapter-node'
import { startFold, openEventStore } from '@hsmlab/event-store'
import { type RepairSummary, type RepairReport, storedLogs } from '@hsmlab/instance'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import { policy } from '@hsmlab/aws-front/testing'
import { SEED } from '@hsmlab/ports/seed'
import { dataOf, type Home, makeHome, type Instance, up, upOnWarmHost, USER1 } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { until } from '../support/until.ts'
import { clientsAt } from './clients.ts'
import { damage, type Damage, drawFrom, intactIn, payloadText, valuesOf } from './damage-oracle.ts'
import { right } from './fixture.ts'

/**
 * A case damages the same kind of file in every kind of log, each at a different offset.
 * - `losesHead`: the head files are removed too.
 * - `hasSnapshots`: the services start from snapshots, and do not read the older records at once.
 */
export type Case = Damage & Readonly<{ losesHead?: boolean; hasSnapshots?: boolean }>

const RUNS = ['first', 'second', 'third']
const ZONE = 'us-east-1b'
/** Generous enough for a busy machine. The limit only has to catch endless loops. */
const COMMAND_MILLIS_MAX = 120_000

const cli = async (t: ExecutionContext, home: Home, line: string) => {
  const result = await home.cloudhsmCli(USER1, ...line.split(' '))
  t.is(result.status, 0, result.text)
  return result
}

/** Lists and changes something in every service. Rejects if a call fails. */
export const useEveryService = async (
  t: ExecutionContext,
  home: Home,
  running: Pick<Instance, 'ready'>,
  name: string,
): Promise<void> => {
  const { kms, s3, ec2, iam, redshift, cloudtrail } = clientsAt(running)
  const json = async (service: string, target: string, input: object): Promise<void> => {
    const type = `application/x-amz-json-1.${service === 'monitoring' ? 0 : 1}`
    const headers = { ...signedFor(service), 'content-type': type, 'x-amz-target': target }
    const request = { method: 'POST', path: '/', headers, body: JSON.stringify(input) }
    const { status, body } = await sendRaw(running.ready.endpoint, request)
    t.is(status, 200, `${target}: ${body}`)
  }
  const KeyId = (await kms.createKey({})).KeyMetadata!.KeyId!
  await kms.createAlias({ AliasName: `alias/${name}`, TargetKeyId: KeyId })
  await kms.tagResource({ KeyId, Tags: [{ TagKey: 'run', TagValue: name }] })
  await Promise.all([kms.listKeys({}), kms.listAliases({})])
  await s3.createBucket({ Bucket: name })
  for (const Key of ['a', 'b']) await s3.putObject({ Bucket: name, Key, Body: name })
  for (const { Name } of (await s3.listBuckets({})).Buckets ?? []) await s3.listObjectsV2({ Bucket: Name })
  const volume = await ec2('CreateVolume', { AvailabilityZone: ZONE, Size: '1' })
  await ec2('CreateSnapshot', { VolumeId: /<volumeId>([^<]+)/.exec(volume)![1]! })
  await Promise.all([ec2('DescribeVolumes', {}), ec2('DescribeSnapshots', {})])
  const subnet = /<subnetId>([^<]+)/.exec(await ec2('DescribeSubnets', {}))![1]!
  await ec2('CreateTags', { 'ResourceId.1': subnet, 'Tag.1.Key': name, 'Tag.1.Value': name })
  const group = { ClusterSubnetGroupName: name, Description: name, 'SubnetIds.SubnetIdentifier.1': subnet }
  await redshift('CreateClusterSubnetGroup', group)
  await redshift('DescribeClusterSubnetGroups', {})
  await iam('CreateUser', { UserName: name })
  await iam('CreateAccessKey', { UserName: name })
  await iam('ListUsers')
  const Statement = { Effect: 'Allow', Principal: { Service: 'cloudtrail.amazonaws.com' }, Action: 's3:*' }
  const Resource = [`arn:aws:s3:::${name}`, `arn:aws:s3:::${name}/*`]
  await s3.putBucketPolicy({ Bucket: name, Policy: policy({ ...Statement, Resource }) })
  await cloudtrail('CreateTrail', { Name: name, S3BucketName: name })
  await cloudtrail('DescribeTrails', {})
  await cloudtrail('LookupEvents', {})
  await json('logs', 'Logs_20140328.CreateLogGroup', { logGroupName: name })
  await json('logs', 'Logs_20140328.PutRetentionPolicy', { logGroupName: name, retentionInDays: 7 })
  await json('logs', 'Logs_20140328.DescribeLogGroups', {})
  const metric = { Namespace: 'test', MetricName: name, Statistic: 'Sum', Period: 60, EvaluationPeriods: 1 }
  const alarm = { AlarmName: name, ...metric, Threshold: 1, ComparisonOperator: 'GreaterThanThreshold' }
  await json('monitoring', 'GraniteServiceVersion20100801.PutMetricAlarm', alarm)
  await json('monitoring', 'GraniteServiceVersion20100801.DescribeAlarms', {})
  const labels = `--public-label ${name}-public --private-label ${name}`
  await cli(t, home, `key generate-asymmetric-pair ec --curve secp256r1 ${labels} --private-attributes sign=true`)
  await cli(t, home, `crypto sign ecdsa --key-filter attr.label=${name} --hash-function sha256 --data aGk=`)
  t.like(await home.hsmlab('chaos', 'lose-handles'), { status: 0 })
}

/** A stopped hsmlab, and the records of each log by its folder. Each run leaves a table or a write-ahead log. */
type Template = Readonly<{
  home: Home
  hsm: string
  records: ReadonlyMap<string, ReadonlyArray<Buffer>>
  audit: string
}>

const makeTemplate = async (t: ExecutionContext, teardown: (end: () => unknown) => void): Promise<Template> => {
  const home = await makeHome({ teardown })
  let audit = ''
  for (const name of RUNS) {
    const running = await upOnWarmHost({ teardown }, home)
    await useEveryService(t, home, running, name)
    if (name === RUNS.at(-1)) audit = (await home.hsmlab('audit', 'show', '--json')).text
    await running.stop()
  }
  const hsm = join('hsm', ZONE, (await readdir(join(home.data, 'hsm', ZONE)))[0]!)
  const records = new Map<string, ReadonlyArray<Buffer>>()
  for (const log of ['controller', ...REGION_LOGS, 'key-uses', 'audit', hsm]) {
    records.set(log, await valuesOf(join(home.data, log)))
    t.true(records.get(log)!.length >= RUNS.length, log)
  }
  return { home, hsm, records, audit }
}

/** Saves the snapshots that the services would take after some thousand records. Returns the names of their logs. */
const saveSnapshots = async ({ data }: Home): Promise<ReadonlyArray<string>> => {
  const primitives = opensslEngine()
  const stored = await storedLogs(data, primitives)
  const logs = stored._tag === 'Right' ? stored.right.logs.filter(({ identity }) => identity !== 'operator') : []
  for (const { disk, identity, macKey, fold } of logs) {
    const folded = fold && startFold(fold)
    const options = { identity, macKey, create: false, ...(folded && { replay: folded.replay }) }
    const store = right(await openEventStore({ disk, primitives }, options))
    const { state, at = 0 } = folded === undefined ? { state: undefined } : right(folded.result())
    const text = fold?.snapshots?.stringify(state) ?? (identity === 'key-uses' ? '[]' : 'null')
    const snapshot = `{"version":${fold?.snapshots?.version ?? 1},"at":${at},"causes":[],"state":${text}}`
    right(await store.saveSnapshot(store.durableHead().revision, Buffer.from(snapshot)))
    right(await store.close())
  }
  await primitives.close()
  return logs.map(({ identity }) => identity)
}

type Loss = Readonly<{ lost: number; dropped: number; isUnknown: boolean }>

/** The loss of a log according to `status`. */
export const reportedLoss = (status: InstanceStatus, log: string): Loss => {
  const { logRepairs = [], callsLost = [], auditRepairs = [], logProblems = [] } = status
  const automatic = (lost: number, text: string) => ({ lost, dropped: 0, isUnknown: text.includes('loss is unknown') })
  const losses = [
    ...logRepairs
      .filter((each) => each.log === log)
      .map((each) => ({ ...each, isUnknown: each.isLossUnknown === true })),
    ...(log === 'cloudtrail-events' ? callsLost.map(({ batches, why }) => automatic(batches, why)) : []),
    ...(log === 'audit' ? auditRepairs.map(({ records, why }) => automatic(records, why)) : []),
    ...logProblems
      .filter((each) => each.log === log && ['key-uses', 'operator'].includes(log))
      .map(({ message }) => automatic(Number(/\((\d+) records? lost\)/.exec(message)?.[1] ?? 0), message)),
  ]
  return {
    lost: losses.reduce((sum, { lost }) => sum + lost, 0),
    dropped: losses.reduce((sum, { dropped }) => sum + dropped, 0),
    isUnknown: losses.some(({ isUnknown }) => isUnknown),
  }
}

const inTime = async <A>(t: ExecutionContext, what: string, command: Promise<A>): Promise<A> => {
  const start = performance.now()
  const result = await command
  t.true(performance.now() - start < COMMAND_MILLIS_MAX, `${what} ends in time`)
  return result
}

/** Starts and stops hsmlab on the damaged folder, shows the plan of the repair, and repairs. Returns the logs that keep gaps before a snapshot. */
const startAndRepair = async (t: ExecutionContext, home: Home): Promise<ReadonlyArray<RepairReport>> => {
  const damaged = await inTime(t, 'up', up(t, home))
  t.is((await inTime(t, 'status', home.hsmlab('status'))).status, 0)
  await inTime(t, 'down', damaged.stop())
  await inTime(t, 'a repair that is not confirmed', home.hsmlab('repair'))
  const repair = async () => {
    const result = await inTime(t, 'repair', home.hsmlab('repair', '--yes', '--json'))
    t.is(result.status, 0, result.text)
    return JSON.parse(result.stdout.toString()) as RepairSummary
  }
  const { repaired, left } = await repair()
  return [...repaired.filter(({ isStateKept }) => isStateKept), ...left]
}

const runCase = async (t: ExecutionContext, template: Template, each: Case): Promise<void> => {
  const { losesHead = false, hasSnapshots = each.file === 'snapshot' } = each
  const home = await makeHome(t)
  await cp(template.home.data, home.data, { recursive: true })
  const withSnapshot = hasSnapshots ? await saveSnapshots(home) : []
  const intact = new Map<string, ReadonlyArray<boolean>>()
  for (const [log, records] of template.records) {
    const folder = join(home.data, log)
    if (each.file !== 'snapshot' || withSnapshot.includes(log)) await damage(folder, each, drawFrom(`${SEED} ${log}`))
    if (losesHead) await rm(join(folder, 'head'), { force: true })
    intact.set(log, await intactIn(folder, records))
  }
  const gapped = await startAndRepair(t, home)
  const hasGaps = (log: string): boolean => gapped.some((report) => report.log === log)

  const running = await upOnWarmHost(t, home)
  const status = await until(home.status, ({ clusters }) => {
    const hsms = clusters[0]?.hsms ?? []
    return hsms.length === 3 && hsms.every(({ state, keys }) => state === 'ACTIVE' && keys === 2 * RUNS.length)
  })
  t.deepEqual(status.logProblems?.filter(({ log }) => log !== 'key-uses' && !hasGaps(log)) ?? [], [])
  if (hasSnapshots && each.file !== 'snapshot') {
    const { kms, read } = clientsAt(running)
    t.is(
      (await kms.listAliases({})).Aliases?.filter(({ AliasName }) => RUNS.includes(AliasName!.slice(6))).length,
      RUNS.length,
    )
    for (const Bucket of RUNS) t.is(await read('b', Bucket), Bucket)
  }
  const listed = dataOf<{ total_key_count: number }>(await cli(t, home, 'key list'))
  t.is(listed.total_key_count, 2 * RUNS.length)
  await useEveryService(t, home, running, 'afterwards')
  const audit = new Set((await home.hsmlab('audit', 'show', '--json')).text.split('\n'))
  const verified = (await home.hsmlab('audit', 'verify')).text
  await running.stop()

  const losesNothing = each.file === 'CURRENT' || each.file === 'MANIFEST' || each.file === 'snapshot'
  const keepsHsm = status.clusters[0]!.hsms.some(({ hsmId }) => template.hsm.endsWith(hsmId))
  if (losesNothing && !losesHead) t.true(keepsHsm, 'the HSM is kept')
  // A replaced HSM cannot resend its audit records.
  const isOwed = (line: string): boolean => keepsHsm || !line.includes(template.hsm.slice(-15))
  t.deepEqual(
    template.audit.split('\n').filter((line) => isOwed(line) && !audit.has(line)),
    [],
  )
  if (losesHead) t.regex(verified, /The total loss is unknown/)

  for (const [log, records] of template.records) {
    if (log === template.hsm && !keepsHsm) continue
    const kept = records.filter((_, i) => intact.get(log)![i]).map(payloadText)
    const lost = records.length - kept.length
    const left = gapped.find((report) => report.log === log && report.isStateKept !== true)
    const reported = left === undefined ? reportedLoss(status, log) : { lost: left.lost, dropped: 0, isUnknown: false }
    if (losesNothing) t.is(lost, 0, log)
    if (each.file !== 'head' || losesHead) t.is(reported.isUnknown, losesHead, `${log}: the loss is unknown`)
    if (reported.isUnknown) t.true(reported.lost <= lost, `${log}: reports ${reported.lost} of ${lost} lost records`)
    else t.is(reported.lost, lost, `${log}: the reported loss`)
    // The audit log groups its records differently after a gap. They were compared above.
    if (log === 'audit') continue
    const now = new Set((await valuesOf(join(home.data, log))).map(payloadText))
    const dropped = kept.filter((payload) => !now.has(payload))
    t.is(reported.dropped, dropped.length, `${log}: the intact records that were dropped`)
    // A record may be dropped only if it shares a run name or a resource id with a lost record.
    const lostTexts = records.filter((_, i) => !intact.get(log)![i]).map(payloadText)
    const namesOf = (text: string) => text.match(/first|second|third|(vol|snap)-\w+/g) ?? []
    const isDependent = (text: string) => namesOf(text).some((name) => lostTexts.some((gone) => gone.includes(name)))
    t.deepEqual(
      dropped.filter((text) => !isDependent(text)),
      [],
      `${log}: drops only records that depend on a lost one`,
    )
  }
}

/** Declares a test for each case. */
export const repairMatrix = (test: TestFn, cases: ReadonlyArray<Case>): void => {
  const ends: Array<() => unknown> = []
  let template: Template
  test.before(async (t) => void (template = await makeTemplate(t, (end) => void ends.push(end))))
  test.after.always(async () => {
    for (const end of ends.toReversed()) await end()
  })
  for (const each of cases) {
    const { file, harm, losesHead, hasSnapshots } = each
    const more = `${losesHead ? ', without head files' : ''}${hasSnapshots ? ', under snapshots' : ''}`
    const title = `${file}, ${harm}${more} (seed ${SEED}): repair keeps the intact records of every log, and counts the others`
    test.serial(title, (t) => runCase(t, template, each))
  }
}
