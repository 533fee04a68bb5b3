/** Makes calls fail at every stage through every client, keeps a ledger of what the clients saw, and compares each view with it. */
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { text as wholeText } from 'node:stream/consumers'
import { once } from 'node:events'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import { withControl } from '@hsmlab/adapter-node/local'
import type { KeyHistory } from '@hsmlab/audit'
import { type Fault, type FollowedCall, isFailure, programName, type Refusal } from '@hsmlab/operator-api'
import { NODE } from '@hsmlab/ports/programs'
import { homeWith } from '../own-program/incidents.ts'
import { must } from '../reset/scene.ts'
import { ADMIN, bin, type Instance, PIN, startInstance, USER1 } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { operatorOf } from './operator.ts'

const userOf = (accessKeyId: string, Action: string) => ({
  accessKeys: [{ accessKeyId, secretAccessKey: 'secret' }],
  policies: [{ Version: '2012-10-17', Statement: { Effect: 'Allow', Action, Resource: '*' } }],
})
const [ALLOWED, DENIED] = ['AKIAIOSFODNN7ALLOWED', 'AKIAIOSFODNN70DENIED']
const IAM = {
  accounts: { '000000000000': { users: { allowed: userOf(ALLOWED, '*'), denied: userOf(DENIED, 's3:*') } } },
}

const CLIENTS = ['pkcs11', 'java', 'cli', 'kms'] as const
type Client = (typeof CLIENTS)[number]
/** `only`: the clients that have this stage. `hasKey`: the failure belongs into a key's history. */
type Stage = Readonly<{ faults?: ReadonlyArray<Fault>; key?: string; only?: ReadonlyArray<Client>; hasKey: boolean }>

const error = 'CKR_DEVICE_ERROR'
const STAGES: Readonly<Record<string, Stage>> = {
  none: { hasKey: false },
  admission: { faults: [{ fault: 'mass-start' }], hasKey: false },
  init: { key: 'unusable', only: ['pkcs11', 'java', 'cli'], hasKey: true },
  length: { only: ['pkcs11'], hasKey: true },
  unsupported: { only: ['pkcs11'], hasKey: false },
  hsm: { faults: [{ fault: 'backup', percent: 100 }], hasKey: true },
  fault: {
    faults: [
      { fault: 'call', function: 'C_Sign', error },
      { fault: 'call', function: 'cloudhsm-cli:sign', error },
      { fault: 'aws', action: 'kms:Encrypt', error: 'KMSInternalException' },
    ],
    hasKey: true,
  },
  iam: { only: ['kms'], hasKey: true },
}

const encrypts = async ({ ready }: Instance, stage: string): Promise<boolean> => {
  const credentials = {
    accessKeyId: stage === 'iam' ? DENIED : ALLOWED,
    secretAccessKey: stage === 'admission' ? 'wrong' : 'secret',
  }
  const kms = new KMS({
    endpoint: ready.endpoint,
    region: 'us-east-1',
    credentials,
    maxAttempts: 1,
    userAgentAppId: stage,
  })
  if (stage === 'none') await kms.describeKey({ KeyId: 'alias/missing' }).catch(() => undefined)
  return kms
    .encrypt({ KeyId: 'alias/hsmlab', Plaintext: Buffer.from('confidential') })
    .then(
      () => true,
      () => false,
    )
    .finally(() => kms.destroy())
}

const times = (name: string | undefined, count: number): string[] => Array<string>(count).fill(name ?? '')

test('every view has the failures of the ledger, under the same names', async (t) => {
  if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so', 'cloudhsm-jce.jar')) return
  const instance = await startInstance(t, { iam: JSON.stringify(IAM) })
  const { data, cloudhsmCli, asked } = instance
  const env = {
    ...instance.env,
    PYTHONPATH: join(root, 'examples/signers'),
    HSM_USER: 'user1',
    HSM_PASSWORD: 'password1',
  }
  for (const label of ['usable', 'unusable'])
    await cloudhsmCli(
      USER1,
      ...`key generate-asymmetric-pair ec --curve prime256v1 --public-label public --private-label ${label} --private-attributes sign=${label === 'usable'}`.split(
        ' ',
      ),
    )

  /** Each resolves to its name, and to whether it has succeeded. */
  const clients: Record<Client, (stage: string, key: string) => Promise<readonly [string, boolean]>> = {
    pkcs11: async (stage, key) => {
      await copyFile(join(root, 'test/calls/stages.py'), instance.file(`${stage}.py`))
      return [
        `${stage}.py`,
        (await run(toolOf(t, 'python3'), ['-B', instance.file(`${stage}.py`), key, stage], { env })).status === 0,
      ]
    },
    java: async (_stage, key) => {
      const args = ['-cp', toolOf(t, 'cloudhsm-jce.jar'), join(root, 'test/calls/SignOnRequest.java'), key]
      return [
        'SignOnRequest.java',
        (await run(toolOf(t, 'java'), args, { env, input: 'find\n' })).text.includes('signed'),
      ]
    },
    cli: async (_stage, key) => [
      'cloudhsm-cli',
      (
        await cloudhsmCli(
          USER1,
          ...`crypto sign ecdsa --key-filter attr.label=${key} --hash-function sha256 --data YQ==`.split(' '),
        )
      ).status === 0,
    ],
    kms: async (stage) => [stage, await encrypts(instance, stage)],
  }

  const follower = launch(NODE, [bin('hsmlab'), 'calls', '--follow', '--json', '--data', data])
  t.teardown(() => killGroup(follower))
  const followed = wholeText(follower.stdout)
  await once(follower.stderr, 'data')
  await must(withControl(data, ({ call }) => call('startProfile', {})))
  const { only, record } = await operatorOf(t, instance)
  const ledger: Array<Readonly<{ name: string; client: Client; stage: string; hasKey: boolean }>> = []
  const recorded = await record(async () => {
    for (const [stage, { faults = [], key = 'usable', only: own = CLIENTS, hasKey }] of Object.entries(STAGES)) {
      await only(...faults)
      for (const client of own) {
        const [name, hasSucceeded] = await clients[client](stage, key)
        t.is(hasSucceeded, stage === 'none', `${client} ${stage}`)
        if (!hasSucceeded) ledger.push({ name, client, stage, hasKey })
      }
    }
  })
  follower.kill('SIGINT')
  const same = (view: string, names: ReadonlyArray<string | undefined>, entries = ledger) =>
    t.deepEqual(names.map(String).toSorted(), entries.map(({ name }) => name).toSorted(), view)

  const { namedPrograms = [], awsPrograms = [] } = await instance.status()
  same(
    'status',
    [...namedPrograms, ...awsPrograms].flatMap(({ name, failed }) => times(name, failed)),
  )
  const { refusals } = await asked<{ refusals: Refusal[] }>('why', '--all', '--last', '100')
  same(
    'why',
    refusals.filter(isFailure).flatMap(({ program, count }) => times(program, count)),
  )
  same(
    'incidents',
    recorded
      .filter(({ name: call, result: code = '' }) => code !== 'OK' && isFailure({ call, code }))
      .map(({ program }) => program),
  )

  t.notRegex(await followed, /password1|confidential|Y29uZmlkZW50aWFs/)
  const calls = (await followed)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as FollowedCall)
  const failed = calls.filter((call) => call.failed)
  t.deepEqual(
    failed.map(({ program, struck = false, cause }) => [program, struck, typeof cause]),
    ledger.map(({ name, stage }) => [name, stage === 'fault', 'string']),
  )
  const signatures = calls.filter(({ name, result }) => /[_:]sign$/i.test(name) && result === 'OK')
  t.deepEqual(
    signatures.map(({ key, hsms, mechanism }) => [key, hsms?.length, mechanism?.slice(0, 9)]),
    Array.from({ length: 3 }, () => ['usable', 1, 'CKM_ECDSA']),
  )

  // The profile does not count cloudhsm-cli.
  const { services } = await must(withControl(data, ({ call }) => call('endProfile', {})))
  const errors = services
    .flatMap((each) => each.calls)
    .flatMap(({ name: call, errors: counts }) =>
      Object.entries(counts).flatMap(([code, count]) => (isFailure({ call, code }) ? times(call, count) : [])),
    )
  t.deepEqual(
    errors.toSorted(),
    failed
      .filter(({ api }) => api !== 'cli')
      .map(({ name }) => name)
      .toSorted(),
  )
  const profiled = services.flatMap(({ programs }) => programs.map((each) => programName(each)))
  t.deepEqual(
    ledger.filter(({ client, name }) => ['pkcs11', 'java'].includes(client) && !profiled.includes(name)),
    [],
  )

  const refusalsOf = async (key: string) =>
    (await asked<KeyHistory>('audit', 'key', key)).lines.filter(({ kind }) => kind === 'refusal' || kind === 'failure')
  const audited = [...(await refusalsOf('usable')), ...(await refusalsOf('unusable'))]
  same(
    'audit',
    audited.flatMap(({ through, script, count }) => times(script ?? through, count)),
    ledger.filter(({ hasKey, client }) => hasKey && client !== 'kms'),
  )
  t.is(
    (await refusalsOf('alias/hsmlab')).length,
    ledger.filter(({ hasKey, client }) => hasKey && client === 'kms').length,
  )
})

test("a key's history has its first share, and one line for one read by pkcs11-tool", async (t) => {
  if (!hasTools(t, 'pkcs11-tool', 'libhsmlab_pkcs11.so')) return
  const { cloudhsmCli, asked, env } = await startInstance(t, { args: ['--allow-rule', 'non-sensitive-key'] })
  const linesOf = async (key: string) =>
    (await asked<KeyHistory>('audit', 'key', key)).lines.map(({ what, detail }) => `${what} ${detail}`)
  await cloudhsmCli(ADMIN, ...'user create --username bob --role crypto-user --password password2'.split(' '))
  await cloudhsmCli(
    USER1,
    ...'key generate-symmetric aes --label shared --key-length-bytes 32 --share-crypto-users bob'.split(' '),
  )
  t.deepEqual((await linesOf('shared')).slice(1), ['shared with bob'])
  const tool = (words: string) =>
    run(
      toolOf(t, 'pkcs11-tool'),
      ['--module', toolOf(t, 'libhsmlab_pkcs11.so'), '--login', '--pin', PIN, '--label', 'plain', ...words.split(' ')],
      { env },
    )
  // The tool also reads the value of a key that it has generated, to display it.
  await tool('--keygen --key-type AES:32 --extractable --private')
  const { length } = await linesOf('plain')
  await tool('--read-object --type secrkey')
  t.deepEqual((await linesOf('plain')).slice(length), ['read in the clear '])
})

test('hsmlab run --calls prints every call of its command, and the survivors share the calls of a lost zone', async (t) => {
  if (!hasTools(t, 'python3', 'libhsmlab_pkcs11.so')) return
  const program =
    "from cryptoki import *; s = open_session(); log_in(s); k = ensure_key(s, b'orders'); [sign(s, k, b'x') for _ in range(3000)]"
  const { hsmlab } = await homeWith(t, 'signers')
  const { stderr } = await hsmlab(
    'run',
    '--calls',
    '--',
    'sh',
    '-c',
    `hsmlab chaos kill-az us-east-1c && python3 -c "${program}"`,
  )
  const hsms = [...stderr.matchAll(/ C_Sign +OK .* session \d+ {2}CKM_ECDSA_SHA256 {2}key "orders" {2}(\S+)/g)].map(
    ([, hsm]) => hsm,
  )
  t.deepEqual([hsms.length, stderr.match(/ C_SignInit /g)?.length], [3000, 3000])
  t.regex(stderr, /C_FindObjectsInit .*CKA_CLASS=CKO_PRIVATE_KEY[^]*0 found[^]*C_GenerateKeyPair .*CKA_SIGN=true/)
  t.true(Math.abs(hsms.filter((hsm) => hsm === hsms[0]).length - 1500) < 100)
})
