import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'
import test from 'ava'
import * as fc from 'fast-check'
import * as E from 'fp-ts/lib/Either.js'
import { connectControl } from '@hsmlab/adapter-node/local'
import { SEED } from '@hsmlab/ports/seed'
import { connectProgram } from '@hsmlab/scenario/program'
import { ADMIN, logLinesOf, PIN, startInstance } from '../support/instance.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'
import { until } from '../support/until.ts'
import { must } from './scene.ts'

const SCOPES = ['nothing', 'region', 'all'] as const
type Action = readonly [name: string, narrowest: (typeof SCOPES)[number], run: () => Promise<unknown>]

const ignore = () => undefined

test('after any tests, a short reset gives the same state as a whole one', async (t) => {
  const instance = await startInstance(t, { args: ['--copy-object'] })
  const { endpoint, pkcs11Socket } = instance.ready
  const options = { endpoint, region: 'us-east-1', credentials: { accessKeyId: '000000000000', secretAccessKey: 'x' } }
  const [kms, s3, { call, close }] = [new KMS(options), new S3(options), await must(connectControl(instance.data))]
  t.teardown(() => [kms.destroy(), s3.destroy(), close()])
  const KeyId = (await kms.createKey()).KeyMetadata!.KeyId
  const Plaintext = Buffer.from('text')
  const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext })
  const settings = join(instance.data, 'etc/cloudhsm-pkcs11.cfg')
  const logIn = async () => {
    const program = await connectProgram(pkcs11Socket)
    t.teardown(program.close)
    const session = await program.openSession()
    await program.login(session, PIN)
    return (CKA_TOKEN: boolean) => program.generateEc(session, { CKA_TOKEN })
  }
  const ec2 = { ...signedFor('ec2'), 'content-type': 'application/x-www-form-urlencoded' }
  const actions: ReadonlyArray<Action> = [
    ['no call', 'nothing', async () => undefined],
    [
      'reads of a kit',
      'nothing',
      () =>
        Promise.all(
          (['status', 'logs', 'chaosList', 'clock', 'refusals', 'env'] as const).map((method) => call(method, {})),
        ),
    ],
    ['a new KMS key', 'region', () => kms.createKey()],
    ['an alias', 'region', () => kms.createAlias({ AliasName: 'alias/new', TargetKeyId: KeyId })],
    ['a use of a key', 'region', () => kms.decrypt({ CiphertextBlob })],
    ['a list of keys', 'region', () => kms.listKeys()],
    ['a disabled key', 'region', () => kms.disableKey({ KeyId })],
    ['a deletion', 'region', () => kms.scheduleKeyDeletion({ KeyId })],
    ['a refusal', 'region', () => kms.describeKey({ KeyId: 'alias/missing' }).catch(ignore)],
    [
      'an AWS fault',
      'region',
      () => must(call('chaosInject', { fault: { fault: 'aws', action: 'kms:Decrypt', error: 'DisabledException' } })),
    ],
    ['the key store', 'all', () => kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext })],
    ['a bucket', 'all', () => s3.createBucket({ Bucket: 'new' })],
    [
      'a VPC',
      'all',
      () =>
        sendRaw(endpoint, {
          method: 'POST',
          path: '/',
          headers: ec2,
          body: 'Action=CreateVpc&Version=2016-11-15&CidrBlock=10.9.0.0/16',
        }),
    ],
    ['an open login', 'all', logIn],
    ['a session key', 'all', async () => (await logIn())(false)],
    ['a token key', 'all', async () => (await logIn())(true)],
    [
      'cloudhsm-cli',
      'all',
      () => instance.cloudhsmCli(ADMIN, 'user', 'delete', '--username', 'user1', '--role', 'crypto-user'),
    ],
    ['a settings file', 'all', async () => writeFile(settings, `${await readFile(settings, 'utf8')} `)],
    [
      'a fault of a call',
      'all',
      () => must(call('chaosInject', { fault: { fault: 'call', function: 'C_Login', error: 'CKR_DEVICE_ERROR' } })),
    ],
    ['a clock jump', 'all', () => must(call('clockForward', { millis: 3_600_000 }))],
  ]
  const observe = async () => {
    const { clusters, namedPrograms } = await must(call('status', {}))
    const { logs } = await must(call('logs', {}))
    const { calls } = await must(call('awsCalls', {}))
    const states = logs
      .filter(({ log }) => ['kms', 's3', 'iam'].includes(log))
      .map(async ({ log }) => E.toUnion(await call('liveState', { log })))
    return {
      hsms: clusters.flatMap(({ hsms }) =>
        hsms.map(({ hsmId, state, keys, sessionKeys, digest }) => ({ hsmId, state, keys, sessionKeys, digest })),
      ),
      namedPrograms,
      states: await Promise.all(states),
      trail: JSON.stringify(calls).match(/kms\.amazonaws\.com/g)?.length,
      faults: await must(call('chaosList', {})),
      refusals: await must(call('refusalCauses', {})),
      isAhead: (await must(call('clock', {}))).aheadMicros > 60_000_000,
      settings: await readFile(settings, 'utf8'),
      aliases: (await kms.listAliases()).Aliases,
      decrypted: (await kms.decrypt({ CiphertextBlob })).Plaintext,
      login: await logIn().then(ignore),
    }
  }
  const narrowest: number[] = []
  const reset = async (scope: Action[1]) => {
    narrowest.push(SCOPES.indexOf(scope))
    await must(call('reset', {}))
  }
  await must(call('checkpoint', {}))
  await reset('all')
  const expected = await observe()
  t.truthy(expected.trail)

  const short = fc.constantFrom(...actions.filter(([, scope]) => scope !== 'all'))
  const earlier = await fc.sample(fc.array(short, { maxLength: 3 }), { seed: SEED, numRuns: actions.length })
  for (const [index, last] of actions.entries()) {
    const tests = [...earlier[index]!, last]
    await reset('all')
    for (const [, scope, run] of tests) await run().then(() => reset(scope))
    t.deepEqual(await observe(), expected, tests.map(([name]) => name).join(', '))
  }

  const restarted = await until(
    async () =>
      (await logLinesOf(instance)).flatMap((line) =>
        'restarted' in line ? SCOPES.indexOf(line.restarted as never) : [],
      ),
    ({ length }) => length === narrowest.length,
  )
  // Background work may make a reset wider, but nothing makes it narrower.
  t.true(
    restarted.every((scope, index) => scope >= narrowest[index]!),
    `${restarted.join('')}\n${narrowest.join('')}`,
  )
  t.is(new Set(restarted).size, SCOPES.length)
  t.is((await must(call('resetRecord', {}))).record?.resets.count, narrowest.length)

  await reset('all')
  await kms.createKey().then(() => reset('region'))
  for (const args of [
    ['replay', '--verify'],
    ['audit', 'verify'],
  ])
    t.like(await instance.hsmlab(...args), { status: 0 })
})
