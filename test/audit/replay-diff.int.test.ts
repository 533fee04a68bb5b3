import test from 'ava'
import { CloudHSMV2Client, DeleteHsmCommand } from '@aws-sdk/client-cloudhsm-v2'
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'
import type { Change, Diff } from '@hsmlab/audit'
import { agreement, hsmsOf } from '../support/cluster.ts'
import { makeKey } from '../support/make-key.ts'
import { ADMIN, type CliLogin, type Instance, USER1, type Arguments } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'

const shared = shareInstance(test, { permanent: true })

const now = (): string => new Date().toISOString()

const settingsOf = ({ ready }: Instance) => ({
  endpoint: ready.endpoint,
  region: 'us-east-1',
  credentials: { accessKeyId: '000000000000', secretAccessKey: 'anything' },
})

const succeeds = async ({ cloudhsmCli }: Instance, as: CliLogin, ...args: Arguments): Promise<void> => {
  const { status, text } = await cloudhsmCli(as, ...args)
  if (status !== 0) throw new Error(text)
}

const changesOf = async ({ asked }: Instance, ...places: Arguments): Promise<ReadonlyArray<Change>> =>
  (await asked<Diff>('replay', '--diff', ...places)).changes

const titlesOf = (changes: ReadonlyArray<Change>): ReadonlyArray<string> =>
  changes.map(({ change, kind, id, name }) => `${change} ${kind} ${name ?? id}`)

test.serial('users, keys, attributes and shares are compared, once for the cluster', async (t) => {
  const instance = await shared()
  const [kept, gone] = [await makeKey(t, instance, 'kept'), await makeKey(t, instance, 'gone')]
  await agreement(instance, 3)
  const from = now()
  const user2 = ['--username', 'user2', '--role', 'crypto-user']
  await succeeds(instance, ADMIN, 'user', 'create', ...user2, '--password', 'password2')
  await succeeds(instance, USER1, 'key', 'share', '--filter', `key-reference=${kept}`, ...user2)
  await succeeds(
    instance,
    USER1,
    'key',
    'set-attribute',
    '--filter',
    `key-reference=${kept}`,
    '--name',
    'label',
    '--value',
    'renamed',
  )
  await makeKey(t, instance, 'new')
  const middle = now()
  await succeeds(instance, ADMIN, 'user', 'change-password', ...user2, '--password', 'password3')
  const [away] = await hsmsOf(instance)
  await instance.hsmlab('chaos', 'kill-hsm', away?.hsmId ?? '')
  await succeeds(instance, USER1, 'key', 'delete', '--filter', `key-reference=${gone}`)

  const first = await changesOf(instance, from, middle)
  t.deepEqual(titlesOf(first).toSorted(), ['added key new', 'added user user2', 'changed key renamed'])
  t.deepEqual(first.find(({ id }) => id === kept)?.fields, [
    { name: 'label', from: 'kept', to: 'renamed' },
    { name: 'shared-users', from: [], to: ['user2'] },
  ])
  // The offline HSM still has the key.
  const second = (await changesOf(instance, middle, 'now')).filter(({ kind }) => kind !== 'hsm')
  t.deepEqual(titlesOf(second), ['changed user user2', 'removed key gone'])
  t.deepEqual(second[0]?.fields, [{ name: 'password' }])
  t.regex(
    (await instance.hsmlab('replay', '--diff', from)).text,
    new RegExp(`^ {2}~ ${kept} {2}renamed\n {6}label: kept → renamed$`, 'm'),
  )
  await instance.hsmlab('chaos', 'heal')
  await agreement(instance, 3)
})

test.serial('keys of KMS, aliases, grants and the statements of policies are compared', async (t) => {
  const instance = await shared()
  const [kms, s3] = [new KMS(settingsOf(instance)), new S3({ ...settingsOf(instance), forcePathStyle: true })]
  t.teardown(() => [kms, s3].forEach((client) => client.destroy()))
  const principal = 'arn:aws:iam::000000000000:root'
  const statement = (Sid: string, Action: string, Resource = '*') => ({
    Sid,
    Effect: 'Allow',
    Principal: { AWS: principal },
    Action,
    Resource,
  })
  const policy = (...Statement: ReadonlyArray<object>): string => JSON.stringify({ Version: '2012-10-17', Statement })
  const admin = statement('Admin', 'kms:*')
  const { KeyMetadata: { Arn: KeyId = '' } = {} } = await kms.createKey({
    Policy: policy(admin, statement('Use', 'kms:Encrypt')),
  })
  const grant = { KeyId, GranteePrincipal: principal, Operations: ['Decrypt' as const] }
  const { GrantId } = await kms.createGrant({ ...grant, Name: 'old' })
  await s3.createBucket({ Bucket: 'papers' })
  const from = now()
  await kms.revokeGrant({ KeyId, GrantId })
  await kms.createGrant({ ...grant, Name: 'young' })
  await kms.createAlias({ AliasName: 'alias/papers', TargetKeyId: KeyId })
  await kms.putKeyPolicy({ KeyId, Policy: policy(statement('Use', 'kms:Decrypt'), admin) })
  await kms.disableKey({ KeyId })
  await s3.putBucketPolicy({
    Bucket: 'papers',
    Policy: policy(statement('Read', 's3:GetObject', 'arn:aws:s3:::papers/*')),
  })

  const changes = (await changesOf(instance, from, 'now')).filter(({ kind }) => kind !== 'hsm')
  t.deepEqual(titlesOf(changes).toSorted(), [
    'added alias arn:aws:kms:us-east-1:000000000000:alias/papers',
    'added grant young',
    'changed bucket papers',
    'changed kms-key alias/papers',
    'removed grant old',
  ])
  t.like(changes[0], {
    fields: [{ name: 'state', from: 'Enabled', to: 'Disabled' }],
    statements: [{ change: 'changed', sid: 'Use', members: ['Action'] }],
  })
  const { text } = await instance.hsmlab('replay', '--diff', from, 'now')
  t.regex(text, /~ statement "Use"\n +Action: "kms:Encrypt" → "kms:Decrypt"\n/)
  t.regex(text, /\+ statement "Read": \{"Effect": "Allow", "/)
})

test.serial(
  'removing an HSM is not reported as removing users or keys, also when the instance is stopped',
  async (t) => {
    const instance = await shared()
    const client = new CloudHSMV2Client(settingsOf(instance))
    t.teardown(() => client.destroy())
    const HsmId = (await hsmsOf(instance))[0]?.hsmId ?? ''
    const from = now()
    await client.send(new DeleteHsmCommand({ ClusterId: instance.ready.clusters[0]?.clusterId, HsmId }))
    await until(
      () => hsmsOf(instance),
      ({ length }) => length === 2,
    )
    const to = now()
    await instance.stop()
    t.deepEqual(titlesOf(await changesOf(instance, from, to)), [`removed hsm ${HsmId}`])
    t.true((await changesOf(instance, '0', '0s')).every(({ change }) => change === 'added'))
    t.regex((await instance.hsmlab('replay', '--diff', to, to)).text, /^Nothing is different\.$/m)
  },
)

test.serial('points in history that cannot be compared are refused with a reason', async (t) => {
  const { hsmlab } = await shared()
  for (const [places, cause] of [
    [['now', '2h'], /FROM \(\S+\) is later than TO/],
    [['soon', 'now'], /Invalid value soon/],
    [['yesterday', '09:00', 'now'], /Put a time with blanks in quotes/],
    [['0', '99999'], /holds \d+ records, not 99999/],
  ] as const) {
    const { status, text } = await hsmlab('replay', '--diff', ...places)
    t.not(status, 0)
    t.regex(text, cause)
  }
})
