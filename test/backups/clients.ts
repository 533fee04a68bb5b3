import assert from 'node:assert/strict'
import { createPublicKey, type KeyObject, verify } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { DecryptCommand, EncryptCommand, KMSClient } from '@aws-sdk/client-kms'
import { clientConfigurationPath } from '@hsmlab/adapter-node/local'
import { callJson } from '../cloudtrail/calls.ts'
import { commandRunners } from '../support/command-runner.ts'
import {
  type Arguments,
  type CliLogin,
  dataOf,
  type Home,
  type Instance,
  type Owner,
  USER1,
} from '../support/instance.ts'
import type { CommandResult } from '../support/run.ts'
import { randomBytes } from '../support/seeded.ts'

/** The clients of an instance, wherever it runs. The helpers of this file throw if a call fails. */
export type Clients = Pick<Home, 'cloudhsmCli'> &
  Readonly<{
    endpoint: string
    /** Runs `hsmlab backup …` with the variables of a login. */
    backup: (...args: Arguments) => Promise<CommandResult>
  }>

export type ListedKey = Readonly<{
  'key-reference': string
  'key-info': Readonly<Record<'key-owners' | 'shared-users', ReadonlyArray<Readonly<{ username: string }>>>>
  attributes: Readonly<Record<string, string | number | boolean>>
}>

export type AwsCluster = Readonly<{
  ClusterId: string
  State: string
  SubnetMapping: Readonly<Record<string, string>>
  Hsms: ReadonlyArray<Readonly<{ AvailabilityZone: string; State: string }>>
  TagList?: ReadonlyArray<Readonly<{ Key: string }>>
}>

type AwsBackup = Readonly<{ BackupId: string; ClusterId: string }>

/** The output of `hsmlab backup restore --json`. Only `--replace` has a final backup. */
export type RestoreOutput = Readonly<{
  clusterId: string
  finalBackupId?: string
  steps: ReadonlyArray<Readonly<{ name: string }>>
}>

export const USER1_VARIABLES = { CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }

/** The SubjectPublicKeyInfo of a P-256 key up to its point (RFC 5480). */
const SPKI_PREFIX = '3059301306072a8648ce3d020106082a8648ce3d030107034200'
const POINT_DIGITS = 130
export const CREDENTIALS = { accessKeyId: '000000000000', secretAccessKey: 'anything' }

/** All commands of `hsmlab backup` share one process, which saves a start of Node for each. */
export const clientsOf = (
  t: Owner,
  { folder, data, ready, cloudhsmCli }: Instance,
  variables: () => NodeJS.ProcessEnv = () => USER1_VARIABLES,
): Clients => {
  const runner = commandRunners.acquire()
  t.teardown(() => (runner.isIdle() ? commandRunners.release(runner) : runner.close()))
  return {
    endpoint: ready.endpoint,
    cloudhsmCli,
    backup: (...args) =>
      runner.run({ program: 'hsmlab', args: ['backup', ...args], folder, data, variables: variables() }),
  }
}

export const succeeded = (result: CommandResult): CommandResult => {
  assert.equal(result.status, 0, result.text)
  return result
}

export const jsonOf = <A>(result: CommandResult): A => JSON.parse(succeeded(result).stdout.toString()) as A

export const takeBackup = async ({ backup }: Clients, ...args: Arguments): Promise<string> =>
  succeeded(await backup('create', ...args))
    .stdout.toString()
    .trim()

export const publicKeyOf = ({ attributes }: ListedKey): KeyObject => {
  const key = Buffer.from(SPKI_PREFIX + String(attributes['ec-point']).slice(-POINT_DIGITS), 'hex')
  return createPublicKey({ key, format: 'der', type: 'spki' })
}

/** The arguments of `cloudhsm-cli` for a signing pair with the labels `label` and `label-public`. */
export const pairArguments = (label: string): Arguments =>
  `key generate-asymmetric-pair ec --curve secp256r1 --public-label ${label}-public --private-label ${label} --private-attributes sign=true`.split(
    ' ',
  )

export const generatePair = async ({ cloudhsmCli }: Clients, label: string): Promise<KeyObject> => {
  const generated = succeeded(await cloudhsmCli(USER1, ...pairArguments(label)))
  return publicKeyOf(dataOf<Readonly<{ public_key: ListedKey }>>(generated).public_key)
}

export const deletePair = async ({ cloudhsmCli }: Clients, label: string): Promise<void> => {
  for (const each of [label, `${label}-public`])
    succeeded(await cloudhsmCli(USER1, 'key', 'delete', '--filter', `attr.label=${each}`))
}

/** Whether the key of `filter` signs a new message. A signature that `publicKey` does not verify is an error. */
export const signs = async (
  { cloudhsmCli }: Clients,
  filter: string,
  publicKey: KeyObject,
  login: CliLogin = USER1,
): Promise<boolean> => {
  const message = randomBytes(32)
  const args = ['--key-filter', filter, '--hash-function', 'sha256', '--data', message.toString('base64')]
  const signed = await cloudhsmCli(login, 'crypto', 'sign', 'ecdsa', ...args)
  if (signed.status !== 0) return false
  const signature = Buffer.from(dataOf<Readonly<{ signature: string }>>(signed).signature, 'base64')
  assert.ok(verify('sha256', message, { key: publicKey, dsaEncoding: 'ieee-p1363' }, signature), filter)
  return true
}

export const LIST_KEYS = ['key', 'list', '--verbose', '--max-items', '1000']

/** The keys in the output of `LIST_KEYS`, ordered by reference. */
export const keysIn = (listed: CommandResult): ReadonlyArray<ListedKey> =>
  dataOf<Readonly<{ matched_keys: ReadonlyArray<ListedKey> }>>(succeeded(listed)).matched_keys.toSorted((a, b) =>
    a['key-reference'].localeCompare(b['key-reference']),
  )

export const keysOf = async ({ cloudhsmCli }: Clients, login: CliLogin = USER1): Promise<ReadonlyArray<ListedKey>> =>
  keysIn(await cloudhsmCli(login, ...LIST_KEYS))

/** Encrypts with a KMS key. The returned function decrypts that ciphertext, and rejects if KMS refuses. */
export const encrypt = async ({ endpoint }: Clients, KeyId = 'alias/hsmlab'): Promise<() => Promise<void>> => {
  const kms = new KMSClient({ endpoint, region: 'us-east-1', credentials: CREDENTIALS, maxAttempts: 1 })
  const Plaintext = Uint8Array.from(randomBytes(16))
  const { CiphertextBlob } = await kms.send(new EncryptCommand({ KeyId, Plaintext }))
  return async () => assert.deepEqual((await kms.send(new DecryptCommand({ CiphertextBlob }))).Plaintext, Plaintext)
}

export const callCloudHsm = <A>({ endpoint }: Clients, operation: string, input: object = {}): Promise<A> =>
  callJson<A>(endpoint, 'cloudhsm', operation, input)

export const livingClusters = async (clients: Clients): Promise<ReadonlyArray<AwsCluster>> => {
  const { Clusters } = await callCloudHsm<Readonly<{ Clusters: ReadonlyArray<AwsCluster> }>>(
    clients,
    'DescribeClusters',
  )
  return Clusters.filter(({ State }) => State !== 'DELETED')
}

export const readyBackups = async (clients: Clients): Promise<ReadonlyArray<AwsBackup>> => {
  const input = { Filters: { states: ['READY'] } }
  return (await callCloudHsm<Readonly<{ Backups: ReadonlyArray<AwsBackup> }>>(clients, 'DescribeBackups', input))
    .Backups
}

export const restoreTagsOf = ({ TagList = [] }: AwsCluster): ReadonlyArray<string> =>
  TagList.map(({ Key }) => Key).filter((key) => key.startsWith('hsmlab:'))

/** Asserts that a cluster is like the ready-made one, and has no trace of a restore. */
export const assertComplete = (cluster: AwsCluster): void => {
  const hsms = cluster.Hsms.map(({ AvailabilityZone, State }) => `${AvailabilityZone} ${State}`).toSorted()
  assert.deepEqual(
    { state: cluster.State, hsms, tags: restoreTagsOf(cluster) },
    { state: 'ACTIVE', hsms: ['us-east-1a ACTIVE', 'us-east-1b ACTIVE', 'us-east-1c ACTIVE'], tags: [] },
  )
}

/** Gives `cloudhsm-cli` and the PKCS#11 programs the id of a cluster. */
export const configureClients = async ({ configure }: Home, clusterId: string): Promise<void> => {
  for (const tool of ['configure-cli', 'configure-pkcs11'] as const)
    succeeded(await configure(tool, '--cluster-id', clusterId))
}

/** Asserts that the settings of `configureClients` name this cluster, and no other. */
export const assertConfigured = async ({ data }: Home, clusterId: string): Promise<void> => {
  for (const tool of ['cli', 'pkcs11'] as const) {
    const settings = await readFile(clientConfigurationPath(data, tool), 'utf8')
    assert.deepEqual([...new Set(settings.match(/cluster-[a-z2-7]{11}\b/g))], [clusterId], `the settings of ${tool}`)
  }
}
