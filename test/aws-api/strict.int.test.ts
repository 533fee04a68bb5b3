import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { ACCOUNT, allow, policy, userArn, verdict } from '@hsmlab/aws-front/testing'
import { clientsOf, element } from '../policies/lab.ts'
import { succeeds } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { makeHome, type Owner, up } from '../support/instance.ts'

const keyOf = (name: string) => ({ accessKeyId: `AKIA${name.toUpperCase()}`.padEnd(20, '0'), secretAccessKey: name })
const USERS = {
  owner: { accessKeys: [keyOf('owner')], policies: [JSON.parse(policy(allow('*'))) as object] },
  grantee: { accessKeys: [keyOf('grantee')], policies: [] },
}

const startStrict = async (owner: Owner, ...args: ReadonlyArray<string>) => {
  const home = await makeHome(owner)
  await writeFile(home.file('iam.json'), JSON.stringify({ accounts: { [ACCOUNT]: { users: USERS } } }))
  const { ready } = await up(owner, home, '--strict', '--empty', '--iam', 'iam.json', ...args)
  return { home, as: (name: keyof typeof USERS, region?: string) => clientsOf(ready.endpoint, keyOf(name), region) }
}

const teardowns: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of teardowns.toReversed()) await end()
})
let shared: ReturnType<typeof startStrict> | undefined
/** Tests move this instance's clock instead of waiting. */
const slowRegion = () =>
  (shared ??= startStrict({ teardown: (end) => void teardowns.push(end) }, '--time-scale', 'real'))

const Plaintext = Buffer.from('message')

test.serial('in strict mode, a new grant needs its token', async (t) => {
  const { home, as } = await slowRegion()
  const [owner, grantee] = [as('owner').kms, as('grantee').kms]
  const KeyId = (await owner.createKey({})).KeyMetadata?.Arn
  const GranteePrincipal = userArn('grantee')
  const { GrantToken = '' } = await owner.createGrant({ KeyId, GranteePrincipal, Operations: ['Encrypt', 'Decrypt'] })
  const GrantTokens = [GrantToken]
  t.is(await verdict(grantee.encrypt({ KeyId, Plaintext })), 'denied')
  const { CiphertextBlob } = await grantee.encrypt({ KeyId, Plaintext, GrantTokens })
  t.is(await verdict(grantee.decrypt({ CiphertextBlob })), 'denied')
  t.is(await verdict(grantee.decrypt({ CiphertextBlob, GrantTokens })), 'allowed')
  const invalid = { name: 'InvalidGrantTokenException' }
  await t.throwsAsync(owner.encrypt({ KeyId, Plaintext, GrantTokens: ['no token'] }), invalid)
  await t.throwsAsync(owner.decrypt({ CiphertextBlob, GrantTokens: ['no token'] }), invalid)
  await succeeds(t, home, 'clock', 'forward', '5m')
  t.is(await verdict(grantee.decrypt({ CiphertextBlob })), 'allowed')
})

test.serial('in strict mode, a new replica is Creating at first', async (t) => {
  const { home, as } = await slowRegion()
  const [primary, replica] = [as('owner').kms, as('owner', 'us-west-2').kms]
  const KeyId = (await primary.createKey({ MultiRegion: true })).KeyMetadata?.KeyId
  const began = Date.now()
  await primary.replicateKey({ KeyId, ReplicaRegion: 'us-west-2' })
  const state = (await replica.describeKey({ KeyId })).KeyMetadata?.KeyState
  // The state lasts five seconds, which a busy machine may miss.
  t.true(state === 'Creating' || Date.now() - began >= 5000, state)
  await succeeds(t, home, 'clock', 'forward', '1m')
  await t.notThrowsAsync(replica.encrypt({ KeyId, Plaintext }))
})

test.serial('in strict mode with real time, a snapshot is pending and an event is hidden at first', async (t) => {
  const { home, as } = await slowRegion()
  const { ec2, cloudtrail } = as('owner')
  const zone = { AvailabilityZone: 'us-east-1a' }
  const VolumeId = element(await ec2('CreateVolume', { ...zone, Size: '1' }), 'volumeId')
  const SnapshotId = element(await ec2('CreateSnapshot', { VolumeId }), 'snapshotId')
  const status = async () => element(await ec2('DescribeSnapshots', { 'SnapshotId.1': SnapshotId }), 'status')
  const LookupAttributes = [{ AttributeKey: 'EventName', AttributeValue: 'CreateSnapshot' }]
  t.is(await status(), 'pending')
  await t.throwsAsync(ec2('CreateVolume', { ...zone, SnapshotId }), { message: /IncorrectState/ })
  t.false((await cloudtrail('LookupEvents', { LookupAttributes })).includes(SnapshotId))
  await succeeds(t, home, 'clock', 'forward', '15m')
  t.is(await status(), 'completed')
  await t.notThrowsAsync(ec2('CreateVolume', { ...zone, SnapshotId }))
  t.true((await cloudtrail('LookupEvents', { LookupAttributes })).includes(SnapshotId))
})

test.serial('in strict mode, calls beyond a request quota are throttled for a moment', async (t) => {
  const { kms, cloudtrail } = (await slowRegion()).as('owner', 'eu-west-1')
  const quotas = [
    [5, () => kms.createKey({})],
    [2, () => cloudtrail('LookupEvents', {})],
  ] as const
  for (const [rate, call] of quotas) {
    const verdicts = await Promise.all(Array.from({ length: 60 }, () => verdict(call())))
    const refused = verdicts.filter((each) => each !== 'allowed')
    t.true(refused.length > 0 && refused.length <= 60 - rate, `${refused.length} were refused`)
    t.true(refused.every((each) => each.includes('ThrottlingException')))
    await until(
      () => verdict(call()),
      (each) => each === 'allowed',
    )
  }
})

test.serial('in strict mode, an archived object cannot be read or copied', async (t) => {
  const { s3 } = (await slowRegion()).as('owner')
  const Bucket = 'archive'
  await s3.createBucket({ Bucket })
  for (const Key of ['GLACIER', 'DEEP_ARCHIVE', 'GLACIER_IR'] as const) {
    await s3.putObject({ Bucket, Key, Body: Plaintext, StorageClass: Key })
    t.is((await s3.headObject({ Bucket, Key })).StorageClass, Key)
    const expected = Key === 'GLACIER_IR' ? /^allowed/ : /^InvalidObjectState/
    t.regex(await verdict(s3.getObject({ Bucket, Key })), expected)
    t.regex(await verdict(s3.copyObject({ Bucket, Key: 'copy', CopySource: `${Bucket}/${Key}` })), expected)
  }
})

test.serial('in strict mode, an S3 tag may contain only the characters that AWS accepts', async (t) => {
  const { s3 } = (await slowRegion()).as('owner')
  const object = { Bucket: 'tagged', Key: 'key' }
  await s3.createBucket(object)
  await s3.putObject({ ...object, Body: Plaintext, Tagging: 'team=a%20b' })
  await t.throwsAsync(s3.putObject({ ...object, Body: Plaintext, Tagging: 'team=a,b' }), { name: 'InvalidTag' })
  const Tagging = { TagSet: [{ Key: 'a&b', Value: '' }] }
  await t.throwsAsync(s3.putBucketTagging({ ...object, Tagging }), { name: 'InvalidTag' })
})
