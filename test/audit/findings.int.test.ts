import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { CloudHSMV2Client, DeleteHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import * as kms from '@aws-sdk/client-kms'
import { CreateBucketCommand, PutBucketEncryptionCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3'
import test from 'ava'
import type { Inventory } from '@hsmlab/audit'
import { unpacked } from '../released/data-folder-setup.ts'
import { agreement, hsmsOf, succeeds } from '../support/cluster.ts'
import { followSection } from '../support/page.ts'
import { ADMIN, type Instance, startInstance, up, USER1 } from '../support/instance.ts'
import { hasTools } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { cliOf, cycloneDxErrors, findingNamed, namesOf, reportOf, runFix, sarifErrors } from './findings-setup.ts'

const settingsOf = ({ ready }: Instance, accessKeyId = '000000000000') => ({
  endpoint: ready.endpoint,
  region: 'us-east-1',
  credentials: { accessKeyId, secretAccessKey: 'anything' },
  maxAttempts: 1,
})

const HELLO = Buffer.from('hello')
const OF_KMS = /policy|deleting|disabled|rotation|store|unused/

const OPEN_POLICY = JSON.stringify({
  Version: '2012-10-17',
  Statement: [
    { Effect: 'Allow', Principal: { AWS: 'arn:aws:iam::000000000000:root' }, Action: 'kms:*', Resource: '*' },
    { Sid: "it's $(open) für `all`", Effect: 'Allow', Principal: '*', Action: 'kms:Encrypt', Resource: '*' },
  ],
})

test.serial('KMS findings disappear when their fix commands are run', async (t) => {
  if (!hasTools(t, 'aws', 'bash')) return
  const instance = await startInstance(t)
  const client = new kms.KMSClient(settingsOf(instance))
  const s3 = new S3Client({ ...settingsOf(instance), forcePathStyle: true })
  const create = async (name: string, input: kms.CreateKeyCommandInput = {}): Promise<string> => {
    const arn = (await client.send(new kms.CreateKeyCommand(input))).KeyMetadata?.Arn ?? ''
    await client.send(new kms.CreateAliasCommand({ AliasName: `alias/${name}`, TargetKeyId: arn }))
    return arn
  }
  const encrypt = (KeyId: string) => client.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO }))
  await encrypt(await create('open', { Policy: OPEN_POLICY }))
  await create('idle', { KeySpec: 'ECC_NIST_P256', KeyUsage: 'SIGN_VERIFY' })
  const [withData, inUse, retired] = [await create('with-data'), await create('in-use'), await create('retired')]
  await s3.send(new CreateBucketCommand({ Bucket: 'books' }))
  const object = { Bucket: 'books', Body: HELLO, ServerSideEncryption: 'aws:kms' } as const
  await s3.send(new PutObjectCommand({ ...object, Key: 'ledger', SSEKMSKeyId: withData }))
  await s3.send(new PutObjectCommand({ ...object, Key: 'under-a-managed-key' }))
  const [paused, preset] = [await create('paused'), await create('preset')]
  const upload = (Bucket: string) => s3.send(new PutObjectCommand({ Bucket, Key: 'a', Body: HELLO }))
  for (const Bucket of ['paused', 'preset']) {
    const Rules = [
      { ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'aws:kms', KMSMasterKeyID: `alias/${Bucket}` } } as const,
    ]
    await s3.send(new CreateBucketCommand({ Bucket }))
    await s3.send(new PutBucketEncryptionCommand({ Bucket, ServerSideEncryptionConfiguration: { Rules } }))
  }
  await client.send(new kms.DisableKeyCommand({ KeyId: paused }))
  await t.throwsAsync(upload('paused'))
  for (const KeyId of [inUse, retired, 'alias/hsmlab']) await encrypt(KeyId)
  for (const KeyId of [withData, inUse, retired, preset])
    await client.send(new kms.ScheduleKeyDeletionCommand({ KeyId }))
  await t.throwsAsync(encrypt('alias/in-use'), { name: 'KMSInvalidStateException' })
  const [store] = (await client.send(new kms.DescribeCustomKeyStoresCommand({}))).CustomKeyStores ?? []
  await client.send(new kms.DisconnectCustomKeyStoreCommand({ CustomKeyStoreId: store?.CustomKeyStoreId }))

  const report = await until(
    () => reportOf(instance),
    ({ findings }) =>
      ['is DISCONNECTED', 'has refused'].every((text) => findings.some(({ message }) => message.includes(text))),
  )
  t.deepEqual(namesOf(report, OF_KMS), [
    'deleting-key-in-setting/alias/preset',
    'deleting-key-in-use/alias/in-use',
    'deleting-key-with-data/alias/with-data',
    'disabled-key-with-dependants/alias/paused',
    'key-store-disconnected/hsmlab',
    'open-key-policy/alias/open',
    'rotation-off/alias/open',
    'unused-key/alias/idle',
  ])
  t.regex(findingNamed(report, 'deleting-key-with-data/alias/with-data').message, /the object s3:\/\/books\/ledger\.$/)
  const { who, evidence } = findingNamed(report, 'deleting-key-in-use/alias/in-use')
  t.regex(who, /arn:aws:iam::000000000000:root$/)
  t.deepEqual(
    evidence.map(({ reference }) => reference?.split('/')[0]),
    ['kms', 'cloudtrail'],
  )
  t.deepEqual(
    report.findings.flatMap((each) => each.evidence).filter(({ reference }) => reference === undefined),
    [],
  )
  t.is(sarifErrors(await instance.asked('audit', 'findings', '--sarif')), null)

  for (const each of report.findings) if (OF_KMS.test(each.rule)) await runFix(t, instance, each)
  t.deepEqual(
    namesOf(await reportOf(instance), OF_KMS),
    ['in-use', 'paused', 'preset', 'with-data'].map((name) => `rotation-off/alias/${name}`),
  )
  for (const bucket of ['paused', 'preset']) await upload(bucket)
  const { Policy = '' } = await client.send(
    new kms.GetKeyPolicyCommand({
      KeyId: findingNamed(report, 'open-key-policy/alias/open').subject.key,
      PolicyName: 'default',
    }),
  )
  t.like(JSON.parse(Policy), { Statement: [{ Action: 'kms:*' }, { Sid: "it's $(open) für `all`" }] })
})

test.serial(
  'a policy that depends on the time is open exactly while a stranger gets in, also after a clock jump',
  async (t) => {
    const instance = await startInstance(t)
    const [owner, stranger] = [new kms.KMS(settingsOf(instance)), new kms.KMS(settingsOf(instance, '111122223333'))]
    const tomorrow = new Date(Date.now() + 86_400_000).toISOString()
    const {
      Statement: [own, open],
      ...policy
    } = JSON.parse(OPEN_POLICY)
    const succeeded: string[] = []
    await instance.hsmlab('clock', 'forward', '3d', '--yes')
    for (const operator of ['DateLessThan', 'DateGreaterThan']) {
      const Statement = [own, { ...open, Condition: { [operator]: { 'aws:CurrentTime': tomorrow } } }]
      const { KeyMetadata } = await owner.createKey({ Policy: JSON.stringify({ ...policy, Statement }) })
      await owner.createAlias({ AliasName: `alias/${operator}`, TargetKeyId: KeyMetadata?.KeyId })
      await stranger.encrypt({ KeyId: KeyMetadata?.Arn, Plaintext: HELLO }).then(
        () => succeeded.push(`open-key-policy/alias/${operator}`),
        ({ name }: Error) => t.is(name, 'AccessDeniedException'),
      )
    }
    t.deepEqual(succeeded, ['open-key-policy/alias/DateLessThan'])
    t.deepEqual(namesOf(await reportOf(instance), /policy/), succeeded)
  },
)

test.serial('inconsistent users and a single-zone cluster are reported, and their fixes work', async (t) => {
  if (!hasTools(t, 'aws', 'bash')) return
  const instance = await startInstance(t)
  const cli = cliOf(t, instance)
  const [, second, third] = (await hsmsOf(instance)).map(({ hsmId }) => hsmId)
  await cli(ADMIN, 'user create --username leaver --role crypto-user --password password1')
  await succeeds(t, instance, 'chaos', 'kill-hsm', third ?? '')
  await cli(ADMIN, 'user create --username joiner --role crypto-user --password password1')
  await cli(ADMIN, 'user delete --username leaver --role crypto-user')
  await cli(ADMIN, 'user change-password --username user1 --role crypto-user --password password2')
  await succeeds(t, instance, 'chaos', 'heal')
  await agreement(instance, 3)
  await until(
    () => instance.cloudhsmCli(undefined, 'cluster', 'hsm-info'),
    ({ text }) => text.match(/serial-number/g)?.length === 3,
  )
  const report = await reportOf(instance)
  t.deepEqual(
    namesOf(report, /step/),
    ['joiner', 'leaver', 'user1'].map((name) => `users-out-of-step/${name}`),
  )
  t.regex(findingNamed(report, 'users-out-of-step/joiner').message, new RegExp(`is missing on ${third}`))
  for (const each of report.findings) if (each.rule === 'users-out-of-step') await runFix(t, instance, each)
  t.deepEqual(namesOf(await reportOf(instance), /step|zone/), [])
  t.notRegex((await instance.cloudhsmCli(USER1, 'user', 'list')).text, /inconsistent|leaver/)

  const cloudhsm = new CloudHSMV2Client(settingsOf(instance))
  const ClusterId = instance.ready.clusters[0]?.clusterId
  for (const HsmId of [second, third]) await cloudhsm.send(new DeleteHsmCommand({ ClusterId, HsmId: HsmId ?? '' }))
  await agreement(instance, 1)
  await runFix(t, instance, findingNamed(await reportOf(instance), 'one-zone'))
  await agreement(instance, 2)
  t.deepEqual(namesOf(await reportOf(instance), /step|zone/), [])
})

test.serial('the commands in the documentation of findings work as written', async (t) => {
  const instance = await startInstance(t)
  for (const heading of ['Find and fix', 'Accept findings', 'List all keys']) {
    await followSection(t, instance, 'docs/audit/findings.md', heading)
    await rm(join(instance.data, 'page-findings'), { recursive: true, force: true })
  }
})

test.serial(
  'a stopped data folder of an earlier release is evaluated, and its old keys are not reported as unused',
  async (t) => {
    if (!hasTools(t, 'tar')) return
    const home = await unpacked(t, '0.2.0')
    const stopped = await reportOf(home)
    const extractable = ['away', 'released-ec', 'released-rsa'].map((label) => `extractable-key/${label}`)
    t.deepEqual(namesOf(stopped, /key$/), [...extractable, 'unused-key/alias/signer'])
    t.regex(stopped.notes.join(), /were not counted in this history, so 4 keys/)

    const statusOf = async (...args: ReadonlyArray<string>) => (await home.hsmlab('audit', 'findings', ...args)).status
    await writeFile(
      home.file('accepted'),
      Buffer.from('\u{feff}extractable-key/released-* # old\r\nextractable-key/away\r\none-zone\r\n', 'utf16le'),
    )
    t.is(await statusOf('--fail-on', 'high'), 4)
    t.is(await statusOf('--fail-on', 'never'), 0)
    t.is(await statusOf('--fail-on', 'medium', '--accepted', 'accepted'), 4)
    const accepting = await home.hsmlab(
      'audit',
      'findings',
      '--fail-on',
      'high',
      '--accepted',
      'accepted',
      '--sarif',
      'out.sarif',
    )
    t.is(accepting.status, 0)
    t.regex(accepting.text, /^accepted:3: one-zone matches no finding\.[^]* 3 accepted\.$/m)
    const sarif = JSON.parse(await readFile(home.file('out.sarif'), 'utf8')) as object
    t.is(sarifErrors(sarif), null)
    t.not(sarifErrors({ ...sarif, runs: [{ results: [] }] }), null)
    t.like(sarif, {
      runs: [
        {
          results: [
            {
              ruleId: 'one-admin',
              level: 'warning',
              locations: [{ physicalLocation: { artifactLocation: { uri: 'accepted' } } }],
            },
          ],
        },
      ],
    })
    t.like(await home.hsmlab('audit', 'findings', '--key-manager', 'user2'), {
      status: 1,
      stderr: 'hsmlab: The key manager user2 is not a crypto user of any cluster. Did you mean user1?\n',
    })

    await up(t, home)
    const running = await reportOf(home)
    t.deepEqual(running.findings, stopped.findings)
    t.regex(running.notes.join(), /are counted since .* 4 keys/)
  },
)

test.serial("the inventory has every kind of key, and CycloneDX's validator accepts it", async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--mode', 'NON_FIPS'] })
  const cli = cliOf(t, instance)
  const pair = (name: string) => `--public-label ${name}.pub --private-label ${name}`
  await cli(USER1, 'key generate-symmetric aes --key-length-bytes 16 --label', 'say "hi"\u{1b}[2J')
  await cli(USER1, 'key generate-symmetric generic-secret --key-length-bytes 48 --label mac')
  await cli(USER1, 'key generate-symmetric aes --key-length-bytes 32 --label gone')
  await cli(USER1, 'key delete --filter attr.label=gone')
  await cli(USER1, `key generate-asymmetric-pair rsa --modulus-size-bits 2048 --public-exponent 65537 ${pair('rsa')}`)
  await cli(USER1, `key generate-asymmetric-pair ec --curve ed25519 ${pair('ed')}`)
  await cli(USER1, `key generate-asymmetric-pair ml-dsa --mldsa-algorithm ML-DSA-65 ${pair('pq')}`)
  await cli(USER1, `key generate-asymmetric-pair ec --curve secp384r1 ${pair('ec')} --private-attributes sign=true`)
  await cli(USER1, 'crypto sign ecdsa --key-filter attr.label=ec --hash-function sha384 --data aGk=')
  const client = new kms.KMSClient(settingsOf(instance))
  const { KeyMetadata } = await client.send(
    new kms.CreateKeyCommand({ KeySpec: 'ECC_SECG_P256K1', KeyUsage: 'SIGN_VERIFY' }),
  )
  await client.send(new kms.CreateAliasCommand({ AliasName: 'alias/wallet', TargetKeyId: KeyMetadata?.Arn }))
  await client.send(new kms.EncryptCommand({ KeyId: 'alias/hsmlab', Plaintext: HELLO }))
  await succeeds(t, instance, 'clock', 'forward', '3d')
  await instance.stop()

  const { keys } = await instance.asked<Inventory>('audit', 'inventory', '--cyclonedx', 'cbom.json')
  const rows = keys
    .filter(({ type }) => type !== 'public-key')
    .map(({ name, algorithm, owner, ageDays, lastUse }) => [
      name,
      algorithm.name,
      algorithm.bits,
      algorithm.isQuantumVulnerable,
      owner,
      ageDays,
      lastUse?.operation,
    ])
  t.deepEqual(rows, [
    ['say "hi"\u{1b}[2J', 'AES-128', 128, false, 'user1', 3, undefined],
    ['mac', 'HMAC-384', 384, false, 'user1', 3, undefined],
    ['rsa', 'RSA-2048', 2048, true, 'user1', 3, undefined],
    ['ed', 'Ed25519', 256, true, 'user1', 3, undefined],
    ['pq', 'ML-DSA-65', 15_616, false, 'user1', 3, undefined],
    ['ec', 'EC secp384r1', 384, true, 'user1', 3, 'sign'],
    ['alias/wallet', 'EC secp256k1', 256, true, '000000000000', 3, undefined],
    ['alias/hsmlab', 'AES-256', 256, false, '000000000000', 3, 'Encrypt'],
  ])
  t.is(keys.at(-1)?.clusterId, instance.ready.clusters[0]?.clusterId)
  const { text } = await instance.hsmlab('audit', 'inventory')
  t.false(text.includes('\u{1b}'))
  t.regex(text, /^12 keys\. A quantum computer would break 7\.$/m)

  const cbom = await readFile(instance.file('cbom.json'), 'utf8')
  t.is(await cycloneDxErrors(cbom), null)
  t.not(await cycloneDxErrors(cbom.replace('"secret-key"', '"secret"')), null)
  type Component = Readonly<{
    'bom-ref': string
    cryptoProperties: { relatedCryptoMaterialProperties?: { algorithmRef: string } }
  }>
  const { components } = JSON.parse(cbom) as Readonly<{ components: ReadonlyArray<Component> }>
  const refs = components.map((each) => each['bom-ref'])
  const used = components.flatMap(
    ({ cryptoProperties }) => cryptoProperties.relatedCryptoMaterialProperties?.algorithmRef ?? [],
  )
  t.is(new Set(refs).size, refs.length)
  t.is(used.filter((ref) => refs.includes(ref)).length, keys.length)
})
