import { randomBytes } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { basename } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { NatsInstance } from './nats.ts'
import { until } from './until.ts'
import { files, type Programs } from './pkcs11.ts'
import { dataOf, type Home, USER1 } from './instance.ts'
import { services } from './repository.ts'
import { run } from './run.ts'
import { requireTool } from './tools.ts'

/** Assertions that must hold after any fault, for an instance whose services are separate processes. */

const ZONES = ['us-east-1a', 'us-east-1b', 'us-east-1c']

/** The operator is the process that starts the others. */
export const SERVICES = services
  .map((folder) => basename(folder))
  .filter((service) => service !== 'operator')
  .flatMap((service) => (service === 'hsm-node' ? ZONES.map((zone) => `${service} ${zone}`) : [service]))
  .toSorted()

type KeyList = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ attributes: Readonly<{ label: string }> }>> }>
type VerifyOutput = Readonly<{ same: boolean; compared: boolean; logs: ReadonlyArray<Readonly<{ log: string }>> }>

/** Lists the labels of user1's keys with `cloudhsm-cli`. Fails if the command fails. */
export const labelsOf = async ({ cloudhsmCli }: Home): Promise<ReadonlyArray<string>> =>
  dataOf<KeyList>(await cloudhsmCli(USER1, 'key', 'list', '--max-items', '100')).matched_keys.map(
    ({ attributes }) => attributes.label,
  )

export const replayGivesTheLiveState = async (t: ExecutionContext, { asked }: Home, hsmLogs = 3): Promise<void> => {
  const { same, compared, logs } = await asked<VerifyOutput>('replay', '--verify')
  t.true(same && compared)
  t.is(logs.filter(({ log }) => log.startsWith('hsm-')).length, hsmLogs)
}

/** The audit sink has every record that the HSMs signed, unaltered. */
export const auditIsComplete = async (t: ExecutionContext, { hsmlab }: Home): Promise<void> => {
  const { status, text } = await until(
    () => hsmlab('audit', 'verify'),
    (result) => result.status === 0 && (result.text.match(/complete and unaltered/g)?.length ?? 0) >= 3,
  )
  t.is(status, 0, text)
}

/** `pkcs11-tool` signs with the pair of that id, and plain OpenSSL verifies with the exported public key. */
export const signsAndVerifies = async (t: ExecutionContext, instance: Home, programs: Programs, id: string) => {
  const { asUser, openssl, seen, exportKey } = programs
  await writeFile(instance.file('message'), randomBytes(1000))
  await openssl('dgst', '-sha256', '-binary', '-out', seen('digest'), seen('message'))
  const ecdsa = ['--mechanism', 'ECDSA', '--id', id, '--signature-format', 'openssl']
  await asUser('--sign', ...ecdsa, ...files(programs, 'digest', 'signature'))
  const check = ['dgst', '-sha256', '-verify', await exportKey(id), '-signature', seen('signature'), seen('message')]
  t.regex(await openssl(...check), /Verified OK/)
}

export const describedBy = async (t: ExecutionContext, { env, folder, ready }: NatsInstance): Promise<void> => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const result = await run(aws, ['--output', 'json', 'cloudhsmv2', 'describe-clusters'], { env, cwd: folder })
  t.is(result.status, 0, result.text)
  const { Clusters } = JSON.parse(result.stdout.toString()) as Readonly<{
    Clusters: ReadonlyArray<Readonly<{ ClusterId: string; State: string; Hsms: ReadonlyArray<unknown> }>>
  }>
  const [cluster] = Clusters
  t.like(cluster, { ClusterId: ready.clusters[0]?.clusterId, State: 'ACTIVE' })
  t.is(cluster?.Hsms.length, 3)
}
