import { readdir, readFile, writeFile } from 'node:fs/promises'
import { KMS } from '@aws-sdk/client-kms'
import type { InstanceStatus } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { agreement } from '../../support/cluster.ts'
import { ADMIN, bin, exportsOf, type Instance, type Owner, startInstance, USER1 } from '../../support/instance.ts'
import { type CommandResult, run } from '../../support/run.ts'
import { until } from '../../support/until.ts'
import { fact, type Facts } from './facts.ts'
import { jsonShape } from './json-shape.ts'
import { type Observer, observerOf } from './observer.ts'

const READ_WHILE_HEALTHY = [
  ['env', 'clock', 'why', 'calls', 'metrics', 'logs --lines 10000', 'open --print', 'learn'],
  ['chaos list --available', 'chaos scenarios', 'chaos check az-outage'],
  ['events', 'events --key signer', 'events --key alias/orders'],
  ['replay', 'replay --at now', 'replay --diff controller:1', 'replay --verify'],
  ['replay --key signer', 'replay --key alias/orders'],
  ['audit show', 'audit verify', 'audit findings', 'audit inventory'],
  ['audit key signer', 'audit key alias/orders', 'audit key gone', 'audit user user1'],
  ['audit key signer --bundle bundle.json', 'audit check bundle.json'],
  ['audit checkpoint --out exported', 'audit check exported', 'audit prove cloudtrail/1'],
  ['audit report --out report.html', 'backup list', 'save saved.hsmlab'],
  ['audit key no-such-key', 'chaos heal f99'],
].flat()

const CLI_HISTORY = [
  'key generate-asymmetric-pair ec --curve secp256r1 --public-label signer-public --private-label signer --private-attributes sign=true --public-attributes verify=true',
  'crypto sign ecdsa --key-filter attr.label=signer --hash-function sha256 --data aGk=',
  'key share --filter attr.label=signer --username bob --role crypto-user',
  'key generate-symmetric aes --label old-name --key-length-bytes 32',
  'key set-attribute --filter attr.label=old-name --name label --value gone',
  'key delete --filter attr.label=gone',
  'key list --verbose --filter attr.label=signer',
  'user list',
  'cluster hsm-info',
]

/** Creates, uses, shares and deletes keys, and causes a refusal by the HSMs and one by KMS. */
const createHistory = async (instance: Instance, { cloudhsmCli }: Observer): Promise<void> => {
  await cloudhsmCli(ADMIN, 'user create --username bob --role crypto-user --password password1')
  for (const line of CLI_HISTORY) await cloudhsmCli(USER1, line)
  await cloudhsmCli({ ...USER1, pin: 'nobody:password1' }, 'key list', 'unknown user')
  await cloudhsmCli(USER1, 'no-such-command')
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const kms = new KMS({ endpoint: new URL(instance.ready.endpoint).origin, region: 'us-east-1', credentials })
  const KeyId = (await kms.createKey({})).KeyMetadata?.KeyId
  await kms.createAlias({ AliasName: 'alias/orders', TargetKeyId: KeyId })
  await kms.encrypt({ KeyId, Plaintext: Buffer.from('hi') })
  await kms.disableKey({ KeyId })
  await kms.encrypt({ KeyId, Plaintext: Buffer.from('hi') }).catch((error: Error) => {
    if (error.name !== 'DisabledException') throw error
  })
  // This gives the clock's jump some work.
  await kms.scheduleKeyDeletion({ KeyId, PendingWindowInDays: 7 })
  kms.destroy()
}

/** All services answer, the HSMs agree, and the audit sink has all their records. */
const isSettled = ({ stdout }: CommandResult): boolean => {
  const { clusters, diagnosis } = JSON.parse(stdout.toString()) as InstanceStatus
  const digests = new Set(clusters.flatMap(({ hsms }) => hsms).map(({ digest }) => digest))
  return (
    digests.size === 1 && !digests.has(undefined) && diagnosis?.causes.length === 0 && diagnosis.auditLag?.records === 0
  )
}

/** The type of each metric, and its labels. */
const metricFacts = (text: string): Facts => [
  ...[...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(([, name = '', type = '']) => fact('metric', name, type)),
  ...[...text.matchAll(/^(\w+)\{(.*)\}/gm)].flatMap(([, name = '', labels = '']) =>
    [...labels.matchAll(/(\w+)="/g)].map(([, label]) => fact('metric', name, `label ${label}`)),
  ),
]

/** Programs may read a column by its position. */
const csvFacts = (subject: string, text: string): Facts =>
  (text.split(/\r?\n/)[0] ?? '')
    .replace('\uFEFF', '')
    .split(',')
    .map((name, index) => fact('csv', `${subject} column ${index + 1}`, name))

/** The form of the ids that users copy into their files of accepted findings. */
const idFacts = (report: string): Facts =>
  (JSON.parse(report) as Readonly<{ findings: ReadonlyArray<Readonly<{ id: string }>> }>).findings.map(({ id }) =>
    fact('id', 'hsmlab audit findings', id.replace(/cluster-\w+/, 'CLUSTER').replace(/0x\w{16}/, 'HANDLE')),
  )

const observeText = async ({ folder, file }: Instance, { add, text }: Observer): Promise<void> => {
  add(metricFacts(await text('metrics')))
  for (const line of ['env', 'env --services kms,s3', 'env --https'])
    add(Object.keys(exportsOf(await text(line))).map((name) => fact('env', `hsmlab ${line}`, name)))
  for (const line of ['audit key signer --csv', 'audit user user1 --csv'])
    add(csvFacts(`hsmlab ${line}`, await text(line)))
  for (const name of (await readdir(folder)).filter((each) => each.endsWith('.csv')))
    add(csvFacts(`file ${name}`, await readFile(file(name), 'utf8')))
}

const observeChanges = async (instance: Instance, { json, note, cloudhsmCli }: Observer): Promise<void> => {
  await json('checkpoint')
  await json('reset --to-checkpoint')
  await agreement(instance, 3)
  await json('backup create')
  await cloudhsmCli(USER1, 'key delete --filter attr.label=signer')
  await agreement(instance, 3)
  await json('backup show latest')
  const restore = ['backup', 'restore', 'latest', '--key', 'signer']
  const env = { ...process.env, HSMLAB_DATA: instance.data, CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
  note(`hsmlab ${restore.join(' ')}`, await run(NODE, [bin('hsmlab'), ...restore, '--yes', '--json'], { env }))

  await json('chaos kill-az us-east-1a')
  await json('chaos list', 'zone down')
  await json('chaos heal')
  await json('events --log operator --type FaultInjected')
  // The move deletes a KMS key.
  note('hsmlab clock forward 8d', await instance.hsmlab('clock', 'forward', '8d', '--yes', '--json'))
}

const observeStopped = async (instance: Instance, { json, text, file }: Observer): Promise<void> => {
  await json('status', 'stopped')
  await json('repair', 'stopped')
  await text('status --no-such-option')
  await text('audit findings --fail-on never')
  await file('bundle.json')
  const bundle = await readFile(instance.file('bundle.json'), 'utf8')
  await writeFile(instance.file('altered.json'), bundle.replaceAll('user1', 'user2'))
  await text('audit check altered.json')
  await json('reset --yes', 'stopped')
}

const observeConfigure = async (instance: Instance, { note, file }: Observer): Promise<void> => {
  for (const option of ['--disable-key-availability-check', '--no-such-option'])
    note(`configure-pkcs11 ${option}`, await instance.configure('configure-pkcs11', option))
  await file('data/etc/cloudhsm-pkcs11.cfg')
}

/** The facts of the commands that work on a permanent instance, from its start to its reset. */
export const instanceFacts = async (owner: Owner): Promise<Facts> => {
  const instance = await startInstance(owner, { permanent: true, args: ['--allow-reset'] })
  const observer = observerOf(instance)
  observer.add(jsonShape('hsmlab up', instance.said().output))
  await createHistory(instance, observer)
  observer.note('hsmlab status', await until(() => instance.hsmlab('status', '--json'), isSettled))
  for (const line of READ_WHILE_HEALTHY) await observer.json(line)
  observer.add(idFacts(await observer.json('audit findings')))
  await observeText(instance, observer)
  await observeChanges(instance, observer)
  await observeConfigure(instance, observer)
  await observer.json('down')
  await instance.exited
  await observeStopped(instance, observer)
  return observer.facts()
}
