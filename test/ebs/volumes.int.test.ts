import { createHash } from 'node:crypto'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, type Home, makeHome, type Running, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'
import { keyOfAccount, refusal, sdkFor } from './sdk.ts'

const BLOCK_BYTES = 524_288

const ends: Array<() => unknown> = []
test.after.always(async () => {
  for (const end of ends.toReversed()) await end()
})
const owner = { teardown: (end: () => unknown) => void ends.push(end) }

type Lab = { readonly home: Home; instance: Running }
let lab: Lab | undefined
test.before(async () => {
  const home = await makeHome(owner)
  lab = { home, instance: await up(owner, home, '--empty') }
})

const open = (t: ExecutionContext) => {
  if (lab === undefined) throw new Error('hsmlab did not start')
  const { home, instance } = lab
  const client = sdkFor(t, instance.ready.endpoint)
  const volume = (args: ReadonlyArray<string>, input?: string) =>
    run(NODE, [bin('hsmlab'), 'volume', ...args, '--data', home.data], { ...(input && { input }) })
  return { lab, client, volume }
}

const sumOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('base64')

test.serial(
  'an attached volume keeps working while its customer managed key is disabled, until it is detached',
  async (t) => {
    const command = requireTool(t, 'aws')
    if (command === undefined) return
    const { lab, volume } = open(t)
    const { env, ready } = lab.instance
    t.is(env['AWS_ENDPOINT_URL'], ready.endpoint)
    const aws = async (line: string): Promise<string> => {
      const surroundings = { ...env, AWS_EC2_METADATA_DISABLED: 'true', AWS_MAX_ATTEMPTS: '1' }
      return (await run(command, [...line.split(' '), '--output', 'text'], { env: surroundings })).text.trim()
    }
    const key = await aws('kms create-key --query KeyMetadata.Arn')
    const create = `ec2 create-volume --availability-zone us-east-1a --size 1 --encrypted --kms-key-id ${key}`
    const id = await aws(`${create} --query VolumeId`)
    t.is(await aws(`ec2 wait volume-available --volume-ids ${id}`), '')
    const launch = 'ec2 run-instances --image-id ami-12345678 --instance-type t3.micro'
    const instanceId = await aws(`${launch} --query Instances[0].InstanceId`)
    const attach = `ec2 attach-volume --volume-id ${id} --instance-id ${instanceId} --device /dev/sdf --query State`
    t.is(await aws(attach), 'attaching')

    // These bytes span two blocks.
    const written = await volume(['write', id, '--offset', '524285'], 'a document')
    t.is(written.text, `Wrote 10 bytes to ${id}.\n`)
    const read = async () => (await volume(['read', id, '--offset', '524285', '--length', '10'])).text
    await aws(`kms disable-key --key-id ${key}`)
    t.is(await read(), 'a document')

    t.regex(await aws(`ec2 detach-volume --volume-id ${id}`), /detaching/)
    t.regex(await read(), /is not attached to an instance\. Attach it first/)
    t.regex(await aws(attach), /CustomerKeyHasBeenRevoked.* unable to access the KMS master key\. \S+ is disabled\.$/)
    await aws(`kms enable-key --key-id ${key}`)
    t.is(await aws(attach), 'attaching')
    t.is(await read(), 'a document')
  },
)

type CreateResponse = Readonly<{ VolumeId: string; SnapshotId: string }>
type Event = Readonly<{ CloudTrailEvent: string }>
type RecordedEvent = Readonly<{
  eventName: string
  userIdentity: Readonly<{ arn?: string; invokedBy?: string }>
  requestParameters: Readonly<Record<string, unknown>>
}>

test.serial('CloudTrail records the KMS calls of EBS with their callers, encryption contexts and grants', async (t) => {
  const { client } = open(t)
  if (client === undefined) return
  const account = '111122223333'
  const [ec2, trail] = [client('EC2', keyOfAccount(account)), client('CloudTrail', keyOfAccount(account))]
  const AvailabilityZone = 'us-east-1a'
  const { VolumeId } = await ec2<CreateResponse>('createVolume', { AvailabilityZone, Size: 1, Encrypted: true })
  const { Instances } = await ec2<Readonly<{ Instances: ReadonlyArray<Readonly<{ InstanceId: string }>> }>>(
    'runInstances',
    { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1 },
  )
  const InstanceId = Instances[0]?.InstanceId ?? ''
  await ec2('attachVolume', { VolumeId, InstanceId, Device: '/dev/sdf' })
  const { Events } = await trail<Readonly<{ Events: ReadonlyArray<Event> }>>('lookupEvents', {
    LookupAttributes: [{ AttributeKey: 'EventSource', AttributeValue: 'kms.amazonaws.com' }],
  })
  const calls = Events.map(({ CloudTrailEvent }) => JSON.parse(CloudTrailEvent) as RecordedEvent).toReversed()
  const context = { 'aws:ebs:id': VolumeId }
  const root = `arn:aws:iam::${account}:root`
  t.like(calls, [
    {
      eventName: 'GenerateDataKeyWithoutPlaintext',
      userIdentity: { arn: root, invokedBy: 'ec2.amazonaws.com' },
      requestParameters: { keyId: 'alias/aws/ebs', numberOfBytes: 64, encryptionContext: context },
    },
    {
      eventName: 'CreateGrant',
      userIdentity: { arn: root, invokedBy: 'ec2.amazonaws.com' },
      requestParameters: {
        granteePrincipal: `${account}:aws:ec2-infrastructure:${InstanceId}`,
        operations: ['Decrypt'],
        constraints: { encryptionContextSubset: context },
      },
    },
    {
      eventName: 'Decrypt',
      userIdentity: { arn: `arn:aws:sts::${account}:assumed-role/aws:ec2-infrastructure/${InstanceId}` },
      requestParameters: { encryptionContext: context },
    },
  ])
  t.is(calls.length, 3)
})

type Block = Readonly<{ BlockIndex: number; BlockToken: string }>
type ChangedBlock = Readonly<{ BlockIndex: number; FirstBlockToken?: string; SecondBlockToken?: string }>

test.serial('the EBS direct APIs write and read blocks with checksums, and list changed blocks', async (t) => {
  const { client } = open(t)
  if (client === undefined) return
  const [ebs, ec2] = [client('EBS'), client('EC2')]
  const blockOf = (byte: number) => Buffer.alloc(BLOCK_BYTES, byte)
  const put = (SnapshotId: string, BlockIndex: number, byte: number, Checksum = sumOf(blockOf(byte))) =>
    ebs('putSnapshotBlock', {
      SnapshotId,
      BlockIndex,
      BlockData: blockOf(byte),
      DataLength: BLOCK_BYTES,
      Checksum,
      ChecksumAlgorithm: 'SHA256',
    })
  const start = async (input: object): Promise<string> =>
    (await ebs<CreateResponse>('startSnapshot', { VolumeSize: 1, ...input })).SnapshotId
  const first = await start({ Encrypted: true })
  t.is(await refusal(put(first, 0, 1, sumOf(blockOf(2)))), 'ValidationException')
  await Promise.all([put(first, 0, 1), put(first, 7, 2)])
  const all = createHash('sha256')
  for (const byte of [1, 2]) all.update(createHash('sha256').update(blockOf(byte)).digest())
  const complete = (SnapshotId: string, ChangedBlocksCount: number, more = {}) =>
    ebs('completeSnapshot', { SnapshotId, ChangedBlocksCount, ...more })
  await complete(first, 2, {
    Checksum: all.digest('base64'),
    ChecksumAlgorithm: 'SHA256',
    ChecksumAggregationMethod: 'LINEAR',
  })

  const second = await start({ ParentSnapshotId: first })
  await put(second, 7, 3)
  await complete(second, 1)
  const { Blocks } = await ebs<Readonly<{ Blocks: ReadonlyArray<Block> }>>('listSnapshotBlocks', { SnapshotId: second })
  t.deepEqual(
    Blocks.map(({ BlockIndex }) => BlockIndex),
    [0, 7],
  )
  const get = (SnapshotId: string, BlockIndex: number, BlockToken = '') =>
    ebs<Readonly<{ BlockData: Buffer; Checksum: string }>>('getSnapshotBlock', { SnapshotId, BlockIndex, BlockToken })
  const { BlockData, Checksum } = await get(second, 7, Blocks[1]?.BlockToken)
  t.deepEqual([BlockData.equals(blockOf(3)), Checksum], [true, sumOf(blockOf(3))])

  const compared = { FirstSnapshotId: first, SecondSnapshotId: second }
  const { ChangedBlocks } = await ebs<Readonly<{ ChangedBlocks: ReadonlyArray<ChangedBlock> }>>(
    'listChangedBlocks',
    compared,
  )
  t.deepEqual(
    ChangedBlocks.map(({ BlockIndex }) => BlockIndex),
    [7],
  )
  t.is((await get(first, 7, ChangedBlocks[0]?.FirstBlockToken)).Checksum, sumOf(blockOf(2)))
  t.is(await refusal(ebs('listSnapshotBlocks', { SnapshotId: 'snap-12345678' })), 'ResourceNotFoundException')

  // A volume that is created from the snapshot has the same bytes.
  const { VolumeId } = await ec2<CreateResponse>('createVolume', { AvailabilityZone: 'us-east-1a', SnapshotId: second })
  const { SnapshotId } = await ec2<CreateResponse>('createSnapshot', { VolumeId })
  const listed = await ebs<Readonly<{ Blocks: ReadonlyArray<Block> }>>('listSnapshotBlocks', { SnapshotId })
  t.is((await get(SnapshotId, 0, listed.Blocks[0]?.BlockToken)).Checksum, sumOf(blockOf(1)))
})

type SnapshotList = Readonly<{
  Snapshots: ReadonlyArray<Readonly<{ State: string; StateMessage?: string; Encrypted: boolean; KmsKeyId?: string }>>
}>

test.serial('a snapshot is copied to another Region under a KMS key, and depends on that key', async (t) => {
  const { client } = open(t)
  if (client === undefined) return
  const [there, kms, ebs] = [
    client('EC2', undefined, 'eu-west-1'),
    client('KMS', undefined, 'eu-west-1'),
    client('EBS', undefined, 'eu-west-1'),
  ]
  const { SnapshotId } = await client('EBS')<CreateResponse>('startSnapshot', { VolumeSize: 1 })
  const BlockData = Buffer.alloc(BLOCK_BYTES, 5)
  const block = {
    BlockIndex: 0,
    BlockData,
    DataLength: BLOCK_BYTES,
    Checksum: sumOf(BlockData),
    ChecksumAlgorithm: 'SHA256',
  }
  await client('EBS')('putSnapshotBlock', { SnapshotId, ...block })
  await client('EBS')('completeSnapshot', { SnapshotId, ChangedBlocksCount: 1 })

  const { KeyMetadata } = await kms<Readonly<{ KeyMetadata: Readonly<{ Arn: string }> }>>('createKey')
  const copy = async (more: object): Promise<string> =>
    (await there<CreateResponse>('copySnapshot', { SourceRegion: 'us-east-1', SourceSnapshotId: SnapshotId, ...more }))
      .SnapshotId
  const described = async (id: string) =>
    (await there<SnapshotList>('describeSnapshots', { SnapshotIds: [id] })).Snapshots[0]
  const plain = await copy({})
  t.like(await described(plain), { State: 'completed', Encrypted: false })
  const sealed = await copy({ Encrypted: true, KmsKeyId: KeyMetadata.Arn })
  t.like(await described(sealed), { State: 'completed', Encrypted: true, KmsKeyId: KeyMetadata.Arn })
  const { Blocks } = await ebs<Readonly<{ Blocks: ReadonlyArray<Block> }>>('listSnapshotBlocks', {
    SnapshotId: sealed,
  })
  const get = () => ebs<Readonly<{ Checksum: string }>>('getSnapshotBlock', { SnapshotId: sealed, ...Blocks[0] })
  t.is((await get()).Checksum, block.Checksum)
  await kms('disableKey', { KeyId: KeyMetadata.Arn })
  t.is(await refusal(get()), 'ValidationException')
  const failed = await described(await copy({ Encrypted: true, KmsKeyId: KeyMetadata.Arn }))
  t.is(failed?.State, 'error')
  t.regex(failed?.StateMessage ?? '', /^Given key ID is not accessible\./)

  t.is(await refusal(there('modifyEbsDefaultKmsKeyId', { KmsKeyId: 'alias/none' })), 'InvalidKmsKey.NotFound')
})

type Page = Readonly<{ Volumes: ReadonlyArray<CreateResponse> }>

test.serial('data written to an attached volume survives kill -9', async (t) => {
  const { lab, client, volume } = open(t)
  if (client === undefined) return
  const ec2 = client('EC2')
  const { Volumes } = await ec2<Page>('describeVolumes', { Filters: [{ Name: 'status', Values: ['in-use'] }] })
  const id = Volumes[0]?.VolumeId ?? ''
  await volume(['write', id, '--offset', '8M'], 'acknowledged')
  await lab.instance.kill()
  lab.instance = await up(owner, lab.home, '--empty')
  t.is((await volume(['read', id, '--offset', '8M', '--length', '12'])).text, 'acknowledged')
  const verified = await lab.home.asked<Readonly<{ same: boolean }>>('replay', '--verify')
  t.true(verified.same)
})
