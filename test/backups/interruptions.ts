/**
 * Stops a restore halfway, and checks what is left. Each case has its own instance, with a connected key store and configured clients.
 * After the backup, the pair `lost` is deleted and the pair `later` is generated, so the keys that sign show whose state the cluster has.
 */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { KMS } from '@aws-sdk/client-kms'
import { NODE } from '@hsmlab/ports/programs'
import { ADMIN, type Arguments, bin, type Owner, startInstance } from '../support/instance.ts'
import { type CommandResult, killGroup, launch } from '../support/run.ts'
import { until } from '../support/until.ts'
import {
  assertComplete,
  assertConfigured,
  type AwsCluster,
  callCloudHsm,
  type Clients,
  clientsOf,
  configureClients,
  CREDENTIALS,
  deletePair,
  encrypt,
  generatePair,
  jsonOf,
  livingClusters,
  readyBackups,
  type RestoreOutput,
  restoreTagsOf,
  signs,
  succeeded,
  takeBackup,
  USER1_VARIABLES,
} from './clients.ts'
import { recordedCalls } from './journey.ts'

type RestoreMode = '--key' | '--replace'

/** The signal is sent when the restore has printed `step` for the `nth` time. `usesLatest`: the backup is named `latest`. */
type SignalCase = Readonly<{ signal: 'SIGINT' | 'SIGHUP' | 'SIGKILL'; step: string; nth: number; usesLatest?: boolean }>

type Fixture = Awaited<ReturnType<typeof prepare>>

const EXIT_INTERRUPTED = 130

/** A clone that the user has created from the same backup. Its HSM leaves a replacement too little of the quota for all three zones. */
const createBystander = async (clients: Clients, SourceBackupId: string, original: AwsCluster): Promise<string> => {
  const SubnetIds = Object.values(original.SubnetMapping)
  const input = { SourceBackupId, SubnetIds, HsmType: 'hsm2m.medium', Mode: 'FIPS' }
  const { ClusterId } = (await callCloudHsm<Readonly<{ Cluster: AwsCluster }>>(clients, 'CreateCluster', input)).Cluster
  const described = async () => (await livingClusters(clients)).find((each) => each.ClusterId === ClusterId)
  await until(described, (cluster) => cluster?.State === 'ACTIVE')
  await callCloudHsm(clients, 'CreateHsm', { ClusterId, AvailabilityZone: 'us-east-1a' })
  await until(described, (cluster) => cluster?.Hsms[0]?.State === 'ACTIVE')
  // The backup of a new HSM follows a moment later.
  await until(
    () => readyBackups(clients),
    (backups) => backups.some((each) => each.ClusterId === ClusterId),
  )
  return ClusterId
}

/** `latest` needs a single cluster, so its cases have no bystander. */
const prepare = async (t: Owner, mode: RestoreMode, usesLatest = false) => {
  const instance = await startInstance(t)
  const clients = clientsOf(t, instance)
  const original = (await livingClusters(clients))[0] ?? assert.fail('the instance has no cluster')
  await configureClients(instance, original.ClusterId)
  const decrypt = await encrypt(clients)
  const lost = await generatePair(clients, 'lost')
  const backupId = await takeBackup(clients)
  await deletePair(clients, 'lost')
  const later = await generatePair(clients, 'later')
  const bystanderId = usesLatest ? undefined : await createBystander(clients, backupId, original)
  const isBystander = ({ ClusterId }: Readonly<{ ClusterId: string }>): boolean => ClusterId === bystanderId
  const bystander = async () =>
    [...(await livingClusters(clients)), ...(await readyBackups(clients))].filter(isBystander)
  const options = mode === '--key' ? ['--key', 'lost'] : ['--replace', '--yes']
  return {
    mode,
    instance,
    clients,
    backupId,
    originalId: original.ClusterId,
    args: ['restore', usesLatest ? 'latest' : backupId, ...options, '--json'],
    decrypt,
    signingKeys: async () => ({
      lost: await signs(clients, 'attr.label=lost', lost),
      later: await signs(clients, 'attr.label=later', later),
    }),
    ownClusters: async () => (await livingClusters(clients)).filter((each) => !isBystander(each)),
    isBystander,
    bystander,
    bystanderBefore: await bystander(),
  }
}

/** Asserts that one cluster works, with or without the effect of the restore. */
const assertSettled = async (fixture: Fixture, isRestored: boolean): Promise<string> => {
  const { mode, clients, instance, originalId, backupId, isBystander } = fixture
  const [cluster = assert.fail('no cluster is left'), ...clones] = await fixture.ownClusters()
  assert.deepEqual(clones, [], 'a clone is left')
  assertComplete(cluster)
  const isReplaced = isRestored && mode === '--replace'
  assert.equal(cluster.ClusterId !== originalId, isReplaced, `the original is ${isReplaced ? 'in use' : 'replaced'}`)
  assert.deepEqual(await fixture.signingKeys(), { lost: isRestored, later: !isReplaced })
  await fixture.decrypt()
  await assertConfigured(instance, cluster.ClusterId)
  assert.deepEqual(await fixture.bystander(), fixture.bystanderBefore)
  const backups = await readyBackups(clients)
  const usedIds = [originalId, cluster.ClusterId]
  assert.deepEqual(
    backups.filter((each) => !usedIds.includes(each.ClusterId) && !isBystander(each)),
    [],
    'a removed clone has a READY backup',
  )
  assert.ok(backups.some(({ BackupId }) => BackupId === backupId))
  return cluster.ClusterId
}

/** Asserts that a restore has succeeded, and that its output names the cluster in use and a backup with the previous keys. */
const assertSucceeded = async (fixture: Fixture, result: CommandResult): Promise<void> => {
  const { clusterId, finalBackupId = '' } = jsonOf<RestoreOutput>(result)
  assert.equal(clusterId, await assertSettled(fixture, true))
  if (fixture.mode === '--key') return
  type Comparison = Readonly<{ changes: ReadonlyArray<Readonly<{ change: string; name: string }>> }>
  const { changes } = jsonOf<Comparison>(
    await fixture.clients.backup('show', finalBackupId, '--cluster', clusterId, '--json'),
  )
  assert.deepEqual(changes.map(({ change, name }) => `${change} ${name}`).toSorted(), [
    'added later',
    'added later-public',
    'removed lost',
    'removed lost-public',
  ])
}

const isReplacementComplete = async ({ ownClusters, originalId }: Fixture): Promise<boolean> =>
  (await ownClusters()).every((cluster) => cluster.ClusterId !== originalId && restoreTagsOf(cluster).length === 0)

const runUntilSignal = async (
  t: Owner,
  fixture: Fixture,
  { signal, step, nth }: SignalCase,
): Promise<CommandResult> => {
  const { folder, data } = fixture.instance
  const env = { ...process.env, ...USER1_VARIABLES, HSMLAB_DATA: data }
  const child = launch(NODE, [bin('hsmlab'), 'backup', ...fixture.args], { cwd: folder, env })
  t.teardown(() => child.exitCode === null && child.signalCode === null && killGroup(child))
  let [output, stderr, count] = ['', '', 0]
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  createInterface(child.stderr).on('line', (line) => {
    stderr += `${line}\n`
    if (line.startsWith(`${step} `) && ++count === nth) child.kill(signal)
  })
  const [status] = (await once(child, 'close')) as [number | null]
  assert.ok(count >= nth, `the restore did not reach the step: ${output}${stderr}`)
  return { status, stdout: Buffer.from(output), stderr, text: output + stderr }
}

/** Restores without an interruption. Returns the printed steps, and all AWS calls that CloudTrail has recorded. */
export const cleanRun = async (
  t: Owner,
  mode: RestoreMode,
  usesLatest = false,
): Promise<Readonly<Record<'steps' | 'calls', ReadonlyArray<string>>>> => {
  const fixture = await prepare(t, mode, usesLatest)
  const result = await fixture.clients.backup(...fixture.args)
  await assertSucceeded(fixture, result)
  const steps = jsonOf<RestoreOutput>(result).steps.map(({ name }) => name)
  const calls = await until(
    () => recordedCalls(fixture.clients),
    (names) => names.includes(steps.at(-1) ?? ''),
  )
  return { steps, calls }
}

/** Sends a signal to a restore, and repeats the command after SIGKILL. Returns the outcome, or throws if the state is wrong. */
export const interruptBySignal = async (t: Owner, mode: RestoreMode, signalCase: SignalCase): Promise<string> => {
  const fixture = await prepare(t, mode, signalCase.usesLatest)
  const result = await runUntilSignal(t, fixture, signalCase)
  if (result.status === 0) return assertSucceeded(fixture, result).then(() => 'finished')
  if (signalCase.signal !== 'SIGKILL') {
    // Node restores the default action of a signal while it exits.
    if (result.status === null) return assertSucceeded(fixture, { ...result, status: 0 }).then(() => 'finished')
    assert.equal(result.status, EXIT_INTERRUPTED, result.text)
    return assertSettled(fixture, false).then(() => 'undone')
  }
  // After the last change, the same command would be a new restore.
  if (await isReplacementComplete(fixture)) return assertSettled(fixture, true).then(() => 'finished')
  await assertSucceeded(fixture, await fixture.clients.backup(...fixture.args))
  return 'repeated'
}

/** Makes the calls that the warnings of a restore ask for. */
const followHints = async ({ instance, clients }: Fixture, { stderr }: CommandResult): Promise<void> => {
  const [, ResourceId, keys] = /untag-resource --resource-id (\S+) --tag-key-list (.*?) --region/.exec(stderr) ?? []
  if (keys !== undefined) await callCloudHsm(clients, 'UntagResource', { ResourceId, TagKeyList: keys.split(' ') })
  const CustomKeyStoreId = /kms connect-custom-key-store --custom-key-store-id (\S+)/.exec(stderr)?.[1]
  if (CustomKeyStoreId === undefined) return
  const change = 'user change-password --username kmsuser --role crypto-user --password newPassword1'
  succeeded(await instance.cloudhsmCli(ADMIN, ...change.split(' ')))
  const kms = new KMS({ endpoint: clients.endpoint, region: 'us-east-1', credentials: CREDENTIALS })
  await kms.updateCustomKeyStore({ CustomKeyStoreId, KeyStorePassword: 'newPassword1' })
  await kms.connectCustomKeyStore({ CustomKeyStoreId })
  await until(
    () => kms.describeCustomKeyStores({ CustomKeyStoreId }),
    ({ CustomKeyStores }) => CustomKeyStores?.[0]?.ConnectionState === 'CONNECTED',
  )
}

/** Failed housekeeping leaves backups, tags or a clone, and says so. The next restore removes a clone. */
const finishAfterWarnings = async (fixture: Fixture, result: CommandResult): Promise<string> => {
  const warnings = jsonOf<Readonly<{ warnings: ReadonlyArray<string> }>>(result).warnings.join()
  await followHints(fixture, result)
  if (/The clone \S+ remains/.test(warnings)) succeeded(await fixture.clients.backup(...fixture.args))
  const cloneId = /backups of the clone (\S+) remain/.exec(warnings)?.[1]
  for (const { BackupId } of (await readyBackups(fixture.clients)).filter(({ ClusterId }) => ClusterId === cloneId))
    await callCloudHsm(fixture.clients, 'DeleteBackup', { BackupId })
  await assertSucceeded(fixture, result)
  return 'finished'
}

/**
 * Restores under `hsmlab chaos aws FAULT`. A failed restore must have cleaned up, unless its message asks to run it again. Returns the
 * outcome, or throws if the state is wrong.
 */
export const interruptByFault = async (t: Owner, mode: RestoreMode, fault: Arguments): Promise<string> => {
  const fixture = await prepare(t, mode)
  const { instance, clients, args } = fixture
  succeeded(await instance.hsmlab('chaos', 'aws', ...fault))
  const result = await clients.backup(...args)
  succeeded(await instance.hsmlab('chaos', 'heal'))
  if (result.status === 0) return finishAfterWarnings(fixture, result)
  await followHints(fixture, result)
  assert.equal(result.status, 1, result.text)
  const { message } = (JSON.parse(result.stdout.toString()) as Readonly<{ error: Error }>).error
  try {
    if (/\bagain\b/.test(message))
      return await assertSucceeded(fixture, await clients.backup(...args)).then(() => 'repeated')
    await assertSettled(fixture, false)
    return 'undone'
  } catch (cause) {
    throw new Error(`${String(cause)}\nThe restore had printed: ${result.text}`, { cause })
  }
}
