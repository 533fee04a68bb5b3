import type { ExecutionContext } from 'ava'
import { history } from '../cloudtrail/calls.ts'
import { ADMIN, dataOf, type Instance } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { until } from '../support/until.ts'
import {
  assertComplete,
  assertConfigured,
  type Clients,
  clientsOf,
  configureClients,
  deletePair,
  encrypt,
  generatePair,
  jsonOf,
  keysOf,
  livingClusters,
  readyBackups,
  type RestoreOutput,
  signs,
  succeeded,
  takeBackup,
} from './clients.ts'

/** The steps of a restore that are AWS operations. The others are commands of `cloudhsm-cli` and of the configure tools. */
const OPERATION = /^[A-Z]/

/** The operations that `hsmlab backup` has called, oldest first. */
export const recordedCalls = async ({ endpoint }: Clients): Promise<ReadonlyArray<string>> =>
  (await history(endpoint))
    .filter((record) => 'userAgent' in record && record.userAgent === 'hsmlab-backup')
    .map(({ eventName }) => eventName)
    .toReversed()

const recordedChanges = async (clients: Clients): Promise<ReadonlyArray<string>> =>
  (await recordedCalls(clients)).filter((name) => !name.startsWith('Describe'))

/** Restores, and checks that CloudTrail has exactly the printed operations, and that one complete cluster is left. */
const restore = async (
  t: ExecutionContext,
  clients: Clients,
  ...args: ReadonlyArray<string>
): Promise<RestoreOutput> => {
  const earlier = (await recordedChanges(clients)).length
  const output = jsonOf<RestoreOutput>(await clients.backup('restore', ...args, '--json'))
  const printed = output.steps.map(({ name }) => name).filter((name) => OPERATION.test(name))
  t.true(['CreateCluster', 'CreateHsm', 'DeleteHsm', 'DeleteCluster'].every((name) => printed.includes(name)))
  const recorded = await until(
    () => recordedChanges(clients),
    ({ length }) => length >= earlier + printed.length,
  )
  t.deepEqual(recorded.slice(earlier), printed)
  const clusters = await livingClusters(clients)
  t.deepEqual(
    clusters.map(({ ClusterId }) => ClusterId),
    [output.clusterId],
  )
  clusters.forEach(assertComplete)
  return output
}

const contentOf = async (clients: Clients) => ({
  keys: await keysOf(clients),
  users: dataOf<unknown>(succeeded(await clients.cloudhsmCli(ADMIN, 'user', 'list'))),
})

/**
 * Restores a deleted key pair, replaces the cluster, and goes back to its final backup. `label` must be new in the instance.
 * `assertFollowed` checks that the clients use a cluster.
 */
export const restoreJourney = async (
  t: ExecutionContext,
  clients: Clients,
  label: string,
  assertFollowed: (clusterId: string) => Promise<void>,
): Promise<void> => {
  const decrypt = await encrypt(clients)
  const publicKey = await generatePair(clients, label)
  const oldKeySigns = (): Promise<boolean> => signs(clients, `attr.label=${label}`, publicKey)
  t.true(await oldKeySigns())
  const saved = await contentOf(clients)
  const backupId = await takeBackup(clients)
  const laterKey = await generatePair(clients, `${label}-later`)
  const laterKeySigns = (): Promise<boolean> => signs(clients, `attr.label=${label}-later`, laterKey)
  const surroundings = async () => ({ clusters: await livingClusters(clients), backups: await readyBackups(clients) })
  const [complete, before] = [await contentOf(clients), await surroundings()]
  await deletePair(clients, label)
  t.false(await oldKeySigns())

  const { clusterId: originalId } = await restore(t, clients, backupId, '--key', label)
  t.true(await oldKeySigns())
  t.deepEqual(await contentOf(clients), complete)
  t.deepEqual(await surroundings(), before)
  await decrypt()
  await assertFollowed(originalId)

  const replaced = await restore(t, clients, backupId, '--replace', '--yes')
  t.not(replaced.clusterId, originalId)
  t.deepEqual([await oldKeySigns(), await laterKeySigns()], [true, false])
  t.deepEqual(await contentOf(clients), saved)
  await decrypt()
  await assertFollowed(replaced.clusterId)

  const returned = await restore(t, clients, replaced.finalBackupId ?? '', '--replace', '--yes')
  t.deepEqual([await oldKeySigns(), await laterKeySigns()], [true, true])
  t.deepEqual(await contentOf(clients), complete)
  await decrypt()
  await assertFollowed(returned.clusterId)
}

/** The journey on an instance of this host, whose clients are configured with the id of its cluster. */
export const localJourney = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  await configureClients(instance, instance.ready.clusters[0]?.clusterId ?? '')
  const programs = systemPrograms(t, instance)
  await restoreJourney(t, clientsOf(t, instance), 'signer', async (clusterId) => {
    await assertConfigured(instance, clusterId)
    if (programs !== undefined) t.regex((await programs.asUser('--list-objects')).text, /label: +signer$/m)
  })
}
