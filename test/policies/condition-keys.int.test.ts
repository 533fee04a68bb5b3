import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { KEYS_WITH_VALUE, KEYS_WITHOUT_VALUE } from '@hsmlab/policy'
import test, { type ExecutionContext } from 'ava'
import { ACCOUNT, allow, deny, policy, roleArn, to, verdict } from '@hsmlab/aws-front/testing'
import { makeHome, up } from '../support/instance.ts'
import { GLOBAL_PROBES, OPEN_PROBES } from './global-probes.ts'
import { IAM_PROBES } from './iam-probes.ts'
import { KMS_PROBES } from './kms-probes.ts'
import { until } from '../support/until.ts'
import { clientsOf, type Lab, Plaintext, shareLab } from './lab.ts'
import type { Probe, Value } from './probe.ts'
import { S3_PROBES } from './s3-probes.ts'

const withIam = shareLab(test)
const withoutIam = shareLab(test, false)

const PROBES = [...GLOBAL_PROBES, ...IAM_PROBES, ...KMS_PROBES, ...S3_PROBES]

const isPrefix = (key: string): boolean => /[/:]$/.test(key)

const comparison = (value: Value): readonly [string, string] => {
  if (value === undefined) return ['Null', 'true']
  return typeof value === 'string' ? ['StringEquals', value] : value
}

/** A condition that is true if all keys have these values. */
const conditionOf = (values: ReadonlyArray<readonly [string, Value]>) => {
  const condition: Record<string, Record<string, string>> = {}
  for (const [key, value] of values) {
    const [operator, wanted] = comparison(value)
    condition[operator] = { ...condition[operator], [key]: wanted }
  }
  return condition
}

const holds = async (t: ExecutionContext, lab: Lab, { values, attempt }: Probe): Promise<void> => {
  const under = (...all: ReadonlyArray<readonly [string, Value]>) => verdict(attempt(lab, conditionOf(all)))
  const expected = Object.entries(values)
  t.is(await under(...expected, ['aws:SecureTransport', ['Bool', 'false']]), 'allowed')
  if ((await under(...expected)) === 'denied') return
  // Try each key separately, so that a failure names the wrong key.
  for (const one of expected) t.is(await under(one), 'denied', one[0])
  t.fail('the keys do not have their values in the same request')
}

/** Waits for the first warning, because the log file is written in batches. */
const warningsOf = ({ logLines }: Lab, owner: string): Promise<ReadonlyArray<unknown>> =>
  until(
    async () =>
      (await logLines())
        .filter(({ level, policyOf }) => level === 'warn' && policyOf === owner)
        .map(({ keys }) => keys),
    (warnings) => warnings.length > 0,
  )

test.serial('startup warns about unsupported condition keys in the IAM file', async (t) => {
  t.deepEqual(await warningsOf(await withIam(), roleArn('member')), ['aws:PrincipalOrgID'])
})

for (const probe of PROBES) {
  test.serial(`a Deny matches the condition keys of ${probe.title}`, async (t) => holds(t, await withIam(), probe))
}

for (const probe of OPEN_PROBES) {
  test.serial(`without an IAM file, a Deny matches the condition keys of ${probe.title}`, async (t) =>
    holds(t, await withoutIam(), probe),
  )
}

test('every supported condition key in the table is covered by a probe', (t) => {
  const probed = PROBES.flatMap(({ values }) => Object.entries(values)).flatMap(([key, value]) =>
    value === undefined ? [] : [key],
  )
  const isProbed = (key: string): boolean => probed.some((one) => (isPrefix(key) ? one.startsWith(key) : one === key))
  t.deepEqual(
    KEYS_WITH_VALUE.filter((key) => !isProbed(key)),
    [],
  )
})

const using = (keys: ReadonlyArray<string>) => ({
  Condition: { StringEquals: Object.fromEntries(keys.map((key) => [key, 'x'])) },
})
const named = (keys: ReadonlyArray<string>) => keys.map((key) => (isPrefix(key) ? `${key}name` : key))

test.serial('the log warns about exactly the unsupported condition keys in a key policy', async (t) => {
  const lab = await withIam()
  const statement = deny('kms:Sign', { ...to(ACCOUNT), ...using(named([...KEYS_WITH_VALUE, ...KEYS_WITHOUT_VALUE])) })
  t.deepEqual(await warningsOf(lab, await lab.newKey({}, statement)), [named(KEYS_WITHOUT_VALUE).join(', ')])
})

test.serial('the log warns about unsupported condition keys in bucket policies and session policies', async (t) => {
  const lab = await withoutIam()
  const Bucket = await lab.newBucket()
  await lab.putPolicy(Bucket, deny('s3:GetObject', using(['s3:x-amz-server-side-encription', 's3:prefix'])))
  t.deepEqual(await warningsOf(lab, `arn:aws:s3:::${Bucket}`), ['s3:x-amz-server-side-encription'])

  const Policy = policy(
    allow('*', { Resource: 'arn:aws:s3:::b/${aws:PrincipalOrgID}/${*}', ...using(['rds:DatabaseEngine']) }),
  )
  await lab.assume('admin', { RoleSessionName: 'warned', Policy })
  t.deepEqual(await warningsOf(lab, `arn:aws:sts::${ACCOUNT}:assumed-role/admin/warned`), [
    'rds:DatabaseEngine, aws:PrincipalOrgID',
  ])
})

test.serial('startup warns about unsupported condition keys in stored policies', async (t) => {
  const home = await makeHome(t)
  const first = await up(t, home, '--empty')
  const { kms, s3 } = clientsOf(first.ready.endpoint, { accessKeyId: ACCOUNT, secretAccessKey: 'x' })
  await kms.createKey({
    Policy: policy(allow('kms:*', to(ACCOUNT)), deny('kms:Sign', { ...to('*'), ...using(['aws:SourceVpce']) })),
  })
  await s3.createBucket({ Bucket: 'stored' })
  const statement = deny('s3:*', { ...to('*'), ...using(['aws:SourceVpc']), Resource: 'arn:aws:s3:::stored/*' })
  await s3.putBucketPolicy({ Bucket: 'stored', Policy: policy(statement) })
  await first.stop()
  const path = join(home.data, 'hsmlab.log')
  rmSync(path)
  await (await up(t, home, '--empty')).stop()
  const log = readFileSync(path, 'utf8')
  t.regex(log, /:key\/.*aws:SourceVpce\b/)
  t.regex(log, /arn:aws:s3:::stored.*aws:SourceVpc\b/)
})

test.serial('without an IAM file, a key policy can test the time and the id of a cross-account caller', async (t) => {
  const lab = await withoutIam()
  const { kms } = lab.as('guest')
  const Condition = {
    DateGreaterThan: { 'aws:CurrentTime': '2020-01-01' },
    StringEquals: { 'aws:userid': '${aws:PrincipalAccount}' },
  }
  const KeyId = await lab.newKey({}, allow('kms:Encrypt', { ...to('*'), Condition }))
  t.is(await verdict(kms.encrypt({ KeyId, Plaintext })), 'allowed')
})
