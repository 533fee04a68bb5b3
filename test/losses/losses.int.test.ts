import { once } from 'node:events'
import test, { type ExecutionContext } from 'ava'
import { S3 } from '@aws-sdk/client-s3'
import { NODE } from '@hsmlab/ports/programs'
import { makeKey } from '../support/make-key.ts'
import { bin, type Instance, startInstance } from '../support/instance.ts'
import { launch, run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { FAULT_CASES, livedIn, namedIn, runFaultCase } from './fault-cases.ts'

for (const each of FAULT_CASES.slice(0, 2))
  test.serial(`${each.fault} names what is lost when ${each.title}`, (t) => runFaultCase(t, each))

/** Runs hsmlab on a pseudo-terminal, and types `answer` if it asks. */
const atTerminal = async (t: ExecutionContext, { folder, env }: Instance, line: string, answer: string) => {
  const script = requireTool(t, 'script')
  if (script === undefined) return undefined
  const child = launch(script, ['-qefc', `${process.execPath} ${bin('hsmlab')} ${line}`, '/dev/null'], {
    cwd: folder,
    env,
  })
  t.teardown(() => void child.kill())
  let [screen, hasAsked] = ['', false]
  child.stdout.on('data', (chunk: Buffer) => {
    screen += chunk.toString()
    if (hasAsked || !screen.includes('[y/N]')) return
    hasAsked = true
    child.stdin.write(`${answer}\r`)
  })
  const [status] = await once(child, 'close')
  return { status, hasAsked, screen }
}

test.serial('at a terminal a destruction asks, and a refusal changes nothing', async (t) => {
  const { instance, create, missing, id, hsmsNow, replaced, succeeds } = await livedIn(t, 1)
  await succeeds('create')
  await create('only')
  for (const line of [`chaos tamper ${id(0)}`, `chaos lose-storage ${id(0)}`, 'clock forward 200d']) {
    const declined = await atTerminal(t, instance, line, 'n')
    if (declined === undefined) return
    t.like(declined, { status: 1, hasAsked: true }, declined.screen)
    t.regex(declined.screen, /destroys:[^]*(key "only"|backup "backup-)[^]*Nothing was changed/)
  }
  t.like(await atTerminal(t, instance, `chaos tamper ${id(0)} --json`, 'y'), { status: 1, hasAsked: false })
  t.deepEqual(await missing(), [])
  t.true((await instance.asked<{ aheadMillis: number }>('clock')).aheadMillis < 60_000)
  t.like(await atTerminal(t, instance, 'clock forward 1m', 'n'), { status: 0, hasAsked: false })
  t.like(await atTerminal(t, instance, `chaos tamper ${id(0)}`, 'y'), { status: 0, hasAsked: true })
  await replaced(id(0))
  t.deepEqual(await missing(), ['key only', 'user only'])
  for (const [fault, option] of [
    ['tamper', '--yes'],
    ['lose-storage', '--json --yes'],
    ['flip-bit', '--yes'],
  ]) {
    await create('again')
    const hsmId = (await hsmsNow())[0]?.hsmId ?? ''
    const done = await atTerminal(t, instance, `chaos ${fault} ${hsmId} ${option}`, 'n')
    t.like(done, { status: 0, hasAsked: false }, done?.screen)
    t.regex(done?.screen ?? '', /key "again"/)
    await replaced(hsmId)
    // This also waits until the client proxy has connected to the new HSM.
    t.true((await missing()).includes('key again'), fault)
  }
})

test.serial(
  'a remote script gets the list with KMS keys and a password, and a backup that brings a key back',
  async (t) => {
    const { instance, create, missing, id, chaos, kms, cli, succeeds, hsmsNow, replaced } = await livedIn(t, 2)
    await create('saved')
    const backupId = await succeeds('create')
    const { CustomKeyStoreId } = (await kms.describeKey({ KeyId: 'alias/hsmlab' })).KeyMetadata ?? {}
    const { KeyMetadata } = await kms.createKey({ Origin: 'AWS_CLOUDHSM', CustomKeyStoreId })
    await cli('user change-password --username saved --role crypto-user --password password2')
    // The controller takes no backup for a replacement while it is paused.
    await chaos('pause-service controller')
    t.is(await chaos(`tamper ${id(1)}`), '')
    const { HSMLAB_API_URL: HSMLAB_URL, HSMLAB_API_TOKEN } = instance.env
    const env = { ...process.env, HSMLAB_URL, HSMLAB_API_TOKEN }
    const tamper = [bin('hsmlab'), 'chaos', 'tamper', id(0), '--json']
    const unconfirmed = await run(NODE, tamper, { env })
    t.is(unconfirmed.status, 1)
    t.regex(unconfirmed.stdout.toString(), /"NotConfirmed".*current password of .*saved.*Add --yes/)
    const answer = await fetch(`${HSMLAB_URL}/v1/faults`, {
      method: 'POST',
      headers: { authorization: `Bearer ${HSMLAB_API_TOKEN}` },
      body: JSON.stringify({ fault: 'tamper', hsm: id(0) }),
    })
    t.is(answer.status, 409)
    t.like(await answer.json(), { code: 'NotConfirmed', losses: [{ kind: 'kms-key' }] })
    const { status, stdout, stderr } = await run(NODE, [...tamper, '--yes'], { env })
    t.deepEqual([status, JSON.parse(stdout.toString())], [0, { hsmIds: [id(0)] }])
    t.true(stderr.includes(`KMS key "${KeyMetadata?.Arn}"`), stderr)
    t.regex(stderr, /current password of "saved" \(crypto-user\)/)
    t.deepEqual(namedIn(stderr), ['user kmsuser'])
    await chaos('heal')
    await Promise.all([replaced(id(0)), replaced(id(1))])
    t.deepEqual(await missing(), [])
    await cli('key list', { role: 'crypto-user', pin: 'saved:password1' })
    await t.throwsAsync(kms.encrypt({ KeyId: KeyMetadata?.Arn, Plaintext: Buffer.from('x') }))

    const [first = '', second = ''] = (await hsmsNow()).map(({ hsmId }) => hsmId)
    await chaos(`kill-hsm ${second}`)
    await until(hsmsNow, (hsms) => hsms.some(({ state }) => state === 'DEGRADED'))
    await create('only')
    const newer = await succeeds('create')
    t.not(newer, backupId)
    const refused = await instance.hsmlab('chaos', 'tamper', second)
    t.regex(refused.stderr, /^hsmlab: \S+ is switched off/)
    const [, hint = ''] = /key "only".*: hsmlab backup (restore .*)/.exec(await chaos(`tamper ${first} --yes`)) ?? []
    t.true(hint.includes(newer), hint)
    await chaos('heal')
    await replaced(first)
    t.deepEqual(await missing(), ['key only', 'user only'])
    await succeeds(hint)
    t.deepEqual(await missing(), ['user only'])
  },
)

test.serial('a temporary instance names nothing', async (t) => {
  const instance = await startInstance(t)
  await makeKey(t, instance, 'only')
  const { status, stderr } = await instance.hsmlab('clock', 'forward', '100d')
  t.deepEqual([status, stderr], [0, ''])
})

test.serial('a key that would return less protected needs --yes in a script', async (t) => {
  const { create, cli, succeeds, isRefused, missing } = await livedIn(t, 1)
  await create('guarded')
  const backupId = await succeeds('create')
  await cli('key set-attribute --filter attr.label=guarded --name extractable --value false')
  await cli('key delete --filter attr.label=guarded')
  await isRefused(
    `restore ${backupId} --key guarded`,
    /less protection[^]*extractable[^]*Nothing was changed\. Add --yes/,
  )
  t.deepEqual(await missing(), ['key guarded'])
  await succeeds(`restore ${backupId} --key guarded --yes`)
  t.deepEqual(await missing(), [])
})

test.serial('clock forward names exactly the backups, KMS keys and objects that are gone afterwards', async (t) => {
  const { instance, hsm, kms, succeeds, clusterIds } = await livedIn(t, 2)
  const credentials = { accessKeyId: 'test', secretAccessKey: 'test' }
  const s3 = new S3({ endpoint: instance.ready.endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
  const [ClusterId] = await clusterIds()
  await hsm.modifyBackupAttributes({ BackupId: await succeeds('create'), NeverExpires: true })
  await hsm.deleteBackup({ BackupId: await succeeds('create') })
  const { CustomKeyStoreId } = (await kms.describeKey({ KeyId: 'alias/hsmlab' })).KeyMetadata ?? {}
  for (const [days, input] of [
    [7, {}],
    [10, { Origin: 'AWS_CLOUDHSM', CustomKeyStoreId }],
    [30, {}],
  ] as const)
    await kms.scheduleKeyDeletion({ KeyId: (await kms.createKey(input)).KeyMetadata?.Arn, PendingWindowInDays: days })
  const buckets = ['plain', 'versioned', 'suspended']
  for (const Bucket of buckets) {
    await s3.createBucket({ Bucket })
    await s3.putObject({ Bucket, Key: 'a', Body: 'x' })
    if (Bucket !== 'plain') await s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: 'Enabled' } })
    for (const Key of ['b', 'b']) await s3.putObject({ Bucket, Key, Body: 'x' })
    if (Bucket === 'suspended')
      await s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: 'Suspended' } })
    const rule = {
      Status: 'Enabled',
      Filter: {},
      Expiration: { Days: 2 },
      NoncurrentVersionExpiration: { NoncurrentDays: 5 },
    } as const
    await s3.putBucketLifecycleConfiguration({ Bucket, LifecycleConfiguration: { Rules: [rule] } })
  }
  const existing = async (): Promise<ReadonlyArray<string>> => {
    const { Backups = [] } = await hsm.describeBackups({})
    const objects = await Promise.all(
      buckets.map(async (Bucket) =>
        ((await s3.listObjectVersions({ Bucket })).Versions ?? []).map(
          ({ Key, VersionId = 'null' }) =>
            `s3://${Bucket}/${Key}${VersionId === 'null' ? '' : `?versionId=${VersionId}`}`,
        ),
      ),
    )
    return [
      ...Backups.flatMap(({ BackupId = '', BackupState }) => (BackupState === 'DELETED' ? [] : BackupId)),
      ...((await kms.listKeys({})).Keys ?? []).map(({ KeyArn = '' }) => KeyArn),
      ...objects.flat(),
    ]
  }
  const kinds = new Set<string>()
  // The distances avoid the dates of the work, which a slow machine would cross between the forecast and the move.
  for (const [distance, retention] of [
    ['1h'],
    ['98h'],
    ['5d'],
    ['3d', '7'],
    ['8d'],
    ['4d', '30'],
    ['16d'],
    ['7d', '7'],
  ]) {
    if (retention !== undefined)
      await hsm.modifyCluster({ ClusterId, BackupRetentionPolicy: { Type: 'DAYS', Value: retention } })
    const before = await existing()
    const { status, stderr, text } = await instance.hsmlab('clock', 'forward', `${distance}`, '--yes')
    t.is(status, 0, text)
    const after = await existing()
    const named = [...stderr.matchAll(/^ +(.+) "(.+)"/gm)]
    const gone = before.filter((each) => !after.includes(each))
    const omitted = Number(/and (\d+) more/.exec(stderr)?.[1] ?? 0)
    t.deepEqual(
      [named.filter(([, , name = '']) => !gone.includes(name)), named.length + omitted],
      [[], gone.length],
      `${distance} ${stderr}`,
    )
    for (const [, kind = ''] of named) kinds.add(kind)
  }
  t.deepEqual([...kinds].sort(), ['KMS key', 'S3 object', 'backup'])
})
