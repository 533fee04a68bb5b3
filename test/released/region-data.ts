import { createHash } from 'node:crypto'
import {
  DecryptCommand,
  DescribeKeyCommand,
  GetPublicKeyCommand,
  ListGrantsCommand,
  ListResourceTagsCommand,
} from '@aws-sdk/client-kms'
import { GetObjectCommand, S3Client } from '@aws-sdk/client-s3'
import type { ExecutionContext } from 'ava'
import { sdkFor } from '../ebs/sdk.ts'
import { checkedClient } from '../kms/clients.ts'
import { historyOf } from '../support/audit/key-history.ts'
import type { Home, Running } from '../support/instance.ts'
import { read } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

/** The data that a release stored in KMS, S3, EBS and CloudTrail, as listed in the JSON file beside its data folder. */
type Stored = Readonly<{
  ciphertexts: ReadonlyArray<Readonly<{ plaintext: string; context: Record<string, string>; blob: string }>>
  signerPublicKey: string
  objects: ReadonlyArray<Readonly<{ key: string; version: string; sha256: string }>>
  trail: string
  snapshot: Readonly<{ id: string; block: number; sha256: string }>
}> &
  Partial<StoredSince3 & StoredSince5>

/** Data in the logs that 0.3.0 added: IAM, CloudWatch, log groups and key usage. */
type StoredSince3 = Readonly<{
  identity: Readonly<Record<'role' | 'roleId' | 'policy' | 'user' | 'accessKeyId', string>>
  alarm: Readonly<{ name: string; threshold: number }>
  logGroup: Readonly<{ name: string; days: number }>
  keyPair: Readonly<{ name: string; fingerprint: string }>
  /** The release used the key `before` this time. Later uses are those of the tests. */
  uses: Readonly<{ key: string; before: string; program: string }>
}>

/** Data that 0.5.0 added: replaced HSMs, a resource share, and more kinds of audit records. */
type StoredSince5 = Readonly<{
  /** The address of each HSM, by its id. */
  hsms: Readonly<Record<string, string>>
  share: string
  /** Arguments of `hsmlab`, and texts that the output must contain. */
  prints: ReadonlyArray<Readonly<{ command: ReadonlyArray<string>; texts: ReadonlyArray<string> }>>
}>

type ClusterList = Readonly<{
  Clusters: ReadonlyArray<Readonly<{ Hsms: ReadonlyArray<Readonly<{ HsmId: string; EniIp: string }>> }>>
}>

type Instance = Home & Pick<Running, 'ready'>

const sha256 = (bytes: Uint8Array = new Uint8Array()): string => createHash('sha256').update(bytes).digest('hex')

const kmsKeysWork = async (t: ExecutionContext, endpoint: string, stored: Stored): Promise<void> => {
  const kms = checkedClient(t, endpoint, undefined)
  for (const { plaintext, context: EncryptionContext, blob } of stored.ciphertexts) {
    const CiphertextBlob = Buffer.from(blob, 'base64')
    const { Plaintext = [] } = await kms.send(new DecryptCommand({ CiphertextBlob, EncryptionContext }))
    t.is(Buffer.from(Plaintext).toString(), plaintext)
  }
  const { PublicKey = [] } = await kms.send(new GetPublicKeyCommand({ KeyId: 'alias/signer' }))
  t.is(Buffer.from(PublicKey).toString('base64'), stored.signerPublicKey)
  const KeyId = (await kms.send(new DescribeKeyCommand({ KeyId: 'alias/rotated' }))).KeyMetadata?.KeyId
  const { Grants = [] } = await kms.send(new ListGrantsCommand({ KeyId }))
  t.true(Grants.some(({ Name }) => Name === 'released-grant'))
  const { Tags } = await kms.send(new ListResourceTagsCommand({ KeyId }))
  t.deepEqual(Tags, [{ TagKey: 'team', TagValue: 'Zürich' }])
}

const objectsAreIntact = async (t: ExecutionContext, endpoint: string, { objects }: Stored): Promise<void> => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'anything' }
  const s3 = new S3Client({ endpoint, region: 'us-east-1', forcePathStyle: true, credentials })
  for (const object of objects) {
    const { Body } = await s3.send(
      new GetObjectCommand({ Bucket: 'released', Key: object.key, VersionId: object.version }),
    )
    t.is(sha256(await Body?.transformToByteArray()), object.sha256, object.key)
  }
}

const snapshotIsIntact = async (t: ExecutionContext, endpoint: string, { snapshot }: Stored): Promise<void> => {
  const ebs = sdkFor(t, endpoint)?.('EBS')
  if (ebs === undefined) return
  type Listed = Readonly<{ Blocks: ReadonlyArray<Readonly<{ BlockToken: string }>> }>
  const { Blocks } = await ebs<Listed>('listSnapshotBlocks', { SnapshotId: snapshot.id })
  const block = { SnapshotId: snapshot.id, BlockIndex: snapshot.block, BlockToken: Blocks[0]?.BlockToken }
  const { BlockData } = await ebs<Readonly<{ BlockData: Buffer }>>('getSnapshotBlock', block)
  t.is(sha256(BlockData), snapshot.sha256)
}

const trailIsValid = async (t: ExecutionContext, endpoint: string, { trail }: Stored): Promise<void> => {
  const aws = requireTool(t, 'aws')
  if (aws === undefined) return
  const env = {
    PATH: process.env['PATH'],
    // validate-logs creates its own S3 client, which ignores --endpoint-url.
    AWS_ENDPOINT_URL: new URL(endpoint).origin,
    AWS_ACCESS_KEY_ID: '000000000000',
    AWS_SECRET_ACCESS_KEY: 'anything',
    AWS_DEFAULT_REGION: 'us-east-1',
  }
  const cloudtrail = async (...args: ReadonlyArray<string>): Promise<string> =>
    (await run(aws, ['--endpoint-url', endpoint, '--output', 'json', 'cloudtrail', ...args], { env })).text
  t.regex(await cloudtrail('get-trail-status', '--name', trail), /"IsLogging": true/)
  const always = ['--start-time', '2020-01-01T00:00:00Z', '--end-time', '2100-01-01T00:00:00Z']
  const validated = await cloudtrail('validate-logs', '--trail-arn', trail, ...always)
  t.regex(validated, /log files valid/)
  t.notRegex(validated, /INVALID/)
}

const laterLogsAreIntact = async (t: ExecutionContext, instance: Instance, stored: Stored): Promise<void> => {
  const { identity, alarm, logGroup, keyPair, uses } = stored
  if (!identity || !alarm || !logGroup || !keyPair || !uses) return
  const { totals } = await historyOf(instance, uses.key, '--to', uses.before)
  t.true(totals.some(({ through, script }) => (script ?? through) === uses.program))
  const sdk = sdkFor(t, instance.ready.endpoint)
  if (sdk === undefined) return
  const iam = sdk('IAM')
  t.like(await iam('getRole', { RoleName: identity.role }), { Role: { RoleId: identity.roleId } })
  t.like(await iam('listAttachedRolePolicies', { RoleName: identity.role }), {
    AttachedPolicies: [{ PolicyArn: identity.policy }],
  })
  t.like(await iam('listAccessKeys', { UserName: identity.user }), {
    AccessKeyMetadata: [{ AccessKeyId: identity.accessKeyId }],
  })
  t.like(await sdk('CloudWatch')('describeAlarms', { AlarmNames: [alarm.name] }), {
    MetricAlarms: [{ Threshold: alarm.threshold }],
  })
  t.like(await sdk('CloudWatchLogs')('describeLogGroups', { logGroupNamePrefix: logGroup.name }), {
    logGroups: [{ retentionInDays: logGroup.days }],
  })
  t.like(await sdk('EC2')('describeKeyPairs', { KeyNames: [keyPair.name] }), {
    KeyPairs: [{ KeyFingerprint: keyPair.fingerprint }],
  })
}

const hsmsAndShareAreIntact = async (t: ExecutionContext, endpoint: string, { hsms, share }: Stored): Promise<void> => {
  if (hsms === undefined || share === undefined) return
  const sdk = sdkFor(t, endpoint)
  if (sdk === undefined) return
  const { Clusters } = await sdk('CloudHSMV2')<ClusterList>('describeClusters')
  t.deepEqual(Object.fromEntries(Clusters.flatMap(({ Hsms }) => Hsms).map(({ HsmId, EniIp }) => [HsmId, EniIp])), hsms)
  t.like(await sdk('RAM')('getResourceShares', { resourceOwner: 'SELF', resourceShareArns: [share] }), {
    resourceShares: [{ featureSet: 'STANDARD' }],
  })
}

const auditViewsAreIntact = async (t: ExecutionContext, { hsmlab }: Home, { prints = [] }: Stored): Promise<void> => {
  for (const { command, texts } of prints) {
    const { status, stdout, text } = await hsmlab(...command)
    t.is(status, 0, text)
    t.deepEqual(
      texts.filter((expected) => !stdout.includes(expected)),
      [],
      text,
    )
  }
}

/** Asserts that the instance has everything that `<release>.json` lists. */
export const regionDataIsIntact = async (t: ExecutionContext, instance: Instance, release: string): Promise<void> => {
  const stored = JSON.parse(read(`test/released/${release}.json`)) as Stored
  const { endpoint } = instance.ready
  await laterLogsAreIntact(t, instance, stored)
  await hsmsAndShareAreIntact(t, endpoint, stored)
  await auditViewsAreIntact(t, instance, stored)
  await kmsKeysWork(t, endpoint, stored)
  await objectsAreIntact(t, endpoint, stored)
  await snapshotIsIntact(t, endpoint, stored)
  await trailIsValid(t, endpoint, stored)
}
