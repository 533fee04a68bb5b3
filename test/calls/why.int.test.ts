import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import type { ExplainedSearch } from '@hsmlab/audit'
import type { Refusal } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { ACCOUNT, allow, deny, policy, type Statement, to, userArn } from '@hsmlab/aws-front/testing'
import { clientsOf, Plaintext } from '../policies/lab.ts'
import { startOverNats } from '../support/nats.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { ADMIN, bin, dataOf, type Home, makeHome, PIN, startInstance, up, USER1 } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'

const refusals = async ({ asked }: Home): Promise<ReadonlyArray<Refusal>> =>
  (await asked<Readonly<{ refusals: ReadonlyArray<Refusal> }>>('why', '--last', '400')).refusals

test.serial("pkcs11-tool's refusals appear with cause and fix in its log and in hsmlab why", async (t) => {
  // These rules would refuse two of the calls earlier.
  const instance = await startInstance(t, { args: ['--allow-rule', 'pkcs1-decryption,non-sensitive-key'] })
  const programs = systemPrograms(t, instance, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  t.is((await instance.hsmlab('why')).text, 'Nothing was refused since each service last started.\n')
  const { tool, asUser, openssl } = programs
  await instance.configure('configure-pkcs11', '--log-file', instance.file('log'))
  await asUser('--keypairgen', '--private', '--key-type', 'rsa:2048', '--id', '01', '--usage-decrypt')
  await asUser(
    '--keypairgen',
    '--private',
    '--key-type',
    'EC:prime256v1',
    '--id',
    '02',
    '--label',
    'agree',
    '--usage-derive',
  )
  await asUser(
    '--keygen',
    '--private',
    '--key-type',
    'AES:32',
    '--id',
    '03',
    '--usage-wrap',
    '--sensitive',
    '--extractable',
  )
  await openssl(
    ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -subj /CN=x -outform DER -out crt'.split(
      ' ',
    ),
  )
  await openssl(...'pkey -in key -pubout -outform DER -out pub'.split(' '))
  await writeFile(instance.file('in'), Buffer.alloc(32))
  const cases = [
    [
      '--write-object crt --type cert --id 04',
      /C_CreateObject: CKR_FUNCTION_FAILED: .* storage is off.* --enable-certificate-storage/,
    ],
    [
      '--decrypt -m RSA-PKCS --id 01 -i in',
      /C_DecryptInit: CKR_MECHANISM_INVALID: .* FIPS mode.* CKM_RSA_PKCS_OAEP.* --mode NON_FIPS/,
    ],
    [
      '--derive -m ECDH1-DERIVE --id 02 -i pub',
      /C_DeriveKey: CKR_MECHANISM_PARAM_INVALID: .* without a KDF.* CKA_SENSITIVE must be true.* --enable-ecdh-without-kdf/,
    ],
    [
      '--keygen --private --sensitive --key-type DES3:24',
      /C_GenerateKey: CKR_FUNCTION_FAILED: .* FIPS mode.* CKM_DES3_KEY_GEN.* takes no CKA_VALUE_LEN/,
    ],
    [
      '--wrap -m AES-KEY-WRAP --id 03 --application-id 03',
      /C_WrapKey: CKR_MECHANISM_INVALID: .* --aes-key-wrap-mapping/,
    ],
    [
      '--sign -m ECDSA --id 02 -i in',
      /C_SignInit: CKR_KEY_FUNCTION_NOT_PERMITTED: The key "agree" has CKA_SIGN false.* --name sign/,
    ],
    ['--set-id 05 --id 02 --type privkey', /C_SetAttributeValue: CKR_FUNCTION_NOT_SUPPORTED: .* key set-attribute/],
    ['--read-object --type secrkey --id 03', /C_GetAttributeValue: CKR_ATTRIBUTE_SENSITIVE: .* wrap it/],
  ] as const
  for (const [args] of cases) await tool('--login', '--pin', PIN, ...args.split(' '), '-o', 'out')
  const log = await readFile(instance.file('log'), 'utf8')
  const why = (await refusals(instance))
    .map(({ call, code, cause, cure }) => `${call}: ${code}: ${cause} ${cure}`)
    .join('\n')
  for (const [, reason] of cases) for (const text of [log, why]) t.regex(text, reason)

  await tool('--generate-random', '8')
  t.regex(
    (await instance.hsmlab('why', '--last', '1')).text,
    /^Not shown: probes .*C_GenerateRandom[^]* C_GetAttributeValue /,
  )
  t.regex((await instance.hsmlab('why', '--last', '1', '--all')).text, /C_GenerateRandom {2}CKR_USER_NOT_LOGGED_IN/)
})

test.serial("cloudhsm-cli prints AWS's error text with a hint, and --follow shows each refusal once", async (t) => {
  const instance = await startInstance(t)
  const failToLogIn = () => instance.cloudhsmCli({ ...USER1, pin: 'user1:not-the-password' }, 'key', 'list')
  const ran = await failToLogIn()
  t.is(dataOf(ran), 'RET_USER_LOGIN_FAILURE')
  t.regex(ran.stderr, /^hint: Check the password/)

  const following = launch(NODE, [bin('hsmlab'), 'why', '--follow', '--json', '--data', instance.data])
  t.teardown(() => killGroup(following))
  let printed = ''
  following.stdout.on('data', (chunk: Buffer) => (printed += chunk.toString()))
  const lines = (count: number) =>
    until(
      async () => printed.split('\n').slice(0, -1),
      ({ length }) => length >= count,
    )
  await lines(1)
  await failToLogIn()
  await lines(2)
  const { kms } = clientsOf(instance.ready.endpoint, { accessKeyId: 'test', secretAccessKey: 'test' })
  await t.throwsAsync(kms.describeKey({ KeyId: 'alias/nothing' }))
  t.like(
    (await lines(3)).map((line) => JSON.parse(line) as Refusal),
    [
      { client: 'cloudhsm-cli', call: 'login', code: 'CKR_PIN_INCORRECT', count: 1 },
      { call: 'login', count: 2 },
      { client: 'AWS', call: 'kms:DescribeKey', code: 'NotFoundException' },
    ],
  )
  t.false(printed.includes('not-the-password'))

  t.regex(
    (await instance.hsmlab('why')).text,
    /login {2}CKR_PIN_INCORRECT {2}\(cloudhsm-cli, 2 times\)\n {2}Caller: user1\n {2}Cause: .*\n {2}Fix: /,
  )
})

test.serial(
  'over NATS, hsmlab why merges the refusals of all services, and reports an unreachable service',
  async (t) => {
    const instance = await startOverNats(t)
    if (instance === undefined) return
    const { kms } = clientsOf(instance.ready.endpoint, { accessKeyId: 'test', secretAccessKey: 'test' })
    await t.throwsAsync(kms.describeKey({ KeyId: 'alias/nothing' }))
    await instance.cloudhsmCli({ ...USER1, pin: 'user1:not-the-password' }, 'key', 'list')
    t.like(await refusals(instance), [
      { call: 'kms:DescribeKey' },
      { call: 'login', cause: 'The password or the second factor was wrong.' },
    ])
    await instance.hsmlab('chaos', 'kill-service', 'region')
    t.regex((await instance.hsmlab('why')).text, /login[^]*The service region does not answer/)
  },
)

test.serial(
  'for AccessDenied, hsmlab why names the denying policy and statement, or the missing permission',
  async (t) => {
    const home = await makeHome(t)
    const keyOf = (name: string) => ({
      accessKeyId: `AKIA${name.toUpperCase()}`.padEnd(20, '0'),
      secretAccessKey: name,
    })
    const userOf = (name: string, ...policies: ReadonlyArray<string>) => ({
      accessKeys: [keyOf(name)],
      policies: policies.map((text) => JSON.parse(text) as unknown),
    })
    const onlyForS3 = { Sid: 'ForS3', Condition: { StringEquals: { 'kms:ViaService': 's3.us-east-1.amazonaws.com' } } }
    const users = {
      owner: userOf('owner', policy(allow('*'))),
      ci: userOf(
        'ci',
        policy(allow('kms:Encrypt', onlyForS3), allow('s3:GetObject')),
        policy(allow('kms:DescribeKey'), deny('kms:Disable*', { Sid: 'KeepKeys' })),
      ),
    }
    await writeFile(home.file('iam.json'), JSON.stringify({ accounts: { [ACCOUNT]: { users } } }))
    const { ready } = await up(t, home, '--empty', '--iam', home.file('iam.json'))
    const [owner, ci] = [clientsOf(ready.endpoint, keyOf('owner')), clientsOf(ready.endpoint, keyOf('ci'))]
    const keyWith = async (statement: Statement) =>
      (await owner.kms.createKey({ Policy: policy(statement) })).KeyMetadata?.Arn
    const KeyId = await keyWith(allow('kms:*', to(ACCOUNT)))
    const closed = await keyWith(allow('kms:*', { Sid: 'Owner', ...to(userArn('owner')) }))
    await owner.s3.createBucket({ Bucket: 'orders' })
    const { CiphertextBlob } = await owner.kms.encrypt({ KeyId, Plaintext })
    const cases = [
      [() => ci.kms.disableKey({ KeyId }), /is denied by statement 2 \("KeepKeys"\) of policy 2 of \S+user\/ci\.$/],
      [
        () => ci.kms.encrypt({ KeyId, Plaintext }),
        /^No statement of the policies of \S+user\/ci allows kms:Encrypt on .* Statement 1 \("ForS3"\) .* only if kms:ViaService StringEquals "s3\S+", and the request has none\.$/,
      ],
      [
        () => ci.kms.describeKey({ KeyId: closed }),
        /^No statement of the key policy allows kms:DescribeKey on \S+ to \S+user\/ci, and no grant does\. Statement 1 \("Owner"\) .* not to this caller\.$/,
      ],
      [
        () => ci.s3.getObject({ Bucket: 'orders', Key: 'missing' }),
        /^The object does not exist.* allows s3:ListBucket on arn:aws:s3:::orders/,
      ],
      [() => ci.kms.decrypt({ CiphertextBlob }), /^No statement of the policies of \S+ allows kms:Decrypt/],
      [() => owner.kms.decrypt({ CiphertextBlob, EncryptionContext: { other: 'one' } }), /the encryption context/],
      [() => clientsOf(ready.endpoint, keyOf('stranger')).kms.listKeys(), /neither in the file of --iam/],
    ] as const
    for (const [call] of cases)
      t.false((await t.throwsAsync(call()))?.message.includes('tatement'), "the caller gets AWS's text")
    const told = await refusals(home)
    t.is(told.length, cases.length)
    for (const [i, [, cause]] of cases.entries()) t.regex(told[i]?.cause ?? '', cause)
    await t.throwsAsync(owner.s3.getObject({ Bucket: 'missing', Key: 'one' }))
    t.like((await refusals(home)).at(-1), { code: 'NoSuchBucket', resource: 'bucket missing, key one' })
    t.like(told[0], { call: 'kms:DisableKey', code: 'AccessDeniedException', caller: userArn('ci') })
  },
)

test.serial(
  'a command reports full HSM disks as the cause of its failure, and succeeds once there is space',
  async (t) => {
    const instance = await startInstance(t)
    for (const zone of ['a', 'b', 'c']) await instance.hsmlab('chaos', 'disk-full', `us-east-1${zone}`)
    const generate = () =>
      instance.cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', '--label', 'k', '--key-length-bytes', '32')
    t.regex(dataOf<string>(await generate()), /The disks of hsm-\w+, hsm-\w+, hsm-\w+ are full\.$/)
    t.regex((await instance.hsmlab('status')).text, /The disk that holds \S+ log is full/)
    await instance.hsmlab('chaos', 'heal')
    await until(generate, ({ status }) => status === 0)
  },
)

test.serial("why has exactly the program's errors, and a working fix for a key that is not found", async (t) => {
  if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const instance = await startInstance(t)
  const python = async (CLOUDHSM_PIN: string, ...args: string[]): Promise<string> => {
    const env = { ...instance.env, PYTHONPATH: join(root, 'examples/signers'), CLOUDHSM_PIN }
    return (await run(toolOf(t, 'python3'), ['-B', ...args], { env })).text.trim()
  }
  for (const call of ['C_Sign', 'C_Digest'])
    await instance.hsmlab('chaos', 'call', call, '--error', 'CKR_DEVICE_ERROR', '--nth', '1')
  const ledger = (await python(PIN, join(root, 'test/calls/own_calls.py')))
    .split(/\r?\n/)
    .filter((line) => line.startsWith('C_'))
  t.deepEqual(ledger, ['C_Sign', 'C_Digest', 'C_SignInit'])

  await instance.cloudhsmCli(ADMIN, ...'user create --username bob --role crypto-user --password password2'.split(' '))
  const finds = () =>
    python(
      'bob:password2',
      '-c',
      'from cryptoki import *; s = open_session(); log_in(s); print(bool(find_key(s, b"orders")))',
    )
  const why = () => instance.asked<Readonly<{ refusals: Refusal[]; emptySearches?: ExplainedSearch[] }>>('why')
  t.is(await finds(), 'False')
  const { refusals: listed, emptySearches = [] } = await why()
  t.deepEqual(
    listed.flatMap(({ call, count }) => Array<string>(count).fill(call)),
    ledger,
  )
  t.deepEqual(
    emptySearches.map(({ reason }) => reason),
    ['not-shared'],
  )
  await instance.cloudhsmCli(USER1, ...(emptySearches[0]?.cure.split('cloudhsm-cli ')[1]?.split(' ') ?? []))
  t.is(await finds(), 'True')
  t.is((await why()).emptySearches, undefined)
})
