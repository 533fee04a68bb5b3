import { createHash, verify } from 'node:crypto'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CloudHSMV2Client, DescribeBackupsCommand } from '@aws-sdk/client-cloudhsm-v2'
import type { ExecutionContext } from 'ava'
import { connect } from '@hsmlab/node-client'
import { accusesNothing, WHOLE_READERS } from '../audit/evidence/readers.ts'
import { actsIn, historyOf } from '../support/audit/key-history.ts'
import { agreement, makeKey, succeeds } from '../support/cluster.ts'
import { auditIsComplete, labelsOf, replayGivesTheLiveState } from '../support/nats-services.ts'
import { files, type Programs, systemPrograms } from '../support/pkcs11.ts'
import {
  dataOf,
  type Home,
  makeHome,
  type Instance,
  up,
  upOnWarmHost,
  USER1,
  type Arguments,
} from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { regionDataIsIntact } from './region-data.ts'

const CLUSTER = 'cluster-hyhbqagoq4j'
const EC_PUBLIC_KEY =
  'MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAETSGVGfon9/sWVJkaHdWCTY6TfNEOkU7q/GZpwniEBJyn4Vc0XTI7a/Gul8aqG36oZfmgEwr1rqivcG4tUPI1cg=='
/** AES-CBC of 32 zero bytes with a zero IV, under `released-aes`. */
const ENCRYPTED_ZEROS = '55111846895b256d841d22f632eb36ff2cd7d7d32d7f2242c2ca94642dde600b'
const DELETED_KEY = '0x000042e3f2000006'
/** The keys that each release added. */
const LABELS = {
  '0.1.0': ['away', 'released-aes', 'released-ec', 'released-ec', 'released-rsa', 'released-rsa'],
  '0.4.0': ['released-4-ec', 'released-4-ec', 'released-4-rsa', 'released-4-rsa'],
  '0.5.0': ['released-5-ec', 'released-5-ec', 'released-5-kek', 'released-5-read'],
  '0.6.0': ['released-6-ec', 'released-6-ec', 'released-6-read', 'released-6-shared'],
  '0.7.0': ['released-7-ec', 'released-7-ec'],
  '0.8.0': ['released-8-aes', 'released-8-ec', 'released-8-ec'],
  '0.9.0': ['released-9-aes', 'released-9-ec', 'released-9-ec', 'released-9-kek'],
  '1.0.0': ['released-10-ec', 'released-10-ec', 'released-10-kek'],
}
export const USERS: Readonly<Record<string, ReadonlyArray<string>>> = {
  '0.1.0': ['admin', 'app_user', 'auditor2', 'user1'],
  '0.2.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'user1'],
  '0.3.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'user1'],
  '0.4.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'user1'],
  '0.5.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'released5', 'user1'],
  '0.6.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'released5', 'user1'],
  '0.7.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'released5', 'released7', 'user1'],
  '0.8.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'released5', 'released7', 'user1'],
  '0.9.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'released5', 'released7', 'user1'],
  '1.0.0': ['admin', 'app_user', 'auditor2', 'kmsuser', 'released5', 'released7', 'user1'],
}

type Users = Readonly<{ users: ReadonlyArray<Readonly<{ username: string }>> }>

/** A key pair in `<release>.json`. `publicKey` is a SubjectPublicKeyInfo in base64. */
type Pair = Readonly<{ id: string; mechanism: string; publicKey: string }>

const labelsIn = (release: string): ReadonlyArray<string> =>
  Object.entries(LABELS)
    .flatMap(([since, labels]) => (release < since ? [] : labels))
    .toSorted()

export const unpacked = async (t: ExecutionContext, release: string): Promise<Home> => {
  const home = await makeHome(t)
  await mkdir(home.data, { mode: 0o700 })
  const archive = join(root, `test/released/${release}.tar.gz`)
  const { status, text } = await run(toolOf(t, 'tar'), ['--no-same-owner', '-xzf', archive, '-C', home.data])
  t.is(status, 0, text)
  return home
}

const keysWork = async (t: ExecutionContext, { file }: Home, programs: Programs): Promise<void> => {
  const { asUser, openssl, seen, exportKey } = programs
  await writeFile(file('zeros'), Buffer.alloc(32))
  const ecKey = await exportKey('01')
  t.is((await readFile(ecKey, 'utf8')).replaceAll(/-----.*-----|\n/g, ''), EC_PUBLIC_KEY)
  for (const [id, mechanism, key] of [
    ['01', 'ECDSA', ecKey],
    ['02', 'RSA-PKCS', await exportKey('02')],
  ] as const) {
    const how = ['--mechanism', mechanism, '--id', id, '--signature-format', 'openssl']
    await asUser('--sign', ...how, ...files(programs, 'zeros', 'signature'))
    const check = ['-verify', '-pubin', '-inkey', key, '-in', seen('zeros'), '-sigfile', seen('signature')]
    t.regex(await openssl('pkeyutl', ...check), /Verified Successfully/)
  }
  // The key is shared with this user.
  const cbc = [
    '--login',
    '--pin',
    'auditor2:password2',
    '--mechanism',
    'AES-CBC',
    '--id',
    '03',
    '--iv',
    '00'.repeat(16),
  ]
  await programs.succeeds('--encrypt', ...cbc, ...files(programs, 'zeros', 'encrypted'))
  t.is(await readFile(file('encrypted'), 'hex'), ENCRYPTED_ZEROS)
}

/** Asserts that each pair in `<release>.json` signs, and that the public key of that time verifies the signature. */
export const pairsSign = async (
  t: ExecutionContext,
  { file }: Home,
  programs: Programs,
  release: string,
): Promise<void> => {
  const { pairs } = JSON.parse(read(`test/released/${release}.json`)) as Readonly<{ pairs: ReadonlyArray<Pair> }>
  const message = Buffer.from('signed by a later release')
  await writeFile(file('message'), message)
  for (const { id, mechanism, publicKey } of pairs) {
    const how = ['--mechanism', mechanism, '--id', id, '--signature-format', 'openssl']
    await programs.asUser('--sign', ...how, ...files(programs, 'message', 'signature'))
    const key = { key: Buffer.from(publicKey, 'base64'), format: 'der', type: 'spki' } as const
    t.true(verify('sha256', message, key, await readFile(file('signature'))), mechanism)
  }
}

/** Asserts that `hsmlab/client` decrypts the ciphertext in `<release>.json`, which the client of that release wrote. */
const clientDecrypts = async (t: ExecutionContext, { ready }: Instance, release: string): Promise<void> => {
  type Stored = Readonly<{ sealed: Readonly<Record<'key' | 'ciphertext' | 'plaintext', string>> }>
  const { sealed } = JSON.parse(read(`test/released/${release}.json`)) as Stored
  const hsm = await connect({ username: 'user1', password: 'password1', socket: ready.pkcs11Socket })
  const [key] = await hsm.findKeys(sealed.key)
  const plaintext = await hsm.decrypt(key!, 'AES-GCM', Buffer.from(sealed.ciphertext, 'base64'))
  await hsm.close()
  t.is(Buffer.from(plaintext).toString(), sealed.plaintext)
}

/** The releases stored another check value. */
const pairsShowCheckValue = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const sha1 = createHash('sha1').update(Buffer.from(EC_PUBLIC_KEY, 'base64')).digest('hex')
  const checkValue = `0x${sha1.slice(0, 6)}`
  const listed = await instance.cloudhsmCli(USER1, 'key', 'list', '-v', '--filter', `attr.check-value=${checkValue}`)
  const half = { attributes: { label: 'released-ec', 'check-value': checkValue } }
  t.like(dataOf(listed), { total_key_count: 2, matched_keys: [half, half] })
}

const backupCount = async ({ ready }: Instance): Promise<number> => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const client = new CloudHSMV2Client({ endpoint: ready.endpoint, region: 'us-east-1', credentials })
  const { Backups = [] } = await client.send(new DescribeBackupsCommand({}))
  client.destroy()
  return Backups.length
}

/** Checks the key histories before the current version has started on the folder. */
const keysHaveHistories = async (t: ExecutionContext, home: Home, release: string): Promise<void> => {
  const gone = await historyOf(home, 'gone')
  t.deepEqual(actsIn(gone), ['user1 generated', 'user1 deleted'])
  t.is(gone.usesCountedSinceMicros === null, release < '0.3.0')
  await succeeds(t, home, 'audit', 'key', release === '0.1.0' ? 'released-aes' : 'alias/hsmlab', '--bundle', 'story')
  await succeeds(t, home, 'audit', 'check', 'story')
  if (release === '0.1.0') return
  const { lines, dependants } = await historyOf(home, 'alias/rotated')
  t.deepEqual(
    lines.filter(({ kind }) => kind === 'change').map(({ reference, what }) => `${reference} ${what}`),
    ['cloudtrail/13 created', 'cloudtrail/14 alias added', 'cloudtrail/16 rotated', 'cloudtrail/18 granted'],
  )
  t.deepEqual(
    dependants.map(({ kind }) => kind),
    ['object', 'snapshot'],
  )
}

/** Asserts that a running instance has all the data that the release stored. */
const hasAllData = async (t: ExecutionContext, instance: Instance, release: string): Promise<void> => {
  t.like(instance.ready.clusters, [{ clusterId: CLUSTER, state: 'ACTIVE' }])
  await agreement(instance, 3)
  t.true((await backupCount(instance)) >= 2)
  const { users } = dataOf<Users>(await instance.cloudhsmCli(USER1, 'user', 'list'))
  t.deepEqual(users.map(({ username }) => username).toSorted(), USERS[release])
  t.deepEqual((await labelsOf(instance)).toSorted(), labelsIn(release))
  await pairsShowCheckValue(t, instance)
  t.regex((await instance.hsmlab('replay', '--key', DELETED_KEY)).text, /generated +by user1[^]*deleted/)
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs !== undefined) await keysWork(t, instance, programs)
  if (programs !== undefined && release >= '0.4.0') await pairsSign(t, instance, programs, release)
  // 0.7.0 stored a cheaper hash for the published password.
  if (release >= '0.7.0') await programs?.succeeds('--login', '--pin', 'released7:password1', '--list-objects')
  if (release >= '0.8.0') await clientDecrypts(t, instance, release)
  // 0.6.0 was killed once.
  const verdict = release < '0.6.0' ? 'complete and unaltered' : 'unaltered, with 1 gap'
  t.is(/^key-uses {2}\d+ records: (.*)$/m.exec((await instance.hsmlab('audit', 'verify')).text)?.[1], verdict)
  t.regex((await instance.hsmlab('audit', 'key', 'released-ec')).text, /^Uses by PKCS#11 are counted since 20/m)
  if (release !== '0.1.0') await regionDataIsIntact(t, instance, release)
}

export const opensWhole = async (t: ExecutionContext, release: string, args: Arguments): Promise<void> => {
  if (!hasTools(t, 'tar')) return
  const home = await unpacked(t, release)
  await succeeds(t, home, 'replay', '--verify')
  await keysHaveHistories(t, home, release)
  const instance = { ...home, ...(await up(t, home, ...args)) }
  await hasAllData(t, instance, release)

  await makeKey(t, home, 'later')
  await instance.kill()
  // Services over NATS need processes of their own.
  await (args.length === 0 ? upOnWarmHost : up)(t, home, ...args)
  t.deepEqual((await labelsOf(home)).toSorted(), [...labelsIn(release), 'later'].toSorted())
  // 0.5.0 replaced three HSMs, and 0.9.0 restored a key through a temporary one. Their logs remain.
  await replayGivesTheLiveState(t, home, 3 + (release < '0.5.0' ? 0 : 3) + (release < '0.9.0' ? 0 : 1))
  await auditIsComplete(t, home)
}

/** Reads a folder or a saved state as the release left it, while an instance runs on it, and afterwards. */
export const isNeverAccused = async (t: ExecutionContext, home: Home, state?: string): Promise<void> => {
  await accusesNothing(t, home, WHOLE_READERS, '--data', state ?? home.data)
  const instance = await upOnWarmHost(t, home, ...(state === undefined ? [] : ['--from', state]))
  await accusesNothing(t, home, WHOLE_READERS)
  await instance.stop()
  await accusesNothing(t, home, WHOLE_READERS)
}

export const SAVED_STATES = Object.keys(USERS).filter((release) => release >= '0.3.0')

export const savedState = (release: string): string => join(root, `test/released/${release}.hsmlab`)

export const startsWhole = async (t: ExecutionContext, instance: Instance, release: string): Promise<void> => {
  await hasAllData(t, instance, release)
  await succeeds(t, instance, 'replay', '--verify')
  await succeeds(t, instance, 'audit', 'verify')
}

export const startsInFolder = async (t: ExecutionContext, release: string): Promise<void> =>
  startsWhole(t, await upOnWarmHost(t, await makeHome(t), '--from', savedState(release)), release)
