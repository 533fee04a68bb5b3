/** The findings about keys and users are the same before and after each kind of restore. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import test from 'ava'
import { type FindingsReport, RULE_NAMES, type RuleName } from '@hsmlab/audit'
import { NODE, type Program } from '@hsmlab/ports/programs'
import { subnetsIn } from '../aws-api/with-aws-cli.ts'
import { CREDENTIALS } from '../backups/clients.ts'
import { ADMIN, bin, startInstance, USER1 } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { cliOf, cryptoUser, KNOWN_KEY, namesOf, reportOf } from './findings-setup.ts'

/** A backup has the users of one HSM, and a clone has its own zones. The other rules are not about the content of a cluster. */
const NOT_RESTORED: ReadonlyArray<RuleName> = [
  ...(['users-out-of-step', 'one-zone', 'availability-check-off', 'shared-backup', 'key-store-disconnected'] as const),
  ...(['open-key-policy', 'rotation-off', 'missing-key-material', 'disabled-key-with-dependants'] as const),
  ...RULE_NAMES.filter((rule) => /^(?:deleting-key|alarm)-/.test(rule)),
]
const RESTORED = RULE_NAMES.filter((rule) => !NOT_RESTORED.includes(rule))
const KEEPER = cryptoUser('keeper')
const ONLY_WRAP = 'wrap=true extractable=false sign=false verify=false'

const ofRestored = ({ findings }: FindingsReport) =>
  findings.filter(({ rule, subject }) => RESTORED.includes(rule) && subject.kind !== 'kms-key')
const idsOf = (report: FindingsReport) =>
  ofRestored(report)
    .map(({ severity, id }) => `${severity} ${id}`)
    .toSorted()

test.serial('every rule about keys and users gives the same findings after a restore', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'libhsmlab_pkcs11.so')) return
  const instance = await startInstance(t, {
    args: ['--no-key-availability-check', '--allow-rule', 'non-sensitive-key'],
  })
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const cli = cliOf(t, instance)
  const succeeds = async (command: Program, ...args: ReadonlyArray<string>): Promise<string> => {
    const env = { ...instance.env, CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
    const { status, text, stdout } = await run(command, args, { env, cwd: instance.folder })
    t.is(status, 0, text)
    return stdout.toString().trim()
  }
  const backup = (...args: ReadonlyArray<string>) => succeeds(NODE, bin('hsmlab'), 'backup', ...args)
  const aes = (as: typeof USER1, label: string, attributes: string) =>
    cli(as, `key generate-symmetric aes --label ${label} --key-length-bytes 32 --attributes ${attributes}`)
  const set = (as: typeof USER1, label: string, name: string, value: boolean) =>
    cli(as, `key set-attribute --filter attr.label=${label} --name ${name} --value ${value}`)

  await cli(ADMIN, 'user create --username keeper --role crypto-user --password password1')
  await aes(USER1, 'readable', 'sensitive=false')
  await aes(USER1, 'plain', 'encrypt=true')
  await aes(USER1, 'sealed-later', 'encrypt=true')
  await set(USER1, 'sealed-later', 'extractable', false)
  for (const label of ['payroll', 'archived']) await aes(USER1, label, 'wrap-with-trusted=true')
  await aes(USER1, 'of-application', ONLY_WRAP)
  await aes(USER1, 'trusted-later', ONLY_WRAP)
  await aes(KEEPER, 'kek', `${ONLY_WRAP} unwrap=true`)
  await aes(KEEPER, 'vault', ONLY_WRAP)
  await aes(KEEPER, 'reformed', 'wrap=true')
  await set(KEEPER, 'reformed', 'extractable', false)
  await writeFile(instance.file('known'), KNOWN_KEY)
  const imported = [
    '--private',
    '--write-object',
    'known',
    '--type',
    'secrkey',
    '--key-type',
    'AES:32',
    '--label',
    'imported',
  ]
  await programs.succeeds('--login', '--pin', KEEPER.pin, ...imported, '--sensitive', '--private')
  for (const label of ['kek', 'vault'])
    await cli(KEEPER, `key share --filter attr.label=${label} --username user1 --role crypto-user`)
  for (const label of ['of-application', 'kek', 'vault', 'reformed', 'imported'])
    await set(ADMIN, label, 'trusted', true)
  const backupId = await backup('create')

  // No restore undoes these uses and exports, although the backup is older.
  await cli(USER1, 'key wrap aes-no-pad --payload-filter attr.label=archived --wrapping-filter attr.label=vault')
  const script = join(root, 'test/support/audit/unwrap-readable.py')
  t.is(await succeeds(toolOf(t, 'pytest with PyKCS11'), script, USER1.pin, 'kek', 'payroll'), '32')
  const before = await until(
    () => reportOf(instance),
    (report) => namesOf(report).includes('trusted-key-of-application/of-application'),
  )
  t.deepEqual([...new Set(ofRestored(before).map(({ rule }) => rule))].toSorted(), RESTORED.toSorted())
  t.deepEqual(namesOf(before, /exported/), ['exported-key/payroll'])

  for (const label of ['payroll', 'of-application', 'sealed-later']) {
    await cli(USER1, `key delete --filter attr.label=${label}`)
    await backup('restore', backupId, '--key', label)
  }
  t.deepEqual(idsOf(await reportOf(instance)), idsOf(before), 'restore --key')

  await set(ADMIN, 'trusted-later', 'trusted', true)
  t.true(namesOf(await reportOf(instance)).includes('trusted-key-of-application/trusted-later'))
  await backup('restore', backupId, '--replace', '--yes')
  t.deepEqual(idsOf(await reportOf(instance)), idsOf(before), 'restore --replace')

  const secondId = await backup('create')
  await backup('restore', secondId, '--replace', '--yes')
  const twice = await reportOf(instance)
  t.deepEqual(idsOf(twice), idsOf(before), 'a restore of a restore')

  const api = new CloudHSMV2({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials: CREDENTIALS })
  t.teardown(() => api.destroy())
  const SubnetIds = [...(await subnetsIn(instance, 'us-east-1'))]
  const { Cluster } = await api.createCluster({
    HsmType: 'hsm2m.medium',
    Mode: 'FIPS',
    SourceBackupId: secondId,
    SubnetIds,
  })
  const ClusterId = Cluster?.ClusterId ?? ''
  const clone = async () => (await api.describeClusters({ Filters: { clusterIds: [ClusterId] } })).Clusters?.[0]
  await until(clone, (cluster) => cluster?.State === 'ACTIVE')
  await api.createHsm({ ClusterId, AvailabilityZone: 'us-east-1a' })
  await until(clone, (cluster) => cluster?.Hsms?.[0]?.State === 'ACTIVE')
  const inClone = idsOf(before).map((id) => id.replace(/cluster-\w+/, ClusterId))
  t.deepEqual(idsOf(await reportOf(instance)), [...idsOf(before), ...inClone].toSorted(), 'a clone')
})
